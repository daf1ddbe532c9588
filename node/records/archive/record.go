package archive

import (
	"encoding/json"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier/evidence"
	"motcua/node/dossier/letter"
	"motcua/node/store"
	"motcua/node/store/custody"
)

// Record is the signed record of a hand-over.
type Record struct {
	evidence.ArchiveRecord
	File []byte // see [evidence.ArchiveFile]

	head letter.Head
}

// Record returns the record of a hand-over that has ended.
func (r *Register) Record(number string) (out Record, err error) {
	var signed signed.Record
	number, office := custody.Split(number)
	err = r.Store.View(func(t *store.Tx) error {
		t = t.Inherited(office)
		h, err := find(t, number)
		if err == nil && h.Signed == 0 {
			err = directory.Errorf(op, directory.NotFound, "hand-over %s has no record yet", number)
		}
		if err == nil {
			signed, _, err = records.Get(t, number)
		}
		return err
	})
	if err == nil {
		err = json.Unmarshal(signed.Body, &out.ArchiveRecord)
	}
	if err == nil {
		out.File, err = evidence.ArchiveFile(signed)
	}
	out.head = letter.HeadAt(out.Office, out.Signed, r.Directory.Office)
	return out, err
}

// PDF is the sheet that the two parties sign. It names the signed file by its digest.
func (r Record) PDF() ([]byte, error) {
	l, at := i18n.VI, r.Signed.In(directory.Zone)
	dossiers, bytes, incomplete := r.Totals()
	s := layout.Sheet{
		Issuer: strings.ToUpper(r.OfficeName), Number: l.T("archive.sheet.number", r.Number), At: at.Unix(),
		Nation: strings.ToUpper(l.T("sheet.nation")), Motto: l.T("sheet.motto"),
		Place: i18n.Upper(l.T("sheet.place", r.head.Place, at.Day(), int(at.Month()), at.Year())),
		Title: strings.ToUpper(l.T("archive.sheet.title")), Subtitle: l.T("archive.of_year", strconv.Itoa(r.Year)),
		Blocks: []layout.Block{
			{Label: l.T("archive.giver"), Text: r.OfficeName}, {Label: l.T("archive.recipient"), Text: r.Recipient},
			{Label: l.T("archive.contents"), Text: Contents(l, dossiers, len(r.Packages), bytes), Table: r.table(l)},
		},
		Signs: []layout.Sign{
			{Role: strings.ToUpper(l.T("archive.sheet.giver")), Hint: l.T("archive.sheet.hint")},
			{Role: strings.ToUpper(l.T("archive.sheet.recipient")), Hint: l.T("archive.sheet.hint")},
		},
		Notes: []string{l.T("archive.sheet.file", l.Time(at), digest.Of(r.File).String())}, Sealed: true,
	}
	for _, gap := range Gaps(l, incomplete, r.LeftOut) {
		s.Blocks = append(s.Blocks, layout.Block{Text: gap, Bold: true})
	}
	s.Blocks = append(s.Blocks, layout.Block{Text: l.T("archive.sheet.copies")})
	return layout.PDF(s, layout.A4)
}

func (r Record) table(l i18n.Lang) *layout.Table {
	t := &layout.Table{Columns: []layout.Column{
		{Head: l.T("archive.package"), Width: 10}, {Head: l.T("archive.codes"), Width: 11},
		{Head: l.T("archive.dossiers"), Width: 4, Align: layout.Right},
		{Head: l.T("archive.size"), Width: 5, Align: layout.Right},
	}}
	for _, p := range r.Packages {
		t.Rows = append(t.Rows, []string{p.Name, p.First + "\n" + p.Last, l.Number(int64(p.Dossiers)), l.Size(p.Bytes)})
	}
	return t
}

// Contents sums up what was handed over.
func Contents(l i18n.Lang, dossiers, packages int, bytes int64) string {
	return i18n.Address(l.N("archive.n_dossiers", dossiers), l.N("archive.n_packages", packages), l.Size(bytes))
}

// Gaps names the dossiers that lack a damaged paper, and those that are in no package.
func Gaps(l i18n.Lang, incomplete, leftOut []string) (out []string) {
	if len(incomplete) > 0 {
		out = append(out, l.T("archive.incomplete", strings.Join(incomplete, ", ")))
	}
	if len(leftOut) > 0 {
		out = append(out, l.T("archive.left_out", strings.Join(leftOut, ", ")))
	}
	return out
}
