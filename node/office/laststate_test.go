package office_test

import (
	"testing"

	"motcua/node/dossier"
	"motcua/node/testkit/officetest"
)

func TestAPortalTakesTheDirectorysStateWhereThatIsNewerThanItsCopy(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n, c := t.Context(), p.Offices[xa], p.Citizen("anh")
	code := p.Accepted(p.HandedIn(c))
	p.Carry()
	must(t, n.Acts.FinishStep(ctx, p.Officer(xa), n.ChainOf(code), "", "a"))
	must(t, n.Acts.Forward(ctx, p.Officer(xa), n.ChainOf(code), "", "b"))
	p.Report()
	p.Cut[xa] = true
	v, err := p.Offices[bien].Portal.MyDossier(p.As(c), c, code)
	if err != nil || v.Status != dossier.StatusWaiting || v.Fresh {
		t.Errorf("%s, fresh %t: %v", v.Status, v.Fresh, err)
	}
}
