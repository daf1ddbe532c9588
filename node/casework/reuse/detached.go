package reuse

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/customer"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// books are [Copies] that also find a copy whose dossier is destroyed, or with another office. Package certification
// describes the methods.
type books interface {
	CopiesOf(t *store.Tx, identity string) ([]store.Row, error)
	ChainOf(t *store.Tx, code string) (digest.Digest, error)
	Detach(t *store.Tx, chain digest.Digest, who dossier.Applicant) error
	Owners(t *store.Tx, from string, n int) (identities []string, next string, err error)
	Arrivals(t *store.Tx) (string, error)
}

// detached lists the dossiers of a claim of which this office has only certified copies.
func (h *Holder) detached(c Claim) (out []store.Row, err error) {
	kept, ok := h.Copies.(books)
	if !ok {
		return nil, nil
	}
	matter := directory.Mandate{Field: c.Field, Procedure: c.Procedure}
	err = h.Store.View(func(t *store.Tx) error {
		out, err = kept.CopiesOf(t, c.Identity)
		out = slices.DeleteFunc(out, func(r store.Row) bool {
			here, err := t.Rows().Get(r.Chain)
			p, _ := h.Catalogue.Procedure(r.Procedure, r.ProcVersion)
			return err == nil && h.Ledger.AnswersFor(here) || !matter.Covers(p) || !customer.SameName(r.Applicant, c.Name)
		})
		return err
	})
	return out[:min(len(out), maxDossiers)], err
}

func (h *Holder) listDetached(ctx context.Context, from string, c Claim) (out []Past, _ error) {
	rows, err := h.detached(c)
	for _, r := range rows {
		p, err := h.withCertified(Past{
			Office: h.Code, Code: r.Code, Procedure: r.Procedure, ProcVersion: r.ProcVersion, At: r.Accepted,
			Subject: dossier.Applicant{Name: r.Applicant, Identity: c.Identity},
		}, r.Chain)
		if err == nil {
			err = h.record(ctx, from, c, r.Chain, ledger.LookOffer)
		}
		if err != nil {
			return nil, err
		}
		out = append(out, p)
	}
	return out, err
}

// useDetached is [Holder.use] for such a dossier, after that has admitted the claim.
func (h *Holder) useDetached(ctx context.Context, from string, w Wish) (digest.Digest, error) {
	rows, err := h.detached(w.Claim)
	i := slices.IndexFunc(rows, func(r store.Row) bool { return r.Code == w.Code })
	if err != nil || i < 0 {
		return digest.Digest{}, cmp.Or[error](err, errNotHeld)
	}
	return rows[i].Chain, h.record(ctx, from, w.Claim, rows[i].Chain, w.purpose())
}

// chainOf finds the dossier of a slip.
func (h *Holder) chainOf(code string) (chain digest.Digest, err error) {
	if row, err := h.Ledger.RowByCode("pick up", code, h.Ledger.AnswersFor); err == nil && h.Copies != nil {
		return row.Chain, nil
	}
	kept, ok := h.Copies.(books)
	if !ok {
		return chain, errNotHeld
	}
	return lifecycle.View(h.Store, func(t *store.Tx) (digest.Digest, error) {
		return kept.ChainOf(t, code)
	})
}

// ownersTold is how far the directory has been told of the owners of certified copies.
const ownersTold = store.Book[ownersWalk]("reuse/owners-told")

type ownersWalk struct {
	Basis string `cbor:"1,keyasint"`           // another one begins the walk again
	Rest  string `cbor:"2,keyasint,omitempty"` // "" when it is over
}

// pointOwners tells the directory of a further part of them. A copy is made while its dossier has a pointer, so the
// walk is needed only after a hand-over, or when pointers were lost.
func (p *Pointers) pointOwners(ctx context.Context, secret Secret) error {
	kept, ok := p.Copies.(books)
	if !ok {
		return nil
	}
	var was, now ownersWalk
	var owners []string
	err := p.Store.View(func(t *store.Tx) error {
		arrivals, err := kept.Arrivals(t)
		was, _, _ = ownersTold.Get(t, "") // a damaged row begins the walk again
		now.Basis = fmt.Sprintf("%x %d %s", secret.name(), p.Reach.Recovery(), arrivals)
		if err != nil || was == now {
			return err
		}
		if was.Basis == now.Basis {
			now.Rest = was.Rest
		}
		owners, now.Rest, err = kept.Owners(t, now.Rest, directory.MaxPointerBatch)
		return err
	})
	if err != nil || len(owners) == 0 {
		return err
	}
	batch := directory.Pointers{Secret: secret.name()}
	for _, identity := range slices.Compact(sorting.Sorted(owners)) {
		batch.Tags = append(batch.Tags, secret.Tag(ledger.SubjectTerm(identity)))
	}
	call, cancel := context.WithTimeout(ctx, env.CallTime)
	defer cancel()
	if err := p.Servers.Point(call, batch); err != nil {
		return err
	}
	return lifecycle.Put(ctx, p.Store, ownersTold, "", now)
}
