package money

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms"
	"motcua/node/payment/reconcile"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/countersign"
	"motcua/node/store/ledger"
)

// history is one dossier, with all in it that needs a closing, the bank or a second officer.
type history struct {
	events     []dossier.Signed
	state      dossier.State
	candidates []Matter
}

func candidatesOf(t *store.Tx, chain digest.Digest) ([]Matter, error) {
	events, state, err := ledger.ReadChain(t, chain)
	if err != nil {
		return nil, err
	}

	h := history{events: events, state: state}
	h.addDifference()
	err = errors.Join(h.addPayments(t), h.addActions(t))
	return h.candidates, err
}

// addDifference adds what is left to refund or to take, if the last bill has followed a correction. All payments of a
// stopped dossier are matters anyway.
func (h *history) addDifference() {
	bill := h.state.Bill
	if bill.Received() == bill.Total() || status.Ending(&h.state).WithoutResult() {
		return
	}

	for i, e := range slices.Backward(h.events) {
		switch {
		case e.Event.Kind != action.Charged:
			continue
		case !terms.MayChangeFees(h.events[i-1].Event.Kind):
		case bill.Left() > 0:
			h.candidates = append(h.candidates, h.matter(FeeOwed, e, bill.Left()))
		default:
			h.candidates = append(h.candidates, h.matter(FeeOverpaid, e, bill.Received()-bill.Total()))
		}
		return
	}
}

func (h *history) matter(kind Kind, e dossier.Signed, amount uint64) Matter {
	return Matter{
		Kind: kind, Day: finding.Day(e.Event.At), Chain: h.state.Chain, Code: h.state.Code, Amount: int64(amount),
		Officer: e.Event.Actor, Books: e.Event.Office, event: e.ID(),
	}
}

func (h *history) addPayments(t *store.Tx) error {
	unreported, err := reconcile.Unreported(t, h.state.Bill)
	for _, e := range h.events {
		p := h.paymentOf(e)
		if p.Means == dossier.Cash && e.Event.Actor.Account != "" {
			m := h.matter(CashUnclosed, e, p.Amount)
			if e.Event.Kind == action.Refunded {
				m.Amount = -m.Amount
			}
			h.candidates = append(h.candidates, m)
		}

		if e.Event.Kind != action.Paid {
			continue
		}

		// The node itself books only what was reported, though a loss of data may have taken that credit.
		if amount := unreported[p.ID]; amount > 0 && e.Event.Actor.Account != "" {
			h.candidates = append(h.candidates, h.matter(TransferUnreported, e, amount))
		}

		if p.Back == 0 && status.Ending(&h.state).WithoutResult() {
			m := h.matter(FeeKept, e, p.Amount)
			m.Books = h.state.Office // which stopped it
			h.candidates = append(h.candidates, m)
		}
	}
	return err
}

// paymentOf returns the payment that an event makes or takes back, zero for any other event.
func (h *history) paymentOf(e dossier.Signed) (none dossier.Payment) {
	var id digest.Digest
	switch e.Event.Kind {
	case action.Paid:
		id = e.ID()
	case action.Refunded:
		refund, _ := dossier.BodyOf[dossier.Refunded](e.Event) // the chain was folded
		id = refund.Payment
	default:
		return none
	}

	all := h.state.Bill.Payments
	return all[slices.IndexFunc(all, func(p dossier.Payment) bool { return p.ID == id })]
}

func (h *history) addActions(t *store.Tx) error {
	entries, err := certification.EntriesOf(t, h.state.Chain)
	handedOut := h.handedOut(entries)

	// Copies leave the counter before their signature is confirmed.
	stands := func(e certentry.Entry) bool { return e.Struck == nil }
	refundedWork := countersign.HasRefund(&h.state.Bill) && (handedOut != never || slices.ContainsFunc(entries, stands))
	isLate := func(e dossier.Signed) bool { return e.Event.Kind.OfFee() && e.Event.At > handedOut }
	if err != nil || !refundedWork && !slices.ContainsFunc(h.events, isLate) {
		return err
	}

	actions, err := countersign.Actions(h.events)
	for i, a := range actions {
		kind, amount := effectOf(a)
		if !isLate(a.First) {
			kind, amount = FeeRefunded, Unexplained(actions, i, entries)
		}
		if amount > 0 {
			m := h.matter(kind, a.First, amount)
			m.Reason = a.Reason()
			h.candidates = append(h.candidates, m)
		}
	}
	return err
}

// effectOf returns no amount for an action that takes nothing away, such as a receipt with a corrected name.
func effectOf(a countersign.Action) (Kind, uint64) {
	withdrawn := a.Withdrawn(dossier.Cash) + a.Withdrawn(dossier.Transfer)
	switch {
	case withdrawn > a.Refunded():
		return MeansChanged, withdrawn
	case withdrawn > 0:
		return FeeRefunded, withdrawn
	}
	return FeeLowered, a.Lowered()
}

const never int64 = math.MaxInt64

// handedOut is when the first result left the office, in Unix milliseconds. A certification counts from its signature,
// because its dossier ends at the counter before that.
func (h *history) handedOut(entries []certentry.Entry) int64 {
	first := never
	for _, e := range entries {
		first = min(first, cmp.Or(e.SignedAt, never))
	}

	handing := []action.Kind{action.Returned, action.PartReturned, action.Collected}
	if len(entries) == 0 {
		handing = append(handing, action.Served)
	}
	for _, e := range h.events {
		if slices.Contains(handing, e.Event.Kind) {
			first = min(first, e.Event.At)
		}
	}
	return first
}
