package casework_test

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result/delivery"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
)

func TestTheHandOutOfALostDossierDoesNotWaitForEver(t *testing.T) {
	s := begin(t)
	desk := s.Offices[island]
	var c ledger.Change
	unknown := delivery.Handed{Chain: digest.Of([]byte("lost"))}
	must(t, desk.Post.Send(t.Context(), &c, string(commune), delivery.HandedTopic, unknown))
	officetest.MustOf(desk.Post.Commit(t.Context(), c))
	refusedAfter := func(days int) int {
		s.Now = s.Now.AddDate(0, 0, days)
		s.carry()
		_, refused, err := desk.Sendings.Unsettled()
		must(t, err)
		return len(refused)
	}
	if n := refusedAfter(61); n != 0 {
		t.Fatalf("refused without a loss = %d, want 0", n)
	}
	rollBack := s.Offices[commune].DiskImage()
	rollBack()
	if n := refusedAfter(59); n != 0 {
		t.Fatalf("refused while the dossier may come back = %d, want 0", n)
	}
	if n := refusedAfter(2); n != 1 {
		t.Errorf("refused in the end = %d, want 1", n)
	}
}

func TestAHandOutIsRecordedAgainAfterItWasLostWithTheChoice(t *testing.T) {
	for days, wantBelieved := range map[int]bool{29: true, 31: false} {
		s := begin(t)
		root := s.Offices[commune]
		rollBack := root.DiskImage()

		s.choose(district)
		s.wantWaiting(district, 1)
		shelf, officer := &s.Offices[district].Shelf, s.Officer(district)
		item := officetest.MustOf(shelf.Item(t.Context(), officer, s.chain))
		must(t, shelf.HandOut(t.Context(), officer, s.chain, item.Length, inPerson, "a"))
		s.wantEnd(commune, action.Collected, action.Returned)

		s.Now = s.Now.AddDate(0, 0, days)
		must(t, root.Returns.Module().Jobs()[0].Do(t.Context()))
		s.Report()
		rollBack()
		s.Report()

		m := delivery.Handed{Chain: s.chain, Collected: dossier.Collected{
			Desk: string(district), Officer: "Lê Ba", At: s.Now.UnixMilli(), Collector: dossier.Collector{Name: "Lê An"},
		}}
		if _, err := root.Returns.TakeHanded(t.Context(), string(district), m); (err == nil) != wantBelieved {
			t.Errorf("a loss %d days after the hand-out: %v, want believed = %v", days, err, wantBelieved)
		}
	}
}
