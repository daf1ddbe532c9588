package bridge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

// Lists feeds the mirror from exported lists, and counts it. It needs no bridge, and checks nobody's rights.
type Lists struct{ *env.Env }

const (
	listedYears     = 5 // how long a listed dossier is kept after its end, or else after its last list
	listedPerCommit = 100
)

// Comparison says how a listed dossier stands to what the office knows.
type Comparison struct {
	Added, Same bool
	Older       bool   // a later list gives it another state
	Expired     bool   // it would be kept no more
	Clash       string // the system in which somebody else's dossier has its code
	OpenHere    string // its code here, if it was moved in and is still in progress
}

// Compare calls fn for each dossier of a list.
func (l Lists) Compare(all []Mirror, fn func(Mirror, Comparison)) error {
	return l.Store.View(func(t *store.Tx) error {
		for _, m := range all {
			old, found, errOld := mirrors.Get(t, m.Code)
			own, errOwn := m.movedIn(t)
			if err := errors.Join(errOld, errOwn); err != nil {
				return fmt.Errorf("compare a list with the mirror: %w", err)
			}

			next := m.merged(old)
			next.Changed, next.Worked = old.Changed, old.Worked
			next.Omitted = old.Omitted && m.Changed <= old.Changed
			c := Comparison{Added: !found, Same: next == old, Older: next.State != m.State, Expired: l.isExpired(m)}
			if old.System != m.System && m.isAnother(old.Applicant) {
				c.Clash = old.System
			}
			if own.Bucket != "" {
				c.OpenHere = own.Code
			}
			fn(m, c)
		}
		return nil
	})
}

// isAnother tells whether a name is somebody else's. Two systems may give the same code.
func (m Mirror) isAnother(name string) bool {
	return name != "" && normalize.Fold(name) != normalize.Fold(m.Applicant)
}

// movedIn returns the row of the office's own dossier that has or had the mirror's code, or the zero Row.
func (m Mirror) movedIn(t *store.Tx) (store.Row, error) {
	alias, _ := dossier.EarlierAlias(m.Code)
	for _, code := range []string{alias, m.Code} {
		row, err := t.Rows().ByCode(code)
		if ledger.UnlessGone(err) != nil {
			return store.Row{}, err
		}
		sameDay := directory.DateOf(time.UnixMilli(row.Accepted)) == directory.DateOf(time.UnixMilli(m.Accepted))
		if row.Code != "" && (!m.isAnother(row.Applicant) || code == alias && sameDay) {
			return row, nil
		}
	}
	return store.Row{}, nil
}

// Take merges the dossiers of a list into the mirror. After a crash, the same list adds the rest.
func (l Lists) Take(ctx context.Context, all []Mirror) error {
	if err := l.update(ctx, all, Mirror.merge); err != nil {
		return err
	}
	return l.markOmitted(ctx)
}

func (l Lists) update(ctx context.Context, all []Mirror, change func(Mirror, *store.Tx) error) error {
	for some := range slices.Chunk(all, listedPerCommit) {
		err := l.Store.Update(ctx, func(t *store.Tx) (err error) {
			for _, m := range some {
				err = errors.Join(err, change(m, t))
			}
			return err
		})
		if err != nil {
			return fmt.Errorf("update the mirror: %w", err)
		}
	}
	return nil
}

// EachCounted calls fn with the mirrored dossiers that count in a period. One that is also the office's own counts as
// that, unless it has an [Intake]. What a closed office had not ended counts at its successor.
func (l Lists) EachCounted(p indicator.Period, fn func(Mirror, indicator.Cells)) error {
	return l.EachReported(p, unlessUnknown(fn))
}

func unlessUnknown(fn func(Mirror, indicator.Cells)) func(Mirror, indicator.Cells) {
	return func(m Mirror, cells indicator.Cells) {
		if cells != 0 {
			fn(m, cells)
		}
	}
}

// EachReported is [Lists.EachCounted] with the dossiers that are unknown at the period's end. These have no cells.
func (l Lists) EachReported(p indicator.Period, fn func(Mirror, indicator.Cells)) error {
	closed := l.HasClosed()
	return l.Store.View(func(t *store.Tx) error {
		return bySettling.Each(t, "", settledAt(p.From), func(_, code string) (bool, error) {
			m, _, err := mirrors.Get(t, code)
			if err != nil || m.Own == "" && p.Cells(m.Item()) == 0 {
				return true, err
			}

			m, counts, err := m.asCounted(t)
			handedOver := closed && !m.staysInMerger()
			if counts && !handedOver && p.Cells(m.Item()) != 0 {
				fn(m, m.Cells(p))
			}
			return true, err
		})
	})
}

