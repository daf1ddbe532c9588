// Package warning is the one list of what speaks against a dossier or a book entry.
//
// A service declares its checks in its module. The list is computed when somebody acts, from what the office knows
// then, and needs no connection. A warning forbids nothing: the official decides, and the record says what was shown.
// An ordinary dossier has none.
package warning

import (
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
)

// Kind is the cause of a warning. It is stored and returned by the API, so it never changes. The service that checks
// it defines it, and its sentence is the word "warning.KIND".
type Kind string

// Unchecked stands for a check that has failed. Its result is unknown, so the list must not be empty.
const Unchecked Kind = "unchecked"

// Warning is one thing that an official should know before acting. Keys are append only.
type Warning struct {
	Kind Kind `cbor:"1,keyasint"`
	// Facts fill the blanks of its sentence: names, numbers and dates, which read the same in every language.
	Facts []string `cbor:"2,keyasint,omitempty"`
	// Source is the other dossier that it rests on, zero for none. It is only shown: a record would outlive that
	// dossier, and another office has no part in it.
	Source Dossier `cbor:"-"`
}

// Dossier is how a warning cites one.
type Dossier struct {
	Procedure directory.Text
	Code      string
	Day       directory.Date // of its entry or decision, or else of its acceptance
	Office    directory.Text // zero for this one
}

// From returns the warning with its source.
func (w Warning) From(d Dossier) Warning {
	w.Source = d
	return w
}

// New makes a warning.
func New(kind Kind, facts ...string) Warning { return Warning{Kind: kind, Facts: facts} }

// ID is the same for warnings that say the same. A form sends the IDs of those that it showed.
func (w Warning) ID() string {
	return digest.Of(fmt.Appendf(nil, "%q%q", w.Kind, w.Facts)).Short()
}

// List has the warnings about one subject, each once.
type List []Warning

// IDs returns the ID of each warning.
func (l List) IDs() (ids []string) {
	for _, w := range l {
		ids = append(ids, w.ID())
	}
	return ids
}

// Except returns the warnings that have none of the IDs.
func (l List) Except(ids []string) List {
	return slices.DeleteFunc(slices.Clone(l), func(w Warning) bool { return slices.Contains(ids, w.ID()) })
}
