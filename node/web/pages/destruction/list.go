package destruction

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/records/destruction"
	"motcua/node/records/destruction/certificate"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func (p *pages) lists(c *site.Request, a directory.Account) error {
	all, err := p.Lists(a)
	if err != nil {
		return err
	}
	shown, pager := site.Paged(c, listsPath, "lists", all)
	return c.Show(listsPage(c.Lang, shown, pager))
}

func stateTag(l i18n.Lang, list destruction.List) ui.Tag {
	tones := map[destruction.State]i18n.Tone{
		destruction.Proposed: i18n.Wait, destruction.Approved: i18n.Info, destruction.Destroying: i18n.Info,
		destruction.Destroyed: i18n.Good, destruction.CalledOff: i18n.Quiet,
	}
	return site.Tag(l, "records.state."+string(list.State()), tones[list.State()])
}

func listsPage(l i18n.Lang, all []destruction.List, pager ui.Pager) ui.Board {
	s := ui.BoardSection{
		ID: "lists", Empty: l.T("records.no_lists"), Pages: &pager,
		Links: []ui.Link{{URL: address(l, duePath), Label: l.T("records.make_list")}},
		Heads: ui.Heads(l,
			"records.col.list", "records.col.state", "records.dossiers", "records.col.entries", "records.proposer"),
	}
	for _, list := range all {
		status := list.Status()
		state := ui.Cell{Text: stateTag(l, list).Label}
		switch status.State {
		case destruction.Proposed:
			state.Small = l.T("records.approvals", len(list.Approvals))
		case destruction.Approved:
			state.Small = l.T("records.from", l.Date(status.From))
		case destruction.Destroyed:
			state.Small = l.Date(status.Ended)
		}
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: list.Number, URL: address(l, listPath(list.Number)), Code: true, Small: list.Decision}, state,
			{Text: count(l, status.Dossiers)}, {Text: count(l, status.Entries)},
			{Text: list.Proposer.Name, Small: l.Date(list.Proposer.Time())},
		}})
	}
	return ui.Board{Heading: l.T("records.title"), Terms: views(l, listsPath), Sections: []ui.BoardSection{s}}
}

// onList is middleware that reads the list which the address names.
func (p *pages) onList(
	serve func(*site.Request, directory.Account, destruction.List) error,
) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		list, err := p.List(a, c.R.PathValue("number"))
		if err != nil {
			return err
		}
		return serve(c, a, list)
	}
}

// ListPage is one list: what is on it, and how far it has come.
type ListPage struct {
	Number, Back, Answer string
	Tag                  ui.Tag
	Main                 ui.Link
	Links                []ui.Link
	Warnings             []string
	Parts                ui.Table
	Steps                []ui.Step
	PartsNote, StepsNote string
}

func (ListPage) PageFile() string               { return "records_list" }
func (p ListPage) PageTitle(l i18n.Lang) string { return l.T("records.list_numbered", p.Number) }

// Review is a list with how it stands today.
type Review struct {
	destruction.List
	held       map[destruction.Reason]int
	Unarchived int
	bar        string // why the reader cannot approve it
	clockOff   bool
	awaited    []string // the names of the offices whose answer it waits for
	erasure    erasure.Standing
	now        time.Time
}

func (p *pages) review(a directory.Account, list destruction.List) (r Review, err error) {
	r = Review{List: list, held: map[destruction.Reason]int{}, bar: p.Bar(a, list), clockOff: !p.Clock.MaySweep()}
	r.now = p.Now()
	for i := 0; list.Open() && i < len(list.Parts); i++ {
		lines, err := p.Lines(a, list, i)
		if err != nil {
			return r, err
		}
		for _, line := range lines {
			if r.held[line.Hold]++; line.Unarchived && line.Hold == "" {
				r.Unarchived++
			}
		}
	}
	r.erasure, err = p.Eraser.Standing()
	return r, err
}

func (p *pages) list(c *site.Request, a directory.Account, list destruction.List) error {
	r, err := p.review(a, list)
	if err != nil {
		return err
	}
	awaited, err := p.Awaited(list)
	if err != nil {
		return err
	}
	for _, office := range awaited {
		r.awaited = append(r.awaited, c.OfficeName(p.Ref(string(office), p.Today())))
	}
	return c.Show(r.page(c.Lang))
}

func (r Review) page(l i18n.Lang) ListPage {
	at := address(l, listPath(r.Number))
	link := func(path, key string) ui.Link { return ui.Link{URL: at + path, Label: l.T(key)} }
	page := ListPage{
		Number: r.Number, Back: address(l, listsPath), Tag: stateTag(l, r.List), Answer: r.answer(l),
		Warnings: r.Warnings(l), Parts: r.parts(l), Steps: r.steps(l),
	}
	switch {
	case r.Ended != 0:
		page.Main = link("/sheet", "records.print_certificate")
		page.Links = []ui.Link{link("/certificate", "records.get_certificate")}
		page.PartsNote, page.StepsNote = l.T("records.difference"), l.T("records.progress_note")
	case r.Open():
		page.Links = []ui.Link{link("/sheet", "records.print_list"), link("/call-off", "records.call_off")}
		if dossiers, _ := r.Count(true); dossiers > 0 {
			page.Links = slices.Insert(page.Links, 1, link("/take-out", "records.take_out"))
		}
	}
	if r.bar == "" {
		page.Main = link("/approve", "records.approve")
	} else if r.State() == destruction.Proposed {
		page.Answer += " " + l.T(r.bar)
	}
	return page
}

