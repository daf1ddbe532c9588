package office_test

import (
	"slices"
	"testing"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

// TestAMergedAccountsDossiersAreTheOthers: what was handed in under an account that has become part of another is the
// other's, at the office that answers for it and through the node of another; and nobody else's.
func TestAMergedAccountsDossiersAreTheOthers(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx := t.Context()
	before, code, h, _ := p.UnderWay()
	now := before.Account
	now.ID, now.Login, now.Former = "survivor", "an.moi", []directory.AccountID{before.ID}
	p.Accounts[now.Login] = now // the office that is asked has it from the directory, not from the office that asks
	stranger := now
	stranger.ID, stranger.Former = "stranger", nil
	for at, name := range map[directory.OfficeCode]string{xa: code, bien: h.State.Submission.Code} {
		n := p.Offices[at]
		if v, err := n.Portal.MyDossier(ctx, env.Citizen{Account: now, SignedInAt: at}, name); err != nil ||
			v.Code != code || !v.Fresh {
			t.Errorf("at %s: %q, %v", at, v.Code, err)
		}
		if _, err := n.Portal.MyDossier(ctx, env.Citizen{Account: stranger, SignedInAt: at}, name); err == nil {
			t.Errorf("at %s a stranger sees it", at)
		}
	}
	list, _, err := p.Offices[xa].Portal.MyDossiers(ctx, env.Citizen{Account: now, SignedInAt: xa})
	if err != nil || !slices.ContainsFunc(list, func(m query.Track) bool { return m.Code == code }) {
		t.Errorf("the list: %+v %v", list, err)
	}
}
