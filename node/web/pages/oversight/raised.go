package oversight

import (
	"cmp"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/oversight/complaint"
	"motcua/node/oversight/escalation"
	"motcua/node/oversight/escalation/stall"
	"motcua/node/oversight/escalation/urge"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/party"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// EscalationPages say what stands still. Officer, head, the office above and the applicant read the same words.
type EscalationPages struct {
	here  *env.Env
	made  *site.Downloads
	watch *escalation.Service
	lists *query.Lists
	urges urge.Service

	dossiers *desk.DossierPages
}

func (h *EscalationPages) office(c *site.Request, code string) string {
	return c.OfficeName(h.here.Ref(code, c.Date()))
}

func (h *EscalationPages) procedure(x stall.Case) directory.Procedure {
	p, _ := h.here.Catalogue.Procedure(x.Procedure, x.Version)
	return p
}

// what says what nobody has done.
func (h *EscalationPages) what(c *site.Request, x stall.Case) string {
	s := x.Stall
	who, due := cmp.Or(s.Body, h.office(c, s.Office)), c.Lang.Time(time.UnixMilli(s.Due[stall.Officer]))
	if s.Kind == stall.Unfinished {
		return c.Lang.T("raised.unfinished", who, c.In(overview.StepName(h.procedure(x), s.Step)), due)
	}
	if words, err := c.Lang.Message("raised."+string(s.Kind), who, due); err == nil {
		return words
	}
	return c.Lang.T("raised.unanswered", who, due) // a kind of a later version
}

// whom says who has heard of it. An office cannot know that of another's staff.
func (h *EscalationPages) whom(c *site.Request, x stall.Case) string {
	level := x.Level()
	at := c.Lang.Time(time.UnixMilli(x.Raised[max(level, stall.Officer)]))
	switch {
	case level == stall.Above:
		return c.Lang.T("raised.above", h.office(c, x.Above), at)
	case x.By != x.Stall.Office:
		return c.Lang.T("raised.noticed", h.office(c, x.By), at)
	case level == stall.Head:
		return c.Lang.T("raised.head", at)
	}
	return c.Lang.T("raised.officer", at)
}

func (h *EscalationPages) words(c *site.Request, all []stall.Case) (out []string) {
	for _, x := range all {
		out = append(out, h.what(c, x)+" "+h.whom(c, x))
	}
	return out
}

// forApplicant are the words for somebody who has proved the right to follow a dossier.
func (h *EscalationPages) forApplicant(
	c *site.Request, code string, s status.Summary, root, holder overview.Ref,
) []string {
	if s.Clock == status.Over || s.Phase.Asked() {
		return nil
	}
	return h.words(c, h.watch.Of(c.R.Context(), code, root.Code, holder.Code))
}

// OfComplaint are the words for somebody who has the code of a complaint.
func (h *EscalationPages) OfComplaint(c *site.Request, k complaint.Case) []string {
	if !k.Overdue(c.Now()) {
		return nil
	}
	return h.words(c, h.watch.Of(c.R.Context(), k.Reference(), directory.OfficeCode(k.Holder())))
}

// raisedName heads the line of a case. The reference of a complaint tells a reader nothing.
func raisedName(c *site.Request, x stall.Case) string {
	if x.Stall.Kind == stall.Unheeded {
		return c.Lang.T("complaint.title")
	}
	return x.Code
}

func (h *EscalationPages) counts(c *site.Request, a directory.Account) ([]ui.Count, error) {
	own, err := h.watch.To(a)
	below, errBelow := h.watch.FromBelow(a)
	return []ui.Count{
		{Label: c.Lang.T("raised.title"), URL: c.Base() + "/desk/raised", N: len(own), Alarm: true},
		{Label: c.Lang.T("raised.below"), URL: c.Base() + "/desk/raised#below", N: len(below), Alarm: true},
	}, cmp.Or(err, errBelow)
}

func (h *EscalationPages) list(c *site.Request, a directory.Account) error {
	own, err := h.watch.To(a)
	if err != nil {
		return err
	}
	below, err := h.watch.FromBelow(a)
	if err = cmp.Or(err, site.FitsWorkbook(c, max(len(own), len(below)))); err != nil {
		return err
	}
	own, pages := site.PagedOrWhole(c, "/desk/raised", "raised", own)
	first := h.ownSection(c, own, h.leads(a))
	first.Pages, first.Text = &pages, c.Lang.T("raised.lead")
	out := ui.Board{Heading: c.Lang.T("raised.title"), Sections: []ui.BoardSection{first}}
	n, err := h.lists.Counts(a, overdue)
	if err != nil {
		return err
	}
	if n[0] > 0 { // a dossier is overdue before it is raised, and is raised to its own officer first
		out.Tiles = []ui.Tile{{
			Figure: number(c.Lang, n[0]), Label: c.Lang.T("lead.overdue"), URL: officeListURL(c, "overdue"),
			Alarm: true,
		}}
	}
	if len(below) > 0 {
		out.Sections = append(out.Sections, h.belowSection(c, a, below))
	}
	urged, err := h.urgeSection(c, a)
	if err != nil {
		return err
	}
	if len(urged.Lines) > 0 {
		out.Sections = append(out.Sections, urged)
	}
	if which := c.Param("xlsx"); which != "below" && which != "urged" { // those lists have codes alone
		err = site.RecordWorkbook(c, h.made, own, func(x escalation.Raised) digest.Digest { return x.Row.Chain })
	}
	if err != nil {
		return err
	}
	return h.made.ShowOrExportBoard(c, out.Heading, out)
}

func (h *EscalationPages) ownSection(c *site.Request, all []escalation.Raised, leads bool) ui.BoardSection {
	s := ui.BoardSection{
		ID: "raised", Empty: c.Lang.T("raised.none"),
		Heads: ui.Heads(c.Lang, "work.col_applicant", "raised.what", "lead.officer"),
	}
	for _, x := range all {
		first := ui.Cell{Text: party.OfRow(*x.Row).String(), Small: x.Code, URL: raisedURL(c, x)}
		if x.Stall.Kind == stall.Unheeded {
			first.Text, first.Small, x.Holder = raisedName(c, x.Case), "", c.Lang.Role(directory.Signatory)
		}
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{
			first,
			{Text: h.what(c, x.Case), Small: h.whom(c, x.Case)}, {Text: cmp.Or(x.Holder, c.Lang.T("lead.nobody"))},
		}})
	}
	if leads {
		addUrging(c, &s, func(i int) stall.Case { return all[i].Case })
	}
	return s
}

