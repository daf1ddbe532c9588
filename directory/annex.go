package directory

import (
	"encoding/json"
	"fmt"
)

// Annex is a document that belongs to the catalogue as a whole, such as the words that people search by. The directory
// keeps it and hands it out. What its body means is known only to the package that reads annexes of that name.
type Annex struct {
	Name string `cbor:"1,keyasint" json:"annex"` // [a-z0-9_]
	// From is the first day on which it holds, until an annex of that name with a later day; empty for "always".
	// An annex takes the place of the one that was published with the same name and day.
	From Date `cbor:"2,keyasint,omitempty" json:"from,omitempty"`
	// Body is JSON.
	Body json.RawMessage `cbor:"3,keyasint" json:"body"`
}

// BranchesAnnex names the annex that says which branch of a department serves which communes.
const BranchesAnnex = "branches"

// IdentityAnnex names the annex with the services of the national identity whose tokens the directory believes.
const IdentityAnnex = "national_identity"

// NationalAnnex names the annex whose "bridge" is the provincial centre.
const NationalAnnex = "national"

// LevelAnnex names the annex by which offices learn that an upgrade is finished. The directory writes it when its
// upgrade level rises to 11 or higher; the body is that level.
const LevelAnnex = "upgrade_level"

// DefaultCentre is the provincial centre while that annex is not published.
const DefaultCentre OfficeCode = "H32.01"

// MaxAnnex bounds the bytes of a body, so that an annex fits one command of the directory.
const MaxAnnex = 192 << 10

// Validate checks name, date, and that the body is JSON within bounds.
func (a Annex) Validate() error {
	switch {
	case !slug().MatchString(a.Name):
		return fmt.Errorf("configuration table %.40q: malformed name, want letters a to z, digits and _", a.Name)
	case len(a.Body) > MaxAnnex:
		return fmt.Errorf("configuration table %s: %d bytes, at most %d; shorten it", a.Name, len(a.Body), MaxAnnex)
	case !json.Valid(a.Body):
		return fmt.Errorf("configuration table %s: its body is missing or not JSON", a.Name)
	}
	return Period{From: a.From}.Validate()
}

// AnnexOn returns the annex of a name that holds on a date, false if there is none.
func AnnexOn(all []Annex, name string, on Date) (found Annex, ok bool) {
	for _, a := range all {
		if a.Name == name && a.From <= on && (!ok || a.From >= found.From) {
			found, ok = a, true
		}
	}
	return found, ok
}
