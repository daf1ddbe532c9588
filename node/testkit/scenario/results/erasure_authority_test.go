package results_test

import (
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/records/destruction/erasure"
	. "motcua/node/testkit/officetest"
)

// certifyFor files a certificate for some dossiers, whether or not the office has them.
func certifyFor(n *Node, all ...Marked) {
	p := n.Province
	d := directory.Destruction{Office: n.Code, At: p.Now.UnixMilli(), Number: "1"}
	for _, m := range all {
		d.Items = append(d.Items, erasure.Item{Chain: m.Chain, Code: m.Code})
	}
	signed := MustOf(signed.SignOne(n.Key(), directory.DestructionLabel, MustOf(cbor.Marshal(d))))
	Must(p.T, n.Eraser.Servers.File(p.T.Context(), signed))
}

func TestACertificateReachesOnlyWhatWasHandedOver(t *testing.T) {
	for name, rival := range map[string]directory.OfficeCode{"undo": Commune, "split": Island} {
		t.Run(name, func(t *testing.T) {
			p := NewProvince(t)
			handed := p.MarkedDossier("Gonemark", "056199000001")
			other := p.MarkedDossier("Keptone", "056199000002")
			p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{Commune: Successor})
			giver := &p.Offices[Commune].Giver
			Must(t, giver.GiveHere(t.Context(), Successor, []string{handed.Code}))
			if rival == Commune {
				p.Reopen(Commune, p.Now)
			} else {
				p.Closed[Commune] = []directory.OfficeCode{Successor, rival}
				Must(t, giver.GiveHere(t.Context(), rival, []string{other.Code}))
			}
			for p.Carry() > 0 {
			}
			certifyFor(p.Offices[Successor], handed, other)

			p.Cut[rival] = true
			p.Offices[District].Erase()
			if first, n, _ := p.Offices[District].Eraser.Deferred(1); n != 2 || first[0].Awaits != rival {
				t.Fatalf("%d copies wait: %+v; want 2, for %s", n, first, rival)
			}
			p.Cut[rival] = false
			p.Now = p.Now.AddDate(0, 0, 1)
			for _, code := range []directory.OfficeCode{District, Commune, Island} {
				n := p.Offices[code]
				n.Erase()
				if !buried(n, handed) {
					t.Errorf("%s keeps what was handed over", code)
				}
				if buried(n, other) {
					t.Errorf("%s has destroyed what the signer never had", code)
				}
				if _, left, _ := n.Eraser.Deferred(0); left != 0 {
					t.Errorf("%s: %d copies still wait", code, left)
				}
			}
		})
	}
}
