package apikey

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/directory"
)

// Personal says which personal data a program sees. It is stored: append only.
type Personal string

// The degrees of personal data.
const (
	PersonalNone Personal = "none" // codes, procedures, states, times and amounts
	PersonalName Personal = "name" // also the names of the applicant and of who acted
	PersonalAll  Personal = "all"  // also numbers, contacts, answers, notes, papers and results
)

// Degrees lists the degrees of personal data, the least first.
func Degrees() []Personal { return []Personal{PersonalNone, PersonalName, PersonalAll} }

// Roles lists the roles that an admin may give to a program.
func Roles() []directory.Role { return []directory.Role{directory.DeskOfficer, directory.Specialist} }

// Kind is the kind of the account that stands for a program. A look shows it as the role.
const Kind directory.AccountKind = "program"

// The bounds of a key.
const (
	MaxName     = 60  // characters
	MaxPurpose  = 120 // characters
	MaxDecision = 120 // characters
	MaxDays     = 731 // from the day on which it is made
	MaxInForce  = 50  // keys of one office
)

// Terms are what the admin chooses for a key. They never change: other terms take another key.
type Terms struct {
	Name     string           `cbor:"1,keyasint" json:"name"`    // of the program; histories show it
	Purpose  string           `cbor:"2,keyasint" json:"purpose"` // applicants read it beside each look
	Fields   []string         `cbor:"3,keyasint" json:"fields"`  // ids of fields of work; none: all
	Roles    []directory.Role `cbor:"4,keyasint" json:"roles"`   // none: it only reads
	Personal Personal         `cbor:"5,keyasint" json:"personal"`
	Until    directory.Date   `cbor:"6,keyasint" json:"until"` // its last day
}

// Key is a key as it is stored.
type Key struct {
	Terms   `cbor:"1,keyasint"`
	ID      string               `cbor:"2,keyasint"` // 16 hexadecimal digits; no secret
	Office  directory.OfficeCode `cbor:"3,keyasint"`
	Hash    digest.Digest        `cbor:"4,keyasint"` // of the secret
	Made    Stamp                `cbor:"5,keyasint"`
	Revoked *Stamp               `cbor:"6,keyasint,omitempty"`
	Mandate *Mandate             `cbor:"7,keyasint,omitempty"`
	Used    int64                `cbor:"8,keyasint,omitempty"` // Unix milliseconds, up to ten minutes behind
}

// Stamp says who did something to a key, and when.
type Stamp struct {
	Account directory.AccountID `cbor:"1,keyasint"`
	Name    string              `cbor:"2,keyasint"`
	At      int64               `cbor:"3,keyasint"` // Unix milliseconds
}

// Mandate is a signatory's permission that a program records decisions on his or her behalf.
type Mandate struct {
	By       Stamp  `cbor:"1,keyasint"`
	Decision string `cbor:"2,keyasint"` // its number, or the reason
}

// Prefix is how the secret begins. It tells keys apart, and opens nothing.
func (k Key) Prefix() string { return secretPrefix + k.ID }

// InForce tells whether the key is neither revoked nor over on a day.
func (k Key) InForce(on directory.Date) bool { return k.Revoked == nil && on <= k.Until }

// Covers tells whether a field of work is among those of the key.
func (t Terms) Covers(field string) bool {
	return len(t.Fields) == 0 || slices.Contains(t.Fields, field)
}

// Sees tells whether the key sees personal data of a degree.
func (t Terms) Sees(p Personal) bool {
	return slices.Index(Degrees(), t.Personal) >= slices.Index(Degrees(), p)
}

// Faults names the terms that cannot be granted today, by their JSON names.
func (t Terms) Faults(today directory.Date, known []directory.Field) (out []string) {
	check := func(term string, ok bool) {
		if !ok {
			out = append(out, term)
		}
	}
	unknownField := func(id string) bool {
		return !slices.ContainsFunc(known, func(f directory.Field) bool { return f.ID == id })
	}
	check("name", fits(t.Name, MaxName))
	check("purpose", fits(t.Purpose, MaxPurpose))
	check("fields", !slices.ContainsFunc(t.Fields, unknownField))
	check("roles", !slices.ContainsFunc(t.Roles, func(r directory.Role) bool { return !slices.Contains(Roles(), r) }))
	check("personal", slices.Contains(Degrees(), t.Personal))
	check("until", t.Until.Validate() == nil && t.Until >= today && t.Until <= today.AddDays(MaxDays))
	return out
}

// explain says of each of the Faults what can be granted.
func explain(faults []string, known []directory.Field) string {
	var ids, out []string
	for _, f := range known {
		ids = append(ids, f.ID)
	}
	allowed := map[string]string{
		"name":     fmt.Sprintf("1 to %d characters", MaxName),
		"purpose":  fmt.Sprintf("1 to %d characters", MaxPurpose),
		"fields":   fmt.Sprint("some of ", ids),
		"roles":    fmt.Sprint("some of ", Roles()),
		"personal": fmt.Sprint("one of ", Degrees()),
		"until":    fmt.Sprintf("an end within %d days", MaxDays),
	}
	for _, term := range faults {
		out = append(out, term+": give "+allowed[term])
	}
	return strings.Join(out, "; ")
}

// fits also bounds the bytes, so that name and purpose together fit the name in a look.
func fits(s string, characters int) bool {
	return s != "" && utf8.RuneCountInString(s) <= characters && len(s) <= 3*characters
}
