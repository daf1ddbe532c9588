//go:build e2e

package recovery_test

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"testing"
	"time"

	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// TestASnapshotAtEveryStep takes a snapshot after each durable step of a morning's work, and goes back to each.
// Every dossier is then as far as people were told, or is named as lost; and no code is given again.
func TestASnapshotAtEveryStep(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, p *officetest.Province) {
		v, ctx, officer, c := newVM(p, false), t.Context(), p.Officer(xa), p.Citizen("anh")
		var away, local string
		acts := []func(){
			func() { away = p.Submit(bien, c); p.Carry() },
			func() { local = p.Submit(xa, c) },
			func() { must(t, v.Auditor.Reserve(ctx, v.ChainOf(away))) },
			func() { v.accepts(away) },
			func() { v.accepts(local) },
			func() { must(t, v.Acts.FinishStep(ctx, officer, v.ChainOf(away), "", "")) },
			func() { must(t, v.Acts.Forward(ctx, officer, v.ChainOf(away), "", "")) },
			func() { p.Carry() },
			func() { must(t, v.Acts.FinishStep(ctx, officer, v.ChainOf(local), "", "")) },
			func() { p.Submit(xa, c) },
		}
		snapshots := []string{v.snapshot()}
		count := func() { _, err := v.Auditor.Check(ctx); must(t, err) }
		for _, act := range acts {
			for _, step := range []func(){act, count, p.Report} {
				p.Now = p.Now.Add(time.Minute)
				step()
				snapshots = append(snapshots, v.snapshot())
			}
		}
		told, known := v.Rows(), maps.Clone(p.Tracks)
		for i, kept := range snapshots {
			p.Tracks = maps.Clone(known)
			v.revert(kept)
			p.Report()
			must(t, v.accountsFor(told, fmt.Sprint("snapshot ", i)), v.Regainer.BeginRegain(ctx))
			must(t, v.Regainer.RegainFrom(ctx, replication.Name(huyen)))
			p.Report()
			must(t, v.accountsFor(told, fmt.Sprint("snapshot ", i, ", after the district was asked")))
			if i == len(snapshots)-1 && len(saidAt(v.Node, damage.OldCopy)) > 0 {
				t.Error("the newest data are called an old copy")
			}
			code := v.accepts(p.Submit(xa, c))
			if slices.ContainsFunc(told, func(r store.Row) bool { return r.Code == code }) {
				t.Errorf("snapshot %d: %s is given again", i, code)
			}
		}
	})
}

// accountsFor checks that exactly those rows are named as lost that are not here as they were.
func (v vm) accountsFor(told []store.Row, when string) (err error) {
	here, lost := v.Rows(), saidAt(v.Node, damage.OldCopy)
	for _, r := range told {
		whole := slices.ContainsFunc(here, func(h store.Row) bool {
			return h.Chain == r.Chain && h.Updated == r.Updated
		})
		if whole == slices.Contains(lost, ledger.LineCode(r)) {
			err = errors.Join(err,
				fmt.Errorf("%s: %s is whole: %t; named as lost: %q", when, ledger.LineCode(r), whole, lost))
		}
	}
	return err
}
