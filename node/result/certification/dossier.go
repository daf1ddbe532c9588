package certification

import (
	"cmp"
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/terms"
	"motcua/node/store/ledger"
)

// Replaceable are the struck entries for which no other was made, and can be made here.
func (c Case) Replaceable() (out []certentry.Entry) {
	for _, e := range c.Entries {
		replaced := slices.ContainsFunc(c.Entries, func(x certentry.Entry) bool { return x.Replaces == e.Ref })
		if e.Struck != nil && !replaced && c.Bar == "" {
			out = append(out, e)
		}
	}
	return out
}

// Pending are the replaceable entries whose fee was not refunded. Only they are offered for entering again.
func (c Case) Pending() []certentry.Entry {
	if c.Bar != "" {
		return nil
	}
	pending, _ := byRefund(c.bill, c.Entries)
	return pending
}

func byTime(a, b certentry.Entry) int { return cmp.Compare(a.At, b.At) }

// EnterFor enters the papers of a dossier that the office has accepted before. If it came to the counter, a desk
// officer ends it with that; any other goes on along its route. A dossier that has entries takes others only in
// the place of struck ones, and one that has ended on the paper book takes none.
//
// A replacement is priced again, and the bill follows. No money moves.
//
// The same token again has no effect.
func (b *Books) EnterFor(
	ctx context.Context, actor directory.Account, chain digest.Digest, typed []certentry.Entry, token string,
) error {
	return b.enterFor(ctx, actor, chain, typed, nil, token)
}

func (b *Books) enterFor(
	ctx context.Context, actor directory.Account, chain digest.Digest, typed []certentry.Entry, in *Settlement,
	token string,
) error {
	pen, err := b.Pen(ctx, actor)
	if err != nil {
		return err
	}
	defer pen.Close()
	desk := cashier{books: b, actor: actor}
	defer desk.close()
	return b.Batches.Do(ctx, actor, action.Served, chain, token, func(batch *ledger.Batch, by dossier.Act) error {
		c, errCase := b.CaseOf(chain)
		entries, err := b.Check(actor, batch.Plan.Procedure, typed)
		if err = cmp.Or(errCase, b.mayEnter(batch.Held, c, by, len(typed)), err); err != nil {
			return err
		}
		if in == nil && len(c.Entries) > 0 && paidBack(batch.State.Bill) {
			return refusal(RuleEntry, "certify.paid_back")
		}
		if err := desk.charge(ctx, batch, c.Entries, entries, in); err != nil {
			return err
		}
		pen.entries = nil // of an attempt that was not committed
		note, err := pen.Enter(batch.State, by, entries)
		if err != nil {
			return err
		}
		batch.Change.Also(pen.Write)
		b.followBatch(batch)
		by.Booked = true
		if !dossier.EndsAtCounter(batch.State, batch.Plan, by) || !isDeskOfficer(by) {
			return nil
		}
		e, err := dossier.Record(action.Served, batch.State, batch.Plan, by, note)
		if err != nil {
			return err
		}
		return b.Batches.Add(ctx, batch, e)
	})
}

// pair gives entries the places and fees of struck ones: first by their titles, and the rest in their order.
func pair(entries, struck []certentry.Entry) {
	for _, byTitle := range []bool{true, false} {
		for i, e := range entries {
			at := slices.IndexFunc(struck, func(x certentry.Entry) bool {
				return !byTitle || normalize.Fold(x.Paper) == normalize.Fold(e.Paper)
			})
			if at >= 0 && e.Replaces.Number == 0 {
				entries[i].Replaces, entries[i].Fee = struck[at].Ref, struck[at].Fee
				struck = slices.Delete(struck, at, at+1)
			}
		}
	}
}

// isDeskOfficer counts somebody who stands in for one.
func isDeskOfficer(by dossier.Act) bool {
	return slices.Contains(by.Roles, directory.DeskOfficer) ||
		slices.ContainsFunc(by.Acting, func(a dossier.Acting) bool { return a.Role == directory.DeskOfficer })
}

// paidBack tells whether a fee was returned, and not taken again.
func paidBack(bill dossier.Bill) bool {
	return bill.Left() > 0 && slices.ContainsFunc(bill.Payments, func(p dossier.Payment) bool { return p.Back != 0 })
}

func (b *Books) mayEnter(h ledger.Held, c Case, by dossier.Act, papers int) error {
	s := h.State
	switch {
	case len(by.Roles)+len(by.Acting) == 0:
		return ErrDenied
	case b.HasClosed():
		return refusal(RuleEntry, "certify.office_closed")
	case papers == 0:
		return refusal(RuleEntry, "certify.fault.paper")
	case s.Code == "" || s.Chain != h.Root.Chain || s.Submission.ForAnother() != "" || s.Paused(),
		s.Outcome != dossier.Approved && (s.Outcome != 0 || s.Status.Ended()):
		return refusal(RuleEntry, "certify.not_open")
	case c.Bar != "":
		return c.Bar.refusal()
	case (len(c.Entries) > 0 || s.Status.Ended() && !c.Unnumbered && !b.KeptAt(h.Plan.Procedure, s.DecidedAt)) &&
		papers > len(c.Replaceable()):
		return refusal(RuleEntry, "certify.entered")
	case !s.Status.Ended() && dossier.PostingAhead(s, h.Plan):
		return refusal(RuleEntry, "certify.posting_step")
	case !s.Bill.Said && !terms.OfDossier(h.Plan, s).Free():
		return refusal(RuleEntry, "certify.uncharged")
	}
	return nil
}
