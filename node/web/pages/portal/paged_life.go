package portal

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/dossier/wizard"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/catalogue"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// jointDrafts are the drafts of a life event. They are begun before its first question, and hold all its answers, so
// whoever stops can go on with each like any other draft. The address names them.
type jointDrafts struct {
	catalogue.LifeCase
	parts  []wizard.Part
	drafts map[string]query.Draft // by the code of the procedure
	// roles are the parts as they are when no step is left out, by the same code. A request for copies is about the
	// deceased also without the registration that names them.
	roles map[string]wizard.Part
}

// isPaged tells the joint form that goes page by page from the one on a single page.
func isPaged(c *site.Request) bool { return strings.HasSuffix(c.R.URL.Path, catalogue.OfficesPath) }

// afterStart is where the joint form leads once the drafts are begun.
func afterStart(c *site.Request, k catalogue.LifeCase) string {
	if isPaged(c) {
		return k.Path() + catalogue.ResumePath + "?" + k.Query.Encode()
	}
	return k.Path() + "/plan?" + k.Query.Encode()
}

// askOffices is the first page of a life event.
func (h *lifePages) askOffices(
	c *site.Request, k catalogue.LifeCase, parts []wizard.Part, begun []Begun, posted url.Values, faults []ui.Problem,
) error {
	out := LifeForm{
		Form: site.NewForm(faults...), Name: c.In(k.Name), Paged: true, Begun: begun,
		Back: k.Address(c, k.Path()+"/plan"), Action: k.Address(c, k.Path()+catalogue.OfficesPath),
	}
	for _, part := range parts {
		out.Fields = append(out.Fields, ui.Beside(h.officeFields(c, part, len(parts) > 1, posted), faults)...)
		if hint := prefill.FixedHint(c.Lang, part); hint != "" {
			out.Fields = append(out.Fields, ui.Field{Kind: ui.InfoField, Name: part.Name("_fixed"), Label: hint})
		}
	}
	return c.Show(out)
}

// openDrafts reads the drafts of the address. It leaves out those that were sent or deleted, so the next form asks
// what they would have shared.
func (h *lifePages) openDrafts(c *site.Request, who env.Citizen) (j jointDrafts, err error) {
	j.LifeCase, err = h.guidePages.LifeCase(c)
	if err != nil || len(j.Faults) > 0 {
		return j, err
	}
	j.drafts = map[string]query.Draft{}
	joint := j.JointForm()
	joint.Lists = c.Lists()
	for _, s := range j.StepsFor(j.Answers) {
		id := catalogue.DraftOf(c, s.Procedure)
		if id == "" {
			continue
		}
		j.Query.Set(catalogue.DraftPrefix+s.Procedure, id)
		d, err := h.drafts.View(c.R.Context(), who, id)
		if err != nil && directory.CodeOf(err) != directory.NotFound {
			return j, err
		}
		if err != nil || d.Procedure.Code != s.Procedure || d.Code != "" {
			continue
		}
		if err := joint.Add(s, d.Procedure, c.Date()); err != nil {
			return j, err
		}
		j.drafts[s.Procedure] = d
	}
	j.parts = joint.Parts
	j.roles, err = h.allParts(c, j)
	return j, err
}

func (h *lifePages) allParts(c *site.Request, j jointDrafts) (map[string]wizard.Part, error) {
	out, joint := map[string]wizard.Part{}, j.JointForm()
	joint.Lists = c.Lists()
	for _, s := range j.StepsFor(j.Answers) {
		p, current := c.Lookup.Procedures.Current(s.Procedure, c.Date())
		if d, begun := j.drafts[s.Procedure]; begun {
			p = d.Procedure
		} else if !current {
			continue
		}
		if err := joint.Add(s, p, c.Date()); err != nil {
			return nil, err
		}
		out[p.Code] = joint.Parts[len(joint.Parts)-1]
	}
	return out, nil
}

func (j jointDrafts) role(i int) wizard.Part { return j.roles[j.parts[i].Procedure.Code] }

func (j jointDrafts) draft(i int) query.Draft { return j.drafts[j.parts[i].Procedure.Code] }

// values are the saved answers of a part, with what the event and the earlier parts give it in the place of its own.
func (j jointDrafts) values(i int) map[string]string {
	posted := url.Values{}
	for n, part := range j.parts {
		for id, value := range part.Form().Values(j.draft(n).Answers) {
			posted.Set(part.Name(id), value)
		}
	}
	return j.parts[i].Values(posted)
}

// given are the questions of a part that the event or an earlier part answers. One whose answer the part needs, and
// does not get or does not take, is not among them. Nor is one that its own draft answers otherwise.
func (j jointDrafts) given(i int) map[string]bool {
	part, out := j.parts[i], map[string]bool{}
	values, saved := j.values(i), part.Form().Values(j.draft(i).Answers)
	for _, q := range part.Form().Fields() {
		asked := slices.ContainsFunc(part.Asks, func(own form.Field) bool { return own.ID == part.Name(q.ID) })
		differs := part.Shares(q.ID) && saved[q.ID] != "" && saved[q.ID] != values[q.ID]
		out[q.ID] = !asked && !differs
	}
	_, problems := part.Form().Decode(form.AsPosted(values))
	for _, p := range problems {
		delete(out, p.Field)
	}
	return out
}

