package lifecycle

import (
	"slices"

	"motcua/node/store"
)

// Meeting is two versions of a row that differ: this node's, and that of a later backup or of another office.
type Meeting struct {
	Place        store.Place
	Row          store.Stored
	Ours, Theirs []byte // nil for a missing row

	// TheirsWins tells that the other version is the later one, or that of the later keeper.
	TheirsWins bool
	// MayBeDestroyed tells that a row which the other side lacks may have been destroyed there.
	MayBeDestroyed bool
	// IsDestroyed tells whether a name is that of a dossier which was destroyed here.
	IsDestroyed func(name string) bool
}

// Merge is the one rule by which a late backup and a merger bring in a row. The transaction has the row's books.
//
// An entry of an index is left alone, for it follows from its row. A row of a destroyed dossier stays out. Otherwise
// the version that wins is stored, and the table may keep something of the other: see [Merger.OnConflict].
func (table *Table) Merge(t *store.Tx, m Meeting) error {
	if table.IsIndex(m.Place) {
		return nil
	}
	if !m.TheirsWins {
		return table.salvage(t, &m, m.Theirs)
	}

	if err := m.Row.SetBytes(m.Theirs); err != nil {
		return err
	}

	var err error
	switch {
	case m.Theirs == nil && m.MayBeDestroyed:
		err = t.WantRewrite()
	case m.Theirs != nil && table.IsOwnedBy(m.Place, m.Row, m.IsDestroyed):
		return m.Row.Erase()
	default:
		err = table.salvage(t, &m, m.Ours)
	}
	if err != nil || table.Merger.Arrived == nil {
		return err
	}
	return table.Merger.Arrived(t, m.Place, m.Row.Name)
}

// IsOwnedBy tells whether a row of a service belongs to a dossier with a name that matches.
func (table *Table) IsOwnedBy(place store.Place, row store.Stored, matches func(name string) bool) bool {
	return table.Owner.Kind == OwnerDossier && !place.IsCore() && slices.ContainsFunc(table.Owner.Of(row), matches)
}

// salvage offers the version that has lost. A deletion keeps nothing.
func (table *Table) salvage(t *store.Tx, m *Meeting, lost []byte) error {
	if table.Merger.Salvage == nil || m.Ours == nil || m.Theirs == nil {
		return nil
	}
	return table.Merger.Salvage(t, m.Place, lost)
}
