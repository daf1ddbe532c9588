package lifecycle

import (
	"errors"

	"motcua/node/store"
)

// Rejoin is called for each row that a later backup has changed, and tells whether it has settled the row. Otherwise
// the backup's version is taken, unless the row was changed here too: then it stays, and is reported as a conflict.
// The place of a table comes before its parts, and the chains come last. It must bear repeats.
type Rejoin func(*store.Tx, store.Versions) (settled bool, err error)

// Conflict is the error with which a [Rejoin] names a conflict, such as by a number. It has no personal data.
type Conflict string

func (c Conflict) Error() string { return string(c) }

// KeepOurs is the [Rejoin] of rows that describe this database alone.
func KeepOurs(*store.Tx, store.Versions) (bool, error) { return true, nil }

// Combine settles a row that was changed on both sides, and deleted on neither.
func Combine[T any](v store.Versions, put func(ours, theirs T) error) (settled bool, _ error) {
	if !v.Both || v.Ours == nil || v.Theirs == nil {
		return false, nil
	}

	ours, errOurs := store.DecodeBytes[T](v.Ours)
	theirs, err := store.DecodeBytes[T](v.Theirs)
	if err = errors.Join(errOurs, err); err != nil {
		return false, err
	}
	return true, put(ours, theirs)
}

// FromBackup has a [Cache] taken from a later backup too, because other tables rest on it.
func (t Table) FromBackup() Table {
	t.Rejoin = func(*store.Tx, store.Versions) (bool, error) { return false, nil }
	return t
}

// Rejoins tells whether the table is taken from a later backup. A plain [Cache] is not.
func (t Table) Rejoins() bool {
	isCache := t.Loss.Kind == LossRebuilt && t.Owner.Kind == OwnerOffice && t.Title == Cache(t.Place).Title
	return !isCache || t.Rejoin != nil
}
