// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

// Package tfvalue converts between Go values and Terraform values.
package tfvalue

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

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/reservation"
)

// numberPrecision is Terraform's own for numbers, in bits: whole numbers of any
// size that occurs here stay exact.
const numberPrecision = 512

// Number is a whole number of any size, exact.
func Number(n *big.Int) types.Number {
	return types.NumberValue(new(big.Float).SetPrec(numberPrecision).SetInt(n))
}

// Decimal is a decimal text as a number, as Terraform itself would read it.
func Decimal(text string) types.Number {
	parsed, _, err := big.ParseFloat(text, 10, numberPrecision, big.ToNearestEven)
	if err != nil {
		return types.NumberNull()
	}
	return types.NumberValue(parsed)
}

// WholeNumber is an int64 whose error for other numbers, such as 10 / 4, is about the number and not about the
// provider: the framework's own type fails while it converts, before any validator.
type WholeNumber struct{ basetypes.Int64Type }

// Equal accepts the type of its values, which are plain ones.
func (t WholeNumber) Equal(other attr.Type) bool {
	_, same := other.(WholeNumber)
	return same || t.Int64Type.Equal(other)
}

// ValueFromTerraform converts what [wholeNumber.Validate] refuses to an unknown value.
func (t WholeNumber) ValueFromTerraform(ctx context.Context, in tftypes.Value) (attr.Value, error) {
	if value, err := t.Int64Type.ValueFromTerraform(ctx, in); err == nil {
		return value, nil
	}
	return types.Int64Unknown(), nil
}

// Validate is called after the conversion.
func (t WholeNumber) Validate(ctx context.Context, in tftypes.Value, at path.Path) diag.Diagnostics {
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

// Strings are strings; never null, so that they can be counted.
func Strings(values []string) []types.String {
	out := make([]types.String, 0, len(values))
	for _, value := range values {
		out = append(out, types.StringValue(value))
	}
	return out
}

// Amount is an amount as Terraform has it; null when unbounded.
func Amount(amount reservation.Amount) types.Int64 {
	if bytes, bounded := amount.Bounded(); bounded {
		return types.Int64Value(bytes)
	}
	return types.Int64Null()
}

// ClusterDefault is how a configuration writes that the cluster chooses the replication factor.
const ClusterDefault = -1

// Names turns typed words into strings.
func Names[T ~string](words []T) []string {
	texts := make([]string, 0, len(words))
	for _, word := range words {
		texts = append(texts, string(word))
	}
	return texts
}

// IsNull says that a value is absent.
func IsNull(value attr.Value) bool {
	if value == nil || value.IsNull() {
		return true
	}
	dynamic, ok := value.(types.Dynamic)
	return ok && dynamic.IsUnderlyingValueNull()
}
