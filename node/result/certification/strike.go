package certification

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/countersign"
	"motcua/node/store/env"
)

// change changes an entry of a year that is not closed.
func (b *Books) change(ctx context.Context, r certentry.Ref, do func(*store.Tx, *certentry.Entry) error) error {
	return b.commit(ctx, func(t *store.Tx) error {
		e, errEntry := find(t, r)
		c, _, err := covers.Get(t, r.Series.String())
		if err = cmp.Or(errEntry, err); err != nil {
			return err
		}
		if c.Closing != nil {
			return refusal(RuleNumber, "certify.closed", r.Year)
		}
		if err := do(t, &e); err != nil {
			return err
		}
		return b.replaceAndCount(t, e)
	})
}

// MayStrike tells whether somebody may strike an entry out: a signer of its book, or its clerk until it is signed.
func (b *Books) MayStrike(a directory.Account, e certentry.Entry) bool {
	if e.From != "" && !b.isKeeper(e.From) {
		return false
	}
	return e.Void() == nil && (e.Clerk.Account == a.ID && e.SignedAt == 0 || b.MaySignIn(a, e.Ref.Book))
}

// Strike strikes a wrong entry out. It keeps its number, and stays in the book with the reason. The dossier's bill
// does not change: [Books.EnterAgain] or [Books.Settle] follows.
func (b *Books) Strike(ctx context.Context, actor directory.Account, r certentry.Ref, why string) error {
	seen, err := b.Entry(ctx, actor, r)
	why = strings.TrimSpace(env.Visible(why))
	switch {
	case err != nil || seen.Struck != nil:
		return err
	case !b.MayStrike(actor, seen):
		return ErrDenied
	case why == "" || tooLong(why):
		return refusal(RuleEntry, "certify.why_struck", certentry.MaxLine)
	}

	confirmed, err := b.confirmStrike(ctx, actor, seen, why)
	if err != nil {
		return err
	}

	fact := b.strikeOf(seen, actor, why)
	message, err := b.tellWriter(ctx, fact)
	if err != nil {
		return err
	}
	defer b.wakeWriter()

	var erase func(context.Context)
	err = b.change(ctx, r, func(t *store.Tx, e *certentry.Entry) error {
		if e.Struck != nil {
			return nil
		}
		if e.SignedAt != seen.SignedAt {
			return refusal(RuleSigner, "certify.signed")
		}
		if awaited, err := b.awaits(t, b.writer(t)); err != nil || awaited {
			return cmp.Or(err, refusal(RuleEntry, "certify.arriving"))
		}
		e.Struck = &fact.Strike
		var err error
		if erase, err = b.strikeOut(t, *e); err != nil {
			return err
		}
		return errors.Join(confirmed(t), message.Write(t.Inherited("")), b.recall(t, *e, store.Recalls.Issue),
			entriesPlace().Deposit(t, ecopyKey(*e), e.Struck.At, fact))
	})
	if err == nil && erase != nil {
		erase(ctx)
	}
	return err
}

// confirmStrike asks for a second officer, except for an unsigned entry of today: that corrects a slip at the counter.
// An older one may have been signed on paper.
func (b *Books) confirmStrike(
	ctx context.Context, actor directory.Account, e certentry.Entry, why string,
) (countersign.Write, error) {
	if e.SignedAt == 0 && e.Day() == b.Today() {
		return countersign.Unrecorded, nil
	}

	number := b.NumberOf(e)
	words := func(l i18n.Lang) string { return l.T("money.step.strike", number, l.Day(e.Day())) }
	confirmed, err := b.SecondOfficer.Require(ctx, actor, countersign.Step{
		Code: cmp.Or(e.Code, number), What: i18n.BothFrom(words),
		Details: []string{i18n.Address(e.Corrected().Names(), e.Paper), why}, Key: fmt.Sprint(e.From, e.Ref, e.At),
	})

	// The record is this office's own, also for an inherited entry.
	return func(t *store.Tx) error { return confirmed(t.Inherited("")) }, err
}

