package selfaudit

import (
	"context"
	"errors"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store/consistency"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/replication/job"
)

// lookEvery is how soon the audit follows midnight, or the start of a machine that was off at night.
const lookEvery = 15 * time.Minute

// Module declares the nightly audit, its report, and the care of all indexes.
func (a Auditor) Module() module.Module {
	return module.Module{
		Name:   "selfaudit",
		Jobs:   a.jobs,
		Audits: []consistency.Check{{Name: indexCheck, Title: i18n.Both("differs.in.indexes"), Run: a.compareIndexes}},
		Tables: []lifecycle.Table{lifecycle.Cache(lifecycle.Book(reports))},
	}
}

func (a Auditor) jobs() []job.Job {
	return []job.Job{
		{Name: "records/audit", Do: a.auditOnceADay, Delay: lookEvery, Every: lookEvery, Jitter: 0.5},
		{Name: "records/indexes", Do: a.repairIndexes, Every: lookEvery},
	}
}

// auditOnceADay also audits after a loss or a merger, if pages wait for that.
func (a Auditor) auditOnceADay(ctx context.Context) error {
	if a.Clock.Ready() != nil { // the day is not known
		return nil
	}

	last, errLast := a.Summary()
	awaited, err := a.pagesWait()
	isDone := directory.DateOf(time.Unix(last.At, 0)) == a.Today() && !awaited
	if err = errors.Join(errLast, err); err != nil || isDone {
		return err
	}

	_, err = a.Changes(ctx)
	return err
}
