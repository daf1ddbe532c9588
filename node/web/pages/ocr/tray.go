package ocr

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/document/ocr/extract"
	"motcua/node/dossier/documentkind"
	"motcua/node/store/blob"
	"motcua/node/web/pages/scan"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// stack is a tray whose pages are read.
type stack struct {
	*site.Request
	scan.TraySlot
	read   []extract.Summary // of the first pages
	people []extract.Person
	kinds  *documentkind.Book
}

// proposeForScan proposes the particulars of the first paper that is ticked, and the papers of a stack.
func (p *pages) proposeForScan(c *site.Request, s scan.TraySlot) error {
	if !p.texts.On() {
		return nil
	}
	x := stack{c, s, p.texts.InTray(s.Tray, s.Pages), peopleOf(c, s.Dossier), p.kinds.Book()}
	s.Page.Filling = &ui.Filling{}
	fields := map[string]*ui.Field{}
	for _, some := range [][]ui.Field{s.Page.Fields, s.Page.More} {
		for i := range some {
			some[i].Proposals, fields[some[i].Name] = &ui.Proposals{}, &some[i]
		}
	}
	papers := extract.Split(x.read)
	at := slices.IndexFunc(papers, func(v extract.Paper) bool {
		return slices.ContainsFunc(s.Page.Pages[v.First:v.End], func(p scan.ScanPage) bool { return p.Chosen })
	})
	var all url.Values
	if at >= 0 {
		all = x.propose(papers[at], fields)
	}
	switch out := s.Page.Filling; {
	case len(x.read) < len(s.Pages):
		out.Note = c.Lang.T("read.under_way", len(x.read), len(s.Pages))
	case len(papers) > 1:
		out.Note = c.Lang.T("read.stack", len(papers))
		for _, v := range papers {
			out.Buttons = append(out.Buttons, x.choice(v))
		}
	case len(all) > 0:
		out.Note = c.Lang.T("read.check")
		out.Buttons = []ui.Option{{Value: all.Encode(), Label: c.Lang.T("read.take_all")}}
	case at >= 0 && len(x.answers(papers[at])) == 0:
		out.Note = c.Lang.T("read.nothing")
	}
	return nil
}

// answer is a fact of a tray's page, as a value for a field.
type answer struct {
	field, value, label string
	page, fact          int
	with                url.Values // what is taken along
}

// answers are the values that a paper has for the fields. Of several people, the one whom it is about comes first.
func (x stack) answers(v extract.Paper) (out []answer) {
	first := x.read[v.First]
	for name, field := range map[string]extract.Field{
		"title": extract.Kind, "number": extract.Number, "date": extract.Date, "issuer": extract.Issuer,
	} {
		if i := first.Find(field); i >= 0 {
			value := typed(first.Facts[i], nil)
			out = append(out, answer{field: name, value: value, label: value, page: v.First, fact: i})
		}
	}
	if r := requirementFor(x.kinds, first.Value(extract.Kind), x.Dossier); r.ID != "" {
		out = append(out, answer{
			field: "paper", value: r.ID, label: x.In(r.Name), page: v.First, fact: first.Find(extract.Kind),
		})
	}
	page := v.First
	for page+1 < v.End && x.read[page].Find(extract.Name) < 0 {
		page++
	}
	s := x.read[page]
	for i, f := range s.Facts {
		value := typed(f, x.people)
		a := answer{field: "owner_id", value: value, label: value, page: page, fact: i}
		if f.Field == extract.Name {
			a.field, a.with = "owner", url.Values{"owner_id": {x.identityOf(s, i)}}
		}
		if f.Person != 0 && f.Role != extract.Other {
			out = append(out, a)
		}
	}
	return out
}

// identityOf is the number that goes with a name: the paper's, or else the applicant's if it is the applicant's name.
func (x stack) identityOf(s extract.Summary, name int) string {
	if i := s.Partner(name); i >= 0 {
		return s.Facts[i].Value
	}
	if who := x.Dossier.Applicant; s.Facts[name].Agrees(who.Name) {
		return who.Identity
	}
	return ""
}

