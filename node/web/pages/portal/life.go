package portal

import (
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/dossier/wizard"
	"motcua/node/office"
	"motcua/node/store/env"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// lifePages let a citizen begin all applications of a life event with one form.
type lifePages struct {
	drafts      *office.Drafts
	guidePages  *catalogue.GuidePages
	portalPages *catalogue.ProcedurePages
}

// withForm gives a handler the joint form of the steps that can be filed from here.
func (h *lifePages) withForm(
	c *site.Request, who env.Citizen, next func(catalogue.LifeCase, []wizard.Part) error,
) error {
	if !hasDetails(who) {
		return c.SendToSignIn("/sign-in")
	}
	k, err := h.guidePages.LifeCase(c)
	if err != nil {
		return err
	}
	joint := k.JointForm()
	joint.Lists = c.Lists()
	for _, s := range k.StepsFor(k.Answers) {
		if p, ok := c.Lookup.Procedures.Current(s.Procedure, c.Date()); ok && len(h.portalPages.InCharge(c, p)) > 0 {
			if err := joint.Add(s, p, c.Date()); err != nil {
				return err
			}
		}
	}
	if len(k.Faults) > 0 || len(joint.Parts) == 0 {
		return c.Redirect(k.Path() + "/plan?" + k.Query.Encode())
	}
	return next(k, joint.Parts)
}

func (h *lifePages) start(c *site.Request, who env.Citizen) error {
	return h.withForm(c, who, func(k catalogue.LifeCase, parts []wizard.Part) error {
		return h.showForm(c, who, k, parts, nil, nil)
	})
}

// stepFields are the questions of one part, and apart from them the boxes that must be ticked. Before the first post,
// they hold what the account knows.
func stepFields(c *site.Request, who env.Citizen, part wizard.Part, posted url.Values) (ui.Field, []ui.Field) {
	w := formfield.Widget{
		Lang: c.Lang, Form: part.Form(), Prefix: part.Name(""), Values: part.Values(posted), Posted: posted,
		Elsewhere: part.Shares,
	}
	filled := posted == nil && prefill.FillPart(part, w.Values, env.Details(who.Person()))
	var declarations []ui.Field
	asked := map[string]bool{}
	for _, q := range part.Asks {
		q.ID = strings.TrimPrefix(q.ID, w.Prefix)
		switch {
		case q.ID == prefill.Declaration(part.Form()).ID:
		case q.Kind == form.Boolean && q.Required && len(q.Shown) == 0 && q.Within.VI == "":
			declarations = append(declarations, w.Question(q))
		default:
			asked[q.ID] = true
		}
	}
	w.Asks = func(id string) bool { return asked[id] }
	questions := site.FormField(c, w)
	questions.Hint = prefill.FixedHint(c.Lang, part)
	if filled {
		questions.Hint = strings.TrimSpace(c.Lang.T("form.filled") + " " + questions.Hint)
	}
	return questions, declarations
}

func (h *lifePages) showForm(
	c *site.Request, who env.Citizen, k catalogue.LifeCase, parts []wizard.Part, posted url.Values, faults []ui.Problem,
) error {
	drafts, err := h.drafts.List(c.R.Context(), who)
	if err != nil {
		return err
	}
	var begun []Begun
	for _, part := range parts {
		if code := part.Procedure.Code; !k.Query.Has(catalogue.EarlierPrefix + code) { // else it is taken up anyway
			begun = append(begun, begunOf(c, drafts, code)...)
		}
	}

	if isPaged(c) {
		return h.askOffices(c, k, parts, begun, posted, faults)
	}
	var fields, declarations []ui.Field
	for _, part := range parts {
		questions, more := stepFields(c, who, part, posted)
		fields = append(fields, h.officeFields(c, part, len(parts) > 1, posted)...)
		fields = append(fields, questions)
		declarations = append(declarations, more...)
	}
	if len(declarations) > 0 {
		declarations[0].Section = c.Lang.T("guide.for_all")
	}
	return c.Show(LifeForm{
		Form: site.NewForm(faults...), Name: c.In(k.Name), Begun: begun,
		Back: k.Address(c, k.Path()+"/plan"), Action: k.Address(c, k.Path()+"/start"),
		Fields: ui.Beside(append(fields, declarations...), faults),
	})
}

// The fields that choose the office of a part, or leave the part out. No form has such ids.
const (
	partOffice = "to-office"
	skipPart   = "-"         // a value of partOffice
	partLater  = "to-nobody" // the box that stands for it where only one office is in charge
)

// officeFields offer the offices in charge, with this one or the one above it chosen at first. The only one is named.
func (h *lifePages) officeFields(c *site.Request, part wizard.Part, maySkip bool, posted url.Values) []ui.Field {
	f := ui.Field{
		Name: part.Name(partOffice), Section: c.Short(part.Procedure), Label: c.Lang.T("guide.office"),
		Kind: ui.SelectField, Hint: h.portalPages.Service(c, part.Procedure).Elsewhere.Label,
	}
	all, chosen := h.portalPages.InCharge(c, part.Procedure), posted.Get(f.Name)
	if len(all) == 1 {
		f.Kind = ui.InfoField
		f.Label = strings.TrimSpace(c.Lang.T("start.only", c.NameOf(all[0])) + " " + f.Hint)
		if !maySkip {
			return []ui.Field{f}
		}
		name := part.Name(partLater)
		return []ui.Field{f, {Name: name, Label: c.Lang.T("guide.skip"), Kind: ui.CheckField, Value: posted.Get(name)}}
	}

	here, _ := c.Lookup.Offices.Office(c.Here)
	for _, o := range all {
		if chosen == "" && (o.Code == c.Here || o.Code == here.ParentOn(c.Date())) {
			chosen = string(o.Code)
		}
		ui.Offer(&f, string(o.Code), c.NameOf(o), chosen)
	}
	ui.Offer(&f, skipPart, c.Lang.T("guide.skip"), chosen)
	return []ui.Field{f}
}

func (h *lifePages) startDo(c *site.Request, who env.Citizen) error {
	posted, err := c.Post()
	if err != nil {
		return err
	}
	return h.withForm(c, who, func(k catalogue.LifeCase, parts []wizard.Part) error {
		if formfield.AddsRow(posted) {
			return h.showForm(c, who, k, parts, posted, nil)
		}
		drafts, faults := h.typedDrafts(c, parts, posted)
		if len(faults) > 0 {
			return h.showForm(c, who, k, parts, posted, faults)
		}
		if err := h.begin(c, who, k, parts, drafts); err != nil {
			return err
		}
		return c.Redirect(afterStart(c, k))
	})
}

func (h *lifePages) typedDrafts(
	c *site.Request, parts []wizard.Part, posted url.Values,
) (drafts []office.NewDraft, faults []ui.Problem) {
	for _, part := range parts {
		if id := prefill.Declaration(part.Form()).ID; id != "" {
			posted.Set(part.Name(id), "true")
		}

		all := h.portalPages.InCharge(c, part.Procedure)
		to := directory.OfficeCode(posted.Get(part.Name(partOffice)))
		if posted.Get(part.Name(partLater)) != "" {
			to = skipPart
		} else if to == "" && len(all) == 1 {
			to = all[0].Code
		}

		answers, wrong := part.Answers(posted)
		chosen := func(o directory.Office) bool { return o.Code == to }
		if slices.ContainsFunc(all, chosen) {
			drafts = append(drafts, office.NewDraft{
				Procedure: part.Procedure.Code, Office: to, Answers: answers, AsksWhom: part.Unnamed(answers),
			})
		} else if to != skipPart {
			faults = append(faults, ui.FaultAt(c.Lang, part.Name(partOffice), "fault.office")...)
		}
		faults = append(faults, site.AnswerFaults(c, "", wrong)...)
	}
	if len(drafts)+len(faults) == 0 {
		faults = append(faults, ui.FaultAt(c.Lang, parts[0].Name(partOffice), "fault.office")...)
	}
	return drafts, faults
}
