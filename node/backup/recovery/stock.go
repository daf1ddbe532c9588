package recovery

import (
	"context"
	"errors"
	"slices"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Taking stock: a node that is an old copy reads what it had told the directory, and notes each dossier that it lacks
// in whole or in part, and each code that it has given again meanwhile.

const (
	stockBatch = 50                    // tracks in one transaction
	walkDays   = 31                    // how far back codes are looked up one by one
	walkMisses = leaseAhead + 3        // unknown numbers in a row that end a day; a power cut leaves a lease out
	walkPause  = 25 * time.Millisecond // keeps below the rate that the directory allows an office
)

// takeStock notes what is missing, if a loss was found since the last time. After a crash it begins again.
func (a *Auditor) takeStock(ctx context.Context) error {
	m, err := lifecycle.View(a.Store, readBookmark)
	if err != nil || m.Stocked == m.Losses {
		return err
	}
	if err = a.readOwnTracks(ctx, m.since()); err == nil {
		return a.Store.Update(ctx, func(t *store.Tx) error {
			return changeBookmark(t, func(now *bookmark) error { now.Stocked = m.Losses; return nil })
		})
	}
	// The servers may be of release 0.1. The list is asked for again at the next check.
	a.Log.Debug("the directory does not list this office's dossiers", "err", err)
	if a.walked == m.Losses {
		return nil
	}
	if err = a.walkCodes(ctx, m.since()); err == nil {
		a.walked = m.Losses
	}
	return err
}

func (a *Auditor) readOwnTracks(ctx context.Context, since int64) error {
	for q := (client.OwnTracks{Since: since}); ; {
		call, cancel := context.WithTimeout(ctx, regainAskTime)
		page, err := a.Registry.OwnTracks(call, q)
		cancel()
		if err == nil {
			err = a.compare(ctx, page.Tracks...)
		}
		if err != nil || page.Next <= q.After {
			return err
		}
		q.After = page.Next
	}
}

// walkCodes looks up the codes of each day since a time, from the first number on.
func (a *Auditor) walkCodes(ctx context.Context, since int64) error {
	today := a.Today()
	for day := today; day >= max(directory.DateOf(env.Millis(since)),
		today.AddDays(-walkDays)); day = day.AddDays(-1) {
		for n, misses := uint32(1), 0; misses < walkMisses; n++ {
			tr, found, err := a.lookup(ctx, dossier.NewCode(a.Code, day, n))
			if misses++; found {
				misses, err = 0, a.compare(ctx, tr)
			}
			if err != nil {
				return err
			}
			env.Wait(ctx, walkPause)
		}
	}
	return nil
}

// compare notes what this node lacks of some tracks of the directory.
func (a *Auditor) compare(ctx context.Context, tracks ...directory.Track) error {
	for part := range slices.Chunk(tracks, stockBatch) {
		err := a.Store.Update(ctx, func(t *store.Tx) (err error) {
			for _, tr := range part {
				err = errors.Join(err, noteIfLost(t, tr, a.Now()))
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func noteIfLost(t *store.Tx, tr directory.Track, now time.Time) error {
	other, err := t.Rows().ByCode(tr.Code)
	if ledger.UnlessGone(err) != nil {
		return err
	}
	if err == nil && other.Alias != tr.Submission() {
		if err := ledger.NoteDoubled(t, tr.Code, tr.Submission(), other.Alias, now); err != nil {
			return err
		}
	}
	if whole, err := ledger.HoldsAll(t, tr); err != nil || whole {
		return err
	}
	if noted, ok, err := ledger.LostTrack(t, tr.Submission()); err != nil {
		return err
	} else if ok && tr.Code == tr.Submission() && noted.Code != tr.Code {
		return nil // known under its dossier code, which says more
	}
	b, err := cbor.Marshal(tr)
	if err != nil {
		return err
	}
	return errors.Join(t.Set(ledger.LostName(tr.Code), b), t.Set(ledger.LostName(tr.Submission()), b),
		t.NoteDamage(damage.Damage{
			Kind: damage.OldCopy, Key: tr.Submission(), Code: tr.Code, Since: now,
		}))
}

// strikeOffRegained marks as mended the dossiers that have come back from other offices, or were worked on again.
func (a *Auditor) strikeOffRegained(ctx context.Context) error {
	var back []string
	err := a.Store.View(func(t *store.Tx) error {
		all, err := t.Damages()
		for _, d := range all {
			if d.Kind != damage.OldCopy || !d.Open() {
				continue
			}
			tr, whole, err := ledger.LostTrack(t, d.Key)
			if err == nil && whole {
				whole, err = ledger.HoldsAll(t, tr)
			}
			if err != nil {
				return err
			}
			if whole {
				back = append(back, d.Key)
			}
		}
		return err
	})
	if err != nil || len(back) == 0 {
		return err
	}
	return a.Store.Update(ctx, func(t *store.Tx) (err error) {
		for _, key := range back {
			err = errors.Join(err, t.MendDamage(damage.OldCopy, key, a.Now()))
		}
		return err
	})
}
