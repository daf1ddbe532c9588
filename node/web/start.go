package web

import (
	"cmp"
	"net/http"
	"strings"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/premises"
)

// startPages let a citizen choose an office and begin a draft.
type startPages struct {
	drafts      *office.Drafts
	lookup      *lookup
	offices     OfficeTables
	portalPages *portalPages
	repeats     *repeats
	slots       *portalSlots
}

// hasDetails tells whether this node has the account's details, which a submission must carry. A session of another
// node alone does not: then the person signs in here once more.
func hasDetails(who premises.Citizen) bool { return who.Identity != "" }

func (h *startPages) start(c *call, who premises.Citizen) error {
	if !hasDetails(who) {
		return c.askWho("/sign-in")
	}
	return h.showStart(c, who, "", nil)
}

func (h *startPages) showStart(c *call, who premises.Citizen, whom string, faults []page.Problem) error {
	p, err := h.portalPages.current(c)
	if err != nil {
		return err
	}
	q := c.r.URL.Query()
	query, place := typed(q, "q"), q.Get("place")
	all := h.portalPages.inCharge(c, p)
	out := page.Start{
		Form: page.Form{Once: newOnce(), Problems: faults}, Procedure: h.portalPages.service(c, p), Query: query,
		Place: place,
	}
	if err := h.slots.start.fill(c, startSlot{who, p, whom, &out}); err != nil {
		return err
	}
	out.Places = h.places(c, all, place)
	found := h.narrow(c, all, query, place)
	out.More = max(0, len(found)-maxOffices)
	out.Offices = page.Field{Name: "office", Label: c.l.T("start.choose"), Kind: page.RadioField}
	here := directory.Standing(c.here, c.date(), h.offices.Office)
	for _, o := range found[:min(len(found), maxOffices)] {
		hint := ""
		if up, ok := h.offices.Office(o.ParentOn(c.date())); ok && len(out.Places) > 1 {
			hint = c.in(cmp.Or(up.PlaceOn(c.date()), up.NameOn(c.date())))
		}
		chosen := len(found) == 1 || len(here) == 1 && o.Code == here[0]
		out.Offices.Options = append(out.Offices.Options, page.Option{
			Value: string(o.Code), Label: c.in(o.NameOn(c.date())), Hint: hint, Chosen: chosen,
		})
	}
	out.Offices = out.Offices.With(faults)
	return c.show(out)
}

// places are the areas above the offices, to narrow the list by; none where there is only one.
func (h *startPages) places(c *call, all []directory.Office, chosen string) (out []page.Option) {
	seen := map[directory.OfficeCode]bool{}
	for _, o := range all {
		up, ok := h.offices.Office(o.ParentOn(c.date()))
		if !ok || seen[up.Code] {
			continue
		}
		seen[up.Code] = true
		name := cmp.Or(up.PlaceOn(c.date()), up.NameOn(c.date()))
		out = append(out, page.Option{Value: string(up.Code), Label: c.in(name), Chosen: string(up.Code) == chosen})
	}
	if len(out) < 2 && chosen == "" {
		return nil
	}
	fold.Sort(out, func(o page.Option) string { return o.Label })
	return out
}

// narrow keeps the offices below a place whose name has the words.
func (h *startPages) narrow(c *call, all []directory.Office, query, place string) (out []directory.Office) {
	want, typed := fold.Name(query), fold.Fold(query)
	for _, o := range all {
		if place != "" && string(o.ParentOn(c.date())) != place {
			continue
		}
		if want == "" || strings.Contains(h.names(o, fold.Name), want) ||
			strings.Contains(h.names(o, fold.Fold), typed) {
			out = append(out, o)
		}
	}
	return out
}

// names are all that an office may be looked for by, folded: its names, old ones too, and those of the offices it has
// taken over.
func (h *startPages) names(o directory.Office, folded func(string) string) string {
	var names strings.Builder
	for _, o := range append([]directory.Office{o}, h.offices.Formerly(o.Code)...) {
		names.WriteString(folded(o.Place.VI + " " + o.Place.EN))
		for _, n := range o.Names {
			names.WriteString(" " + folded(n.Text.VI+" "+n.Text.EN) + " " + folded(n.Place.VI+" "+n.Place.EN))
		}
		names.WriteString(" ")
	}
	return names.String()
}

func (h *startPages) startDo(c *call, who premises.Citizen) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	if !hasDetails(who) {
		return c.askWho("/sign-in")
	}
	code := directory.OfficeCode(v.Get("office"))
	if code == "" || code.Validate() != nil {
		return h.showStart(c, who, v.Get("for"), []page.Problem{{Field: "office", Text: c.l.T("fault.office")}})
	}
	if o, ok := h.offices.Office(code); ok && !h.lookup.enrolled(c, code) {
		return &stop{http.StatusConflict, page.Absent(c.l, c.in(o.NameOn(c.date())))}
	}
	p, err := h.portalPages.current(c)
	if err != nil {
		return err
	}
	b := &beginning{owner: who, procedure: p, whom: v.Get("for")}
	if err := h.slots.begin.fill(c, b); err != nil {
		return err
	}
	if b.faults != nil {
		return h.showStart(c, who, b.whom, b.faults)
	}
	key := "start/" + string(who.ID) + "/" + v.Get("once") + "/" + b.whom
	id, err := h.repeats.once(c.r.Context(), key, func() (string, error) {
		id, err := h.drafts.Start(c.r.Context(), b.owner, p.Code, code)
		if err == nil && b.then != nil {
			err = b.then(id)
		}
		return id, err
	})
	if err != nil {
		return err
	}
	return c.see("/drafts/" + id + b.firstStep)
}
