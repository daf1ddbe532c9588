package desk

import (
	"cmp"
	"errors"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms"
	"motcua/node/integration/national/bridge"
	"motcua/node/store/peer"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// DossierPages show staff a dossier with its files.
type DossierPages struct {
	desk   *query.Desk
	lists  *query.Lists
	branch *bridge.Branch
	slots  *Slots
	team   *teamPages
	trails *Trails
	asker  *peer.Asker
}

// DossierBar tells which dossier a page of the desk is about.
func DossierBar(c *site.Request, v query.Dossier) ui.Bar {
	summary := v.Summary()
	b := ui.Bar{
		Heading: c.Lang.T("label.dossier"), Code: v.Code, Procedure: c.Short(v.Procedure), Applicant: v.Concerns(),
		Tag: present.StatusTag(c, summary), Due: v.Due.Time(), English: v.Lang == string(i18n.EN),
	}

	switch {
	case v.IsChild:
		if v.ForAnother() != string(c.Here) {
			b.Heading = c.Lang.T("label.request")
		}
		b.Detail = c.Lang.T("label.root") + ": " + c.OfficeName(v.Office)
	case v.Accepted.IsZero():
		b.Heading, b.Code, b.Due = c.Lang.T("label.submission"), v.Alias, time.Time{}
		b.Detail = c.Lang.T("submission.from", c.OfficeName(v.Portal), c.Lang.Time(v.Submitted.Time()))
		if v.InCharge != "" {
			b.Detail = i18n.Address(b.Detail, c.Lang.T("inbox.for", c.Lookup.OfficeName(c, directory.OfficeCode(v.InCharge))))
		}
	}

	if summary.Phase == status.Ready && v.Outcome == dossier.Rejected {
		b.Detail = i18n.Address(label.Outcome(c.Lang, v.Outcome), b.Detail)
	}
	if summary.Phase.Asked() || v.Duty.From != 0 {
		b.Due = time.Time{} // the clock stands
	}
	left := present.TimeLeft(c, v.Summary())
	b.Left, b.Late = left.Label, left.Tone == i18n.Bad
	return b
}

// groups show the applicant, and what was filed.
func (h *DossierPages) groups(c *site.Request, v query.Dossier) []ui.Group {
	who := v.Applicant
	applicant := ui.Group{Title: c.Lang.T("check.applicant"), Rows: present.PersonRows(c.Lang, who)}
	if v.Filer == nil { // else it stands with the filer
		applicant.Rows = append(applicant.Rows, present.CheckedRow(c.Lang, v.CheckedBy()))
	}
	applicant.Rows = append(applicant.Rows, present.FilledRows(c.Lang, "national.origin", h.branch.Origin(v.Alias))...)
	if v.Intake != nil || v.Filer != nil {
		applicant.Title = c.Lang.T("counter.subject")
	}
	for i, r := range applicant.Rows {
		if r.Label == c.Lang.T("register.identity") { // that label instructs who types the number
			applicant.Rows[i].Label = c.Lang.T("case.identity")
		}
	}

	filed := present.FiledGroups(c, v)
	for i, g := range filed {
		if absorb(&applicant, g, who) { // a further role of hers, as the mother, keeps its group
			filed = slices.Delete(filed, i, i+1)
			break
		}
	}
	return append([]ui.Group{applicant}, filed...)
}

// absorb takes a group of answers into that of the applicant, if it has the applicant's name and number. The group's
// title becomes the label of the name, and what both say stands once.
func absorb(applicant *ui.Group, g ui.Group, who dossier.Applicant) bool {
	hasNumber := func(r ui.Row) bool { return strings.Contains(r.Value, who.Identity) }
	if who.Identity == "" || !slices.ContainsFunc(g.Rows, hasNumber) || g.Rows[0].Value != who.Name {
		return false
	}

	g.Rows[0].Label = g.Title
	own := slices.DeleteFunc(applicant.Rows[1:], func(r ui.Row) bool {
		saysTheSame := func(answer ui.Row) bool { return answer.Value == r.Value }
		return r.Value == who.Identity || slices.ContainsFunc(g.Rows, saysTheSame)
	})
	applicant.Rows = append(g.Rows, own...)
	return true
}

// FileURL links to a file of a chain where its bytes are here.
func FileURL(c *site.Request, chain digest.Digest) func(digest.Digest) string {
	return func(d digest.Digest) string { return c.Base() + "/desk/files/" + chain.String() + "/" + d.String() }
}

func (h *DossierPages) deskDossier(c *site.Request, a directory.Account) error {
	v, err := h.Load(c, a)
	if err != nil {
		return err
	}
	if isSubmission(v) {
		return c.RedirectDone(submissionPath(v.Alias), c.Notice())
	}
	return h.show(c, a, v)
}

// isSubmission tells whether a dossier waits to be accepted or refused.
func isSubmission(v query.Dossier) bool {
	return !v.IsChild && v.Accepted.IsZero() && !v.Status.Ended()
}

func (h *DossierPages) show(c *site.Request, a directory.Account, v query.Dossier) error {
	p, err := h.Page(c, a, v)
	if err != nil {
		return err
	}
	return c.Show(p)
}

// ShowBeside shows the page of an act inside that of its dossier, where the tab or section with an ID is open.
func (h *DossierPages) ShowBeside(
	c *site.Request, a directory.Account, v query.Dossier, tab string, act ui.Page,
) error {
	p, err := h.Page(c, a, v)
	if err != nil {
		return err
	}
	p.Open = tab
	c.Around.Within = p
	return c.Show(act)
}

// Page is the page of a dossier or submission, with what later features add.
func (h *DossierPages) Page(c *site.Request, a directory.Account, v query.Dossier) (DeskDossier, error) {
	others, err := h.lists.OthersOf(a, v)
	if err != nil { // the dossier is shown without them
		c.Log.Error("other dossiers of a person not read", "chain", v.Chain.Short(), "err", err)
	}
	out := h.ownParts(c, a, v)
	out.History = WithWarned(c, h.desk.Ledger, v.Chain, out.History)
	c.Around.Warnings = Warnings(c, h.desk.Ledger, a, v.Chain)
	out.Open, out.Others = cmp.Or(c.Param("tab"), tabAfter(c.Notice())), otherCases(c, others)
	if isSubmission(v) {
		addAcceptance(c, v, &out)
		out.Warnings = append(out.Warnings, h.otherTerms(c, &v)...)
	}
	if out.Accept != nil {
		out.Accept.Fee = h.slots.Fee.ask(c, waitingTerms(c, h.desk.Ledger, v.Alias), nil)
	}
	if err := h.addCase(c, v, &out); err != nil {
		return out, err
	}
	err = h.slots.Dossier.Fill(c, DossierSlot[DeskDossier]{a, v, &out})
	linkCorrection(c, v, out.Groups, out.Rectify)
	if slices.ContainsFunc(out.Acts, func(a ui.Act) bool { return a.URL != "" && a.Why != "" }) {
		out.Team.State = ui.Tag{} // the act's tag says what the dossier waits for
	}
	if v.AwaitsSignature() {
		out.Team.State = ui.Tag{} // beside it, the bar's tag would read as what the applicant sees
	}
	if IsRecalled(v) {
		out.Bar.Tag = ui.PhaseTag(c.Lang, status.Recalled)
		out.Team.State = ui.Tag{}
	}
	return out, err
}

// IsRecalled tells whether a finished dossier has no valid result left, also after its return.
func IsRecalled(v query.Dossier) bool {
	for _, r := range v.Results {
		if r.Amended.At == 0 {
			return false
		}
	}
	return len(v.Results) > 0 && (v.Summary().Phase.HasResult() || v.Summary().Phase.StepsDone())
}

// tabAfter is the section that shows what an act has just done, by the name of its notice; "" for the first.
func tabAfter(done string) string {
	switch e, _ := action.Named(done); {
	case done == "note_kept" || done == "assigned":
		return NotesTab
	case e.Group == action.Fee:
		return FeeTab
	case done == "dispatch", done == "came_back",
		slices.Contains([]action.Kind{action.Consulted, action.Referred, action.DutyAsked, action.Answered, action.Lapsed},
			e.Kind):
		return LiaisonTab
	case slices.Contains([]action.Kind{action.Decided, action.Corrected, action.Recalled, action.Registered}, e.Kind):
		return ResultsTab
	case e.Kind == action.Supplemented || e.Kind == action.Scanned || e.Kind == action.Struck:
		return PapersTab
	}
	return ""
}

func otherCases(c *site.Request, lines []query.Line) (out []Case) {
	for _, l := range lines {
		out = append(out, Case{
			Code: l.Code, URL: c.Base() + rowPath(l.Row), Procedure: c.In(l.Procedure), Tag: stateOf(c, l),
			Received: time.UnixMilli(cmp.Or(l.Row.Accepted, l.Row.Updated)),
		})
	}
	return out
}

// linkCorrection puts the link that corrects them beside the applicant and the answers; at is "" for none.
func linkCorrection(c *site.Request, v query.Dossier, groups []ui.Group, at string) {
	groups[0].Change = at
	for _, answers := range present.AnswerGroups(c, v.Procedure, v.Answers, at) {
		if i := slices.IndexFunc(groups, func(g ui.Group) bool { return g.Title == answers.Title }); i > 0 {
			groups[i].Change = answers.Change
		}
	}
}

// ownParts are what the desk shows of a dossier without later features.
func (h *DossierPages) ownParts(c *site.Request, a directory.Account, v query.Dossier) DeskDossier {
	out := DeskDossier{
		Bar: DossierBar(c, v), Acts: h.acts(c, v), Steps: deskSteps(c, v), Groups: h.groups(c, v),
		Slots:   PapersOf(c, v),
		Results: present.ResultRows(c, v, FileURL(c, v.Chain)), History: present.History(c, v),
		Due:       present.DueOf(c, v),
		Forgotten: present.Forgotten(c.Lang, v),
		Evidence:  c.Base() + "/desk/evidence/" + v.Chain.String(), Forked: v.Forks > 0,
		Ask: present.WantedOf(c, v), Unseen: present.UnseenWords(c, v), Told: present.ToldOf(c.Lang, v.Told),
		Team: h.team.teamwork(c, a, v.Chain), Left: present.TimeLeft(c, v.Summary()),
	}
	out.Child = v.IsChild
	out.Request = out.Bar.Heading == c.Lang.T("label.request")
	if len(v.Wished) > 0 && out.Ask == nil && !v.Status.Ended() {
		out.Wish = &Wish{From: wisher(c, v), Items: present.WantedItems(c, v.Procedure, v.Wished)}
	}
	if e, waits := returnedMemo(v); waits {
		out.News = append(out.News, c.Lang.T("memo.returned_by", c.OfficeName(e.Office), e.Note))
	}
	if !v.IsChild && v.Summary().Phase.WithoutResult() || v.Outcome == dossier.Rejected {
		out.Reason = present.EndReason(c.Lang, v)
	}
	if v.EndedAt.Code != "" {
		out.EndedAt = c.Lang.T("case.ended_at", c.OfficeName(v.EndedAt))
	}
	for _, s := range v.Sending {
		out.Pending = append(out.Pending,
			c.Lang.T("case.pending_line", parcelWords(c.Lang, s.Kind)+" – "+c.OfficeName(s.To), c.Lang.Time(s.Since)))
	}
	return out
}

// deskSteps are the steps of a dossier. Its root sees all steps of a request as begun; the office that was asked knows
// which of them is at hand.
func deskSteps(c *site.Request, v query.Dossier) []ui.Step {
	steps := present.StepsOf(c, v)
	if !v.IsChild || v.Next == nil {
		return steps
	}
	next := c.In(v.Next.Step.Name)
	at := slices.IndexFunc(steps, func(s ui.Step) bool { return s.State == ui.StepNow && s.Title == next })
	for i := at + 1; at >= 0 && i < len(steps); i++ {
		if steps[i].State == ui.StepNow && steps[i].Where == steps[at].Where {
			steps[i].State, steps[i].Label = ui.StepTodo, ""
		}
	}
	return steps
}

// wisher is the office that has sent its part back last.
func wisher(c *site.Request, v query.Dossier) string {
	for _, e := range slices.Backward(v.History) {
		if e.Kind == action.SentBack {
			return c.OfficeName(e.Office)
		}
	}
	return c.OfficeName(v.Office)
}

// returnedMemo is the event by which an office has sent a memorandum back, until that office is asked again.
func returnedMemo(v query.Dossier) (returned overview.Event, waits bool) {
	for _, e := range v.History {
		askedAgain := e.Kind == action.Requested && e.To.Code == returned.Office.Code
		if e.Kind == action.MemoReturned {
			returned, waits = e, true
		} else if askedAgain || e.Kind == action.MemoIssued {
			waits = false
		}
	}
	return returned, waits && !v.Status.Ended()
}

// Load reads the dossier of the address.
func (h *DossierPages) Load(c *site.Request, a directory.Account) (query.Dossier, error) {
	chain, err := c.PathDigest("chain")
	if err != nil {
		return query.Dossier{}, err
	}
	v, err := h.desk.Dossier(c.R.Context(), a, chain)
	if err == nil {
		h.trails.enter(c, a, chain)
	}
	if directory.CodeOf(err) == directory.NotFound {
		if gone := h.desk.Ledger.Destroyed(chain); gone != nil {
			err = errors.Join(site.ErrNotFound, gone)
		}
	}
	return v, err
}

func (h *DossierPages) officeFile(c *site.Request, a directory.Account) error {
	chain, b, err := FileOfPath(c)
	if err != nil {
		return err
	}
	info, body, err := h.desk.File(c.R.Context(), a, chain, b)
	if err != nil {
		return err
	}
	defer body.Close()
	return site.SendFile(c, b, info, body)
}

// PapersOf are the documents of a dossier's case, and any other that it has. One that a counter has received is not
// missing for want of a scan.
func PapersOf(c *site.Request, v query.Dossier) (out []ui.Slot) {
	served := slices.ContainsFunc(v.History, func(e overview.Event) bool { return e.Kind == action.Served })
	for _, s := range present.PaperSlots(c, v.Procedure.Requirements, v.Papers, FileURL(c, v.Chain)) {
		document, ofCase := v.Terms.Document(s.ID)
		handed, received := present.ReceivedPaper(v, s.ID)
		s.Typed, s.Served, s.Unsorted = document.Typed, served, document.Unsorted
		s.Shown = document.Use == terms.Shown && (handed.Shown || !received && !document.Due)
		s.OnPaper = received && !s.Shown

		if ofCase || received || len(s.Files) > 0 {
			out = append(out, s)
		}
	}

	memos := slices.DeleteFunc(slices.Clone(v.Papers), func(f overview.File) bool {
		return !dossier.OfMemo(f.Requirement)
	})
	if len(memos) > 0 {
		files := present.FileRows(c, memos, FileURL(c, v.Chain))
		out = append(out, ui.Slot{ID: "memos", Name: c.Lang.T("memo.files"), Optional: true, Files: files})
	}
	return out
}

func FileOfPath(c *site.Request) (chain, file digest.Digest, err error) {
	chain, errChain := c.PathDigest("chain")
	file, err = c.PathDigest("blob")
	return chain, file, cmp.Or(errChain, err)
}
