package progress

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// grace is how long finished work stays. Meanwhile its last step can be undone, or it can be sent with a note.
const grace = 20 * time.Second

// sendFinished forwards or reports each chain that has no step at hand here, and returns when the next is due.
func (sv *Service) sendFinished(ctx context.Context) (time.Duration, error) {
	next, stayed := idle, map[digest.Digest]int64{}
	rows, failed := sv.Store.LiveRows(string(ledger.BucketWork))
	isElsewhere := sv.stepsElsewhere()
	for _, r := range rows {
		finished := isElsewhere(r) || r.Kind == store.RowChild && r.Step == ""
		if !finished || r.Unsigned {
			continue
		}
		if sv.stayed[r.Chain] == r.Updated {
			stayed[r.Chain] = r.Updated
			continue
		}

		// An event that a wrong clock has dated far ahead is not waited for.
		if age := sv.Now().Sub(time.UnixMilli(r.Updated)); age.Abs() < grace {
			next = min(next, grace-age)
			continue
		}

		sent, err := sv.send(ctx, r)
		if err := ledger.UnlessDamaged(err); err != nil {
			failed = cmp.Or(failed, fmt.Errorf("send chain %s: %w", r.Chain.Short(), err))
		} else if !sent && r.Step != "" {
			stayed[r.Chain] = r.Updated
		}
	}

	sv.stayed = stayed
	return next, failed
}

// stepsElsewhere tells by a row alone whether another office may do its step. It reads each route once.
func (sv *Service) stepsElsewhere() func(*store.Row) bool {
	type routeID struct {
		procedure string
		version   uint32
	}
	routes := map[routeID][]directory.Step{}

	return func(r *store.Row) bool {
		if r.Elsewhere || r.Kind != store.RowRoot {
			return r.Elsewhere
		}

		id := routeID{r.Procedure, r.ProcVersion}
		if _, known := routes[id]; !known {
			p, _ := sv.Catalogue.Procedure(r.Procedure, r.ProcVersion)
			routes[id] = p.Route
		}
		return slices.ContainsFunc(routes[id], func(s directory.Step) bool { return s.ID == r.Step && s.Elsewhere() })
	}
}

func (sv *Service) send(ctx context.Context, r *store.Row) (sent bool, _ error) {
	h, err := sv.Load("send finished work", r.Chain)
	if err != nil || h.Row.Updated != r.Updated || awaitsOfficer(h) {
		return false, err
	}

	b, add := &ledger.Batch{Held: h}, sv.report
	if r.Step != "" {
		add = sv.Forward
	}
	if added, err := add(ctx, b); !added || err != nil {
		return false, err
	}

	_, err = sv.Commit(ctx, b.Change)
	if directory.CodeOf(err) == directory.Conflict {
		return true, nil // an officer was faster, and that event starts another pass
	}
	return true, err
}

func (sv *Service) report(ctx context.Context, b *ledger.Batch) (added bool, _ error) {
	e, err := dossier.Record(action.Reported, b.State, b.Plan, sv.System(), "")
	if _, refused := errors.AsType[*dossier.Rule](err); refused {
		return false, nil // it is a consultation, or is being stopped
	}
	if err != nil {
		return false, err
	}
	return true, sv.Add(ctx, b, e)
}

// awaitsOfficer tells whether a chain lacks a signature, an entry in a register or the replacement of a recalled
// result, or has a wish to pass on. A decision that waits for its outgoing number is not in the chain yet.
func awaitsOfficer(h ledger.Held) bool {
	s := h.State
	given := slices.ContainsFunc(s.Issues, func(is dossier.Issue) bool { return !is.Undone })
	holds := slices.ContainsFunc(s.Issues, func(is dossier.Issue) bool { return is.Amended.IsZero() })
	return dossier.AwaitsSignature(s) || h.Plan.EntryOwed(s) || given && !holds || len(s.Wished) > 0
}
