package extract

import "slices"

// Field is what a fact is. Its values are stored: append only.
type Field uint8

// The fields.
const (
	Kind     Field = 1
	Number   Field = 2
	Date     Field = 3 // of issue, as yyyy-mm-dd
	Issuer   Field = 4
	Name     Field = 5
	Identity Field = 6
)

// Fact is a value that a page seems to hold.
type Fact struct {
	Field Field  `cbor:"1,keyasint"`
	Value string `cbor:"2,keyasint"`
	Box   Box    `cbor:"3,keyasint"`
	// Person is the same for a name and the identity number that goes with it. Role is what the label calls that person.
	Person int  `cbor:"4,keyasint,omitempty"`
	Role   Role `cbor:"5,keyasint,omitempty"`
	// Sure tells of a name that all readings agree on its marks too.
	Sure bool `cbor:"6,keyasint,omitempty"`
}

// Summary is what one page says.
type Summary struct {
	Begins bool   `cbor:"1,keyasint,omitempty"` // it is the first page of a paper
	Facts  []Fact `cbor:"2,keyasint,omitempty"`
}

// spot is a place where a value stands, or ought to.
type spot struct {
	Fact  // without its value
	words line
	// parse returns the parts of the value, each with its confidence; nil where the words are not of its form.
	parse func(line) []part
}

func (v spot) hasDigits() bool { return v.Field != Name && v.Field != Issuer }

// sheet is a page in lines.
type sheet struct {
	lines []line
	text  Box // around all legible words
	head  head
}

func sheetOf(p Page) (s sheet) {
	s.lines = linesOf(p.Words)
	for _, l := range s.lines {
		if sound := l.where(func(w Word) bool { return w.Confidence >= 80 && isWritten(w) }); len(sound) > 1 {
			s.text = s.text.join(sound.box())
		}
	}
	s.head = headOf(s, p.Height)
	return s
}

func (s sheet) spots() (out []spot) {
	if s.head.begins {
		out = slices.Concat(s.numberSpot(), s.dateSpot(), s.issuerSpot())
	}
	return append(out, s.personSpots()...)
}

// Doubt is a box with one line, of which [Read] wants further readings in [Page.Again].
type Doubt struct {
	Box    Box
	Digits bool // they are what counts, so a plain reading helps
}

// Doubts lists the doubts of a page.
func Doubts(p Page) (out []Doubt) {
	for _, v := range sheetOf(p).spots() {
		out = append(out, Doubt{v.Box, v.hasDigits()})
	}
	return out
}

// Read returns what a page says. Only a first page has kind, number, date and issuer.
func Read(p Page) Summary {
	s := sheetOf(p)
	out := Summary{Begins: s.head.begins}
	if s.head.begins {
		out.Facts = slices.DeleteFunc([]Fact{s.head.kind, s.letterhead()}, func(f Fact) bool { return f.Value == "" })
	}
	for _, v := range s.spots() {
		if v.Value, v.Sure = vote(v.ballots(p.Again)); v.Value != "" && (v.Field != Date || isDay(v.Value)) {
			out.Facts = append(out.Facts, v.Fact)
		}
	}
	return out
}
