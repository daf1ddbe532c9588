package certification

import (
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/lifecycle"
	"motcua/node/store/retention"
)

func (b *Books) audits() []consistency.Check {
	return []consistency.Check{
		{Name: "fees", Title: i18n.Both("differs.in.fees"), Run: b.auditFees},
		{Name: "certification_numbers", Title: i18n.Both("differs.in.numbers"), Run: b.auditNumbers},
		{Name: "certification_books", Title: i18n.Both("differs.in.books"), Run: b.auditEntries},
		{Name: "certification_signers", Title: i18n.Both("differs.in.signers"), Run: b.auditSigners},
	}
}

// auditFees is the comparison of [Books.Compare] for the dossiers of an audit.
func (b *Books) auditFees(_ context.Context, scope consistency.Scope, f *consistency.Findings) error {
	if b.HasClosed() {
		return nil
	}
	scope, err := b.withChangedEntries(scope)
	if err != nil {
		return err
	}
	return finding.ByDossier(b.Env, scope, func(t *store.Tx, row store.Row) error {
		a, err := b.accountOf(t, row.Chain)
		if err != nil || a.Code == "" {
			return err
		}
		f.Compared++
		// Package payment names a wrong receipt. A fee that is only owed is unfinished work.
		if a.Mismatch == Unsettled && (a.Difference() < 0 || a.Booked != a.Bill.Total()) {
			f.Add(a.difference())
		}
		return nil
	})
}

// withChangedEntries adds the dossiers of the books' last changes: a strike is no event of its dossier.
func (b *Books) withChangedEntries(scope consistency.Scope) (consistency.Scope, error) {
	if scope.Whole {
		return scope, nil
	}
	chains, err := lifecycle.View(b.Store, func(t *store.Tx) ([]digest.Digest, error) {
		return b.takingsOf(t, Scope{Period: scope.Period, Takings: true})
	})
	wider := scope
	wider.Chains = func(visit func(digest.Digest) error) error {
		seen := map[digest.Digest]bool{}
		once := func(chain digest.Digest) error {
			if seen[chain] {
				return nil
			}
			seen[chain] = true
			return visit(chain)
		}
		for _, chain := range chains {
			if err := once(chain); err != nil {
				return err
			}
		}
		return scope.Chains(once)
	}
	return wider, err
}

func (a Account) difference() consistency.Difference {
	d := consistency.Difference{
		Kind:    "fee_unsettled",
		Records: []string{a.Code},
		Chain:   a.Chain,
		What:    i18n.BothFrom(a.Words),
		Remedy:  i18n.Both("differs.do.refund"),
	}
	if !a.HasEntries {
		return d
	}
	if a.Booked != a.Due {
		d.Kind = "fee_differs"
	}
	d.Remedy = i18n.Both("differs.do.settle")
	return d
}

// auditEntries holds the entries of each month against its tally, and against their electronic copies.
func (b *Books) auditEntries(ctx context.Context, scope consistency.Scope, f *consistency.Findings) error {
	period, err := finding.Days(b.Env, scope, lifecycle.Book(tallies))
	if err != nil {
		return err
	}
	return finding.ByMonth(ctx, b.Env, period, func(t *store.Tx, days directory.Period) (err error) {
		for _, book := range certentry.Books() {
			err = errors.Join(err, b.auditMonth(t, book, finding.MonthOf(days.From), f))
		}
		return err
	})
}

func (b *Books) auditMonth(t *store.Tx, book certentry.Book, month directory.Period, f *consistency.Findings) error {
	var sum certentry.Tally
	var errCopies error
	err := eachOf(t, book, month, func(e certentry.Entry) {
		f.Compared++
		sum = sum.Plus(certentry.TallyOf(e))
		if e.Electronic && errCopies == nil {
			errCopies = b.auditECopy(t, e, f)
		}
	})
	if err = errors.Join(err, errCopies); err != nil {
		return err
	}
	parts, err := count(t, book, month)
	tally := parts.Sum()
	tally.Uncounted = sum.Uncounted // older tallies lack it
	if err != nil || tally == sum || finding.MayBeDestroyed(b.Env, retention.Certification, month.From) {
		return err
	}
	s := certentry.Series{Year: month.From.Time().Year(), Book: book}
	f.Add(seriesDifference(t, "differs.tally_differs", s, month.From, month.From.Time().Format("01/2006")))
	return nil
}

// auditECopy checks that a signed copy is kept while its entry holds, and is recalled when it does not.
func (b *Books) auditECopy(t *store.Tx, e certentry.Entry, f *consistency.Findings) error {
	e, err := complete(t, e)
	if err != nil || e.SignedAt == 0 {
		return err
	}
	if e.Void() != nil {
		recalls, err := store.RecallsOf(t).List(recallRef(e))
		if err == nil && len(recalls) == 0 {
			f.Add(b.entryDifference(t, "differs.copy_not_recalled", e))
		}
		return err
	}
	c, stored, err := ecopies.Get(t, ecopyKey(e))
	if !stored { // see [Books.ECopyOf]
		return err
	}
	held, err := t.BlobHeld(c.Signed.Blob)
	if err == nil && !held {
		d := b.entryDifference(t, "differs.copy_missing", e)
		d.Remedy = i18n.Both("differs.do.strike")
		f.Add(d)
	}
	return err
}

// auditSigners checks that somebody can sign each entry that waits. Its dossier may have ended long ago.
func (b *Books) auditSigners(_ context.Context, _ consistency.Scope, f *consistency.Findings) error {
	staff, err := b.Rights.Staff()
	if err != nil || b.HasClosed() { // the hand-over names what is unsigned
		return err
	}
	present := map[string]bool{"": slices.ContainsFunc(staff, b.MaySign)}
	for _, a := range staff {
		present[string(a.ID)] = !a.Disabled
	}
	return b.Store.View(func(t *store.Tx) error {
		return piles.Each(t, "", "", func(name string, r certentry.Ref) (bool, error) {
			f.Compared++
			if signer, _, _ := strings.Cut(name, "/"); present[signer] {
				return true, nil
			}
			e, err := find(t, r)
			if errors.Is(err, ErrNoEntry) { // its row is lost, and the index is not repaired yet
				return true, nil
			}
			if err == nil && Waits(e) {
				d := b.entryDifference(t, "differs.signer_gone", e)
				d.Remedy = i18n.Both("differs.do.reassign")
				f.Add(d)
			}
			return true, err
		})
	})
}

func seriesDifference(
	t *store.Tx, key string, s certentry.Series, day directory.Date, of string,
) consistency.Difference {
	d := finding.Of(key, SeriesName(i18n.VI, s), of)
	d.Day = day
	d.Page = finding.Page(t, "/desk/certify/books/"+s.String())
	return d
}

func (b *Books) entryDifference(t *store.Tx, key string, e certentry.Entry) consistency.Difference {
	d := finding.Of(key, b.NumberOf(e), e.Code)
	d.Day = e.Day()
	d.Page = finding.Page(t, "/desk/certify/entries/"+e.Ref.String())
	return d
}
