package web

import (
	"cmp"
	"mime"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/form"
	"motcua/node/letter"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/view"
)

// myPages show citizens their own dossiers.
type myPages struct {
	drafts    *office.Drafts
	elsewhere func(*call, premises.Citizen) []page.Away
	lookup    *lookup
	offices   OfficeTables
	portal    *view.Portal

	slots *portalSlots
}

func (h *myPages) confirmation(c *call, who premises.Citizen) error {
	v, err := h.portal.Receipt(c.r.Context(), who, c.r.PathValue("code"))
	if err != nil {
		return err
	}
	out := page.Confirmation{
		Code: v.Alias, Procedure: c.in(v.Procedure.Name), Office: c.name(v.Office), At: v.Submitted.Time(),
		Local: v.Office.Code == c.here, Fee: !v.Procedure.Free(),
		Contacts: h.lookup.contacts(c, v.Office),
	}
	if err := h.slots.confirmation.fill(c, confirmationSlot{v, &out}); err != nil {
		return err
	}
	return c.show(out)
}

func (h *myPages) receipt(c *call, who premises.Citizen) error {
	out, err := h.receiptOf(c, who)
	if err != nil {
		return err
	}
	return c.show(out)
}

// receiptOf is a letter: its words are Vietnamese.
func (h *myPages) receiptOf(c *call, who premises.Citizen) (page.Receipt, error) {
	v, err := h.portal.Receipt(c.r.Context(), who, c.r.PathValue("code"))
	if err != nil {
		return page.Receipt{}, err
	}
	qr, err := page.NewQR(v.Alias)
	if err != nil {
		return page.Receipt{}, err
	}
	vi := text.VI
	out := page.Receipt{
		Code: v.Alias, Portal: letter.HeadAt(v.Portal.Code, v.Submitted.Time(), h.offices.Office).Name, QR: qr,
	}
	sender := v.Applicant
	if v.Filer != nil {
		sender, out.Rows = v.Filer.Person, []page.Row{{Label: vi.T("counter.subject"), Value: v.Applicant.Name}}
	}
	out.Rows = append(out.Rows,
		page.Row{Label: vi.T("label.procedure"), Value: v.Procedure.Name.VI},
		page.Row{
			Label: vi.T("label.office"), Value: letter.HeadAt(v.Office.Code, v.Submitted.Time(), h.offices.Office).Name,
		},
		page.Row{Label: vi.T("label.submitted"), Value: vi.Time(v.Submitted.Time())},
		page.Row{Label: vi.T("check.applicant"), Value: sender.Name},
		page.Row{Label: vi.T("register.phone"), Value: sender.Phone})
	for _, f := range v.Papers {
		out.Files = append(out.Files, f.Name)
	}
	if o, _ := h.offices.Office(v.Office.Code); o.Phone+o.Address.VI != "" {
		out.Rows = append(out.Rows, page.Row{Label: vi.T("contact.title"), Value: text.Address(o.Address.VI, o.Phone)})
	}
	return out, nil
}

func (h *myPages) dossiers(c *call, who premises.Citizen) error {
	out := page.Dossiers{Advice: entranceOf(c).Advice(who.Account)}
	var asking sync.WaitGroup
	var errSlot error
	asking.Go(func() { out.Away = h.elsewhere(c, who) })
	asking.Go(func() { errSlot = h.slots.dossiers.fill(c, dossiersSlot{who, &out}) })
	mine, complete, err := h.portal.MyDossiers(c.r.Context(), who)
	asking.Wait()
	if err = cmp.Or(err, errSlot); err != nil {
		return err
	}
	drafts, err := h.drafts.List(c.r.Context(), who)
	if err != nil {
		return err
	}
	filed, begun, whole, err := h.listOpened(c)
	if err != nil {
		return err
	}
	mine, drafts, complete = append(mine, filed...), append(drafts, begun...), complete && whole
	if !complete {
		out.AsOf = c.l.T("mine.asof")
	}
	for _, d := range drafts {
		out.Drafts = append(out.Drafts, page.Begun{
			ID: d.ID, Office: c.name(d.Office), At: d.Updated,
			Procedure: withSubject(c.in(d.Procedure.Name), subjectOf(who, d), who),
		})
	}
	if complete && len(mine) >= directory.MaxMine {
		out.AsOf = c.l.T("mine.newest", c.l.Number(directory.MaxMine))
	}
	mine, out.Pages = paged(c, "/dossiers", "page", mine)
	for _, m := range mine {
		name := c.in(m.Procedure)
		if name == "" {
			name = c.l.T("label.dossier") + " " + m.Code
		}
		name = withSubject(name, m.Subject, who)
		f := page.Filed{
			Code: m.Code, Procedure: name, Holder: c.name(m.Holder), Tag: page.StateTag(c.l, m.Status), Due: m.Due,
		}
		if m.Status == dossier.StatusSupplement {
			f.DueLabel = c.l.T("ask.until")
		}
		out.Rows = append(out.Rows, f)
	}
	return c.show(out)
}

