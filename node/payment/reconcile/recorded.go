package reconcile

import (
	"cmp"
	"errors"
	"slices"

	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// clocksDiffer is by how many milliseconds the bank's clock may be ahead.
const clocksDiffer = 2 * 60 * 1000

// recorded finds the payment that is this very money: the desk has seen it first, or the note of it was lost.
// Where the money may be booked already but nothing proves it, it refuses, unless a person has checked.
func (cs *Service) recorded(h ledger.Held, b dossier.Bill, c Credit, checked bool) (*dossier.Payment, error) {
	var all []dossier.Payment
	var loss int64
	var twin *dossier.Payment
	err := cs.Store.View(func(t *store.Tx) (err error) {
		var errTwin, errLoss error
		all, err = unexplained(t, b, earliest(b, c.Notice, checked))
		twin, errTwin = otherWay(t, b, c.Notice)
		loss, errLoss = ledger.LastLoss(t)
		return cmp.Or(err, errTwin, errLoss)
	})
	if err != nil {
		return nil, err
	}
	sorting.SortStableFunc(all, func(p, q dossier.Payment) int { return cmp.Compare(q.Amount, p.Amount) })
	// The desk sees the bank's account. It records the platform's money only when the list has asked it to.
	deskKnew := c.Notice.Source != Platform || c.Why == refusal("credit.no_receipt", h.State.Code).Message
	for _, p := range all {
		fits := p.Amount == c.Rest() || p.Amount < c.Rest() && b.Left() == 0
		if p.Back == 0 && fits && (checked || deskKnew || byNode(h, p)) {
			return &p, nil
		}
	}
	switch {
	case checked:
	case len(all) > 0:
		return nil, refusal("credit.perhaps_recorded", h.State.Code, all[0].Receipt())
	case twin != nil:
		return nil, refusal("credit.perhaps_recorded", h.State.Code, twin.Receipt())
	case c.Notice.At < loss && b.Owed() > 0:
		return nil, refusal("credit.restored", h.State.Code)
	}
	return nil, nil
}

// earliest is from when on a payment may be the money of a notice, in Unix milliseconds. A bank may post a transfer
// days after the desk has seen it. Where more is owed, a later notice is taken for a further payment.
func earliest(b dossier.Bill, n Notice, checked bool) int64 {
	switch {
	case b.Owed() > 0 || n.Source == Platform:
		return n.At - clocksDiffer
	case checked:
		return 0
	}
	return n.day().AddDays(-postingDays).Time().UnixMilli()
}

// otherWay finds a payment that the platform has reported with the amount of a bank's notice, or the other way round.
// The platform pays into the office's account, so the two may be one.
func otherWay(t *store.Tx, b dossier.Bill, n Notice) (found *dossier.Payment, _ error) {
	names, err := creditsOf(t, b)
	for i, name := range names {
		c, _, errCredit := credits.Get(t, name)
		if c.Notice.Amount == n.Amount && (c.Notice.Source == Platform) != (n.Source == Platform) {
			found = &b.Payments[i]
		}
		err = cmp.Or(err, errCredit)
	}
	return found, err
}

func byNode(h ledger.Held, p dossier.Payment) bool {
	return slices.ContainsFunc(h.Chain, func(e dossier.Signed) bool {
		return e.ID() == p.ID && e.Event.Actor.Account == ""
	})
}

// unexplained lists the transfers from a time on for which no credit stands, also those that were taken back.
func unexplained(t *store.Tx, b dossier.Bill, since int64) (out []dossier.Payment, _ error) {
	names, err := creditsOf(t, b)
	for i, p := range b.Payments {
		if p.Means == dossier.Transfer && p.At >= since && names[i] == "" {
			out = append(out, p)
		}
	}
	return out, err
}

// creditsOf names the credit of each payment, "" for none.
func creditsOf(t *store.Tx, b dossier.Bill) ([]string, error) {
	names := make([]string, len(b.Payments))
	all, err := transfersOf(t, b)
	for _, x := range all {
		for _, p := range x.payments {
			names[slices.Index(b.Payments, p)] = x.credit
		}
	}
	return names, err
}

// PaidOnPlatform tells whether a payment of a bill that stands was made on the national platform.
func PaidOnPlatform(t *store.Tx, b dossier.Bill) (paid bool, _ error) {
	names, err := creditsOf(t, b)
	for i, name := range names {
		c, _, errCredit := credits.Get(t, name)
		paid, err = paid || c.Notice.Source == Platform && b.Payments[i].Back == 0, errors.Join(err, errCredit)
	}
	return paid, err
}
