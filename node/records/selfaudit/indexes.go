package selfaudit

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/damage"
)

const (
	indexCheck = "indexes"
	indexesRow = "indexes"
)

// compareIndexes reads whole tables, so only a whole audit does it.
func (a Auditor) compareIndexes(ctx context.Context, scope consistency.Scope, f *consistency.Findings) error {
	if !scope.Whole {
		return nil
	}

	for _, index := range a.LifeCycles.Indexes() {
		found, rows, err := index.Compare(ctx, a.Store)
		if err != nil {
			return err
		}

		f.Compared += rows
		for _, m := range found {
			d := finding.Of("differs.index", m.String())
			d.Remedy = i18n.Both("differs.do.index")
			finding.Add(f, d)
		}
	}
	return nil
}

// indexState is all that can make an index wrong.
type indexState struct {
	Declared string `json:"declared"` // the indexes of this program
	Repairs  uint64 `json:"repairs"`  // see [store.Tx.Repairs]
	Damaged  int    `json:"damaged"`  // values that cannot be read
	Audit    int64  `json:"audit"`    // the last one that has found a wrong entry
	Older    uint64 `json:"older"`    // updates by earlier releases, which keep only the indexes that they know
}

// indexStates returns the state at the last repair, and the present one.
func (a Auditor) indexStates(t *store.Tx) (repaired, now indexState, _ error) {
	var last lastAudit
	repairs, errRepairs := t.Repairs()
	damages, errDamages := t.Damages()
	err := errors.Join(errRepairs, errDamages, readRow(t, indexesRow, &repaired), readRow(t, reportRow, &last))

	now = indexState{Repairs: repairs, Audit: repaired.Audit}
	err = errors.Join(err, store.WorkCounts.Each(t, "", "", func(run string, updates uint64) (bool, error) {
		isOlder := !strings.Contains(run, "/")
		if isOlder {
			now.Older += updates
		}
		return isOlder, nil
	}))
	for _, index := range a.LifeCycles.Indexes() {
		now.Declared += fmt.Sprint(index.Places)
	}
	for _, d := range damages {
		if d.Kind == damage.Record && d.State() == damage.Open {
			now.Damaged++
		}
	}
	if slices.ContainsFunc(last.Report.Checks, func(r Result) bool { return r.Name == indexCheck && r.Count() > 0 }) {
		now.Audit = last.Report.At
	}
	return repaired, now, err
}

// repairIndexes makes the indexes again when one is added, when rows are damaged, lost or put back, when an earlier
// release has worked, and when an audit has found a wrong entry.
func (a Auditor) repairIndexes(ctx context.Context) error {
	var repaired, now indexState
	err := a.Store.View(func(t *store.Tx) (err error) { repaired, now, err = a.indexStates(t); return err })
	if err != nil || now == repaired {
		return err
	}

	for _, index := range a.LifeCycles.Indexes() {
		written, err := index.Repair(ctx, a.Store)
		if err != nil {
			return err
		}
		if written > 0 {
			a.Log.Info("entries of indexes are made again", "table", index.Of.Name(), "count", written)
		}
	}
	return a.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return putRow(t, indexesRow, now) })
}
