package reuse

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/casework/reuse"
	"motcua/node/dossier"
	"motcua/node/dossier/documentkind"
	"motcua/node/dossier/form"
	"motcua/node/dossier/form/prefill"
	"motcua/node/office"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/portal"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// WhomPages ask for whom a draft is, and offer what the offices already hold of that person.
type WhomPages struct {
	reach     *env.Reach
	Book      func() *documentkind.Book
	drafts    *office.Whom
	filing    func(context.Context, env.Citizen, directory.Procedure) []env.Citizen
	find      func(context.Context, reuse.Claim) reuse.Found
	open      func(*site.Request, env.Citizen) (query.Draft, ui.Draft, error)
	procedure func(code string, version uint32) (directory.Procedure, bool)

	Recent recentFinds
}

// ForMe and ForAnother answer "for whom?", beside mandates, relations and earlier dossiers.
const ForMe, ForAnother = "me", "another"

// question asks for whom a procedure is begun.
func (h *WhomPages) question(c *site.Request, who env.Citizen, p directory.Procedure, chosen string) ui.Field {
	f := ui.Field{Name: "for", Label: c.Lang.T("whom.title"), Kind: ui.RadioField}
	add := func(value, label, hint string) {
		f.Options = append(f.Options,
			ui.Option{Value: value, Label: label, Hint: " " + hint, Chosen: value == cmp.Or(chosen, ForMe)})
	}
	add(ForMe, c.Lang.T("whom.me"), who.Name)
	f.Options = append(f.Options, h.mandateOptions(c, who, p, chosen)...)
	if len(h.Book().RelationsFor(p)) > 0 {
		add(ForAnother, c.Lang.T("whom.another"), c.Lang.T("whom.another_hint"))
	} else {
		f.Hint = c.Lang.T("whom.in_person")
	}
	return f
}

func (h *WhomPages) mandateOptions(
	c *site.Request, who env.Citizen, p directory.Procedure, chosen string,
) (out []ui.Option) {
	for _, role := range h.filing(c.R.Context(), who, p) {
		m := role.Agent.Mandate
		hint := " " + c.Lang.T("whom.under", c.Lang.Day(m.Valid.To))
		if !role.Agent.GiverProved && m.Agent.Account == "" { // anybody may have given it, under any name
			hint += ". " + c.Lang.T("whom.stranger", m.Code)
		}
		out = append(out, ui.Option{Value: m.Code, Label: role.Name, Hint: hint, Chosen: m.Code == chosen})
	}
	return out
}

// owner is in whose account a draft is begun, by the answer to the question. False: that answer is not open.
func (h *WhomPages) owner(
	c *site.Request, who env.Citizen, p directory.Procedure, chosen string,
) (env.Citizen, bool) {
	switch chosen {
	case "", ForMe:
		return who, true
	case ForAnother:
		return who, h.Book().ForOthers(p)
	}
	for _, role := range h.filing(c.R.Context(), who, p) {
		if role.Agent.Mandate.Code == chosen {
			return role, true
		}
	}
	return who, false
}

// ownDraft opens a draft of which the citizen may say for whom it is.
func (h *WhomPages) ownDraft(c *site.Request, who env.Citizen) (d query.Draft, v url.Values, err error) {
	if v, err = site.PostedForm(c); err == nil {
		d, _, err = h.open(c, who)
	}
	if err == nil && (d.Code != "" || who.Agent != nil) {
		err = site.BrokenRule(c.Lang, http.StatusConflict, c.Lang.T("whom.settled"))
	}
	return d, v, err
}

// choose asks for the relation, and offers those for whom the account has filed before.
func (h *WhomPages) choose(c *site.Request, who env.Citizen) error {
	d, v, err := h.ownDraft(c, who)
	if err != nil {
		return err
	}
	if role, _ := h.owner(c, who, d.Procedure, v.Get("for")); role.Agent != nil {
		if err := h.drafts.Pass(c.R.Context(), who, role, d.ID); err != nil {
			return err
		}
		return c.RedirectDone(onward(c, "/drafts/"+d.ID), "saved")
	}
	f := ui.Field{Name: "for", Label: c.Lang.T("whom.choose"), Kind: ui.RadioField}
	f.Options = h.mandateOptions(c, who, d.Procedure, "")
	relations, next := h.Book().RelationsFor(d.Procedure), map[string]string{}
	for _, known := range h.found(c, who, d.ID).Household() {
		if r, ok := relationIn(relations, known.Relation); ok {
			next[known.Code] = r.ID + "?as=" + url.QueryEscape(known.Code)
			f.Options = append(f.Options,
				ui.Option{Value: known.Code, Label: known.Subject.Name, Hint: " " + c.In(r.Label)})
		}
	}
	for _, r := range relations {
		next[r.ID] = r.ID
		f.Options = append(f.Options,
			ui.Option{Value: r.ID, Label: c.In(r.Label), Chosen: d.For != nil && d.For.Filer.Relation == r.ID})
	}
	f.Options = append(f.Options, ui.Option{Value: ForMe, Label: c.Lang.T("whom.me"), Chosen: d.For == nil})
	switch chosen := v.Get("for"); {
	case chosen == ForMe:
		return h.name(c, who, d, nil)
	case next[chosen] != "":
		return c.Redirect(onward(c, "/drafts/"+d.ID+"/for/"+next[chosen]))
	case len(relations) == 0:
		f.Hint = c.Lang.T("whom.in_person")
	}
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("whom.title"), Text: c.Short(d.Procedure), Fields: []ui.Field{f}, Button: c.Lang.T("continue"),
		Back: c.Base() + "/drafts/" + d.ID, Help: c.Lang.T("whom.help"), Action: onward(c, c.R.URL.EscapedPath()),
	}, site.FaultIf(v != nil, "for", c.Lang.T("whom.no_choice")))
}

