package reconcile

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/store"
	"motcua/node/store/countersign"
)

// repeats has the names of notices that another way had reported first, each with the name of that credit.
const repeats store.Book[string] = "credit/repeats"

// receive stores the transfers that are new, and returns how many they are. By is who gave them, if a person did.
func (cs *Service) receive(ctx context.Context, via, by string, all []Transfer) (added int, _ error) {
	cs.booking.Lock()
	defer cs.booking.Unlock()
	all, err := cs.unseen(via, all)
	if err != nil {
		return 0, err
	}
	earlier, err := cs.findEarlier(via, all)
	if err != nil || len(all) == 0 {
		return 0, err
	}
	defer cs.wake.Send()
	// A crash leaves some of them stored. They are recognised when the page or the statement comes again.
	const perCommit = 100
	for from := 0; from < len(all) && err == nil; from += perCommit {
		err = cs.Store.Update(ctx, func(t *store.Tx) (err error) {
			for i := from; i < min(from+perCommit, len(all)); i++ {
				err = cmp.Or(err, keepTransfer(t, via, by, all[i], earlier[i]))
			}
			return err
		})
	}
	return len(slices.DeleteFunc(earlier, func(c *Credit) bool { return c != nil })), err
}

func keepTransfer(t *store.Tx, via, by string, in Transfer, earlier *Credit) error {
	switch {
	case earlier == nil && via == ViaStatement:
		in.ID = rand.Text()[:12]
		fallthrough
	case earlier == nil:
		return Credit{Notice: in.Notice, Via: via, Reference: in.Reference, By: by}.put(t)
	case via == ViaStatement:
		return nil
	}
	err := earlier.update(t, func(c *Credit) { c.Also = append(c.Also, via) })
	return errors.Join(err, repeats.Put(t, in.Name(), earlier.Notice.Name()))
}

// unseen drops the transfers whose ids are known. A statement has no ids.
func (cs *Service) unseen(via string, all []Transfer) (out []Transfer, err error) {
	if via == ViaStatement {
		return all, nil
	}
	seen := map[string]bool{}
	err = cs.Store.View(func(t *store.Tx) error {
		for _, in := range all {
			name := in.Name()
			_, stored, errCredit := credits.Get(t, name)
			_, repeated, err := repeats.Get(t, name)
			if err = cmp.Or(err, errCredit); err != nil {
				return err
			}
			if !stored && !repeated && !seen[name] {
				out, seen[name] = append(out, in), true
			}
		}
		return nil
	})
	return out, err
}

// findEarlier returns for each transfer the credit that is the same money, or nil.
func (cs *Service) findEarlier(via string, all []Transfer) ([]*Credit, error) {
	days := postingDays
	if via == ViaStatement {
		days = holidayDays
	}

	stored, err := cs.around(all, days)
	stored = slices.DeleteFunc(stored, func(c Credit) bool {
		reported := cmp.Or(c.Via, viaGateway) == via || slices.Contains(c.Also, via)
		return c.Notice.Source == Platform || reported && via != ViaStatement
	})
	out := make([]*Credit, len(all))
	if err != nil || len(stored) == 0 {
		return out, err
	}
	var fresh, known []sighting
	named := cs.codeFinder()
	for _, in := range all {
		fresh = append(fresh, sight(in, via, named(in.Text)))
	}
	for _, c := range stored {
		known = append(known, sight(Transfer{c.Notice, c.Number()}, cmp.Or(c.Via, viaGateway), named(c.Notice.Text)))
	}
	for i, j := range pair(fresh, known) {
		if j >= 0 {
			out[i] = &stored[j]
		}
	}
	return out, nil
}

// around lists the credits of the transfers' days, and of the days on which they may have been posted.
func (cs *Service) around(all []Transfer, days int) (out []Credit, _ error) {
	read := map[directory.Date]bool{}
	for _, in := range all {
		for shift := -days; shift <= days; shift++ {
			day := directory.DateOf(in.day().Time().AddDate(0, 0, shift))
			if read[day] {
				continue
			}
			some, err := list(cs.Till.Books(""), byDay, string(day))
			if err != nil {
				return nil, err
			}
			out, read[day] = append(out, some...), true
		}
	}
	return out, nil
}

// Number is the number of the transaction that the bank or platform shows, "" if it is not known.
func (c Credit) Number() string {
	if c.Via == "" {
		return c.Notice.ID
	}
	return c.Reference
}

// Forecast is what would become of a line of a statement.
type Forecast struct {
	Known bool     // the money was reported before
	Codes []string // of the dossiers that its text names
}

// Preview tells for each line of a statement what [Service.Import] would do. It changes nothing.
func (cs *Service) Preview(a directory.Account, lines []Transfer) ([]Forecast, error) {
	if err := cs.require(a); err != nil {
		return nil, err
	}
	earlier, err := cs.findEarlier(ViaStatement, lines)
	out, named := make([]Forecast, len(lines)), cs.codeFinder()
	for i, l := range lines {
		out[i] = Forecast{earlier[i] != nil, named(l.Text)}
	}
	return out, err
}

// Import stores the lines of a statement that were not reported before, and returns how many they are. The lines
// need no ID. They are booked like any other transfer. While a second officer must confirm them, nothing is stored,
// and the error is a *dossier.Rule.
func (cs *Service) Import(ctx context.Context, a directory.Account, lines []Transfer) (added int, _ error) {
	if err := cs.require(a); err != nil {
		return 0, err
	}
	if err := cs.confirmStatement(ctx, a, lines); err != nil {
		return 0, err
	}

	// A crash here leaves the countersignature without its lines. The officer uploads the statement again.
	return cs.receive(ctx, ViaStatement, cmp.Or(a.Name, string(a.ID)), lines)
}

// confirmStatement shows a second officer every line that was not reported before.
func (cs *Service) confirmStatement(ctx context.Context, a directory.Account, lines []Transfer) error {
	earlier, err := cs.findEarlier(ViaStatement, lines)
	if err != nil || !slices.Contains(earlier, nil) {
		return err
	}

	step := countersign.Step{Key: digest.Of(fmt.Append(nil, lines)).String()}
	var sum uint64
	var last directory.Date
	for i, x := range lines {
		if earlier[i] == nil {
			sum += x.Amount
			last = max(last, x.day())
			step.Details = append(step.Details,
				i18n.Address(i18n.VI.Day(x.day()), i18n.VI.Money(x.Amount), x.Reference, x.Text))
		}
	}

	words := func(l i18n.Lang) string { return l.T("money.step.statement", len(step.Details), l.Money(sum)) }
	step.What = i18n.BothFrom(words)
	step.Code = i18n.Address(lines[0].Source, i18n.VI.Day(last))
	confirmed, err := cs.SecondOfficer.Require(ctx, a, step)
	if err != nil {
		return err
	}
	return cs.Store.Update(ctx, confirmed)
}
