package ledger

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/replication/job"
)

// Watch is work that follows the events of some chains until it is done. A chain is marked in the commit of its event,
// so the next sweep finds work that a crash has cut off.
type Watch struct {
	Marks store.Book[Mark]
	// After are the events behind which a chain is marked, if its state Needs the work.
	After []action.Kind
	Needs func(dossier.State) bool
	// Step does what can be done now. It may run twice, also at once, and from within its own commit.
	Step func(ctx context.Context, chain digest.Digest) (done bool, err error)
	Slow bool // Step uses the line, so no act waits for it
}

// Mark is a chain under watch, and the event that put it there.
type Mark struct {
	Chain digest.Digest `cbor:"1,keyasint"`
	Event digest.Digest `cbor:"2,keyasint"`
}

// Watches are those of an office.
type Watches struct {
	here *env.Env
	all  []Watch
	wake job.Signal
}

// NewWatches makes them. Slow ones need [Watches.Run].
func NewWatches(here *env.Env, all ...Watch) *Watches {
	return &Watches{here: here, all: all}
}

// Write writes a change, and marks its chain where its events call for that.
func (ws *Watches) Write(t *store.Tx, c Change) error {
	if err := c.Write(t); err != nil {
		return err
	}
	return ws.markAfter(t, c)
}

func (ws *Watches) markAfter(t *store.Tx, c Change) error {
	for _, other := range c.besides {
		if err := ws.markAfter(t, other); err != nil {
			return err
		}
	}
	for _, w := range ws.all {
		begins := func(e dossier.Signed) bool { return slices.Contains(w.After, e.Event.Kind) }
		if !slices.ContainsFunc(c.Events, begins) {
			continue
		}
		if s, known := c.knownState(); known {
			return ws.Mark(t, s)
		}
		_, s, err := ReadChain(t, c.Chain)
		return errors.Join(err, ws.Mark(t, s))
	}
	return nil
}

// Mark puts a chain under the watches that its state needs.
func (ws *Watches) Mark(t *store.Tx, s dossier.State) (err error) {
	for _, w := range ws.all {
		if w.Needs(s) {
			err = errors.Join(err, w.Marks.Put(t, s.Chain.String(), Mark{s.Chain, s.Head}))
		}
	}
	return err
}

// Follow takes the steps that a committed change calls for. One that fails is left to the next sweep.
func (ws *Watches) Follow(ctx context.Context, c Change) {
	for _, other := range c.besides {
		ws.Follow(ctx, other)
	}
	if len(c.Events) == 0 {
		return
	}

	for _, w := range ws.all {
		marks, err := ws.marks(w, c.Chain.String())
		ws.warn(ctx, err)
		for _, m := range marks {
			if w.Slow {
				ws.wake.Send()
			} else {
				ws.warn(ctx, ws.step(ctx, w, m))
			}
		}
	}
}

// marks returns the mark of a chain, and all for "".
func (ws *Watches) marks(w Watch, chain string) (all []Mark, err error) {
	err = ws.here.Store.View(func(t *store.Tx) (err error) {
		if chain == "" {
			all, err = w.Marks.List(t, "", math.MaxInt)
			return err
		}
		m, marked, err := w.Marks.Get(t, chain)
		if marked {
			all = []Mark{m}
		}
		return err
	})
	return all, err
}

func (ws *Watches) step(ctx context.Context, w Watch, m Mark) error {
	done, err := w.Step(ctx, m.Chain)
	if err == nil && done {
		err = ws.here.Store.Update(ctx, func(t *store.Tx) error {
			if now, _, err := w.Marks.Get(t, m.Chain.String()); err != nil || now != m {
				return err // a later event has marked it again
			}
			return w.Marks.Delete(t, m.Chain.String())
		})
	}
	if err != nil {
		return fmt.Errorf("chain %s: %w", m.Chain.Short(), err)
	}
	return nil
}

func (ws *Watches) warn(ctx context.Context, err error) {
	if err != nil && ctx.Err() == nil {
		ws.here.Log.Warn("work on a chain put off", "err", err)
	}
}

// Sweep takes a step on every marked chain.
func (ws *Watches) Sweep(ctx context.Context) { ws.warn(ctx, ws.sweep(ctx)) }

// sweep goes on after an error, and returns the first.
func (ws *Watches) sweep(ctx context.Context) (failed error) {
	for _, w := range ws.all {
		marks, err := ws.marks(w, "")
		failed = cmp.Or(failed, err)
		for _, m := range marks {
			if ctx.Err() == nil {
				failed = cmp.Or(failed, ws.step(ctx, w, m))
			}
		}
	}
	return failed
}

// The least and the most time between two sweeps.
const (
	sweepRest  = 2 * time.Second
	sweepEvery = time.Minute
)

// Jobs sweep.
func (ws *Watches) Jobs() []job.Job {
	return []job.Job{{Name: "dossiers/follow-up", Do: ws.sweep, Every: sweepEvery, Wake: ws.wake.Sent, Rest: sweepRest}}
}
