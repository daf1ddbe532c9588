package selfaudit

import (
	"context"
	"errors"
	"maps"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/longread"
)

// bookmark is where an office stood when an audit began.
type bookmark struct {
	Day  directory.Date `json:"day"`
	Feed store.Position `json:"feed"`
	Loss int64          `json:"loss"` // see [ledger.LastLoss]
	// Inherited tells of each closed office whether all its books have arrived.
	Inherited map[string]bool `json:"inherited"`
}

func (a Auditor) bookmark() (bookmark, error) {
	b := bookmark{Day: a.Today(), Inherited: map[string]bool{}}
	err := a.Store.View(func(t *store.Tx) (err error) {
		if b.Feed, err = t.Feed().Last(); err != nil {
			return err
		}
		if b.Loss, err = ledger.LastLoss(t); err != nil {
			return err
		}
		books, err := t.WithInherited()
		if err != nil {
			return err
		}
		for _, inherited := range books[1:] {
			office := inherited.InheritedFrom()
			if b.Inherited[office], err = custody.IsWhole(a.Env, t, directory.OfficeCode(office)); err != nil {
				return err
			}
		}
		return nil
	})
	return b, err
}

// Beyond these bounds a whole audit is made. It needs no list of changes in memory.
const (
	maxDays    = 31
	maxEntries = 200_000 // of the feed
)

// follows tells whether all work since an earlier bookmark is in the feed, or is dated between the two. That is not so
// after a loss of data, a merger or its undo, or a jump of the clock.
func (b bookmark) follows(earlier bookmark) bool {
	switch {
	case earlier.Day == "", b.Day < earlier.Day, b.Day > earlier.Day.AddDays(maxDays):
		return false
	case b.Feed.Number < earlier.Feed.Number, b.Feed.Number > earlier.Feed.Number+maxEntries:
		return false
	}
	return b.Loss == earlier.Loss && maps.Equal(b.Inherited, earlier.Inherited)
}

// scopes gives each check of one audit its scope.
type scopes struct {
	earlier []Result // none if the last audit cannot be built on
	watch   Watch
	whole   func() (consistency.Scope, error)
	changes func() (changes, error)
}

func (a Auditor) scopes(ctx context.Context, last lastAudit, now bookmark) scopes {
	s := scopes{
		watch:   last.Watch,
		whole:   sync.OnceValues(func() (consistency.Scope, error) { return a.WholeScope(ctx) }),
		changes: sync.OnceValues(func() (changes, error) { return a.changesBetween(last.Bookmark, now) }),
	}
	if now.follows(last.Bookmark) {
		s.earlier = last.Report.Checks
	}
	return s
}

// ErrWhole says that only an audit of all records would tell, and that the office is too large to wait for one.
var ErrWhole = errors.New("it needs a whole audit")

// ScopeOf returns what the next audit would give a check. It is for requests: see [ErrWhole].
func (a Auditor) ScopeOf(ctx context.Context, check string) (consistency.Scope, error) {
	last, errLast := readLast(a.Store)
	large, errLarge := longread.IsLarge(a.Store)
	now, err := a.bookmark()
	if err = errors.Join(errLast, errLarge, err); err != nil {
		return consistency.Scope{}, err
	}

	scopes := a.scopes(ctx, last, now)
	if large {
		scopes.whole = func() (consistency.Scope, error) { return consistency.Scope{}, ErrWhole }
	}
	return scopes.of(ctx, check)
}

// pagesWait tells whether the pages of a large office have no audit to build on.
func (a Auditor) pagesWait() (bool, error) {
	large, err := longread.IsLarge(a.Store)
	if !large {
		return false, err
	}

	last, errLast := readLast(a.Store)
	now, err := a.bookmark()
	return !now.follows(last.Bookmark), errors.Join(errLast, err)
}

// of returns the changes and a check's earlier differences. A check that has not listed all of those reads everything.
func (s scopes) of(ctx context.Context, check string) (consistency.Scope, error) {
	i := slices.IndexFunc(s.earlier, func(r Result) bool { return r.Name == check })
	if i < 0 || s.earlier[i].Error != "" || s.earlier[i].More > 0 {
		return s.whole()
	}
	changed, err := s.changes()
	if err != nil {
		return s.whole() // it does without the feed
	}
	days := changed.days
	chains := slices.Clone(changed.chains)
	if slices.Contains(s.watch.Checks, check) {
		if len(s.watch.Chains) == maxWatched {
			return s.whole()
		}
		chains = append(chains, s.watch.Chains...)
	}
	for _, d := range s.earlier[i].Differences {
		if d.Day == "" && d.Chain.IsZero() {
			return s.whole()
		}
		if d.Day != "" {
			days = including(days, d.Day)
		}
		chains = append(chains, d.Chain, d.Other)
	}
	chains = finding.SortedSet(slices.DeleteFunc(chains, digest.Digest.IsZero))
	each := func(visit func(digest.Digest) error) error { return visitAll(ctx, chains, visit) }
	return consistency.Scope{Period: days, Chains: each}, nil
}

func including(p directory.Period, day directory.Date) directory.Period {
	return directory.Period{From: min(p.From, day), To: max(p.To, day)}
}
