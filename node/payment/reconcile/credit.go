package reconcile

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
	"motcua/replication/job"
)

// Notice says that money has come.
type Notice struct {
	Source string `cbor:"1,keyasint,omitzero"` // Platform, or the number of the account
	ID     string `cbor:"2,keyasint,omitzero"` // of the transaction, unique at its source
	Amount uint64 `cbor:"3,keyasint,omitzero"` // đồng
	At     int64  `cbor:"4,keyasint,omitzero"` // Unix milliseconds
	Text   string `cbor:"5,keyasint,omitzero"` // what the payer wrote, with what banks add
	// Submission is the submission code that the dossier has if Text is the Portal's code of a filing.
	Submission string `cbor:"6,keyasint,omitzero"`
}

// Platform is the source of payments on the national platform.
const Platform = "platform"

// Name is what a notice is kept under.
func (n Notice) Name() string { return digest.Of([]byte(n.Source + "\n" + n.ID)).String()[:32] }

// Credit is a notice with what has become of it.
type Credit struct {
	Notice    Notice         `cbor:"1,keyasint,omitzero"`
	Uses      []Use          `cbor:"2,keyasint,omitzero"`
	Why       directory.Text `cbor:"3,keyasint,omitzero"` // the rest is not booked
	SettledBy string         `cbor:"4,keyasint,omitzero"` // who took the rest off the list
	Reason    string         `cbor:"5,keyasint,omitzero"` // and why
	// Via is what has reported a transfer first: the name of a [Feed], "gateway" or "" for a [Bank], or [ViaStatement].
	Via       string   `cbor:"6,keyasint,omitzero"`
	Reference string   `cbor:"7,keyasint,omitzero"` // the bank's own number, where Notice.ID is another
	By        string   `cbor:"8,keyasint,omitzero"` // who uploaded the statement
	Also      []string `cbor:"9,keyasint,omitzero"` // the feeds that have reported it since
	// SetAside was taken off the list before the credit was opened again, in đồng. It is never booked.
	SetAside uint64 `cbor:"10,keyasint,omitzero"`
}

// Use is a part of a credit that has paid a fee.
type Use struct {
	Chain   digest.Digest `cbor:"1,keyasint,omitzero"`
	Code    string        `cbor:"2,keyasint,omitzero"`
	Amount  uint64        `cbor:"3,keyasint,omitzero"`
	Receipt string        `cbor:"4,keyasint,omitzero"`
}

// Rest is what has paid no fee, in đồng.
func (c Credit) Rest() uint64 {
	rest := c.Notice.Amount - c.SetAside
	for _, u := range c.Uses {
		rest -= u.Amount
	}
	return rest
}

// Open tells whether something is left to do.
func (c Credit) Open() bool { return c.Rest() > 0 && c.SettledBy == "" }

const (
	credits store.Book[Credit] = "credit/all"      // by name
	open    store.Book[string] = "credit/open"     // names, by time and name
	byDay   store.Book[string] = "credit/days"     // the same
	covered store.Book[string] = "credit/payments" // names, by the ID of a payment that they made or explain
)

func (c Credit) place() string {
	return fmt.Sprint(c.Notice.day(), "/", c.Notice.At, c.Notice.Name())
}

func (c Credit) put(t *store.Tx) error { return credits.Put(t, c.Notice.Name(), c) }

func indexCredit(_ *store.Tx, name string, c Credit) ([]lifecycle.Entry, error) {
	all := []lifecycle.Entry{lifecycle.EntryIn(byDay, c.place(), name)}
	if c.Open() {
		all = append(all, lifecycle.EntryIn(open, c.place(), name))
	}
	return all, nil
}

// update changes the credit as it is stored: a refund may have opened it since it was read.
func (c Credit) update(t *store.Tx, change func(stored *Credit)) error {
	t = booksOf(t, c.Notice.Name())
	stored, kept, err := credits.Get(t, c.Notice.Name())
	if !kept {
		return err
	}
	change(&stored)
	return stored.put(t)
}

// Service keeps an office's credits.
type Service struct {
	*env.Env
	Ledger *ledger.Ledger
	Till   *payment.Service
	Payer  interface {
		// Pay records a transfer, as an officer or, for the zero account, as the node. It calls note in that commit.
		Pay(ctx context.Context, by directory.Account, h ledger.Held, amount uint64,
			note func(*store.Tx, dossier.Payment) error) error
	}
	Post interface {
		Commit(context.Context, ledger.Change) (string, error)
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
	}

	booking sync.Mutex // held while a stored credit is changed
	wake    job.Signal
	bank    atom.Pointer[Bank]
	contact atom.Pointer[Contact]

	feed     atom.Pointer[Feed]
	followed job.Signal
}

