package formprint

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier/form"
)

// The page, after Decree 30/2020, annex I.
const (
	short, long = 210 * mm, 297 * mm
	bound, edge = 25 * mm, 15 * mm // the left margin, and the others
)

// paper is a filing that is being printed.
type paper struct {
	Filing
	formLayout
	setter
	notice string // why this is not the original
}

// document chooses the largest type that needs no more pages than the smallest.
func (p paper) document() (best layout.Document, err error) {
	fewest := layout.MaxPages
	for _, p.size = range []float64{11, 12, 13} {
		d := p.sections()
		pages, errPages := d.Drawings()
		if errPages != nil || len(pages) > fewest {
			if best.Parts == nil {
				return d, errPages
			}
			break
		}
		if best, fewest = d, len(pages); fewest > 6 { // each try takes its time
			break
		}
	}
	return best, nil
}

func (p paper) sections() layout.Document {
	d := p.page(short, long)
	p.width = short - bound - edge
	body := p.lines(p.Lines)
	for i := len(body) - 1; i >= max(len(body)-2, 0); i-- { // nobody signs a page that says nothing
		body[i].KeepNext = true
	}
	d.Parts = slices.Concat(p.head(), p.applicant(), body, p.signatures(), p.lines(p.After))
	across := p.page(long, short)
	if across.Parts = p.within(long - bound - edge).lines(p.Annex); len(across.Parts) > 0 {
		d.Sections = []layout.Document{across}
	}
	return d
}

func (p paper) title() string { return cmp.Or(p.form.Title(), i18n.VI.T("formprint.title")) }

// page has a foot that says which form it belongs to.
func (p paper) page(width, height float64) layout.Document {
	about := layout.Printable(i18n.Address(i18n.VI.T("formprint.procedure_code", p.Procedure.Code), p.about()))
	small := layout.Look{Size: 8.5, Italic: true}
	foot := []layout.Part{{
		Tabs: []layout.Tab{{At: width - bound - edge, Align: layout.Right}},
		Spans: []layout.Span{
			{Text: about + "\t" + i18n.VI.T("formprint.page", layout.PageNumber, layout.PageCount), Look: small},
		}}}
	return layout.Document{
		Width: width, Height: height, Left: bound, Right: edge, Top: edge, Bottom: edge + mm,
		Footer: layout.Margin{First: foot, Later: foot, Distance: 9 * mm},
	}
}

func (p paper) about() string {
	if p.Code == "" {
		return ""
	}
	return i18n.VI.T("formprint.dossier", p.Code, i18n.VI.Day(p.Printed))
}

// centred is a line of the heading or of a signature.
func centred(words string, look layout.Look, before float64) layout.Part {
	return layout.Part{
		Size: look.Size, Align: layout.Centre, Before: before, KeepNext: true,
		Spans: []layout.Span{{Text: layout.Printable(words), Look: look}}}
}

func right(p layout.Part) layout.Part { p.Align = layout.Right; return p }

var formNumber = regexp.MustCompile(`(?i), (mẫu số [^,;]+)$`)

func (p paper) head() (out []layout.Part) {
	vi, bold := i18n.VI, layout.Look{Size: p.size, Bold: true}
	if p.notice != "" {
		out = append(out, centred(p.notice, layout.Look{Size: 9, Italic: true}, 0), space(6))
	}
	source := p.form.About().Source
	if m := formNumber.FindStringSubmatch(source); m != nil {
		source = strings.TrimSuffix(source, m[0])
		out = append(out, right(centred(i18n.Upper(m[1]), layout.Look{Size: 11, Bold: true}, 0)))
	}
	if source != "" {
		out = append(out, right(centred(source, layout.Look{Size: 9, Italic: true}, 0)))
	}
	motto := centred(vi.T("sheet.motto"), layout.Look{Size: p.size + 1, Bold: true}, 1)
	motto.Left = (p.width-motto.Spans[0].Width(motto.Spans[0].Text))/2 - 1
	motto.Right, motto.RuleBelow = motto.Left, true
	out = append(out, centred(vi.T("sheet.nation"), bold, 6), motto)
	if p.DayFirst {
		out = append(out, right(p.day()))
	}
	large := layout.Look{Size: p.size + 1, Bold: true}
	out = append(out, centred(brokenAtComma(strings.ToUpper(p.title()), large, p.width), large, 14))
	to := strings.TrimSpace(p.To + " " + cmp.Or(p.Office, strings.Repeat(".", 80)))
	addressee := centred(vi.T("formprint.to", to), layout.Look{Size: p.size}, 10)
	addressee.After = 10
	return append(out, addressee)
}

