package certification

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// CountsOf is what the fee of a paper depends on. Each copy of a signed paper is a case; a deed is one, however many
// originals it has.
func CountsOf(e certentry.Entry) payment.Choice {
	if e.Kind.Book() == certentry.Transactions {
		return payment.Choice{Pages: uint64(e.Pages), Copies: 1, Cases: 1}
	}
	return payment.Choice{Pages: uint64(e.Pages), Copies: uint64(e.Copies), Cases: uint64(e.Copies)}
}

// price is what a paper costs by the rates and the relief of its dossier, 0 where an officer must say that.
func price(s dossier.State, pl dossier.Plan, e certentry.Entry) uint64 {
	demands := terms.OfDossier(pl, s)
	granted, _ := payment.ChoiceOf(s.Bill.Charged, demands.Fees)
	counts := CountsOf(e)
	counts.Relief = granted.Relief

	pricing := demands.Pricing
	pricing.Pages, pricing.Copies = 0, 0 // those of the entry count, not those of the form
	return demands.FeesFor(counts.Case(pricing)).Total()
}

// feesOf adds up the entries that hold, as their remarks price them, in đồng.
func feesOf(entries []certentry.Entry) (sum uint64) {
	for _, e := range entries {
		sum += certentry.TallyOf(e.Repriced()).Fees
	}
	return sum
}

// unreplaced are the struck entries for which no other was made.
func unreplaced(entries []certentry.Entry) []certentry.Entry {
	return Case{Entries: entries}.Replaceable()
}

// byRefund divides the unreplaced entries into those that wait to be made again, and those whose fee has gone back.
// What is paid beyond the entries that hold belongs to those that were struck out last.
func byRefund(bill dossier.Bill, entries []certentry.Entry) (pending, refunded []certentry.Entry) {
	struck := unreplaced(entries)
	for _, e := range struck {
		needed := feesOf(entries)
		for _, other := range struck {
			if other.Struck.At > e.Struck.At {
				needed += other.Fee
			}
		}
		backSince := slices.ContainsFunc(bill.Payments, func(p dossier.Payment) bool { return p.Back >= e.Struck.At })
		if e.Fee > 0 && backSince && bill.Received() <= needed {
			refunded = append(refunded, e)
		} else {
			pending = append(pending, e)
		}
	}
	return pending, refunded
}

// priceAgain gives entries the places of struck ones, and their fees. A paper whose price by the rates is the same
// keeps the fee that it had, and so does one that was exempt. It tells whether a fee has changed.
func priceAgain(s dossier.State, pl dossier.Plan, earlier, entries []certentry.Entry, exempt bool) (changed bool) {
	pending, refunded := byRefund(s.Bill, earlier)
	pair(entries, slices.Concat(pending, refunded))
	for i, e := range entries {
		at := slices.IndexFunc(earlier, func(x certentry.Entry) bool { return x.Ref == e.Replaces })
		wasExempt := e.Fee == 0 && s.Bill.Total() == 0
		switch now := price(s, pl, e); {
		case exempt || wasExempt:
			entries[i].Fee = 0
		case at < 0 && e.Fee == 0, at >= 0 && now != price(s, pl, earlier[at]):
			entries[i].Fee = now
		}
		changed = changed || entries[i].Fee != e.Fee
	}
	return changed
}

// Balance is a dossier's bill beside what its entries cost.
type Balance struct {
	Bill dossier.Bill
	Due  uint64 // đồng
}

// Difference is what is left to be taken, in đồng. Below 0 it is to be refunded.
func (b Balance) Difference() int64 { return int64(b.Due) - int64(b.Bill.Received()) }

// Refunds are those that settle it.
func (b Balance) Refunds() []payment.Refund { return payment.RefundsDownTo(b.Bill, b.Due) }

// BalanceOf charges nothing for a struck entry. Apart from that the bill counts.
func BalanceOf(bill dossier.Bill, entries []certentry.Entry) Balance {
	if len(unreplaced(entries)) == 0 {
		return Balance{bill, bill.Total()}
	}
	return Balance{bill, min(bill.Total(), feesOf(entries))}
}

// refundHold keeps a dossier while the fee of a struck entry is to be refunded: a refund is an event of the dossier.
func refundHold(t *store.Tx) (lifecycle.Held, error) {
	return func(r store.Row) (bool, error) {
		entries, err := EntriesOf(t, r.Chain)
		if err != nil || len(unreplaced(entries)) == 0 {
			return false, err
		}
		_, s, err := ledger.ReadChain(t, r.Chain)
		return BalanceOf(s.Bill, entries).Difference() < 0, err
	}, nil
}

func balanceAfter(bill dossier.Bill, earlier, entries []certentry.Entry) Balance {
	return Balance{bill, BalanceOf(bill, earlier).Due + feesOf(entries)}
}

// Quote is the balance that [Books.EnterAgain] would settle. The caller has checked that the reader may see the
// dossier.
func (b *Books) Quote(chain digest.Digest, typed []certentry.Entry, exempt bool) (Balance, error) {
	var s dossier.State
	var earlier []certentry.Entry
	err := b.Store.View(func(t *store.Tx) (err error) {
		if _, s, err = ledger.ReadChain(t, chain); err != nil {
			return err
		}
		earlier, err = EntriesOf(t, chain)
		return err
	})
	if err != nil {
		return Balance{}, err
	}
	plan, err := b.Routes.PlanOf(s)
	if err != nil {
		return Balance{}, err
	}
	entries := slices.Clone(typed)
	priceAgain(s, plan, earlier, entries, exempt)
	return balanceAfter(plan.Bill(s), earlier, entries), nil
}
