package catalogue

import (
	"cmp"
	"maps"
	"net/url"
	"regexp"
	"slices"

	"motcua/directory/catalogue/search"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/wizard"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// LifeCase is a life event with somebody's answers.
type LifeCase struct {
	wizard.Event
	interview
}

func (k LifeCase) Path() string { return "/life/" + k.ID }

// LifeCase reads the event and the answers of the address.
func (h *GuidePages) LifeCase(c *site.Request) (LifeCase, error) {
	book := h.catalogue.At(c.Date()).Guides
	e, ok := book.Event(c.R.PathValue("event"))
	if !ok {
		return LifeCase{}, site.ErrNotFound
	}
	k := LifeCase{e, newInterview(c, book.Ask(e.Questions))}
	query := c.R.URL.Query()
	for _, s := range e.Steps {
		if name := EarlierPrefix + s.Procedure; draftIDForm.MatchString(query.Get(name)) {
			k.Query.Set(name, query.Get(name))
		}
	}
	return k, nil
}

// earlier names all drafts of the address as earlier ones.
func (k LifeCase) earlier(c *site.Request) url.Values {
	out := url.Values{}
	for _, s := range k.Steps {
		name := EarlierPrefix + s.Procedure
		if id := cmp.Or(DraftOf(c, s.Procedure), k.Query.Get(name)); id != "" {
			out.Set(name, id)
		}
	}
	return out
}

func (h *GuidePages) lifeQuestions(c *site.Request) error {
	k, err := h.LifeCase(c)
	if err != nil {
		return err
	}
	return h.askLife(c, k, nil)
}

func (h *GuidePages) askLife(c *site.Request, k LifeCase, faults []ui.Problem) error {
	out := GuideQuestions{
		Problems: faults, Name: c.In(k.Name), Fields: ui.Beside(k.fields, faults),
		Back: c.Base() + "/", Action: c.Base() + k.Path() + "/plan",
	}
	earlier := k.earlier(c)
	for _, name := range sorting.Keys(earlier) {
		out.Hidden = append(out.Hidden, ui.Row{Label: name, Value: earlier.Get(name)})
	}
	for _, s := range k.StepsFor(nil) {
		if p, ok := h.procedures.Current(s.Procedure, c.Date()); ok {
			out.Possible = append(out.Possible, h.portalPages.Service(c, p))
		}
	}
	return c.Show(out)
}

func (h *GuidePages) lifePlan(c *site.Request) error {
	h.auth.Greet(c)
	k, err := h.LifeCase(c)
	if err != nil {
		return err
	}
	if len(k.Faults) > 0 {
		return h.askLife(c, k, k.Faults)
	}
	earlier := k.earlier(c)
	maps.Copy(k.Query, earlier)
	out := LifePlan{Name: c.In(k.Name), Answered: Answered{Rows: k.rows, Change: k.Address(c, k.Path())}}
	online := false
	for _, s := range k.StepsFor(k.Answers) {
		step := h.lifeStep(c, k, s)
		out.Steps = append(out.Steps, step)
		out.Begun = out.Begun || step.Draft != ""
		online = online || step.Procedure.Code != "" && !step.AtDesk
	}
	if online && !out.Begun {
		out.Start = k.Address(c, k.Path()+OfficesPath)
	}
	if online && len(earlier) == 0 {
		out.WholeForm = k.Address(c, k.Path()+"/start")
	}
	if out.Begun {
		out.Resume = c.Base() + k.Path() + ResumePath + "?" + c.R.URL.Query().Encode()
	}
	return c.Show(out)
}

// DraftPrefix and a code name the draft of a step in the address of a plan. Only its owner can open it.
const DraftPrefix = "d-"

// EarlierPrefix names a draft that was begun before the answers were changed. The joint form takes it up again.
const EarlierPrefix = "e-"

var draftIDForm = regexp.MustCompile(`^[0-9a-f]{32}$`)

// DraftOf is the id of the draft that the address names for a procedure, "" for none.
func DraftOf(c *site.Request, code string) string {
	return draftIDForm.FindString(c.Param(DraftPrefix + code))
}

// Pages of the joint form, below the path of its event.
const (
	OfficesPath = "/offices"   // the first, which begins the drafts
	ResumePath  = "/questions" // leads to the first that is not answered
)

// lifeStep words a step. One that the catalogue lacks is still named, so that no plan looks complete without it.
func (h *GuidePages) lifeStep(c *site.Request, k LifeCase, s wizard.Step) LifeStep {
	ix, out := h.catalogue.At(c.Date()), LifeStep{Note: c.In(s.Note)}
	if i := slices.IndexFunc(ix.Matters, func(m search.Matter) bool { return m.ID == s.Matter }); i >= 0 {
		out.Matter = MatterList(c, ix.Matters[i:i+1])[0]
		return out
	}
	if l, ok := ix.listed(s.Procedure); ok {
		out.Procedure, out.AtDesk = h.portalPages.listedService(c, l), true
		return out
	}
	p, ok := h.procedures.Current(s.Procedure, c.Date())
	if !ok {
		out.Matter.Name = c.Lang.T("guide.missing", s.Procedure+s.Matter)
		out.Matter.Whose = c.Lang.T("guide.missing_text") + " " + c.Lang.T("search.tip_ask")
		if last, _, ok := h.procedures.Last(s.Procedure, c.Date()); ok {
			out.Matter.Name = c.Short(last)
		}
		return out
	}

	d := c.Routes.Define(p, c.Date())
	t := h.portalPages.termsFor(c, d, dossier.Online, k.CaseFor(p.Code, k.Answers))
	out.Procedure = h.portalPages.Service(c, p)
	if !t.Unsure() {
		out.Procedure.Limit = LimitWords(c, t)
	}
	if h.portalPages.hasQuestions(c, d) {
		out.Fit = k.Address(c, fitPath(p))
	}

	out.Papers = paperList(c, t)
	if s.Fixed["copies_wanted"] == "true" {
		t.Pricing.Copies = 1
	}
	out.Fees = h.fees(c, t, k.interview)
	out.AtDesk = len(h.portalPages.InCharge(c, p)) == 0
	out.Draft = DraftOf(c, p.Code)
	return out
}
