package counter

import (
	"cmp"
	"maps"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/casework/customer"
	"motcua/node/casework/filing"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/office"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/payment"
	"motcua/node/web/pages/portal"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// broughtPages open a draft that somebody brings to the counter. The officer holds a copy until it is received.
type broughtPages struct {
	carrier   *filing.Carrier
	catalogue env.Catalogue
	drafts    *office.Drafts
	mover     *filing.Mover
	roles     func(directory.Account) []directory.Role
}

func (h *broughtPages) ask(c *site.Request, _ env.Citizen) error {
	return c.AskForm(OpenAtDesk(c.Lang, "", ""), nil)
}

func (h *broughtPages) open(c *site.Request, officer env.Citizen) error {
	v, file, err := c.StreamedUpload()
	if err != nil {
		return err
	}
	var d ledger.Draft
	switch proof, faults := portal.TypedCodeAndPhone(c.Lang, v); {
	case file != nil:
		d, err = h.carrier.Read(c.R.Context(), file.Body)
		c.Drain()
	case filing.IsTicket(v.Get("code")):
		return h.scan(c, officer, v.Get("code"))
	case len(faults) > 0:
		return c.AskForm(OpenAtDesk(c.Lang, site.Typed(v, "code"), site.Typed(v, "phone")), faults)
	default:
		d, err = h.carrier.Fetch(c.R.Context(), proof, "")
	}
	if err != nil {
		return notOpened(c, v, err)
	}
	return h.hold(c, officer, d, "")
}

func (h *broughtPages) scan(c *site.Request, officer env.Citizen, digits string) error {
	d, err := h.carrier.Scan(c.R.Context(), digits)
	switch {
	case err != nil:
		return notOpened(c, nil, err)
	case d.From == nil:
		return h.hold(c, officer, d, "from_code")
	}
	return h.hold(c, officer, d, "")
}

func notOpened(c *site.Request, v url.Values, why error) error {
	faults, err := portal.OpenFault(c.Lang, why)
	if err != nil {
		return err
	}
	if bad := site.BadPaperFault(c, why); bad != nil {
		faults = bad
	}
	return c.AskForm(OpenAtDesk(c.Lang, site.Typed(v, "code"), site.Typed(v, "phone")), faults)
}

// maxBrought is how many copies an officer holds beside the one that is opened.
const maxBrought = 2

func (h *broughtPages) hold(c *site.Request, officer env.Citizen, d ledger.Draft, done string) error {
	p, _ := h.catalogue.Procedure(d.Procedure, d.ProcVersion)
	if !slices.Contains(h.roles(officer.In(p.Field)), directory.DeskOfficer) {
		return &account.NotMine{Field: p.Field, Op: "open draft"}
	}
	older, err := h.drafts.List(c.R.Context(), officer)
	for i := maxBrought; err == nil && i < len(older); i++ {
		err = h.drafts.Delete(c.R.Context(), officer, older[i].ID)
	}
	if err != nil {
		return err
	}
	id, err := h.carrier.Begin(c.R.Context(), officer, d, site.NewOnce())
	if err != nil {
		return err
	}
	return c.RedirectDone("/desk/counter?draft="+id, done)
}

// broughtDraft is the draft that a form of the counter goes on with; zero for none.
type broughtDraft struct {
	ledger.Draft
	id    string
	taken []dossier.Attachment
}

// openBrought reads the draft that the form or its address names. At first, it fills in people and procedure.
func (f *visitForm) openBrought() {
	id := cmp.Or(f.Values.Get("draft"), f.Call.Param("draft"))
	if !portal.DraftID.MatchString(id) {
		return
	}
	d, err := f.brought.drafts.Load(env.Citizen{Account: f.actor}, id)
	if err != nil || d.Person == nil {
		f.Fault(true, "", "brought.gone")
		return
	}
	d.For = d.AtDesk()
	if f.draft = (broughtDraft{Draft: d, id: id}); f.Values.Has("draft") {
		return
	}
	f.Values, f.Posts = url.Values{"q": {d.Procedure}, "channel": {"assisted"}, "look": {"1"}}, true
	subject := f.draft.subject()
	subject.Address = cmp.Or(d.Delivery.Address, subject.Address) // a counter posts to the one address that it has
	if fillPerson(f.Values, "", subject); d.For == nil {
		return
	}
	fillFiler(f.Lang, f.Values, *d.Person, d.For.Filer.Authority)
}

func fillFiler(l i18n.Lang, v url.Values, who dossier.Applicant, right dossier.Authority) {
	fillPerson(v, "filer-", who)
	maps.Copy(v, url.Values{"for": {"another"}, "relation": {right.Relation}, "right-number": {right.Number}})
	if right.Date.Validate() == nil {
		v.Set("right-date", l.Day(right.Date))
	}
	for name, kind := range present.Grounds {
		if kind == right.Kind {
			v.Set("right", name)
		}
	}
}

func fillPerson(v url.Values, prefix string, who dossier.Applicant) {
	for name, value := range map[string]string{
		"identity": who.Identity, "name": who.Name, "phone": who.Phone, "address": who.Address, "email": who.Email,
	} {
		v.Set(prefix+name, value)
	}
}

// askBrought fills in the draft's case and answers. Another procedure or person leaves the draft behind.
func (f *visitForm) askBrought() {
	d := &f.draft
	if d.id == "" {
		return
	}
	who := d.subject()
	other := who.Name != "" && who.Identity != f.subject.Identity && !customer.SameName(who.Name, f.subject.Name)
	if other || d.Procedure != f.procedure.Code {
		f.Forget(payment.FormPrefix, casePrefix)
		*d, f.Grew = broughtDraft{}, true
		return
	}
	f.Hide("draft", d.id)
	if questions, err := form.Compile(f.procedure.Form); err == nil && f.another {
		f.Values.Set("office", d.Office)
		f.Values.Set("return", d.Delivery.Method)
		if d.Delivery.Desk != string(f.Call.Here) {
			f.Values.Set("return_at", d.Delivery.Desk)
		}
		for question, option := range d.Case {
			f.Values.Set(casePrefix+question, option)
		}
		for id, value := range questions.Values(d.Answers) {
			f.Values.Set(payment.FormPrefix+id, value)
		}
	}
}

// askBroughtPapers offers the draft's files for a requirement, or for "" those that answer none. It tells whether
// any is taken.
func (f *visitForm) askBroughtPapers(requirement string) (some bool) {
	if f.wrong != nil {
		return f.noteWrongFiles(requirement)
	}
	for i, file := range f.draft.Papers {
		if !(query.Draft{Procedure: f.procedure}).AsksFor(file.Requirement) {
			file.Requirement = ""
		}
		if file.Requirement != requirement {
			continue
		}
		name := "brought-" + strconv.Itoa(i)
		if f.another {
			f.Values.Set(name, "true")
		}
		f.Part().Papers = append(f.Part().Papers, ui.PaperRow{
			Paper: f.Field(name, f.Lang.T("brought.paper", file.Name), ui.CheckField),
			Held:  f.Call.Base() + "/desk/counter/draft/" + f.draft.id + "/" + file.Blob.String(),
		})
		if f.Values.Get(name) != "" {
			f.draft.taken, some = append(f.draft.taken, file), true
		}
	}
	return some
}

func (d broughtDraft) subject() dossier.Applicant {
	if d.For != nil {
		return d.For.Subject
	}
	return *d.Person
}

func (d broughtDraft) has(requirement string) bool {
	return slices.ContainsFunc(d.Papers, func(a dossier.Attachment) bool { return a.Requirement == requirement })
}

// releaseBrought takes a draft that was received off its applicant's list. The officer's copy stays for a form that is
// sent twice.
func (f *visitForm) releaseBrought() {
	if from := f.draft.From; from != nil && f.visit.Refusal == "" {
		f.brought.mover.Release(f.Call.R.Context(), *from)
	}
}

// atCounter lets an officer of the counter use a handler of drafts, as the owner of those that were brought.
func (h *counterPages) atCounter(serve site.CitizenHandler) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		if err := h.requireOfficer(c, a); err != nil {
			return err
		}
		return serve(c, env.Citizen{Account: a})
	}
}