func (h *myPages) dossier(c *call, who premises.Citizen) error {
	if _, ok := dossier.NormalCode(c.r.PathValue("code")); !ok {
		return errNotFound
	}
	v, err := h.portal.MyDossier(c.r.Context(), who, c.r.PathValue("code"))
	if directory.CodeOf(err) == directory.NoLeader {
		return &stop{http.StatusServiceUnavailable, page.Unreached(c.l)}
	}
	if err != nil {
		return err
	}
	code := v.Code
	if code == "" {
		code = v.Alias
	}
	out := page.Dossier{
		Code: code, Procedure: c.in(v.Procedure.Name), Root: c.name(v.Office), Holder: c.name(v.Holder),
		Accepted:  v.Code != "" && v.Code != v.Alias,
		Submitted: v.Submitted.Time(), AcceptedAt: v.Accepted.Time(), Standing: c.l.State(v.Status), Due: dueOf(c, v),
		AsOf: v.AsOf, Fresh: v.Fresh, Steps: stepsOf(c, v), Groups: filedGroups(c, v),
	}
	out.Contacts, out.Onward = h.lookup.contacts(c, v.Office, v.Holder), onward(c, v)
	out.Procedure = withSubject(out.Procedure, v.Applicant.Name, who)
	out.Forgotten, out.Unseen = forgotten(c.l, v), unseenWords(c, v)
	v.Looks, out.LookPages = paged(c, "/dossiers/"+code, "looks", v.Looks)
	for _, l := range v.Looks {
		out.Looks = append(out.Looks, page.Look{
			At: premises.Millis(l.At), Where: c.name(l.ShownBy), By: whoLooked(c, l), Why: whyLooked(c, l),
		})
	}
	out.Closed = h.lookup.closedElsewhere(c, v.Office.Code)
	if out.Accepted {
		out.Alias = v.Alias
	}
	if gone(v.Status) {
		out.Holder, out.Rate = "", true
	}
	if out.Ask, err = h.offered(c, who, code, v); err != nil {
		return err
	}
	if out.Unheard, err = h.unheard(c, who, v); err != nil {
		return err
	}
	if v.Status != "" && len(v.Steps)+len(v.Papers) > 0 { // more than where it is was found
		out.Evidence = c.base() + "/dossiers/" + code + "/evidence"
	}
	if v.Withdrawable() && who.May(directory.MaySend) == nil {
		out.Withdraw = c.base() + "/dossiers/" + code + "/withdraw"
	}
	if v.Status == dossier.StatusRefused || v.Status == dossier.StatusStopped || v.Outcome == dossier.Rejected {
		out.Reason = endReason(c.l, v)
	}
	link := func(d digest.Digest) string { return c.base() + "/dossiers/" + code + "/files/" + d.String() }
	out.Papers, out.Results = fileRows(c.l, v.Papers, link), resultRows(c.l, v, link)
	if err := h.slots.dossier.fill(c, myDossierSlot{v, &out}); err != nil {
		return err
	}
	return c.show(out)
}

// purpose words why somebody looked.
// whoLooked names staff with their role, applicants by their name alone.
func whoLooked(c *call, l view.Look) string {
	if l.SignedInAt.Code != "" {
		return l.Name
	}
	return text.Address(l.Name, c.l.Role(directory.Role(l.Role)))
}

// whyLooked is the purpose of a look, and where its session was signed if not at the office that showed it: a session
// made up by another office's node betrays itself here.
func whyLooked(c *call, l view.Look) string {
	if l.SignedInAt.Code == "" || l.SignedInAt.Code == l.ShownBy.Code {
		return purposeWords(c.l, l.Purpose)
	}
	return purposeWords(c.l, l.Purpose) + " · " + c.l.T("look.signed_in", c.name(l.SignedInAt))
}

func purposeWords(l text.Lang, p string) string {
	switch p {
	case "intake", "work", "file", "evidence", "applicant", "counter", "offer", "reuse":
		return l.T("look." + p)
	case "national", "events", "export_statistics", "export_register", "export_survey":
		return l.T("look." + p)
	}
	return l.T("look.other")
}

func (h *myPages) file(c *call, who premises.Citizen) error {
	b, err := digest.Parse(c.r.PathValue("blob"))
	if _, ok := dossier.NormalCode(c.r.PathValue("code")); err != nil || !ok {
		return errNotFound
	}
	info, body, err := h.portal.File(c.r.Context(), who, c.r.PathValue("code"), b)
	if err != nil {
		return err
	}
	defer body.Close()
	return sendFile(c, b, info, body)
}

