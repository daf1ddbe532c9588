package web

import (
	"testing"

	"motcua/node/internal/feature/records"
	"motcua/node/internal/records/disposal"
	"motcua/node/text"
)

func TestOnlyAProposedListAsksForACheckBeforeApproval(t *testing.T) {
	r := records.Review{Number: "1", Parts: []disposal.Part{{Unconfirmed: true}}}
	before := r.Warnings(text.EN)
	r.Approvals = make([]disposal.Approval, 2)
	if after := r.Warnings(text.EN); len(before) != 1 || len(after) != 0 {
		t.Errorf("warnings before approval: %q; after: %q", before, after)
	}
}
