package intake_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/casework/subjects"
	"motcua/node/casework/warnings/personfact"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	. "motcua/node/testkit/officetest"
	"motcua/replication/job"
)

// indexes runs the jobs that keep the persons and the facts of offers in the index.
func (s *story) indexes() {
	s.Helper()
	jobs := slices.Concat(s.n.Jobs(), s.n.FeatureJobs())
	persons := jobs[slices.IndexFunc(jobs, func(j job.Job) bool { return j.Name == "search/persons" })]
	s.must(persons.Do(s.Context()), s.n.Outreach.Follow(s.Context()))
}

// readsAfterAStart counts the chains of the first warning and the first offers, years after some namesakes have died.
func readsAfterAStart(t *testing.T, namesakes int) (warnings, offers uint64) {
	s := newStory(t)
	for i := range namesakes {
		s.approve(s.receiveDeath(fmt.Sprintf("Võ Thị Lành,02/11/19%02d,0561%02d000102", i+10, i+10)))
	}
	s.approve(s.receiveDeath(lanh))
	s.on("2031-11-25")
	s.bring(lanh, phu)
	s.indexes()
	s.n.Close()
	s.n.Open(Commune)

	before := store.Replays(s.n.Store)
	s.warnsOfLanh(personfact.Died)
	warnings = store.Replays(s.n.Store) - before

	s.n.Close()
	s.n.Open(Commune)
	before = store.Replays(s.n.Store)
	s.has("pension_75 due") // not hers
	return warnings, store.Replays(s.n.Store) - before
}

func TestWarningsAndOffersReadOnlyTheDossiersOfTheirPersons(t *testing.T) {
	for _, namesakes := range []int{3, 30} {
		warnings, offers := readsAfterAStart(t, namesakes)
		if warnings != 1 {
			t.Errorf("beside %d namesakes a warning reads %d chains, want 1", namesakes, warnings)
		}
		if offers != 1 {
			t.Errorf("beside %d namesakes the offers read %d chains, want 1", namesakes, offers)
		}
	}
}

func TestNobodyWaitsForAnIndexNorTakesItForWhole(t *testing.T) {
	s := newStory(t)
	s.bring(lanh)
	death := s.receiveDeath(lanh)
	s.indexes()
	s.approve(death)
	s.must(s.n.Store.Update(t.Context(), func(tx *store.Tx) error {
		for range subjects.MaxLag {
			tx.Feed().AddChanged(digest.Digest{1})
		}
		return nil
	}))

	s.warnsOfLanh(warning.Unchecked)
	if _, _, err := s.n.Outreach.Items(t.Context(), s.officer); !errors.Is(err, workpool.ErrBusy) {
		t.Errorf("the offers fail with %v, want %v", err, workpool.ErrBusy)
	}

	s.indexes()
	s.warnsOfLanh(personfact.Died)
	s.has()
}

func TestADeathWarnsAfterARestore(t *testing.T) {
	s := newStory(t)
	death := s.receiveDeath(lanh)
	s.warnsOfLanh("")
	s.approve(death)
	restore := s.n.BackUp()
	s.warnsOfLanh(personfact.Died)

	restore()
	s.warnsOfLanh(personfact.Died)
}

func TestATrialReadsTheSourcesThatAreNotPublished(t *testing.T) {
	s := newStory(t)
	for i := range 5 {
		s.approve(s.receiveDeath(fmt.Sprintf("Võ Thị Lành,02/11/195%d,05615%d000102", i, i)))
	}
	centre, editor := &s.Offices[District].Outreach, s.Staff("bt", District, directory.Editor)
	centre.Offices = func() []directory.OfficeCode { return []directory.OfficeCode{Commune} }

	deathsAsBirths := strings.NewReplacer(
		`"sources": [`, `"sources": [{"fact": "birth", "procedures": ["1.000656"], "person": "deceased"},`,
		`"1.000656", `, "",
	)
	body := deathsAsBirths.Replace(string(eligibility.Builtin()))
	due := MustOf(centre.Try(t.Context(), editor, []byte(body), ""))[0].Due
	if !slices.Contains(due, 5) {
		t.Errorf("due = %v, want 5 after a birth", due)
	}
}
