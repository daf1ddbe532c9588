package proposal

import (
	"cmp"
	"context"
	"errors"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/ledger"
	"motcua/node/result"
	"motcua/node/signer"
	"motcua/node/store"
	"motcua/node/text"
)

// Outcome is what became of a batch.
type Outcome struct {
	Decided []Choice
	Left    []Left
}

// Left is a proposal that was not signed, for a reason of its own.
type Left struct {
	Chain digest.Digest
	Why   error
}

// batch is one signing.
type batch struct {
	*Queue
	actor  directory.Account
	by     Signatory
	pin    string
	stamps result.Stamping
}

// Sign decides as proposed, in the order of the choices. The caller has asked for the actor's second factor. It ends
// early, with an error that wraps a [signer.Refusal], when a key refuses; the outcome has what was done until then.
func (q *Queue) Sign(ctx context.Context, actor directory.Account, all []Choice, pin string) (out Outcome, err error) {
	if len(all) == 0 || len(all) > MaxBatch {
		return out, Refusal{Key: "proposal.need_choice", Detail: strconv.Itoa(MaxBatch)}
	}
	b := batch{Queue: q, actor: actor, by: q.Signatory(ctx, actor), pin: pin}
	if b.by.Refusal != "" && !b.by.Keyless() {
		return out, b.by.Refusal
	}
	for _, choice := range all {
		token := ledger.ActToken("sign", digest.Of([]byte(choice.String()+string(actor.ID))).String())
		_, err := q.Drafts.Ledger.OnlyOnce(token, func() (string, error) { return b.decide(ctx, choice, token) })
		switch _, refused := errors.AsType[signer.Refusal](err); {
		case err == nil:
			out.Decided = append(out.Decided, choice)
		case refused || errors.Is(err, errNoPIN) || ctx.Err() != nil:
			return out, err
		default:
			out.Left = append(out.Left, Left{choice.Chain, err})
		}
	}
	return out, nil
}

// errNoPIN spares the token one of its few tries.
var errNoPIN = Refusal{Control: "pin", Key: "proposal.need_pin"}

func (b *batch) decide(ctx context.Context, choice Choice, token string) (string, error) {
	c, err := b.chosen(b.actor, b.by, choice)
	if err != nil || !c.Signable() {
		return "", cmp.Or(err, error(ErrChanged))
	}
	ds, p := b.Drafts, c.Proposal
	d := dossier.Decision{Outcome: p.Outcome, Reason: p.Reason}
	if p.HasDraft() {
		file, err := b.result(ctx, c)
		if err != nil {
			return "", err
		}
		d.Results = append(d.Results, file)
	}
	e, err := dossier.Decide(c.State, c.Plan, ds.actAt(b.actor, c.Held), d)
	acts := &ledger.Batch{Held: c.Held}
	if err == nil {
		err = ds.Acts.Add(ctx, acts, e)
	}
	if err != nil {
		return "", err
	}
	// The commit expects the head and the proposal that were checked. If it fails, nobody has seen the signed file.
	p.Stage, p.Claim, p.Doubts, p.BackFor = Outdated, "", nil, ""
	acts.Change.Token, acts.Change.Answer = token, "done"
	acts.Change.Also(func(t *store.Tx) error {
		return cmp.Or(put(t, choice.Chain, p), ticks.Delete(t, tickName(choice.Chain, b.actor)))
	})
	return ds.Post.Commit(ctx, acts.Change)
}

// result signs and seals the PDF that the signatory was shown.
func (b *batch) result(ctx context.Context, c *Case) (none dossier.Attachment, err error) {
	if b.pin == "" && !b.by.Keyless() {
		return none, errNoPIN
	}
	file, err := b.Drafts.PDF(ctx, b.actor, c, b.by)
	d := result.Draft{
		Number: c.Proposal.Number, Title: c.Proposal.Title, Role: cmp.Or(b.by.Title, text.VI.T("proposal.head")),
		PDF: file, Stamping: &b.stamps,
	}
	if err == nil && !b.by.Keyless() {
		file, err = b.Issuer.Sign(ctx, b.actor, result.CaseOf(c.Held), d, b.pin)
	}
	if err != nil {
		return none, refusalOf(err)
	}
	return b.Drafts.Templates.seal(ctx, d.FileName(), file)
}