// Arrive is what a notice changes: nothing, if it has come before.
func (cs *Service) Arrive(_ context.Context, n Notice) (ledger.Change, error) {
	return ledger.Change{Extra: func(t *store.Tx) error { cs.wake.Send(); return keep(t, n) }}, nil
}

func keep(t *store.Tx, n Notice) error {
	if _, known, err := credits.Get(t, n.Name()); known || err != nil {
		return err
	}
	return Credit{Notice: n}.put(t)
}

// Jobs ask the bank and book what is open.
func (cs *Service) Jobs() []job.Job {
	const commitTime = 200 * time.Millisecond // the wake-up comes from within a commit
	return []job.Job{
		{Name: "payment/transfers", Step: cs.step, Wake: cs.wake.Sent, Gather: commitTime},
		{Name: "payment/feed", Step: cs.followFeed, Wake: cs.followed.Sent},
	}
}

// RebuildTakings is [payment.Service.RebuildTakings], with the credits as its last source.
func (cs *Service) RebuildTakings(ctx context.Context) error {
	return cs.Till.RebuildTakings(ctx, payment.SourceOf(credits, func(t *store.Tx, c Credit) (err error) {
		for _, u := range c.Uses {
			err = errors.Join(err, cs.Till.RebuildTransfer(t, u.Chain, u.Receipt, u.Amount, c.Notice.At))
		}
		return err
	}))
}

func (cs *Service) step(ctx context.Context) (time.Duration, error) {
	cs.askBank(ctx)
	err := cs.bookOpen(ctx)
	if cs.Contact().Connected {
		return 10 * time.Second, err
	}
	return time.Minute, err
}

// Turn does once what the jobs do again and again. It does not wait for a feed's turn.
func (cs *Service) Turn(ctx context.Context) error {
	cs.askBank(ctx)
	cs.readFeed(ctx)
	return cs.bookOpen(ctx)
}

// bookOpen tries a credit for a month: its fee may be charged after it came.
func (cs *Service) bookOpen(ctx context.Context) error {
	if numbering.AwaitsAnswer(cs.Store, cs.Now()) { // its receipt would skip numbers
		return nil
	}

	all, err := list(cs.Till.Books(""), open, "")
	for _, c := range all {
		if c.Why.VI == "" || len(c.Uses) == 0 && cs.Now().Sub(time.UnixMilli(c.Notice.At)) < 31*24*time.Hour {
			err = errors.Join(err, cs.change(c.Notice.Name(), func(c Credit) error { return cs.match(ctx, c) }))
		}
	}
	return err
}

func list(in payment.Books, index store.Book[string], prefix string) ([]Credit, error) {
	return lifecycle.View(in, func(t *store.Tx) ([]Credit, error) { return listIn(t, index, prefix) })
}

func listIn(t *store.Tx, index store.Book[string], prefix string) (out []Credit, err error) {
	err = index.Each(t, prefix, "", func(_, name string) (bool, error) {
		c, _, err := credits.Get(t, name)
		out = append(out, c)
		return true, err
	})
	return out, err
}

func get(in payment.Books, name string) (c Credit, err error) {
	c, err = lifecycle.Get(in, credits, name)
	if err == nil && c.Notice.ID == "" {
		err = directory.Errorf("credit", directory.NotFound, "no such transfer")
	}
	return c, err
}

// change calls f with a credit, if it is open.
func (cs *Service) change(name string, f func(Credit) error) error {
	cs.booking.Lock()
	defer cs.booking.Unlock()
	c, in, err := cs.find(name)
	if err != nil || !c.Open() {
		return err
	}
	if isSettledElsewhere(c, in) {
		return refusal("credit.at_closed_office")
	}
	return f(c)
}

// match books a credit for the one dossier that it names, or notes why not.
func (cs *Service) match(ctx context.Context, c Credit) error {
	if c.Why == takenBack().Message { // its text has misled once
		return nil
	}
	if passed, err := cs.passOn(ctx, c); passed || err != nil {
		return err
	}
	err := error(refusal("credit.no_dossier"))
	if codes := cs.named(c.Notice); len(codes) == 1 {
		err = cs.book(ctx, directory.Account{}, c, codes[0])
	} else if len(codes) > 1 {
		err = refusal("credit.several")
	}
	rule, refused := errors.AsType[*dossier.Rule](err)
	switch {
	case !refused:
		return err
	case rule.Message == c.Why:
		return nil
	}
	c.Why = rule.Message
	return cs.Store.Update(ctx, c.put)
}

