package ocr

import (
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/document/ocr/extract"
	"motcua/node/dossier/form"
	"motcua/node/dossier/overview"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/scan"
	"motcua/node/web/site"
)

// readPage is a page of a dossier's paper that has facts.
type readPage struct {
	extract.Summary
	file   overview.File
	number int // from 0
}

// pagesOf lists those pages. It leaves out a scan that was struck out a moment ago.
func (p *pages) pagesOf(v query.Dossier) (out []readPage, err error) {
	files, err := p.texts.Files(rootOf(v))
	for _, f := range files {
		at := slices.IndexFunc(v.Papers, func(paper overview.File) bool { return paper.Blob == f.Blob })
		for i, s := range f.Pages {
			if at >= 0 && len(s.Facts) > 0 {
				out = append(out, readPage{s, v.Papers[at], i})
			}
		}
	}
	return out, err
}

func rootOf(v query.Dossier) digest.Digest {
	if v.IsChild {
		return v.Root
	}
	return v.Chain
}

func (r readPage) source(l i18n.Lang) string { return l.T("read.source", r.file.Name, r.number+1) }

func (r readPage) pieceURL(c *site.Request, v query.Dossier, fact int) string {
	return fmt.Sprintf("%s/desk/view/%s/%s/pieces/%d?page=%d", c.Base(), v.Chain, r.file.Blob, fact, r.number+1)
}

func pageURL(c *site.Request, chain, file digest.Digest, page int) string {
	return fmt.Sprintf("%s/desk/view/%s?file=%s&page=%d", c.Base(), chain, file, page+1)
}

// typed is a fact as people type it. A name that the dossier has keeps the dossier's spelling.
func typed(f extract.Fact, people []extract.Person) string {
	if f.Field == extract.Date {
		return directory.Date(f.Value).Time().Format("02/01/2006")
	}
	for _, p := range people {
		if f.Field == extract.Name && f.Agrees(p.Name) {
			return p.Name
		}
	}
	return f.Value
}

// peopleOf are the applicant, the filer, and those whom the form names. A number goes with the name before it.
func peopleOf(c *site.Request, v query.Dossier) []extract.Person {
	d := v.Details()
	out := []extract.Person{{Name: d.Applicant.Name, Identity: d.Applicant.Identity}}
	out = append(out, extract.Person{Name: d.Filer.Name, Identity: d.Filer.Identity}, extract.Person{})
	questions, err := site.CompileForm(c, v.Procedure)
	if err != nil {
		return out
	}
	values := questions.Values(v.Answers)
	for _, q := range questionsOf(questions, values) {
		switch last := &out[len(out)-1]; questionOf(q).Field {
		case extract.Name:
			out = append(out, extract.Person{Name: values[q.ID]})
		case extract.Identity:
			if last.Identity != "" {
				out = append(out, extract.Person{Identity: values[q.ID]})
			} else {
				last.Identity = values[q.ID]
			}
		}
	}
	return out
}

// questionsOf lists the questions of a form, with those in the rows of its tables.
func questionsOf(f *form.Form, values map[string]string) (out []form.Field) {
	var add func([]form.Field)
	add = func(parts []form.Field) {
		for _, q := range parts {
			switch {
			case q.MaxRows > 0:
				for row := range q.RowsIn(values) {
					add(q.Row(row + 1))
				}
			case len(q.Parts) > 0:
				add(q.Parts)
			case q.Kind == form.Text || q.Kind == form.Date:
				out = append(out, q)
			}
		}
	}
	add(f.Parts())
	return out
}

func questionOf(q form.Field) extract.Question { return extract.QuestionOf(q.Within.VI, q.Label.VI) }

// warningFor says how a fact differs from the dossier, "" if it does not.
func warningFor(l i18n.Lang, s extract.Summary, fact int, people []extract.Person) string {
	for _, d := range extract.Compare(s, people) {
		if d.Fact == fact {
			return differenceWords(l, d)
		}
	}
	return ""
}

func differenceWords(l i18n.Lang, d extract.Difference) string {
	if d.Dossier == "" {
		return l.T("read.nobody")
	}
	return l.T("read.differs", d.Dossier)
}

// Difference is a value on a paper that is not as the dossier has it.
type Difference struct{ Value, Words, Piece, Source, URL string }

// maxDifferences bounds what a dossier's page shows.
const maxDifferences = 20

// addDifferences gives a dossier's page a tab, if its papers differ from it.
func (p *pages) addDifferences(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	v := s.Dossier
	read, err := p.pagesOf(v)
	if err != nil { // the dossier is shown without them
		c.Log.Error("the text layer of a dossier is not read", "chain", v.Chain.Short(), "err", err)
	}
	if len(read) == 0 {
		return nil
	}
	var all []Difference
	people := peopleOf(c, v)
	for _, r := range read {
		for _, d := range r.differences(people) {
			all = append(all, Difference{
				Value: r.Facts[d.Fact].Value, Words: differenceWords(c.Lang, d), Piece: r.pieceURL(c, v, d.Fact),
				Source: r.source(c.Lang), URL: pageURL(c, v.Chain, r.file.Blob, r.number),
			})
		}
	}
	if len(all) > 0 {
		s.Page.Tabs = append(s.Page.Tabs, differencesTab(c.Lang, all[:min(len(all), maxDifferences)]))
	}
	return nil
}

func differencesTab(l i18n.Lang, all []Difference) desk.Tab {
	return desk.Tab{
		ID: "differences", Label: l.T("read.tab"), Alarm: true, Template: "read-differences", Data: all,
	}
}

// differences compares a page with the people of its dossier, and with the number in the record of its scan. That the
// paper is somebody else's is no news if the officer has recorded whose it is.
func (r readPage) differences(people []extract.Person) []extract.Difference {
	out, record := extract.Compare(r.Summary, people), r.file.Scan
	out = slices.DeleteFunc(out, func(d extract.Difference) bool {
		return d.Dossier == "" && (!r.Begins || record != nil && r.Facts[d.Fact].Agrees(record.Owner))
	})
	if i := r.Find(extract.Number); i >= 0 && r.number == 0 && record != nil && record.Number != "" {
		serial, _, _ := strings.Cut(r.Facts[i].Value, "/")
		if !r.Facts[i].Agrees(record.Number) && record.Number != serial {
			out = append(out, extract.Difference{Fact: i, Dossier: record.Number})
		}
	}
	return out
}

// addText adds the words of a page below its picture in the viewer, which has recorded the look.
func (p *pages) addText(_ *site.Request, s scan.ViewerSlot) (err error) {
	s.Page.Text, err = p.texts.Text(rootOf(s.Dossier), s.File, s.Number)
	return err
}

func (p *pages) filePiece(c *site.Request, a directory.Account) error {
	chain, file, err := desk.FileOfPath(c)
	if err != nil {
		return err
	}
	if _, err := p.desk.Attachment(c.R.Context(), a, chain, file); err != nil {
		return err
	}
	_, root, err := p.desk.Ledger.FilesOf(chain)
	if err != nil {
		return err
	}
	jpeg, err := p.texts.Piece(root, file, scan.DrawingOf(c).Page, factOf(c))
	if err != nil {
		return err
	}
	return showPiece(c, jpeg)
}
