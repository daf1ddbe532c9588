package portal

import (
	"cmp"
	"io"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/attachment"
	"motcua/node/casework/mandate"
	"motcua/node/casework/query"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/dossier/headline"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/status"
	"motcua/node/office"
	"motcua/node/result/delivery"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// myPages show citizens their own dossiers, and let them reply and withdraw.
type myPages struct {
	auth     *site.Auth
	drafts   *office.Drafts
	carry    *carryPages
	mandates *mandate.Access
	portal   *query.Portal
	returns  *delivery.Returns

	slots *Slots
}

func (h *myPages) confirmation(c *site.Request, who env.Citizen) error {
	v, err := h.portal.Receipt(c.R.Context(), who, c.R.PathValue("code"))
	if err != nil {
		return err
	}
	if !v.Summary().Phase.Filed() { // what it says of the next steps is out of date
		return c.Redirect("/dossiers/" + v.Alias)
	}

	out := Confirmation{
		Code: v.Alias, Procedure: c.Short(v.Procedure), Office: c.OfficeName(v.Office), At: v.Submitted.Time(),
		InCharge: c.Lookup.OfficeName(c, inCharge(&v)),
		Local:    v.Office.Code == c.Here,
		Contacts: c.Lookup.Contacts(c, v.Office),
		InPerson: c.In(v.Terms.Delivery.Visit()),
	}
	if out.Secret, err = h.secretOf(c, who, &v); err != nil {
		return err
	}
	if out.Secret != "" {
		out.Link = keepLink(c, v.Alias, out.Secret)
	}
	if err := h.slots.Confirmation.Fill(c, ConfirmationSlot{v, &out}); err != nil {
		return err
	}
	return c.Show(out)
}

// inCharge is the office that decides. The centre may receive for it.
func inCharge(v *query.Receipt) directory.OfficeCode {
	return cmp.Or(directory.OfficeCode(v.ForAnother()), v.Office.Code)
}

// secretOf returns the secret of what was filed at this portal. An agent gets none: it would outlast the mandate.
func (h *myPages) secretOf(c *site.Request, who env.Citizen, v *query.Receipt) (string, error) {
	if who.Agent != nil || v.Portal.Code != c.Here {
		return "", nil
	}
	return slip.Issue(c.R.Context(), h.portal.Env, v.Chain, 0)
}

func (h *myPages) receipt(c *site.Request, who env.Citizen) error {
	out, err := h.receiptOf(c, who)
	if err != nil {
		return err
	}
	return c.Show(out)
}

// receiptOf is a letter: its words are Vietnamese.
func (h *myPages) receiptOf(c *site.Request, who env.Citizen) (Receipt, error) {
	v, err := h.portal.Receipt(c.R.Context(), who, c.R.PathValue("code"))
	if err != nil {
		return Receipt{}, err
	}
	qr, err := ui.NewQR(v.Alias)
	if err != nil {
		return Receipt{}, err
	}
	vi := i18n.VI
	name := func(office directory.OfficeCode) string {
		return letter.HeadAt(office, v.Submitted.Time(), c.Lookup.Offices.Office).Name
	}
	out := Receipt{Code: v.Alias, Portal: name(v.Portal.Code), QR: qr}
	sender := v.Applicant
	if v.Filer != nil {
		sender, out.Rows = v.Filer.Person, ui.Rows(vi, "counter.subject", v.Applicant.Name)
	}
	out.Rows = append(out.Rows, ui.Rows(vi,
		"label.procedure", v.Procedure.Name.VI,
		"label.office", name(inCharge(&v)),
	)...)
	if v.ForAnother() != "" {
		out.Rows = append(out.Rows, ui.Rows(vi, "label.root", name(v.Office.Code))...)
	}
	out.Rows = append(out.Rows, ui.Rows(vi,
		"label.submitted", vi.Time(v.Submitted.Time()),
		"check.applicant", sender.Name,
		"register.phone", sender.Phone,
	)...)
	for _, f := range v.Papers {
		out.Files = append(out.Files, f.Name)
	}
	if o := c.Lookup.Contact(c, v.Office.Code); o.Phone+o.Address.VI != "" {
		out.Rows = append(out.Rows, ui.Rows(vi, "contact.title", i18n.Address(o.Address.VI, o.Phone))...)
	}

	secret, err := h.secretOf(c, who, &v)
	if secret != "" {
		out.Rows = append(out.Rows, ui.Rows(vi, "confirm.secret", secret)...)
	}
	return out, err
}

func (h *myPages) dossiers(c *site.Request, who env.Citizen) error {
	out := Dossiers{Advice: site.EntranceOf(c).Advice(who.Account), Local: who.Local}
	var asking sync.WaitGroup
	var errSlot error
	asking.Go(func() { out.Away = h.carry.elsewhere(c, who) })
	asking.Go(func() { errSlot = h.slots.Dossiers.Fill(c, DossiersSlot{who, &out}) })
	a, err := h.affairsOf(c, who)
	asking.Wait()
	if err = cmp.Or(err, errSlot); err != nil {
		return err
	}
	if out.Needs, err = h.allNeeds(c, who, a, maxNeeding); err != nil {
		return err
	}
	var lines []query.Track
	lines, out.Pages = site.Paged(c, "/dossiers", "page", a.dossiers)
	for _, t := range lines {
		out.Rows = append(out.Rows, h.filed(c, who, t, a.headlines))
	}
	out.AsOf, out.Unreached = a.gaps(c.Lang), unreached(c, slices.DeleteFunc(lines, func(t query.Track) bool {
		return !t.Unanswered
	}))
	return c.Show(out)
}

// gaps says why a list may lack dossiers; "" where it has all.
func (a affairs) gaps(l i18n.Lang) string {
	switch {
	case !a.complete:
		return l.T("mine.asof")
	case len(a.dossiers) >= directory.MaxMine:
		return l.T("mine.newest", l.Number(directory.MaxMine))
	}
	return ""
}

// filed is a line of the list. Known has the headlines of the dossiers that were read.
func (h *myPages) filed(c *site.Request, who env.Citizen, t query.Track, known headlines) Filed {
	head, read := known[t.Code]
	if !read {
		head = headline.Of(h.portal.HeadlineFacts(t), c.Now())
	}

	name := cmp.Or(c.In(t.Procedure), c.Lang.T("label.dossier")+" "+t.Code)
	return Filed{
		Code: t.Code, Procedure: present.WithSubject(name, t.Subject, who), Holder: c.OfficeName(t.Office),
		Tag: present.HeadlineTag(c, head), Detail: present.LineDetail(c, t, head),
	}
}

// isUnknown tells whether an error says no more than that the reader has no such dossier.
func isUnknown(err error) bool {
	_, destroyed := ledger.AsDestroyed(err)
	return directory.CodeOf(err) == directory.NotFound && !destroyed && !ledger.SaysLost(err)
}

// notInAccount leads to the way by which a slip opens a dossier. It does not tell whether there is one.
func notInAccount(c *site.Request) ui.Trouble {
	code, _ := dossier.NormalCode(c.R.PathValue("code"))
	return ui.Trouble{
		Heading: c.Lang.T("open.not_yours"), What: c.Lang.T("open.not_yours_text"),
		Link: ui.Link{URL: openURL(c, code), Label: c.Lang.T("track.title")},
	}
}

// applicantsSteps are the steps of a dossier. While it waits for a supplement, the step at hand says so. An office
// is named where it changes, and what the offices hand over to each other is work in progress.
func applicantsSteps(c *site.Request, v query.Dossier) []ui.Step {
	steps := present.StepsOf(c, v)
	for i, s := range slices.Backward(steps) {
		if i > 0 && s.Where == steps[i-1].Where {
			steps[i].Where = ""
		}
		if s.State == ui.StepNow && v.Summary().Phase.Asked() {
			steps[i].Label = c.Lang.T("step.waits")
		} else if s.State == ui.StepNow && v.Summary().Phase == status.Waiting && !v.Summary().AwaitsDuty() {
			steps[i].Label, steps[i].Due = "", time.Time{}
		}
	}
	return steps
}

// namedPapers are the files of a dossier, each with the name of the paper that it is.
func namedPapers(c *site.Request, v query.Dossier) []ui.Download {
	files := present.FileRows(c, v.Papers, fileLink(c, v))
	for i, f := range files {
		name := c.In(attachment.Requirement(v.Procedure, f.Requirement).Name)
		if f.Scan != nil {
			name = cmp.Or(f.Scan.Title, name)
		}
		files[i].Paper = cmp.Or(name, c.Lang.T("papers.others"))
	}
	return files
}

// faulted are the files of the papers that are asked for again.
func faulted(files []ui.Download, wants []dossier.Want) (out []ui.Download) {
	for _, f := range files {
		asked := func(w dossier.Want) bool { return w.Requirement != "" && w.Requirement == f.Requirement }
		if !slices.ContainsFunc(wants, asked) {
			continue
		}
		if len(wants) == 1 {
			f.Paper = ""
		}
		out = append(out, f)
	}
	return out
}

func (h *myPages) file(c *site.Request, who env.Citizen) error {
	b, err := digest.Parse(c.R.PathValue("blob"))
	if _, ok := dossier.NormalCode(c.R.PathValue("code")); err != nil || !ok {
		return site.ErrNotFound
	}
	info, body, err := h.portal.File(c.R.Context(), who, c.R.PathValue("code"), b)
	if err != nil {
		return err
	}
	defer body.Close()

	record := func() {
		if err := h.returns.Downloaded(c.R.Context(), who, c.R.PathValue("code"), b); err != nil {
			c.Log.Warn("a download is not recorded", "err", err)
		}
	}
	return site.SendFile(c, b, info, &untilEnd{Reader: body, left: info.Size, atEnd: record})
}

// untilEnd calls atEnd before it gives out the last bytes of a file. So the applicant's next page knows of it.
type untilEnd struct {
	io.Reader
	left  int64
	atEnd func()
}

func (r *untilEnd) Read(b []byte) (int, error) {
	n, err := r.Reader.Read(b)
	r.left -= int64(n)
	if n > 0 && r.left == 0 {
		r.atEnd()
	}
	return n, err
}

// unheard says what an applicant must know of his last reply, or of the question to it; "" for nothing.
func (h *myPages) unheard(c *site.Request, who env.Citizen, v query.Dossier) (string, error) {
	lost, ok, err := h.drafts.LostReply(who, v.Chain)
	stillOpen := lost.Ask == v.Ask.ID
	if lost.Ask.IsZero() {
		stillOpen = v.Correctable()
	}

	switch {
	case ok && lost.Withdraw && v.Withdrawable():
		return c.Lang.T("reply.withdraw_again", c.Lang.Time(lost.At)), err
	case ok && !lost.Withdraw && stillOpen:
		return c.Lang.T("reply.send_again", c.Lang.Time(lost.At)), err
	case ok && lost.Withdraw && !v.Status.Ended():
		return c.Lang.T("reply.kept", c.Lang.Time(lost.At)), err
	case ok && !lost.Withdraw:
		return c.Lang.T("reply.lost", c.Lang.Time(lost.At), c.OfficeName(v.Office)), err
	case v.Summary().Phase.Asked() && v.Ask.ID.IsZero():
		return c.Lang.T("ask.unseen", c.OfficeName(v.Office)), err
	}
	return "", err
}
