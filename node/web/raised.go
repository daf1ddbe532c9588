package web

import (
	"cmp"
	"time"

	"motcua/directory"
	"motcua/node/complaint"
	"motcua/node/dossier"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/stall"
	"motcua/node/watch"
)

// raisedPages say what stands still. Officer, head, the office above and the applicant read the same words.
type raisedPages struct {
	here  *premises.Premises
	made  *madeFiles
	watch *watch.Watch
}

func (h *raisedPages) office(c *call, code string) string { return c.name(h.here.Ref(code, c.date())) }

func (h *raisedPages) procedure(x stall.Case) directory.Procedure {
	p, _ := h.here.Catalogue.Procedure(x.Procedure, x.Version)
	return p
}

// what says what nobody has done.
func (h *raisedPages) what(c *call, x stall.Case) string {
	s := x.Stall
	who, due := cmp.Or(s.Body, h.office(c, s.Office)), c.l.Time(time.UnixMilli(s.Due[stall.Officer]))
	if s.Kind == stall.Unfinished {
		return c.l.T("raised.unfinished", who, c.in(sheet.StepName(h.procedure(x), s.Step)), due)
	}
	if words, err := c.l.Message("raised."+string(s.Kind), who, due); err == nil {
		return words
	}
	return c.l.T("raised.unanswered", who, due) // a kind of a later version
}

// whom says who has heard of it. An office cannot know that of another's staff.
func (h *raisedPages) whom(c *call, x stall.Case) string {
	level := x.Level()
	at := c.l.Time(time.UnixMilli(x.Raised[max(level, stall.Officer)]))
	switch {
	case level == stall.Above:
		return c.l.T("raised.above", h.office(c, x.Above), at)
	case x.By != x.Stall.Office:
		return c.l.T("raised.noticed", h.office(c, x.By), at)
	case level == stall.Head:
		return c.l.T("raised.head", at)
	}
	return c.l.T("raised.officer", at)
}

func (h *raisedPages) words(c *call, all []stall.Case) (out []string) {
	for _, x := range all {
		out = append(out, h.what(c, x)+" "+h.whom(c, x))
	}
	return out
}

// atDesk are the words on a dossier's page at the desk, which waits for no other office.
func (h *raisedPages) atDesk(c *call, code string) []string { return h.words(c, h.watch.Here(code)) }

// forApplicant are the words for somebody who has proved the right to follow a dossier.
func (h *raisedPages) forApplicant(c *call, code string, s dossier.Status, root, holder sheet.Ref) []string {
	if s.Ended() || s == dossier.StatusDone || s == dossier.StatusSupplement {
		return nil
	}
	return h.words(c, h.watch.Of(c.r.Context(), code, root.Code, holder.Code))
}

// ofComplaint are the words for somebody who has the code of a complaint.
func (h *raisedPages) ofComplaint(c *call, k complaint.Case) []string {
	if !k.Overdue(c.now()) {
		return nil
	}
	return h.words(c, h.watch.Of(c.r.Context(), k.Reference(), directory.OfficeCode(k.Holder())))
}

// raisedName heads the line of a case. The reference of a complaint tells a reader nothing.
func raisedName(c *call, x stall.Case) string {
	if x.Stall.Kind == stall.Unheeded {
		return c.l.T("complaint.title")
	}
	return x.Code
}

func (h *raisedPages) counts(c *call, a directory.Account) ([]page.Count, error) {
	own, err := h.watch.To(a)
	below, errBelow := h.watch.FromBelow(a)
	return []page.Count{
		{Label: c.l.T("raised.title"), URL: c.base() + "/desk/raised", N: len(own), Alarm: true},
		{Label: c.l.T("raised.below"), URL: c.base() + "/desk/raised#below", N: len(below), Alarm: true},
	}, cmp.Or(err, errBelow)
}

func (h *raisedPages) list(c *call, a directory.Account) error {
	own, err := h.watch.To(a)
	if err != nil {
		return err
	}
	below, err := h.watch.FromBelow(a)
	if err = cmp.Or(err, fitsWorkbook(c, max(len(own), len(below)))); err != nil {
		return err
	}
	own, pages := pagedOrWhole(c, "/desk/raised", "raised", own)
	first := h.ownSection(c, own)
	first.Pages, first.Text = &pages, c.l.T("raised.lead")
	out := page.Board{Heading: c.l.T("raised.title"), Back: c.base() + "/desk", Sections: []page.BoardSection{first}}
	if len(below) > 0 {
		out.Sections = append(out.Sections, h.belowSection(c, below))
	}
	return h.made.showOrExportBoard(c, out.Heading, out)
}

func (h *raisedPages) ownSection(c *call, all []watch.Raised) page.BoardSection {
	s := page.BoardSection{
		ID: "raised", Empty: c.l.T("raised.none"),
		Heads: []string{c.l.T("col.code"), c.l.T("raised.what"), c.l.T("lead.officer")},
	}
	for _, x := range all {
		at := "/desk/dossiers/" + x.Row.Chain.String()
		switch x.Stall.Kind {
		case stall.Unaccepted:
			at = "/desk/submissions/" + x.Code
		case stall.Unheeded:
			at, x.Holder = "/desk/complaints", c.l.Role(directory.Signatory)
		}
		s.Lines = append(s.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: raisedName(c, x.Case), Code: true, URL: c.base() + at, Small: x.Row.Applicant},
			{Text: h.what(c, x.Case), Small: h.whom(c, x.Case)}, {Text: cmp.Or(x.Holder, c.l.T("lead.nobody"))},
		}})
	}
	return s
}

func (h *raisedPages) belowSection(c *call, all []stall.Case) page.BoardSection {
	all, pages := pagedOrWhole(c, "/desk/raised", "below", all)
	s := page.BoardSection{
		ID: "below", Title: c.l.T("raised.below"), Text: c.l.T("raised.below_lead"), Pages: &pages,
		Heads: []string{c.l.T("col.code"), c.l.T("raised.what"), c.l.T("raised.phone")},
	}
	for _, x := range all {
		whom := h.whom(c, x)
		if x.By != x.Stall.Office {
			whom += " " + c.l.T("raised.by_other", h.office(c, x.By))
		}
		o, _ := h.here.Directory.Office(directory.OfficeCode(x.Stall.Office))
		s.Lines = append(s.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: raisedName(c, x), Code: true, Small: c.in(h.procedure(x).Name)},
			{Text: h.what(c, x), Small: whom}, {Text: cmp.Or(o.Phone, "–")},
		}})
	}
	return s
}