// kinds are the media types a file may be sent as; anything else goes as plain bytes.
var kinds = map[string]string{blob.PDF: "PDF", blob.JPEG: "JPEG", blob.PNG: "PNG", blob.DOCX: "DOCX", blob.ODT: "ODT"}

// disposition names the file for the browser: letters of every script, no path.
func disposition(name string) string {
	if s := mime.FormatMediaType("attachment", map[string]string{"filename": inFolder(name)}); s != "" {
		return s
	}
	return "attachment"
}

// fileRow is a file in a list.
func fileRow(l text.Lang, f sheet.File, link func(digest.Digest) string) page.Download {
	out := page.Download{File: f, Type: kinds[f.MediaType], Detail: scanLine(l, f.Scan)}
	if link != nil {
		out.URL = link(f.Blob)
	}
	return out
}

func fileRows(l text.Lang, fs []sheet.File, link func(digest.Digest) string) (out []page.Download) {
	for _, f := range fs {
		out = append(out, fileRow(l, f, link))
	}
	return out
}

// applicantRows lists the details of a person that are known.
func applicantRows(l text.Lang, name, identity, phone, email, address string) (out []page.Row) {
	for _, r := range []page.Row{
		{Label: l.T("register.name"), Value: name}, {Label: l.T("register.identity"), Value: l.Identity(identity)},
		{Label: l.T("register.phone"), Value: phone}, {Label: l.T("register.email"), Value: email},
		{Label: l.T("register.address"), Value: address},
	} {
		if r.Value != "" {
			out = append(out, r)
		}
	}
	return out
}

// answerGroups shows a form as it was filled in, a group for each section. The first group links to where it can be
// changed.
func answerGroups(c *call, p directory.Procedure, answers []byte, change string) (out []page.Group) {
	f, err := form.Compile(p.Form)
	if err != nil || len(answers) == 0 {
		return nil
	}
	return rowGroups(c, f, f.Show(answers), c.l.T("tasks.form"), change)
}

// rowGroups puts answers under their headings, and those before the first heading under a title. The link that
// changes a group of the form leads to that group.
func rowGroups(c *call, f *form.Form, rows []form.Row, title, change string) (out []page.Group) {
	for _, r := range rows {
		if r.Section.VI != "" || len(out) == 0 {
			g := page.Group{Title: cmp.Or(c.in(r.Section), title), Change: change}
			if group, _, nested := strings.Cut(r.ID, "."); nested && change != "" {
				g.Change += "#f-" + group
			}
			out = append(out, g)
		}
		g, value := &out[len(out)-1], c.in(r.Value)
		if q, _ := f.Field(r.ID); len(q.Columns()) > 3 { // each row fills several lines
			value = strings.ReplaceAll(value, "\n", "\n\n")
		}
		g.Rows = append(g.Rows, page.Row{Label: c.in(r.Label), Value: value})
	}
	return out
}

// stepsOf is the way of a dossier: its acceptance, then the steps of its route.
func stepsOf(c *call, v view.Dossier) []page.Step {
	var out []page.Step
	for _, e := range v.History {
		if e.Kind != act.Accepted && e.Kind != act.Refused || e.Child {
			continue
		}
		s := page.Step{
			Title: eventTitle(c.l, v, e), Where: c.name(e.Office), State: page.StepDone, At: e.At.Time(),
			By: actorName(c.l, e.Actor, e.For),
		}
		if e.Kind == act.Refused {
			return []page.Step{
				{Title: s.Title, Where: s.Where, State: page.StepBad, At: s.At, By: s.By,
					Label: c.l.State(dossier.StatusRefused).Label},
			}
		}
		out = append(out, s)
	}
	if len(out) == 0 {
		out = admissionByState(c, v)
	}
	for _, s := range v.Steps {
		if s.State == sheet.StepSkipped {
			continue
		}
		out = append(out, stepOf(c, v, s))
	}
	out = withTakings(c, out, v)
	if v.Code == "" && len(out) > 1 {
		for i := range out[1:] {
			out[i+1].State = page.StepTodo
		}
	}
	return out
}

// admissionByState is the first step where no event tells of it: the code and the state do.
func admissionByState(c *call, v view.Dossier) []page.Step {
	switch {
	case v.Code != "":
		return []page.Step{{Title: c.l.Act(act.Accepted), State: page.StepDone}}
	case v.Status == dossier.StatusRefused:
		return []page.Step{{Title: c.l.Act(act.Refused), State: page.StepBad, Label: c.l.State(v.Status).Label}}
	case v.Status.Ended():
		return nil
	}
	return []page.Step{
		{Title: c.l.Act(act.Accepted), Where: c.name(v.Office), State: page.StepNow, Label: c.l.T("step.todo")},
	}
}

