package web

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/search"
	"motcua/node/form"
	"motcua/node/guide"
	"motcua/node/internal/formpage"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/premises"
)

// lifeCase is a life event with somebody's answers.
type lifeCase struct {
	guide.Event
	interview
}

func (k lifeCase) path() string { return "/life/" + k.ID }

// lifeCase reads the event and the answers of the address.
func (h *guidePages) lifeCase(c *call) (lifeCase, error) {
	book := h.catalogue.at(c.date()).Guides
	e, ok := book.Event(c.r.PathValue("event"))
	if !ok {
		return lifeCase{}, errNotFound
	}
	return lifeCase{e, newInterview(c, book.Ask(e.Questions))}, nil
}

func (h *guidePages) lifeQuestions(c *call) error {
	h.gate.greet(c)
	k, err := h.lifeCase(c)
	if err != nil {
		return err
	}
	return h.askLife(c, k, nil)
}

func (h *guidePages) askLife(c *call, k lifeCase, faults []page.Problem) error {
	out := page.GuideQuestions{
		Form: page.Form{Problems: faults}, Name: c.in(k.Name), Fields: page.Beside(k.fields, faults),
		Back: c.base() + "/", Action: c.base() + k.path() + "/plan",
	}
	for _, s := range k.StepsFor(nil) {
		if p, ok := h.procedures.Current(s.Procedure, c.date()); ok {
			out.Possible = append(out.Possible, h.portalPages.service(c, p))
		}
	}
	return c.show(out)
}

func (h *guidePages) lifePlan(c *call) error {
	h.gate.greet(c)
	k, err := h.lifeCase(c)
	if err != nil {
		return err
	}
	if len(k.faults) > 0 {
		return h.askLife(c, k, k.faults)
	}
	out := page.LifePlan{Name: c.in(k.Name), Answered: page.Answered{Rows: k.rows, Change: k.address(c, k.path())}}
	online := false
	for _, s := range k.StepsFor(k.answers) {
		step := h.lifeStep(c, k, s)
		out.Steps = append(out.Steps, step)
		out.Begun = out.Begun || step.Draft != ""
		online = online || step.Procedure.Code != "" && !step.AtDesk
	}
	if online && !out.Begun {
		out.Start = k.address(c, k.path()+"/start")
	}
	return c.show(out)
}

// draftPrefix and a code name the draft of a step in the address of a plan. Only its owner can open it.
const draftPrefix = "d-"

var draftIDForm = regexp.MustCompile(`^[0-9a-f]{32}$`)

// lifeStep words a step. One that the catalogue lacks is still named, so that no plan looks complete without it.
func (h *guidePages) lifeStep(c *call, k lifeCase, s guide.Step) page.LifeStep {
	ix, out := h.catalogue.at(c.date()), page.LifeStep{Note: c.in(s.Note)}
	if i := slices.IndexFunc(ix.Matters, func(m search.Matter) bool { return m.ID == s.Matter }); i >= 0 {
		out.Matter = matterList(c, ix.Matters[i:i+1])[0]
		return out
	}
	p, ok := h.procedures.Current(s.Procedure, c.date())
	if !ok {
		out.Matter.Name = c.l.T("guide.missing", s.Procedure+s.Matter)
		out.Matter.Whose = c.l.T("guide.missing_text") + " " + c.l.T("search.tip_ask")
		if last, _, ok := h.procedures.Last(s.Procedure, c.date()); ok {
			out.Matter.Name = c.in(last.Name)
		}
		return out
	}
	check, _ := ix.Guides.CheckOf(p, guide.MaxQuestions)
	out.Procedure, out.Fit = h.portalPages.service(c, p), k.address(c, fitPath(p))
	out.Papers, out.Fees = paperList(c, check.PapersFor(p, k.answers)), h.fees(c, p, k.interview)
	out.AtDesk = len(h.portalPages.inCharge(c, p)) == 0
	out.Draft = draftIDForm.FindString(c.r.URL.Query().Get(draftPrefix + p.Code))
	return out
}

// lifePages let a citizen begin all applications of a life event with one form.
type lifePages struct {
	drafts      *office.Drafts
	guidePages  *guidePages
	offices     OfficeTables
	procedures  ProcedureTables
	repeats     *repeats
	portalPages *portalPages
}

// withForm gives a handler the joint form of the steps that can be filed from here.
func (h *lifePages) withForm(c *call, who premises.Citizen, next func(lifeCase, []guide.Part) error) error {
	if !hasDetails(who) {
		return c.askWho("/sign-in")
	}
	k, err := h.guidePages.lifeCase(c)
	if err != nil {
		return err
	}
	joint := k.JointForm()
	joint.Lists = c.lists()
	for _, s := range k.StepsFor(k.answers) {
		if p, ok := h.procedures.Current(s.Procedure, c.date()); ok && len(h.portalPages.inCharge(c, p)) > 0 {
			if err := joint.Add(s, p, c.date()); err != nil {
				return err
			}
		}
	}
	if len(k.faults) > 0 || len(joint.Parts) == 0 {
		return c.see(k.path() + "/plan?" + k.query.Encode())
	}
	return next(k, joint.Parts)
}

func (h *lifePages) start(c *call, who premises.Citizen) error {
	return h.withForm(c, who, func(k lifeCase, parts []guide.Part) error {
		return h.showForm(c, who, k, parts, nil, nil)
	})
}

