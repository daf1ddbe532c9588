package warning

import (
	"context"
	"log/slog"
	"sync"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
)

// Party is somebody who acts or benefits, and so must be alive. Identity may be empty.
type Party struct{ Name, Identity string }

// Subject is what somebody is about to act on. It need not be stored yet. A check passes over what it does not know.
type Subject struct {
	Actor   directory.Account
	Parties []Party
	// Dossier and its Plan are nil for a book entry, and Entry is nil for a dossier.
	Dossier *dossier.State
	Plan    *dossier.Plan
	Entry   *certentry.Entry
	// Root has the applicant, answers and documents. It differs from Dossier where another office has asked for work.
	Root *dossier.State
	// Events are those of Dossier. A submission may have none.
	Events []dossier.Signed
}

// Check finds the warnings of one service. It runs outside any transaction, and once for each line of a queue.
type Check func(context.Context, Subject) (List, error)

// Checks has the checks of one office. It is safe for concurrent use.
type Checks struct {
	Log *slog.Logger

	mu        sync.RWMutex
	byService map[string][]Check
}

// Declare replaces the checks of a service.
func (cs *Checks) Declare(service string, checks []Check) {
	cs.mu.Lock()
	defer cs.mu.Unlock()
	if cs.byService == nil {
		cs.byService = map[string][]Check{}
	}
	cs.byService[service] = checks
}

// About runs every check. One that fails is logged, and adds [Unchecked].
func (cs *Checks) About(ctx context.Context, s Subject) (all List) {
	seen := map[string]bool{}
	for _, check := range cs.inOrder() {
		found, err := check(ctx, s)
		if err != nil {
			cs.Log.Error("warnings not checked", "err", err)
			found = append(found, New(Unchecked))
		}
		for _, w := range found {
			if id := w.ID(); !seen[id] {
				seen[id] = true
				all = append(all, w)
			}
		}
	}
	return all
}

func (cs *Checks) inOrder() (all []Check) {
	cs.mu.RLock()
	defer cs.mu.RUnlock()
	for _, service := range sorting.Keys(cs.byService) {
		all = append(all, cs.byService[service]...)
	}
	return all
}
