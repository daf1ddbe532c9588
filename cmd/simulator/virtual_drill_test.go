//go:build e2e

package simulator_test

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"motcua/cmd/internal/demo/invariants"
	"motcua/cmd/internal/doctor"
	"motcua/directory/health"
	"motcua/node/backup/restorecheck"
	"motcua/node/dossier/action"
)

// TestADrillReportsAndAnEarlierTimeComesBack: the guardian loses papers, which office and province learn. Then the
// office is restored to a time before it dealt with another, and nothing forks.
func TestADrillReportsAndAnEarlierTimeComesBack(t *testing.T) {
	inProvince(t, func(w *world) {
		shares := w.ceremony()

		a := w.apply(funeral, dienAn, dienAn)
		w.process(a, dienAn, action.Accepted, action.StepDone, action.Requested)
		w.process(a, dienKhanh, action.Received, action.Decided, action.Reported)
		w.process(a, dienAn, action.Returned)
		w.touch(dienAn)
		w.streamed(dienAn)
		withOne := time.Now()
		time.Sleep(time.Second)

		open := w.apply(funeral, dienAn, dienAn)
		w.process(open, dienAn, action.Accepted)
		hold := func() restorecheck.Report {
			w.touch(dienAn)
			w.streamed(dienAn)
			return askAdmin[restorecheck.Report](w, string(dienAn), "/drill", restorecheck.Order{})
		}
		if r := hold(); !r.Passed || r.Dossiers < 2 || r.Signed < 8 || r.Papers == 0 || r.Fetched != r.Papers {
			t.Fatalf("%+v", r)
		}
		if r := askAdmin[restorecheck.Report](w, string(dienAn), "/drill", restorecheck.Order{At: withOne}); r.Absent != 1 {
			t.Errorf("the first backup lacks %d dossiers, want 1", r.Absent)
		}

		papers, _ := filepath.Glob(w.machines[string(dienKhanh)].dir + "/guardian/*/files/*/*")
		for _, path := range papers {
			w.fatal(os.Remove(path))
		}
		// Files bear the real time.
		w.fatal(filepath.WalkDir(w.machines[string(dienAn)].dir+"/blobs", func(p string, _ os.DirEntry, _ error) error {
			return os.Chtimes(p, time.Time{}, time.Now().Add(-2*time.Hour))
		}))
		r := askAdmin[restorecheck.Report](w, string(dienAn), "/drill", restorecheck.Order{})
		s, err := w.machines[string(dienAn)].node.Status()
		w.fatal(err)
		time.Sleep(11 * time.Second) // for so long a server repeats what the nodes last told it
		if worst := w.health().Offices[0]; r.Missing != r.Papers || worst.Code != dienAn ||
			worst.Troubles[0].Name != "DrillFailed" || doctor.Worst(doctor.Upkeep(s, time.Now())) != health.Wrong {
			t.Errorf("without papers: %+v; the province sees %+v", r, worst)
		}
		if r := hold(); !r.Passed || r.Fetched != r.Papers {
			t.Errorf("not mended: %+v", r)
		}

		then := time.Now()
		time.Sleep(time.Second)
		w.process(open, dienAn, action.StepDone, action.Requested)
		w.process(open, dienKhanh, action.Received)
		if r := hold(); !r.Compared || r.Absent+r.Behind > 0 {
			t.Errorf("the newest backup lacks something: %+v", r)
		}
		if r := askAdmin[restorecheck.Report](w, string(dienAn), "/drill", restorecheck.Order{At: then}); r.Absent != 0 ||
			r.Behind != 1 {
			t.Errorf("the earlier backup lacks %d dossiers and the actions of %d, want 0 and 1", r.Absent, r.Behind)
		}

		w.burn(dienAn)
		if out := w.restoreTo(then, dienAn, shares); out.Until.After(then) {
			t.Errorf("restored %+v, want %v", out, then)
		}
		time.Sleep(time.Minute)
		w.process(open, dienKhanh, action.Decided, action.Reported)
		w.process(open, dienAn, action.Returned)

		w.fatal(w.rest(time.Hour))
		all, laws := w.census(), invariants.Checks()
		delete(laws, "what was sent has been taken") // the act has come back, but not the outbox's note of its parcel
		for law, check := range laws {
			if err := check(all); err != nil {
				t.Errorf("%s: %v", law, err)
			}
		}
	})
}
