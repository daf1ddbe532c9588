package result

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/cache"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/team"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/result/approval"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/signing"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// signingPages list what waits for a decision, and sign many proposals at once.
type signingPages struct {
	queue   *approval.Queue
	made    *site.Downloads
	team    *team.Team
	book    *outgoingPages
	batches *lastBatches
	toSign  *signable
}

// counts returns what the reader can sign, and the reader's drafts that were sent back.
func (h *signingPages) counts(c *site.Request, a directory.Account) ([]ui.Count, error) {
	sign := c.Counted(SigningPath, "proposal.to_sign", 0)
	back := ui.Count{Label: c.Lang.T("proposal.to_mend"), URL: sign.URL + "?back", Alarm: true}
	all, err := h.queue.Waiting(a)
	if err == nil {
		sign.N, err = h.toSign.count(a, all, c.Now())
	}
	back.N = len(sentBackTo(a, all))
	return []ui.Count{sign, back}, err
}

// toReview lists the proposals that wait for the reader as a head of division.
func (h *signingPages) toReview(a directory.Account) ([]approval.Waiting, error) {
	roster, err := h.team.Roster()
	if err != nil || len(roster.Divisions) == 0 {
		return nil, err
	}
	all, err := h.queue.Waiting(a)
	return slices.DeleteFunc(all, func(w approval.Waiting) bool { return !roster.Reviews(a.ID, w.Row) }), err
}

func (h *signingPages) countReviews(c *site.Request, a directory.Account) ([]ui.Count, error) {
	all, err := h.toReview(a)
	return []ui.Count{c.Counted(SigningPath+"?review", "proposal.to_review", len(all))}, err
}

func sentBackTo(a directory.Account, all []approval.Waiting) []approval.Waiting {
	return slices.DeleteFunc(all, func(w approval.Waiting) bool {
		return !w.Row.SentBack() || cmp.Or(w.Row.Handling.Officer, a.ID) != a.ID
	})
}

// askTitle is the address at which a signatory enters a missing title and comes back, "" if none is missing.
func askTitle(c *site.Request, by approval.Signatory) string {
	switch {
	case by.Title != "":
		return ""
	case c.R.Method == http.MethodPost:
		return signing.TitleURL(c, c.Base()+SigningPath)
	}
	return signing.TitleURL(c, c.R.URL.RequestURI())
}

// signForm asks for what a signatory signs with.
func signForm(c *site.Request, by approval.Signatory, button string) ProposalForm {
	key := signing.KeyField(c.Lang, by.Place, PINField(c.Lang))
	f := ProposalForm{
		Action: c.Base() + SigningPath, Text: c.Lang.T("proposal.sign_how"), Fields: []ui.Field{key},
		Buttons: []ProposalButton{{Label: c.Lang.T(button), Disabled: by.Title == ""}}, AskTitle: askTitle(c, by),
	}
	if f.Fields[0].Hint = ""; by.Keyless() {
		f.Text, f.Fields = c.Lang.T("proposal.keyless"), nil
	} else if by.Refusal != "" {
		f.Text = c.Lang.T("signer." + string(by.Refusal))
	}
	return f
}

func (h *signingPages) list(c *site.Request, a directory.Account) error {
	if site.WantsWorkbook(c) {
		return h.export(c, a)
	}
	q := c.R.URL.Query()
	out, err := h.queueOf(c, a, asAsked(q))
	if err != nil {
		return err
	}
	if len(out.Ready) > 0 && a.SecondFactor() { // before the PIN is typed, which no kept form holds
		if sent, err := c.RequireRecent(a, account.SignFresh); sent {
			return err
		}
	}
	if q.Has("all") && len(out.Sign.Fields) > 0 { // the PIN is all that is left to give
		out.Sign.Fields[0].Focus = true
	}
	if q.Has("signed") {
		done, _ := cache.Load(h.batches, a.ID)
		h.tellDone(c, a, &out, done)
	}
	return c.Show(out)
}

// lastBatches has what each officer's last batch has done, for the page that follows.
type lastBatches = cache.Map[directory.AccountID, []approval.Done]

// tellDone says what a batch has done. It calls signed only what bears digital signatures.
func (h *signingPages) tellDone(c *site.Request, a directory.Account, out *SignQueue, all []approval.Done) {
	out.ByHand = h.toSignByHand(c, a, all)

	lists := map[string][]ui.Link{} // by the key of their heading
	for _, d := range all {
		link := h.link(c, a, d.Chain)
		link.Label = i18n.Address(d.Number, link.Label)
		key := "done." + string(d.How)
		switch {
		case d.How == approval.Recorded && d.Number != "":
			key = "done.by_hand"
		case out.Issuing && d.How != approval.SentPrint:
			key = "done.issued"
		}
		lists[key] = append(lists[key], link)
	}
	for _, key := range sorting.Keys(lists) {
		out.Also = append(out.Also, doneList{Heading: c.Lang.N(key, len(lists[key])), Links: lists[key]})
	}
}

