package archivepack

import (
	"bytes"
	"encoding/csv"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/dossier/evidence"
	"motcua/node/records/archive"
	"motcua/node/web/present"
	"motcua/node/web/ui"
)

// Entry is a dossier in the index.
type Entry struct {
	folder, code, applicant, outcome string
	procedure                        named
	accepted, closed                 directory.Date
	retention                        term
	documents                        int
	lacks                            bool
}

// EntryOf is the line of the index for the dossier in a folder.
func EntryOf(folder string, m Metadata) Entry {
	e := Entry{
		folder: folder, code: m.Code, applicant: m.Applicant.Name, outcome: m.Outcome, procedure: m.Procedure,
		closed: m.Closed, retention: m.Retention, lacks: m.lacks(),
	}
	if !m.Accepted.IsZero() {
		e.accepted = directory.DateOf(m.Accepted)
	}
	for _, d := range m.Documents {
		e.documents += present.OneIf(d.Absent == "")
	}
	return e
}

// room bounds the bytes of an entry in both indexes. An escaped character takes up to five in HTML and two in CSV.
func (e Entry) room() int64 { return 512 + 7*int64(len(strings.Join(e.cells(), ""))) }

func (e Entry) note() string {
	if e.lacks {
		return i18n.VI.T("archive.lacks_short")
	}
	return ""
}

func (e Entry) cells() []string {
	return []string{
		e.code, e.procedure.Code, e.procedure.Name, e.applicant, string(e.accepted), string(e.closed), e.outcome,
		e.retention.Words, e.retention.Class, strconv.Itoa(e.documents), e.folder, e.note(),
	}
}

// IndexCSV is the index as RFC 4180 has it. The byte order mark tells a spreadsheet that it is UTF-8.
func IndexCSV(all []Entry) []byte {
	rows := [][]string{heads(i18n.VI, "archive.code", "archive.procedure_code", "archive.procedure", "archive.applicant",
		"archive.accepted", "archive.closed", "archive.outcome", "archive.retention", "archive.class",
		"archive.document_count", "archive.folder", "archive.note")}
	for _, e := range all {
		rows = append(rows, e.cells())
	}
	return append([]byte(input.ByteOrderMark), csvOf(rows...)...)
}

func csvOf(rows ...[]string) []byte {
	var b bytes.Buffer
	w := csv.NewWriter(&b)
	w.UseCRLF = true
	for _, cells := range rows {
		for i, c := range cells {
			if strings.IndexAny(c, "=+-@\t\r") == 0 { // a spreadsheet would take it for a formula
				cells[i] = "'" + c
			}
		}
		w.Write(cells)
	}
	w.Flush()
	return b.Bytes()
}

func (j *packing) indexPage(giver string) page {
	l := i18n.VI
	list := section{Title: l.T("archive.dossiers"), Heads: heads(l, "archive.code", "archive.procedure",
		"archive.applicant", "archive.closed", "archive.retention", "archive.document_count")}
	for _, e := range j.index {
		list.Lines = append(list.Lines, []ui.Cell{
			{Text: e.code, URL: e.folder + "/index.html", Code: true, Small: e.note(), SmallLate: e.lacks},
			{Text: e.procedure.Name, Small: e.outcome}, {Text: e.applicant}, {Text: l.Day(e.closed), Code: true},
			{Text: e.retention.Words}, {Text: strconv.Itoa(e.documents)},
		})
	}
	return page{
		Over: giver, Title: l.T("archive.index", j.out.Name),
		Sections: []section{{Rows: present.FilledRows(l,
			"archive.contents", l.T("archive.of_year", strconv.Itoa(j.handOver.Year)),
			"archive.recipient", j.handOver.Recipient, "archive.packed", l.Day(j.Office.Today()),
			"archive.dossiers", l.Number(int64(len(j.index))))}, list},
		Links: []ui.Link{
			{Label: l.T("archive.link.csv"), URL: "index.csv"}, {Label: l.T("archive.link.readme"), URL: "README.txt"},
		},
	}
}

// coverPage leads to the packages of a hand-over.
func coverPage(r evidence.ArchiveRecord) page {
	l := i18n.VI
	dossiers, size, incomplete := r.Totals()
	list := section{
		Title: l.T("archive.packages"),
		Heads: heads(l, "archive.package", "archive.codes", "archive.dossiers", "archive.size"),
	}
	for _, p := range r.Packages {
		list.Lines = append(list.Lines, []ui.Cell{
			{Text: p.Name, URL: p.Name + "/data/index.html"}, {Text: p.First + " – " + p.Last},
			{Text: l.Number(int64(p.Dossiers))}, {Text: l.Size(p.Bytes)},
		})
	}
	return page{
		Over: r.OfficeName, Title: l.T("archive.of_year", strconv.Itoa(r.Year)),
		Warnings: archive.Gaps(l, incomplete, r.LeftOut),
		Sections: []section{{Rows: present.FilledRows(l, "archive.number", r.Number, "archive.recipient", r.Recipient,
			"archive.signed", l.Time(r.Signed), "archive.contents", archive.Contents(l, dossiers, len(r.Packages), size),
		)}, list},
		Links: []ui.Link{
			{Label: l.T("archive.link.sheet"), URL: "record.pdf"}, {Label: l.T("archive.link.record"), URL: "record.json"},
		},
	}
}

// readme explains a package to somebody who has nothing else.
func readme() []byte {
	return []byte(i18n.VI.T("archive.readme") + "\n\n" + i18n.EN.T("archive.readme") + "\n")
}
