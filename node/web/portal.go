package web

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/directory/reform"
	"motcua/node/calendar"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/text"
)

// portalPages let anyone find a procedure and read about it.
type portalPages struct {
	catalogue  *catalogue
	offices    OfficeTables
	drafts     *office.Drafts
	days       func() (*calendar.Calendar, error)
	finished   finishedPages
	gate       *gate
	lookup     *lookup
	procedures ProcedureTables
	heirs      func() reform.Map

	slots *searchSlots
}

// homeServices and searchPage bound the lists of procedures.
const (
	homeServices = 8
	searchPage   = 20
)

func (h *portalPages) home(c *call) error {
	h.gate.greet(c)
	ix := h.catalogue.at(c.date())
	inCharge := func(p directory.Procedure) bool { return h.drafts.InCharge(p, c.here) }
	p := page.Home{Common: h.services(c, ix.some(inCharge, homeServices)), Fields: ix.subjects(c)}
	for _, e := range ix.Guides.Events {
		p.Events = append(p.Events, page.LifeEvent{ID: e.ID, Name: c.in(e.Name)})
	}
	c.finished = &h.finished
	return c.show(p)
}

func (h *portalPages) search(c *call) error {
	h.gate.greet(c)
	q := c.r.URL.Query()
	query, field := typed(q, "q"), q.Get("field")
	from, _ := strconv.Atoi(q.Get("from"))
	ix := h.catalogue.at(c.date())
	if !slices.ContainsFunc(ix.Procedures, func(p directory.Procedure) bool { return p.Field == field }) {
		field = ""
	}
	found := ix.search(query, field)
	hits := found.Procedures
	if from < 0 || from >= len(hits) {
		from = 0
	}
	to := min(from+searchPage, len(hits))
	p := page.Search{Query: query, Hits: h.services(c, hits[from:to]), Total: len(hits)}
	p.Problems = searchFaults(c.l, query)
	p.Near, p.Matters, p.Events = found.Near, matterList(c, found.Matters), ix.events(c, found.Events)
	p.Browse, p.Narrowed = ix.subjects(c), field != ""
	for _, f := range p.Browse {
		p.Fields = append(p.Fields, page.Option{Value: f.ID, Label: f.Name, Chosen: f.ID == field})
	}
	if to < len(hits) {
		p.More = c.base() + "/search?" + url.Values{"q": {query}, "field": {field}, "from": {strconv.Itoa(to)}}.Encode()
	}
	return c.show(p)
}

// current is the procedure of the address, as it is in force today.
func (h *portalPages) current(c *call) (directory.Procedure, error) {
	p, ok := h.procedures.Current(c.r.PathValue("code"), c.date())
	if !ok {
		return p, errNotFound
	}
	return p, nil
}

func (h *portalPages) procedure(c *call) error {
	h.gate.greet(c)
	p, err := h.current(c)
	w, ends := h.procedures.Withdrawal(p.Code)
	if err != nil {
		if p, w, ends = h.procedures.Last(c.r.PathValue("code"), c.date()); !ends {
			return err
		}
	}
	out := page.Procedure{
		Back: cameFrom(c, "/search", "/life/"),
		Code: p.Code, Name: c.in(p.Name), Where: h.decides(c, p), Limit: p.Limit, Today: h.ifToday(c, p.Limit),
		Who:        subjectWords(c.l, p.Subjects),
		Conditions: c.in(p.Conditions), Result: c.in(p.Result), Legal: p.LegalBasis, Version: p.Version,
		Decision: p.Decision, From: p.Valid.From,
		Papers: paperList(c, p.Requirements),
	}
	if ends {
		out.Ends, out.Ended, out.EndedBy, out.EndNote = w.From, w.Covers(p, c.date()), w.Decision, c.in(w.Note)
	}
	if out.Ended {
		out.Today = nil
	}
	for _, f := range h.catalogue.at(c.date()).Fields {
		if f.ID == p.Field {
			out.Field = c.in(f.Name)
		}
	}
	byRule := false
	for _, f := range p.Fees {
		out.Fees = append(out.Fees, page.Fee{Name: c.in(f.Name), Note: c.in(f.Note), Amount: f.Amount, ByRule: f.ByRule})
		out.Total += f.Amount
		out.Each = feeUnit(c.l, f)
		byRule = byRule || f.ByRule
	}
	if byRule || len(p.Fees) > 1 { // alternatives or a rule: no sum to promise
		out.Total = 0
	}
	if err := h.slots.procedure.fill(c, procedureSlot{p, &out}); err != nil {
		return err
	}
	for _, s := range p.Route {
		out.Route = append(out.Route, page.RouteStep{Name: c.in(s.Name), Where: h.place(c, p, s), Budget: int(s.Budget)})
	}
	c.finished = &h.finished
	return c.show(out)
}