// named lists the codes in a notice: of this office, and of those whose dossiers it has taken over.
func (cs *Service) named(n Notice) []string {
	if n.Source == Platform {
		if _, err := cs.Ledger.RowByCode("pay", n.Submission, cs.Ledger.AnswersFor); err == nil {
			return []string{n.Submission}
		}
		return []string{n.Text}
	}
	return cs.codeFinder()(n.Text)
}

// codeFinder returns what [Service.named] does for the text of a transfer.
func (cs *Service) codeFinder() func(text string) []string {
	find := cs.mentionFinder()
	return func(text string) []string { return codesOf(find(text)) }
}

func (cs *Service) mentionFinder() func(text string) []mention {
	offices := []directory.OfficeCode{cs.Code}
	var finders []func(string) []mention
	for i := 0; i < len(offices); i++ {
		o, _ := cs.Directory.Office(offices[i])
		for _, a := range o.Acts {
			for _, other := range a.Others {
				if cs.IsClosed(other) && !slices.Contains(offices, other) {
					offices = append(offices, other)
				}
			}
		}
		finders = append(finders, finderOf(offices[i]))
	}
	return func(text string) (all []mention) {
		for _, find := range finders {
			all = append(all, find(text)...)
		}
		return all
	}
}

// target loads a dossier that can take a credit. It also returns its payment that is this very money, if any.
func (cs *Service) target(by directory.Account, c Credit, code string) (ledger.Held, *dossier.Payment, error) {
	h, err := cs.load(code)
	if err != nil {
		return h, nil, err
	}

	code = h.State.Code
	byPerson := by.ID != ""
	if byPerson && !cs.MaySee(by.In(h.Plan.Procedure.Field)) {
		return h, nil, refusal("credit.other_field", code)
	}

	bill := cs.Ledger.BillOf(h.State, h.Plan)
	seen, err := cs.recorded(h, bill, c, byPerson)
	switch {
	case err != nil:
	case seen == nil && !bill.Said:
		err = refusal("credit.uncharged", code)
	case seen == nil && bill.Owed() == 0:
		err = refusal("credit.nothing_owed", code)
	case !byPerson && cs.lacksLetters(c.Notice, h.State):
		err = refusal("credit.no_letters")
	}
	return h, seen, err
}

// book pays what a dossier owes, as far as the credit goes.
func (cs *Service) book(ctx context.Context, by directory.Account, c Credit, code string) error {
	h, seen, err := cs.target(by, c, code)
	if err != nil {
		return err
	}

	code = h.State.Code
	use := func(t *store.Tx, p dossier.Payment) error {
		err := c.update(t, func(c *Credit) {
			c.Uses = append(c.Uses, Use{h.State.Chain, code, p.Amount, p.Receipt()})
			c.Why = refusal("credit.too_much").Message
		})
		return errors.Join(err, covered.Put(booksOf(t, c.Notice.Name()), p.ID.String(), c.Notice.Name()))
	}
	if seen != nil {
		return cs.Store.Update(ctx, func(t *store.Tx) error { return use(t, *seen) })
	}

	bill := cs.Ledger.BillOf(h.State, h.Plan)
	err = cs.Payer.Pay(ctx, by, h, min(c.Rest(), bill.Owed()), use)
	if rule, ok := errors.AsType[*dossier.Rule](err); ok && rule.Code == dossier.RuleReceipt {
		return refusal("credit.no_receipt", code)
	}
	return err
}

func (cs *Service) load(code string) (ledger.Held, error) {
	row, err := cs.Ledger.RowByCode("pay", code, cs.Ledger.AnswersFor)
	if c := directory.CodeOf(err); c == directory.NotFound || c == directory.Invalid || err == nil && row.Code == "" {
		err = refusal("credit.no_dossier")
	}
	if err != nil {
		return ledger.Held{}, err
	}
	if right := ledger.RowSummary(&row).ChangedTo(); right != "" {
		return cs.load(right)
	}
	return cs.Ledger.Load("pay", row.Chain)
}

func refusal(key string, args ...any) *dossier.Rule {
	return label.Refusal(dossier.RuleText, key, args...)
}
