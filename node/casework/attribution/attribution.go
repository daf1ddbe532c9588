// Package attribution has a dossier counted by its office in charge, where another counter received it.
//
// Only the root chain knows all pauses, payments and apologies. So its node measures the dossier, and sends the office
// in charge an [Entry] whenever that changes. Both keep the entry, and it names the one office that counts.
//
// The receiving office counts the dossier until the office in charge has taken the first entry. So it keeps
// those of an office without a node. It also keeps what an earlier release accepted: that is in its signed months.
package attribution

import (
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/store"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/ledger"
)

// Entry is all that statistics need of a dossier. It names nobody, and outlives the dossier. Keys are append only.
type Entry struct {
	Chain digest.Digest `cbor:"1,keyasint"`
	Code  string        `cbor:"2,keyasint"`
	// Office counts the dossier by this entry. Where it is "", the root's office counts it by its chain.
	Office  directory.OfficeCode `cbor:"3,keyasint,omitempty"`
	Figure  []byte               `cbor:"4,keyasint,omitempty"` // a packed indicator.Item
	Parts   []digest.Digest      `cbor:"5,keyasint,omitempty"` // the chains of the office in charge, oldest first
	Moves   published.Moves      `cbor:"6,keyasint,omitempty"`
	Changed *dossier.Changed     `cbor:"7,keyasint,omitempty"`

	// These are as in the root's row.
	Holder string `cbor:"8,keyasint,omitempty"`
	Bucket string `cbor:"9,keyasint,omitempty"`
	Due    int64  `cbor:"10,keyasint,omitempty"`

	// These are Unix milliseconds.
	Rated  int64 `cbor:"11,keyasint,omitempty"`
	Made   int64 `cbor:"12,keyasint,omitempty"` // orders the entries of a dossier
	Stored int64 `cbor:"13,keyasint,omitempty"` // on this node
}

// counted is a row of the index.
type counted struct {
	Chain  digest.Digest `cbor:"1,keyasint"`
	Figure []byte        `cbor:"2,keyasint"`
}

const (
	entries store.Book[Entry]       = "charge/entries" // by root chain
	marks   store.Book[ledger.Mark] = "charge/marks"

	// These have only what this office counts.
	bySettling store.Book[counted]       = "charge/settled"
	rootOfPart store.Book[digest.Digest] = "charge/parts"
)

// item is zero for an entry that was only begun.
func (e Entry) item() indicator.Item {
	i, _ := indicator.Unpack(e.Figure)
	return i
}

func placeAt(ms int64) string { return fmt.Sprintf("%016x", max(0, ms)) }

func (e Entry) place() string { return placeAt(e.item().Settled) + e.Chain.String() }

// Of returns the entry of a root chain. It is zero for a dossier that has none.
func Of(t *store.Tx, root digest.Digest) (Entry, error) {
	e, _, err := entries.Get(t, root.String())
	return e, err
}

// OfPart returns the entry by which this office counts the dossier of one of its child chains, or the zero Entry.
func OfPart(t *store.Tx, child digest.Digest) (Entry, error) {
	root, found, err := rootOfPart.Get(t, child.String())
	if !found {
		return Entry{}, err
	}
	return Of(t, root)
}

// Each calls fn with the figures that this office counts by entries, but for those settled before a moment.
func Each(t *store.Tx, from int64, fn func(figure []byte, root digest.Digest) error) error {
	return bySettling.Each(t, "", placeAt(from), func(_ string, c counted) (bool, error) {
		return true, fn(c.Figure, c.Chain)
	})
}

// Row returns the row of a counted dossier, as far as statistics read it.
func Row(t *store.Tx, root digest.Digest) (store.Row, error) {
	e, err := Of(t, root)
	if err != nil {
		return store.Row{}, err
	}
	if e.Office == "" {
		row, err := t.Rows().Get(root)
		row.Updated = max(row.Updated, e.Stored)
		return row, err
	}

	item := e.item()
	return store.Row{
		Chain: root, Kind: store.RowRoot, Code: e.Code, Procedure: item.Procedure, ProcVersion: item.Version,
		Holder: e.Holder, Bucket: e.Bucket, Due: e.Due, Updated: e.Stored, Figure: e.Figure,
		Extra: ledger.Extra{Changed: e.Changed}.Pack(),
	}, nil
}

// ChangedUntil is [finding.ChangedUntil] with the entries that have come, gone or changed.
func ChangedUntil(t *store.Tx, day directory.Date, since int64) (int, error) {
	n, err := finding.ChangedUntil(t, day, since)
	if err != nil {
		return 0, err
	}

	err = entries.Each(t, "", "", func(_ string, e Entry) (bool, error) {
		if finding.ChangedSince(store.Row{Updated: e.Stored}, since) && finding.Day(e.item().Begun) <= day {
			n++
		}
		return true, nil
	})
	return n, err
}

// Agrees tells whether the entry of a row has the dates of its own figure, and is in the index if it counts here.
func Agrees(t *store.Tx, here directory.OfficeCode, row store.Row) (bool, error) {
	e, err := Of(t, row.Chain)
	if err != nil || e.Office == "" {
		return true, err
	}
	if e.Office == here {
		_, indexed, err := bySettling.Get(t, e.place())
		return indexed, err
	}

	own, notOurs := indicator.Unpack(row.Figure)
	_, toBeSent, err := marks.Get(t, row.Chain.String())
	same := own.Begun == e.item().Begun && own.Settled == e.item().Settled
	return same || toBeSent || notOurs != nil, err
}
