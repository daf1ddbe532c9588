package approval

import (
	"cmp"
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/dossier/warning"
	"motcua/node/result"
	"motcua/node/store/ledger"
)

// A signatory may write a result and sign it at once: to decide without a proposal, or to replace a result. It is
// filled, printed, numbered and signed like a draft.

// Direct is such a result.
type Direct struct {
	Content
	Replaces digest.Digest // a file of the result that it replaces; zero for a decision
	Why      string        // it is replaced, for the applicant
	Seen     string        // [Preview.Seen] of what the signatory has read
	PIN      string
}

// DirectCase loads the case of a [Direct]. Its proposal has what was typed before: for a draft, or for the result that
// is replaced. It fails with [ErrNoDecision] for a result that no decision of this chain gives.
func (ds *Drafts) DirectCase(actor directory.Account, chain, replaces digest.Digest) (c *Case, err error) {
	if replaces.IsZero() {
		c, err = ds.Case(actor, chain)
	} else {
		c, err = ds.replacing(actor, chain, replaces)
	}
	if err != nil {
		return nil, err
	}
	if c.IsMemo() {
		return nil, ErrNoDecision
	}
	p := &c.Proposal
	p.Typed = ds.stillTyped(c)
	p.Stage, p.Source, p.Doubts = Drafted, FromTemplate, nil
	p.File, p.Own = dossier.Attachment{}, false
	p.Title, p.Number = cmp.Or(p.Title, suggestedTitle(c)), ""
	return c, nil
}

// stillTyped is what was typed, without the fields whose values in the dossier were corrected since.
func (ds *Drafts) stillTyped(c *Case) Typed {
	p, before := c.Proposal, *c
	for _, k := range slices.Backward(c.Root.Corrections[min(p.Corrections, len(c.Root.Corrections)):]) {
		before.Root.Submission.Applicant = k.Was.Applicant
		if len(k.Now.Answers) > 0 {
			before.Root.Submission.Answers = k.Was.Answers
		}
	}
	typed := p.Typed.Values()
	was := c.document.Entries(ds.facts(&before), nil)
	for i, now := range c.document.Entries(ds.facts(c), nil) {
		if now.Taken != "" && now.Taken != was[i].Taken {
			delete(typed, now.ID)
		}
	}
	return TypedOf(typed)
}

// With returns a [Drafts.DirectCase] with what the signatory has typed.
func (c *Case) With(in Content) *Case {
	next := *c
	in.Source = FromTemplate
	in.Typed = TypedOf(in.Typed.Values()) // so a text never takes the place of the procedure's document
	if c.replaces != nil {
		in.Outcome = c.Proposal.Outcome
	}
	if in.Outcome == dossier.Approved && !c.Final && !c.document.Exists() && in.Text == "" && c.replaces == nil {
		in.Source = NoDraft
	}
	next.Proposal.Content = in
	return &next
}

// Preview is what a signatory must know of the document of a [Direct].
type Preview struct {
	Seen string // stands for all of its words
	// Warnings are about what was typed. It is not stored, so the dossier's own list does not know it.
	Warnings warning.List
}

// Preview prints the document of a case, and records the look.
func (ds *Drafts) Preview(ctx context.Context, actor directory.Account, c *Case, by Signatory) (Preview, error) {
	draft, f, err := ds.shown(ctx, actor, c)
	if err != nil {
		return Preview{}, err
	}
	file, err := ds.Templates.print(ctx, draft, f, c.shownValues(ds.Templates.titled(by)))
	if err != nil {
		return Preview{}, err
	}
	blanks, err := ds.proofreadBlanks(ctx, c, draft, f)
	if err != nil {
		return Preview{}, err
	}
	words, err := result.Words(file)
	if err != nil {
		return Preview{}, err
	}
	twice, err := ds.personWarnings(ctx, c)
	if err != nil {
		return Preview{}, err
	}
	jump, err := ds.Outgoing.JumpOf(c.Proposal.Number, c.Proposal.DocumentTitle())
	found := slices.Concat(
		doubtWarnings(ds.Templates.doubtsOf(words, c.Root, c.Proposal.Number)), doubtWarnings(blanks),
		ds.departureWarnings(c), ds.allowanceWarnings(c, c.Proposal.Content), twice, jump,
	)
	return Preview{Seen: digest.Of(file).String(), Warnings: found}, err
}

// SignDirect signs a [Direct], if it is filled in and is what the signatory has read. It fails like [Drafts.Save] and
// [Queue.Sign]. The same token has no second effect.
func (q *Queue) SignDirect(
	ctx context.Context, actor directory.Account, chain digest.Digest, in Direct, token string,
) (Done, error) {
	token = ledger.ActToken("direct", token)
	answer, err := q.inTurn(ctx, token, func() (string, error) {
		c, err := q.Drafts.checkedDirect(ctx, actor, chain, in)
		if err != nil {
			return "", err
		}
		b, err := q.newBatch(ctx, actor, in.PIN)
		if err != nil {
			return "", err
		}
		if c.Proposal.HasDocument() {
			shown, err := q.Drafts.Preview(ctx, actor, c, b.by)
			if err != nil {
				return "", err
			}
			if shown.Seen != in.Seen {
				return "", form.Wrong("", "direct.read_first")
			}
			ctx, err = warnings.WithDocument(ctx, shown.Warnings)
			if err != nil {
				return "", err
			}
		}
		return b.sign(ctx, c, token)
	})
	return doneOf(chain, answer), err
}

// checkedDirect is the case with a [Direct] as its proposal. It asks the rules before any key is used.
func (ds *Drafts) checkedDirect(
	ctx context.Context, actor directory.Account, chain digest.Digest, in Direct,
) (*Case, error) {
	c, err := ds.DirectCase(actor, chain, in.Replaces)
	if err != nil {
		return nil, err
	}
	c = c.With(in.Content)
	p := &c.Proposal
	switch {
	case c.WhyNotDecide != nil:
		return nil, c.WhyNotDecide
	case len(in.Typed) > maxTyped:
		return nil, form.Wrong("", "draft_field.too_long")
	case p.HasDraft() && p.Title == "":
		return nil, form.Wrong("title", "proposal.need_title")
	case p.Outcome == dossier.Rejected && p.Reason == "":
		return nil, form.Wrong("content", "proposal.need_reason")
	}
	if c.replaces != nil {
		if err := c.replaces.take(in); err != nil {
			return nil, err
		}
	}
	*p, err = ds.edited(ctx, c, Edit{Content: p.Content, Propose: true})
	if err != nil {
		return nil, err
	}
	p.Stage, p.By, p.Reason = Proposed, ds.Templates.hand(actor), in.Reason
	p.Length, p.Corrections = len(c.Chain), len(c.Root.Corrections)
	return c, ds.checkNumber(ctx, actor, c, *p)
}