// asCounted returns it with its intake, and false if it counts in no period or as one of the office's own.
func (m Mirror) asCounted(t *store.Tx) (Mirror, bool, error) {
	m, err := m.withIntake(t)
	if err != nil || !m.counts() {
		return m, false, err
	}
	own, err := m.movedIn(t)
	return m, err == nil && (own.Code == "" || m.hasIntake()), err
}

// Systems names those of which the mirror has had dossiers.
func (l Lists) Systems() ([]string, error) {
	return lifecycle.List(l.Store, sources, "", PageSize)
}

// Linked returns the mirror of one of the office's own dossiers, or the zero Mirror.
func (l Lists) Linked(own string) (Mirror, error) {
	return lifecycle.View(l.Store, func(t *store.Tx) (Mirror, error) { return linked(t, own) })
}

func linked(t *store.Tx, own string) (Mirror, error) {
	codes, err := byWord.List(t, ownWord(own), 1)
	if err != nil || len(codes) == 0 {
		return Mirror{}, err
	}
	m, _, err := mirrors.Get(t, codes[0])
	return m, err
}

// Link records that the dossier m.Own has m.Code in m.System, in the place of any code before.
func (l Lists) Link(ctx context.Context, m Mirror) error {
	if _, ok := dossier.EarlierAlias(m.Code); !ok {
		return refusal("entered.need_code")
	}

	return l.Store.Update(ctx, func(t *store.Tx) error {
		known, _, errKnown := mirrors.Get(t, m.Code)
		before, errBefore := linked(t, m.Own)
		err := errors.Join(errKnown, errBefore)
		m.Intake = before.Intake
		switch {
		case err != nil, known.Own == m.Own:
			return err
		case known.Own != "":
			return refusal("entered.taken", known.Own)
		case before.Changed > 0:
			before.Own, before.Intake = "", Intake{}
			err = before.put(t)
		case before.Code != "":
			err = mirrors.Delete(t, before.Code)
		}
		return errors.Join(err, m.bare().merge(t))
	})
}

// bare is a link without what a list has said. It names nobody.
func (m Mirror) bare() Mirror {
	return Mirror{
		Code: m.Code, System: m.System, Procedure: m.Procedure, Own: m.Own, Worked: m.Worked, Listed: true,
		State: national.Accepted, Intake: m.Intake,
	}
}

// Remove deletes what the lists of a system have said. Links stay, and so does what counts at a closed office.
func (l Lists) Remove(ctx context.Context, system string) error {
	fits := func(m Mirror) bool { return m.Listed && !m.Inherited && m.System == system }
	return l.updateWhere(ctx, fits, func(m Mirror, t *store.Tx) error {
		if m.Own != "" {
			return errors.Join(m.bare().put(t), t.WantRewrite())
		}
		return errors.Join(mirrors.Delete(t, m.Code), sources.Delete(t, system), t.WantRewrite())
	})
}

func (l Lists) isExpired(m Mirror) bool {
	return m.Listed && cmp.Or(m.Settled, m.Changed, m.Worked) < l.Now().AddDate(-listedYears, 0, 0).UnixMilli()
}

func (l Lists) jobs() []job.Job {
	return []job.Job{{Name: "national/mirror", Do: l.Sweep, Every: day, Quiet: true}}
}

// Sweep deletes the listed dossiers that have expired. It also marks those that an earlier release or a
// closed office has stored.
func (l Lists) Sweep(ctx context.Context) error {
	if err := l.markOmitted(ctx); err != nil {
		return err
	}

	if l.Clock.Ready() != nil {
		return nil
	}
	return l.updateWhere(ctx, l.isExpired, func(m Mirror, t *store.Tx) error {
		return errors.Join(mirrors.Delete(t, m.Code), lifecycle.NoteExpiry(t))
	})
}

// updateWhere changes the mirrors that fit. It asks again in the commit.
func (l Lists) updateWhere(ctx context.Context, fits func(Mirror) bool, change func(Mirror, *store.Tx) error) error {
	var all []Mirror
	err := lifecycle.Each(l.Store, mirrors, "", func(code string, m Mirror) (bool, error) {
		if fits(m) {
			all = append(all, Mirror{Code: code})
		}
		return true, ctx.Err()
	})
	if err != nil {
		return fmt.Errorf("read the mirror: %w", err)
	}

	return l.update(ctx, all, func(m Mirror, t *store.Tx) error {
		m, found, err := mirrors.Get(t, m.Code)
		if !found || !fits(m) {
			return err
		}
		return change(m, t)
	})
}
