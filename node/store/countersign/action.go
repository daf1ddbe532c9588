// Package countersign is the audit trail of fees: the actions that changed a bill, and their countersignatures.
package countersign

import (
	"fmt"
	"slices"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
)

// Action is what an officer did to a bill with one press: refunds, another total and a payment, in this order.
type Action struct {
	First         dossier.Signed
	Before, After dossier.State
}

// Actions returns those of a dossier, the oldest first.
func Actions(chain []dossier.Signed) (all []Action, _ error) {
	var before dossier.State
	for i, e := range chain {
		after, err := dossier.Apply(before, e)
		if err != nil {
			return nil, fmt.Errorf("replay event %d: %w", i, err)
		}

		switch {
		case !e.Event.Kind.OfFee():
		case continues(chain[i-1].Event, e.Event):
			all[len(all)-1].After = after
		default:
			all = append(all, Action{e, before, after})
		}
		before = after
	}
	return all, nil
}

// continues tells whether one action wrote two events. It dates them a millisecond apart.
func continues(last, e dossier.Event) bool {
	inOrder := last.Kind == action.Refunded || last.Kind == action.Charged && e.Kind == action.Paid
	return inOrder && e.Actor.Account == last.Actor.Account && e.At <= last.At+1
}

// Refunded is by how many đồng the payments fell.
func (a Action) Refunded() uint64 { return fall(a.Before.Bill.Received(), a.After.Bill.Received()) }

// Lowered is by how many đồng the fee fell. A fee that only the catalogue had named counts as far as it was paid.
func (a Action) Lowered() uint64 {
	switch before, after := a.Before.Bill, a.After.Bill; {
	case before.Said:
		return fall(before.Total(), after.Total())
	case after.Said:
		return fall(before.Received(), after.Total())
	}
	return 0
}

// Withdrawn is by how many đồng the payments of one means fell.
func (a Action) Withdrawn(means dossier.Means) uint64 {
	return fall(received(a.Before.Bill, means), received(a.After.Bill, means))
}

// PaidOut tells a refund to the payer from the correction of a wrong record, after which the fee is owed again.
func (a Action) PaidOut() bool {
	bill := a.Before.Bill
	overpaid := bill.Said && bill.Received() > bill.Total()
	repriced := a.Lowered() > 0 || bill.Said != a.After.Bill.Said
	return repriced || overpaid || status.Ending(&a.Before).WithoutResult()
}

// Reason is the one that the officer gave.
func (a Action) Reason() string { return dossier.FactsOf(a.First.Event).Note }

func received(bill dossier.Bill, means dossier.Means) (sum uint64) {
	for _, p := range bill.Payments {
		if p.Back == 0 && p.Means == means {
			sum += p.Amount
		}
	}
	return sum
}

func fall(from, to uint64) uint64 { return from - min(from, to) }

// HasRefund tells whether any payment of a bill was taken back. The bill may be nil.
func HasRefund(bill *dossier.Bill) bool {
	return bill != nil && slices.ContainsFunc(bill.Payments, func(p dossier.Payment) bool { return p.Back > 0 })
}
