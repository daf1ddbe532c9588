package archivepack

import (
	"bytes"
	"cmp"
	_ "embed"
	"html/template"
	"slices"
	"sync"

	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/web/present"
	"motcua/node/web/ui"
)

// page is a page of a package: plain HTML in Vietnamese, with no script and no file beside it.
type page struct {
	Over, Title string
	Warnings    []string
	Sections    []section
	Links       []ui.Link
}

// section has facts or a table.
type section struct {
	Title string
	Rows  []ui.Row
	Heads []string
	Lines [][]ui.Cell
}

//go:embed page.html
var pageText string

var pageTemplate = sync.OnceValue(func() *template.Template { return template.Must(template.New("").Parse(pageText)) })

func (p page) html() ([]byte, error) {
	p.Sections = slices.DeleteFunc(p.Sections, func(s section) bool { return len(s.Rows)+len(s.Lines) == 0 })
	var b bytes.Buffer
	err := pageTemplate().Execute(&b, p)
	return b.Bytes(), err
}

func heads(l i18n.Lang, keys ...string) (out []string) {
	for _, k := range keys {
		out = append(out, l.T(k))
	}
	return out
}

func (j *packing) dossierPage(v query.Dossier, m Metadata) page {
	l, who := j.words.Lang, v.Applicant
	p := page{
		Over: m.Office.Name, Title: l.T("archive.dossier", m.Code),
		Sections: []section{
			{Rows: facts(l, v, m)},
			{Title: l.T("archive.applicant"), Rows: present.ApplicantRows(
				l, who.Name, who.Identity, who.Phone, who.Email, who.Address)},
			documentSection(l, m.Documents),
		},
		Links: []ui.Link{
			{Label: l.T("archive.link.index"), URL: "../index.html"},
			{Label: l.T("archive.link.metadata"), URL: "metadata.json"},
			{Label: l.T("archive.link.evidence"), URL: "evidence.motcua"},
		},
	}
	if m.lacks() {
		p.Warnings = []string{l.T("archive.lacks")}
	}
	for _, g := range present.FiledGroups(j.words, v) {
		p.Sections = append(p.Sections, section{Title: g.Title, Rows: g.Rows})
	}
	p.Sections = append(p.Sections, j.historySection(v), opinionSection(l, v.Exchanges), messageSection(l, v.Messages))
	return p
}

func facts(l i18n.Lang, v query.Dossier, m Metadata) []ui.Row {
	at := func(ms overview.Millis) string {
		if ms.IsZero() {
			return ""
		}
		return l.Time(ms.Time())
	}
	basis := m.Retention.Basis
	if m.Retention.Unconfirmed != "" {
		basis += "\n" + l.T("archive.unconfirmed")
	}
	if v.Certification() != "" {
		v.Decided, v.Returned = 0, 0 // both are only the time of the entry
	}

	return present.FilledRows(l,
		"archive.procedure", m.Procedure.Name+" ("+m.Procedure.Code+")", "archive.submission", m.Submission,
		"archive.submitted", at(v.Submitted), "archive.accepted", at(v.Accepted),
		"archive.due", at(overview.Millis(v.Due)*1000), "archive.decided", at(v.Decided), "archive.returned", at(v.Returned),
		"archive.outcome", m.Outcome, "label.reason", present.EndReason(l, v), "archive.closed", l.Day(m.Closed),
		"archive.retention", m.Retention.Words, "archive.basis", basis)
}

func documentSection(l i18n.Lang, all []document) section {
	s := section{Title: l.T("archive.documents"), Heads: heads(l, "archive.kind", "archive.file", "archive.size")}
	kinds := map[string]string{"paper": "archive.paper", "result": "archive.result", "message": "archive.message_file"}
	absent := map[string]string{absentDamaged: l.T("archive.damaged"), absentElsewhere: l.T("archive.elsewhere")}
	for _, d := range all {
		warning := cmp.Or(absent[d.Absent], d.Amended)
		s.Lines = append(s.Lines, []ui.Cell{
			{Text: l.T(kinds[d.Kind]), Small: d.Title},
			{Text: d.Name, URL: d.Path, Small: warning, SmallLate: warning != ""}, {Text: l.Size(d.Size), Code: true},
		})
	}
	return s
}

func (j *packing) historySection(v query.Dossier) section {
	l := j.words.Lang
	s := section{Title: l.T("archive.history"), Heads: heads(l, "archive.when", "archive.what", "archive.who")}
	for _, e := range present.History(j.words, v) {
		s.Lines = append(s.Lines, []ui.Cell{
			{Text: l.Time(e.At), Code: true}, {Text: e.Title, Small: e.Note}, {Text: e.By, Small: e.Where},
		})
	}
	return s
}

func opinionSection(l i18n.Lang, all []overview.Exchange) section {
	s := section{Title: l.T("archive.opinions"), Heads: heads(l, "archive.when", "archive.asked", "archive.answer")}
	for _, x := range all {
		answer := i18n.Address(present.VerdictWords(l, x.Opinion.Verdict), x.Opinion.Number)
		if answer == "" && x.Consents {
			answer = l.T("liaison.consents")
		}
		s.Lines = append(s.Lines, []ui.Cell{
			{Text: l.Time(x.Asked.Time()), Code: true}, {Text: cmp.Or(x.Body, x.Office.Name.VI), Small: x.Question},
			{Text: present.OrDash(answer), Small: x.Opinion.Text},
		})
	}
	return s
}

func messageSection(l i18n.Lang, all []overview.Message) section {
	s := section{Title: l.T("archive.messages"), Heads: heads(l, "archive.when", "archive.who", "archive.what")}
	for _, m := range all {
		var files []string
		for _, f := range m.Files {
			files = append(files, f.Name)
		}
		s.Lines = append(s.Lines, []ui.Cell{
			{Text: l.Time(m.At.Time()), Code: true}, {Text: m.Name},
			{Text: cmp.Or(m.Text, label.Act(l, m.Kind)), Small: i18n.Address(files...)},
		})
	}
	return s
}