func (j jointDrafts) pathOf(i int) string {
	return j.Path() + "/questions/" + url.PathEscape(j.parts[i].Procedure.Code) + "/"
}

// address is that of a page of a part. Before the first part and after the last stands the plan.
func (j jointDrafts) address(i int, page string) string {
	if i < 0 || i >= len(j.parts) {
		return j.Path() + "/plan?" + j.Query.Encode()
	}
	return j.pathOf(i) + page + "?" + j.Query.Encode()
}

func (j jointDrafts) pages(c *site.Request, i int) pagedForm {
	d := j.draft(i)
	p := pagedForm{
		Pager: formfield.NewPager(j.parts[i].Form(), d.Answers), draft: d,
		head: ui.Draft{ID: d.ID, Procedure: c.Short(d.Procedure)},
		path: j.pathOf(i), query: j.Query, before: j.address(i-1, lastPage), after: j.address(i+1, resumePage),
	}
	p.Ticks = d.Ticks
	p.Given = j.given(i)
	return p
}

// formPage serves a page of the procedure in the address. Without one it leads to the first unfinished form.
func (h *lifePages) formPage(c *site.Request, who env.Citizen) error {
	j, err := h.openDrafts(c, who)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(j.parts, func(p wizard.Part) bool { return p.Procedure.Code == c.R.PathValue("procedure") })
	if i < 0 {
		i = slices.IndexFunc(j.parts, func(p wizard.Part) bool { return !j.drafts[p.Procedure.Code].FormDone })
		return c.Redirect(j.address(max(0, i), resumePage))
	}
	p, me := j.pages(c, i), env.Details(who.Person())
	p.Told = func(values map[string]string) map[string]string {
		told := prefill.KnownOfPart(j.role(i), values, me)
		maps.Copy(told, impliedAnswers(c, p.draft, p.Form, values))
		return told
	}
	p.prefill = func(d query.Draft, b *BlankForm) error {
		b.Filled = !d.FormDone && prefill.FillPart(j.role(i), b.Widget.Values, me)
		propose(b.Widget.Values, impliedAnswers(c, d, p.Form, b.Widget.Values))
		return nil
	}
	p.save = func(whole url.Values) (pagedForm, []form.Problem, error) {
		before := j
		before.drafts = maps.Clone(j.drafts)
		problems, err := h.save(c, who, j, i, whole)
		// A crash here leaves later drafts without this page's answers. The next page that is saved fills the gaps.
		for n := i; err == nil && n < len(j.parts); n++ {
			err = h.share(c, who, j, n, before.values(n))
		}
		saved := j.pages(c, i)
		saved.Told = p.Told
		return saved, problems, err
	}
	return p.serve(c)
}

// share saves in a draft the given answers that it lacks, and corrects those that it was given before. What somebody
// has changed in that draft alone stays.
func (h *lifePages) share(
	c *site.Request, who env.Citizen, j jointDrafts, i int, before map[string]string,
) error {
	p, values := j.pages(c, i), j.values(i)
	whole := p.Without(nil)
	changed := false
	for _, q := range p.Form.Fields() {
		saved := p.Saved[q.ID]
		lacks := p.Given[q.ID] && saved == ""
		wasGiven := j.parts[i].Shares(q.ID) && saved == before[q.ID]
		if (lacks || wasGiven) && values[q.ID] != saved {
			whole.Set(q.ID, values[q.ID])
			changed = true
		}
	}
	if !changed {
		return nil
	}
	whole.Set(form.SeenField, p.Form.Seen(p.draft.Answers))
	_, err := h.save(c, who, j, i, whole) // its own pages show its problems
	return err
}

// save stores the answers of a part, and reads its draft again.
func (h *lifePages) save(
	c *site.Request, who env.Citizen, j jointDrafts, i int, whole url.Values,
) ([]form.Problem, error) {
	ctx, part, old := c.R.Context(), j.role(i), j.draft(i)
	problems, err := h.drafts.SaveAnswers(ctx, who, old.ID, whole)
	if err != nil {
		return nil, err
	}
	d, err := h.drafts.View(ctx, who, old.ID)
	if err != nil {
		return nil, err
	}
	j.drafts[part.Procedure.Code] = d
	if d.For.Open() && part.Unnamed(old.Answers) && !part.Unnamed(d.Answers) {
		err = h.drafts.Edit(ctx, who, d.ID, func(stored *ledger.Draft) error {
			stored.For = nil // the form says for whom it is
			return nil
		})
	}
	return problems, err
}
