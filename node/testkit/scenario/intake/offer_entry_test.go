package intake_test

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	. "motcua/node/casework/offer"
	"motcua/node/dossier"
	"motcua/node/store"
	. "motcua/node/testkit/officetest"
)

const (
	due    = "pension_75 due"
	closed = "pension_75 closed"
)

// at goes on at an office, which brings a list.
func (s *story) at(office directory.OfficeCode) {
	s.n = s.Offices[office]
	s.officer = s.Officer(office)
	s.bring(lanh)
}

func (s *story) say(w Word) {
	s.Helper()
	s.must(s.n.Outreach.Note(s.Context(), s.officer, s.items()[0].ID, w, ""))
}

func TestDeathsAndRefusalsReachEverySuccessor(t *testing.T) {
	for _, w := range []Word{Decline, DeclineAll, HasDied} {
		s := newStory(t)
		s.at(Commune)
		s.say(w)
		s.at(Island)
		s.has(due)
		s.Merge(Commune, Successor, Island)
		s.has(closed)
		held, _, err := s.Offices[Successor].Outreach.HeldAbout(t.Context(), "056151000102", "Võ Thị Lành")
		if err != nil || held.Row == nil || len(held.Offers) != 1 {
			t.Errorf("her data at the keeper = %+v, %v", held, err)
		}
		s.say(Reopen)
		s.must(s.Offices[Commune].Outreach.Silence(t.Context(), s.Officer(Commune), son.Identity, true))
		s.FinishHandOvers()
		if s.items()[0].State == Closed {
			t.Errorf("%q is back after it was taken back", w)
		}
	}
}

func TestADeathOfAnEarlierReleasePassesThroughTwoMergers(t *testing.T) {
	s := newStory(t)
	name := digest.Of([]byte("motcua offer v1\n" + string(Commune) + "\n056151000102")).String()[:32]
	s.must(s.n.Store.Update(t.Context(), func(t *store.Tx) error {
		return store.Book[map[int]any]("offers/stops").Put(t, name, map[int]any{1: "2026-11-01", 2: true})
	}))
	s.Merge(Commune, Successor)
	s.Cut[Commune] = true
	s.at(Island)
	s.has(due)
	s.Merge(Successor, Island)
	s.has(closed)
}

func TestOffersWaitForTheHandOverAndADeathReturnsWithAnUndo(t *testing.T) {
	s := newStory(t)
	s.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{Commune: Island})
	s.at(Island)
	s.send(ByLetter)
	s.has(due)
	s.Merge(Commune, Island)
	s.send(ByLetter)
	s.has("pension_75 asked")
	s.say(HasDied)
	s.UndoMerger(Commune)
	s.at(Commune)
	if !s.has(closed)[0].Dead {
		t.Error("the reopened office does not know of the death")
	}
}

func TestDeathsAndRefusalsComeBackAfterAnOldDisk(t *testing.T) {
	for _, w := range []Word{Decline, DeclineAll, HasDied} {
		s := newStory(t)
		s.at(Commune)
		rollBack := s.n.DiskImage()
		s.say(w)
		s.Report()
		rollBack()
		s.send(ByLetter)
		s.has(due)
		s.Report()
		s.has(closed)
		rollBack = s.n.DiskImage()
		s.say(Reopen)
		s.Report()
		rollBack()
		s.has(closed)
		s.Report()
		if s.items()[0].State == Closed {
			t.Errorf("%q holds although it was taken back", w)
		}
	}
}

func TestAWishNeedsWorkInTheOffersFieldsAndNamesItsOfficer(t *testing.T) {
	s := newStory(t)
	s.at(Commune)
	other := OnlyIn(s.Staff("dat", Commune, directory.Specialist), directory.Specialist, "land")
	if err := s.n.Outreach.Silence(t.Context(), other, "056151000102", true); directory.CodeOf(err) != directory.Denied {
		t.Errorf("a land officer: %v", err)
	}
	s.has(due)
	s.must(s.n.Outreach.Silence(t.Context(), s.officer, "056151000102", true))
	if got := s.has(closed)[0].NotedBy; got != s.officer.Name {
		t.Errorf("noted by %q", got)
	}
}

func TestAfterAnUndoOnlyTheOfficeThatDecidedMakesTheOffer(t *testing.T) {
	for _, ended := range []bool{false, true} {
		s := newStory(t)
		goTo := func(office directory.OfficeCode) {
			s.n = s.Offices[office]
			s.officer = s.Officer(office)
		}
		s.bring(sen)
		death := s.receiveDeath(sen)
		s.approve(death)
		if ended {
			s.must(s.n.Acts.Return(t.Context(), s.officer, death, dossier.AtDesk, s.token()))
		}
		s.Merge(Commune, Island)
		goTo(Island)
		s.bring(sen)
		s.has("funeral_pension due", "pension_end due")
		s.UndoMerger(Commune)
		s.Now = s.Now.AddDate(0, 0, 1)
		s.has()
		goTo(Commune)
		s.has("funeral_pension due", "pension_end due")
	}
}