// place says where a step is done, before it is known which office accepts the dossier.
func (h *portalPages) place(c *call, p directory.Procedure, s directory.Step) string {
	if s.Elsewhere() {
		p.Level, p.Office = s.Level, s.Office
		return h.decides(c, p)
	}
	return c.l.T("procedure.root")
}

func subjectWords(l text.Lang, ids []string) string {
	var names []string
	for _, id := range ids {
		switch id {
		case "citizen", "business", "organisation":
			names = append(names, l.T("subject."+id))
		}
	}
	return text.Address(names...)
}

func paperList(c *call, rs []directory.Requirement) (out []page.Paper) {
	for _, r := range rs {
		out = append(out, page.Paper{
			Name: c.in(r.Name), Count: copiesWords(c.l, r), Note: c.in(r.Note), Optional: r.Optional,
		})
	}
	return out
}

// copiesWords says how many originals and copies are wanted.
func copiesWords(l text.Lang, r directory.Requirement) string {
	var parts []string
	if r.Originals > 0 {
		parts = append(parts, l.N("paper.originals", int(r.Originals)))
	}
	if r.Copies > 0 {
		parts = append(parts, l.N("paper.copies", int(r.Copies)))
	}
	if len(parts) == 0 {
		return l.T("paper.any")
	}
	return text.Address(parts...)
}

// ifToday is the due date of a dossier accepted now, nil where it cannot be told.
func (h *portalPages) ifToday(c *call, m directory.Limit) *page.Due {
	k, err := h.days()
	if err != nil {
		return nil
	}
	due, x, err := k.Due(c.now().Truncate(time.Minute), m)
	if err != nil {
		return nil
	}
	return c.due(due, c.l.Explain(x), false)
}

// explainDue says how a due date came about; nothing where it came about otherwise: the calendar has changed since,
// or it is that of a request and x the whole dossier's.
func explainDue(l text.Lang, due time.Time, x calendar.Explanation) []string {
	if x.Due.IsZero() || x.Due.Unix() != due.Unix() { // a due date is recorded in whole seconds
		return nil
	}
	return l.Explain(x)
}

// dueIn is the date that counts in a state, without its explanation.
func dueIn(c *call, s dossier.Status, at time.Time) *page.Due {
	d := c.due(at, nil, !ended(s) && s != dossier.StatusSupplement)
	if d != nil && s == dossier.StatusSupplement {
		d.Label = c.l.T("ask.until")
	}
	return d
}

// ended tells whether a due date no longer runs.
func ended(s dossier.Status) bool {
	return s.Ended() || s == dossier.StatusDone
}

// gone tells whether nobody works on a dossier any more.
func gone(s dossier.Status) bool { return s.Ended() }

// inCharge lists the offices that may be handed a procedure and have a node to send it to. This one comes first, or
// its successors.
func (h *portalPages) inCharge(c *call, p directory.Procedure) (out []directory.Office) {
	for _, o := range h.offices.Offices(c.date()) {
		n, ok := h.offices.Node(o.Code)
		if (ok && n.Revoked == 0 || o.Code == c.here) && h.drafts.InCharge(p, o.Code) {
			out = append(out, o)
		}
	}
	fold.Sort(out, func(o directory.Office) string { return o.NameOn(c.date()).VI })
	here := directory.Standing(c.here, c.date(), h.offices.Office)
	slices.SortStableFunc(out, func(a, b directory.Office) int {
		return cmp.Compare(rank(!slices.Contains(here, a.Code)), rank(!slices.Contains(here, b.Code)))
	})
	return out
}
