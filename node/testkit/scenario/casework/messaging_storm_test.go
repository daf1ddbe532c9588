package casework_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/casework/messaging"
	ot "motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

func TestMessagesArriveOnceAndInOrder(t *testing.T) { storm(t, testenv.Seed()) }

// storm writes at three offices while lines are cut, nodes restart, parcels overtake each other and receipts are lost.
func storm(t *testing.T, seed uint64) {
	k, r := talkUnderWay(t), rand.New(rand.NewPCG(seed, 40))
	offices := []directory.OfficeCode{portal, root, decider}
	written := map[directory.OfficeCode][]string{}
	for i := range 45 {
		at, text := offices[r.IntN(3)], fmt.Sprint("tin ", i)
		var names []string
		if i%8 == 0 {
			names = []string{text + ".pdf"}
		}
		k.pass(20 * time.Minute)
		switch n := k.Offices[at]; r.IntN(12) {
		case 0, 1:
			k.Cut[at] = !k.Cut[at]
		case 2:
			n.Close()
			n.Open(at)
		case 3:
			n.ReceiptsToLose++
		case 4, 5, 6:
			k.deliverSome(r, offices)
		default:
			write := k.answer
			if at == portal || at == root && r.IntN(2) == 0 {
				write = k.ask
			}
			ot.Must(t, write(at, text, names...))
			written[at] = append(written[at], text)
		}
	}
	clear(k.Cut)
	k.settle()

	thread, recorded := k.atDesk(root), map[directory.OfficeCode][]string{}
	for _, e := range thread.Entries() {
		recorded[e.Office.Code] = append(recorded[e.Office.Code], e.Text)
	}
	for _, at := range offices {
		if !slices.Equal(recorded[at], written[at]) {
			t.Errorf("seed %d: written at %s: %q, recorded: %q", seed, at, written[at], recorded[at])
		}
	}
	k.waits(root, thread.Unanswered())
	k.waits(decider, thread.Unanswered())
	k.Cut[portal] = true
	same := func(a, b messaging.Entry) bool { return a.ID == b.ID && a.State == b.State }
	for _, elsewhere := range []messaging.Thread{k.atDesk(decider), k.atPortal(portal)} {
		if !slices.EqualFunc(elsewhere.Entries(), thread.Entries(), same) {
			t.Errorf("seed %d: the thread is\n%+v, at the root\n%+v", seed, elsewhere.Entries(), thread.Entries())
		}
	}
	k.Cut[portal] = false
	k.SameEverywhere(k.rows[root])
}

// deliverSome delivers about half of the parcels that can travel, the last one first.
func (k *talk) deliverSome(r *rand.Rand, offices []directory.OfficeCode) {
	for _, from := range offices {
		for _, to := range offices {
			waiting := replicationtest.Waiting(k.T, k.Offices[from].Post.Outbox(), replication.Name(to), 100)
			for _, parcel := range slices.Backward(waiting) {
				if r.IntN(2) == 0 && !k.Cut[from] && !k.Cut[to] {
					k.Deliver(k.Offices[from], k.Offices[to], parcel)
				}
			}
		}
	}
}

func TestAMessageThatOvertakesAnotherWaitsForIt(t *testing.T) {
	k := talkUnderWay(t)
	ot.Must(t, k.ask(portal, "Một", "lớn.pdf"), k.ask(portal, "Hai"), k.ask(portal, "Ba"))
	from, to := k.Offices[portal], k.Offices[root]
	for _, parcel := range slices.Backward(replicationtest.Waiting(t, from.Post.Outbox(), replication.Name(root), 100)) {
		k.Deliver(from, to, parcel)
	}
	k.reads(k.atPortal(portal), "Một:unanswered, Hai:waiting, Ba:waiting")
	to.Close()
	to.Open(root)
	k.settle()
	k.reads(k.atDesk(root), "Một:unanswered, Hai:unanswered, Ba:unanswered")
}

// An office that is restored to last year's data never gets last year's message again.
func TestAMessageDoesNotWaitForOneOfLongAgo(t *testing.T) {
	k := talkUnderWay(t)
	ot.Must(t, k.ask(portal, "Một"))
	k.Now = k.Now.AddDate(0, 0, 31)
	ot.Must(t, k.ask(portal, "Hai"))

	from, to := k.Offices[portal], k.Offices[root]
	waiting := replicationtest.Waiting(t, from.Post.Outbox(), replication.Name(root), 100)
	k.Deliver(from, to, waiting[len(waiting)-1])
	k.reads(k.atDesk(root), "Hai:unanswered")
}
