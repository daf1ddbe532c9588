package state

import (
	"motcua/directory"
)

// After an undone merger, the former successor reports only the dossiers whose tracks name it as their root. An office
// releases a dossier that it has handed over by reporting the track with its successor as the root.

// levelRelease is from which upgrade level on this holds.
const levelRelease = 10

// neverHanded is a day after every undo, so no former successor has a dossier of that day.
const neverHanded directory.Date = "9999-12-31"

// narrowed chooses the day for speaksFor: before below levelRelease, and else after.
func (t reportTable) narrowed(before, after directory.Date) (directory.Date, error) {
	if level, err := Level(t); err != nil || level < levelRelease {
		return before, err
	}
	return after, nil
}

// isRelease tells whether a track names a present or former successor of its sender as the root.
func (t reportTable) isRelease(from directory.OfficeCode, n directory.Track) (bool, error) {
	if n.Root == "" || n.Root == from {
		return false, nil
	}
	if level, err := Level(t); err != nil || level < levelRelease {
		return false, err
	}
	return t.speaksFor(n.Root, from, "")
}

// release keeps such a track if the dossier is still its sender's. Mostly the successor has reported it already.
func (t reportTable) release(from directory.OfficeCode, n directory.Track) error {
	own := n
	own.Root = from
	old, may, err := t.mayReport(from, own)
	if err != nil || !may {
		return err
	}

	if old != nil && old.Root != "" {
		n.AsOf = max(n.AsOf, old.AsOf)
	}
	return t.keep(from, n, old)
}
