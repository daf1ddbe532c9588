package reconcile

import (
	"context"
	"errors"
	"slices"
	"time"

	"motcua/directory/input"
	"motcua/node/base/atom"
	"motcua/node/payment"
	"motcua/node/store/lifecycle"
)

// Feed is a service that reports the transfers to all accounts of a customer, and limits how often it is asked.
type Feed interface {
	// Name is the service's. It is stored with the cursor and with each credit.
	Name() string
	// Wait is the time until the next Read is allowed.
	Wait() time.Duration
	// Read returns transfers to the accounts, and the next cursor. The first cursor is "". A transfer may come more
	// than once. Transfers and cursor are valid even with an error.
	Read(ctx context.Context, accounts []string, after string) (_ []Transfer, next string, _ error)
}

// Follow has a feed read in the place of any bank or feed before.
func (cs *Service) Follow(f Feed) {
	atom.Store(&cs.bank, nil)
	atom.Store(&cs.feed, &f)
	atom.Store(&cs.contact, &Contact{Connected: true, Provider: f.Name()})
	cs.followed.Send()
}

// followFeed is a job of its own, for booking must not make the feed miss its turn.
func (cs *Service) followFeed(ctx context.Context) (time.Duration, error) {
	f := atom.Load(&cs.feed)
	if f == nil {
		return time.Hour, nil
	}
	if wait := (*f).Wait(); wait > 0 {
		return wait, nil
	}
	cs.readFeed(ctx)
	return max((*f).Wait(), time.Second), nil
}

func (cs *Service) readFeed(ctx context.Context) {
	f, before := atom.Load(&cs.feed), atom.Load(&cs.contact)
	accounts, err := cs.Accounts()
	if f == nil || err == nil && len(accounts) == 0 {
		return
	}
	if err == nil {
		err = cs.fetchFeed(ctx, *f, accounts)
	}
	c := Contact{Connected: true, Provider: (*f).Name(), Answered: cs.Now()}
	if err != nil {
		c.Answered, c.Fault = cs.Contact().Answered, input.Short(err.Error())
	}
	atom.CompareAndSwap(&cs.contact, before, &c)
}

func (cs *Service) fetchFeed(ctx context.Context, f Feed, accounts []string) error {
	after, err := lifecycle.Get(cs.Store, cursors, f.Name())
	if err != nil {
		return err
	}
	all, next, errRead := f.Read(ctx, accounts, after)
	if _, err := cs.receive(ctx, f.Name(), "", all); err != nil || next == after {
		return errors.Join(errRead, err)
	}
	// After a crash here the page is read again.
	return errors.Join(errRead, lifecycle.Put(ctx, cs.Store, cursors, f.Name(), next))
}

// Accounts returns the numbers of the office's account and of those that were replaced within the last month.
func (cs *Service) Accounts() (numbers []string, _ error) {
	all, err := cs.recentAccounts()
	for _, a := range all {
		if a.Number != "" && !slices.Contains(numbers, a.Number) {
			numbers = append(numbers, a.Number)
		}
	}
	return numbers, err
}

// recentAccounts has the last one first. Slips with the numbers of the others are still about.
func (cs *Service) recentAccounts() ([]payment.AccountSet, error) {
	all, _, err := cs.Till.FeeAccounts()
	old := slices.IndexFunc(all, func(a payment.AccountSet) bool {
		return cs.Now().Sub(time.UnixMilli(a.At)) > 31*24*time.Hour
	})
	if old >= 0 {
		all = all[:old+1]
	}
	return all, err
}
