package formprint

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/document/docx"
	"motcua/node/document/layout"
	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
)

// ErrNoOriginal says that a form has no Word file, or that the filing lacks it.
var ErrNoOriginal = errors.New("the Word file of the form is missing")

// OriginalOf names the Word file into which a form is printed, if it has one.
func OriginalOf(schema []byte) (digest.Digest, bool) {
	var l formLayout
	f, err := form.Compile(schema)
	if err != nil || strict(f.Print(), &l) != nil || l.Original == nil {
		return digest.Digest{}, false
	}
	return l.Original.File, true
}

// Files reads a file of the catalogue.
type Files func(digest.Digest) ([]byte, error)

// WithOriginal returns the filing with the Word file of its form, if it has one.
func (f Filing) WithOriginal(read Files) Filing {
	if id, ok := OriginalOf(f.Procedure.Form); ok {
		f.File, _ = read(id) // without it, the print says that it is missing
	}
	return f
}

// DOCXName is that of the Word file.
func (f Filing) DOCXName() string { return strings.TrimSuffix(f.Name(), ".pdf") + ".docx" }

// DOCX is the original with the answers.
func (f Filing) DOCX() ([]byte, error) {
	p, err := f.paper()
	if err != nil {
		return nil, err
	}
	file, err := p.filledOriginal(func(s string) string { return s })
	if err != nil {
		return nil, err
	}
	return file.Bytes()
}

func (p paper) originalPDF() ([]byte, error) {
	file, err := p.filledOriginal(layout.Printable)
	if err != nil {
		return nil, err
	}
	d, err := file.Layout()
	if err != nil {
		return nil, err
	}
	return d.PDF()
}

// filledOriginal passes each text through spell before it is written.
func (p paper) filledOriginal(spell func(string) string) (*docx.File, error) {
	if p.Original == nil || digest.Of(p.File) != p.Original.File {
		return nil, ErrNoOriginal
	}
	file, err := docx.Open(p.File)
	if err != nil {
		return nil, err
	}
	rest := addedSheet{answers: p.answers, implied: p.Implied, tied: map[string][]wordform.Tie{}}
	say := func(t wordform.Tie) string {
		rest.note(t)
		return spell(p.tieText(t))
	}
	rows := func(id string) int {
		table, _ := p.form.Field(id)
		return table.RowsIn(p.values)
	}
	if err := p.Original.Fill(file, say, rows); err != nil {
		return nil, err
	}
	lines := rest.lines(p.form.Parts(), "")
	for i := range lines {
		lines[i] = spell(lines[i])
	}
	if len(lines) > 0 {
		file.AddSheet(spell(i18n.VI.T("formprint.added_sheet")+"\n"+p.title()), lines)
	}
	return file, nil
}

func (p paper) tieText(t wordform.Tie) string {
	var all []string
	for _, id := range t.IDs() {
		all = append(all, p.partText(t, id))
	}
	words := tidy(strings.Join(slices.DeleteFunc(all, func(s string) bool { return s == "" }), ", "))
	if t.Part == wordform.Capitals { // the font may lack a capital, so this comes before the spelling
		return strings.ToUpper(words)
	}
	return words
}

// dayFormats write the parts of the day on which a form is made.
var dayFormats = map[wordform.Part]string{wordform.Day: "02", wordform.Month: "01", wordform.Year: "2006"}

// partText is what a tie shows of one answer.
func (p paper) partText(t wordform.Tie, id string) string {
	q, _ := p.form.Field(id)
	box := piece{ids: []string{id}, option: t.Option}
	if saysNo(t, q) {
		box = piece{ids: box.ids, not: true}
	}

	switch {
	case id == wordform.Addressee && p.Office != "":
		return strings.TrimSpace(p.To + " " + p.Office)
	case id == wordform.Place:
		return p.Place
	case id == wordform.Today && p.Day != "":
		return p.Day.Time().Format(cmp.Or(dayFormats[t.Part], "02/01/2006"))
	case t.Part == wordform.Tick && !p.ticked(box), p.blank():
		return ""
	case t.Part.OfPlace():
		return p.placePart(id, t.Part)
	case isDetail(t.Part):
		return p.said[id+"."+string(t.Part)].VI
	case t.Part == wordform.Letters && q.Kind == form.Date:
		return strings.ReplaceAll(p.said[id].VI, "/", "")
	case t.Part == wordform.Letters && q.Kind == form.Integer:
		return p.values[id]
	}
	return p.said[id].VI
}
