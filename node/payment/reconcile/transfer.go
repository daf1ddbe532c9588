package reconcile

import (
	"cmp"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
)

// transfer is one sum of money on a bill. When its receipt is replaced or a part is refunded, one action takes the
// payment back and records the rest: that is the same money.
type transfer struct {
	credit   string // its name, "" for none
	payments []dossier.Payment
}

func (x transfer) first() dossier.Payment { return x.payments[0] }
func (x transfer) last() dossier.Payment  { return x.payments[len(x.payments)-1] }

// standing is what was not taken back, in đồng.
func (x transfer) standing() uint64 {
	if x.last().Back > 0 {
		return 0
	}
	return x.last().Amount
}

// makes tells whether the transfer is behind a credit's [Use] with a receipt.
func (x transfer) makes(credit, receipt string) bool {
	return x.credit == credit && x.first().Receipt() == receipt
}

func (x transfer) goesOnAs(p dossier.Payment) bool {
	const oneAction = dossier.MaxPayments + 1 // milliseconds: its events are one apart
	old := x.last()
	return old.Back <= p.At && p.At <= old.Back+oneAction && p.Amount <= old.Amount
}

// transfersOf returns those of a bill, with their credits in the own or inherited books.
func transfersOf(t *store.Tx, b dossier.Bill) (all []transfer, _ error) {
	for _, p := range b.Payments {
		if p.Means != dossier.Transfer {
			continue
		}

		name, err := creditOf(t, p.ID)
		if err != nil {
			return nil, err
		}

		i := slices.IndexFunc(all, func(x transfer) bool { return x.goesOnAs(p) })
		if i >= 0 && name == "" {
			all[i].payments = append(all[i].payments, p)
		} else {
			all = append(all, transfer{name, []dossier.Payment{p}})
		}
	}
	return all, nil
}

func creditOf(t *store.Tx, payment digest.Digest) (name string, _ error) {
	books, err := t.WithInherited()
	for _, t := range books {
		found, _, errName := covered.Get(t, payment.String())
		name = cmp.Or(name, found)
		err = errors.Join(err, errName)
	}
	return name, err
}

// Unreported returns how many đồng stand of each transfer of a bill that has no credit, by its first payment.
func Unreported(t *store.Tx, b dossier.Bill) (map[digest.Digest]uint64, error) {
	all, err := transfersOf(t, b)
	amounts := map[digest.Digest]uint64{}
	for _, x := range all {
		if x.credit == "" {
			amounts[x.first().ID] = x.standing()
		}
	}
	return amounts, err
}

// ReportedPast tells whether the bank has reported on a later day, in the books that t reads.
func (cs *Service) ReportedPast(t *store.Tx, day directory.Date) (past bool, _ error) {
	next := day.AddDays(1)
	if t.InheritedFrom() == "" && cs.Contact().Answered.After(next.Time()) {
		return true, nil
	}

	err := byDay.Each(t, "", string(next), func(_, name string) (bool, error) {
		c, _, err := credits.Get(t, name)
		past = c.Notice.Source != Platform
		return !past, err
	})
	return past, err
}