// unseenWords says that the steps may be further than the page knows, "" where they cannot.
func unseenWords(c *call, v view.Dossier) string {
	if !v.LastStateOnly {
		return ""
	}
	return c.l.T("step.unseen", c.name(v.Office))
}

// withTakings adds the changes of the office in charge, each before what was done after it.
func withTakings(c *call, out []page.Step, v view.Dossier) []page.Step {
	for _, e := range v.History {
		if e.Kind != act.Taken || e.Child {
			continue
		}
		i := slices.IndexFunc(out, func(s page.Step) bool { return s.At.IsZero() || s.At.After(e.At.Time()) })
		if i < 0 {
			i = len(out)
		}
		out = slices.Insert(out, i, page.Step{
			Title: c.l.Act(e.Kind), Where: c.name(e.Office), State: page.StepDone, At: e.At.Time(),
		})
	}
	return out
}

func stepOf(c *call, v view.Dossier, s sheet.Step) page.Step {
	out := page.Step{
		Title: c.in(s.Step.Name), Where: c.name(s.Office), At: s.At.Time(), By: actorName(c.l, s.By, s.For),
		Note: s.Note, State: page.StepTodo,
	}
	if s.Unknown {
		out.State = page.StepUnknown
		return out
	}
	switch s.State {
	case sheet.StepDone:
		out.State = page.StepDone
		if v.Earlier != nil && s.At.IsZero() && s.Step.Kind != directory.StepReturn {
			out.Label = c.l.T("earlier.done")
		} else if s.Step.Kind == directory.StepDecide {
			out.Label = c.l.Outcome(outcomeOf(v, s))
		}
		if out.Label == c.l.Outcome(dossier.Rejected) {
			out.State = page.StepBad
		}
	case sheet.StepCurrent:
		out.State = page.StepNow
	case sheet.StepSent:
		out.State = page.StepNow
		out.Label, out.Due = askedWords(c.l, v, s)
		if s.Body != "" {
			out.Label, out.Due = c.l.T("liaison.waits"), s.Due.Time()
		}
	}
	out.Where = cmp.Or(s.Body, out.Where)
	return out
}

// outcomeOf is the decision of a step, from the history.
func outcomeOf(v view.Dossier, s sheet.Step) dossier.Outcome {
	for _, e := range slices.Backward(v.History) {
		if e.Outcome != 0 && e.Step == s.Step.Name {
			return e.Outcome
		}
	}
	return 0
}

// askedWords says how far the office is that was asked for a step: the last request of the history, and whether it was
// received.
func askedWords(l text.Lang, v view.Dossier, s sheet.Step) (label string, due time.Time) {
	label = l.T("step.todo") // of a nested step, until its office is asked
	if slices.ContainsFunc(v.History, func(e sheet.Event) bool { return e.To.Code == s.Office.Code }) {
		label = l.State(dossier.StatusRequested).Label
	}
	// The date in the first request to the office in charge is no promise: the clock starts on arrival.
	onArrival := v.Intake != nil && v.Intake.InCharge != ""
	var first directory.OfficeCode
	for _, e := range v.History {
		switch {
		case e.Kind == act.Requested && onArrival:
			onArrival, first = false, e.To.Code
		case e.Kind == act.Arrived && first == s.Office.Code:
			label = l.T("step.now")
		case e.Kind == act.Requested && e.To.Code == s.Office.Code:
			due = e.Due.Time()
		case e.Kind == act.Received && e.Office.Code == s.Office.Code:
			label = l.T("step.now")
		}
	}
	return label, due
}

// offered adds to what an applicant is asked for how to reply, or that he has.
func (h *myPages) offered(c *call, who premises.Citizen, code string, v view.Dossier) (*page.Asked, error) {
	out := wantedOf(c, v)
	if out == nil {
		return nil, nil
	}
	sent, err := h.drafts.Replied(who, v.Ask.ID)
	if out.Once, out.Begin = newOnce(), c.base()+"/dossiers/"+code+"/reply"; sent {
		out.Sent = c.l.T("ask.sent", c.name(v.Office))
	}
	return out, err
}

// unheard says what an applicant must know of his last reply, or of the question to it; "" for nothing.
func (h *myPages) unheard(c *call, who premises.Citizen, v view.Dossier) (string, error) {
	lost, ok, err := h.drafts.LostReply(who, v.Chain)
	switch {
	case ok && lost.Withdraw && !v.Status.Ended():
		return c.l.T("reply.kept", c.l.Time(lost.At)), err
	case ok && !lost.Withdraw:
		return c.l.T("reply.lost", c.l.Time(lost.At), c.name(v.Office)), err
	case v.Status == dossier.StatusSupplement && v.Ask.ID.IsZero():
		return c.l.T("ask.unseen", c.name(v.Office)), err
	}
	return "", err
}