// strikeOut makes all that is kept beside an entry follow its strike. Call erase after the commit.
func (b *Books) strikeOut(t *store.Tx, e certentry.Entry) (erase func(context.Context), err error) {
	erase, err = b.strikeECopy(t, e)
	return erase, errors.Join(err, b.uncount(t, e), doubled.Delete(t, keyOf(e.Ref)),
		b.Plots.Withdraw(t, e.Ref.String()), b.reinstate(t, e))
}

// deductions are strikes that their month's tally does not have, by month and number. After a merger two offices can
// strike entries of one month out, and only one version of its tally would survive.
const deductions = store.Book[deduction]("certify/deductions")

// deduction is what a struck entry had counted. Keys are append only.
type deduction struct {
	Copies uint32 `cbor:"1,keyasint"`
	Fee    uint64 `cbor:"2,keyasint"`
}

func monthEntryKey(e certentry.Entry) string { return fmt.Sprintf("%s/%d", monthKey(e), e.Ref.Number) }

func (b *Books) uncount(t *store.Tx, e certentry.Entry) error {
	if b.wasMerged(b.writer(t)) {
		return deductions.Put(t, monthEntryKey(e), deduction{e.Copies, e.Fee})
	}
	month, _, err := tallies.Get(t, monthKey(e))
	if err != nil {
		return err
	}
	return tallies.Put(t, monthKey(e), month.Striking(e))
}

func tallyOf(t *store.Tx, month string) (certentry.Tally, error) {
	tally, _, err := tallies.Get(t, month)
	if err != nil || tally.Entries == 0 {
		return tally, err
	}
	fees := map[string]uint64{}
	err = feeChanges.Each(t, month+"/", "", func(name string, c feeChange) (bool, error) {
		tally.Fees = uint64(int64(tally.Fees) + c.By)
		fees[name] = c.Fee
		return true, nil
	})
	if err != nil {
		return tally, err
	}
	err = deductions.Each(t, month+"/", "", func(name string, d deduction) (bool, error) {
		if fee, changed := fees[name]; changed { // the office that struck it out may not have known
			d.Fee = fee
		}
		tally = tally.Striking(certentry.Entry{Copies: d.Copies, Fee: d.Fee})
		return tally.Entries > 0, nil
	})
	return tally, err
}

// struck is the deposit of a strike. Keys are append only.
type struck struct {
	Ref certentry.Ref `cbor:"1,keyasint"`
	// Chain and At tell the entry from one that has got its number after a loss.
	Chain    digest.Digest    `cbor:"2,keyasint"`
	At       int64            `cbor:"3,keyasint"`
	Strike   certentry.Strike `cbor:"4,keyasint"`
	SignedAt int64            `cbor:"5,keyasint,omitempty"`
	Recall   bool             `cbor:"6,keyasint,omitempty"` // it is a remark in a closed year
}

func (b *Books) strikeOf(e certentry.Entry, by directory.Account, why string) struck {
	strike := certentry.Strike{Why: why, By: by.Name, At: b.Now().UnixMilli()}
	return struck{Ref: e.Ref, Chain: e.Chain, At: e.At, Strike: strike, SignedAt: e.SignedAt}
}

// restoreStrike strikes an entry out again after a loss, or as its keeper has. The sweep takes its files.
func (b *Books) restoreStrike(t *store.Tx, _ string, s struck) error {
	if awaited, err := b.awaits(t, b.writer(t)); err != nil || awaited {
		return cmp.Or(err, errArriving)
	}
	e, err := find(t, s.Ref)
	if errors.Is(err, ErrNoEntry) || err == nil && (e.Chain != s.Chain || e.At != s.At) {
		return b.witnessLost(t, s.Ref, s.At)
	}
	if err != nil || e.Void() != nil {
		return err
	}
	if s.Recall {
		_, err := b.applyRecall(t, e, s, store.Recalls.Put)
		return err
	}
	e.Struck = &s.Strike
	e.SignedAt = cmp.Or(e.SignedAt, s.SignedAt)
	if _, err := b.strikeOut(t, e); err != nil {
		return err
	}
	return errors.Join(b.recall(t, e, store.Recalls.Put), b.replaceAndCount(t, e))
}
