package certentry

import (
	"slices"
	"strings"
	"time"

	"golang.org/x/text/cases"
	"golang.org/x/text/language"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier/land"
)

// Entry is one certification. Keys are append only, here and in its parts.
type Entry struct {
	Ref    Ref    `cbor:"1,keyasint"`
	Volume uint32 `cbor:"2,keyasint"` // quyển số
	At     int64  `cbor:"3,keyasint"` // Unix milliseconds

	Kind  Kind   `cbor:"4,keyasint"`
	Paper string `cbor:"5,keyasint"` // its title
	// Persons ask for it. Of all kinds but a copy, they are those who sign the paper.
	Persons     []Person  `cbor:"6,keyasint"`
	Pages       uint32    `cbor:"7,keyasint,omitempty"` // of one copy
	Copies      uint32    `cbor:"8,keyasint,omitempty"` // how many are certified
	Place       string    `cbor:"9,keyasint,omitempty"` // where it was done, if outside the office
	Translation *Language `cbor:"10,keyasint,omitempty"`
	Deed        *Deed     `cbor:"11,keyasint,omitempty"` // of the book of transactions

	Code    string        `cbor:"12,keyasint"` // of its dossier
	Chain   digest.Digest `cbor:"13,keyasint"`
	Fee     uint64        `cbor:"14,keyasint,omitempty"` // đồng: its share of the dossier's bill
	Receipt string        `cbor:"15,keyasint,omitempty"` // series and number

	Clerk Official `cbor:"16,keyasint"`
	// Signer is zero where the clerk's form did not ask for one. Whoever then confirms the entry is its signer.
	Signer   Official `cbor:"17,keyasint,omitzero"`
	SignedAt int64    `cbor:"18,keyasint,omitempty"` // when the signature was confirmed

	Struck *Strike `cbor:"19,keyasint,omitempty"`
	// Typed says that a clerk took the number from a paper book, or from the stamp of a lost entry.
	Typed bool `cbor:"20,keyasint,omitempty"`
	// Doubled is by when the same number was given in work that the office has lost since; 0 for never.
	Doubled  int64 `cbor:"21,keyasint,omitempty"`
	Replaces Ref   `cbor:"22,keyasint,omitzero"` // the struck entry in whose place it was made

	// Electronic says that one of the Copies is a signed file.
	Electronic bool `cbor:"30,keyasint,omitempty"`

	// From is the closed office in whose book it was read, "" for this office's own. It is not stored.
	From directory.OfficeCode `cbor:"-" json:"-"`

	// The rest is stored in tables of its own, so that release 0.3 can read the entry.
	Contract Contract `cbor:"-" json:",omitzero"`  // of an amendment
	Remarks  []Remark `cbor:"-" json:",omitempty"` // the oldest first
	Warnings Warnings `cbor:"-" json:"-"`
	// ConfirmedBy is the name of who confirmed the signature, "" for the signer.
	ConfirmedBy string `cbor:"-" json:",omitempty"`
	// LostOn is the day on the stamp of a lost entry, while it is entered again under its number. It is not stored.
	LostOn directory.Date `cbor:"-" json:",omitempty"`
	// Shown are the IDs of the warnings on the clerk's form. They are not stored.
	Shown []string `cbor:"-" json:"-"`
}

// PaperCopies are the Copies that get their formula on paper.
func (e Entry) PaperCopies() uint32 {
	if e.Electronic {
		return e.Copies - 1
	}
	return e.Copies
}

// Person is somebody who takes part.
type Person struct {
	Name     string `cbor:"1,keyasint"`
	Identity string `cbor:"2,keyasint,omitempty"` // as in [directory.Account]
	Way      Way    `cbor:"3,keyasint,omitempty"`
	Side     Side   `cbor:"4,keyasint,omitempty"`

	// These are stored in [Additions].
	Honorific string       `cbor:"-" json:",omitempty"` // "Ông" or "Bà", where a card gave the sex
	For       Organisation `cbor:"-" json:",omitzero"`  // the party, if the person only represents it
}

// Way is how a person has signed. It is stored.
type Way string

// The ways.
const (
	Signed      Way = "signed"
	Fingerprint Way = "fingerprint"
	Both        Way = "both"
	Unable      Way = "unable" // can neither sign nor give a fingerprint
)

// Ways lists the ways, the usual one first.
func Ways() []Way { return []Way{Signed, Fingerprint, Both, Unable} }

// Side is a party to a transaction: "A" or "B". It is "" where a deed has no sides.
type Side string

// Language is what the book says of a translation.
type Language struct {
	From string `cbor:"1,keyasint"`
	To   string `cbor:"2,keyasint"`
	// Translator is one of the office's list. It is zero where the person who asks has translated.
	Translator Person `cbor:"3,keyasint,omitzero"`
}

// LanguageName is a language as it follows "tiếng" in a formula: "Anh" for "tiếng anh".
func LanguageName(typed string) string {
	words := strings.Fields(typed)
	if len(words) > 1 && normalize.Fold(words[0]) == "tieng" {
		words = words[1:]
	}
	return cases.Title(language.Vietnamese).String(strings.Join(words, " "))
}

