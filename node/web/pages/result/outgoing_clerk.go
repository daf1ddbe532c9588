package result

import (
	"errors"
	"net/http"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/cache"
	"motcua/node/base/i18n"
	"motcua/node/result/approval"
	"motcua/node/store/blob"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/scan"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// clerkPages list what is signed and waits for the records clerk, and issue it.
type clerkPages struct{ *signingPages }

const IssuePath = OutgoingPath + "/issue"

func (h clerkPages) counts(c *site.Request, a directory.Account) ([]ui.Count, error) {
	if !h.book.register.MayIssue(a) {
		return nil, nil
	}
	_, n, err := h.queue.Signed(a)
	return []ui.Count{c.Counted(IssuePath, "clerk.count", n)}, err
}

func (h clerkPages) list(c *site.Request, a directory.Account) error {
	q := c.R.URL.Query()
	out, err := h.queueOf(c, a, asAsked(q))
	if err != nil {
		return err
	}
	if q.Has("issued") {
		done, _ := cache.Load(h.batches, a.ID)
		h.tellDone(c, a, &out, done)
	}
	return c.Show(out)
}

func (h clerkPages) queueOf(c *site.Request, a directory.Account, ticked ticking) (SignQueue, error) {
	at := c.Base() + IssuePath
	out := SignQueue{Issuing: true, All: at + "?all", None: at, Sign: ProposalForm{
		Action: at, Text: c.Lang.T("clerk.how"), Buttons: []ProposalButton{{Label: c.Lang.T("clerk.issue")}},
	}}
	all, _, err := h.queue.Signed(a)
	if err != nil {
		return out, err
	}
	for _, k := range all {
		line := signedLine(c, k)
		warnings := h.addWarnings(c, a, k, &line)
		out.addReady(line, approval.Item{Case: k}, warnings, ticked)
	}
	if i := choose(c, at+"?from=0", out.Ready, all); i >= 0 {
		out.Beside, c.Embeds = &QueueDraft{QueueLine: out.Ready[i], PDF: out.Ready[i].Draft.URL}, true
	}
	out.Once = site.NewOnce()
	err = h.warn(c, &out, all)
	return out, err
}

func signedLine(c *site.Request, k *approval.Case) QueueLine {
	line := queueLine(c, k, approval.Signatory{})
	by, digital := k.SignedBy()
	line.URL, line.Choice = c.Base()+IssuePath+"/"+k.State.Chain.String(), k.ToIssue().String()
	line.Draft, line.Note = ui.Link{URL: line.URL + "/pdf", Label: draftName(k)}, handWords(c.Lang, by)
	if line.Tag = site.Tag(c.Lang, "clerk.by_hand", i18n.Quiet); digital {
		line.Tag = site.Tag(c.Lang, "clerk.signed", i18n.Good)
	}
	return line
}

func (h clerkPages) issue(c *site.Request, a directory.Account) error {
	if a.SecondFactor() { // it uses the office's seal
		if sent, err := c.RequireRecent(a, account.SignFresh); sent {
			return err
		}
	}
	picked, choices, err := postedChoices(c)
	if err != nil {
		return err
	}
	done, stopped := h.queue.Issue(desk.Showing(c, a, picked), a, choices)
	return h.finish(c, a, batch{done, stopped, IssuePath + "?issued", "clerk.left"}, func() (SignQueue, error) {
		return h.queueOf(c, a, asPosted(picked))
	})
}

func (h clerkPages) load(c *site.Request, a directory.Account) (*approval.Case, error) {
	chain, err := c.PathDigest("chain")
	if err != nil {
		return nil, err
	}
	k, err := h.queue.SignedCase(a, chain)
	if errors.Is(err, approval.ErrNotSigned) {
		return nil, site.BrokenRule(c.Lang, http.StatusConflict, c.Lang.T(approval.ErrNotSigned.Key))
	}
	return k, err
}

func (h clerkPages) one(c *site.Request, a directory.Account) error { return h.showOne(c, a, "", nil) }

func (h clerkPages) showOne(c *site.Request, a directory.Account, reason string, faults []ui.Problem) error {
	k, err := h.load(c, a)
	if err != nil {
		return err
	}
	line := signedLine(c, k)
	pick := ui.Hidden("pick", line.Choice)
	c.Embeds = true
	c.Around.Warnings = desk.Warnings(c, h.queue.Drafts.Ledger, a, k.State.Chain)
	return c.Show(Proposal{
		Form: site.NewForm(faults...), Heading: c.Lang.T("clerk.title"), Back: c.Base() + IssuePath,
		Bar: ui.Bar{
			Procedure: line.Procedure, Code: line.Code, Applicant: line.Applicant, Left: line.Left, Late: line.Late,
		},
		Stage: line.Tag, PDF: line.Draft.URL, Rows: ui.Rows(c.Lang,
			"outgoing.kind", line.Draft.Label,
			"outgoing.c_signer", line.Note,
		),
		Forms: []ProposalForm{{
			Action: c.Base() + IssuePath, Hidden: pick,
			Buttons: []ProposalButton{{Label: c.Lang.T("clerk.one"), Main: true, Key: "S"}},
		}, {
			Title: c.Lang.T("proposal.back"), Action: line.URL + "/back", Hidden: pick,
			Fields:  ui.Beside([]ui.Field{BackField(c.Lang, reason)}, faults),
			Buttons: []ProposalButton{{Label: c.Lang.T("proposal.back")}},
		}},
	})
}

func (h clerkPages) pdf(c *site.Request, a directory.Account) error {
	k, err := h.load(c, a)
	if err != nil {
		return err
	}
	b, err := h.queue.SignedPDF(c.R.Context(), a, k)
	if err != nil {
		return err
	}
	return scan.ShowBytes(c, blob.PDF, b)
}

func (h clerkPages) sendBack(c *site.Request, a directory.Account) error {
	v, choices, err := postedChoices(c)
	if err != nil {
		return err
	}
	if len(choices) != 1 || choices[0].Chain.String() != c.R.PathValue("chain") {
		return site.ErrMalformed
	}
	faults := ui.Overlong(c.Lang, BackField(c.Lang, v.Get("reason")))
	if len(faults) == 0 {
		faults, err = proposalFault(c, h.queue.Return(c.R.Context(), a, choices[0], v.Get("reason"), c.Token(a, v)))
	}
	switch {
	case err != nil:
		return err
	case len(faults) > 0:
		return h.showOne(c, a, v.Get("reason"), faults)
	}
	return c.RedirectDone(IssuePath, "draft_back")
}
