package certentry

import (
	"regexp"
	"slices"
	"strconv"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier/land"
)

// Bounds of an entry.
const (
	MaxPersons   = 20
	MaxWitnesses = 4
	MaxLine      = 300  // characters of a title, name or place
	MaxProperty  = 2000 // characters
)

// Fault is why an entry cannot go into a book. The words of each have the key "certify.fault." and its value.
type Fault string

// The faults.
const (
	NoPaper        Fault = "paper"
	NoPerson       Fault = "person"
	NoIdentity     Fault = "identity"
	NoCount        Fault = "count"
	NoLanguage     Fault = "language"
	NoSides        Fault = "sides"
	NoProperty     Fault = "property"
	NoDeceased     Fault = "deceased"
	NoAmended      Fault = "amended"
	NoWitnesses    Fault = "witnesses"
	NamedTwice     Fault = "twice"
	PostingShort   Fault = "posting"
	PostingRunning Fault = "posting_runs"
	TooLong        Fault = "long"
	NotElectronic  Fault = "electronic"
	NoOwner        Fault = "owner"
)

// Check says what an entry lacks for its formula to be true, "" for nothing. Posting is how many days a posting of
// its kind lasts.
func (e Entry) Check(day directory.Date, posting int) Fault {
	everybody := e.Everybody()
	switch {
	case e.Paper == "":
		return NoPaper
	case len(e.Persons) == 0 || slices.ContainsFunc(e.Persons, func(p Person) bool { return p.Name == "" }):
		return NoPerson
	case e.tooLong():
		return TooLong
	case e.Copies == 0 || e.Pages == 0 && (e.Kind == Copy || e.Kind.Book() == Transactions):
		return NoCount
	case e.Electronic && e.Kind != Copy:
		return NotElectronic
	case e.Electronic && e.Persons[0].Identity == "":
		return NoOwner
	case e.Kind == Copy:
		return ""
	case slices.ContainsFunc(e.signers(), func(p Person) bool { return p.Identity == "" }):
		return NoIdentity
	case e.Kind != Translation && namesTwice(everybody):
		return NamedTwice
	case e.Kind.Book() == Translations:
		return e.checkTranslation()
	case e.Kind.Book() == Transactions:
		return e.checkDeed(day, posting)
	}
	return ""
}

// signers are those whom the formula names with their papers of identity.
func (e Entry) signers() []Person {
	if e.Kind == Translation { // who brings the translation does not sign it
		return e.Everybody()[len(e.Persons):]
	}
	return e.Everybody()
}

func namesTwice(all []Person) bool {
	seen := map[string]bool{}
	for _, p := range all {
		if seen[p.Identity] {
			return true
		}
		seen[p.Identity] = true
	}
	return false
}

func (e Entry) tooLong() bool {
	lines := []string{e.Paper, e.Place}
	for _, p := range e.Everybody() {
		lines = append(lines, p.Name, p.Identity, p.For.Name, p.For.Code, p.For.Capacity)
	}
	if t := e.Translation; t != nil {
		lines = append(lines, t.From, t.To)
	}
	if d := e.Deed; d != nil {
		if len(d.Witnesses) > MaxWitnesses || utf8.RuneCountInString(d.Property) > MaxProperty {
			return true
		}
		lines = append(lines, d.Deceased, d.Amends)
	}
	return len(e.Persons) > MaxPersons ||
		slices.ContainsFunc(lines, func(s string) bool { return utf8.RuneCountInString(s) > MaxLine })
}

func (e Entry) checkTranslation() Fault {
	t := e.Translation
	if t == nil || t.From == "" || t.To == "" || normalize.Fold(t.From) == normalize.Fold(t.To) ||
		(e.Kind == Translation) != (t.Translator.Name != "") {
		return NoLanguage
	}
	return ""
}

func (e Entry) checkDeed(day directory.Date, posting int) Fault {
	d := e.Deed
	on := func(side Side) bool {
		return slices.ContainsFunc(e.Persons, func(p Person) bool { return p.Side == side })
	}
	unable := slices.ContainsFunc(e.Persons, func(p Person) bool { return p.Way == Unable })
	switch {
	case d == nil || d.Sheets == 0 || d.Sheets > e.Pages:
		return NoCount
	case e.Kind == Transaction && !(on("A") && on("B")):
		return NoSides
	case e.Kind == Amendment && d.Amends == "":
		return NoAmended
	case e.Kind.OfEstate() && d.Deceased == "":
		return NoDeceased
	case land.ValidateAll(d.Plots) != nil, e.Kind != Amendment && d.Holdings() == "":
		return NoProperty
	case unable && len(d.Witnesses) < 2: // Decree 23/2015, art. 36
		return NoWitnesses
	case d.Posting.From != "" && d.Posting.To < d.Posting.From.AddDays(posting):
		return PostingShort
	case d.Posting.To >= day:
		return PostingRunning
	}
	return ""
}

// numbered finds the number in what clerks write of a paper book, without accents: "125", "so 125, quyen 01/2026",
// "quyen so 1, so chung thuc 125".
var numbered = regexp.MustCompile(`^(?:(?:quyen (?:so )?\d.*? )?so (?:chung thuc |ct )?)?(\d{1,6})\b`)

// NumberIn is the number that a clerk's note takes from a paper book, 0 for none.
func NumberIn(note string) uint32 {
	m := numbered.FindStringSubmatch(normalize.Fold(note))
	if m == nil {
		return 0
	}
	n, _ := strconv.ParseUint(m[1], 10, 32) // at most six digits
	return uint32(n)
}
