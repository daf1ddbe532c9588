package web

import (
	"cmp"
	"encoding/json"
	"io"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	xlsx "motcua/directory/catalogue/sheet"
	"motcua/directory/tariff"
	"motcua/node/centre"
	"motcua/node/page"
)

// draftCall is a request about a steward's draft.
type draftCall struct {
	stewardCall
	draft    *centre.Draft
	at       string // its path below provincePath
	returned directory.Proposal
}

// withDraft opens the draft of the address. While a second person has it, it leads to the proposal.
func withDraft(serve func(draftCall) error) func(stewardCall) error {
	return func(s stewardCall) error {
		draft, err := s.centre.Open(s.who, s.r.PathValue("id"))
		if err != nil {
			return err
		}
		d := draftCall{stewardCall: s, draft: draft, at: "/drafts/" + draft.ID}
		if draft.Proposal != "" {
			c, err := openProposed(s, draft.Proposal)
			if err != nil && directory.CodeOf(err) != directory.NotFound { // the directory may be from a backup
				return err
			}
			if d.returned = c.Proposal; err == nil && c.State != directory.ProposalReturned {
				return s.see(provincePath + "/proposals/" + c.ID)
			}
		}
		return serve(d)
	}
}

// draftForm is a page whose last section is a form that changes the draft.
type draftForm struct {
	page.Board
	title, button, command string
	names                  string // see stewardCall.fields
	values                 url.Values
	lists                  optionLists
	// exact is set where the form means something else once another tab has changed the draft.
	exact bool
	// apply changes the draft, and returns the path below it to go on to.
	apply func(url.Values) (string, error)
}

// action is the address of this page with the revision that it shows.
func (d draftCall) action() string {
	return d.r.URL.EscapedPath() + "?seen=" + strconv.Itoa(d.draft.Revision)
}

func (d draftCall) outdated() bool {
	return d.r.URL.Query().Get("seen") != strconv.Itoa(d.draft.Revision)
}

func (d draftCall) ask(f draftForm) (err error) {
	if d.posted() {
		if f.values, err = d.post(); err != nil {
			return err
		}
		if d.draft.Once == f.values.Get("once") {
			return d.see(provincePath + d.at)
		}
		if f.exact && d.outdated() {
			return centre.ErrChanged
		}
		var next string
		if next, err = takeChange(d, f); err == nil {
			return d.see(provincePath + d.at + next)
		}
	}
	f.Over, f.Back = cmp.Or(f.Over, d.of(d.draft.Role)), cmp.Or(f.Back, d.url(d.at))
	f.Sections = append(f.Sections, page.BoardSection{
		Title: f.title, Action: d.action(), Button: cmp.Or(f.button, d.l.T("centre.save")),
		Fields: d.fields(f.names, f.values, f.lists),
	})
	return d.board(f.Board, f.command, d.faults(err))
}

func takeChange(d draftCall, f draftForm) (next string, err error) {
	if err := checkFilled(d.stewardCall, d.fields(f.names, f.values, f.lists)); err != nil {
		return "", err
	}
	if next, err = f.apply(f.values); err != nil {
		return "", err
	}
	d.draft.Once = f.values.Get("once")
	return next, d.centre.Save(d.ctx, d.who, d.draft)
}

func commandOfChange(d draftCall) string {
	if r := d.draft.Reform; r != nil {
		return "reform " + string(r.Act)
	}
	return map[directory.Role]string{
		directory.Editor: "catalogue diff | publish", directory.Registrar: "office --help",
		directory.CalendarKeeper: "calendar preview | publish",
	}[d.draft.Role]
}

func showChange(d draftCall) error {
	p, err := d.draft.Prepare(d.ctx, d.tool, d.now())
	if err != nil {
		return err
	}
	t := d.draft.Terms
	f := draftForm{
		title: d.l.T("centre.terms"), button: d.l.T("centre.to_check"), command: commandOfChange(d),
		apply: func(v url.Values) (string, error) { return setDecree(d, v) },
		names: "decision note?", values: url.Values{"decision": {t.Decision}, "note": {t.Note}},
	}
	if t.From != "" && d.draft.Reform == nil {
		f.names, f.values["from"] = "decision from note?", []string{d.l.Day(t.From)}
	}
	f.Board = page.Board{
		Heading: d.l.T("centre.draft"), Back: d.url(""), Links: []page.Link{d.link("centre.drop", d.at+"/drop")},
		Sections: append([]page.BoardSection{changeContents(d)},
			reviewSections(d.stewardCall, d.at, p.Order, p.Review)...),
	}
	if r := d.returned; r.ID != "" {
		f.Answer = d.l.T("centre.returned_by", signoffCell(d.stewardCall, r.Second).Text, r.Reason)
	}
	if p.Order.Empty() {
		f.Over, f.Sections[0].Text = d.of(d.draft.Role), d.l.T("centre.no_change")
		return d.board(f.Board, f.command, nil)
	}
	return d.ask(f)
}