// addUrging ends each line of a section with the link that urges its case.
func addUrging(c *site.Request, s *ui.BoardSection, caseOf func(line int) stall.Case) {
	if site.WantsWorkbook(c) {
		return
	}
	s.Heads = append(s.Heads, c.Lang.T("urge.do"))
	for i := range s.Lines {
		cell := ui.Cell{Text: "–"}
		if x := caseOf(i); x.Stall.Kind != stall.Unheeded {
			cell = ui.Cell{Text: c.Lang.T("urge.do"), URL: urgeURL(c, x.Code, x.Stall.Office)}
		}
		s.Lines[i].Cells = append(s.Lines[i].Cells, cell)
	}
}

// belowURL is the page of a dossier of an office below, "" unless this office has received it.
func (h *EscalationPages) belowURL(c *site.Request, a directory.Account, code string) string {
	row, err := lifecycle.View(h.here.Store, func(t *store.Tx) (store.Row, error) {
		return t.Rows().ByCode(code)
	})
	if err != nil || !row.Own() || !h.urges.Rights.SeesRow(a, row) {
		return ""
	}
	return c.Base() + "/desk/work/" + row.Chain.String()
}

// raisedURL is the page on which a case is dealt with.
func raisedURL(c *site.Request, x escalation.Raised) string {
	switch x.Stall.Kind {
	case stall.Unaccepted:
		return c.Base() + "/desk/submissions/" + x.Code
	case stall.Unheeded:
		return c.Base() + "/desk/complaints"
	}
	return c.DeskURL(x.Row.Chain)
}

func (h *EscalationPages) belowSection(c *site.Request, a directory.Account, all []stall.Case) ui.BoardSection {
	all, pages := site.PagedOrWhole(c, "/desk/raised", "below", all)
	s := ui.BoardSection{
		ID: "below", Title: c.Lang.T("raised.below"), Text: c.Lang.T("raised.below_lead"), Pages: &pages,
		Heads: ui.Heads(c.Lang, "col.code", "raised.what", "raised.phone", "lead.officer"),
	}

	var offices []string
	for _, x := range all {
		if !slices.Contains(offices, x.Stall.Office) {
			offices = append(offices, x.Stall.Office)
		}
	}
	officers := h.urges.Officers(c.R.Context(), offices)

	for _, x := range all {
		whom := h.whom(c, x)
		if x.By != x.Stall.Office {
			whom += " " + c.Lang.T("raised.by_other", h.office(c, x.By))
		}
		officer := "–"
		if name, known := officers[slices.Index(offices, x.Stall.Office)][x.Code]; known {
			officer = cmp.Or(name, c.Lang.T("lead.nobody"))
		}
		o, _ := h.here.Directory.Office(directory.OfficeCode(x.Stall.Office))
		s.Lines = append(s.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: raisedName(c, x), URL: h.belowURL(c, a, x.Code), Code: true, Small: c.In(h.procedure(x).Name)},
			{Text: h.what(c, x), Small: whom}, {Text: cmp.Or(o.Phone, "–")}, {Text: officer},
		}})
	}
	addUrging(c, &s, func(i int) stall.Case { return all[i] })
	return s
}
