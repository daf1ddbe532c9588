// Package statement reads bank statements: it finds the incoming transfers in a workbook or CSV file.
//
// It knows no bank's layout. [catalogue.Find] finds the table by its headings, in Vietnamese or English. Rows
// above, between and below may be titles, balances, totals and signatures.
//
// No row with money is passed over in silence. What cannot be read is a [Note] that refuses the file. What can be read
// but looks wrong is a doubt, which a person must confirm. The statement's own totals and balances serve as checks.
//
// The package has no clock, and stores nothing.
//
// No real statement has been read. The headings are those that public parsers of Vietcombank's and VietinBank's
// statements look for, and common bookkeeping terms. No sample from the Treasury was found.
package statement

import (
	"fmt"
	"strings"
	"time"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
)

// MaxLines bounds the incoming transfers of one file.
const MaxLines = 5000

// Statement is what a file says.
type Statement struct {
	Account  string   // "" if it names none
	Lines    []Line   // money that came in, in the order of the file
	Outgoing int      // how many rows have money that left
	Headings []string // of the columns that gave date, amount and text
	Totalled bool     // the lines add up to a total of the file
	Balanced bool     // each row leads to its balance
	Doubts   []Note
	LeftOut  catalogue.Omissions // every row with text that is no part of a line
}

// Line is one transaction.
type Line struct {
	Row       int       // from 1
	At        time.Time // midnight if the file has no time of day
	Amount    uint64    // đồng
	Text      string
	Reference string
}

// Sum is what came in, in đồng.
func (s Statement) Sum() (sum uint64) {
	for _, l := range s.Lines {
		sum += l.Amount
	}
	return sum
}

// Note is a sentence about a file: the key of its words, and their arguments.
type Note struct {
	Key  string
	Args []any
}

func note(key string, args ...any) *Note {
	for i, a := range args {
		args[i] = shortened(fmt.Sprint(a))
	}
	return &Note{key, args}
}

// shortened cuts a long text, and a list between two of its items.
func shortened(s string) string {
	start := fmt.Sprintf("%.120s", s)
	if len(start) == len(s) {
		return s
	}
	if i := strings.LastIndex(start, ", "); i > 0 {
		start = start[:i+2]
	}
	return start + "…"
}

// Words says it in a language.
func (n *Note) Words(l i18n.Lang) string { return l.T(n.Key, n.Args...) }

func (n *Note) Error() string { return fmt.Sprint(n.Key, n.Args) }

// Read reads a file in any format of package spreadsheet. No transaction may be later than now. The error is a *[Note]
// or wraps a *[spreadsheet.Refusal].
func Read(file []byte, now time.Time, m *catalogue.Meanings) (Statement, error) {
	book, err := spreadsheet.Read("statement", file, spreadsheet.Upload())
	if err != nil {
		return Statement{}, err
	}
	return readBook(book, now, m)
}

func readBook(book catalogue.Book, now time.Time, m *catalogue.Meanings) (Statement, error) {
	r := reader{now: now, meanings: m, seen: map[entryKey]place{}}
	for _, s := range book.Sheets {
		if s.Hidden.Sheet {
			r.doubt("statement.hidden_sheet", s.Name)
			r.out.LeftOut.AddSheet(s, catalogue.OnHiddenSheet)
			continue
		}
		s.Decode()
		if n := r.readSheet(s); n != nil {
			return Statement{}, n
		}
	}
	if n := r.check(); n != nil {
		return Statement{}, n
	}
	return r.out, nil
}
