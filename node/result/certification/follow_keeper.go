package certification

import (
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
)

// After a split or an undone merger, one office can have a dossier while another keeps its entries.

// BillTopic is that of the message whose body is a [BillChange].
const BillTopic = "certify/bill"

// BillChange tells the keeper of a book how a dossier's bill stands. Keys are append only.
type BillChange struct {
	Office   directory.OfficeCode `cbor:"1,keyasint"` // that wrote the book
	Chain    digest.Digest        `cbor:"2,keyasint"`
	Length   uint64               `cbor:"3,keyasint"` // of the chain; it orders the messages
	Total    uint64               `cbor:"4,keyasint"` // đồng
	Raise    uint64               `cbor:"5,keyasint"` // by which this change has raised Total
	Receipts string               `cbor:"6,keyasint"` // that stand
}

// maxReceipts bounds those of a [BillChange], in bytes.
const maxReceipts = 16 << 10

// billed is the Length of the last [BillChange] that an entry has followed, by chain and entry.
const billed = store.Book[uint64]("certify/billed")

// TellKeepers calls send for each book at another office that has entries of a dossier whose bill changes.
func (b *Books) TellKeepers(before, after dossier.State, pl dossier.Plan, send func(string, BillChange) error) error {
	handed, err := lifecycle.Get(b.Store, handedCases, after.Chain.String())
	if err != nil {
		return ledger.UnlessDamaged(err) // a damaged book stops no payment
	}
	var told []directory.OfficeCode
	for _, n := range handed.Numbers {
		keeper := custody.Of(b.Env, n.Office).Keeper()
		if keeper == b.Code || slices.Contains(told, n.Office) {
			continue
		}
		told = append(told, n.Office)
		change := billChange(before, after, pl)
		change.Office = n.Office
		if err := send(string(keeper), change); err != nil {
			return err
		}
	}
	return nil
}

func billChange(before, after dossier.State, pl dossier.Plan) BillChange {
	bill := pl.Bill(after)
	return BillChange{
		Chain: after.Chain, Length: after.Length, Total: bill.Total(), Receipts: receiptsOf(bill),
		Raise: bill.Total() - min(bill.Total(), pl.Bill(before).Total()),
	}
}

// takeBillChange waits for the whole books, and for the edition that names their keeper.
func (b *Books) takeBillChange(_ context.Context, from string, c BillChange) (none ledger.Change, _ error) {
	if max(c.Total, c.Raise) > dossier.MaxMoney || len(c.Receipts) > maxReceipts {
		return none, message.Refuse("the bill of a certification is too large", nil)
	}
	err := b.Store.View(func(t *store.Tx) error {
		awaited, errAwaited := b.awaits(t, c.Office)
		entries, err := b.entriesIn(t, c.Office, c.Chain)
		switch err = errors.Join(errAwaited, err); {
		case err != nil:
			return err
		case c.Office != b.Code && (awaited || !b.wasMerged(c.Office)):
			return errArriving
		case c.Office != b.Code && !b.isKeeper(c.Office):
			return message.Refuse("another office keeps this book of certification", nil)
		case len(entries) > 0 && !b.Routes.MayHold(from, string(c.Office), entries[0].Code):
			return message.Refuse("only an office that took a dossier over changes its fee", nil)
		}
		return nil
	})
	if err != nil {
		return none, err
	}
	return ledger.Change{Extra: func(t *store.Tx) error { return b.followChange(t, c) }}, nil
}

// entriesIn reads the entries of a dossier in the books that one office wrote.
func (b *Books) entriesIn(t *store.Tx, office directory.OfficeCode, chain digest.Digest) ([]certentry.Entry, error) {
	if office == b.Code {
		office = ""
	}
	return listed(t.Inherited(string(office)), byDossier, chain.String(), MaxListed)
}

// followChange is [Books.FollowBill] without the dossier. A repeated or overtaken change has no effect.
func (b *Books) followChange(t *store.Tx, c BillChange) error {
	entries, err := b.entriesIn(t, c.Office, c.Chain)
	if err != nil || len(entries) == 0 {
		return err
	}
	books := t.Inherited(string(entries[0].From))
	last, _, err := billed.Get(books, ecopyKey(entries[0]))
	if err != nil || c.Length <= last {
		return err
	}
	if err := billed.Put(books, ecopyKey(entries[0]), c.Length); err != nil {
		return err
	}
	return b.follow(t, entries, c, func(e certentry.Entry) uint64 { return e.Repriced().Fee })
}
