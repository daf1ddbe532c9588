// Package lifecycle is the vocabulary in which every table declares what becomes of its rows.
//
// A [Table] answers five questions. Destruction, hand-over, recovery, a person's own data, closing an account, the
// breach report and the inventory of personal data read the answers from the office's [Registry]. None of them knows
// a table by its name.
//
//	lifecycle.Table{
//		Place:   lifecycle.Book(remarks),
//		Title:   directory.Text{VI: "Ghi chú", EN: "Remarks"},
//		Owner:   lifecycle.Dossier(lifecycle.ByName),
//		Persons: lifecycle.OfDossier,
//		Kept:    lifecycle.WithOwner,
//		Merger:  lifecycle.ReadOnly,
//		Loss:    lifecycle.Lost(directory.Text{VI: "Nhập lại.", EN: "Enter them again."}),
//	}
//
// No zero value is an answer: see [Table.Validate]. What follows from the rows is declared as an [Index].
// [View], [Get], [List], [Each] and [Put] read or write a table in a transaction of their own.
package lifecycle

import (
	"errors"
	"fmt"
	"slices"

	"motcua/directory"
	"motcua/node/store"
)

// Table is the life cycle of one kind of record.
type Table struct {
	Place store.Place
	// Parts are further places with the same answers.
	Parts []store.Place
	// Indexes follow from the rows of a book, usually of the place.
	Indexes []Index
	// Title names the records as an officer would. Tables with one title are listed as one.
	Title directory.Text

	Owner   Owner     // whose the rows are
	Persons Persons   // whom they name
	Kept    Retention // how long they are kept
	Merger  Merger    // what a successor gets
	Loss    Loss      // where they come back from, if they are later than the disk or the backup

	// Rejoin may be nil. Counters, sums and lists in one row need it.
	Rejoin Rejoin
}

// Book is the place of a [store.Book].
func Book[B ~string](book B) store.Place { return store.BookPlace(string(book)) }

// Cache declares rows that name nobody, and that a node makes or fetches again by itself.
func Cache(place store.Place, parts ...store.Place) Table {
	return Table{
		Place: place, Parts: parts, Title: directory.Text{VI: "Dữ liệu vận hành", EN: "Operating data"},
		Owner: Office, Persons: Nobody, Kept: UntilReplaced, Merger: NotNeeded, Loss: Rebuilt,
	}
}

// DossierCache is a [Cache] whose rows are each about one dossier, and are destroyed with it.
func DossierCache(place store.Place, dossier Owner) Table {
	t := Cache(place)
	t.Owner = dossier
	t.Persons = OfDossier
	t.Kept = WithOwner
	return t
}

// Setting declares what somebody has set for this office. A successor has its own.
func Setting(title directory.Text, place store.Place, parts ...store.Place) Table {
	return Table{
		Place: place, Parts: parts, Title: title,
		Owner: Office, Persons: Nobody, Kept: UntilReplaced, Merger: NotNeeded,
		Loss: Lost(directory.Text{VI: "Kiểm tra lại các thiết lập này.", EN: "Check these settings."}),
	}
}

// Places returns the place of the table, then those of its parts and indexes.
func (t Table) Places() []store.Place {
	all := append([]store.Place{t.Place}, t.Parts...)
	for _, x := range t.Indexes {
		all = append(all, x.Places...)
	}
	return slices.Compact(all) // a table may be nothing but an index
}

// Validate reports the questions that have no answer, and answers that contradict each other.
func (t Table) Validate() error {
	err := errors.Join(
		require(t.Place != store.Place{}, "Place is missing"),
		require(inBoth(t.Title), "Title needs both languages"),
		t.Owner.validate(t), t.Persons.validate(t), t.Kept.validate(t), t.Merger.validate(t), t.Loss.validate(),
	)
	if err != nil {
		return fmt.Errorf("life cycle of %s: %w", t.Place, err)
	}
	return nil
}

func require(ok bool, otherwise string) error {
	if ok {
		return nil
	}
	return errors.New(otherwise)
}

func inBoth(t directory.Text) bool { return t.VI != "" && t.EN != "" }
