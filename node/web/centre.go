package web

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	xlsx "motcua/directory/catalogue/sheet"
	plans "motcua/directory/reform/workbook"
	"motcua/directory/steward"
	"motcua/node/centre"
	"motcua/node/form"
	"motcua/node/internal/heavy"
	"motcua/node/page"
)

const provincePath = "/desk/province"

// centrePages are those of the province's own people. They offer what a role may do; the directory judges it.
type centrePages struct {
	centre  *centre.Centre
	offices OfficeTables
	made    *madeFiles
}

// stewardCall is a request of somebody with a role of the province.
type stewardCall struct {
	*call
	*centrePages
	ctx   context.Context
	who   directory.Account
	roles []directory.Role
	tool  steward.Tool
}

// openToStewards tells whether a page of the desk is for somebody without a role in the office.
func openToStewards(c *call) bool {
	open := []string{provincePath, "/desk/account", "/desk/confirm", clockPath}
	return slices.ContainsFunc(open, func(at string) bool { return strings.HasPrefix(pathOf(c), at) })
}

func (h *centrePages) admit(serve func(stewardCall) error) func(*call, directory.Account) error {
	return func(c *call, a directory.Account) error {
		if !c.steward || !a.SecondFactor() {
			return directory.Errorf("open page", directory.Denied, "it is for a steward with a second factor")
		}
		return serve(stewardCall{c, h, c.r.Context(), a, a.StewardRoles(c.here, c.date()), h.centre.As(a)})
	}
}

func (s stewardCall) url(path string) string     { return s.base() + provincePath + path }
func (s stewardCall) posted() bool               { return s.r.Method == http.MethodPost }
func (s stewardCall) has(r directory.Role) bool  { return slices.Contains(s.roles, r) }
func (s stewardCall) of(r directory.Role) string { return s.l.T("centre.of." + string(r)) }
func (s stewardCall) moment(ms int64) string     { return s.l.Time(time.UnixMilli(ms)) }

func (s stewardCall) link(key, path string) page.Link {
	return page.Link{URL: s.url(path), Label: s.l.T(key)}
}

func (s stewardCall) heads(keys ...string) (out []string) {
	for _, k := range keys {
		out = append(out, s.l.T(k))
	}
	return out
}

func (s stewardCall) officeName(code directory.OfficeCode) string {
	o, ok := s.offices.Office(code)
	if !ok {
		return string(code)
	}
	return s.in(o.NameOn(s.date())) + " (" + string(code) + ")"
}

func lineOfCells(cells ...page.BoardCell) page.BoardLine { return page.BoardLine{Cells: cells} }

// board shows a page, and at its foot the command that does the same.
func (s stewardCall) board(b page.Board, command string, faults []page.Problem) error {
	b.Form = page.Form{Once: newOnce(), Problems: faults}
	for i := range b.Sections {
		b.Sections[i].Fields = page.Beside(b.Sections[i].Fields, faults)
	}
	if command != "" {
		b.Sections = append(b.Sections, page.BoardSection{Notes: []string{s.l.T("centre.command", command)}})
	}
	return s.show(b)
}

func (s stewardCall) fault(field, key string, args ...any) error {
	return form.Wrong(field, key, args...)
}

// maxListed bounds the findings and the lines of history on one page.
const maxListed = 100

// faults words why a form was not taken. The form stays on the screen, whatever the reason.
func (s stewardCall) faults(err error) (out []page.Problem) {
	if out, err = fieldFaults(s.call, err); err == nil {
		return out
	}
	if all, ok := errors.AsType[centre.Findings](err); ok {
		for _, f := range all[:min(len(all), maxListed)] {
			out = append(out, page.Problem{Text: findingPlace(f) + ": " + f.Words(string(s.l))})
		}
		return out
	}
	if all, ok := errors.AsType[plans.Faults](err); ok {
		for _, f := range all {
			out = append(out, page.Problem{Text: centre.FaultWords(s.l, f)})
		}
		return out
	}
	words := s.l.T("centre.refused", err.Error())
	switch refusal, unread := errors.AsType[*xlsx.Refusal](err); {
	case unread:
		words = s.l.T("colleague.refused", refusal.Why.In(string(s.l)))
	case errors.Is(err, centre.ErrTooLarge):
		words = s.l.T("centre.too_large")
	case errors.Is(err, heavy.ErrBusy):
		words = s.l.T("fault.busy")
	case directory.CodeOf(err) == directory.NoLeader:
		words = s.l.T("centre.no_directory")
	}
	return []page.Problem{{Text: words}}
}