func setDecree(d draftCall, v url.Values) (string, error) {
	t := directory.Terms{Decision: typed(v, "decision"), Note: multiline(v, "note"), From: checkedDate(v, "from")}
	if d.draft.Role == directory.Editor && t.From < d.date() {
		return "", d.fault("from", "centre.past")
	}
	d.draft.Terms = t
	note := page.Field{Name: "note", Label: d.l.T("centre.f.note"), Value: t.Note, Optional: true}
	note.MaxBytes = directory.MaxNote
	return "/check", checkFilled(d.stewardCall, []page.Field{note})
}

// changeContents lists what the draft holds, and what can be added.
func changeContents(d draftCall) page.BoardSection {
	out := page.BoardSection{Title: d.l.T("centre.what"), Heads: d.heads("centre.what", "centre.do")}
	if mayReform(d) {
		if out.Links = reformLinks(d); d.draft.Reform != nil {
			return out
		}
	}
	item := func(code, name, act, link string) {
		remove := page.BoardCell{Text: d.l.T("centre.remove"), URL: d.url(d.at + "/remove/" + url.PathEscape(code))}
		what := page.BoardCell{Text: name, URL: link, Small: d.l.T("centre.act." + act)}
		out.Lines = append(out.Lines, lineOfCells(what, remove))
	}
	for _, e := range d.draft.Catalogue.Entries {
		item(e.Code, e.Code+" "+d.in(e.Name), "entry", d.url(d.at+"/procedures/"+e.Code))
	}
	for _, code := range d.draft.Ended {
		item(code, code, "withdraw", "")
	}
	for _, a := range d.draft.Annexes {
		item(a.Name, annexName(d.stewardCall, a.Name), "annex", "")
	}
	for _, o := range d.draft.Offices.Offices {
		item(string(o.Office), d.officeName(o.Office), string(o.Kind), "")
	}
	for _, l := range d.draft.Offices.Levels {
		item(string(l.Level.ID), string(l.Level.ID), "level_"+string(l.Kind), "")
	}
	for _, a := range draftActs(d.draft.Role) {
		out.Links = append(out.Links, d.link("centre.act."+a.name, d.at+"/add/"+a.name))
	}
	if d.draft.Role == directory.Editor {
		out.Links = append(out.Links, d.link("centre.act.new", d.at+"/procedures/"+newItem+"/procedures/0"),
			d.link("centre.act.file", d.at+"/file"))
	}
	return out
}

// checkChange shows the draft as the second person will see it, and proposes it.
func checkChange(d draftCall) error {
	p, err := d.draft.Prepare(d.ctx, d.tool, d.now())
	if err != nil {
		return err
	}
	if p.Order.Empty() || d.draft.Terms.Decision == "" {
		return d.see(provincePath + d.at)
	}
	send := page.BoardSection{Title: d.l.T("centre.propose"), Text: d.l.T("centre.unsound")}
	if p.Sound() {
		send.Text, send.Action, send.Button = d.l.T("centre.propose_text"), d.action(), send.Title
	}
	if p.Doubtful() {
		send.Fields = d.fields("looked", nil, nil)
	}
	if d.posted() && p.Sound() {
		if err = proposeChange(d, p); err == nil {
			return d.see(provincePath + "/proposals/" + d.draft.Proposal)
		}
	}
	return d.board(page.Board{
		Over: d.of(d.draft.Role), Heading: d.l.T("centre.to_check"), Back: d.url(d.at),
		Sections: slices.Concat([]page.BoardSection{{Rows: decreeRows(d.stewardCall, p.Order.Terms)}},
			reviewSections(d.stewardCall, d.at, p.Order, p.Review), []page.BoardSection{send}),
	}, commandOfChange(d), d.faults(err))
}

func proposeChange(d draftCall, p centre.Prepared) error {
	switch v, err := d.post(); {
	case err != nil:
		return err
	case d.outdated():
		return d.fault("", "centre.changed")
	case p.Doubtful() && !v.Has("looked"):
		return d.fault("looked", "centre.look_first")
	}
	return d.centre.Propose(d.ctx, d.who, d.draft, p.Order)
}

