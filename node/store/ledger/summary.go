package ledger

import (
	"context"
	"errors"
	"slices"

	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/status"
	"motcua/node/store"
)

// RowSummary says where the chain of a row stands. A query.Line adds what the books of certification say.
func RowSummary(r *store.Row) status.Summary {
	x, _ := extraOf(*r) // [RowBill] reports what cannot be read
	return status.FromRecord(recordOf(r, x))
}

func recordOf(r *store.Row, x Extra) status.Record {
	writer := r.Root
	if r.Kind == store.RowChild {
		writer = "" // its Holder is the office that was asked
	}
	return status.Record{
		Code: dossier.Status(r.Status), Office: writer, Holder: r.Holder, Due: r.Due,
		Unsigned: r.Unsigned, Withheld: r.Withheld, ChangedTo: x.ChangedTo, GoesOn: x.GoesOn, Exact: x.Summary,
	}
}

// putSummary makes a row tell a summary. It packs the extra of the row, and so comes after the row's Holder is set.
func putSummary(r *store.Row, x Extra, s status.Summary) {
	r.Status = string(s.Code)
	r.Due = s.Due

	x.ChangedTo = s.ChangedTo()
	x.GoesOn = s.Next.Note
	x.Summary = recordOf(r, x).Beyond(s)
	r.Extra = x.Pack()
}

// Summary says where the whole dossier stands, as far as this node holds it.
func (d Tree) Summary() status.Summary {
	return status.Of(status.Facts{
		Root: &d.Root, Plan: &d.Plan, Results: d.Issues(), Books: d.books.State.Phase(), Office: d.here,
	})
}

// progressIn is what the books say of a root chain; nothing unless it has ended at the counter.
func (l *Ledger) progressIn(t *store.Tx, s *dossier.State) (certentry.Progress, error) {
	if l.Books == nil || !s.Served {
		return certentry.Progress{}, nil
	}
	return l.Books.ProgressIn(t.Inherited(""), s.Chain)
}

// RecountReady is for when recalls have come back after a loss of data: what they concern is not ready to return.
func (l *Ledger) RecountReady(ctx context.Context) error {
	rows, errRows := l.Store.LiveRows(string(BucketReturn))
	if errRows != nil || len(rows) == 0 {
		return UnlessDamaged(errRows)
	}
	if _, err := l.Days(); err != nil {
		return err
	}
	if err := l.Clock.Ready(); err != nil {
		return err
	}

	for some := range slices.Chunk(rows, recountedAtOnce) {
		err := l.Store.Update(ctx, func(t *store.Tx) error {
			for _, r := range some {
				if err := l.Recount(t, r.Chain); err != nil && !errors.Is(err, dossier.ErrChain) {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return UnlessDamaged(err)
		}
	}
	return nil
}
