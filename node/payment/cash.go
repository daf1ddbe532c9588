package payment

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/store"
)

// Cash closes the day of each cashier. A closing never changes, and stops nothing: money that is taken or given back
// after it goes into a further closing.
type Cash struct {
	*Service
	Reporter *Reporter
}

// The labels under which a node signs a [Closing] and a [TakeOver].
const (
	ClosingLabel  = "motcua cash closing v1"
	TakeOverLabel = "motcua cash take-over v1"
)

// Entry is a payment in a closing, or a refund, whose Sum is below 0.
type Entry struct {
	Event   digest.Digest `cbor:"1,keyasint"`
	Receipt string        `cbor:"2,keyasint"`
	Code    string        `cbor:"3,keyasint"` // of the dossier
	Means   dossier.Means `cbor:"4,keyasint"`
	Sum     int64         `cbor:"5,keyasint"` // đồng
}

// Count is what a person has counted.
type Count struct {
	Amount uint64            `cbor:"1,keyasint"`           // đồng, in cash
	Notes  map[uint64]uint64 `cbor:"2,keyasint,omitempty"` // how many of each of [Banknotes]
	Reason string            `cbor:"3,keyasint,omitempty"` // for a difference
}

// Banknotes are the values in circulation, in đồng.
func Banknotes() []uint64 {
	return []uint64{500_000, 200_000, 100_000, 50_000, 20_000, 10_000, 5000, 2000, 1000, 500}
}

// InNotes is what the banknotes add up to.
func (c Count) InNotes() (sum uint64) {
	for value, n := range c.Notes {
		sum += value * n
	}
	return sum
}

func (c Count) check(expected int64) error {
	switch {
	case c.Amount > dossier.MaxMoney || len(c.Notes) > 0 && c.InNotes() != c.Amount:
		return label.Refusal(dossier.RuleAmount, "cash.notes_differ")
	case int64(c.Amount) != expected && c.Reason == "" || len(c.Reason) > dossier.MaxNote:
		return label.Refusal(dossier.RuleReason, "cash.why")
	}
	return nil
}

// Closing is the act by which a cashier accounts for takings of a day and hands the cash over.
type Closing struct {
	Office  string              `cbor:"1,keyasint"`
	Day     directory.Date      `cbor:"2,keyasint"`
	Number  int                 `cbor:"3,keyasint"` // within the office's day; 0 while it is not made
	At      int64               `cbor:"4,keyasint"` // Unix milliseconds
	Cashier directory.AccountID `cbor:"5,keyasint"`
	By      string              `cbor:"6,keyasint"` // the cashier's name
	Entries []Entry             `cbor:"7,keyasint"`
	Count   Count               `cbor:"8,keyasint"`
	To      string              `cbor:"9,keyasint"` // who gets the cash; a treasurer may have no account

	Taken TakeOver `cbor:"-"` // zero until somebody has confirmed it
	// Twins are the earlier closings of its day that have some of its entries, as an old disk makes them. Repeated is
	// the cash of those entries, in đồng.
	Twins    []string `cbor:"-"`
	Repeated int64    `cbor:"-"`
}

// TakeOver is the act by which another member of staff confirms having received the cash of a closing.
type TakeOver struct {
	Closing digest.Digest       `cbor:"1,keyasint"` // ID of its record
	At      int64               `cbor:"2,keyasint"` // Unix milliseconds
	Account directory.AccountID `cbor:"3,keyasint"`
	By      string              `cbor:"4,keyasint"`
	Count   Count               `cbor:"5,keyasint"`
}

// Name is the day and the number within it.
func (c Closing) Name() string { return fmt.Sprintf("%s-%03d", c.Day, c.Number) }

// Sum is what came by one means, less what was given back.
func (c Closing) Sum(m dossier.Means) (sum int64) {
	for _, e := range c.Entries {
		if e.Means == m {
			sum += e.Sum
		}
	}
	return sum
}

// toHandOver is the cash that the cashier should have. Who has refunded more than she took has none.
func (c Closing) toHandOver() int64 { return max(c.Sum(dossier.Cash)-c.Repeated, 0) }

