package office

import (
	"bytes"
	"cmp"
	"context"
	"fmt"

	"motcua/directory/catalogue/tariff"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/terms"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// priceAgain adds another bill to a batch whose events have changed what a dossier costs. Before is the state without
// those events. Where only an officer can say the amount, the bill stays, and package warnings says so.
func (ac *Acts) priceAgain(ctx context.Context, b *ledger.Batch, by dossier.Act, before dossier.State) error {
	unchanged := before.Case == b.State.Case && bytes.Equal(before.Submission.Answers, b.State.Submission.Answers)
	if unchanged || b.State.Code == "" {
		return nil
	}

	owed, known, err := correctedBill(b.Held, before)
	if err != nil || !known {
		return err
	}
	booked, err := ac.hasEntries(b.State)
	if err != nil || booked { // the register's counts set the fee of a certification
		return err
	}

	for _, actor := range []dossier.Act{by, ac.System()} {
		if reasonAgainst(dossier.Allowed(b.State, b.Plan, actor), action.Charged) != nil {
			continue
		}

		e, err := dossier.Impose(b.State, b.Plan, actor, owed)
		if err != nil {
			return fmt.Errorf("price the corrected dossier: %w", err)
		}
		return ac.Add(ctx, b, e)
	}
	return nil
}

// hasEntries tells whether a register of certifications names a dossier.
func (ac *Acts) hasEntries(s dossier.State) (has bool, err error) {
	err = ac.Store.View(func(t *store.Tx) error {
		entries, err := certification.EntriesOf(t, s.Chain)
		has = len(entries) > 0
		return err
	})
	return has, err
}

// correctedBill returns the bill that a correction leads to. It is false where the present one stays.
func correctedBill(h ledger.Held, before dossier.State) (owed dossier.Charged, known bool, err error) {
	was, now := terms.OfDossier(h.Plan, before), terms.OfDossier(h.Plan, h.State)
	bill := h.Plan.Bill(before)
	followsCatalogue := !before.Bill.Said && was.Fees.Earned == now.Fees.Earned
	if !bill.Said || followsCatalogue || was.SameFees(now) {
		return owed, false, nil
	}

	// The bill may have stayed at an earlier correction, so it is read by the terms under which it was set.
	billed, isSet, err := terms.BilledState(h.Chain)
	if err != nil {
		return owed, false, err
	}
	if isSet {
		was = terms.OfDossier(h.Plan, billed)
	}

	if now.Free() {
		return dossier.Charged{Reason: i18n.VI.T("act.case_free")}, true, nil
	}
	choice, ok := keptChoice(bill.Charged, was, now)
	if !ok {
		return owed, false, nil
	}
	owed, known, unfit := choice.Charged(now.Fees)
	return owed, known && unfit == nil, nil
}

// keptChoice carries over from a bill its relief, and its amounts for quantities that the form does not have. It is
// false for a bill that was set by hand, and where such a quantity is needed again: a bill records only amounts.
func keptChoice(bill dossier.Charged, was, now terms.Terms) (payment.Choice, bool) {
	granted, _ := payment.ChoiceOf(bill, was.Fees)
	kept := payment.Choice{Relief: reliefAfter(granted.Relief, was.Fees, now.Fees), Amounts: map[int]uint64{}}
	fees := now.Fees.Grant(kept.Relief)

	charged := map[int]uint64{}
	for _, item := range bill.Items {
		if _, proposed := was.Fees.Line(int(item.Fee)); !proposed {
			return kept, false
		}
		charged[int(item.Fee)] = item.Amount
	}

	counted := false
	for _, line := range was.Fees.Grant(cmp.Or(granted.Relief, was.Fees.Earned)).Lines {
		beforeRelief := max(charged[line.Place], granted.Amounts[line.Place])
		if line.Rate.Per != tariff.Once && beforeRelief > line.Full {
			counted = true
			if _, stays := fees.Line(line.Place); stays {
				kept.Amounts[line.Place] = beforeRelief
			}
		} else if isSetByHand(line, charged, fees) {
			return kept, false
		}
	}
	if !counted {
		return kept, true
	}

	for _, line := range fees.Lines {
		_, stays := was.Fees.Line(line.Place)
		if !stays && (line.Open || line.Rate.Per != tariff.Once) {
			return kept, false
		}
	}
	return kept, was.SameCounts(now)
}

// isSetByHand tells whether an officer has chosen the amount of a fee, so that the next fees would overrule that.
// Charged has the amounts of the bill, by the places of their fees.
func isSetByHand(line tariff.Line, charged map[int]uint64, next tariff.Proposal) bool {
	amount := charged[line.Place]
	if !line.Open {
		return amount != line.Amount
	}

	after, stays := next.Line(line.Place)
	waived := len(charged) == 0
	overruled := stays && (after.Open || after.Amount != amount)
	return waived || amount > 0 && overruled
}

// reliefAfter returns the ID of the relief of a corrected dossier. One that an officer has granted on proof stays,
// unless the answers earn a greater one.
func reliefAfter(granted string, was, now tariff.Proposal) string {
	earnsMore := now.Grant(now.Earned).Relief.Percent > now.Grant(granted).Relief.Percent
	if granted == was.Earned || earnsMore {
		return now.Earned
	}
	return granted
}
