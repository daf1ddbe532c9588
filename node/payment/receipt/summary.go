package receipt

import (
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// Summary is form 01/TH-BLĐT: the receipts that were made or refunded on a day. What comes after a day's first
// summary goes into a further one.
type Summary struct {
	Day    directory.Date `cbor:"1,keyasint"`
	Number int            `cbor:"2,keyasint"` // within the day, from 1
	At     int64          `cbor:"3,keyasint"` // Unix milliseconds
	Issuer Party          `cbor:"4,keyasint"`
	Lines  []Line         `cbor:"5,keyasint"`
}

// Status is column 9 of the summary. Append only.
type Status uint8

// The statuses, numbered as in the summary of invoices.
const (
	Made      Status = 0
	Cancelled Status = 1 // only in stored summaries: circular 91/2026, article 20, provides for no cancelling
	Replacing Status = 3
	Explained Status = 4
)

// Words name a status.
func (s Status) Words(l i18n.Lang) string {
	return l.T(map[Status]string{
		Made: "bl.made", Cancelled: "bl.cancelled", Replacing: "bl.replacing", Explained: "bl.explained",
	}[s])
}

// Line is a row of a summary. It names no person.
type Line struct {
	Ref     Ref            `cbor:"1,keyasint"`
	Day     directory.Date `cbor:"2,keyasint"` // on which the receipt was made
	Fees    string         `cbor:"3,keyasint"`
	Amount  uint64         `cbor:"4,keyasint"` // đồng
	Status  Status         `cbor:"5,keyasint,omitempty"`
	Period  directory.Date `cbor:"6,keyasint,omitempty"` // the day whose data it changes
	Related Ref            `cbor:"7,keyasint,omitzero"`
	Reason  string         `cbor:"8,keyasint,omitempty"`
	Note    string         `cbor:"9,keyasint,omitempty"`
}

// Line tells that the receipt was made. Old is the one that it replaces, if any.
func (r Receipt) Line(old Receipt) Line {
	var fees []string
	for _, it := range r.Items {
		fees = append(fees, it.Name)
	}
	l := Line{Ref: r.Ref, Day: r.Day(), Fees: strings.Join(fees, "; "), Amount: r.Amount}
	if old.Ref.Number > 0 {
		l.Status, l.Period, l.Related, l.Reason = Replacing, old.Day(), old.Ref, old.Reason
	}
	if r.Recovered {
		l.Note = i18n.VI.T("bl.recovered")
	}
	return l
}

// CancelLine explains that the payment of the receipt was taken back.
func (r Receipt) CancelLine() Line {
	l := r.Line(Receipt{})
	l.Status, l.Period, l.Related, l.Reason = Explained, r.Day(), r.ReplacedBy, r.Reason
	return l
}

// Table is the summary in the 13 columns of the form. Cells are strings and int64.
func (s Summary) Table() (heads []string, rows [][]any) {
	vi := i18n.VI
	for i, l := range s.Lines {
		var period, related string
		if l.Period != "" {
			period = vi.Day(l.Period)
		}
		if l.Related.Number > 0 {
			related = Form + " " + l.Related.String()
		}
		rows = append(rows, []any{
			int64(i + 1), Form, l.Ref.Series, l.Ref.Digits(), vi.Day(l.Day), l.Fees, int64(l.Amount), "",
			l.Status.Words(vi), period, related, l.Reason, l.Note,
		})
	}
	return strings.Split(vi.T("bl.summary_heads"), "; "), rows
}
