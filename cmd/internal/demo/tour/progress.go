package tour

import (
	"fmt"

	"motcua/directory"
)

// Step is a part of a tour's start.
type Step string

// The steps. A tour that resumes leaves out those of the founding.
const (
	StartDirectory Step = "directory"
	EnrolOffices   Step = "enrol" // and publish the catalogue
	StartOffices   Step = "offices"
	MakeHistory    Step = "history"
	CatchUp        Step = "copies"  // backups, and the centre's copies
	Connect        Step = "connect" // to the mocks of the national systems
	Ready          Step = "ready"
)

// Progress is how far the start of a tour has come.
type Progress struct {
	// Steps are those of this start, in order, without Ready. Step is the one under way.
	Steps []Step
	Step  Step
	// Day of Days working days of the history are done, with so many Dossiers. All are zero before the first evening.
	Day, Days, Dossiers int
	// Err is why the start has failed, in Step.
	Err error
}

// Progress tells how far the start has come. It may be called at any time. The other methods, and the fields of the
// province, may be used once its Step is Ready.
func (t *Tour) Progress() Progress {
	t.progressMu.Lock()
	defer t.progressMu.Unlock()
	return t.progress
}

func (t *Tour) updateProgress(update func(*Progress)) {
	t.progressMu.Lock()
	defer t.progressMu.Unlock()
	update(&t.progress)
}

// begin notes that a step is under way. A tour that is ready stays so, also when one of its machines starts again.
func (t *Tour) begin(step Step) {
	t.updateProgress(func(p *Progress) {
		if p.Step != Ready {
			p.Step = step
		}
	})
}

// noteDay notes a working day of the history, and prints a line for each eighth of them.
func (t *Tour) noteDay(day, days, dossiers int) {
	t.updateProgress(func(p *Progress) { p.Day, p.Days, p.Dossiers = day, days, dossiers })

	const lines = 8
	if day*lines/days > (day-1)*lines/days {
		fmt.Fprintf(t.options.Progress, "  %s  day %2d of %d  %3d visits and filings\n",
			t.Clock.Now().In(directory.Zone).Format("02/01/2006"), day, days, dossiers)
	}
}
