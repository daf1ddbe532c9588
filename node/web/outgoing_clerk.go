package web

import (
	"errors"
	"net/http"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/blob"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/proposal"
	"motcua/node/text"
)

// clerkPages list what is signed and waits for the records clerk, and issue it.
type clerkPages struct{ *signingPages }

const issuePath = outgoingPath + "/issue"

func (h clerkPages) counts(c *call, a directory.Account) ([]page.Count, error) {
	if !h.book.register.MayIssue(a) {
		return nil, nil
	}
	_, n, err := h.queue.Signed(a)
	return []page.Count{{Label: c.l.T("clerk.count"), URL: c.base() + issuePath, N: n}}, err
}

func (h clerkPages) list(c *call, a directory.Account) error {
	q := c.r.URL.Query()
	out, err := h.queueOf(c, a, func(string) bool { return q.Has("all") })
	if err != nil {
		return err
	}
	if q.Has("issued") {
		h.tellIssued(c, a, &out, h.lastDone(a))
	}
	return c.show(out)
}

func (h clerkPages) queueOf(c *call, a directory.Account, ticked func(choice string) bool) (page.SignQueue, error) {
	at := c.base() + issuePath
	out := page.SignQueue{Issuing: true, All: at + "?all", None: at, Sign: page.ProposalForm{
		Action: at, Text: c.l.T("clerk.how"), Buttons: []page.ProposalButton{{Label: c.l.T("clerk.issue")}},
	}}
	all, _, err := h.queue.Signed(a)
	if err != nil {
		return out, err
	}
	for _, k := range all {
		line := signedLine(c, k)
		line.Ticked = ticked(line.Choice)
		out.Ready = append(out.Ready, line)
	}
	out.Once = newOnce()
	err = h.warn(c, &out, all)
	return out, err
}

func signedLine(c *call, k *proposal.Case) page.QueueLine {
	line := queueLine(c, k, proposal.Signatory{})
	by, digital := k.SignedBy()
	line.URL, line.Choice = c.base()+issuePath+"/"+k.State.Chain.String(), k.ToIssue().String()
	line.Draft, line.Note = page.Link{URL: line.URL + "/pdf", Label: draftName(k)}, handWords(c.l, by)
	if line.Tag = tag(c.l, "clerk.by_hand", text.Quiet); digital {
		line.Tag = tag(c.l, "clerk.signed", text.Good)
	}
	return line
}

func (h clerkPages) tellIssued(c *call, a directory.Account, out *page.SignQueue, done []proposal.Done) {
	if len(done) > 0 {
		out.Also = []page.DoneList{{Heading: c.l.N("clerk.issued", len(done)), Links: h.doneLinks(c, a, done)}}
	}
	byHand := slices.DeleteFunc(slices.Clone(done), func(d proposal.Done) bool { return d.How == proposal.Sealed })
	if len(byHand) > 0 {
		heading := c.l.N("proposal.by_hand", len(byHand))
		out.Also = append(out.Also, page.DoneList{Heading: heading, Links: h.doneLinks(c, a, byHand)})
	}
}

func (h clerkPages) issue(c *call, a directory.Account) error {
	if a.SecondFactor() { // it uses the office's seal
		if sent, err := c.sure(a, people.SignFresh); sent {
			return err
		}
	}
	picked, choices, err := postedChoices(c)
	if err != nil {
		return err
	}
	done, stopped := h.queue.Issue(c.r.Context(), a, choices)
	if stopped == nil && len(done.Left) == 0 {
		h.keepDone(a, done.Done)
		return c.see(issuePath + "?issued")
	}
	faults, err := proposalFault(c, stopped)
	if err != nil {
		return err
	}
	out, err := h.queueOf(c, a, func(choice string) bool { return slices.Contains(picked["pick"], choice) })
	if err != nil {
		return err
	}
	for _, f := range faults {
		out.Problems = append(out.Problems, page.Problem{Text: f.Text}) // this form has no PIN to stand beside
	}
	out.Problems = append(out.Problems, h.leftWords(c, a, "clerk.left", done.Left)...)
	h.tellIssued(c, a, &out, done.Done)
	return c.show(out)
}

func (h clerkPages) load(c *call, a directory.Account) (*proposal.Case, error) {
	chain, err := digest.Parse(c.r.PathValue("chain"))
	if err != nil {
		return nil, errNotFound
	}
	k, err := h.queue.SignedCase(a, chain)
	if errors.Is(err, proposal.ErrNotSigned) {
		return nil, &stop{http.StatusConflict, page.BrokenRule(c.l, c.l.T(proposal.ErrNotSigned.Key))}
	}
	return k, err
}

func (h clerkPages) one(c *call, a directory.Account) error { return h.showOne(c, a, "", nil) }

func (h clerkPages) showOne(c *call, a directory.Account, reason string, faults []page.Problem) error {
	k, err := h.load(c, a)
	if err != nil {
		return err
	}
	line := signedLine(c, k)
	pick := []page.Row{{Label: "pick", Value: line.Choice}}
	c.embeds = true
	return c.show(page.Proposal{
		Form: page.Form{Once: newOnce(), Problems: faults}, Heading: c.l.T("clerk.title"), Back: c.base() + issuePath,
		Bar: page.Bar{
			Procedure: line.Procedure, Code: line.Code, Applicant: line.Applicant, Left: line.Left, Late: line.Late,
		},
		Stage: line.Tag, PDF: line.Draft.URL, Rows: []page.Row{
			{Label: c.l.T("outgoing.kind"), Value: line.Draft.Label}, {Label: c.l.T("outgoing.c_signer"), Value: line.Note},
		},
		Forms: []page.ProposalForm{{
			Action: c.base() + issuePath, Hidden: pick,
			Buttons: []page.ProposalButton{{Label: c.l.T("clerk.one"), Main: true, Key: "S"}},
		}, {
			Title: c.l.T("proposal.back"), Action: line.URL + "/back", Hidden: pick,
			Fields:  page.Beside([]page.Field{page.BackField(c.l, reason)}, faults),
			Buttons: []page.ProposalButton{{Label: c.l.T("proposal.back")}},
		}},
	})
}

func (h clerkPages) pdf(c *call, a directory.Account) error {
	k, err := h.load(c, a)
	if err != nil {
		return err
	}
	b, err := h.queue.SignedPDF(c.r.Context(), a, k)
	if err != nil {
		return err
	}
	return showBytes(c, blob.PDF, b)
}

func (h clerkPages) sendBack(c *call, a directory.Account) error {
	v, choices, err := postedChoices(c)
	if err != nil {
		return err
	}
	if len(choices) != 1 || choices[0].Chain.String() != c.r.PathValue("chain") {
		return errMalformed
	}
	faults := page.Overlong(c.l, page.BackField(c.l, v.Get("reason")))
	if len(faults) == 0 {
		faults, err = proposalFault(c, h.queue.Return(c.r.Context(), a, choices[0], v.Get("reason"), c.token(a, v)))
	}
	switch {
	case err != nil:
		return err
	case len(faults) > 0:
		return h.showOne(c, a, v.Get("reason"), faults)
	}
	return c.seeDone(issuePath, "draft_back")
}
