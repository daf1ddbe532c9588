package simulator_test

import (
	"crypto/rand"
	"errors"
	"math"
	"slices"
	"strings"

	"motcua/node/store"
)

// takeUpgradeBack leaves a node's store as a visit of release 0.6 does, and starts this release on it again.
// No program of 0.6 runs in virtual time: cmd/motcua/upgrade_back_test.go does that, without upheavals.
func (t *turn) takeUpgradeBack() {
	code := t.someMachine()
	t.checkNoRepairs()
	o := t.node(code)
	index := oneOf(t, o.LifeCycles.Indexes()...)
	place := oneOf(t, index.Places...)
	t.say("%s is not kept", place.Name())

	t.fatal(store.UpdateUnindexed(t.t.Context(), o.Store, func(tx *store.Tx) error {
		errIndex := place.Each(tx, "", func(entry store.Stored) (bool, error) { return true, entry.Delete() })
		return errors.Join(errIndex, leaveMarksOfSixthRelease(tx))
	}))
	t.off(t.machines[string(code)])
	t.bootNode(code)
	t.confirmTime(code)
	t.runJobs()

	t.repairs.forget(string(code))
	t.checkDerived()
	t.checkCounter(code)
}

// leaveMarksOfSixthRelease writes what 0.6 notes of its start and its work, and rows without whom they are about.
func leaveMarksOfSixthRelease(tx *store.Tx) error {
	rows, _, err := tx.Rows().Newest("", math.MaxInt16)
	for _, row := range rows {
		if row.Grave == nil {
			row.Terms = slices.DeleteFunc(row.Terms, func(s string) bool { return strings.HasPrefix(s, store.MarkAbout) })
			err = errors.Join(err, tx.Rows().Put(row))
		}
	}
	return errors.Join(err, tx.Set("rows/about", []byte(today())), store.WorkCounts.Put(tx, rand.Text(), 1))
}
