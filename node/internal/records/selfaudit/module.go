package selfaudit

import (
	"context"
	"time"

	"motcua/crypto/job"
	"motcua/directory"
	"motcua/node/internal/module"
	"motcua/node/internal/records/lifecycle"
)

// lookEvery is how soon the audit follows midnight, or the start of a machine that was off at night.
const lookEvery = 15 * time.Minute

// Module declares the nightly audit and its report.
func (a Auditor) Module() module.Module {
	return module.Module{
		Name:   "selfaudit",
		Jobs:   a.jobs,
		Tables: []lifecycle.Table{lifecycle.Cache(lifecycle.Book(reports))},
	}
}

func (a Auditor) jobs() []job.Job {
	return []job.Job{{Name: "records/audit", Do: a.auditOnceADay, Delay: lookEvery, Every: lookEvery, Jitter: 0.5}}
}

func (a Auditor) auditOnceADay(ctx context.Context) error {
	if a.Clock.Ready() != nil { // the day is not known
		return nil
	}
	last, err := a.Summary()
	if err != nil || directory.DateOf(time.Unix(last.At, 0)) == a.Today() {
		return err
	}
	_, err = a.Changes(ctx)
	return err
}
