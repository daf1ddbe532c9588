package vouched

import (
	"context"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Follows tells whether an office needs no voucher for a dossier that is stored here: the dossier was filed through
// that office or its predecessor, or that office has held it.
func Follows(here *env.Env, office string, root digest.Digest) bool {
	follows := false
	err := here.Store.View(func(t *store.Tx) error {
		s, err := ledger.HandedIn(t, root)
		chain, _, _ := ledger.ReadChain(t, root) // a submission has none
		follows = here.Routes.SpeaksFor(office, s.Portal) || ledger.Wrote(chain, office)
		return err
	})
	return follows && err == nil
}

// Deed is a reply, withdrawal or message that a portal sends in an applicant's name.
type Deed struct {
	Account directory.AccountID
	Portal  string
	Chain   digest.Digest // zero where the portal knows the dossier only by its code
	At      int64         // Unix milliseconds
}

func (d Deed) audience() string { return "send " + d.Portal + " " + d.Chain.String() }

func (g *Guard) demands(d Deed, to string, root digest.Digest) bool {
	if g == nil {
		return false
	}
	return to != d.Portal && !d.Account.IsGuest() && !Follows(g.Env, d.Portal, root)
}

// ProveDeed returns the proof that goes with a deed to an office, "" if none is needed. It returns
// directory.ErrVoucher where that office would refuse the deed.
func (g *Guard) ProveDeed(ctx context.Context, d Deed, to string) (string, error) {
	if !g.demands(d, to, d.Chain) {
		return "", nil
	}
	if proof := prove(ctx, g.Env, d.audience()); proof != "" {
		return proof, nil
	}
	return "", directory.ErrVoucher
}

// travelTime is how long after its voucher's end a deed may arrive.
const travelTime = 60 * 24 * time.Hour

// CheckDeed returns directory.ErrVoucher unless a deed was done while its voucher held. A sign-out on its way does not
// stop it; a changed password does. After any other error, try again later.
func (g *Guard) CheckDeed(ctx context.Context, d Deed, proof string, h ledger.Held) error {
	if g == nil || !g.demands(d, string(g.Code), h.State.Chain) {
		return nil
	}

	done := max(d.At, g.Now().Add(-travelTime).UnixMilli())
	v, err := g.ShownVoucher(proof, d.audience(), time.UnixMilli(done))
	if err != nil {
		return err
	}

	p, _ := g.Catalogue.Procedure(h.State.Submission.Procedure, h.State.Submission.ProcVersion)
	maySend := func(m directory.Mandate) bool { return m.Power >= directory.MaySend && m.Covers(p) }
	ctx = Knowing(ctx, client.Known{Proof: proof, Audience: d.audience()})
	return g.check(ctx, v, Account(d.Account, maySend))
}
