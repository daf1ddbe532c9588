package certification

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/env"
)

// MayRecall tells whether somebody may recall a copy or an unsigned entry once its year is closed: a signer of the
// office that keeps it.
func (b *Books) MayRecall(a directory.Account, e certentry.Entry) bool {
	return (e.Kind == certentry.Copy || Waits(e)) && b.MayStrike(a, e) && b.MaySignIn(a, e.Ref.Book)
}

// Recall voids a false copy or an unsigned entry of a closed year by a remark. Counts and fees stay.
// A repeat has no effect.
func (b *Books) Recall(ctx context.Context, actor directory.Account, r certentry.Ref, why string) error {
	seen, err := b.Entry(ctx, actor, r)
	why = strings.TrimSpace(env.Visible(why))
	switch {
	case err != nil || seen.Void() != nil:
		return err
	case !b.MayRecall(actor, seen):
		return ErrDenied
	case why == "" || tooLong(why):
		return refusal(RuleEntry, "certify.why_recalled", certentry.MaxLine)
	}

	confirmed, err := b.confirmStrike(ctx, actor, seen, why)
	if err != nil {
		return err
	}

	fact := b.strikeOf(seen, actor, why)
	fact.Recall = true
	message, err := b.tellWriter(ctx, fact)
	if err != nil {
		return err
	}
	defer b.wakeWriter()

	var erase func(context.Context)
	err = b.commit(ctx, func(t *store.Tx) error {
		e, errEntry := find(t, r)
		awaited, errAwaited := b.awaits(t, b.writer(t))
		c, _, err := covers.Get(t, r.Series.String())
		err = errors.Join(errEntry, errAwaited, err)
		switch {
		case err != nil || e.Void() != nil:
			return err
		case e.SignedAt != seen.SignedAt:
			return refusal(RuleSigner, "certify.signed")
		case awaited:
			return refusal(RuleEntry, "certify.arriving")
		case c.Closing == nil:
			return refusal(RuleEntry, "certify.still_open")
		}
		if erase, err = b.applyRecall(t, e, fact, store.Recalls.Issue); err != nil {
			return err
		}
		return errors.Join(confirmed(t), message.Write(t.Inherited("")),
			entriesPlace().Deposit(t, ecopyKey(e), fact.Strike.At, fact))
	})
	if err == nil && erase != nil {
		erase(ctx)
	}
	return err
}

// applyRecall writes the remark, and gives up the electronic copy. Call erase after the commit.
func (b *Books) applyRecall(
	t *store.Tx, e certentry.Entry, fact struck, add func(store.Recalls, store.Recall) error,
) (erase func(context.Context), err error) {
	e.SignedAt = cmp.Or(e.SignedAt, fact.SignedAt)
	s := fact.Strike
	if err := addRemark(t, &e, certentry.Remark{Kind: certentry.Recalled, At: s.At, By: s.By, Text: s.Why}); err != nil {
		return nil, err
	}
	erase, err = b.strikeECopy(t, e)
	if e.Deed != nil {
		err = errors.Join(err, b.Plots.Withdraw(t, e.Ref.String()), b.reinstate(t, e))
	}
	return erase, errors.Join(err, b.replaceAndCount(t, e), b.recall(t, e, add))
}

// remarkArrived repeats another office's recall. Its entry may come later.
func (b *Books) remarkArrived(t *store.Tx, name string) error {
	r, _, err := remarks.Get(t, name)
	if err != nil || r.Kind != certentry.Recalled {
		return err
	}
	key, _, _ := strings.Cut(name, "#")
	return store.RecallsOf(t).Issue(store.Recall{Ref: recallRefAt(key), Office: string(b.writer(t)), At: r.At})
}