func removeFromChange(d draftCall) error {
	item := d.r.PathValue("item")
	return d.ask(draftForm{
		Board: page.Board{Heading: d.l.T("centre.remove") + ": " + item}, button: d.l.T("centre.remove"),
		apply: func(url.Values) (string, error) { d.draft.Remove(item); return "", nil },
	})
}

func dropChange(d draftCall) error {
	if !d.posted() {
		drop := d.l.T("centre.drop")
		return d.ask(draftForm{Board: page.Board{Heading: drop, Answer: d.draft.Title}, button: drop})
	}
	if _, err := d.post(); err != nil {
		return err
	}
	if err := d.centre.Drop(d.ctx, d.who, d.draft.ID); err != nil {
		return err
	}
	return d.see(provincePath)
}

// maxCatalogueUpload bounds a file for a draft, in bytes.
const maxCatalogueUpload = 8 << 20

func fileForChange(d draftCall) (err error) {
	if d.posted() {
		if err = takeCatalogueFile(d); err == nil {
			return d.see(provincePath + d.at)
		}
		d.drain()
	}
	current := page.BoardSection{
		Title: d.l.T("centre.download"), Links: []page.Link{d.link("centre.workbook", "/export")},
	}
	for _, k := range centre.AnnexKinds() {
		current.Links = append(current.Links,
			page.Link{Label: annexName(d.stewardCall, k.Name), URL: d.url("/export?annex=" + k.Name)})
	}
	control := d.fields(fileControl, nil, nil)
	control[0].Kind = page.FileField
	return d.board(page.Board{
		Over: d.of(d.draft.Role), Heading: d.l.T("centre.act.file"), Back: d.url(d.at),
		Sections: []page.BoardSection{{Action: d.action(), Button: d.l.T("centre.save"), Fields: control}, current},
	}, "catalogue export | import | lint", d.faults(err))
}

func uploadedFile(d draftCall) (name string, _ []byte, _ error) {
	_, f, err := d.upload()
	if err != nil || f == nil {
		return "", nil, cmp.Or(err, d.fault(fileControl, "centre.missing", d.l.T("centre.f.file")))
	}
	b, err := io.ReadAll(io.LimitReader(f.Body, maxCatalogueUpload+1))
	if err != nil || len(b) > maxCatalogueUpload {
		return "", nil, cmp.Or(err, centre.ErrTooLarge)
	}
	return f.Name, b, nil
}

func takeCatalogueFile(d draftCall) error {
	name, b, err := uploadedFile(d)
	if err != nil {
		return err
	}
	before := d.draft.Items()
	t, err := tablesInForce(d.stewardCall)
	if err == nil {
		err = inPool(d.call, func() error { return d.draft.AddFile(name, b, t) })
	}
	if err != nil {
		return err
	}
	if len(before) > 0 && slices.Equal(before, d.draft.Items()) { // an empty draft says so on its own page
		return d.fault(fileControl, "centre.nothing_new")
	}
	return d.centre.Save(d.ctx, d.who, d.draft)
}

func tablesInForce(s stewardCall) (editing.Tables, error) {
	t, _, err := centre.Tables(s.ctx, s.tool, s.date())
	return t, err
}

func annexName(s stewardCall, name string) string {
	words, _ := s.l.Message("centre.annex." + name)
	return cmp.Or(words, name)
}

// exportInForce sends the procedures or an annex as they are in force, to be edited and brought back.
func exportInForce(s stewardCall) error {
	t, err := tablesInForce(s)
	if err != nil {
		return err
	}
	var b []byte
	name := s.r.FormValue("annex")
	file, mediaType := cmp.Or(name, "danh-muc")+".xlsx", workbook
	switch kind, unknown := centre.AnnexKindOf(name); {
	case name == "":
		var c editing.Catalogue
		marks := t.OpenMarks()
		for _, p := range t.Current(t.On) {
			c.Entries = append(c.Entries, editing.Entry{Procedure: p, Check: marks.Of(p)})
		}
		b, err = xlsx.WriteXLSX(editing.WriteBook(c, t), t, s.heads("centre.of.editor", "centre.download"))
	case unknown != nil:
		return errNotFound
	case name == tariff.Annex:
		b, err = xlsx.WriteTariffs(kind.BodyOn(t, t.On))
	default:
		file, mediaType = name+".json", "application/json"
		b, err = json.MarshalIndent(directory.Annex{Name: name, Body: kind.BodyOn(t, t.On)}, "", "  ")
	}
	if err != nil {
		return err
	}
	return s.made.send(s.call, file, mediaType, b)
}
