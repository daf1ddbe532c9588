package lifecycle

import (
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/store"
)

// Record is a row that names members of the public, in the form that all tables share.
type Record struct {
	At int64 // Unix milliseconds; 0 where it is not known
	// Code and What are shown to each of its persons. So they tell nothing of the others, and open nothing.
	Code    string
	What    directory.Text
	Persons []dossier.Applicant
	Files   []dossier.Attachment // for the download of each of its persons
	// Namesake marks a record that has the name which was sought, and nothing to tell whose it is. It is only counted.
	Namesake bool
	Readers  Readers
	// Value is the row itself, for the kinds that have their own form in a person's data.
	Value any
	// From is the closed office whose book had it. [Rows] and [Search.Indexed] set it.
	From string
}

// Readers says who could read a record. With the zero value, those are the staff that [Search.Sight] admits.
type Readers struct {
	// Procedure or Field is the work that it belongs to. Version 0 is the current one.
	Procedure string
	Version   uint32
	Field     string
	NoStaff   bool // no page of the desk shows it

	Account directory.AccountID // sees it whole at a portal
	Offices []string            // have a copy
	Dossier digest.Digest       // shows it to whoever opens that dossier
	Log     digest.Digest       // names its own access log
	Access  *overview.Look      // is the access that it records
}

// Sight is how much of a table a member of staff can read.
type Sight int

// The sights.
const (
	SeesNone  Sight = iota
	SeesField       // the records of their fields of work, and those of no field
	SeesAll
)

// NoStaff is the [Search.Sight] of a table that no page of the desk shows.
func NoStaff(directory.Account) Sight { return SeesNone }

// ForRoles is the [Search.Sight] of a table that some roles read whole.
func ForRoles(roles ...directory.Role) func(directory.Account) Sight {
	return func(a directory.Account) Sight {
		if slices.ContainsFunc(a.Grants, func(g directory.Grant) bool { return slices.Contains(roles, g.Role) }) {
			return SeesAll
		}
		return SeesNone
	}
}

// Subject is the person whose records are sought.
type Subject struct {
	Accounts []directory.AccountID
	Name     string
	Identity string // "" unless it is proved
	AtDesk   bool
	Dossiers []digest.Digest // their root chains at this office
}

// Scan is one reading of all records. Call its functions outside any transaction.
type Scan struct {
	LastDay    directory.Date // later records are of no interest
	Add        func(Record) error
	CannotKnow func(sentences ...string) // in English
}

// Search reads a table as records. [Rows] makes the usual one.
type Search struct {
	// Kind names the records for programs, so it never changes.
	Kind string
	// All reads every record, for the report of a breach.
	All func(context.Context, *store.Store, Scan) error
	// Of reads the records that may be a person's. The caller drops those that do not name the person.
	Of func(context.Context, *store.Store, Subject) ([]Record, error)
	// Sight is asked with the grants that an account had at this office. With nil, all staff have [SeesField].
	Sight func(directory.Account) Sight
	ByKey bool // the API serves the records, so Sight is asked for its keys too
	// Misses says what is not found, and why.
	Misses directory.Text

	withAccount bool
}

// WithAccount is the search of rows that serve an account, and name only its owner. Who finds the account has found
// that person.
var WithAccount = Search{withAccount: true}

// Unsearchable declares why the persons of a table cannot be listed. The report and the inventory print the sentence.
func Unsearchable(why directory.Text) Search { return Search{Misses: why} }

func (s Search) isAnswer(t Table) bool {
	switch {
	case s.withAccount:
		return t.Owner.Kind == OwnerAccount
	case s.All == nil && s.Of == nil:
		return inBoth(s.Misses)
	}
	return s.Kind != "" && s.All != nil && s.Of != nil
}

// The bounds of [Search.Of].
const (
	MaxFound   = 1000   // records from an index
	MaxScanned = 20_000 // rows that are read without one
)

// ErrCut comes with the records of a search that has not read all. The person is told so.
var ErrCut = errors.New("the search has reached its bound")