// amount words how many dossiers and entries there are.
func amount(l i18n.Lang, s destruction.ListStatus) string {
	dossiers, entries := l.N("records.n_dossiers", s.Dossiers), l.N("records.n_entries", s.Entries)
	switch {
	case s.Entries == 0:
		return dossiers
	case s.Dossiers == 0:
		return entries
	}
	return l.T("records.both", dossiers, entries)
}

func (r Review) answer(l i18n.Lang) string {
	s := r.Status()
	switch s.State {
	case destruction.Proposed:
		return l.T("records.answer.proposed", amount(l, s), len(r.Approvals))
	case destruction.Approved:
		return l.T("records.answer.approved", amount(l, s), l.Time(s.From))
	case destruction.Destroying:
		return l.T("records.answer.destroying")
	case destruction.Destroyed:
		return l.T("records.answer.destroyed", amount(l, s), l.Date(s.Ended))
	}
	return l.T("records.answer.called_off")
}

// Warnings are what the reader must know before deciding on the list.
func (r Review) Warnings(l i18n.Lang) (out []string) {
	if r.Ended != 0 && r.Silent > 0 {
		out = append(out, l.N("records.warn.silent", r.Silent))
	}
	if !r.Open() {
		return out
	}
	if len(r.Voided) > 0 && r.State() == destruction.Proposed {
		out = append(out, l.T("records.warn.restored"))
	}
	if len(r.awaited) > 0 {
		out = append(out, l.T("records.warn.awaited", strings.Join(r.awaited, ", ")))
	}
	if r.clockOff {
		out = append(out, l.T("records.warn.clock"))
	}
	if r.Unarchived > 0 {
		out = append(out, l.N("records.warn.unarchived", r.Unarchived))
	}
	if held := heldWords(l, r.held); held != "" {
		out = append(out, l.T("records.warn.held", held))
	}
	isUnconfirmed := func(p destruction.Part) bool { return p.Unconfirmed }
	if r.State() == destruction.Proposed && slices.ContainsFunc(r.Parts, isUnconfirmed) {
		out = append(out, l.T("records.warn.unconfirmed"))
	}
	return out
}

func partWords(p destruction.Part) certificate.Part {
	return certificate.Part{Title: p.Title, Book: string(p.Book), Years: p.Years, Days: p.Days}
}

func (r Review) parts(l i18n.Lang) ui.Table {
	t := ui.Table{
		Wrap: "div", Amounts: true,
		Heads: ui.Heads(l, "records.col.group", "records.col.year", "records.col.period", "records.col.listed"),
	}
	if r.Begun != 0 {
		t.Heads = append(t.Heads, l.T("records.state.destroyed"))
	}
	for i, p := range r.Parts {
		words := partWords(p)
		name, kept := ui.Cell{Text: words.Name(l), Small: p.Basis}, ui.Cell{Text: words.Period(l)}
		listed := ui.Cell{Text: count(l, p.Listed-p.Out)}
		if p.Book == "" {
			name.URL = address(l, partPath(r.Number, i))
		}
		if p.Unconfirmed {
			kept.Small = l.T("records.unconfirmed")
		}
		if p.Out > 0 {
			listed.Small = l.T("records.n_out", count(l, p.Out))
		}
		cells := []ui.Cell{name, {Text: strconv.Itoa(p.Year)}, kept, listed, {Text: count(l, p.Destroyed)}}
		t.Rows = append(t.Rows, ui.TableRow{Cells: cells[:len(t.Heads)]})
	}
	return t
}

func partPath(number string, part int) string {
	return listPath(number) + "/parts/" + strconv.Itoa(part+1)
}

// steps are the way of a list. The first that is not done is the one at hand.
func (r Review) steps(l i18n.Lang) (out []ui.Step) {
	add := func(key string, done bool, s ui.Step) {
		switch s.Title, s.State = l.T(key), ui.StepTodo; {
		case done:
			s.State = ui.StepDone
		case !slices.ContainsFunc(out, func(s ui.Step) bool { return s.State == ui.StepNow }):
			s.State = ui.StepNow
		}
		out = append(out, s)
	}
	add("records.step.proposed", true, ui.Step{By: r.Proposer.Name, At: r.Proposer.Time()})
	for i, key := range []string{"records.step.first", "records.step.second"} {
		if i < len(r.Approvals) {
			add(key, true, ui.Step{By: r.Approvals[i].By.Name, At: r.Approvals[i].By.Time()})
		} else if r.Open() {
			add(key, false, ui.Step{})
		}
	}
	if len(r.Approvals) > 0 {
		out[len(r.Approvals)].Note = r.Decision
	}
	if r.CalledOff.At != 0 {
		add("records.step.called_off", true, ui.Step{By: r.CalledOff.Name, At: r.CalledOff.Time(), Note: r.Why})
	} else {
		add("records.step.wait", r.Begun != 0, ui.Step{Due: r.From()})
	}
	if r.State() == destruction.CalledOff {
		return out
	}
	ended := r.Ended != 0
	if add("records.step.destroy", ended, ui.Step{At: env.Millis(r.Ended)}); !ended {
		return out
	}
	if _, office := custody.Split(r.Number); office != "" { // the further steps were those of another machine
		return out
	}
	add("records.step.erased", r.erasure.Erasing == 0, ui.Step{})
	if _, dossiers := r.Count(true); dossiers > 0 {
		add("records.step.published", r.erasure.Unpublished == 0, ui.Step{})
	}
	add("records.step.rewritten", r.erasure.Rewritten, ui.Step{})
	add("records.step.backed_up", r.erasure.BackedUp, ui.Step{})

	last := r.erasure.LastCopy
	if r.erasure.BackedUp && !last.After(r.now) {
		add("records.step.last_copy", true, ui.Step{At: last})
	} else {
		add("records.step.last_copy", false, ui.Step{Due: last})
	}
	return out
}
