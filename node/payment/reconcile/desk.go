package reconcile

import (
	"cmp"
	"context"
	"slices"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/payment"
	"motcua/node/store"
)

// MaySee tells whether somebody takes money, or answers for it.
func (cs *Service) MaySee(a directory.Account) bool {
	roles := cs.Roles(a)
	return slices.Contains(roles, directory.DeskOfficer) || slices.Contains(roles, directory.Signatory)
}

func (cs *Service) require(a directory.Account) error {
	if cs.MaySee(a) {
		return nil
	}
	return directory.Errorf("credit", directory.Denied, "transfers are for the desk and the signatories")
}

// Unbooked lists the open credits, the oldest first.
func (cs *Service) Unbooked(a directory.Account) ([]Credit, error) {
	return cs.UnbookedIn(cs.Till.Books(""), a)
}

// UnbookedIn is Unbooked for the books of any office.
func (cs *Service) UnbookedIn(books payment.Books, a directory.Account) ([]Credit, error) {
	if err := cs.require(a); err != nil {
		return nil, err
	}
	return list(books, open, "")
}

// OfDay lists all credits of a day.
func (cs *Service) OfDay(a directory.Account, day directory.Date) ([]Credit, error) {
	return cs.OfDayIn(cs.Till.Books(""), a, day)
}

// OfDayIn is OfDay for the books of any office.
func (cs *Service) OfDayIn(books payment.Books, a directory.Account, day directory.Date) ([]Credit, error) {
	if err := cs.require(a); err != nil {
		return nil, err
	}
	return list(books, byDay, string(day))
}

// Get returns a credit by the name of its notice.
func (cs *Service) Get(a directory.Account, name string) (Credit, error) {
	return cs.GetIn(cs.Till.Books(""), a, name)
}

// GetIn is Get for the books of any office.
func (cs *Service) GetIn(books payment.Books, a directory.Account, name string) (Credit, error) {
	if err := cs.require(a); err != nil {
		return Credit{}, err
	}
	return get(books, name)
}

// Assign books a credit for a dossier, named by its code or reference. A refusal is a *dossier.Rule.
func (cs *Service) Assign(ctx context.Context, a directory.Account, name, code string) error {
	if err := cs.require(a); err != nil {
		return err
	}
	return cs.change(name, func(c Credit) error { return cs.book(ctx, a, c, cs.typedCode(code)) })
}

// typedCode returns the code of a reference, and any other text unchanged.
func (cs *Service) typedCode(typed string) string {
	if codes := cs.named(Notice{Text: typed}); len(codes) == 1 {
		return codes[0]
	}
	return typed
}

// Settle takes the rest of a credit off the list: it was given back, or is no fee.
func (cs *Service) Settle(ctx context.Context, a directory.Account, name, reason string) error {
	if err := cs.require(a); err != nil {
		return err
	}
	return cs.change(name, func(c Credit) error {
		if input.Line(reason) == "" {
			return refusal("credit.choose")
		}

		settle := func(c *Credit) {
			c.SettledBy = cmp.Or(a.Name, string(a.ID))
			c.Reason = input.Line(reason)
		}
		return cs.Store.Update(ctx, func(t *store.Tx) error { return c.update(t, settle) })
	})
}
