package lifecycle

import (
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/wire"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
)

// Merger says what a successor gets of a table when its office closes.
type Merger struct {
	Kind MergerKind
	// Name, Pack and Take are those of [Joined], on encoded values. Pack returns nil where there is nothing.
	Name string
	Pack func(*store.Tx, store.Row) (wire.Raw, []dossier.Attachment, error)
	Take func(*store.Tx, digest.Digest, wire.Raw) error
	// Advice is that of [Stays].
	Advice directory.Text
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
	ReadOnly = Merger{Kind: MergerReadOnly}
)

// Stays declares rows that remain on the closed office's machine. The advice says what to do about it.
func Stays(advice directory.Text) Merger { return Merger{Kind: MergerStays, Advice: advice} }

// Joined rows become the successor's own. Pack reads what goes with a chain, and its files. Take stores that at the
// successor, once and after the chain. The zero row and the zero chain stand for the office as a whole. The name is
// sent with the rows, so it never changes.
func Joined[T any](
	name string,
	pack func(*store.Tx, store.Row) ([]T, []dossier.Attachment, error),
	take func(*store.Tx, digest.Digest, T) error,
) Merger {
	m := Merger{Kind: MergerJoined, Name: name}
	m.Pack = func(t *store.Tx, row store.Row) (wire.Raw, []dossier.Attachment, error) {
		all, files, err := pack(t, row)
		if err != nil || len(all) == 0 {
			return nil, nil, err
		}
		raw, err := wire.Marshal(all)
		return raw, files, err
	}
	m.Take = func(t *store.Tx, chain digest.Digest, raw wire.Raw) error {
		var all []T
		if err := wire.Unmarshal(raw, &all); err != nil {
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
