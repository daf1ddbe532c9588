package ocr

import (
	"net/url"
	"slices"
	"strings"

	"motcua/node/document/ocr/extract"
	"motcua/node/web/pages/correction"
	"motcua/node/web/pages/payment"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// maxProposals bounds the proposals below one field.
const maxProposals = 3

// proposeForForm puts what the papers say below the fields in which a dossier's details are completed or corrected.
func (p *pages) proposeForForm(c *site.Request, s correction.FormSlot) error {
	read, err := p.pagesOf(s.Dossier)
	if err != nil || len(read) == 0 {
		return err
	}
	x := filler{c, s, read, peopleOf(c, s.Dossier)}
	asked := map[string]extract.Question{}
	if questions, err := site.CompileForm(c, s.Dossier.Procedure); err == nil {
		values := questions.Values(s.Dossier.Answers)
		if posted := formfield.Unprefixed(s.Typed, payment.FormPrefix); len(posted) > 0 {
			values = questions.Posted(posted)
		}
		for _, q := range questionsOf(questions, values) {
			asked[payment.FormPrefix+q.ID] = questionOf(q)
		}
	}
	for _, f := range s.Fields {
		if q, ok := asked[f.Name]; ok {
			x.answer(f, q)
		} else if name := strings.TrimPrefix(f.Name, "filer-"); name == "name" || name == "identity" {
			x.correct(f)
		}
	}
	if slices.ContainsFunc(s.Fields, func(f *ui.Field) bool { return f.Proposals != nil }) {
		s.Filling.Note = c.Lang.T("read.check")
	}
	return nil
}

// filler fills one form.
type filler struct {
	*site.Request
	correction.FormSlot
	read   []readPage
	people []extract.Person
}

// answer proposes for a question of the application form. A name or identity number that is typed already gets only
// proposals that confirm or correct it: the papers name other people too.
func (x filler) answer(f *ui.Field, q extract.Question) {
	if f.Value != "" && (q.Field == extract.Name || q.Field == extract.Identity) {
		x.correct(f)
	}
	for _, r := range x.read {
		for _, i := range r.Answers(q) {
			if f.Value == "" || r.Facts[i].Person == 0 || q.Role != 0 && r.RoleOf(i) == q.Role {
				x.add(f, r, i)
			}
		}
	}
}

// correct proposes the names and identity numbers that are a field's value, or that differ from just that value.
func (x filler) correct(f *ui.Field) {
	for _, r := range x.read {
		differences := extract.Compare(r.Summary, x.people)
		for i, fact := range r.Facts {
			differs := slices.Contains(differences, extract.Difference{Fact: i, Dossier: f.Value})
			if f.Value != "" && fact.Person != 0 && (differs || fact.Agrees(f.Value)) {
				x.add(f, r, i)
			}
		}
	}
}

func (x filler) add(f *ui.Field, r readPage, fact int) {
	if f.Proposals == nil {
		f.Proposals = &ui.Proposals{}
	}
	read := r.Facts[fact]
	read.Value = typed(read, x.people)
	p := ui.Proposal{Value: read.Value, Piece: r.pieceURL(x.Request, x.Dossier, fact), Source: r.source(x.Lang)}
	if !read.Agrees(f.Value) {
		if p.Take = (url.Values{f.Name: {p.Value}}).Encode(); f.Value != "" {
			p.Warning = x.Lang.T("read.differs_here")
		}
	}
	again := slices.ContainsFunc(f.Proposals.All, func(other ui.Proposal) bool { return other.Take == p.Take })
	if !again && len(f.Proposals.All) < maxProposals {
		f.Proposals.All = append(f.Proposals.All, p)
	}
}
