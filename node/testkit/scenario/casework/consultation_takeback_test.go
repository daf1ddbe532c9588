package casework_test

import (
	"fmt"
	"testing"

	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	ot "motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// underWay is a birth that the island has received for the commune, which is offline.
func underWay(t *testing.T) desk {
	s := open(t)
	s.Cut[commune] = true
	return s.handsIn("1.001193", island, commune).at(island).lists(ledger.BucketWait)
}

func (d desk) looksForStranded() desk {
	d.T.Helper()
	return d.did(d.n.Liaison.TakeBackStranded(d.ctx))
}

func (d desk) retiresCommune(heir directory.OfficeCode) desk {
	d.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{commune: heir})
	d.Book.Revoke(replication.Name(commune), d.Now)
	return d
}

func (d desk) isRefused() desk {
	h := ot.MustOf(d.n.Ledger.Load("test", d.Chain))
	return d.did(d.refuse(h, h.State.Children[0]))
}

// refuse settles the parcel of a request as refused, if it still waits.
func (d desk) refuse(h ledger.Held, request dossier.Child) error {
	return d.n.Store.Update(d.ctx, func(t *store.Tx) error {
		id, sent, _ := t.Get(ledger.SentName(message.KindRequest, request.ID))
		if !sent {
			return nil
		}
		refusal := replication.Receipt{Parcel: digest.Digest(id), Outcome: replication.Refused}
		_, err := t.Parcels().Settle(h.Chain[0].Record, refusal)
		return err
	})
}

func (d desk) hasSentAll() desk {
	d.T.Helper()
	return d.expects("transfers wait for", ot.MustOf(d.n.Store.Outbox().Peers(d.ctx)), []replication.Name{})
}

func TestAPartThatHasArrivedIsNotTakenBack(t *testing.T) {
	d := underWay(t)
	d.Cut[commune] = false
	parcel := replicationtest.Waiting(t, d.n.Post.Outbox(), replication.Name(commune), 1)[0]
	ot.MustOf(d.Take(island, commune, parcel))
	d.isRefused().looksForStranded().lists(ledger.BucketWait)
}

func TestARefusedDossierIsTakenBackAndForwardedAgain(t *testing.T) {
	d := underWay(t).looksForStranded().lists(ledger.BucketWait)
	d.isRefused().looksForStranded().lists(ledger.BucketWait) // the commune cannot say that it lacks the dossier
	d.Cut[commune] = false
	d.looksForStranded().lists(ledger.BucketWork).isDue("2026-11-25").forwards()
	d.at(commune).receives().checks().approves().reports().returns(1)
}

func TestADossierForARevokedOfficeGoesToItsSuccessor(t *testing.T) {
	d := underWay(t).retiresCommune(ot.Successor).looksForStranded().lists(ledger.BucketWork).forwards()
	d.hasSentAll().at(ot.Successor).receives().checks().approves().reports().returns(1)
}

func TestTheSuccessorDoesItselfWhatItHadSentToARevokedOffice(t *testing.T) {
	underWay(t).retiresCommune(island).looksForStranded().checks().approves().returns(1)
}

func TestAStopEndsWhenItsDossierIsTakenBack(t *testing.T) {
	d := underWay(t)
	d.did(d.n.Acts.Stop(d.ctx, d.Actor, d.Chain, dossier.Withdrawn, "", ""))
	d.retiresCommune(ot.Successor).looksForStranded()
	d.expects("status", d.sees().Status, dossier.StatusStopped).hasSentAll()
}

func TestAWalkWithRefusedRequestsCanBeFinished(t *testing.T) {
	seeds := uint64(len(matters))
	if testenv.Long() {
		seeds = 100
	}
	for seed := range testenv.Seeds(seeds) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { newWalk(t, seed).playWithRefusals() })
	}
}

func TestNoScanWaitsForARequestThatWasTakenBack(t *testing.T) { newWalk(t, 41).playWithRefusals() }

func (w *walk) playWithRefusals() {
	w.beforeDelivery = w.refuseRequests
	for range 30 {
		w.turn()
	}
	w.finish()
	w.checkResults()
	w.checkEnd()
}

// refuseRequests refuses a third of the requests for steps that are on their way, and has the nodes take them back.
func (w *walk) refuseRequests() {
	for _, p := range w.parts(w.root, "root") {
		for _, c := range p.held.State.Children {
			if c.Untouched() && w.IntN(3) == 0 {
				ot.Must(w.T, p.refuse(p.held, c))
			}
		}
		ot.Must(w.T, p.n.Liaison.TakeBackStranded(p.ctx))
	}
}