// stepFields are the questions of one part, and apart from them its declarations. Before the first post, they hold
// what the account knows.
func stepFields(c *call, who premises.Citizen, part guide.Part, posted url.Values) (page.Field, []page.Field) {
	w := formpage.Widget{
		Lang: c.l, Form: part.Form(), Prefix: part.Name(""), Values: part.Values(posted), Posted: posted,
		Elsewhere: part.Shares,
	}
	me := formpage.Person{Applicant: premises.Details(who.Person())}
	filled := posted == nil && formpage.Fill(w.Form, w.Values, nil, formpage.Known(w.Form, me, nil))
	var declarations []page.Field
	asked := map[string]bool{}
	for _, q := range part.Asks {
		q.ID = strings.TrimPrefix(q.ID, w.Prefix)
		if q.Kind == form.Boolean && q.Required && len(q.Shown) == 0 && q.Within.VI == "" {
			declarations = append(declarations, w.Question(q))
		} else {
			asked[q.ID] = true
		}
	}
	w.Asks = func(id string) bool { return asked[id] }
	questions := formField(c, w)
	if filled {
		questions.Hint = c.l.T("form.filled")
	}
	return questions, declarations
}

func (h *lifePages) showForm(
	c *call, who premises.Citizen, k lifeCase, parts []guide.Part, posted url.Values, faults []page.Problem,
) error {
	var fields, declarations []page.Field
	for _, part := range parts {
		questions, more := stepFields(c, who, part, posted)
		fields, declarations = append(fields, h.officeField(c, part, posted), questions), append(declarations, more...)
	}
	if len(declarations) > 0 {
		declarations[0].Section = c.l.T("guide.for_all")
	}
	return c.show(page.LifeForm{
		Form: page.Form{Once: newOnce(), Problems: faults}, Name: c.in(k.Name),
		Back: k.address(c, k.path()+"/plan"), Action: k.address(c, k.path()+"/start"),
		Fields: page.Beside(append(fields, declarations...), faults),
	})
}

// The field that chooses the office of a part, and its value for leaving the part out. No form has such an id.
const (
	partOffice = "to-office"
	skipPart   = "-"
)

// officeField offers the offices in charge. This one, the one above it, or the only one is chosen at first.
func (h *lifePages) officeField(c *call, part guide.Part, posted url.Values) page.Field {
	f := page.Field{
		Name: part.Name(partOffice), Section: c.in(part.Procedure.Name), Label: c.l.T("guide.office"),
		Kind: page.SelectField,
	}
	all, chosen := h.portalPages.inCharge(c, part.Procedure), posted.Get(f.Name)
	here, _ := h.offices.Office(c.here)
	for _, o := range all {
		if chosen == "" && (len(all) == 1 || o.Code == c.here || o.Code == here.ParentOn(c.date())) {
			chosen = string(o.Code)
		}
		f.Options = append(f.Options, page.Option{
			Value: string(o.Code), Label: c.in(o.NameOn(c.date())), Chosen: chosen == string(o.Code),
		})
	}
	f.Options = append(f.Options, page.Option{Value: skipPart, Label: c.l.T("guide.skip"), Chosen: chosen == skipPart})
	return f
}

func (h *lifePages) startDo(c *call, who premises.Citizen) error {
	posted, err := c.post()
	if err != nil {
		return err
	}
	return h.withForm(c, who, func(k lifeCase, parts []guide.Part) error {
		if formpage.AddsRow(posted) {
			return h.showForm(c, who, k, parts, posted, nil)
		}
		drafts, faults := h.typedDrafts(c, parts, posted)
		if len(faults) > 0 {
			return h.showForm(c, who, k, parts, posted, faults)
		}
		key := "life/" + string(who.ID) + "/" + posted.Get("once")
		plan, err := h.repeats.once(c.r.Context(), key, func() (string, error) {
			ids, err := h.drafts.StartAll(c.r.Context(), who, drafts)
			for i, id := range ids {
				k.query.Set(draftPrefix+drafts[i].Procedure, id)
			}
			return k.path() + "/plan?" + k.query.Encode(), err
		})
		if err != nil {
			return err
		}
		return c.see(plan)
	})
}

func (h *lifePages) typedDrafts(
	c *call, parts []guide.Part, posted url.Values,
) (drafts []office.NewDraft, faults []page.Problem) {
	for _, part := range parts {
		to := directory.OfficeCode(posted.Get(part.Name(partOffice)))
		answers, wrong := part.Answers(posted)
		chosen := func(o directory.Office) bool { return o.Code == to }
		if slices.ContainsFunc(h.portalPages.inCharge(c, part.Procedure), chosen) {
			drafts = append(drafts, office.NewDraft{Procedure: part.Procedure.Code, Office: to, Answers: answers})
		} else if to != skipPart {
			faults = append(faults, page.Problem{Field: part.Name(partOffice), Text: c.l.T("fault.office")})
		}
		faults = append(faults, answerFaults(c, "", wrong)...)
	}
	if len(drafts)+len(faults) == 0 {
		faults = append(faults, page.Problem{Field: parts[0].Name(partOffice), Text: c.l.T("fault.office")})
	}
	return drafts, faults
}
