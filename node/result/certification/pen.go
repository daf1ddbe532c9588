package certification

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification/plots"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/numbering"
)

// MaxPapers bounds the entries of one dossier that are made at one time.
const MaxPapers = 20

// MaxPages and MaxCopies bound what a counter types for one paper. No law sets them: they catch a slip of the hand,
// before it becomes a fee and an entry.
const MaxPages, MaxCopies = 2000, 500

// Pen makes the entries of one commit. Their numbers are part of a signed event, so until Close nobody else gets a
// number. It is not safe for concurrent use.
type Pen struct {
	books   *Books
	clerk   directory.Account
	entries []certentry.Entry
	unlock  func()
}

// Close lets the next pen have its numbers. Numbers that were not committed are given again.
func (p *Pen) Close() { p.unlock() }

// Pen waits until nobody else gives a number.
func (b *Books) Pen(ctx context.Context, clerk directory.Account) (*Pen, error) {
	if err := cmp.Or(b.Clock.Ready(), b.Auditor.CompareIfUnsure(ctx)); err != nil {
		return nil, err
	}
	unlock, err := b.lock(ctx)
	if err != nil {
		return nil, err
	}
	return &Pen{books: b, clerk: clerk, unlock: unlock}, nil
}

// Check judges what a clerk has typed for a procedure, and fills in the signer and the warnings. A fault is a
// [dossier.Rule].
func (b *Books) Check(
	clerk directory.Account, p directory.Procedure, typed []certentry.Entry,
) ([]certentry.Entry, error) {
	today := b.Today()
	wording, out := b.Wording(today), slices.Clone(typed)
	kind, _ := wording.KindOf(p.Code)
	if len(typed) > MaxPapers {
		return nil, refusal(RuleEntry, "certify.too_many", MaxPapers)
	}
	for i, e := range out {
		if e.Kind != kind || e.Ref != (certentry.Ref{}) && e.LostOn == "" {
			return nil, refusal(RuleEntry, "certify.other_procedure")
		}
		if fault := e.Check(today, wording.Kinds[kind].PostingDays); fault != "" {
			return nil, refusal(RuleEntry, "certify.fault."+string(fault))
		}
		e.Clerk.Account = clerk.ID
		signer, err := b.signerFor(e)
		if err = cmp.Or(err, b.checkTranslator(e), b.checkECopy(e)); err != nil {
			return nil, err
		}
		if _, err := b.ContractOf(e); err != nil {
			return nil, err
		}
		out[i].Signer = signer
		out[i].Warnings.Clerk = recorded(b.WarningsOf(context.Background(), clerk, e), e.Shown)
	}
	return out, nil
}

// Implied is the entry of same-day work from a form that asks for no more than a title and a note. The note may have a
// number of the paper book. Without one there is no entry while the office keeps that book on paper, nor for work that
// is no certification.
func (b *Books) Implied(p directory.Procedure, e certentry.Entry, note string) ([]certentry.Entry, error) {
	kind, certifies := b.kindOf(p.Code)
	if !certifies {
		return nil, nil
	}
	e.Kind, e.Ref.Number = kind, certentry.NumberIn(note)
	e.Typed = e.Ref.Number > 0
	s, err := b.Standing(b.Current(kind.Book()))
	if err != nil || s.Doubt == Unopened && !e.Typed {
		return nil, err
	}
	return []certentry.Entry{e}, nil
}

// Enter gives numbers to the entries of a dossier, and shares its bill among them. It returns the note of the event
// that ends the dossier. A refusal is a [dossier.Rule].
func (p *Pen) Enter(s dossier.State, by dossier.Act, entries []certentry.Entry) (note string, err error) {
	at := by.After(s)
	day := directory.DateOf(env.Millis(at))
	var lines []string
	err = p.books.Store.View(func(t *store.Tx) error {
		earlier, err := listed(t, byDossier, s.Chain.String(), MaxListed)
		if err != nil {
			return err
		}
		for _, e := range withShares(entries, s.Bill, earlier) {
			e.At, e.Code, e.Chain = at, s.Code, s.Chain
			e.Clerk = certentry.Official{Account: p.clerk.ID, Name: p.clerk.Name}
			day := cmp.Or(e.LostOn, day)
			e.Ref.Series = certentry.Series{Year: day.Time().Year(), Book: e.Kind.Book()}
			if err := p.number(t, &e); err != nil {
				return err
			}
			p.entries = append(p.entries, e)
			lines = append(lines, "Số chứng thực "+p.books.Wording(day).Number(e))
		}
		return nil
	})
	return strings.Join(lines, "; "), err
}

// withShares gives each entry its share of a bill, so that the entries which hold add up to it. The shares that the
// counter has reckoned stay if they do add up, or if the rest belongs to struck entries that may still be made again.
// Otherwise the first entry bears all.
func withShares(entries []certentry.Entry, bill dossier.Bill, earlier []certentry.Entry) []certentry.Entry {
	left := bill.Total() - min(bill.Total(), feesOf(earlier))
	var reckoned uint64
	for _, e := range entries {
		reckoned += e.Fee
	}
	agrees := reckoned == left || reckoned < left && len(unreplaced(slices.Concat(earlier, entries))) > 0
	entries = slices.Clone(entries)
	for i := range entries {
		entries[i].Receipt = receiptsOf(bill)
		if !agrees {
			entries[i].Fee = 0
		}
	}
	if !agrees && len(entries) > 0 {
		entries[0].Fee = left
	}
	return entries
}