func provinceHome(s stewardCall) error {
	if slices.Equal(s.roles, []directory.Role{directory.Operator}) {
		return provinceHealth(s)
	}
	var all []directory.Proposal
	if err := s.tool.Get(s.ctx, "/proposals", &all); directory.CodeOf(err) == directory.NoLeader {
		b := page.Board{
			Heading: s.l.T("centre.title"), Answer: s.l.T("centre.no_directory"), Terms: provinceTabs(s, ""),
		}
		return s.board(b, "", nil)
	} else if err != nil {
		return err
	}
	drafts, err := s.centre.Drafts(s.ctx, s.who, all)
	if err != nil {
		return err
	}
	waiting := proposalTable(s, "centre.waiting", slices.DeleteFunc(all, func(p directory.Proposal) bool {
		return p.State != directory.ProposalWaits || !s.has(p.Role)
	}))
	b := page.Board{Heading: s.l.T("centre.title"), Terms: provinceTabs(s, ""), Sections: []page.BoardSection{waiting}}
	for _, role := range s.roles {
		if role != directory.Operator {
			b.Sections = append(b.Sections, draftTable(s, role, drafts))
		}
	}
	return s.board(b, "proposal list", nil)
}

func provinceTabs(s stewardCall, here string) (out []page.View) {
	tab := func(key, path string) {
		out = append(out, page.View{Label: s.l.T(key), URL: s.url(path), Here: path == here})
	}
	if s.roles[0] != directory.Operator {
		tab("centre.work", "")
	}
	if s.has(directory.Operator) {
		tab("centre.health", "/health")
	}
	if s.has(directory.Editor) {
		tab("builder.doubts_tab", "/forms")
	}
	if s.has(directory.Registrar) || s.has(directory.Operator) {
		tab("reform.title", "/reforms")
	}
	tab("centre.history", "/history")
	tab("centre.machines", "/machines")
	return out
}

func draftTable(s stewardCall, role directory.Role, drafts []centre.Head) page.BoardSection {
	out := page.BoardSection{
		Title: s.of(role), Heads: s.heads("centre.draft", "centre.saved"),
		Action: s.url("/begin/" + string(role)), Button: s.l.T("centre.begin", s.of(role)),
	}
	for _, d := range drafts {
		title := page.BoardCell{Text: cmp.Or(d.Title, s.l.T("centre.draft")), URL: s.url("/drafts/" + d.ID)}
		if d.Proposal != "" {
			title.Small = s.l.T("centre.state.returned")
		}
		if d.Role == role {
			out.Lines = append(out.Lines, lineOfCells(title, page.BoardCell{Text: s.moment(d.Saved)}))
		}
	}
	return out
}

func beginChange(s stewardCall) error {
	v, err := s.post()
	if err != nil {
		return err
	}
	role := directory.Role(s.r.PathValue("role"))
	if !s.has(role) || role == directory.Operator {
		return errNotFound
	}
	id, err := s.centre.Begin(s.ctx, s.who, role, v.Get("once"))
	if errors.Is(err, centre.ErrTooMany) {
		return &stop{http.StatusConflict, page.BrokenRule(s.l, s.l.T("centre.too_many"))}
	} else if err != nil {
		return err
	}
	return s.see(provincePath + "/drafts/" + id)
}

func signoffCell(s stewardCall, by directory.Signoff) page.BoardCell {
	if by.At == 0 {
		return page.BoardCell{}
	}
	return page.BoardCell{
		Text: cmp.Or(by.Name, s.l.T("centre.keeper")), Small: strings.TrimSpace(s.moment(by.At) + " " + by.Machine),
	}
}

func proposalTable(s stewardCall, title string, all []directory.Proposal) page.BoardSection {
	out := page.BoardSection{
		Title: s.l.T(title), Empty: s.l.T("centre.none"),
		Heads: s.heads("centre.what", "centre.f.decision", "centre.author", "centre.second"),
	}
	for _, p := range all {
		what := page.BoardCell{
			Text: s.of(p.Role) + ": " + p.Title, URL: s.url("/proposals/" + p.ID),
			Small: s.l.T("centre.state." + string(p.State)),
		}
		decree := page.BoardCell{Text: p.Terms.Decision, Small: s.from(p.Terms)}
		out.Lines = append(out.Lines, lineOfCells(what, decree, signoffCell(s, p.Author), signoffCell(s, p.Second)))
	}
	return out
}

func (s stewardCall) from(t directory.Terms) string {
	if t.From == "" {
		return s.l.T("centre.at_once")
	}
	return s.l.Day(t.From)
}

