package layout

import (
	"slices"
	"strings"
)

// Paper is a size of paper, as addresses name it.
type Paper string

// The papers.
const (
	A4   Paper = "a4"
	Roll Paper = "80" // of a receipt printer: 80 mm wide, and as long as the text
)

// ParsePaper reads the name of a paper; "" is A4.
func ParsePaper(s string) (Paper, bool) {
	switch strings.ToLower(s) {
	case "", "a4":
		return A4, true
	case "80", "80mm":
		return Roll, true
	}
	return "", false
}

// Sheet is all that a printed paper says. It is stored: keys are append only. Whatever is empty is left out.
type Sheet struct {
	Form     string   `cbor:"1,keyasint,omitempty"` // in the top right corner: "Mẫu số 01"
	Above    string   `cbor:"2,keyasint,omitempty"` // the body that the issuer belongs to
	Issuer   string   `cbor:"3,keyasint,omitempty"`
	Number   string   `cbor:"4,keyasint,omitempty"` // the whole line: "Số: 12/PBS-TTPVHCC"
	Nation   string   `cbor:"5,keyasint,omitempty"`
	Motto    string   `cbor:"6,keyasint,omitempty"`
	Place    string   `cbor:"7,keyasint,omitempty"` // and date
	Title    string   `cbor:"8,keyasint"`
	Subtitle string   `cbor:"9,keyasint,omitempty"`
	Blocks   []Block  `cbor:"10,keyasint,omitempty"`
	Signs    []Sign   `cbor:"11,keyasint,omitempty"` // side by side; a single one stands on the right
	Notes    []string `cbor:"12,keyasint,omitempty"` // small print at the foot
	QR       string   `cbor:"13,keyasint,omitempty"` // the text of the code at the top left
	Caption  string   `cbor:"14,keyasint,omitempty"` // below the code
	At       int64    `cbor:"15,keyasint,omitempty"` // Unix seconds: the date of the file
	Wide     bool     `cbor:"16,keyasint,omitempty"` // A4 lies on its side
	Sealed   bool     `cbor:"17,keyasint,omitempty"` // the signatures have room for a seal, 32 mm
}

// Block is a field ("Label: Text") or, without a label, a paragraph. A table may follow it.
type Block struct {
	Label  string `cbor:"1,keyasint,omitempty"`
	Text   string `cbor:"2,keyasint,omitempty"` // may have several lines
	Bold   bool   `cbor:"3,keyasint,omitempty"` // Text is
	Centre bool   `cbor:"4,keyasint,omitempty"`
	Beside bool   `cbor:"5,keyasint,omitempty"` // shares a line with the field before it, where both fit
	Table  *Table `cbor:"6,keyasint,omitempty"`
}

// Table has a cell for each column in each row. On a roll, one with many or narrow columns becomes a list.
type Table struct {
	Columns []Column   `cbor:"1,keyasint"`
	Rows    [][]string `cbor:"2,keyasint"`
}

// Column is the head of a column.
type Column struct {
	Head  string `cbor:"1,keyasint"`
	Width int    `cbor:"2,keyasint,omitempty"` // in proportion to the others; 0 counts as 1
	Align Align  `cbor:"3,keyasint,omitempty"`
}

// Align is where a line stands between its margins.
type Align string

// The alignments.
const (
	Left    Align = ""
	Centre  Align = "centre"
	Right   Align = "right"
	justify Align = "justify"
)

// Sign is the place for a signature.
type Sign struct {
	Role string `cbor:"1,keyasint"`
	Hint string `cbor:"2,keyasint,omitempty"` // "(Ký và ghi rõ họ tên)"
	Name string `cbor:"3,keyasint,omitempty"`
}

// Text is the printed fields, one a line, whatever the paper. A stamp holds its digest, so it has neither the code nor
// its caption.
func (s Sheet) Text() string {
	lines := []string{s.Form, s.Above, s.Issuer, s.Number, s.Nation, s.Motto, s.Place, s.Title, s.Subtitle}
	for _, b := range s.Blocks {
		lines = append(lines, b.lead()+b.Text)
		if b.Table == nil {
			continue
		}
		for _, row := range append([][]string{b.Table.heads()}, b.Table.Rows...) {
			lines = append(lines, strings.Join(row, " | "))
		}
	}
	for _, v := range s.Signs {
		lines = append(lines, v.Role+" "+v.Hint+" "+v.Name)
	}
	lines = append(lines, s.Notes...)
	for i, l := range lines {
		lines[i] = strings.Join(strings.Fields(clean(l)), " ")
	}
	return strings.Join(slices.DeleteFunc(lines, func(l string) bool { return l == "" }), "\n")
}

// lead is what stands before the text.
func (b Block) lead() string {
	if b.Label == "" {
		return ""
	}
	return b.Label + ": "
}

func (t *Table) heads() (out []string) {
	for _, c := range t.Columns {
		out = append(out, c.Head)
	}
	return out
}
