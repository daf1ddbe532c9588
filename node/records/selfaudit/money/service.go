package money

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/payment/reconcile"
	"motcua/node/records/selfaudit"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/consistency/finding"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
	"motcua/node/store/procedures"
)

// CheckName is that of the check in the self-audit.
const CheckName = "money"

// Service finds and ends the open matters of an office. It has no state of its own.
type Service struct {
	*env.Env
	Ledger    *ledger.Ledger
	Rights    *account.Rights
	Credits   *reconcile.Service
	SelfAudit func() selfaudit.Auditor
}

// Module declares the check, and the search for ended terms.
func (s Service) Module() module.Module {
	check := consistency.Check{Name: CheckName, Title: i18n.Both("money.check"), Run: s.audit}
	offline := lifecycle.DossierCache(lifecycle.Book(procedures.Offline), lifecycle.Dossier(lifecycle.ByName))
	return module.Module{
		Name: "money", Audits: []consistency.Check{check}, Jobs: s.jobs, Tables: []lifecycle.Table{offline},
	}
}

func (s Service) audit(_ context.Context, scope consistency.Scope, f *consistency.Findings) error {
	found := s.newSearch()
	err := errors.Join(scope.Chains(found.visit), found.addSteps())

	Report(f, found.sorted())
	f.Compared = found.compared
	f.Watched = slices.Concat(found.due, found.later)
	return err
}

// Open returns the open matters, the oldest first. If only a whole audit would find all, it returns those of
// [Service.Glance], and complete is false.
func (s Service) Open(ctx context.Context) (_ []Matter, complete bool, _ error) {
	scope, err := s.SelfAudit().ScopeOf(ctx, CheckName)
	if errors.Is(err, selfaudit.ErrWhole) {
		some, err := s.Glance()
		return some, false, err
	}

	found := s.newSearch()
	if err == nil {
		err = errors.Join(scope.Chains(found.visit), found.addSteps())
	}
	if err != nil {
		return nil, false, fmt.Errorf("find open matters of money: %w", err)
	}
	return found.sorted(), true, nil
}

// GlanceKey names the result of [Service.Glance] for the parts of a page that share it.
type GlanceKey struct{}

// Glance is Open at a bounded cost, for a first page. It reads the first dossiers that the last audit has watched, and
// the latest that have changed since. So it counts too few where hundreds are open.
func (s Service) Glance() ([]Matter, error) {
	const mostWatched, mostChanged, rowsAtOnce = 200, 500, 50
	watch, err := s.SelfAudit().Watch()
	if err != nil {
		return nil, fmt.Errorf("read the watched dossiers: %w", err)
	}

	chains := watch.Chains[:min(len(watch.Chains), mostWatched)]
	err = s.Store.View(func(t *store.Tx) error {
		var from store.Cursor
		for range mostChanged / rowsAtOnce {
			rows, next, err := t.Rows().Newest(from, rowsAtOnce)
			for _, row := range rows {
				if !finding.ChangedSince(row, watch.At) {
					return err
				}
				if bill, err := ledger.RowBill(row); bill != nil || err != nil {
					chains = append(chains, row.Chain)
				}
			}
			if err != nil || next == "" {
				return err
			}
			from = next
		}
		return nil
	})

	found := s.newSearch()
	err = errors.Join(err, found.addSteps())
	for _, chain := range finding.SortedSet(chains) {
		err = errors.Join(err, found.visit(chain))
	}
	return found.sorted(), err
}
