package portal

import (
	"net/http"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/casework/inbox"
	"motcua/node/office"
	"motcua/node/store/env"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// StartPages let a citizen choose an office and begin a draft.
type StartPages struct {
	drafts      *office.Drafts
	draftPages  *draftPages
	Offices     site.OfficeTables
	portalPages *catalogue.ProcedurePages
	slots       *Slots
}

// Begin names the button that begins a draft. In the address of a draft, it shows the first open question in the place
// of the list of tasks.
const Begin = "begin"

// hasDetails tells whether this node has the account's details, which a submission must carry. A session of another
// node alone does not: then the person signs in here once more.
func hasDetails(who env.Citizen) bool { return who.Identity != "" }

func (h *StartPages) start(c *site.Request, who env.Citizen) error {
	if !hasDetails(who) {
		return c.SendToSignIn("/sign-in")
	}
	return h.showStart(c, who, "", nil)
}

func (h *StartPages) showStart(c *site.Request, who env.Citizen, whom string, faults []ui.Problem) error {
	p, err := h.portalPages.Offered(c)
	if err != nil {
		return err
	}
	drafts, err := h.drafts.List(c.R.Context(), who)
	if err != nil {
		return err
	}

	out := h.officeChoice(c, p, faults)
	out.Begun = begunOf(c, drafts, p.Code)
	if err := h.slots.Start.Fill(c, StartSlot{who, p, whom, &out}); err != nil {
		return err
	}
	return c.Show(out)
}

// officeChoice offers the offices in charge that the filter of the address leaves.
func (h *StartPages) officeChoice(c *site.Request, p directory.Procedure, faults []ui.Problem) Start {
	q := c.R.URL.Query()
	query, place := site.Typed(q, "q"), q.Get("place")
	all := h.portalPages.InCharge(c, p)
	out := Start{
		Form: site.NewForm(faults...), Procedure: h.portalPages.Service(c, p), Query: query,
		Place: place,
	}
	out.Places = h.places(c, all, place)
	found := h.Narrow(c, all, query, place)
	out.Only = len(all) == 1 && len(found) == 1 && !slices.ContainsFunc(faults, isOfOffice)
	out.More = max(0, len(found)-maxOffices)
	out.Offices = ui.Field{Name: "office", Label: c.Lang.T("start.choose"), Kind: ui.RadioField}
	here := directory.Standing(c.Here, c.Date(), h.Offices.Office)
	for _, o := range found[:min(len(found), maxOffices)] {
		hint := ""
		if up, ok := h.Offices.Office(o.ParentOn(c.Date())); ok && len(out.Places) > 1 {
			hint = c.PlaceOf(up)
		}
		chosen := len(found) == 1 || len(here) == 1 && o.Code == here[0]
		out.Offices.Options = append(out.Offices.Options, ui.Option{
			Value: string(o.Code), Label: c.NameOf(o), Hint: hint, Chosen: chosen,
		})
	}
	out.Offices = out.Offices.With(faults)
	return out
}

func isOfOffice(p ui.Problem) bool { return p.Field == "office" }

// places are the areas above the offices, to narrow the list by; none where there is only one.
func (h *StartPages) places(c *site.Request, all []directory.Office, chosen string) (out []ui.Option) {
	seen := map[directory.OfficeCode]bool{}
	for _, o := range all {
		up, ok := h.Offices.Office(o.ParentOn(c.Date()))
		if !ok || seen[up.Code] {
			continue
		}
		seen[up.Code] = true
		out = append(out, ui.Option{Value: string(up.Code), Label: c.PlaceOf(up), Chosen: string(up.Code) == chosen})
	}
	if len(out) < 2 && chosen == "" {
		return nil
	}
	normalize.Sort(out, func(o ui.Option) string { return o.Label })
	return out
}

// Narrow keeps the offices below a place whose name has the words.
func (h *StartPages) Narrow(c *site.Request, all []directory.Office, query, place string) (out []directory.Office) {
	want, typed := normalize.Name(query), normalize.Fold(query)
	for _, o := range all {
		if place != "" && string(o.ParentOn(c.Date())) != place {
			continue
		}
		if want == "" || strings.Contains(h.names(o, normalize.Name), want) ||
			strings.Contains(h.names(o, normalize.Fold), typed) {
			out = append(out, o)
		}
	}
	return out
}

// names are all that an office may be looked for by, folded: its names, old ones too, and those of the offices it has
// taken over.
func (h *StartPages) names(o directory.Office, folded func(string) string) string {
	var names strings.Builder
	for _, o := range append([]directory.Office{o}, h.Offices.Formerly(o.Code)...) {
		names.WriteString(folded(o.Place.VI + " " + o.Place.EN))
		for _, n := range o.Names {
			names.WriteString(" " + folded(n.Text.VI+" "+n.Text.EN) + " " + folded(n.Place.VI+" "+n.Place.EN))
		}
		names.WriteString(" ")
	}
	return names.String()
}

func (h *StartPages) startDo(c *site.Request, who env.Citizen) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	if !hasDetails(who) {
		return c.SendToSignIn("/sign-in")
	}
	code := directory.OfficeCode(v.Get("office"))
	if code == "" || code.Validate() != nil {
		return h.showStart(c, who, v.Get("for"), ui.FaultAt(c.Lang, "office", "fault.office"))
	}
	p, err := h.portalPages.Offered(c)
	if err != nil {
		return err
	}
	if o, ok := h.Offices.Office(code); ok && !inbox.Reaches(h.drafts.Env, p, string(code)) {
		page := ui.Absent(c.Lang, c.NameOf(o))
		page.Do = c.Lang.T("problem.absent.start")
		return &site.Refusal{Code: http.StatusConflict, Page: page}
	}
	b := &Beginning{Owner: who, Procedure: p, Whom: v.Get("for")}
	if err := h.slots.Begin.Fill(c, b); err != nil {
		return err
	}
	if b.Faults != nil {
		return h.showStart(c, who, b.Whom, b.Faults)
	}

	if name := catalogue.AnswerPrefix + filesOneself; !v.Has(name) {
		v.Set(name, yesOrNo(b.FirstStep == "" && b.Owner.Agent == nil))
	}

	id, err := h.drafts.Start(c.R.Context(), b.Owner, p.Code, code)
	if chosen := givenCase(c, p, v); err == nil && len(chosen) > 0 {
		err = h.drafts.SaveCase(c.R.Context(), b.Owner, id, chosen)
	}
	if err == nil && b.Then != nil {
		err = b.Then(id)
	}
	if err != nil {
		return err
	}

	next := "/drafts/" + id + b.FirstStep
	if v.Has(Begin) {
		next += "?" + Begin
	}
	return c.Redirect(next)
}