// number gives an entry the next number, or checks the one that was typed.
func (p *Pen) number(t *store.Tx, e *certentry.Entry) error {
	s, err := standing(t, e.Ref.Series)
	if err != nil {
		return err
	}
	held := func(n uint32) (bool, error) {
		ref := certentry.Ref{Series: s.Series, Number: n}
		return slices.ContainsFunc(p.entries, func(x certentry.Entry) bool { return x.Ref == ref }), nil
	}
	next, err := numbers.Next(t, seriesOf(s.Series), held)
	e.Volume = s.Volume
	switch {
	case err != nil:
		return err
	case s.Closing != nil:
		return refusal(RuleNumber, "certify.closed", s.Year)
	case s.Doubt == Lost || s.Doubt == Unopened && !e.Typed:
		return doubtRule(s)
	case e.LostOn != "":
		return p.numberLost(t, e)
	case !e.Typed:
		e.Ref.Number = next
		return nil
	}
	_, err = find(t, e.Ref)
	if twice, _ := held(e.Ref.Number); twice || err == nil {
		return refusal(RuleNumber, "certify.taken", certentry.Digits(e.Ref.Number))
	}
	if !errors.Is(err, ErrNoEntry) {
		return err
	}
	if s.Doubt == "" && e.Ref.Number != next {
		return refusal(RuleNumber, "certify.not_next", certentry.Digits(next))
	}
	return nil
}

// numberLost checks the number and the day that were read from a stamp. That document is signed already.
func (p *Pen) numberLost(t *store.Tx, e *certentry.Entry) error {
	at, no, err := numbers.CheckLost(t, seriesOf(e.Ref.Series), e.Ref.Number, e.LostOn)
	switch {
	case err != nil:
		return err
	case no != "":
		return refusal(RuleEntry, no)
	case e.Electronic:
		return refusal(RuleEntry, "lost.electronic")
	case slices.ContainsFunc(p.entries, func(other certentry.Entry) bool { return other.Ref == e.Ref }):
		return refusal(RuleEntry, "certify.taken", certentry.Digits(e.Ref.Number))
	}

	e.At = at
	e.Typed = true
	return nil
}

// Write stores the entries. Call it once, in the transaction that stores their events.
func (p *Pen) Write(t *store.Tx) error {
	for _, e := range p.entries {
		if err := cmp.Or(write(t, e), beginECopy(t, e), p.books.notePlots(t, e)); err != nil {
			return err
		}
		if err := p.books.Ledger.Recount(t, e.Chain); err != nil {
			return err
		}
	}
	return nil
}

// notePlots lets all offices warn of a deed on land. A will is secret while its testator lives, and sells nothing.
func (b *Books) notePlots(t *store.Tx, e certentry.Entry) error {
	if e.Deed == nil || e.Kind == certentry.Will {
		return nil
	}
	mention := plots.Mention{
		ID: e.Ref.String(), Number: b.NumberOf(e), Day: e.Day(),
		Kind: i18n.Both("certify.kind." + string(e.Kind)), Plots: e.Deed.Plots,
	}
	if err := b.amend(t, e, &mention); err != nil {
		return err
	}
	return b.Plots.Note(t, mention)
}

func write(t *store.Tx, e certentry.Entry) error {
	enter := numbers.Take
	if e.Typed {
		enter = numbers.Enter
	}
	err := enter(t, seriesOf(e.Ref.Series), numbering.Entry[certentry.Entry]{Number: e.Ref.Number, At: e.At, Of: e})
	if errors.Is(err, numbering.ErrTaken) { // a loss was found since the number was read
		return refusal(RuleNumber, "certify.lost")
	}
	err = errors.Join(err, logChange(t, e))
	month, _, errMonth := tallies.Get(t, monthKey(e))
	err = errors.Join(err, errMonth, tallies.Put(t, monthKey(e), month.Plus(certentry.TallyOf(e))),
		prepared.Delete(t, e.Chain.String()))
	if e.Signer.Account != "" {
		err = errors.Join(err, lastSigners.Put(t, string(e.Clerk.Account), named{e.Signer.Account, e.Day()}))
	}
	return errors.Join(err, putAdditions(t, e), preparedAdditions.Delete(t, e.Chain.String()))
}

// keyOf orders entries by year, book and number.
func keyOf(r certentry.Ref) string { return fmt.Sprintf("%s/%010d", r.Series, r.Number) }

// Prepare keeps what a clerk has typed for a dossier that is certified later. Call it in the transaction that accepts
// the dossier.
func Prepare(t *store.Tx, chain digest.Digest, entries []certentry.Entry) error {
	return errors.Join(prepared.Put(t, chain.String(), entries),
		preparedAdditions.Put(t, chain.String(), additionsOf(entries)))
}
