package payment

import (
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// The books, with the names of their values. Append only.
//
// Two are records, though they look like indexes. A number in byNumber outlives its receipt, and leads to the one
// payment that holds it where several share or claim it. An entry of byPayer begins with an extract, and ends with
// its receipt.
const (
	setups     store.Book[Setup]           = "setup"          // "": the one in force; else when it was made
	counts     store.Book[count]           = "count"          // series
	gaps       store.Book[Gap]             = "gap"            // its first receipt
	receipts   store.Book[receipt.Receipt] = "receipt"        // series and number
	byLookup   store.Book[receipt.Ref]     = "lookup"         // lookup code
	byPayment  store.Book[receipt.Ref]     = "payment"        // ID of the event
	byDay      store.Book[receipt.Ref]     = "day"            // day of making or cancelling, receipt
	unsigned   store.Book[receipt.Ref]     = "unsigned"       // receipt
	unreported store.Book[news]            = "news"           // see news.name
	reports    store.Book[Report]          = "report"         // its name
	unsent     store.Book[string]          = "unsent"         // name of a report
	files      store.Book[[]byte]          = "xml"            // receipt, or name of a report
	queue      store.Book[queued]          = "receipt/queue"  // time of the payment, its collection code
	byNumber   store.Book[receipt.Ref]     = "receipt/number" // a provider's number and series
	closings   store.Book[signed.Record]   = "closing"        // its name
	takeOvers  store.Book[signed.Record]   = "taken"          // name of the closing

	byPayer        store.Book[receipt.Ref]    = "receipt/payer"   // identity number, receipt; only beside an extract
	extracts       store.Book[Extract]        = "till/extracts"   // chain
	extractDays    store.Book[digest.Digest]  = "till/days"       // day of a booking, chain
	extractChanges store.Book[int]            = "till/changes"    // ""
	incomplete     store.Book[directory.Date] = "till/incomplete" // first day of a period; the value is its last
	clearances     store.Book[Clearance]      = "till/clearances" // its last day
	progress       store.Book[directory.Date] = "till/progress"   // rebuiltName, uncheckedName
	numberChanges  store.Book[NumberChange]   = "till/numbered"   // see changeSlot; "": the latest
)

// The settings with the series and the number that each cashier typed last, by account.
const (
	seriesPrefix = "receipts-of/"
	numberPrefix = "receipt-number-of/"
)

// maxListed bounds what is read of a book at once.
const maxListed = 20_000

// news is what the tax office has yet to be told: that a receipt was made, or cancelled.
type news struct {
	Day       directory.Date `cbor:"1,keyasint"`
	Ref       receipt.Ref    `cbor:"2,keyasint"`
	Cancelled bool           `cbor:"3,keyasint,omitempty"`
}

func (n news) name() string { return fmt.Sprintf("%s/%s/%t", n.Day, n.Ref, n.Cancelled) }

func (n news) put(t *store.Tx) error { return unreported.Put(t, n.name(), n) }

func refundNews(r receipt.Receipt) news {
	return news{directory.DateOf(env.Millis(r.CancelledAt)), r.Ref, true}
}

// newsOf returns all that there is to tell of a receipt, whether it is told or not.
func newsOf(r receipt.Receipt) []news {
	all := []news{{Day: r.Day(), Ref: r.Ref}}
	if r.CancelledAt != 0 {
		all = append(all, refundNews(r))
	}
	return all
}

func errNotKept() error {
	return directory.Errorf("till", directory.NotFound, "this office keeps no such file, receipt, summary or closing")
}

// isLost tells whether an error says that a value is missing or damaged. Package scrub reports damage.
func isLost(err error) bool {
	return errors.Is(err, store.ErrDamaged) || errors.Is(err, store.ErrNotFound) ||
		err != nil && directory.CodeOf(err) == directory.NotFound
}

// read returns one value of a book, directory.NotFound if there is none.
func read[T any](s lifecycle.Viewer, book store.Book[T], name string) (v T, err error) {
	var ok bool
	err = s.View(func(t *store.Tx) (err error) { v, ok, err = book.Get(t, name); return err })
	if err == nil && !ok {
		err = errNotKept()
	}
	return v, err
}

func list[T any](s lifecycle.Viewer, book store.Book[T], prefix string) ([]T, error) {
	return lifecycle.List(s, book, prefix, maxListed)
}
