//lint:file-ignore SA1019 It tests the released types.

package office_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/node/colleague"
	"motcua/node/complaint"
	"motcua/node/ereceipt"
	"motcua/node/form"
	"motcua/node/office"
	"motcua/node/outage"
	"motcua/node/press"
	"motcua/node/proposal"
)

func TestReleasedErrorsAreProblems(t *testing.T) {
	noOffice := form.Wrong("office", "fault.office")
	for _, c := range []struct {
		err  error
		want form.Problems
	}{
		{&office.BadAnswers{Problems: noOffice}, noOffice},
		{&complaint.Fault{Field: "office", Key: "fault.office"}, noOffice},
		{proposal.Refusal{Control: "office", Key: "fault.office"}, noOffice},
		{colleague.Fault{Column: "office", Key: "fault.office"}, noOffice},
		{
			proposal.Refusal{Control: "number", Key: "proposal.number_taken", Detail: "7"},
			form.Wrong("number", "proposal.number_taken", "7"),
		},
		{outage.BadFrom, form.Wrong("from", "outage.fault.from")},
		{ereceipt.Issuer{}.Validate(), form.Wrong("name", "bl.bad_text")},
		{press.UnknownCode("X"), form.Wrong("codes", "registers.unknown", "X")},
	} {
		got, _ := errors.AsType[form.Problems](fmt.Errorf("wrapped: %w", c.err))
		if !slices.Equal(got, c.want) || strings.ContainsAny(got.Error(), "⟦%") {
			t.Errorf("%T is %+v, want %+v", c.err, []form.Problem(got), []form.Problem(c.want))
		}
	}
	if _, ok := errors.AsType[ereceipt.FieldError](ereceipt.Issuer{}.Validate()); !ok {
		t.Error("a released program does not find its type")
	}
}