func relationIn(all []documentkind.Relation, id string) (documentkind.Relation, bool) {
	if i := slices.IndexFunc(all, func(r documentkind.Relation) bool { return r.ID == id }); i >= 0 {
		return all[i], true
	}
	return documentkind.Relation{}, false
}

func (h *WhomPages) name(c *site.Request, who env.Citizen, d query.Draft, whom *ledger.Whom) error {
	if err := h.drafts.Name(c.R.Context(), who, d.ID, whom); err != nil {
		return err
	}
	return c.RedirectDone(onward(c, "/drafts/"+d.ID), "saved")
}

// onward keeps [portal.Begin] in the next address, so that a draft that is being begun goes on to its form.
func onward(c *site.Request, path string) string {
	switch {
	case !c.HasParam(portal.Begin):
		return path
	case strings.Contains(path, "?"):
		return path + "&" + portal.Begin
	}
	return path + "?" + portal.Begin
}

// details asks who the person or organisation concerned is.
func (h *WhomPages) details(c *site.Request, who env.Citizen) error {
	d, v, err := h.ownDraft(c, who)
	p, _ := h.procedure(d.Procedure.Code, d.Procedure.Version)
	r, ok := relationIn(h.Book().RelationsFor(p), c.R.PathValue("relation"))
	if err != nil || !ok {
		return cmp.Or(err, error(site.ErrNotFound))
	}
	whom := ledger.Whom{Filer: h.Book().Filer(r, p, who.Proved())}
	out := ui.Ask{
		Heading: c.In(r.Label), Text: c.Lang.T("whom.lead"), Button: c.Lang.T("save_continue"),
		Back: c.Base() + onward(c, "/drafts/"+d.ID+"/for"), Help: proofWords(c, whom.Filer),
		Action: onward(c, c.R.URL.EscapedPath()),
	}
	if v == nil {
		out.Fields = subjectFields(c.Lang, r, subjectValues(c.Lang, h.known(c, who, d, r)))
		return c.AskForm(out, nil)
	}
	out.Fields = subjectFields(c.Lang, r, site.TypedAll(v))
	if faults := append(ui.Overlong(c.Lang, out.Fields...), typedSubject(c, who, r, v, &whom)...); len(faults) > 0 {
		return c.AskForm(out, faults)
	}
	return h.name(c, who, d, &whom)
}

// known is what an earlier dossier, or else the draft, says of the person concerned.
func (h *WhomPages) known(c *site.Request, who env.Citizen, d query.Draft, r documentkind.Relation) ledger.Whom {
	for _, known := range h.found(c, who, d.ID).Household() {
		if known.Code == c.Param("as") {
			return ledger.Whom{Subject: known.Subject}
		}
	}
	if d.For != nil && d.For.Filer.Relation == r.ID {
		return *d.For
	}
	return ledger.Whom{}
}

func proofWords(c *site.Request, f dossier.Filer) string {
	var names []string
	for _, r := range f.Papers {
		if !r.Optional {
			names = append(names, c.In(r.Name))
		}
	}
	if len(names) == 0 {
		return ""
	}
	return c.Lang.T("whom.proofs", strings.Join(names, "; "))
}

func subjectValues(l i18n.Lang, w ledger.Whom) map[string]string {
	who, right := w.Subject, w.Filer.Authority
	v := map[string]string{
		"name": who.Name, "identity": who.Identity, "phone": who.Phone, "address": who.Address, "number": right.Number,
	}
	if country, number, ok := directory.ParsePassport(who.Identity); ok {
		v["country"], v["identity"] = country, number
	}
	if right.Date != "" {
		v["date"] = l.Day(right.Date)
	}
	return v
}

// needsNumber tells whether the person concerned must have a number. A newborn has none, nor has a club.
func needsNumber(r documentkind.Relation) bool {
	return r.Kind() == dossier.Authorised && !r.Organisation
}

