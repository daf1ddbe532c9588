package till

import (
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/crypto/record"
	"motcua/directory"
	"motcua/node/ereceipt"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/premises"
	"motcua/node/store"
)

// The books, with the names of their values. Append only.
//
// Two are records, though they look like indexes. A number in byNumber outlives its receipt, and leads to the one
// payment that holds it where several share or claim it. An entry of byPayer begins with an extract, and ends with
// its receipt.
const (
	setups     store.Book[Setup]            = "setup"          // "": the one in force; else when it was made
	counts     store.Book[count]            = "count"          // series
	gaps       store.Book[Gap]              = "gap"            // its first receipt
	receipts   store.Book[ereceipt.Receipt] = "receipt"        // series and number
	byLookup   store.Book[ereceipt.Ref]     = "lookup"         // lookup code
	byPayment  store.Book[ereceipt.Ref]     = "payment"        // ID of the event
	byDay      store.Book[ereceipt.Ref]     = "day"            // day of making or cancelling, receipt
	unsigned   store.Book[ereceipt.Ref]     = "unsigned"       // receipt
	unreported store.Book[news]             = "news"           // see news.name
	reports    store.Book[Report]           = "report"         // its name
	unsent     store.Book[string]           = "unsent"         // name of a report
	files      store.Book[[]byte]           = "xml"            // receipt, or name of a report
	queue      store.Book[queued]           = "receipt/queue"  // time of the payment, its collection code
	byNumber   store.Book[ereceipt.Ref]     = "receipt/number" // a provider's number and series
	closings   store.Book[record.Record]    = "closing"        // its name
	takeOvers  store.Book[record.Record]    = "taken"          // name of the closing

	byPayer        store.Book[ereceipt.Ref]   = "receipt/payer"   // identity number, receipt; only beside an extract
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
	Ref       ereceipt.Ref   `cbor:"2,keyasint"`
	Cancelled bool           `cbor:"3,keyasint,omitempty"`
}

func (n news) name() string { return fmt.Sprintf("%s/%s/%t", n.Day, n.Ref, n.Cancelled) }

func (n news) put(t *store.Tx) error { return unreported.Put(t, n.name(), n) }

func refundNews(r ereceipt.Receipt) news {
	return news{directory.DateOf(premises.Millis(r.CancelledAt)), r.Ref, true}
}

// newsOf returns all that there is to tell of a receipt, whether it is told or not.
func newsOf(r ereceipt.Receipt) []news {
	all := []news{{Day: r.Day(), Ref: r.Ref}}
	if r.CancelledAt != 0 {
		all = append(all, refundNews(r))
	}
	return all
}

func errNotKept() error {
	return directory.Errorf("till", directory.NotFound, "this office keeps no such file, receipt, summary or closing")
}

// isLost tells whether an error says that a value is missing or damaged. Package upkeep reports damage.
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
