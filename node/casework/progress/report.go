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

// grace is how long finished work stays. Meanwhile its last step can be undone, or a report can be sent with a note.
const grace = 20 * time.Second

// returnFinished reports each child chain that has no step left, and returns when the next is due.
func (sv *Service) returnFinished(ctx context.Context) (time.Duration, error) {
	next := idle
	rows, failed := sv.Store.LiveRows(string(ledger.BucketWork))
	for _, r := range rows {
		if r.Kind != store.RowChild || r.Step != "" || r.Unsigned {
			continue
		}

		// An event that a wrong clock has dated far ahead is not waited for.
		if age := sv.Now().Sub(time.UnixMilli(r.Updated)); age.Abs() < grace {
			next = min(next, grace-age)
			continue
		}
		if err := ledger.UnlessDamaged(sv.report(ctx, r.Chain, r.Updated)); err != nil {
			failed = cmp.Or(failed, fmt.Errorf("report chain %s: %w", r.Chain.Short(), err))
		}
	}
	return next, failed
}

func (sv *Service) report(ctx context.Context, chain digest.Digest, updated int64) error {
	h, err := sv.Load("report", chain)
	if err != nil || h.Row.Updated != updated || awaitsOfficer(h) {
		return err
	}

	e, err := dossier.Record(action.Reported, h.State, h.Plan, sv.System(), "")
	if _, refused := errors.AsType[*dossier.Rule](err); refused {
		return nil // it is a consultation, or is being stopped
	}
	if err != nil {
		return err
	}

	b := &ledger.Batch{Held: h}
	if err := sv.Add(ctx, b, e); err != nil {
		return err
	}
	_, err = sv.Commit(ctx, b.Change)
	if directory.CodeOf(err) == directory.Conflict {
		return nil // an officer was faster, and that event starts another pass
	}
	return err
}

// awaitsOfficer tells whether a chain lacks a signature, an entry in a register or the replacement of a recalled
// result, or has a wish to pass on. A decision that waits for its outgoing number is not in the chain yet.
func awaitsOfficer(h ledger.Held) bool {
	s := h.State
	given := slices.ContainsFunc(s.Issues, func(is dossier.Issue) bool { return !is.Undone })
	holds := slices.ContainsFunc(s.Issues, func(is dossier.Issue) bool { return is.Amended.IsZero() })
	return dossier.AwaitsSignature(s) || h.Plan.EntryOwed(s) || given && !holds || len(s.Wished) > 0
}
