package web

import (
	"testing"

	"motcua/node/base/i18n"
	"motcua/node/records/destruction"
	destructionpages "motcua/node/web/pages/destruction"
)

func TestOnlyAProposedListAsksForACheckBeforeApproval(t *testing.T) {
	r := destructionpages.Review{Number: "1", Parts: []destruction.Part{{Unconfirmed: true}}}
	before := r.Warnings(i18n.EN)
	r.Approvals = make([]destruction.Approval, 2)
	if after := r.Warnings(i18n.EN); len(before) != 1 || len(after) != 0 {
		t.Errorf("warnings before approval: %q; after: %q", before, after)
	}
}
