package casework_test

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/node/delivery"
	"motcua/node/ledger"
	"motcua/node/office/officetest"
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
