package store

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"motcua/crypto/golden"
	"motcua/node/store/damage"
)

// TestADamageIsNotedOnceAndMended: the first time stays, a code that was learned stays, and one that comes back begins
// anew.
func TestADamageIsNotedOnceAndMended(t *testing.T) {
	at := func(n int64) time.Time { return time.UnixMilli(n) }
	s := open(t, t.TempDir())
	paper := damage.Damage{Kind: damage.Paper, Key: "p", Code: "H32-1", Since: at(5), Detail: "bad checksum"}
	check := func(want ...damage.Damage) {
		t.Helper()
		view(t, s, func(tx *Tx) error {
			got, err := tx.Damages()
			if !slices.Equal(got, want) {
				t.Errorf("%+v\nwant %+v", got, want)
			}
			return err
		})
	}
	update(t, s, func(tx *Tx) error {
		err := tx.NoteDamage(paper)
		k := damageKey(damage.Paper, "p")
		golden.Check(t, "damage", fmt.Appendf(nil, "%x = %x\n", k, tx.own.writes[string(k)]))
		return err
	})
	update(t, s, func(tx *Tx) error {
		return tx.NoteDamage(damage.Damage{Kind: damage.Paper, Key: "p", Since: at(9), Detail: "bad checksum"})
	})
	check(paper)
	update(t, s, func(tx *Tx) error { return tx.MendDamage(damage.Paper, "p", at(20)) })
	update(t, s, func(tx *Tx) error { return tx.MendDamage(damage.Paper, "p", at(30)) })
	update(t, s, func(tx *Tx) error { return tx.MendDamage(damage.Paper, "another", at(30)) })
	paper.Mended = at(20)
	check(paper)
	again := damage.Damage{Kind: damage.Paper, Key: "p", Since: at(40)}
	update(t, s, func(tx *Tx) error { return tx.NoteDamage(again) })
	check(again)
}

// TestDamagesAreBounded: a full list takes a further damage in the place of a mended one, and else goes on without it.
func TestDamagesAreBounded(t *testing.T) {
	s := open(t, t.TempDir())
	note := func(i int) func(*Tx) error {
		return func(tx *Tx) error {
			return tx.NoteDamage(damage.Damage{Kind: damage.Events, Key: fmt.Sprint(i), Since: time.UnixMilli(1)})
		}
	}
	has := func(i int, want bool) {
		t.Helper()
		view(t, s, func(tx *Tx) error {
			all, err := tx.Damages()
			if has := slices.ContainsFunc(all,
				func(d damage.Damage) bool { return d.Key == fmt.Sprint(i) }); has != want || len(all) != MaxDamages {
				t.Errorf("%d of %d: %v, want %v", i, len(all), has, want)
			}
			return err
		})
	}
	update(t, s, func(tx *Tx) error {
		for i := range MaxDamages {
			if err := note(i)(tx); err != nil {
				return err
			}
		}
		return nil
	})
	update(t, s, note(MaxDamages))
	has(MaxDamages, false)
	update(t, s, func(tx *Tx) error { return tx.MendDamage(damage.Events, "7", time.UnixMilli(2)) })
	update(t, s, note(MaxDamages))
	has(MaxDamages, true)
	has(7, false)
}