func provinceHistory(s stewardCall) error {
	h, err := centre.HistoryOf(s.ctx, s.tool)
	if err != nil {
		return err
	}
	n, _ := strconv.ParseUint(s.r.FormValue("skip"), 10, 24)
	skip, end := int(n), int(n)+maxListed
	proposals := h.Proposals[min(skip, len(h.Proposals)):min(end, len(h.Proposals))]
	journal := page.BoardSection{
		Title: s.l.T("centre.operations"), Empty: s.l.T("centre.none"), Heads: s.heads("centre.what", "centre.who"),
	}
	for _, o := range h.Operations[min(skip, len(h.Operations)):min(end, len(h.Operations))] {
		did, _ := s.l.Message("centre.did." + strconv.Itoa(int(o.Kind)))
		what := page.BoardCell{Text: cmp.Or(did, s.l.T("centre.did.account")), Small: o.About}
		journal.Lines = append(journal.Lines, lineOfCells(what, signoffCell(s, o.By)))
	}
	if end < max(len(h.Proposals), len(h.Operations)) {
		journal.More = s.link("centre.older", "/history?skip="+strconv.Itoa(end))
	}
	return s.board(page.Board{
		Heading: s.l.T("centre.history"), Terms: provinceTabs(s, "/history"),
		Sections: []page.BoardSection{proposalTable(s, "centre.proposals", proposals), journal},
	}, "province history", nil)
}

func openProposed(s stewardCall, id string) (c steward.Case, err error) {
	err = s.tool.Get(s.ctx, "/proposal?id="+url.QueryEscape(id), &c)
	return c, err
}

func decreeRows(s stewardCall, t directory.Terms) []page.Row {
	rows := []page.Row{
		{Label: s.l.T("centre.f.decision"), Value: t.Decision}, {Label: s.l.T("centre.f.from"), Value: s.from(t)},
	}
	if t.Note != "" {
		rows = append(rows, page.Row{Label: s.l.T("centre.f.note"), Value: t.Note})
	}
	return rows
}

func proposalFacts(s stewardCall, p directory.Proposal) (out page.BoardSection) {
	out.Rows = decreeRows(s, p.Terms)
	for i, label := range s.heads("centre.author", "centre.second") {
		if by := signoffCell(s, []directory.Signoff{p.Author, p.Second}[i]); by.Text != "" {
			out.Rows = append(out.Rows, page.Row{Label: label, Value: by.Text + ", " + by.Small})
		}
	}
	if p.Reason != "" {
		out.Rows = append(out.Rows, page.Row{Label: s.l.T("centre.f.reason"), Value: p.Reason})
	}
	if p.Until != "" && p.State == directory.ProposalWaits {
		out.Rows = append(out.Rows, page.Row{Label: s.l.T("centre.until"), Value: s.l.Day(p.Until)})
	}
	if p.Done > 0 && p.Done < p.Parts {
		out.Text = s.l.T("centre.partly", p.Done, p.Parts)
	}
	return out
}

func showProposed(s stewardCall, v url.Values, faults []page.Problem) error {
	c, err := openProposed(s, s.r.PathValue("id"))
	if err != nil {
		return err
	}
	r, err := centre.Examine(s.ctx, s.tool, c.Order, s.now())
	if err != nil {
		return err
	}
	at := "/proposals/" + c.ID
	s.path = provincePath + at
	b := page.Board{
		Over: s.of(c.Role), Heading: cmp.Or(c.Title, c.ID), Back: s.url(""),
		Answer:   s.l.T("centre.state." + string(c.State)),
		Sections: append([]page.BoardSection{proposalFacts(s, c.Proposal)}, reviewSections(s, at, c.Order, r)...),
	}
	if c.State == directory.ProposalWaits && s.has(c.Role) {
		approve := page.BoardSection{Title: s.l.T("centre.approve")}
		back := page.BoardSection{
			Action: s.url(at + "/return"), Button: s.l.T("centre.return"), Fields: s.fields("reason", v, nil),
		}
		switch {
		case c.Author.Account == s.who.ID:
			approve.Text, back.Button = s.l.T("centre.own"), s.l.T("centre.take_back")
		case c.Lapsed(s.date()):
			approve.Text = s.l.T("centre.lapsed")
		case !r.Sound():
			approve.Text = s.l.T("centre.unsound")
		default:
			approve.Text = s.l.T("centre.approve_text")
			approve.Action, approve.Button = s.url(at+"/approve"), approve.Title
		}
		back.Title = back.Button
		b.Sections = append(b.Sections, approve, back)
	}
	return s.board(b, "proposal show "+c.ID, faults)
}

func decideProposed(s stewardCall) error {
	v, err := s.post()
	if err != nil {
		return err
	}
	how, d := s.r.PathValue("how"), steward.Decision{ID: s.r.PathValue("id"), Reason: typed(v, "reason")}
	if how == "return" {
		err = checkFilled(s, s.fields("reason", v, nil))
	} else if how != "approve" {
		return errNotFound
	}
	if err == nil {
		err = s.tool.Post(s.ctx, "/proposal/"+how, d, nil)
	}
	if err != nil {
		return showProposed(s, v, s.faults(err))
	}
	return s.see(provincePath + "/proposals/" + d.ID)
}
