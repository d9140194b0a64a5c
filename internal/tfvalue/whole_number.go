// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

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

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// WholeNumber is an Int64 type with a helpful error for values such as 10 / 4. The framework's type fails during
// conversion, before any validator runs, with a message that blames the provider.
type WholeNumber struct {
	basetypes.Int64Type
	// IsPercentage changes the advice for a fraction, which rounding would turn into 0 or 1%.
	IsPercentage bool
}

// Equal also accepts Int64Type, because the values of this type are plain Int64 values.
func (t WholeNumber) Equal(other attr.Type) bool {
	_, same := other.(WholeNumber)
	return same || t.Int64Type.Equal(other)
}

// ValueFromTerraform converts invalid numbers to an unknown value, so that [WholeNumber.Validate] can report them.
func (t WholeNumber) ValueFromTerraform(ctx context.Context, in tftypes.Value) (attr.Value, error) {
	if value, err := t.Int64Type.ValueFromTerraform(ctx, in); err == nil {
		return value, nil
	}
	return types.Int64Unknown(), nil
}

// Validate rejects fractions and numbers that overflow an int64. The framework calls it after the conversion.
func (t WholeNumber) Validate(ctx context.Context, in tftypes.Value, at path.Path) diag.Diagnostics {
	if _, err := t.Int64Type.ValueFromTerraform(ctx, in); err == nil {
		return nil
	}

	var given big.Float
	_ = in.As(&given)
	title, detail := "Value must be a whole number", "= "+given.Text('g', 20)+". Use floor() or ceil()"
	if fix := units.SuggestPercent(given.Text('g', 20)); t.IsPercentage && fix != "" {
		detail = "= " + given.Text('g', 20) + " is a percentage: " + fix
	}
	if given.IsInt() {
		title, detail = "Value is too large", "must be at most 9223372036854775807"
	}
	if at.Equal(path.Empty()) { // a function argument; Terraform appends the period
		return diag.Diagnostics{diag.NewErrorDiagnostic(title, strings.TrimPrefix(detail, "= "))}
	}

	return diag.Diagnostics{diag.NewAttributeErrorDiagnostic(at, title, fmt.Sprintf("%s %s.", at, detail))}
}
