package results_test

import (
	"errors"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
)

// reopenWithoutBooks undoes the commune's merger, and carries nothing.
func (w ward) reopenWithoutBooks() {
	p := w.Province
	p.Reopened = map[directory.OfficeCode][]directory.OfficeCode{commune: p.Closed[commune]}
	delete(p.Closed, commune)
}

func TestWhatTwoOfficesDoToOneEntrySurvives(t *testing.T) {
	for _, when := range []string{"while closed", "reopened, before the books are back"} {
		t.Run(when, func(t *testing.T) {
			w, ctx := online(t), t.Context()
			p := w.Province
			refunded := w.certify(w.copyOf("Một"))[0]
			struck := w.certify(w.copyOf("Hai"))[0]
			both := w.certify(w.copyOf("Ba"))[0]
			p.Merge(commune, officetest.Successor)
			next := w.successor(officetest.Successor)
			next.SetUpReceipts()
			kept := officetest.MustOf(next.books().Of(commune))
			must(t, next.refundPart(refunded.Chain, 1000), next.refundPart(both.Chain, 500))
			must(t, kept.Strike(ctx, next.chair, struck.Ref, "sai"))

			if when != "while closed" {
				w.reopenWithoutBooks()
			}
			officetest.MustOf(w.books().Confirm(ctx, w.chair, []certentry.Ref{refunded.Ref, struck.Ref}))
			must(t, w.books().Strike(ctx, w.chair, both.Ref, "sai"))
			p.FinishHandOvers()
			if when == "while closed" {
				equal(t, "signed at the keeper", next.holding(refunded.Chain)[0].SignedAt != 0, true)
				equal(t, "the keeper's book", next.tally(commune), 3000)
				p.UndoMerger(commune)
			}

			w.reads(2026, 11, "1 2x 3x")
			e := w.holding(refunded.Chain)[0]
			equal(t, "signed", e.SignedAt != 0, true)
			equal(t, "fee", e.Fee, 3000)
			equal(t, "book", w.tally(""), 3000)
		})
	}
}

func TestAKeepersStrikeRecallsACopyThatItsWriterHasChanged(t *testing.T) {
	w, ctx := online(t), t.Context()
	p := w.Province
	w.ConnectSigner()
	signer := p.Officer(commune)
	must(t, w.Store.Update(ctx, func(t *store.Tx) error { return t.Accounts().Put(signer) }))
	e := w.copyOf("Học bạ")
	e.Electronic = true
	e.Signer.Account = signer.ID
	e = w.certify(e)[0]
	p.Merge(commune, officetest.Successor)
	next := w.successor(officetest.Successor)
	must(t, officetest.MustOf(next.books().Of(commune)).Strike(ctx, next.chair, e.Ref, "sai"))

	w.reopenWithoutBooks()
	signer.Name = "Lê Văn Tám"
	signer.Version++
	must(t, w.Store.Update(ctx, func(t *store.Tx) error { return t.Accounts().Put(signer) }))
	must(t, w.books().Reassign(ctx, w.chair, e.Ref, signer.ID))
	p.FinishHandOvers()

	equal(t, "signer", officetest.MustOf(w.books().Entry(ctx, w.chair, e.Ref)).Signer.Name, signer.Name)
	ref := dossier.RefAfter(digest.Of([]byte(e.Chain.String() + "2026-copies/0000000001")))
	must(t, w.Store.View(func(tx *store.Tx) error {
		recalls, err := store.RecallsOf(tx).List(ref)
		equal(t, "recalls", len(recalls), 1)
		return err
	}))
}

func TestAFeeThatArrivesFirstKeepsNoDestroyedEntry(t *testing.T) {
	w, ctx := online(t), t.Context()
	p := w.Province
	e := w.certify(w.copyOf("Một"))[0]
	p.Merge(commune, officetest.Successor)
	next := w.successor(officetest.Successor)
	next.SetUpReceipts()
	must(t, next.refundPart(e.Chain, 1000))
	must(t, next.Store.Update(ctx, func(tx *store.Tx) error {
		var entry store.Aged
		first := func(_ string, a store.Aged) bool { entry = a; return false }
		err := officetest.MustOf(next.books().Of(commune)).Aged()(tx.Inherited(string(commune)), "", first)
		return errors.Join(err, entry.Delete())
	}))

	w.reopenWithoutBooks()
	w.takesBookFirst(next, "certify/fees")
	p.FinishHandOvers()
	equal(t, "entries", w.rowsIn(w.books().Module().Tables[0].Place), 0)
	equal(t, "book", w.tally(""), 3000)
}

// takesBookFirst stores the keeper's rows of one book, as if their page had overtaken the others.
func (w ward) takesBookFirst(keeper ward, book string) {
	place := store.BookPlace(book)
	table, _ := w.Giver.LifeCycles.Find(place)
	must(w.t, keeper.Store.View(func(from *store.Tx) error {
		return place.Each(from.Inherited(string(commune)), "", func(row store.Stored) (bool, error) {
			return true, w.Store.Update(w.t.Context(), func(to *store.Tx) error {
				err := store.BookRow(to, book, row.Name).SetBytes(officetest.MustOf(row.Bytes()))
				return errors.Join(err, table.Merger.Arrived(to, place, row.Name))
			})
		})
	}))
	equal(w.t, "rows that came first", w.rowsIn(place), 1)
}

func (w ward) rowsIn(place store.Place) (n int) {
	must(w.t, w.Store.View(func(t *store.Tx) (err error) {
		n, err = place.Count(t)
		return err
	}))
	return n
}
