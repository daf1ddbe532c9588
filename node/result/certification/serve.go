package certification

import (
	"cmp"
	"context"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/store/ledger"
)

// PlainEntry is what a dossier tells of a certification for which nobody has typed an entry.
func PlainEntry(who dossier.Applicant, subject string, counts tariff.Case) certentry.Entry {
	return certentry.Entry{
		Paper: subject, Persons: []certentry.Person{{Name: who.Name, Identity: who.Identity}},
		Pages: uint32(counts.Pages), Copies: uint32(cmp.Or(counts.Copies, counts.Cases)),
	}
}

// Serve ends same-day work at the counter. A certification without entries gets its [Books.Implied] one in the same
// commit. The same token again has no effect.
func (b *Books) Serve(ctx context.Context, actor directory.Account, chain digest.Digest, note, token string) error {
	pen, err := b.Pen(ctx, actor)
	if err != nil {
		return err
	}
	defer pen.Close()
	return b.Batches.Do(ctx, actor, action.Served, chain, token, func(batch *ledger.Batch, by dossier.Act) error {
		if _, err := dossier.Record(action.Served, batch.State, batch.Plan, by, note); err != nil {
			return err // before the book has a say
		}
		whole, err := pen.enterImplied(batch, by, note)
		if err != nil {
			return err
		}
		e, err := dossier.Record(action.Served, batch.State, batch.Plan, by, whole)
		if err != nil {
			return err
		}
		return b.Batches.Add(ctx, batch, e)
	})
}

// enterImplied returns the clerk's note, behind the number that the book has given.
func (p *Pen) enterImplied(batch *ledger.Batch, by dossier.Act, note string) (string, error) {
	sub := batch.State.Submission
	c, err := p.books.CaseOf(batch.State.Chain)
	if err != nil || len(c.Entries) > 0 || c.Bar == NumberedBefore {
		return note, err
	}
	plain := PlainEntry(sub.Applicant, cmp.Or(sub.Intake, &dossier.Intake{}).Subject,
		tariff.Case{}.WithAnswers(sub.Answers))
	entries, err := p.books.Implied(batch.Plan.Procedure, plain, note)
	if err != nil || len(entries) == 0 {
		return note, err
	}
	if c.Bar == NotKnownYet {
		return "", c.Bar.refusal()
	}
	batch.Change.Also(p.Write)
	numbers, err := p.Enter(batch.State, by, entries)
	if entries[0].Typed {
		return note, err
	}
	return strings.TrimSuffix(numbers+"; "+note, "; "), err
}
