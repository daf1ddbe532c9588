package records

import (
	"testing"

	"motcua/node/internal/records/disposal"
	"motcua/node/text"
)

func TestOnlyAProposedListAsksForACheckBeforeApproval(t *testing.T) {
	r := review{List: disposal.List{Number: "1", Parts: []disposal.Part{{Unconfirmed: true}}}}
	before := r.warnings(text.EN)
	r.Approvals = make([]disposal.Approval, 2)
	if after := r.warnings(text.EN); len(before) != 1 || len(after) != 0 {
		t.Errorf("warnings before approval: %q; after: %q", before, after)
	}
}
