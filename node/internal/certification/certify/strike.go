package certify

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"unicode/utf8"

	"motcua/directory"
	"motcua/node/internal/certification/certbook"
	"motcua/node/premises"
	"motcua/node/store"
)

// change changes an entry of a year that is not closed.
func (b *Books) change(ctx context.Context, r certbook.Ref, do func(*store.Tx, *certbook.Entry) error) error {
	return b.update(ctx, func(t *store.Tx) error {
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
		return replace(t, e)
	})
}

// MayStrike tells whether somebody may strike an entry out: a signer of its book, or its clerk until it is signed.
func (b *Books) MayStrike(a directory.Account, e certbook.Entry) bool {
	return e.Struck == nil && (e.Clerk.Account == a.ID && e.SignedAt == 0 || b.MaySignIn(a, e.Ref.Book))
}

// Strike strikes a wrong entry out. It keeps its number, and stays in the book with the reason. The dossier's bill
// does not change: enter the paper again, or pay the fee back.
func (b *Books) Strike(ctx context.Context, actor directory.Account, r certbook.Ref, why string) error {
	seen, err := b.Entry(ctx, actor, r)
	why = strings.TrimSpace(premises.Visible(why))
	switch {
	case err != nil || seen.Struck != nil:
		return err
	case !b.MayStrike(actor, seen):
		return ErrDenied
	case why == "" || utf8.RuneCountInString(why) > certbook.MaxLine:
		return refusal(RuleEntry, "certify.why_struck", certbook.MaxLine)
	}
	var erase func(context.Context)
	err = b.change(ctx, r, func(t *store.Tx, e *certbook.Entry) (errCopy error) {
		if e.Struck != nil {
			return nil
		}
		if e.SignedAt != seen.SignedAt {
			return refusal(RuleSigner, "certify.signed")
		}
		month, _, err := tallies.Get(t, monthKey(*e))
		e.Struck = &certbook.Strike{Why: why, By: actor.Name, At: b.Now().UnixMilli()}
		erase, errCopy = b.strikeECopy(t, *e)
		return errors.Join(err, errCopy, tallies.Put(t, monthKey(*e), month.Striking(*e)), piles.Delete(t, pileKey(*e)),
			doubled.Delete(t, keyOf(r)), b.Plots.Withdraw(t, r.String()))
	})
	if err == nil && erase != nil {
		erase(ctx)
	}
	return err
}
