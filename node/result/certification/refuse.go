package certification

import (
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/result/outgoing"
	"motcua/node/store"
)

// IsRefused tells whether an entry has a notice of refusal.
func IsRefused(e certentry.Entry) bool {
	_, found := e.LastRemark(certentry.Refused)
	return found
}

// Refusable tells whether an entry was struck out unsigned, and has neither a replacement nor a notice of refusal.
func (c Case) Refusable(r certentry.Ref) bool {
	return slices.ContainsFunc(c.Replaceable(), func(e certentry.Entry) bool {
		return e.Ref == r && e.SignedAt == 0 && !e.Typed && !IsRefused(e)
	})
}

// MayRefuse tells whether somebody may issue a refusal: a signer of the book, or one who takes outgoing numbers.
func (b *Books) MayRefuse(a directory.Account, e certentry.Entry) bool {
	return e.From == "" && !b.HasClosed() && (b.MaySignIn(a, e.Ref.Book) || b.Outgoing.MayNumberOther(a))
}

// Refuse gives the notice of refusal the next outgoing number, and notes it beside the entry. The signer is one of
// [Books.Signers]. A repeat has no effect.
func (b *Books) Refuse(
	ctx context.Context, actor directory.Account, r certentry.Ref, signer directory.AccountID,
) error {
	unlock, err := b.Outgoing.Lock(ctx)
	if err != nil {
		return err
	}
	defer unlock()
	e, err := b.Entry(ctx, actor, r)
	if err != nil || IsRefused(e) {
		return err
	}
	if !b.MayRefuse(actor, e) {
		return ErrDenied
	}
	signers, err := b.Signers(e.Clerk.Account, e.Kind)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(signers, func(o certentry.Official) bool { return o.Account == signer })
	if i < 0 {
		return refusal(RuleSigner, "certify.refuse_signer")
	}
	notice := outgoing.Document{
		Title: i18n.VI.T("certify.refusal_title"), Signatory: signers[i].Name, Recipient: e.Corrected().Names(),
		Code: e.Code, Chain: e.Chain, Ref: dossier.RefAfter(digest.Of([]byte(ecopyKey(e)))),
	}
	if actor.ID != signer {
		notice.Clerk = actor.Name
	}
	n, err := b.Outgoing.Number(ctx, notice)
	if err != nil {
		return err
	}
	return b.Store.Update(ctx, func(t *store.Tx) error { return b.writeRefusal(t, r, n, signers[i]) })
}

func (b *Books) writeRefusal(t *store.Tx, r certentry.Ref, n outgoing.Number, signer certentry.Official) error {
	e, errEntry := find(t, r)
	c, err := b.caseOf(t, n.Chain)
	if err = errors.Join(errEntry, err); err != nil {
		return err
	}
	if !c.Refusable(r) {
		return refusal(RuleEntry, "certify.not_refusable")
	}
	p := ProcedureOf(b.Env, t, b.wordings, e)
	n.Procedure = p.Code
	n.ProcVersion = p.Version
	if err := n.Enter(t); err != nil {
		return err
	}
	return addRemark(t, &e, certentry.Remark{
		Kind: certentry.Refused, At: n.At.UnixMilli(), By: signer.Name, Title: signer.Title, Text: n.Text(),
	})
}