// requirementFor is the requirement that a kind of paper answers best, the zero one for none.
func requirementFor(kinds *documentkind.Book, kind string, v query.Dossier) (found directory.Requirement) {
	best := documentkind.None
	for _, r := range v.Procedure.Requirements {
		if fit := kinds.Name(r.Name.VI).Fit(kinds.Name(kind), true); kind != "" && fit > best {
			found, best = r, fit
		}
	}
	return found
}

// propose puts the answers of a paper below their fields. It returns what taking the first for each field would
// change.
func (x stack) propose(v extract.Paper, fields map[string]*ui.Field) url.Values {
	answers := x.answers(v)
	for _, a := range answers {
		f, s, page := fields[a.field], x.read[a.page], x.Pages[a.page]
		p := ui.Proposal{
			Value: a.label, Source: x.Lang.T("scan.page", strconv.Itoa(a.page+1)),
			Piece:   fmt.Sprintf("%s/%s/pieces/%d?turn=%d", x.Page.Action, page.ID, a.fact, page.Turns),
			Warning: warningFor(x.Lang, s, a.fact, x.people),
		}
		if valueOf(f) != a.value {
			p.Take = firstOfEach([]answer{a}).Encode()
		}
		f.Proposals.All = append(f.Proposals.All, p)
		x.Page.MoreOpen = x.Page.MoreOpen || a.field == "owner_id"
	}
	all := firstOfEach(answers)
	for name := range all {
		if valueOf(fields[name]) == all.Get(name) {
			all.Del(name)
		}
	}
	return all
}

func valueOf(f *ui.Field) string {
	if i := ui.ChosenAt(f.Options); i >= 0 {
		return f.Options[i].Value
	}
	return f.Value
}

func firstOfEach(answers []answer) url.Values {
	out := url.Values{}
	for _, a := range answers {
		if !out.Has(a.field) {
			out.Set(a.field, a.value)
			for name := range a.with {
				out.Set(name, a.with.Get(name))
			}
		}
	}
	return out
}

// choice is the button that ticks the pages of one paper, and fills in its particulars in the place of another's.
func (x stack) choice(v extract.Paper) ui.Option {
	values, who, ticked := firstOfEach(x.answers(v)), x.Dossier.Applicant, true
	for name, otherwise := range map[string]string{
		"paper": "", "title": "", "number": "", "date": "", "issuer": "", "until": "", "kind_code": "",
		"owner": who.Name, "owner_id": who.Identity,
	} {
		if !values.Has(name) {
			values.Set(name, otherwise)
		}
	}
	for i, p := range x.Page.Pages {
		belongs := v.First <= i && i < v.End
		if values.Set("page-"+p.ID, ""); belongs {
			values.Set("page-"+p.ID, "true")
		}
		ticked = ticked && p.Chosen == belongs
	}
	where := x.Lang.T("scan.page", strconv.Itoa(v.End))
	if v.End-v.First > 1 {
		where = x.Lang.T("read.pages", v.First+1, v.End)
	}
	name := cmp.Or(x.read[v.First].Value(extract.Kind), x.Lang.T("read.unknown_kind"))
	return ui.Option{Value: values.Encode(), Label: where + ": " + name, Chosen: ticked}
}

func (p *pages) trayPiece(c *site.Request, a directory.Account) error {
	chain, _ := c.PathDigest("chain")
	tray, err := p.trays.Open(a, chain)
	if err != nil {
		return err
	}
	return showPiece(c, p.texts.TrayPiece(tray, c.R.PathValue("page"), scan.DrawingOf(c).Turns, factOf(c)))
}

func factOf(c *site.Request) int {
	n, err := strconv.Atoi(c.R.PathValue("fact"))
	if err != nil {
		return -1
	}
	return n
}

func showPiece(c *site.Request, jpeg []byte) error {
	if jpeg == nil {
		return site.ErrNotFound
	}
	return scan.ShowBytes(c, blob.JPEG, jpeg)
}