// warn says what the register is about to do with the numbers of some cases.
func (h *signingPages) warn(c *site.Request, out *SignQueue, all []*approval.Case) (err error) {
	var titles []string
	for _, k := range all {
		if k.Proposal.HasDocument() && k.Proposal.Number == "" && k.ByClerk() == out.Issuing {
			titles = append(titles, k.Proposal.DocumentTitle())
		}
	}
	out.Register = c.Base() + OutgoingPath
	out.Warnings, err = h.book.warnings(c, titles)
	return err
}

// export sends the whole queue as a workbook.
func (h *signingPages) export(c *site.Request, a directory.Account) error {
	all, err := h.queue.Waiting(a)
	if err = cmp.Or(err, site.FitsWorkbook(c, len(all))); err != nil {
		return err
	}
	var rows [][]any
	for some := range slices.Chunk(all, approval.MaxBatch) {
		items, err := h.queue.Items(a, some)
		if err != nil {
			return err
		}
		for _, it := range items {
			line := queueLine(c, it.Case, approval.Signatory{})
			h.addWarnings(c, a, it.Case, &line)
			what := append([]string{line.Draft.Label, line.Note}, line.Warnings...)
			rows = append(rows, []any{
				line.Code, line.About, line.Procedure, c.Lang.Time(time.Unix(it.State.Due, 0)),
				caseTag(c.Lang, it.Case).Label, strings.TrimSpace(strings.Join(what, "\n")),
			})
		}
	}
	if err := site.RecordList(c, h.made, all, func(w approval.Waiting) digest.Digest { return w.Row.Chain }); err != nil {
		return err
	}
	return h.made.SendTable(c, c.Lang.T("proposal.queue"), ui.Heads(c.Lang,
		"col.code", "work.col_applicant", "col.procedure", "col.due", "col.state", "col.what"), rows)
}

// link names the dossier of a chain, as far as the actor may see it.
func (h *signingPages) link(c *site.Request, a directory.Account, chain digest.Digest) ui.Link {
	link := ui.Link{URL: c.DeskURL(chain), Label: chain.Short()}
	if row, err := h.team.Row(a, chain); err == nil {
		link.Label = ledger.LineCode(row) + ", " + party.OfRow(row).String()
	}
	return link
}

func (h *signingPages) queueOf(c *site.Request, a directory.Account, ticked ticking) (SignQueue, error) {
	all, err := h.queue.Waiting(a)
	if err != nil {
		return SignQueue{}, err
	}
	cache.Delete(&h.toSign.known, a.ID) // the rail agrees with what is listed here
	only, onlyBack := "", c.HasParam("back")
	if onlyBack {
		all, only = sentBackTo(a, all), "&back"
	}
	if c.HasParam("review") {
		only = "&review"
		if all, err = h.toReview(a); err != nil {
			return SignQueue{}, err
		}
	}
	from, _ := strconv.Atoi(c.Param("from"))
	from = max(0, min(from, len(all)))
	to := min(from+approval.MaxBatch, len(all))
	items, err := h.queue.Items(a, all[from:to])
	var by approval.Signatory
	if slices.ContainsFunc(items, approval.Item.Signable) { // else the page has no use for a key
		by = h.queue.Signatory(c.R.Context(), a)
	}
	at := func(from int) string { return c.Base() + SigningPath + "?from=" + strconv.Itoa(from) + only }
	out := SignQueue{Sign: signForm(c, by, "proposal.sign"), All: at(from) + "&all", None: at(from) + "&none"}
	if out.Once, out.OnlyBack = site.NewOnce(), onlyBack; to < len(all) {
		out.More = at(to)
	}
	if from > 0 {
		out.Sign.Action = at(from)
	}
	var ready []*approval.Case
	for _, it := range items {
		line := queueLine(c, it.Case, by)
		shown := h.addWarnings(c, a, it.Case, &line)
		if !it.Signable() {
			line.Choice, line.Tag = "", caseTag(c.Lang, it.Case)
			out.Others = append(out.Others, line)
			continue
		}
		it.Ticked = it.Ticked && warnings.Reviewed(h.queue.Drafts.Store, a, it.State.Chain, shown)
		if !it.Ticked {
			out.First = cmp.Or(out.First, line.URL)
		}
		out.addReady(line, it, shown, ticked)
		ready = append(ready, it.Case)
	}
	if i := choose(c, at(from), out.Ready, ready); i >= 0 {
		out.Beside = h.draftOf(c, a, out.Ready[i], ready[i], by)
	}
	err = cmp.Or(err, h.warn(c, &out, ready))
	return out, err
}

