package intake_test

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/techid"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/testkit/officetest"
)

const (
	id = "7f3c1b9e-0d52-4c1a-9b7e-2a6f0c4d8e11"
)

// reported returns the id that an office has for a dossier.
func reported(t *testing.T, p *officetest.Province, at directory.OfficeCode, code string) (got string) {
	t.Helper()
	n := p.Offices[at]
	_, root, err := n.Ledger.ChainHere(n.ChainOf(code))
	officetest.Must(t, err, n.Store.View(func(tx *store.Tx) (err error) { got, err = techid.Of(tx, root); return err }))
	return got
}

func proved(p *officetest.Province, way directory.Way, provedAt, signedInAt directory.OfficeCode) env.Citizen {
	c := p.Citizen("ngoc")
	c.Proofs, c.SignedInAt = directory.Proofs{Identity: way, Office: provedAt}, signedInAt
	return c
}

func TestTheIDReachesTheOfficeInCharge(t *testing.T) {
	for name, c := range map[string]struct {
		way                                directory.Way
		keptAt, provedAt, signedInAt, from directory.OfficeCode
		want                               string
	}{
		"at its own portal":            {directory.ByNational, commune, commune, commune, commune, id},
		"from another portal":          {directory.ByNational, district, district, district, district, id},
		"with a session carried on":    {directory.ByDesk, island, commune, island, district, id},
		"by password, proved before":   {directory.ByNational, island, island, district, district, id},
		"known to nobody who is asked": {directory.ByDesk, island, island, district, district, ""},
	} {
		t.Run(name, func(t *testing.T) {
			p := officetest.NewProvince(t)
			who := proved(p, c.way, c.provedAt, c.signedInAt)
			officetest.Must(t, p.Offices[c.keptAt].TechIDs.Keep(t.Context(), who.Account, id))
			alias := p.Submit(c.from, who)
			p.Carry()
			if got := reported(t, p, commune, p.Accepted(alias)); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestAnAccountThatHasLostItsProofOrNumberReportsNoID(t *testing.T) {
	for _, change := range []func(*env.Citizen){
		func(c *env.Citizen) { c.Proofs = directory.Proofs{} },
		func(c *env.Citizen) { c.Identity = "056190000999" },
	} {
		p := officetest.NewProvince(t)
		who := proved(p, directory.ByNational, commune, commune)
		officetest.Must(t, p.Offices[commune].TechIDs.Keep(t.Context(), who.Account, id))
		change(&who)
		if got := reported(t, p, commune, p.Accepted(p.Submit(commune, who))); got != "" {
			t.Errorf("got %q", got)
		}
	}
}

func TestTheIDGoesToASuccessor(t *testing.T) {
	p := officetest.NewProvince(t)
	who := proved(p, directory.ByNational, commune, commune)
	officetest.Must(t, p.Offices[commune].TechIDs.Keep(t.Context(), who.Account, id))
	code := p.Accepted(p.Submit(commune, who))
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{commune: officetest.Successor})
	p.HandOver(commune, officetest.Successor)
	p.Carry()
	if got := reported(t, p, officetest.Successor, code); got != id {
		t.Errorf("the successor has %q", got)
	}
}

func TestTheIDIsDestroyedWithItsDossier(t *testing.T) {
	p := officetest.NewProvince(t)
	n, closed := p.Offices[commune], p.MarkedDossier("Closedone", "056199000001")
	_, root, err := n.Ledger.ChainHere(closed.Chain)
	filed := techid.Filed{Chain: closed.Chain, Portal: root.Submission.Portal, TechID: id}
	officetest.Must(t, err, n.Store.Update(t.Context(), func(tx *store.Tx) error {
		return techid.Inherit(tx, closed.Chain, filed)
	}))
	before := reported(t, p, commune, closed.Code)
	decision := erasure.Decision{Number: "1/QĐ-TH", Proposer: "Văn thư", Approvers: []string{"Chủ tịch", "Phó chủ tịch"}}
	_, err = n.Eraser.Destroy(t.Context(), decision, []digest.Digest{closed.Chain}, nil)
	var after string
	officetest.Must(t, err, n.Eraser.Erase(t.Context()),
		n.Store.View(func(tx *store.Tx) (err error) { after, err = techid.Of(tx, root); return err }))
	if before != id || after != "" {
		t.Errorf("before: %q; after: %q", before, after)
	}
}