func subjectFields(l i18n.Lang, r documentkind.Relation, v map[string]string) []ui.Field {
	out := ui.PersonFields(l, v, r.Organisation)
	if !needsNumber(r) {
		out[1].Hint = l.T("whom.identity_hint")
	}
	add := func(name, label string, kind ui.FieldKind, width string) {
		out = append(out, ui.Field{
			Name: name, Label: label, Kind: kind, Value: v[name], Width: width, Optional: true, Auto: "off",
			MaxBytes: dossier.MaxName,
		})
	}
	add("address", l.T("register.address"), ui.TextField, "")
	add("phone", l.T("register.phone"), ui.TelField, "m")
	if r.Kind() == dossier.Authorised {
		out = append(out, ui.DayField(l, "date", "counter.ground_date", v["date"]))
		add("number", l.T("counter.ground_number"), ui.TextField, "m")
	}
	return out
}

// typedSubject reads the person concerned and the paper of authority into w, and lists what is wrong.
func typedSubject(
	c *site.Request, who env.Citizen, r documentkind.Relation, v url.Values, w *ledger.Whom,
) []ui.Problem {
	identity, faults := site.TypedIdentity(c.Lang, v)
	switch firm := directory.KindOf(identity) == directory.Business; {
	case site.Typed(v, "identity") == "" && !needsNumber(r):
		identity, faults = "", nil
	case len(faults) == 0 && !r.Organisation: // a household business has its owner's number
		faults = append(site.FaultIf(firm, "identity", c.Lang.T("whom.not_person")),
			site.FaultIf(identity == who.Identity, "identity", c.Lang.T("whom.own_number"))...)
	}
	contact, badContact := site.TypedContact(c.Lang, v, false)
	w.Subject = dossier.Applicant{
		Name: site.Typed(v, "name"), Identity: identity, Phone: contact.Phone, Address: contact.Address,
	}
	faults = slices.Concat(site.FaultIf(w.Subject.Name == "", "name", c.Lang.T("counter.no_name")), faults, badContact)
	if r.Kind() != dossier.Authorised {
		return faults
	}
	day, badDay := site.TypedDay(c.Lang, v, "date")
	w.Filer.Authority.Date, w.Filer.Authority.Number = day, site.Typed(v, "number")
	return slices.Concat(faults, badDay, site.FaultIf(day > c.Date(), "date", c.Lang.T("whom.future")))
}

// fillIn puts what is known of the people into the empty fields of a form that is not done yet. It tells whether the
// form has such fields, and any was filled.
func (h *WhomPages) fillIn(who env.Citizen, d query.Draft, f *form.Form, values map[string]string) (filled bool) {
	if d.FormDone || d.Code != "" || d.For.Open() && prefill.AsksKnown(f) {
		return false
	}
	subject, filer := d.For.People(who)
	var other *prefill.Person
	if filer != nil {
		other = &prefill.Person{Applicant: filer.Person}
	}
	filled = prefill.FillOwn(f, values, prefill.Person{Applicant: subject}, other)
	for _, q := range f.Fields() {
		id := q.ID
		if values[id] != "" || q.Known != "" || filer == nil && strings.Contains(id, ".") {
			continue
		}
		q.ID = strings.ReplaceAll(id, ".", "_") // as the relations name the child or the dead
		values[id] = h.Book().Detail(d.Procedure.Code, q, subject, cmp.Or(filer, &dossier.Filer{}).Relation)
	}
	return filled
}

// whomTasks is the first line of a draft's tasks. Under a mandate there is nothing to say.
func whomTasks(c *site.Request, who env.Citizen, d query.Draft) []ui.Task {
	if who.Agent != nil || d.Corrects {
		return nil
	}
	task := ui.Task{
		Name: c.Lang.T("whom.title"), URL: c.Base() + "/drafts/" + d.ID + "/for",
		Tag: portal.ProgressTag(c.Lang, !d.For.Open(), false),
	}
	if d.For == nil {
		task.Tag = site.Tag(c.Lang, "whom.me", i18n.Good)
	}
	return []ui.Task{task}
}

// checkPeople puts the person concerned and the filer in the place of the first group, and says what keeps the
// citizen from sending.
func checkPeople(c *site.Request, who env.Citizen, d query.Draft, out *portal.Check) {
	if who.May(directory.MaySend) != nil {
		out.Ready, out.NotReady = false, c.Lang.T("whom.colleague")
	}
	switch subject, filer := d.For.People(who); {
	case filer == nil:
	case d.Corrects:
		out.Groups[0] = present.SubjectGroup(c, subject)
	case d.For.Open():
		out.Ready, out.NotReady, out.Groups = false, c.Lang.T("whom.no_choice"), out.Groups[1:]
	default:
		by := present.FilerGroup(c, filer)
		by.Change = out.Groups[0].Change
		out.Groups = append([]ui.Group{present.SubjectGroup(c, subject), by}, out.Groups[1:]...)
		if who.Agent == nil {
			out.Groups[0].Change = c.Base() + "/drafts/" + d.ID + "/for"
		}
	}
}
