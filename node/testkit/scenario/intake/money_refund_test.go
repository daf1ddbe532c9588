package intake_test

import (
	"testing"

	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/records/selfaudit/money"
	"motcua/node/store/countersign"
)

func TestOnlyLessWorkOrAnotherPaymentExplainsARefund(t *testing.T) {
	action := func(at int64, before, after uint64) (a countersign.Action) {
		a.First.Event.At = at
		a.Before.Bill.Payments = make([]dossier.Payment, 1)
		a.Before.Bill.Payments[0].Amount = before
		a.After.Bill.Payments = make([]dossier.Payment, 1)
		a.After.Bill.Payments[0].Amount = after
		return a
	}
	struck := certentry.Entry{Ref: certentry.Ref{Number: 1}, Copies: 4, Fee: 8000, Struck: &certentry.Strike{At: 1}}
	again := func(copies uint32) []certentry.Entry {
		return []certentry.Entry{struck, {Replaces: struck.Ref, Copies: copies}}
	}
	refunds := []countersign.Action{action(2, 8000, 6000), action(3, 6000, 0)}
	repaid := []countersign.Action{action(2, 8000, 0), action(3, 0, 8000)}

	for name, c := range map[string]struct{ got, want uint64 }{
		"no correction":  {money.Unexplained(refunds, 0, nil), 2000},
		"paid again":     {money.Unexplained(repaid, 0, nil), 0},
		"dropped":        {money.Unexplained(refunds, 0, []certentry.Entry{struck}), 0},
		"fewer copies":   {money.Unexplained(refunds, 0, again(3)), 0},
		"as many copies": {money.Unexplained(refunds, 0, again(4)), 2000},
		"second refund":  {money.Unexplained(refunds, 1, again(3)), 6000},
	} {
		if c.got != c.want {
			t.Errorf("%s: unexplained = %d, want %d", name, c.got, c.want)
		}
	}
}
