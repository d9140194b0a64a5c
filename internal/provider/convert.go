// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package provider

import (
	"context"
	"fmt"
	"math/big"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/types"
	"github.com/hashicorp/terraform-plugin-framework/types/basetypes"
	"github.com/hashicorp/terraform-plugin-go/tftypes"
)

// numberPrecision is Terraform's own for numbers, in bits: whole numbers of any
// size that occurs here stay exact.
const numberPrecision = 512

// number is a whole number of any size, exact.
func number(n *big.Int) types.Number {
	return types.NumberValue(new(big.Float).SetPrec(numberPrecision).SetInt(n))
}

// decimal is a decimal text as a number, as Terraform itself would read it.
func decimal(text string) types.Number {
	parsed, _, err := big.ParseFloat(text, 10, numberPrecision, big.ToNearestEven)
	if err != nil {
		return types.NumberNull()
	}
	return types.NumberValue(parsed)
}

// wholeNumber is an int64 whose error for other numbers, such as 10 / 4, is about the number and not about the
// provider: the framework's own type fails while it converts, before any validator.
type wholeNumber struct{ basetypes.Int64Type }

// Equal accepts the type of its values, which are plain ones.
func (t wholeNumber) Equal(other attr.Type) bool {
	_, same := other.(wholeNumber)
	return same || t.Int64Type.Equal(other)
}

// ValueFromTerraform converts what [wholeNumber.Validate] refuses to an unknown value.
func (t wholeNumber) ValueFromTerraform(ctx context.Context, in tftypes.Value) (attr.Value, error) {
	if value, err := t.Int64Type.ValueFromTerraform(ctx, in); err == nil {
		return value, nil
	}
	return types.Int64Unknown(), nil
}

// Validate is called after the conversion.
func (t wholeNumber) Validate(ctx context.Context, in tftypes.Value, at path.Path) diag.Diagnostics {
	if _, err := t.Int64Type.ValueFromTerraform(ctx, in); err == nil {
		return nil
	}
	var given big.Float
	_ = in.As(&given)
	title, detail := "Value must be a whole number", "= "+given.Text('g', 20)+". Use floor() or ceil()"
	if given.IsInt() {
		title, detail = "Value is too large", "must be at most 9223372036854775807"
	}
	if at.Equal(path.Empty()) { // of a function, whose error Terraform ends with a full stop
		return diag.Diagnostics{diag.NewErrorDiagnostic(title, strings.TrimPrefix(detail, "= "))}
	}
	return diag.Diagnostics{diag.NewAttributeErrorDiagnostic(at, title, fmt.Sprintf("%s %s.", at, detail))}
}

// texts are strings; never null, so that they can be counted.
func texts(values []string) []types.String {
	out := make([]types.String, 0, len(values))
	for _, value := range values {
		out = append(out, types.StringValue(value))
	}
	return out
}
