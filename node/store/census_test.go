package store

import (
	"io"
	"maps"
	"testing"

	"motcua/node/store/damage"
)

func TestTheCensusSeesWorkAndNoHousekeeping(t *testing.T) {
	s, err := Open(t.TempDir(), Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	s.SetHousekeeping(func(p Place) bool {
		return SettingPlace("calendar/").Contains(p) || p == BookPlace("watch/told")
	})
	const unheardOf = Book[int]("watch/of-a-later-version")
	for i, step := range []struct {
		work  bool
		write func(*Tx) error
	}{
		{false, func(t *Tx) error { return t.Set("calendar/7", []byte{1}) }},
		{false, func(t *Tx) error { return Book[int]("watch/told").Put(t, "a", 1) }},
		{true, func(t *Tx) error { return unheardOf.Put(t, "a", 1) }},
		{true, func(t *Tx) error { return unheardOf.Put(t, "a", 2) }},
		{true, func(t *Tx) error { return unheardOf.Delete(t, "a") }},
		{true, func(t *Tx) error { return t.put(tDraft.named("a"), 1) }},
	} {
		before, _ := s.Census()
		if err := s.Update(t.Context(), step.write); err != nil {
			t.Fatal(err)
		}
		if after, err := s.Census(); err != nil || maps.Equal(before, after) == step.work {
			t.Errorf("step %d: %v, then %v (%v)", i, before, after, err)
		}
	}
}

func TestSettlingADamageIsWorkAndNotingItIsNot(t *testing.T) {
	s := open(t, t.TempDir())
	CountWork(s, func() {})
	isWork := func(write func(*Tx) error) bool {
		before, _, err := s.Dump(t.Context(), io.Discard, 0)
		sure(t, err, s.Update(t.Context(), write))
		return HasWorkAfter(s, before)
	}

	if isWork(func(tx *Tx) error { return tx.NoteDamage(damage.Damage{Kind: damage.Conflict, Key: "a"}) }) {
		t.Error("a note counts as work")
	}
	if !isWork(func(tx *Tx) error { return tx.SettleDamage(damage.Conflict, "a", damage.Settlement{}) }) {
		t.Error("a settlement does not count as work, so a stop does not back it up")
	}
}
