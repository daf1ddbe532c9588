package web

import (
	"cmp"
	"context"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/form"
	"motcua/node/internal/formpage"
	"motcua/node/ledger"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/paperkind"
	"motcua/node/persons"
	"motcua/node/premises"
	"motcua/node/reuse"
	"motcua/node/text"
	"motcua/node/view"
)

// whomPages ask for whom a draft is, and offer what the offices already hold of that person.
type whomPages struct {
	book      func() *paperkind.Book
	drafts    *office.Whom
	filing    func(context.Context, premises.Citizen, directory.Procedure) []premises.Citizen
	find      func(context.Context, reuse.Claim) reuse.Found
	lookup    *lookup
	open      func(*call, premises.Citizen) (view.Draft, page.Draft, error)
	procedure func(code string, version uint32) (directory.Procedure, bool)

	recent recentFinds
}

// postedForm is the form of a POST, and nil for a GET.
func postedForm(c *call) (url.Values, error) {
	if c.r.Method != http.MethodPost {
		return nil, nil
	}
	return c.post()
}

// The answers to "for whom?" beside mandates, relations and earlier dossiers.
const forMe, forAnother = "me", "another"

// question asks for whom a procedure is begun.
func (h *whomPages) question(c *call, who premises.Citizen, p directory.Procedure, chosen string) page.Field {
	f := page.Field{Name: "for", Label: c.l.T("whom.title"), Kind: page.RadioField}
	add := func(value, label, hint string) {
		f.Options = append(f.Options,
			page.Option{Value: value, Label: label, Hint: " " + hint, Chosen: value == cmp.Or(chosen, forMe)})
	}
	add(forMe, c.l.T("whom.me"), who.Name)
	f.Options = append(f.Options, h.mandateOptions(c, who, p, chosen)...)
	if len(h.book().RelationsFor(p)) > 0 {
		add(forAnother, c.l.T("whom.another"), c.l.T("whom.another_hint"))
	} else {
		f.Hint = c.l.T("whom.in_person")
	}
	return f
}

func (h *whomPages) mandateOptions(
	c *call, who premises.Citizen, p directory.Procedure, chosen string,
) (out []page.Option) {
	for _, role := range h.filing(c.r.Context(), who, p) {
		m := role.Agent.Mandate
		hint := " " + c.l.T("whom.under", c.l.Day(m.Valid.To))
		if !role.Agent.GiverProved && m.Agent.Account == "" { // anybody may have given it, under any name
			hint += ". " + c.l.T("whom.stranger", m.Code)
		}
		out = append(out, page.Option{Value: m.Code, Label: role.Name, Hint: hint, Chosen: m.Code == chosen})
	}
	return out
}

// owner is in whose account a draft is begun, by the answer to the question. False: that answer is not open.
func (h *whomPages) owner(
	c *call, who premises.Citizen, p directory.Procedure, chosen string,
) (premises.Citizen, bool) {
	switch chosen {
	case "", forMe:
		return who, true
	case forAnother:
		return who, h.book().ForOthers(p)
	}
	for _, role := range h.filing(c.r.Context(), who, p) {
		if role.Agent.Mandate.Code == chosen {
			return role, true
		}
	}
	return who, false
}

// ownDraft opens a draft of which the citizen may say for whom it is.
func (h *whomPages) ownDraft(c *call, who premises.Citizen) (d view.Draft, v url.Values, err error) {
	if v, err = postedForm(c); err == nil {
		d, _, err = h.open(c, who)
	}
	if err == nil && (d.Code != "" || who.Agent != nil) {
		err = &stop{http.StatusConflict, page.BrokenRule(c.l, c.l.T("whom.settled"))}
	}
	return d, v, err
}