// countsRepeats tells whether a count is right for the closing alone, and so includes the cash of its twins.
func (c Closing) countsRepeats(count Count) bool {
	return c.Repeated != 0 && int64(count.Amount) == c.Sum(dossier.Cash)
}

// toTakeOver is the cash that the receiver should get.
func (c Closing) toTakeOver() int64 {
	if c.countsRepeats(c.Count) {
		return c.toHandOver()
	}
	return int64(c.Count.Amount)
}

// Day returns the closings of a day, and for each cashier one without a Number with what is not closed yet.
func (ca *Cash) Day(actor directory.Account, day directory.Date) (closed, open []Closing, err error) {
	return ca.Books("").CashOf(actor, day)
}

// CashOf is [Cash.Day] for these books.
func (b Books) CashOf(actor directory.Account, day directory.Date) (closed, open []Closing, err error) {
	all, _, err := b.takings(actor, day, day, anyRow)
	if err == nil {
		err = b.View(func(t *store.Tx) (err error) { closed, err = closingsOf(t, string(day)); return err })
	}
	return closed, unclosed(day, all, closed), err
}

func closingsOf(t *store.Tx, prefix string) (out []Closing, _ error) {
	all, err := closings.List(t, prefix, maxListed)
	for _, r := range all {
		var c Closing
		err = errors.Join(err, cbor.Unmarshal(r.Body, &c))
		var errTaken error
		c.Taken, errTaken = takeOverOf(t, c)
		out, err = append(out, c), errors.Join(err, errTaken)
	}
	markRepeats(out)
	return out, err
}

// markRepeats puts closings in order, and sets their Twins and Repeated.
func markRepeats(all []Closing) {
	sorting.SortFunc(all, func(a, b Closing) int { return cmp.Or(cmp.Compare(a.Day, b.Day), a.Number-b.Number) })

	closedIn := map[digest.Digest]string{}
	for i := range all {
		c := &all[i]
		for _, e := range c.Entries {
			first, repeats := closedIn[e.Event]
			if !repeats {
				closedIn[e.Event] = c.Name()
				continue
			}

			if !slices.Contains(c.Twins, first) {
				c.Twins = append(c.Twins, first)
			}
			if e.Means == dossier.Cash {
				c.Repeated += e.Sum
			}
		}
	}
}

// takeOverOf is zero until somebody has confirmed the closing.
func takeOverOf(t *store.Tx, c Closing) (taken TakeOver, err error) {
	signed, ok, err := takeOvers.Get(t, c.Name())
	if ok {
		err = cbor.Unmarshal(signed.Body, &taken)
	}
	return taken, err
}

func eventsIn(closed []Closing) map[digest.Digest]bool {
	done := map[digest.Digest]bool{}
	for _, c := range closed {
		for _, e := range c.Entries {
			done[e.Event] = true
		}
	}
	return done
}

func unclosed(day directory.Date, all []Taking, closed []Closing) (open []Closing) {
	done := eventsIn(closed)
	for _, t := range all {
		if done[t.Event] || t.Cashier == "" { // no cashier answers for what the node has booked
			continue
		}
		i := slices.IndexFunc(open, func(c Closing) bool { return c.Cashier == t.Cashier })
		if i < 0 {
			i, open = len(open), append(open, Closing{Day: day, Cashier: t.Cashier, By: t.By})
		}
		open[i].Entries = append(open[i].Entries, Entry{t.Event, t.Receipt(), t.Code, t.Means, t.Sum})
	}
	return open
}

// Handing is what a cashier says to close a day.
type Handing struct {
	Day     directory.Date
	Entries int // how many the cashier saw; 0 for whatever there is
	Count   Count
	To      string
}

