package destruction

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/dossier/letter"
	"motcua/node/records/destruction"
	"motcua/node/records/destruction/certificate"
	"motcua/node/store/custody"
	"motcua/node/web/site"
)

// certificate sends the signed file of a list that was carried out.
func (p *pages) certificate(c *site.Request, a directory.Account, list destruction.List) error {
	b, err := p.Certificate(a, list)
	if err != nil {
		return err
	}

	number, office := custody.Split(list.Number)
	name := cmp.Or(office, string(p.Code)) + "-" + number + certificate.Extension
	return p.downloads.Send(c, name, "application/octet-stream", b)
}

// sheet prints a list or, once that is carried out, its certificate.
func (p *pages) sheet(c *site.Request, a directory.Account, list destruction.List) error {
	if list.Ended == 0 && !list.Open() {
		return site.ErrNotFound
	}
	st, codes, err := p.Statement(a, list)
	if err != nil {
		return err
	}
	r, err := p.review(a, list)
	if err != nil {
		return err
	}
	head := letter.HeadAt(st.Office, time.UnixMilli(cmp.Or(st.At, st.Proposer.At)), p.Directory.Office)
	return site.SendPrinted(c, list.Number, func() ([]byte, error) {
		return layout.PDF(SheetOf(head, st, codes, r.Warnings(i18n.VI)), layout.A4)
	})
}

// MaxPrinted bounds the codes on a sheet: some 40 pages. More are in the workbooks and in the signed file.
const MaxPrinted = 5000

// SheetOf lays a statement out, in Vietnamese. One that is not signed yet is a list for destruction. It has the
// warnings of the list's page, because the council and the head decide on paper.
func SheetOf(h letter.Head, st certificate.Statement, codes [][]string, warnings []string) layout.Sheet {
	const l = i18n.VI
	done, at := st.At != 0, time.UnixMilli(cmp.Or(st.At, st.Proposer.At)).In(directory.Zone)
	above, issuer := letterhead.Letterhead(h.Name, h.Above)
	s := layout.Sheet{
		Above: above, Issuer: issuer, Nation: l.T("sheet.nation"), Motto: l.T("sheet.motto"), At: at.Unix(),
		Place: l.T("sheet.place", i18n.Upper(h.Place), at.Day(), int(at.Month()), at.Year()),
		Title: l.T("records.sheet.list"), Subtitle: l.T("records.list_numbered", st.Number),
		Notes: []string{l.T("records.sheet.list_note")},
	}
	field := func(key, value string) { s.Blocks = append(s.Blocks, layout.Block{Label: l.T(key), Text: value}) }
	if st.Decision != "" {
		field("records.decision", st.Decision)
	}
	field("records.proposer", st.Proposer.Tell(l))
	for _, a := range st.Approvers {
		field("records.approver", a.Tell(l))
	}
	if done {
		s.Title, s.Notes = l.T("records.sheet.certificate"), []string{l.T("records.sheet.certificate_note")}
		field("records.ended_at", l.Time(at))
		field("records.sheet.how", l.T("records.sheet.how_text"))
	}
	s.Blocks = append(s.Blocks, layout.Block{Table: partsTable(st)})
	for _, w := range warnings {
		s.Blocks = append(s.Blocks, layout.Block{Text: w, Bold: true})
	}
	s.Blocks = append(s.Blocks, codeBlocks(st, codes)...)
	sign := func(role string, who certificate.Person) layout.Sign {
		return layout.Sign{Role: strings.ToUpper(role), Hint: l.T("records.sheet.sign"), Name: who.Name}
	}
	var approvers [2]certificate.Person
	copy(approvers[:], st.Approvers)
	s.Signs = []layout.Sign{
		sign(l.T("records.proposer"), st.Proposer), sign(l.T("records.approver"), approvers[0]),
		sign(l.T("records.approver"), approvers[1]),
	}
	return s
}

func partsTable(st certificate.Statement) *layout.Table {
	const l = i18n.VI
	t := &layout.Table{Columns: []layout.Column{
		{Head: l.T("records.sheet.row"), Width: 2, Align: layout.Centre}, {Head: l.T("records.col.group"), Width: 9},
		{Head: l.T("records.col.year"), Width: 3, Align: layout.Centre}, {Head: l.T("records.sheet.period"), Width: 10},
		{Head: l.T("records.col.listed"), Width: 4, Align: layout.Right},
	}}
	if st.At != 0 {
		t.Columns = append(t.Columns, layout.Column{Head: l.T("records.state.destroyed"), Width: 4, Align: layout.Right})
	}
	for i, p := range st.Parts {
		row := []string{
			strconv.Itoa(i + 1), p.Name(l), strconv.Itoa(p.Year), p.Period(l) + "; " + p.Basis,
			count(l, p.Listed), count(l, p.Destroyed),
		}
		t.Rows = append(t.Rows, row[:len(t.Columns)])
	}
	return t
}

func codeBlocks(st certificate.Statement, codes [][]string) (out []layout.Block) {
	const l = i18n.VI
	if n := len(slices.Concat(codes...)); n > MaxPrinted {
		return []layout.Block{{Text: l.N("records.sheet.too_many", n)}}
	}
	for i, some := range codes {
		if len(some) > 0 {
			head := l.T("records.sheet.codes", i+1, st.Parts[i].Name(l), st.Parts[i].Year)
			out = append(out, layout.Block{Text: head, Bold: true}, layout.Block{Text: strings.Join(some, "; ")})
		}
	}
	return out
}
