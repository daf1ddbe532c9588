package result

import (
	"net/url"
	"slices"

	"motcua/node/base/i18n"
	"motcua/node/result/approval"
	"motcua/node/web/pages/desk"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func (x *proposalRequest) review() error { return x.showReview("", nil) }

func (x *proposalRequest) showReview(reason string, faults []ui.Problem) error {
	k := x.item.Case
	if k.WhyNotDecide != nil && !k.Reviewable() {
		return k.WhyNotDecide
	}
	by := x.queue.Signatory(x.R.Context(), x.actor)
	choice, seen := k.Choice(by), ""
	out := Proposal{Heading: x.Lang.T("proposal.review"), Back: x.Base() + SigningPath, Links: []ui.Link{
		{URL: x.url("/draft"), Label: x.Lang.T("proposal.edit")},
		{URL: x.url("/decide"), Label: x.Lang.T("proposal.otherwise")},
		{URL: x.url(""), Label: x.Lang.T("proposal.dossier")},
	}}
	if k.IsMemo() {
		out.Links = slices.DeleteFunc(out.Links, func(l ui.Link) bool { return l.URL == x.url("/decide") })
	}
	if k.Signable() {
		sign := signForm(x.Request, by, "proposal.sign_one")
		seen, out.Rows, sign.Title = seenURL(x.Request, choice), proposalRows(x.Lang, k), sign.Buttons[0].Label
		if by.Keyless() { // there is no PIN to fold away
			sign.Title = ""
		}
		if k.ByClerk() {
			sign.Text += " " + x.Lang.T("clerk.sign_how")
		}
		for _, e := range x.drafts.Departures(k) {
			out.Rows = append(out.Rows, departureRow(x.Lang, e))
		}
		tick := ProposalButton{Label: x.Lang.T("proposal.tick"), Main: true, Key: "S"}
		out.Forms = []ProposalForm{{Action: x.url("/review/tick"), Buttons: []ProposalButton{tick}}, sign}
	} else if k.Reviewable() {
		seen, out.Rows = x.url("/draft/pdf"), proposalRows(x.Lang, k)
		by = approval.Signatory{Day: by.Day} // the head of division does not sign it
		out.Heading = x.Lang.T("proposal.head_review")
		out.Links = slices.DeleteFunc(out.Links, func(l ui.Link) bool { return l.URL == x.url("/decide") })
		if k.AwaitsReview() {
			pass := ProposalButton{Label: x.Lang.T("proposal.pass"), Main: true, Key: "S"}
			out.Forms = []ProposalForm{{Action: x.url("/review/tick"), Buttons: []ProposalButton{pass}}}
		}
	}
	out.Forms = append(out.Forms, ProposalForm{
		Title: x.Lang.T("proposal.back"), Action: x.url("/review/back"),
		Fields:  ui.Beside([]ui.Field{BackField(x.Lang, reason)}, faults),
		Buttons: []ProposalButton{{Label: x.Lang.T("proposal.back")}},
	})
	for i := range out.Forms {
		out.Forms[i].Hidden = ui.Hidden("pick", choice.String())
	}
	x.OwnPath, x.Around.List, x.Around.Next = reviewPath(choice.Chain), ui.Link{}, "" // its list is the queue
	return x.showBeside(out, by, seen, faults)
}

func proposalRows(l i18n.Lang, k *approval.Case) []ui.Row {
	p := k.Proposal
	out := present.FilledRows(l,
		"proposal.outcome", k.Conclusion(l), "proposal.reason", p.Reason, "proposal.source", draftName(k),
		"proposal.note", p.Note, "proposal.by", handWords(l, p.By), "proposal.back_before", p.BackFor,
	)
	if p.Reviewed.Account != "" {
		out = append(out, ui.Rows(l, "proposal.reviewed", handWords(l, p.Reviewed))...)
	}
	return out
}

func draftName(k *approval.Case) string {
	if !k.Proposal.HasDocument() {
		return ""
	}
	return k.Proposal.DocumentTitle() + " " + k.NumberShown()
}

func (x *proposalRequest) tick() error {
	done := ""
	if x.item.Reviewable() && !x.item.Signable() {
		done = "reviewed"
	}
	return x.answer(done, func(v url.Values, choice approval.Choice) error {
		return x.queue.Tick(desk.Showing(x.Request, x.actor, v), x.actor, choice)
	})
}

func (x *proposalRequest) sendBack() error {
	return x.answer("draft_back", func(v url.Values, choice approval.Choice) error {
		return x.queue.SendBack(x.R.Context(), x.actor, choice, v.Get("reason"), x.Token(x.actor, v))
	})
}

// answer does what the signatory says of one proposal, and leads to the next one, or to the queue after the last.
func (x *proposalRequest) answer(done string, do func(url.Values, approval.Choice) error) error {
	v, err := x.Post()
	if err != nil {
		return err
	}
	choice, err := approval.ParseChoice(v.Get("pick"))
	if err != nil || choice.Chain != x.shown.Chain {
		return site.ErrMalformed
	}
	next, err := x.queue.Next(x.actor, choice.Chain)
	faults := ui.Overlong(x.Lang, BackField(x.Lang, v.Get("reason")))
	if err == nil && len(faults) == 0 {
		faults, err = proposalFault(x.Request, do(v, choice))
	}
	switch {
	case err != nil:
		return err
	case len(faults) > 0:
		return x.showReview(v.Get("reason"), faults)
	case next.IsZero():
		return x.RedirectDone(SigningPath, done)
	}
	return x.RedirectDone(reviewPath(next), done)
}