func queueLine(c *site.Request, k *approval.Case, by approval.Signatory) QueueLine {
	p, left := k.Proposal, present.TimeLeft(c, ledger.RowSummary(&k.Row))
	line := QueueLine{
		URL: c.Base() + proposalPath(k), Code: k.Root.Code, Applicant: k.Root.Submission.Applicant.Name,
		Procedure: c.Short(k.Plan.Procedure), Tag: stageTag(c.Lang, p.Stage), Warnings: proposalWarnings(c.Lang, p),
		Note: p.By.Name, Left: left.Label, Late: left.Tone == i18n.Bad, Tone: left.Tone, By: p.By.Name,
		About: party.About(k.Root.Submission).String(),
	}
	for _, file := range []dossier.Attachment{p.File, k.Origin.Entry.File} {
		if c.Unscanned(file.Blob) {
			line.Warnings = append(line.Warnings, c.MarkUnscanned(file.Blob, file.Name))
		}
	}

	if !k.Signable() {
		return line
	}
	choice := k.Choice(by)
	line.Choice, line.Tag = choice.String(), ui.Tag{Label: k.Conclusion(c.Lang), Tone: i18n.Good}
	line.Note = strings.TrimSuffix(p.By.Name+": "+p.Note, ": ")
	if p.Outcome == dossier.Rejected {
		line.Tag.Tone, line.Note = i18n.Bad, c.Lang.T("label.reason")+": "+p.Reason+"\n"+line.Note
	}
	if p.Memo.Opinion.Verdict > dossier.Agrees {
		line.Tag.Tone = i18n.Bad
	}
	if p.HasDocument() {
		line.Draft = ui.Link{URL: seenURL(c, choice), Label: draftName(k)}
	}
	return line
}

func (h *signingPages) sign(c *site.Request, a directory.Account) error {
	if a.SecondFactor() {
		if sent, err := c.RequireRecent(a, account.SignFresh); sent {
			return err
		}
	}
	v, choices, err := postedChoices(c)
	if err != nil {
		return err
	}
	done, stopped := h.queue.Sign(desk.Showing(c, a, v), a, choices, strings.TrimSpace(v.Get(site.PINControl)))
	answered, stopped := signing.Await(c, stopped, c.Base()+SigningPath, v)
	if answered {
		return stopped
	}
	return h.finish(c, a, batch{done, stopped, SigningPath + "?signed", "proposal.left"}, func() (SignQueue, error) {
		return h.queueOf(c, a, asPosted(v))
	})
}

// batch is what signing or issuing has come to.
type batch struct {
	approval.Outcome
	stopped error  // why it has ended early
	next    string // the page that says what was done
	leftKey string // words why a dossier was left
}

// finish leads on after a batch that has done all. After any other it shows the queue again, and says what was left.
func (h *signingPages) finish(c *site.Request, a directory.Account, b batch, queue func() (SignQueue, error)) error {
	if b.stopped == nil && len(b.Left) == 0 {
		cache.Store(h.batches, a.ID, b.Done)
		return c.Redirect(b.next)
	}

	faults, err := proposalFault(c, b.stopped)
	if err != nil {
		return err
	}
	out, err := queue()
	if err != nil {
		return err
	}
	out.Sign.Fields = ui.Beside(out.Sign.Fields, faults)
	if out.Issuing && len(faults) > 0 { // its form has no PIN to stand beside
		faults[0].Field = ""
	}

	for _, left := range b.Left {
		why, err := proposalFault(c, left.Why)
		if err != nil {
			c.Log.Warn("a proposal was not signed", "chain", left.Chain.Short(), "err", err)
			why[0].Text = ui.NewTrouble(c.Lang, site.StatusOf(err)).Heading
		}
		faults = append(faults, ui.FaultAt(c.Lang, "", b.leftKey, h.link(c, a, left.Chain).Label, why[0].Text)...)
	}
	out.Problems = faults
	h.tellDone(c, a, &out, b.Done)
	return c.Show(out)
}

// postedChoices reads a form with ticked proposals.
func postedChoices(c *site.Request) (url.Values, []approval.Choice, error) {
	v, err := c.Post()
	if err != nil {
		return nil, nil, err
	}
	choices := make([]approval.Choice, len(v["pick"]))
	for i, s := range v["pick"] {
		if choices[i], err = approval.ParseChoice(s); err != nil {
			return nil, nil, site.ErrMalformed
		}
	}
	return v, choices, nil
}
