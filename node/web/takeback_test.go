package web

import (
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
)

// refuseRequest settles the transfer of a dossier's first request as refused.
func (n *node) refuseRequest(t *testing.T, chain digest.Digest) {
	h, err := n.Ledger.Load("test", chain)
	must(t, err)
	must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error {
		id, _, err := tx.Get(ledger.SentName(message.KindRequest, h.State.Children[0].ID))
		if err != nil {
			return err
		}
		refusal := replication.Receipt{Parcel: digest.Digest(id), Outcome: replication.Refused}
		_, err = tx.Parcels().Settle(h.Chain[0].Record, refusal)
		return err
	}))
}

func TestPagesOfADossierThatDidNotArrive(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("dao", island)
	n := p.nodes[island]
	who := dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123"}
	visit := counter.Visit{Procedure: "1.001193", InCharge: commune, Applicant: who}
	s, err := n.Reception.Receive(t.Context(), p.Accounts["dao"], visit, "")
	must(t, err)
	n.refuseRequest(t, s.Chain)
	p.later(time.Hour)
	must(t, n.Liaison.TakeBackStranded(t.Context()))
	b := n.officer(t, "dao").get("/en/desk/dossiers/" + s.Chain.String())
	b.sees("Did not arrive", "counts from when it was taken back").lacks("arrival at the office in charge")
	doesAct(b, "/forward").sees("Waiting for another office", "counts from when it was taken back")
}