// choose asks for the relation, and offers those for whom the account has filed before.
func (h *whomPages) choose(c *call, who premises.Citizen) error {
	d, v, err := h.ownDraft(c, who)
	if err != nil {
		return err
	}
	if role, _ := h.owner(c, who, d.Procedure, v.Get("for")); role.Agent != nil {
		if err := h.drafts.Pass(c.r.Context(), who, role, d.ID); err != nil {
			return err
		}
		return c.seeDone("/drafts/"+d.ID, "saved")
	}
	f := page.Field{Name: "for", Label: c.l.T("whom.choose"), Kind: page.RadioField}
	f.Options = h.mandateOptions(c, who, d.Procedure, "")
	relations, next := h.book().RelationsFor(d.Procedure), map[string]string{}
	for _, known := range h.found(c, who, d.ID).Household() {
		if r, ok := relationIn(relations, known.Relation); ok {
			next[known.Code] = r.ID + "?as=" + url.QueryEscape(known.Code)
			f.Options = append(f.Options,
				page.Option{Value: known.Code, Label: known.Subject.Name, Hint: " " + c.in(r.Label)})
		}
	}
	for _, r := range relations {
		next[r.ID] = r.ID
		f.Options = append(f.Options,
			page.Option{Value: r.ID, Label: c.in(r.Label), Chosen: d.For != nil && d.For.Filer.Relation == r.ID})
	}
	f.Options = append(f.Options, page.Option{Value: forMe, Label: c.l.T("whom.me"), Chosen: d.For == nil})
	switch chosen := v.Get("for"); {
	case chosen == forMe:
		return h.name(c, who, d, nil)
	case next[chosen] != "":
		return c.see("/drafts/" + d.ID + "/for/" + next[chosen])
	case len(relations) == 0:
		f.Hint = c.l.T("whom.in_person")
	}
	return c.askForm(page.Ask{
		Heading: c.l.T("whom.title"), Text: c.in(d.Procedure.Name), Fields: []page.Field{f}, Button: c.l.T("continue"),
		Back: c.base() + "/drafts/" + d.ID, Help: c.l.T("whom.help"),
	}, faultIf(v != nil, "for", c.l.T("whom.no_choice")))
}

func relationIn(all []paperkind.Relation, id string) (paperkind.Relation, bool) {
	if i := slices.IndexFunc(all, func(r paperkind.Relation) bool { return r.ID == id }); i >= 0 {
		return all[i], true
	}
	return paperkind.Relation{}, false
}

func (h *whomPages) name(c *call, who premises.Citizen, d view.Draft, whom *ledger.Whom) error {
	if err := h.drafts.Name(c.r.Context(), who, d.ID, whom); err != nil {
		return err
	}
	return c.seeDone("/drafts/"+d.ID, "saved")
}

// details asks who the person or organisation concerned is.
func (h *whomPages) details(c *call, who premises.Citizen) error {
	d, v, err := h.ownDraft(c, who)
	p, _ := h.procedure(d.Procedure.Code, d.Procedure.Version)
	r, ok := relationIn(h.book().RelationsFor(p), c.r.PathValue("relation"))
	if err != nil || !ok {
		return cmp.Or(err, error(errNotFound))
	}
	whom := ledger.Whom{Filer: h.book().Filer(r, p, who.Proved())}
	out := page.Ask{
		Heading: c.in(r.Label), Text: c.l.T("whom.lead"), Button: c.l.T("save_continue"),
		Back: c.base() + "/drafts/" + d.ID + "/for", Help: proofWords(c, whom.Filer),
	}
	if v == nil {
		out.Fields = subjectFields(c.l, r, subjectValues(c.l, h.known(c, who, d, r)))
		return c.askForm(out, nil)
	}
	out.Fields = subjectFields(c.l, r, typedAll(v))
	if faults := append(page.Overlong(c.l, out.Fields...), typedSubject(c, who, r, v, &whom)...); len(faults) > 0 {
		return c.askForm(out, faults)
	}
	return h.name(c, who, d, &whom)
}

// known is what an earlier dossier, or else the draft, says of the person concerned.
func (h *whomPages) known(c *call, who premises.Citizen, d view.Draft, r paperkind.Relation) ledger.Whom {
	for _, known := range h.found(c, who, d.ID).Household() {
		if known.Code == c.r.URL.Query().Get("as") {
			return ledger.Whom{Subject: known.Subject}
		}
	}
	if d.For != nil && d.For.Filer.Relation == r.ID {
		return *d.For
	}
	return ledger.Whom{}
}

