package intake_test

import (
	"testing"

	. "motcua/node/casework/offer"
	"motcua/node/casework/warnings/personfact"
	"motcua/node/dossier/warning"
	. "motcua/node/testkit/officetest"
)

// warnsOfLanh asks as for a book entry, by the parties alone.
func (s *story) warnsOfLanh(want warning.Kind) {
	s.Helper()
	var got warning.Kind
	parties := []warning.Party{{Name: "Võ Thị Lành", Identity: "056151000102"}, {Name: son.Name, Identity: son.Identity}}
	for _, w := range s.n.Warnings.About(s.Context(), warning.Subject{Parties: parties}) {
		got += w.Kind
	}
	if got != want {
		s.Errorf("warnings = %q, want %q", got, want)
	}
}

func TestANotedDeathWarnsUntilItIsTakenBack(t *testing.T) {
	s := newStory(t)
	s.at(Commune)
	s.warnsOfLanh("")
	s.say(HasDied)
	s.warnsOfLanh(DiedNoted)
	s.at(Island)
	s.warnsOfLanh("")
	s.Merge(Commune, Island)
	s.warnsOfLanh(DiedNoted)
	s.say(Reopen)
	s.warnsOfLanh("")
	s.bring(lanh + "20/11/2026")
	s.warnsOfLanh(DiedNoted)
}

func TestAStoredOrInheritedDeathWarnsUntilItIsRecalled(t *testing.T) {
	s := newStory(t)
	death := s.receiveDeath(lanh)
	s.approve(death)
	s.warnsOfLanh(personfact.Died)
	s.at(Island)
	s.warnsOfLanh("")
	s.Merge(Commune, Island)
	s.warnsOfLanh(personfact.Died)
	result := MustOf(s.n.Ledger.Load("test", death)).State.Results[0]
	s.must(s.n.Results.Recall(t.Context(), s.officer, death, result.Blob, "Nhầm người", s.token()))
	s.warnsOfLanh("")
}

func TestADeathInAnInheritedListWarnsUntilTheOwnListDeniesIt(t *testing.T) {
	s := newStory(t)
	s.bring(lanh + "20/11/2026")
	s.at(Island)
	s.must(s.n.Outreach.RemoveList(t.Context(), s.officer))
	s.warnsOfLanh("")
	s.Merge(Commune, Island)
	s.warnsOfLanh(DiedNoted)
	s.bring(lanh)
	s.warnsOfLanh("")
}
