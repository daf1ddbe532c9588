package recovery

import (
	"context"
	"errors"
	"time"

	"motcua/node/store"
	"motcua/node/store/damage"
)

// MarkMoved notes that the store is a whole copy of one that has stopped for good. So the next start does not take it
// for an old one, and all numbers go on without a gap. Place is the store's.
func MarkMoved(t *store.Tx, place string) error {
	// The old machine was fenced before it could end its lease.
	return errors.Join(releaseLease(t, 0), t.Set(placeName, []byte(place)))
}

// MarkReplayed is [MarkTakenOver] for a backup that takes the place of an old copy. Its report is a warning, unless an
// earlier loss is open.
func MarkReplayed(t *store.Tx, now time.Time) error {
	earlier, err := oldCopyNote(t)
	if err != nil {
		return err
	}
	isOpen := earlier.Kind == damage.OldCopy && earlier.State() == damage.Open
	if isOpen && earlier.Detail != damage.Replayed {
		return MarkTakenOver(t, now)
	}

	// A note keeps its settlement unless it is mended first.
	if err := errors.Join(t.MendDamage(damage.OldCopy, "", now), MarkTakenOver(t, now)); err != nil {
		return err
	}
	return explainOldCopy(t, now, damage.Replayed)
}

// explainOldCopy sets the detail of the note that the whole store is an old copy.
func explainOldCopy(t *store.Tx, now time.Time, detail string) error {
	note, err := oldCopyNote(t)
	if err != nil {
		return err
	}
	return t.NoteDamage(damage.Damage{Kind: damage.OldCopy, Since: now, After: note.After, Detail: detail})
}

// oldCopyNote returns the note that the whole store is an old copy, zero for none.
func oldCopyNote(t *store.Tx) (damage.Damage, error) {
	all, err := t.Damages()
	for _, d := range all {
		if d.Kind == damage.OldCopy && d.Key == "" && d.Open() {
			return d, err
		}
	}
	return damage.Damage{}, err
}

// reopenOldCopy reports a loss that the note of an earlier one would hide, because that is settled or of a replay.
func reopenOldCopy(t *store.Tx, now, until time.Time) error {
	earlier, err := oldCopyNote(t)
	hides := earlier.State() == damage.Settled || earlier.Detail == damage.Replayed
	if err != nil || !hides {
		return err
	}
	return errors.Join(
		t.MendDamage(damage.OldCopy, "", now),
		t.NoteDamage(damage.Damage{Kind: damage.OldCopy, Since: now, After: until}),
	)
}

// takenOver is the place of a store that may lack the office's last acts.
const takenOver = "taken over"

// MarkTakenOver notes that the store is a standby's copy, which may lack the last acts of the office. At the next
// start it is found in another place, so the numbers jump too. Two machines may number their files alike, so the
// place is overwritten.
func MarkTakenOver(t *store.Tx, now time.Time) error {
	if err := reopenOldCopy(t, now, time.Time{}); err != nil {
		return err
	}
	return errors.Join(noteOldCopy(t, now), MarkRestored(t, now), t.Set(placeName, []byte(takenOver)))
}

// KeepWhole is for a store that is exactly as new as its backup. If it is a copy, as on a larger disk, it has lost
// nothing, and no number is skipped.
func KeepWhole(ctx context.Context, s *store.Store) error {
	place, err := s.Place()
	if err != nil {
		return err
	}

	return s.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		last, _, err := t.Get(placeName)
		if err != nil || string(last) == place || string(last) == takenOver {
			return err
		}
		return t.Set(placeName, []byte(place))
	})
}
