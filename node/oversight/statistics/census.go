package statistics

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/base/sorting"
	"motcua/node/dossier/localterms"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/replication/job"
)

// Numbers is the directory as it is told and asked how much offices do.
type Numbers interface {
	// ReportOpen tells how many dossiers of each version are in progress here, in the order of code and version.
	ReportOpen(context.Context, []directory.OpenCount) error
	// ReportFigures tells what was received and settled here in the last months; Figures returns what the offices
	// beneath this one have told.
	ReportFigures(context.Context, []directory.MonthFigures) error
	Figures(context.Context, client.Months) ([]directory.OfficeFigures, error)
	// ReportSought tells how often words were sought here in vain.
	ReportSought(context.Context, []directory.Sought) error
}

// The measures of what the directory is told of the office's dossiers in numbers. It is told when they have changed,
// and now and then in any case, so that an editor of the catalogue or an office above sees by their time that the
// office still counts.
const (
	censusEvery = 10 * time.Minute
	censusAgain = 12 * time.Hour
	monthsEvery = time.Hour // figures of months change with every dossier
)

// lastTold is what the directory was last told.
type lastTold[T comparable] struct {
	what     []T
	at       time.Time // zero: nothing yet
	recovery uint64    // the directory's last before that
}

// toldWithin reports whether the directory has been told in the last while, and has not been recovered since.
func toldWithin[T comparable](ct *Counter, l *lastTold[T], d time.Duration) bool {
	return !l.at.IsZero() && l.recovery == ct.Reach.Recovery() && ct.Now().Sub(l.at) < d
}

// tellChanges tells the directory what it does not know.
func tellChanges[T comparable](
	ctx context.Context, ct *Counter, l *lastTold[T], what []T, tell func(context.Context, []T) error,
) error {
	now, recovery := ct.Now(), ct.Reach.Recovery()
	if toldWithin(ct, l, censusAgain) && slices.Equal(what, l.what) {
		return nil
	}
	if err := ct.Reach.Insist(ctx, env.CallTime, func(ctx context.Context) error {
		return tell(ctx, what)
	}); err != nil {
		return err
	}
	*l = lastTold[T]{what, now, recovery}
	return nil
}

// Jobs tell the directory how many dossiers are in progress here, by procedure and version, and what was settled.
func (ct *Counter) Jobs() []job.Job {
	tell := func(ctx context.Context) error { return errors.Join(ct.tellOpen(ctx), ct.tellMonths(ctx)) }
	return []job.Job{{Name: "oversight/figures", Do: tell, Every: censusEvery, Quiet: true}}
}

// tellOpen counts, and tells what has changed. What fails is told the next time.
func (ct *Counter) tellOpen(ctx context.Context) error {
	counts, err := ct.openCounts()
	if err != nil {
		return err
	}
	return tellChanges(ctx, ct, &ct.counts, counts, ct.Numbers.ReportOpen)
}

// openCounts counts the accepted dossiers that this office answers for and that stand in one of the desk's lists.
// Children are counted where their roots are.
func (ct *Counter) openCounts() ([]directory.OpenCount, error) {
	n := map[directory.OpenCount]uint32{}
	rows, err := ct.Ledger.InProgress()
	for _, r := range rows {
		if r.Kind == store.RowRoot && r.Root == string(ct.Code) && r.ProcVersion > 0 {
			c := directory.OpenCount{Procedure: r.Procedure, Version: r.ProcVersion}
			if localterms.IsStandIn(c.Procedure) { // the directory refuses all counts for one code that is not national
				c = directory.OpenCount{Procedure: "0.000000", Version: 1}
			}
			n[c]++
		}
	}
	if err != nil {
		return nil, err
	}
	var out []directory.OpenCount
	for c, open := range n {
		c.Open = open
		out = append(out, c)
	}
	sorting.SortFunc(out, func(a, b directory.OpenCount) int {
		return cmp.Or(cmp.Compare(a.Procedure, b.Procedure), cmp.Compare(a.Version, b.Version))
	})
	return out[:min(len(out), directory.MaxOpenCounts)], nil
}
