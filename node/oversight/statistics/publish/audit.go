package publish

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/attribution"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/indicator/published"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/ledger"
)

func (s *Service) audits() []consistency.Check {
	return []consistency.Check{{Name: "published", Title: i18n.Both("differs.in.published"), Run: s.auditMonths}}
}

// auditMonths opens the months that this office has signed in the scope, as a citizen with a receipt would.
func (s *Service) auditMonths(ctx context.Context, scope consistency.Scope, f *consistency.Findings) error {
	held, err := s.Held()
	for m := s.First(); m <= s.Last() && err == nil; m = m.Add(1) {
		v, published := held.Offices[s.Code].Latest(m)
		if published && scope.Contains(finding.Day(v.At)) {
			err = cmp.Or(s.auditMonth(m, f), ctx.Err())
		}
	}
	return err
}

func (s *Service) auditMonth(m published.Month, f *consistency.Findings) error {
	book, err := s.book(s.Code, m)
	if book == nil {
		return err
	}
	now, err := s.tally(m, book.Signed())
	if errors.Is(err, errNotCounted) {
		return nil
	}
	if err != nil {
		return err
	}
	add := func(codes ...string) {
		d := finding.Of("differs.month_differs", append([]string{m.String()}, codes...)...)
		d.Day = finding.Day(book.At)
		d.Remedy = i18n.Both("differs.do.publish")
		d.Page = "/desk/figures"
		f.Add(d)
	}
	return s.Store.View(func(t *store.Tx) error {
		unchanged := now.before == signedMonth{book.ID, now.digest()}
		if explained, err := finding.MayLackDossiers(s.Env, t, m.Term().From); err != nil || explained && !unchanged {
			return err
		}
		if missing := book.Figures.Settled + book.Figures.Open - len(now.chains); missing > 0 {
			changed, err := attribution.ChangedUntil(t, m.Term().To, book.At)
			if err != nil {
				return err
			}
			if missing > changed {
				add()
			}
		}
		for i, chain := range now.chains {
			row, err := attribution.Row(t, chain)
			if ledger.UnlessGone(err) != nil {
				return err
			}
			f.Compared++
			if !finding.ChangedSince(row, book.At) && !s.shows(book, row, now.items[i]) {
				add(row.Code)
			}
		}
		return nil
	})
}

// shows tells whether a month has a dossier with its dates, in the right pile. It cannot be searched for a code of
// another form.
func (s *Service) shows(book *published.Book, row store.Row, item indicator.Item) bool {
	row = asFirstReceived(row)
	code, err := dossier.ParseCode(row.Code)
	if err != nil {
		return true
	}
	only := func(office directory.OfficeCode, m published.Month) (*published.Book, error) {
		if office != code.Office || m != book.Month {
			return nil, nil
		}
		return book, nil
	}
	// Neither fails: the reference has a key, and the book is open.
	claim, _ := published.FromRef(code, published.RefOf(row.Chain, row.Code, item.Begun))
	result, _ := claim.Check(published.Shelf{Book: only, Office: s.Directory.Office, First: book.Month, Last: book.Month})
	want := published.EntryOf(item, book.Period())
	return slices.ContainsFunc(result.Lines, func(l published.Line) bool {
		sameEnd := want.Settled == published.Never || l.Settled.Unix() == int64(want.Settled)
		return l.State == want.State(book.Period()) && l.Accepted.Unix() == int64(want.Accepted) && sameEnd
	})
}
