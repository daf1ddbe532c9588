package archive

import (
	"encoding/json"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/record"
	"motcua/directory"
	"motcua/node/evidence"
	"motcua/node/internal/records/custody"
	"motcua/node/letter"
	"motcua/node/printout"
	"motcua/node/store"
	"motcua/node/text"
)

// Record is the signed record of a hand-over.
type Record struct {
	evidence.ArchiveRecord
	File []byte // see [evidence.ArchiveFile]

	head letter.Head
}

// Record returns the record of a hand-over that has ended.
func (r *Register) Record(number string) (out Record, err error) {
	var signed record.Record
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
	l, at := text.VI, r.Signed.In(directory.Zone)
	dossiers, bytes, incomplete := r.Totals()
	s := printout.Sheet{
		Issuer: strings.ToUpper(r.OfficeName), Number: l.T("archive.sheet.number", r.Number), At: at.Unix(),
		Nation: strings.ToUpper(l.T("sheet.nation")), Motto: l.T("sheet.motto"),
		Place: text.Upper(l.T("sheet.place", r.head.Place, at.Day(), int(at.Month()), at.Year())),
		Title: strings.ToUpper(l.T("archive.sheet.title")), Subtitle: l.T("archive.of_year", strconv.Itoa(r.Year)),
		Blocks: []printout.Block{
			{Label: l.T("archive.giver"), Text: r.OfficeName}, {Label: l.T("archive.recipient"), Text: r.Recipient},
			{Label: l.T("archive.contents"), Text: Contents(l, dossiers, len(r.Packages), bytes), Table: r.table(l)},
		},
		Signs: []printout.Sign{
			{Role: strings.ToUpper(l.T("archive.sheet.giver")), Hint: l.T("archive.sheet.hint")},
			{Role: strings.ToUpper(l.T("archive.sheet.recipient")), Hint: l.T("archive.sheet.hint")},
		},
		Notes: []string{l.T("archive.sheet.file", l.Time(at), digest.Of(r.File).String())}, Sealed: true,
	}
	for _, gap := range Gaps(l, incomplete, r.LeftOut) {
		s.Blocks = append(s.Blocks, printout.Block{Text: gap, Bold: true})
	}
	s.Blocks = append(s.Blocks, printout.Block{Text: l.T("archive.sheet.copies")})
	return printout.PDF(s, printout.A4)
}

func (r Record) table(l text.Lang) *printout.Table {
	t := &printout.Table{Columns: []printout.Column{
		{Head: l.T("archive.package"), Width: 10}, {Head: l.T("archive.codes"), Width: 11},
		{Head: l.T("archive.dossiers"), Width: 4, Align: printout.Right},
		{Head: l.T("archive.size"), Width: 5, Align: printout.Right},
	}}
	for _, p := range r.Packages {
		t.Rows = append(t.Rows, []string{p.Name, p.First + "\n" + p.Last, l.Number(int64(p.Dossiers)), l.Size(p.Bytes)})
	}
	return t
}

// Contents sums up what was handed over.
func Contents(l text.Lang, dossiers, packages int, bytes int64) string {
	return text.Address(l.N("archive.n_dossiers", dossiers), l.N("archive.n_packages", packages), l.Size(bytes))
}

// Gaps names the dossiers that lack a damaged paper, and those that are in no package.
func Gaps(l text.Lang, incomplete, leftOut []string) (out []string) {
	if len(incomplete) > 0 {
		out = append(out, l.T("archive.incomplete", strings.Join(incomplete, ", ")))
	}
	if len(leftOut) > 0 {
		out = append(out, l.T("archive.left_out", strings.Join(leftOut, ", ")))
	}
	return out
}