// Deed is what the book says of a transaction, a will or an estate.
type Deed struct {
	Property    string           `cbor:"1,keyasint,omitempty"` // in words, beside the plots
	Plots       []land.Plot      `cbor:"2,keyasint,omitempty"`
	Deceased    string           `cbor:"3,keyasint,omitempty"` // the name of who left the estate
	Witnesses   []Person         `cbor:"4,keyasint,omitempty"`
	Interpreter Person           `cbor:"5,keyasint,omitzero"`
	Posting     directory.Period `cbor:"6,keyasint,omitzero"`  // its first and last day
	Amends      string           `cbor:"7,keyasint,omitempty"` // number and day of the transaction that it changes
	Sheets      uint32           `cbor:"8,keyasint,omitempty"` // of one original
	// Warned is the number of earlier transactions and stop notices of which the clerk was told.
	Warned uint32 `cbor:"9,keyasint,omitempty"`
}

// Holdings names the plots and the other property, as a formula does.
func (d Deed) Holdings() string {
	var all []string
	for _, p := range d.Plots {
		all = append(all, p.String())
	}
	return strings.Trim(strings.Join(append(all, d.Property), "; "), "; ")
}

// Official is a member of staff, as named at the time.
type Official struct {
	Account directory.AccountID `cbor:"1,keyasint"`
	Name    string              `cbor:"2,keyasint"`
	Title   string              `cbor:"3,keyasint,omitempty"` // chức danh; "" where the office has not entered it
}

// Strike says why an entry does not hold.
type Strike struct {
	Why string `cbor:"1,keyasint"`
	By  string `cbor:"2,keyasint"`
	At  int64  `cbor:"3,keyasint"` // Unix milliseconds
}

// Time is when the entry was made, in Vietnam.
func (e Entry) Time() time.Time { return time.UnixMilli(e.At).In(directory.Zone) }

// Day is the date of the certification.
func (e Entry) Day() directory.Date { return directory.DateOf(e.Time()) }

// Names are those of the persons, as the book lists them.
func (e Entry) Names() string {
	var names []string
	for _, p := range e.Persons {
		names = append(names, p.Party())
	}
	return strings.Join(names, ", ")
}

// Everybody is all who take part: persons, translator, witnesses and interpreter.
func (e Entry) Everybody() []Person {
	all := slices.Clone(e.Persons)
	if e.Translation != nil {
		all = append(all, e.Translation.Translator)
	}
	if e.Deed != nil {
		all = append(append(all, e.Deed.Witnesses...), e.Deed.Interpreter)
	}
	return slices.DeleteFunc(all, func(p Person) bool { return p.Name == "" })
}

// Tally counts entries.
type Tally struct {
	Entries uint32 `cbor:"1,keyasint" json:"entries"` // that hold
	Struck  uint32 `cbor:"2,keyasint" json:"struck"`
	Copies  uint64 `cbor:"3,keyasint" json:"copies"` // of the entries that hold
	Fees    uint64 `cbor:"4,keyasint" json:"fees"`   // đồng, of the entries that hold
	First   uint32 `cbor:"5,keyasint" json:"first"`  // the lowest number, 0 for none
	Last    uint32 `cbor:"6,keyasint" json:"last"`
	// Uncounted are the entries that hold, and do not say how many copies were made.
	Uncounted uint32 `cbor:"7,keyasint,omitempty" json:"uncounted"`
}

// TallyOf counts one entry.
func TallyOf(e Entry) Tally {
	if e.Struck != nil {
		return Tally{Struck: 1, First: e.Ref.Number, Last: e.Ref.Number}
	}
	return Tally{1, 0, uint64(e.Copies), e.Fee, e.Ref.Number, e.Ref.Number, e.uncounted()}
}

func (e Entry) uncounted() uint32 { return 1 - min(e.Copies, 1) }

// Plus adds two tallies.
func (t Tally) Plus(o Tally) Tally {
	if t.First == 0 || o.First != 0 && o.First < t.First {
		t.First = o.First
	}
	return Tally{t.Entries + o.Entries, t.Struck + o.Struck, t.Copies + o.Copies, t.Fees + o.Fees,
		t.First, max(t.Last, o.Last), t.Uncounted + o.Uncounted}
}

// Striking is the tally after one of its entries was struck out.
func (t Tally) Striking(e Entry) Tally {
	return Tally{t.Entries - 1, t.Struck + 1, t.Copies - uint64(e.Copies), t.Fees - e.Fee, t.First, t.Last,
		t.Uncounted - e.uncounted()}
}

// Closing is the act that closes a series (khóa sổ).
type Closing struct {
	Tally Tally    `cbor:"1,keyasint"`
	By    Official `cbor:"2,keyasint"`
	At    int64    `cbor:"3,keyasint"` // Unix milliseconds
}
