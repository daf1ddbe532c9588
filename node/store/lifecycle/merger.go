package lifecycle

import (
	"errors"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
)

// Merger says what a successor gets of a table when its office closes.
type Merger struct {
	Kind MergerKind
	// Name, Pack and Take are those of [Joined], on encoded values. Pack returns nil where there is nothing.
	Name string
	Pack func(*store.Tx, store.Row) (cbor.Raw, []dossier.Attachment, error)
	Take func(*store.Tx, digest.Digest, cbor.Raw) error
	// Items is Pack for the office as a whole, with each value encoded by itself.
	Items func(*store.Tx) ([]cbor.Raw, []dossier.Attachment, error)
	// Advice is that of [Stays].
	Advice directory.Text
	// Unsettled and Arrived may be nil: see [Merger.WithUnsettled] and [Merger.OnArrival].
	Unsettled func(*store.Tx) ([]directory.Text, error)
	Arrived   func(t *store.Tx, book store.Place, name string) error
	// Salvage may be nil: see [Merger.OnConflict].
	Salvage func(t *store.Tx, book store.Place, lost []byte) error
	// Reminders may be nil: see [Merger.WithReminders].
	Reminders func(*store.Tx) ([]directory.Text, error)
	// Extract may be nil: see [Extracted].
	Extract func() (map[string][]byte, error)
}

// Extracted is [ReadOnly] for a book of bytes that a closed office fills from tables which cannot be copied. Extract
// returns all its rows by name. It is called when no open dossier is left, and then once an hour.
func Extracted(extract func() (map[string][]byte, error)) Merger {
	return Merger{Kind: MergerReadOnly, Extract: extract}
}

// WithReminders names work that only the closing office can do, and that does not hold up the hand-over.
func (m Merger) WithReminders(list func(*store.Tx) ([]directory.Text, error)) Merger {
	m.Reminders = list
	return m
}

// WithUnsettled names work that must be done before the office's machine is switched off. The hand-over is not
// finished while list returns any.
func (m Merger) WithUnsettled(list func(*store.Tx) ([]directory.Text, error)) Merger {
	m.Unsettled = list
	return m
}

// OnArrival calls fn for each [ReadOnly] row that another office adds, changes or deletes here. It runs in that
// update, on the books that have the row. Rows come in any order. It may write a few rows. What it writes in those
// books is this office's change, and wins over versions that are still to come.
func (m Merger) OnArrival(fn func(t *store.Tx, book store.Place, name string) error) Merger {
	m.Arrived = fn
	return m
}

// OnConflict calls fn when two versions of a row have met here, with the value of the one that has lost.
// That may be just an earlier state of the other. It runs like [Merger.OnArrival].
func (m Merger) OnConflict(fn func(t *store.Tx, book store.Place, lost []byte) error) Merger {
	m.Salvage = fn
	return m
}

// MergerKind is the kind of a [Merger].
type MergerKind string

// The kinds.
const (
	MergerNotNeeded MergerKind = "not_needed"
	MergerFollows   MergerKind = "follows"
	MergerJoined    MergerKind = "joined"
	MergerReadOnly  MergerKind = "read_only"
	MergerStays     MergerKind = "stays"
)

var (
	// NotNeeded rows are of no use to a successor, or it makes its own. Nobody misses them.
	NotNeeded = Merger{Kind: MergerNotNeeded}
	// Follows declares rows that reach the successor with other records, or by their service's own messages.
	Follows = Merger{Kind: MergerFollows}
	// ReadOnly books are copied whole, and kept apart from the successor's own: see [store.Tx.Inherited].
	// A row brings the files that it names and that are held by a ledger.RoomOwner. Later changes follow. If two
	// offices change one row, the version of the later keeper wins. Package custody tells who that is.
	ReadOnly = Merger{Kind: MergerReadOnly}
)

// Stays declares rows that remain on the closed office's machine. The advice says what to do about it.
func Stays(advice directory.Text) Merger { return Merger{Kind: MergerStays, Advice: advice} }

// Joined rows become the successor's own. Pack reads what goes with a chain, and its files. Take stores that at the
// successor, once and after the chain. The zero row and the zero chain stand for the office as a whole. The name is
// sent with the rows, so it never changes.
//
// The office-wide rows of a kind that release 0.3 lacks go to every successor, and all of them again when one has
// changed. So Take must bear repeats, keep what the successor has decided since, and hold the files itself.
func Joined[T any](
	name string,
	pack func(*store.Tx, store.Row) ([]T, []dossier.Attachment, error),
	take func(*store.Tx, digest.Digest, T) error,
) Merger {
	m := Merger{Kind: MergerJoined, Name: name}
	m.Pack = func(t *store.Tx, row store.Row) (cbor.Raw, []dossier.Attachment, error) {
		all, files, err := pack(t, row)
		if err != nil || len(all) == 0 {
			return nil, nil, err
		}
		raw, err := cbor.Marshal(all)
		return raw, files, err
	}
	m.Items = func(t *store.Tx) ([]cbor.Raw, []dossier.Attachment, error) {
		all, files, err := pack(t, store.Row{})
		items := make([]cbor.Raw, len(all))
		for i := 0; err == nil && i < len(all); i++ {
			items[i], err = cbor.Marshal(all[i])
		}
		return items, files, err
	}
	m.Take = func(t *store.Tx, chain digest.Digest, raw cbor.Raw) error {
		var all []T
		if err := cbor.Unmarshal(raw, &all); err != nil {
			return err
		}
		for _, v := range all {
			if err := take(t, chain, v); err != nil {
				return err
			}
		}
		return nil
	}
	return m
}

func (m Merger) validate(t Table) error {
	noBook := func(p store.Place) bool { return !p.IsBook() }
	return errors.Join(
		require(m.Kind != "", "Merger has no answer"),
		require(m.Kind != MergerJoined || m.Name != "", "Joined needs a name"),
		require(m.Kind != MergerStays || inBoth(m.Advice), "Merger needs both languages"),
		require(m.Kind != MergerReadOnly || !slices.ContainsFunc(t.Places(), noBook), "only books can be ReadOnly"),
	)
}
