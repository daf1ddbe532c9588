package quota

import (
	"context"
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

const (
	// arrivalTime is how long the file of a parcel counts although nothing names it: until the sweep has removed it.
	arrivalTime = 3 * time.Hour
	// settledAtOnce bounds one update.
	settledAtOnce = 200
	// restFactor keeps counting to a quarter of one processor, however often somebody asks to be refused.
	restFactor = 3
)

// Recount ends the charges that count no more. Callers that come together share one count.
func (q *Quota) Recount(ctx context.Context) {
	asked := time.Now()
	select {
	case q.counting <- struct{}{}:
		defer func() { <-q.counting }()
	case <-ctx.Done():
		return
	}
	if q.counted.After(asked) {
		return
	}
	if env.Wait(ctx, time.Until(q.restEnds)); ctx.Err() != nil {
		return
	}
	q.counted = time.Now()
	q.settle(context.WithoutCancel(ctx), q.idle(), false)
	q.restEnds = time.Now().Add(restFactor * time.Since(q.counted))
}

// idle lists the charges whose requests are done.
func (q *Quota) idle() (out []*charge) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if err := q.load(); err != nil {
		q.here.Log.Error("charges of applicants not read", "err", err)
	}
	for _, c := range q.charges {
		if !c.busy {
			out = append(out, c)
		}
	}
	return out
}

// settle ends those of some charges that count no more. The others are stored, if they are fresh.
func (q *Quota) settle(ctx context.Context, all []*charge, fresh bool) {
	for part := range slices.Chunk(all, settledAtOnce) {
		var ended, kept []*charge
		for _, c := range part {
			if counts, err := q.counts(c); err == nil && !counts {
				ended = append(ended, c)
			} else if fresh {
				kept = append(kept, c)
			}
		}
		if len(ended)+len(kept) == 0 {
			continue
		}
		if err := q.write(ctx, ended, kept); err != nil {
			q.here.Log.Warn("charges of applicants not settled", "err", err)
		}
	}
}

func (q *Quota) write(ctx context.Context, ended, kept []*charge) error {
	var unnamed []digest.Digest
	err := q.here.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) (err error) {
		unnamed = nil
		for _, c := range kept {
			err = errors.Join(err, book.Put(t, c.name(), charge{c.Kind, c.ID, c.Of, c.Payer, c.Bytes, c.At, false}))
		}
		for _, c := range ended {
			// Asked within the update: an earlier one that names the file may still be on its way to the disk.
			if held, failed := t.BlobHeld(c.Of); c.Kind == file && !held && failed == nil {
				unnamed = append(unnamed, c.Of)
			}
			err = errors.Join(err, book.Delete(t, c.name()))
		}
		return err
	})
	if err != nil {
		return err
	}
	// A crash here leaves files that the hourly sweep removes.
	for _, name := range unnamed {
		if !q.here.Store.Care().MayLackRows() {
			err = errors.Join(err, q.here.Blobs.Remove(ctx, name))
		}
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, c := range ended {
		if q.charges[c.name()] == c {
			delete(q.charges, c.name())
			q.sum(c.Payer, -c.Bytes)
		}
	}
	return err
}

// counts tells whether what a charge is for is still here and not accepted.
func (q *Quota) counts(c *charge) (counts bool, err error) {
	age := q.here.Now().Sub(time.UnixMilli(c.At))
	switch c.Kind {
	case complaint:
		return age < EndedLife, nil
	case parcel:
		waiting, err := q.here.Store.WaitingAbout(c.Of)
		return len(waiting) > 0, err
	}
	err = q.here.Store.View(func(t *store.Tx) (err error) {
		switch c.Kind {
		case draft:
			_, err = t.Drafts().Get(c.ID)
			counts = err == nil
		case record:
			counts, _, err = q.standing(t, c, c.Of)
		case file, arrivedFile:
			counts, err = q.fileCounts(t, c, c.Kind == arrivedFile && age < arrivalTime)
		}
		return ledger.UnlessNotFound(err)
	})
	return counts, err
}

// fileCounts looks at all that name a file. One accepted dossier among them is enough to end its charge.
func (q *Quota) fileCounts(t *store.Tx, c *charge, ifUnnamed bool) (counts bool, _ error) {
	owners, err := t.BlobOwners(c.Of)
	if err != nil || len(owners) == 0 {
		return ifUnnamed, err
	}
	for _, owner := range owners {
		chain, ok := ledger.ChainOfOwner(owner)
		if !ok { // a draft
			counts = true
			continue
		}
		waits, accepted, err := q.standing(t, c, chain)
		if accepted || ledger.UnlessNotFound(err) != nil {
			return false, err
		}
		counts = counts || waits
	}
	return counts, nil
}

// standing tells whether a chain keeps a charge counting, and whether an officer has accepted what the charge is for.
func (q *Quota) standing(t *store.Tx, c *charge, chain digest.Digest) (counts, accepted bool, _ error) {
	row, err := t.Rows().Get(chain)
	if err != nil {
		return false, false, err
	}
	phase := ledger.RowSummary(&row).Phase
	replied := c.At > row.Accepted && (phase.Asked() || phase == status.Resubmitted)
	asks, err := ledger.HasUnanswered(t, chain)
	if err != nil {
		return false, false, err
	}
	if row.Code != "" && !replied && !(asks && c.At > row.Accepted) {
		return false, true, nil
	}
	onOurDesk := row.Root == string(q.here.Code) && !phase.Ended()
	return onOurDesk || q.here.Now().Sub(time.UnixMilli(row.Updated)) < EndedLife, false, nil
}
