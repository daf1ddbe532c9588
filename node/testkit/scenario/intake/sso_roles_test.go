package intake_test

import (
	"encoding/json"
	"testing"

	"motcua/directory"
	"motcua/node/account/oidc"
	"motcua/node/account/sso"
	ot "motcua/node/testkit/officetest"
)

func TestAToolLearnsEachRoleWithItsLimits(t *testing.T) {
	p := ot.NewProvince(t)
	n := p.Offices[ot.Commune]
	tools := &sso.Tools{Env: n.Env, Rights: &n.Rights}
	id, _, err := tools.Add(t.Context(), p.Admin(n.Code), sso.Tool{Name: "Sổ", Addresses: []string{"https://a.invalid/"}})
	ot.Must(t, err)
	a := p.Staff("cb", n.Code)
	a.Grants = []directory.Grant{
		{Office: n.Code, Role: directory.DeskOfficer, Steps: []string{"accept", "return"}},
		{Office: n.Code, Role: directory.Specialist, Fields: []string{"land", "civil_status"}},
		{Office: n.Code, Role: directory.Specialist, Valid: directory.Period{To: "2020-01-01"}},
		{Office: n.Code, Role: directory.Signatory, Steps: []string{"1.001193/sign"}},
		{Office: ot.District, Role: directory.Signatory},
	}
	lent := directory.Grant{Office: n.Code, Role: directory.Signatory, Fields: []string{"land"}}
	a.Acting = []directory.Delegation{{From: "head", To: a.ID, Grant: lent}}
	claims := tools.Claims(oidc.Request{Client: id}, a)
	for claim, want := range map[string]string{
		"roles": `["desk","specialist:land","specialist:civil_status","signatory:1.001193/sign","signatory:land"]`,
		"grants": `[{"role":"desk","fields":[],"steps":["accept","return"]},` +
			`{"role":"specialist","fields":["land","civil_status"],"steps":[]},` +
			`{"role":"signatory","fields":[],"steps":["1.001193/sign"]},` +
			`{"role":"signatory","fields":["land"],"steps":[],"for":"head"}]`,
	} {
		if got := string(ot.MustOf(json.Marshal(claims[claim]))); got != want {
			t.Errorf("%s is %s, want %s", claim, got, want)
		}
	}
}