func proofWords(c *call, f dossier.Filer) string {
	var names []string
	for _, r := range f.Papers {
		if !r.Optional {
			names = append(names, c.in(r.Name))
		}
	}
	if len(names) == 0 {
		return ""
	}
	return c.l.T("whom.proofs", strings.Join(names, "; "))
}

func subjectValues(l text.Lang, w ledger.Whom) map[string]string {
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
func needsNumber(r paperkind.Relation) bool { return r.Kind() == dossier.Authorised && !r.Organisation }

func subjectFields(l text.Lang, r paperkind.Relation, v map[string]string) []page.Field {
	out := page.PersonFields(l, v, r.Organisation)
	if !needsNumber(r) {
		out[1].Hint = l.T("whom.identity_hint")
	}
	add := func(name, label string, kind page.FieldKind, width string) {
		out = append(out, page.Field{
			Name: name, Label: label, Kind: kind, Value: v[name], Width: width, Optional: true, Auto: "off",
			MaxBytes: dossier.MaxName,
		})
	}
	add("address", l.T("register.address"), page.TextField, "")
	add("phone", l.T("register.phone"), page.TelField, "m")
	if r.Kind() == dossier.Authorised {
		out = append(out, dayField(l, "date", l.T("counter.ground_date"), v["date"]))
		add("number", l.T("counter.ground_number"), page.TextField, "m")
	}
	return out
}

func dayField(l text.Lang, name, label, value string) page.Field {
	return page.Field{Name: name, Label: label, Hint: l.T("date.hint"), Kind: page.DateField, Value: value, Width: "s"}
}

// typedSubject reads the person concerned and the paper of authority into w, and lists what is wrong.
func typedSubject(c *call, who premises.Citizen, r paperkind.Relation, v url.Values, w *ledger.Whom) []page.Problem {
	identity, faults := typedIdentity(c.l, v)
	switch firm := directory.KindOf(identity) == directory.Business; {
	case typed(v, "identity") == "" && !needsNumber(r):
		identity, faults = "", nil
	case len(faults) == 0 && !r.Organisation: // a household business has its owner's number
		faults = append(faultIf(firm, "identity", c.l.T("whom.not_person")),
			faultIf(identity == who.Identity, "identity", c.l.T("whom.own_number"))...)
	}
	contact, badContact := typedContact(c.l, v, false)
	w.Subject = dossier.Applicant{
		Name: typed(v, "name"), Identity: identity, Phone: contact.Phone, Address: contact.Address,
	}
	faults = slices.Concat(faultIf(w.Subject.Name == "", "name", c.l.T("counter.no_name")), faults, badContact)
	if r.Kind() != dossier.Authorised {
		return faults
	}
	day, badDay := typedDay(c.l, v, "date")
	w.Filer.Authority.Date, w.Filer.Authority.Number = day, typed(v, "number")
	return slices.Concat(faults, badDay, faultIf(day > c.date(), "date", c.l.T("whom.future")))
}

// fillIn puts what is known of the people into the empty fields of a form that is not done yet. It tells whether the
// form has such fields, and any was filled.
func (h *whomPages) fillIn(who premises.Citizen, d view.Draft, f *form.Form, values map[string]string) (filled bool) {
	if d.FormDone || d.Code != "" || d.For.Open() && formpage.AsksKnown(f) {
		return false
	}
	subject, filer := d.For.People(who)
	var other *formpage.Person
	if filer != nil {
		other = &formpage.Person{Applicant: filer.Person}
	}
	filled = formpage.Fill(f, values, nil, formpage.Known(f, formpage.Person{Applicant: subject}, other))
	for _, q := range f.Fields() {
		id := q.ID
		if values[id] != "" || q.Known != "" || filer == nil && strings.Contains(id, ".") {
			continue
		}
		q.ID = strings.ReplaceAll(id, ".", "_") // as the relations name the child or the dead
		values[id] = h.book().Detail(d.Procedure.Code, q, subject, cmp.Or(filer, &dossier.Filer{}).Relation)
	}
	return filled
}

// subjectOf names for whom a draft is, "" for who writes it.
func subjectOf(who premises.Citizen, d view.Draft) string {
	if subject, filer := d.For.People(who); filer != nil {
		return subject.Name
	}
	return ""
}

// withSubject adds to the name of a procedure for whom it was filed, if that is known and somebody else.
func withSubject(procedure, subject string, who premises.Citizen) string {
	if subject == "" || persons.SameName(subject, who.Person().Name) {
		return procedure
	}
	return procedure + " – " + subject
}

// whomTasks is the first line of a draft's tasks. Under a mandate there is nothing to say.
func whomTasks(c *call, who premises.Citizen, d view.Draft) []page.Task {
	if who.Agent != nil || d.Corrects {
		return nil
	}
	task := page.Task{
		Name: c.l.T("whom.title"), URL: c.base() + "/drafts/" + d.ID + "/for",
		Tag: progressTag(c.l, !d.For.Open(), false),
	}
	if d.For == nil {
		task.Tag = tag(c.l, "whom.me", text.Good)
	}
	return []page.Task{task}
}

// checkPeople puts the person concerned and the filer in the place of the first group, and says what keeps the
// citizen from sending.
func checkPeople(c *call, who premises.Citizen, d view.Draft, out *page.Check) {
	if who.May(directory.MaySend) != nil {
		out.Ready, out.NotReady = false, c.l.T("whom.colleague")
	}
	switch subject, filer := d.For.People(who); {
	case filer == nil:
	case d.Corrects:
		out.Groups[0] = subjectGroup(c, subject)
	case d.For.Open():
		out.Ready, out.NotReady, out.Groups = false, c.l.T("whom.no_choice"), out.Groups[1:]
	default:
		by := filerGroup(c, filer)
		by.Change = out.Groups[0].Change
		out.Groups = append([]page.Group{subjectGroup(c, subject), by}, out.Groups[1:]...)
		if who.Agent == nil {
			out.Groups[0].Change = c.base() + "/drafts/" + d.ID + "/for"
		}
	}
}

func subjectGroup(c *call, who dossier.Applicant) page.Group {
	return page.Group{
		Title: c.l.T("counter.subject"),
		Rows:  applicantRows(c.l, who.Name, who.Identity, who.Phone, who.Email, who.Address),
	}
}

// filerGroup says who has filed online for another, and how much of that is proved.
func filerGroup(c *call, f *dossier.Filer) page.Group {
	in := f.Or(nil)
	in.Authority.Relation = cmp.Or(c.in(f.As), in.Authority.Relation)
	rows := slices.DeleteFunc(filerRows(c.l, in), func(r page.Row) bool { return r.Value == "" })
	proof := map[bool]string{true: c.l.T("whom.proved"), false: c.l.T("whom.unproved")}
	rows = append(rows, page.Row{Label: c.l.T("whom.filer_proof"), Value: proof[f.Proved]})
	if f.Authority.Mandate {
		rows = append(rows, page.Row{Label: c.l.T("whom.giver_proof"), Value: proof[f.GiverProved]})
	}
	return page.Group{Title: c.l.T("counter.filer"), Rows: rows}
}

// whomGroups show who has filed a dossier online for whom, and which papers came from earlier dossiers. The desk
// shows the person concerned by itself.
func whomGroups(c *call, v view.Dossier) (out []page.Group) {
	if v.Filer != nil && c.door == page.Portal {
		out = append(out, subjectGroup(c, v.Applicant))
	}
	if v.Filer != nil {
		out = append(out, filerGroup(c, v.Filer))
	}
	origins := page.Group{Title: c.l.T("reuse.origins")}
	for _, f := range v.Papers {
		if i := slices.IndexFunc(v.Reused, func(r dossier.Reused) bool { return r.Blob == f.Blob }); i >= 0 {
			origins.Rows = append(origins.Rows, page.Row{Label: f.Name, Value: originWords(c, v.Reused[i])})
		}
	}
	if len(origins.Rows) > 0 {
		out = append(out, origins)
	}
	return out
}