// brokenAtComma divides a title of two lines between its phrases, where it can.
func brokenAtComma(title string, look layout.Look, width float64) string {
	for i := len(title); look.Width(title) > width; {
		if i = strings.LastIndex(title[:i], ", "); i < 0 {
			break
		}
		if first, second := title[:i+1], title[i+2:]; max(look.Width(first), look.Width(second)) <= width {
			return first + "\n" + second
		}
	}
	return title
}

func (p paper) day() layout.Part {
	place := strings.TrimSpace(p.Made + " " + cmp.Or(p.Place, strings.Repeat(".", 26)))
	words := i18n.VI.T("formprint.no_day", place)
	if day := p.Day.Time(); p.Day != "" {
		words = i18n.VI.T("sheet.place", place, day.Day(), day.Month(), day.Year())
	}
	return centred(words, layout.Look{Size: p.size, Italic: true}, 8)
}

// namesItsPeople tells whether a form asks who applies. Others leave that to the account or the counter.
func namesItsPeople(f *form.Form) bool {
	return f.Print() != nil || slices.ContainsFunc(f.Fields(), func(q form.Field) bool {
		return q.Known == "filer.name" || q.Known == "subject.name" && len(f.Roles()) > 0
	})
}

// applicant says who asks for what, on a form that does not.
func (p paper) applicant() (out []layout.Part) {
	if namesItsPeople(p.form) {
		return nil
	}
	s, who := p.setter, p.Applicant
	s.said = map[string]directory.Text{}
	field := func(label, value string) []piece {
		s.said["."+label] = directory.Text{VI: value} // no question has such an id
		return []piece{{words: i18n.VI.T(label) + ": "}, {ids: []string{"." + label}}}
	}
	add := func(columns ...[]piece) { out = append(out, s.line(wording{columns: columns})...) }
	add(field("formprint.name", who.Name))
	add(field("formprint.identity", who.Identity), field("formprint.phone", who.Phone))
	add(field("formprint.address", who.Address))
	if p.Filer.Name != "" {
		add(field("formprint.filer", p.Filer.Name), field("formprint.identity", p.Filer.Identity))
	}
	add(field("formprint.procedure", p.Procedure.Name.VI))
	return out
}

// signers are those who sign below the text. A blank form has a place for each role.
func (p paper) signers() []form.Signer {
	all := p.form.Signers(p.Answers)
	switch roles := p.form.Roles(); {
	case len(roles) == 0:
		all[0].Name = cmp.Or(p.Filer.Name, p.Applicant.Name)
	case p.blank():
		all = nil
		for _, role := range roles {
			all = append(all, form.Signer{Label: role})
		}
	}
	return slices.DeleteFunc(all, func(s form.Signer) bool { return signsInTable(p.all(), s.Label.VI) })
}

// signatures are place and day, and rows of up to three places to sign. A single one stands on the right.
func (p paper) signatures() (out []layout.Part) {
	all, half := p.signers(), p.width/2
	var day []layout.Part
	if !p.DayFirst {
		day = []layout.Part{p.day()}
	}
	if len(all) == 1 {
		const share = 0.64 // the line of place and day is long
		left := p.width * (1 - share)
		beside := append([]layout.Part{space(8)}, p.within(left).lines(p.Beside)...)
		return []layout.Part{{Whole: true, Cells: []layout.Cell{
			{Width: left, Parts: beside}, {X: left, Width: p.width - left, Parts: append(day, p.place(all[0])...)},
		}}}
	}
	for _, d := range day {
		out = append(out, right(d))
	}
	for some := range slices.Chunk(all, 3) {
		row, width := layout.Part{Whole: true}, half
		if len(all) > 2 {
			width = p.width / 3
		}
		for i, s := range some {
			row.Cells = append(row.Cells, layout.Cell{X: float64(i) * width, Width: width, Parts: p.place(s)})
		}
		out = append(out, row)
	}
	return append(out, p.lines(p.Beside)...)
}

// place is the place of one signature.
func (p paper) place(s form.Signer) []layout.Part {
	const pen = 17 * mm
	bold := layout.Look{Size: p.size, Bold: true}
	hint := centred(cmp.Or(p.Hint, i18n.VI.T("formprint.sign")), layout.Look{Size: p.size - 1, Italic: true}, 0)
	return []layout.Part{centred(s.Label.VI, bold, 3), hint, centred(s.Name, bold, pen), space(6)}
}
