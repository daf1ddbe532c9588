package web

import (
	"net/url"

	"motcua/node/page"
	"motcua/node/proposal"
	"motcua/node/text"
)

func (x *proposalCall) review() error { return x.showReview("", nil) }

func (x *proposalCall) showReview(reason string, faults []page.Problem) error {
	k := x.item.Case
	if k.WhyNotDecide != nil {
		return k.WhyNotDecide
	}
	by := x.queue.Signatory(x.r.Context(), x.actor)
	choice, seen := k.Choice(by), ""
	out := page.Proposal{Heading: x.l.T("proposal.review"), Back: x.base() + signingPath, Links: []page.Link{
		{URL: x.url("/draft"), Label: x.l.T("proposal.edit")},
		{URL: x.url("/decide"), Label: x.l.T("proposal.otherwise")},
		{URL: x.url(""), Label: x.l.T("proposal.dossier")},
	}}
	if k.Signable() {
		sign := signForm(x.call, by, "proposal.sign_one")
		seen, out.Rows, sign.Title = seenURL(x.call, choice), proposalRows(x.l, k), sign.Buttons[0].Label
		if k.ByClerk() {
			sign.Text += " " + x.l.T("clerk.sign_how")
		}
		for _, e := range x.drafts.Departures(k) {
			out.Rows = append(out.Rows, page.DepartureRow(x.l, e))
		}
		tick := page.ProposalButton{Label: x.l.T("proposal.tick"), Main: true, Key: "S"}
		out.Forms = []page.ProposalForm{{Action: x.url("/review/tick"), Buttons: []page.ProposalButton{tick}}, sign}
	}
	out.Forms = append(out.Forms, page.ProposalForm{
		Title: x.l.T("proposal.back"), Action: x.url("/review/back"),
		Fields:  page.Beside([]page.Field{page.BackField(x.l, reason)}, faults),
		Buttons: []page.ProposalButton{{Label: x.l.T("proposal.back")}},
	})
	for i := range out.Forms {
		out.Forms[i].Hidden = []page.Row{{Label: "pick", Value: choice.String()}}
	}
	x.path, x.around.List, x.around.Next = reviewPath(choice.Chain), page.Link{}, "" // its list is the queue
	return x.showBeside(out, by, seen, faults)
}

func proposalRows(l text.Lang, k *proposal.Case) (out []page.Row) {
	p := k.Proposal
	for _, r := range [][2]string{
		{"proposal.outcome", text.Upper(l.Outcome(p.Outcome))}, {"proposal.reason", p.Reason},
		{"proposal.source", draftName(k)}, {"proposal.note", p.Note}, {"proposal.by", handWords(l, p.By)},
		{"proposal.back_before", p.BackFor},
	} {
		if r[1] != "" {
			out = append(out, page.Row{Label: l.T(r[0]), Value: r[1]})
		}
	}
	return out
}

func draftName(k *proposal.Case) string {
	if !k.Proposal.HasDocument() {
		return ""
	}
	return k.Proposal.DocumentTitle() + " " + k.NumberShown()
}

func (x *proposalCall) tick() error {
	return x.answer("", func(_ url.Values, choice proposal.Choice) error {
		return x.queue.Tick(x.r.Context(), x.actor, choice)
	})
}

func (x *proposalCall) sendBack() error {
	return x.answer("draft_back", func(v url.Values, choice proposal.Choice) error {
		return x.queue.SendBack(x.r.Context(), x.actor, choice, v.Get("reason"), x.token(x.actor, v))
	})
}

// answer does what the signatory says of one proposal, and leads to the next one, or to the queue after the last.
func (x *proposalCall) answer(done string, do func(url.Values, proposal.Choice) error) error {
	v, err := x.post()
	if err != nil {
		return err
	}
	choice, err := proposal.ParseChoice(v.Get("pick"))
	if err != nil || choice.Chain != x.shown.Chain {
		return errMalformed
	}
	next, err := x.queue.Next(x.actor, choice.Chain)
	faults := page.Overlong(x.l, page.BackField(x.l, v.Get("reason")))
	if err == nil && len(faults) == 0 {
		faults, err = proposalFault(x.call, do(v, choice))
	}
	switch {
	case err != nil:
		return err
	case len(faults) > 0:
		return x.showReview(v.Get("reason"), faults)
	case next.IsZero():
		return x.seeDone(signingPath, done)
	}
	return x.seeDone(reviewPath(next), done)
}
