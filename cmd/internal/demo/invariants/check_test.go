package invariants

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	ot "motcua/node/testkit/officetest"
)

func TestAKeepersEventsPass(t *testing.T) {
	p := ot.NewProvince(t)
	_, _, root := p.Returned()
	part := root.State.Children[0].ID
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{ot.District: ot.Successor})
	p.HandOver(ot.District, ot.Successor)
	p.Carry()
	heir := p.Offices[ot.Successor]
	file := ot.MustOf(heir.Ledger.Load("test", part)).State.Results[0]
	ot.Must(t, heir.Results.Recall(t.Context(), p.Officer(ot.Successor), part, file.Blob, "Cấp nhầm", ""))
	p.Carry()
	c := &Census{Offices: map[directory.OfficeCode]*Holdings{}}
	for code, n := range p.Offices {
		h := &Holdings{Chains: map[digest.Digest][]dossier.Signed{}, Key: n.KeyOf, offices: n.Directory.Office}
		for _, id := range []digest.Digest{root.State.Chain, part} {
			if chain, _, _ := n.Ledger.ChainHere(id); len(chain) > 0 {
				h.Chains[id] = chain
			}
		}
		c.Offices[code] = h
	}
	ot.Must(t, checkSignatures(c), checkOneWriter(c), checkCopies(c))
	p.Closed = nil
	if checkSignatures(c) == nil {
		t.Error("the event of an office that is no successor passes")
	}
}
