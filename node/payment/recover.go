package payment

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// recoverSpan is for how long after a loss payments are looked at, and at least how far before it.
const recoverSpan = 31 * 24 * time.Hour

// Recover makes the receipts again that a loss has taken, from the dossiers that other offices have given back.
func (rs *Receipts) Recover(ctx context.Context) error {
	var chains []digest.Digest
	err := rs.Store.View(func(t *store.Tx) error {
		loss, err := ledger.LastLoss(t)
		if err != nil || rs.Now().Sub(time.UnixMilli(loss)) >= recoverSpan {
			return err
		}
		since, err := lostSince(t, loss)
		if err != nil {
			return err
		}
		chains, err = t.Rows().MoneyOf(string(rs.Code), since, rs.Now().UnixMilli())
		return err
	})
	for _, chain := range chains {
		errChain := rs.Store.Update(ctx, func(t *store.Tx) error { return rs.recoverChain(t, chain) })
		err = cmp.Or(err, ledger.UnlessDamaged(errChain))
	}
	return err
}

// lostSince is a time before all receipts that a loss can have taken: the backup may be months old. It goes back until
// it meets one that has survived. Times are Unix milliseconds.
func lostSince(t *store.Tx, loss int64) (since int64, err error) {
	setup, isSetUp, err := setups.Get(t, "")
	for since = loss - recoverSpan.Milliseconds(); err == nil && isSetUp && since > setup.Since; {
		var survives bool
		if survives, err = hasSurvivor(t, since, loss); survives {
			break
		}
		since -= recoverSpan.Milliseconds()
	}
	return since, err
}

// hasSurvivor tells whether a receipt from between two times is kept as it was made.
func hasSurvivor(t *store.Tx, from, to int64) (found bool, err error) {
	day := directory.DateOf(time.UnixMilli(from))
	err = byDay.Each(t, "", string(day), func(_ string, ref receipt.Ref) (bool, error) {
		r, _, err := receipts.Get(t, ref.String())
		found = from <= r.At && r.At < to && !r.Recovered
		return !found && r.At < to, err
	})
	return found, err
}

func (rs *Receipts) recoverChain(t *store.Tx, id digest.Digest) error {
	setup, _, errSetup := setups.Get(t, "")
	chain, s, err := ledger.ReadChain(t, id)
	err = errors.Join(errSetup, err, CancelRefunded(t, s))
	for _, p := range s.Bill.Payments {
		if ref, ok := receipt.CollectionOf(p.Paid); ok && p.Office == string(rs.Code) {
			err = errors.Join(err, rs.recoverCollection(t, chain, p.ID, ref, setup), CancelRefunded(t, s))
			continue
		}
		ref, ok := receipt.RefOf(p.Paid)
		if !ok || p.Office != string(rs.Code) || !setup.owns(ref, directory.DateOf(time.UnixMilli(p.At))) {
			continue
		}
		switch r, kept, errGet := receipts.Get(t, ref.String()); {
		case errGet != nil:
			return errGet
		case kept && r.Payment != p.ID:
			g := Gap{First: ref, Last: ref.Number, At: r.At, Doubled: s.Code}
			err = errors.Join(err, gaps.Put(t, ref.String()+"/"+s.Code, g))
		case !kept && p.At >= setup.Since: // before, the number may have been typed from another system's receipt
			r, errMake := rs.fromChain(chain, p.ID, setup.Issuer.Party)
			r.Ref, r.Recovered = ref, true
			err = errors.Join(err, errMake, issue(t, r, s), CancelRefunded(t, s))
		}
	}
	return err
}

// recoverCollection queues a lost payment again. Its keys are the same, so the provider is asked what it has issued.
func (rs *Receipts) recoverCollection(
	t *store.Tx, chain []dossier.Signed, id digest.Digest, ref receipt.Ref, setup Setup,
) error {
	if _, kept, err := receiptFor(t, id); kept || err != nil {
		return err
	}
	if setup.At == 0 {
		if rs.Today() < receipt.Mandatory {
			return nil // the setup is lost too, and comes first
		}
		setup = rs.defaultSetup(rs.Today())
	}

	_, used, err := receipts.Get(t, ref.String())
	if used {
		ref, err = freeCollectionCode(t, nil)
	}
	r, errMake := rs.fromChain(chain, id, setup.Issuer.Party)
	if err = errors.Join(err, errMake); err != nil {
		return err
	}
	defer rs.orders.Send()
	r.Ref, r.Recovered = ref, true
	return rs.collect(t, r, cmp.Or(setup.Provider, receipt.Typed), receipt.Ref{})
}

// fromChain makes a receipt without a number from what a chain says of one of its payments.
func (rs *Receipts) fromChain(chain []dossier.Signed, id digest.Digest, by receipt.Party) (receipt.Receipt, error) {
	i := slices.IndexFunc(chain, func(e dossier.Signed) bool { return e.ID() == id })
	after, err := dossier.Replay(chain[:i+1])
	if err != nil {
		return receipt.Receipt{}, err
	}
	plan, err := rs.Routes.PlanOf(after)
	return payment{after: after, plan: plan, by: chain[i].Event.Actor}.receipt(by), err
}
