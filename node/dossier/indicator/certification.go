package indicator

import (
	_ "embed"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/dossier/certentry"
)

// CertificationAnnex names the annex that has the [Certification] form.
const CertificationAnnex = "certification_report"

//go:embed certification.json
var builtinCertification string

// BuiltinCertification is the body that holds while none is published.
func BuiltinCertification() []byte { return []byte(builtinCertification) }

// Certification is the statutory table of certifications. Its texts are as in a [Form].
type Certification struct {
	Name        directory.Text `json:"name"`
	Title       directory.Text `json:"title"`
	Basis       directory.Text `json:"basis"`
	Unconfirmed directory.Text `json:"unconfirmed,omitzero"`
	Terms       []YearTerm     `json:"terms"`
	Columns     []BookColumn   `json:"columns"`
}

// YearTerm is a reporting period of whole months within one year, from 1 to 12.
type YearTerm struct {
	Name  directory.Text `json:"name"`
	First time.Month     `json:"first_month"`
	Last  time.Month     `json:"last_month"`
}

// In is the days of the term in a year.
func (t YearTerm) In(year int) directory.Period {
	day := func(m time.Month, d int) directory.Date {
		return directory.DateOf(time.Date(year, m, d, 0, 0, 0, 0, directory.Zone))
	}
	return directory.Period{From: day(t.First, 1), To: day(t.Last+1, 0)}
}

// BookColumn counts one book of certification. What was struck out never counts.
type BookColumn struct {
	Name   directory.Text `json:"name"`
	Book   certentry.Book `json:"book"`
	Counts Unit           `json:"counts"`
}

// Unit is what a [BookColumn] counts.
type Unit string

// The units.
const (
	InEntries Unit = "entries" // số việc
	InCopies  Unit = "copies"  // số bản
	InFees    Unit = "fees"    // đồng
)

// Of is the column's number in a tally of its book.
func (c BookColumn) Of(t certentry.Tally) int {
	return int(map[Unit]uint64{InEntries: uint64(t.Entries), InCopies: t.Copies, InFees: t.Fees}[c.Counts])
}

// Validate checks that all periods exist, and that all numbers can be counted.
func (f Certification) Validate() error {
	for i, t := range f.Terms {
		if t.Name.VI == "" || t.First < time.January || t.Last < t.First || t.Last > time.December {
			return fmt.Errorf("terms[%d]: give a name, and first_month and last_month from 1 to 12", i)
		}
	}
	units := []Unit{InEntries, InCopies, InFees}
	for i, c := range f.Columns {
		if c.Name.VI == "" || !slices.Contains(certentry.Books(), c.Book) || !slices.Contains(units, c.Counts) {
			return fmt.Errorf("columns[%d]: give a name, a book of %v, and counts of %v", i, certentry.Books(), units)
		}
	}
	if len(f.Terms) == 0 || len(f.Columns) == 0 || len(f.Columns) > maxColumns {
		return errors.New("give at least one term, and 1 to 30 columns")
	}
	return validWords(f.Name, f.Title, f.Basis)
}

// LintCertification checks the body that an editor has written.
func LintCertification(body []byte, _ catalogue.Tables) []catalogue.Finding {
	return lint[Certification](body)
}
