package ledger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/internal/casework/party"
	"motcua/node/store"
)

// A row names whom its dossier is about in its terms, and in no field of its own: after a rollback, release 0.5 could
// not read a row with another field.

const (
	maxAbout = 2 // persons in a row

	// aboutName is the setting that has the day on which nameEarlierRows last ran.
	aboutName = "rows/about"
)

// RowAbout is [party.About] of a row's dossier, without identity numbers.
func RowAbout(r store.Row) (all []party.Person) {
	for _, term := range r.Terms {
		if rest, ok := strings.CutPrefix(term, store.MarkAbout); ok {
			role, name, _ := strings.Cut(rest, " ")
			all = append(all, party.Person{Role: party.Role(role), Name: name})
		}
	}
	return all
}

// putAbout replaces what [RowAbout] reads.
func putAbout(r *store.Row, s dossier.Submission) {
	isAbout := func(term string) bool { return strings.HasPrefix(term, store.MarkAbout) }
	r.Terms = slices.DeleteFunc(slices.Clone(r.Terms), isAbout)

	about := party.About(s)
	for _, p := range about[:min(len(about), maxAbout)] {
		addTerm(r, store.MarkAbout+string(p.Role)+" "+p.Name)
	}
}

// nameEarlierRows adds those names to the rows of earlier releases, the newest first. It goes over the rows that have
// changed since it last ran, so it also finds a rollback's. After a crash it begins again.
func (l *Ledger) nameEarlierRows(ctx context.Context) error {
	var last []byte
	err := l.Store.View(func(t *store.Tx) (err error) {
		last, _, err = t.Get(aboutName)
		return err
	})
	var since int64
	if day := directory.Date(last); day.Validate() == nil {
		since = day.Time().UnixMilli()
	}

	today, found := l.Today(), false
	for from, more := store.Cursor(""), true; more && err == nil; {
		var stale []digest.Digest
		err = l.Store.View(func(t *store.Tx) error {
			rows, next, err := t.Rows().Newest(from, recountedAtOnce)
			rows = slices.DeleteFunc(rows, func(r store.Row) bool { return r.Updated < since })
			from, more = next, next != "" && len(rows) > 0
			found = found || len(rows) > 0

			for _, r := range rows {
				_, changed, errRow := withAbout(t, r.Chain)
				if changed {
					stale = append(stale, r.Chain)
				}
				err = errors.Join(err, errRow)
			}
			return err
		})
		err = cmp.Or(err, ctx.Err())
		if err == nil && len(stale) > 0 {
			err = l.Store.Update(ctx, func(t *store.Tx) error { return l.putAllAbout(t, stale) })
		}
	}
	if err != nil {
		return fmt.Errorf("name the persons of earlier dossiers: %w", err)
	}

	if !found || directory.Date(last) == today {
		return nil
	}
	return l.Store.Update(ctx, func(t *store.Tx) error { return t.Set(aboutName, []byte(today)) })
}

func (l *Ledger) putAllAbout(t *store.Tx, chains []digest.Digest) error {
	for _, chain := range chains {
		r, changed, err := withAbout(t, chain)
		if changed {
			err = l.Relist(t, chain, func(noted *store.Row) { *noted = r })
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// withAbout is the row of a chain with the persons of its dossier. One whose dossier cannot be read stays as it is.
func withAbout(t *store.Tx, chain digest.Digest) (r store.Row, changed bool, err error) {
	r, err = t.Rows().Get(chain)
	var s dossier.Submission
	if err == nil {
		s, err = HandedIn(t, cmp.Or(r.Parent, r.Chain))
	}
	if errors.Is(err, dossier.ErrChain) {
		return r, false, nil
	}
	if err != nil {
		return r, false, UnlessDamaged(UnlessGone(err))
	}

	before := RowAbout(r)
	putAbout(&r, s)
	return r, !slices.Equal(before, RowAbout(r)), nil
}
