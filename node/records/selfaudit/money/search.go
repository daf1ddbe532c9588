package money

import (
	"cmp"
	"errors"
	"maps"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/countersign"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
)

// bankDays is how long a transfer waits for a bank that reports nothing: over Tết.
const bankDays = 10

// search collects the open matters of the dossiers that it visits.
type search struct {
	Service
	today    directory.Date
	isClosed payment.ClosedCash

	found      map[string]Matter
	compared   int
	due, later []digest.Digest // dossiers with a matter, and those that get one as days pass
}

func (s Service) newSearch() *search {
	return &search{Service: s, today: s.Today(), isClosed: payment.NewClosedCash(), found: map[string]Matter{}}
}

// visit passes over a dossier that cannot be read: the check of the chains reports that. The matters of a closed
// office are its successor's.
func (s *search) visit(chain digest.Digest) error {
	return ledger.UnlessGone(s.Store.View(func(t *store.Tx) error {
		row, err := t.Rows().Get(chain)
		if err != nil || !s.Ledger.AnswersFor(row) || s.HasClosed() {
			return err
		}

		bill, err := ledger.RowBill(row)
		if err != nil || bill == nil {
			return err
		}

		s.compared++
		if s.isPaidToday(*bill) {
			s.later = append(s.later, chain)
			return nil
		}
		return s.read(t, chain)
	}))
}

// isPaidToday spares reading the ordinary dossier of the day, which has no matter before tomorrow.
func (s *search) isPaidToday(b dossier.Bill) bool {
	plain := len(b.Payments) == 1 && !b.Over && !countersign.HasRefund(&b)
	return plain && b.Received() == b.Total() && finding.Day(b.Payments[0].At) == s.today
}

func (s *search) read(t *store.Tx, chain digest.Digest) error {
	candidates, err := candidatesOf(t, chain)
	worst := settled
	for _, m := range candidates {
		if m.Books == string(s.Code) {
			m.Books = ""
		}

		stage, errStage := s.stageOf(t.Inherited(m.Books), m)
		err = errors.Join(err, errStage)
		worst = max(worst, stage)
		if stage == due {
			s.add(m)
		}
	}

	switch worst {
	case due:
		s.due = append(s.due, chain)
	case early:
		s.later = append(s.later, chain)
	}
	return err
}

// stage is how a candidate stands.
type stage int

const (
	settled stage = iota
	early
	due
)

// stageOf judges a candidate by the books that t reads. It names nothing in books that are not whole here.
func (s *search) stageOf(t *store.Tx, m Matter) (stage, error) {
	whole, err := custody.IsWhole(s.Env, t, cmp.Or(directory.OfficeCode(m.Books), s.Code))
	if err != nil || !whole {
		return settled, err
	}

	var done bool
	if m.Kind == CashUnclosed {
		done, err = s.isClosed(t, m.Day, m.event)
	} else {
		done, err = isCountersigned(t, m)
	}

	switch {
	case err != nil || done:
		return settled, err
	case m.Kind == CashUnclosed && m.Day >= s.today:
		return early, nil
	case m.Kind == TransferUnreported && m.Day.AddDays(bankDays) >= s.today:
		reported, err := s.Credits.ReportedPast(t, m.Day)
		if !reported {
			return early, err
		}
	}
	return due, nil
}

// isCountersigned also counts a confirmation beforehand. A refund that had none is listed as [DoneAlone] only.
func isCountersigned(t *store.Tx, m Matter) (bool, error) {
	names := []string{m.ID()}
	if m.Kind == FeeRefunded || m.Kind == MeansChanged {
		step := countersign.StepName(m.Day, m.event)
		names = append(names, step, countersign.Alone+step)
	}

	for _, name := range names {
		if _, found, err := countersign.Countersignatures.Get(t, name); found || err != nil {
			return found, err
		}
	}
	return false, nil
}

// addSteps adds the stored matters, from own and inherited books.
func (s *search) addSteps() error {
	if s.HasClosed() {
		return nil
	}

	return s.Store.View(func(t *store.Tx) error {
		books, err := t.WithInherited()
		for _, t := range books {
			err = errors.Join(err, s.addStored(t, countersign.Alone, DoneAlone),
				s.addStored(t, countersign.EnteredFee, FeeChanged),
				s.addStored(t, endedPrefix, TermsEnded))
		}
		return err
	})
}

func (s *search) addStored(t *store.Tx, prefix string, kind Kind) error {
	return countersign.Countersignatures.Each(t, prefix, "",
		func(name string, x countersign.Countersignature) (bool, error) {
			m := Matter{
				Kind: kind, Day: finding.Day(x.At), Code: x.Code, Books: t.InheritedFrom(),
				Officer: dossier.Actor{Account: x.Account, Name: x.By}, event: digest.Of([]byte(name)), step: x.What,
			}
			if kind == TermsEnded {
				m.Chain, _ = digest.Parse(name[len(prefix):]) // compareTerms has written it
			}

			stage, err := s.stageOf(t, m)
			if stage == due {
				s.add(m)
			}
			return true, err
		})
}

func (s *search) add(m Matter) {
	name := m.ID()
	if m.Kind == CashUnclosed {
		name = string(m.Day) + "/" + m.Books + "/" + string(m.Officer.Account)
		m = Matter{Kind: m.Kind, Day: m.Day, Amount: s.found[name].Amount + m.Amount, Officer: m.Officer, Books: m.Books}
	}
	s.found[name] = m
}

func (s *search) sorted() []Matter {
	return sorting.SortedFunc(slices.Collect(maps.Values(s.found)), func(a, b Matter) int {
		return cmp.Or(cmp.Compare(a.Day, b.Day), cmp.Compare(a.Code, b.Code), cmp.Compare(a.ID(), b.ID()),
			cmp.Compare(a.Officer.Account, b.Officer.Account))
	})
}
