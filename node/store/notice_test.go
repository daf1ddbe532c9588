package store

import (
	"bytes"
	"errors"
	"fmt"
	"testing"

	"motcua/crypto/golden"
)

// TestNoticesStandInTheirLists, each in one, and their bytes hold still.
func TestNoticesStandInTheirLists(t *testing.T) {
	s := open(t, t.TempDir())
	one := Notice{Chain: name("chain"), Event: name("one"), Channel: 1, News: 3, At: 5, State: NoticeWaits, When: 10}
	other := Notice{
		Chain: name("chain"), Event: name("other"), Channel: 1, News: 6, At: 6, State: NoticeWaits, When: 20, Tries: 2,
		Code: "451 4.7.1",
	}
	text := one
	text.Channel = 2
	var dump bytes.Buffer
	update(t, s, func(tx *Tx) error {
		for _, n := range []Notice{one, other, text} {
			if err := tx.Notices().Put(n); err != nil {
				return err
			}
		}
		for _, k := range tx.pending(nil, nil) {
			fmt.Fprintf(&dump, "%x = %x\n", k, tx.own.writes[k])
		}
		return nil
	})
	golden.Check(t, "notices", dump.Bytes())
	same := func(what string, read func(*Tx) ([]Notice, error), want ...Notice) {
		t.Helper()
		var got []Notice
		if err := s.View(func(tx *Tx) (err error) { got, err = read(tx); return err }); err != nil ||
			fmt.Sprint(got) != fmt.Sprint(want) {
			t.Errorf("%s: %v, want %v: %v", what, got, want, err)
		}
	}
	due := func(before int64) func(*Tx) ([]Notice, error) {
		return func(tx *Tx) ([]Notice, error) { return tx.Notices().Due(1, before, 10) }
	}
	failed := func(after int64, n int) func(*Tx) ([]Notice, error) {
		return func(tx *Tx) ([]Notice, error) { return tx.Notices().Failed(1, after, n) }
	}
	same("due", due(20), one)
	same("all that wait", due(21), one, other)
	same("none has failed", failed(0, 10))
	late, refused := one, other
	late.State, late.When, refused.State, refused.When = NoticeLate, 31, NoticeRefused, 30
	sent := text
	sent.State = NoticeSent
	update(t, s, func(tx *Tx) error {
		return errors.Join(tx.Notices().Put(late), tx.Notices().Put(refused), tx.Notices().Put(sent))
	})
	same("none waits", due(100))
	same("failed", failed(0, 10), late, refused)
	same("failed last", failed(0, 1), late)
	same("failed lately", failed(30, 10), late)
	err := s.View(func(tx *Tx) error {
		all, err := tx.Notices().Of(one.Chain, 10)
		if len(all) != 3 {
			t.Errorf("about the chain: %v", all)
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}
