// Copyright (c) The terraform-provider-kafkastorage Authors
// SPDX-License-Identifier: MPL-2.0

package report

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/problem"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/storagelimit"
	"github.com/kafkastorage/terraform-provider-kafkastorage/internal/units"
)

// firstLine is enough to decide. Its subject is the changes that were planned, because there may be others.
func (p Plan) firstLine(causes []cause) string {
	sentences := []string{"**" + p.verdict() + "**", p.describeFill(), p.describeOpenEnded(), describeWarnings(causes)}
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ") + "\n"
}

func (p Plan) verdict() string {
	count, isRejected := len(p.Topics), problem.HasError(p.Problems)
	switch {
	case count == 0 && isRejected:
		return "Rejected. No topic change is planned."
	case count == 0:
		return "No topic change is planned."
	}

	subject := units.Count(int64(count), "planned topic change")
	isExceeded := p.Storage.IsEnforced && p.Storage.IsExceeded
	switch {
	case isRejected && isExceeded:
		return fmt.Sprintf("Rejected: %s %s not fit, and %s.", subject, verb(count, "does", "do"), p.losses(true))
	case isRejected:
		return fmt.Sprintf("Rejected by an error. There %s %s, and %s.", verb(count, "is", "are"), subject,
			p.losses(true))
	case isExceeded:
		return fmt.Sprintf("%s %s the limit, which is not enforced, and %s.",
			subject, verb(count, "exceeds", "exceed"), p.losses(false))
	case p.Storage.IsEnforced && !slices.ContainsFunc(p.Topics, p.isUnchecked):
		return fmt.Sprintf("%s %s, and %s.", subject, verb(count, "fits", "fit"), p.losses(false))
	}
	return fmt.Sprintf("%s %s without a storage check, and %s.",
		subject, verb(count, "passes", "pass"), p.losses(false))
}

// losses counts every change that may delete records, also those that the tables omit.
func (p Plan) losses(isRejected bool) string {
	var possible, measured int
	for _, t := range p.Topics {
		if t.Loss.IsPossible {
			possible++
		}
		if t.Loss.Bytes > 0 || t.Loss.Records > 0 {
			measured++
		}
	}

	deletes := verb(possible, "deletes", "delete")
	switch {
	case possible == 0 && isRejected:
		return "no records would be deleted"
	case possible == 0:
		return "no records are deleted"
	case measured < possible:
		deletes = "may delete"
	case isRejected:
		deletes = "would delete"
	}

	if len(p.Topics) == 1 {
		return "it " + deletes + " records"
	}
	return fmt.Sprintf("%s of them %s records", grouped(int64(possible)), deletes)
}

func (p Plan) describeFill() string {
	if len(p.Storage.Fills) == 0 {
		return ""
	}

	fill := p.Storage.Fills[0]
	name, percent := "The fullest disk", percentFormat(fill, 0)
	if fill.IsBudget {
		name = "The budget"
	}

	text := fmt.Sprintf("%s is expected at %s", name, percent(fill.WithPlan))
	if fill.WithPlan != fill.WithoutPlan {
		text += " instead of " + percent(fill.WithoutPlan)
	}
	if !p.Storage.IsEnforced {
		return text + "."
	}
	return fmt.Sprintf("%s; the limit is %s.", text, percent(fill.Limit))
}

func (p Plan) describeOpenEnded() string {
	var count int64
	for _, growth := range p.Storage.Topics {
		if growth.Certainty == storagelimit.OpenEnded {
			count++
		}
	}
	if count == 0 {
		return ""
	}
	return fmt.Sprintf("The size of %s is unknown.", units.Count(count, "topic"))
}

// describeWarnings omits those about data loss, which the verdict has.
func describeWarnings(causes []cause) string {
	var count int
	for _, c := range causes {
		if c.Severity != problem.Error && !c.Kind.IsDataLoss() {
			count++
		}
	}
	if count == 0 {
		return ""
	}
	return fmt.Sprintf("There %s %s.", verb(count, "is", "are"), units.Count(int64(count), "warning"))
}

func verb(count int, singular, plural string) string {
	if count == 1 {
		return singular
	}
	return plural
}