// Close closes what the actor has taken on a day, once for a token, and returns the closing's name. The day's
// receipts are then reported, since the machine may be switched off next. A refusal is a *dossier.Rule.
func (ca *Cash) Close(ctx context.Context, actor directory.Account, in Handing, token string) (name string, _ error) {
	all, _, err := ca.Books("").takings(actor, in.Day, in.Day, anyRow)
	if err != nil {
		return "", err
	}
	all = slices.DeleteFunc(all, func(t Taking) bool { return t.Cashier != actor.ID })
	token = "close-cash/" + token
	err = ca.Store.Update(ctx, func(t *store.Tx) (err error) {
		var repeated bool
		if name, repeated, err = t.Once(token); err != nil || repeated {
			return err
		}
		closed, err := closingsOf(t, string(in.Day))
		if err != nil {
			return err
		}
		c, err := in.closing(unclosed(in.Day, all, closed))
		if err != nil {
			return err
		}
		number, err := nextOfDay(t, "closing", in.Day)
		c.Office, c.Number, c.At = string(ca.Code), number, ca.Now().UnixMilli()
		name = c.Name()
		return errors.Join(err, putSigned(ca, t, closings, name, ClosingLabel, c), t.SetOnce(token, name))
	})
	if err != nil {
		return "", err
	}
	// A crash here leaves the summary to the evening, or to the next start.
	defer ca.work.Send()
	return name, ca.Reporter.summarise(ctx, in.Day)
}

func (in Handing) closing(own []Closing) (Closing, error) {
	switch {
	case len(own) == 0:
		return Closing{}, label.Refusal(dossier.RuleSettled, "cash.nothing")
	case in.Entries != 0 && in.Entries != len(own[0].Entries):
		return Closing{}, label.Refusal(dossier.RuleAmount, "cash.moved")
	case in.To == "" || len(in.To) > dossier.MaxNote:
		return Closing{}, label.Refusal(dossier.RuleAddressee, "cash.no_receiver")
	}
	c := own[0]
	c.Count, c.To = in.Count, in.To
	return c, c.Count.check(c.toHandOver())
}

func putSigned(ca *Cash, t *store.Tx, book store.Book[signed.Record], name, label string, v any) error {
	body, err := cbor.Marshal(v)
	if err = cmp.Or(err, ca.Clock.Ready()); err != nil {
		return err
	}
	r, err := signed.SignOne(ca.Key(), label, body)
	if err != nil {
		return err
	}
	return store.PutSigned(t, book, name, r)
}

// Closing returns a closing by its name.
func (ca *Cash) Closing(actor directory.Account, name string) (c Closing, err error) {
	return ca.Books("").Closing(actor, name)
}

// Closing returns a closing by its name.
func (b Books) Closing(actor directory.Account, name string) (c Closing, err error) {
	if err := b.till.RequireStaff("closing", actor); err != nil {
		return c, err
	}
	err = b.View(func(t *store.Tx) (err error) { c, _, err = closingNamed(t, name); return err })
	return c, err
}

func closingNamed(t *store.Tx, name string) (Closing, digest.Digest, error) {
	r, ok, err := closings.Get(t, name)
	if !ok {
		return Closing{}, digest.Digest{}, cmp.Or(err, errNotKept())
	}

	all, err := closingsOf(t, string(dayOfName(name)))
	if err != nil { // damage to another closing of the day must not hide this one
		all, err = closingsOf(t, name)
	}
	i := slices.IndexFunc(all, func(c Closing) bool { return c.Name() == name })
	if err != nil || i < 0 {
		return Closing{}, digest.Digest{}, cmp.Or(err, errNotKept())
	}
	return all[i], r.ID(), nil
}

// TakeOver confirms that the actor has received the cash of a closing. The same again has no second effect.
func (ca *Cash) TakeOver(ctx context.Context, actor directory.Account, name string, in Count) error {
	if err := ca.RequireStaff("take cash over", actor); err != nil {
		return err
	}
	return ca.Store.Update(ctx, func(t *store.Tx) error {
		c, id, err := closingNamed(t, name)
		switch {
		case err != nil || c.Taken.Account == actor.ID && c.Taken.Count.Amount == in.Amount:
			return err
		case c.Taken.At > 0:
			return label.Refusal(dossier.RuleSettled, "cash.taken_before", c.Taken.By)
		case c.Cashier == actor.ID:
			return label.Refusal(dossier.RuleRole, "cash.not_self")
		}
		if err := in.check(c.toTakeOver()); err != nil {
			return err
		}
		taken := TakeOver{id, ca.Now().UnixMilli(), actor.ID, actor.Name, in}
		return putSigned(ca, t, takeOvers, name, TakeOverLabel, taken)
	})
}
