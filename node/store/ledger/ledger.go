package ledger

import (
	"errors"
	"runtime"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/terms"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// Ledger reads the chains that an office holds, and derives their rows and tracks.
type Ledger struct {
	*env.Env
	// Books are those of certification. They may be nil.
	Books interface {
		ProgressOf(chain digest.Digest, procedure string) certentry.Progress
		ProgressIn(t *store.Tx, chain digest.Digest) (certentry.Progress, error)
		Unsigned(t *store.Tx) ([]digest.Digest, error)
	}
	// Recounted is called in the transaction in which [Ledger.Recount] has changed a figure. It may be nil.
	Recounted func(t *store.Tx, root digest.Digest, now time.Time) error
	// Deposits tells whether the recalls are back after a loss of data. It may be nil.
	Deposits interface {
		Awaited(*store.Tx) (bool, error)
	}
}

// Held is a chain as this node holds it, folded, with the plan of its procedure.
type Held struct {
	Row   store.Row
	Begun []dossier.Signed // events that begin the chain and are not stored yet
	Chain []dossier.Signed
	State dossier.State
	Root  dossier.State // of a child: the copy of its root chain; else State
	Plan  dossier.Plan
	// Brought are chains below it that are stored with its next event.
	Brought [][]dossier.Signed
	// Asker is the chain that asked for it, where that is here too and the same commit writes on it.
	Asker *Held
}

// Load reads a chain of this node with its row and plan.
func (l *Ledger) Load(op string, id digest.Digest) (h Held, err error) {
	err = l.Store.View(func(t *store.Tx) (err error) {
		if h.Row, err = t.Rows().Get(id); err != nil {
			return err
		}
		if h.Chain, h.State, err = ReadChain(t, id); err != nil {
			return err
		}
		if h.State.AfterLoss, err = l.afterLoss(t, &h.State); err != nil || !h.State.IsChild {
			h.Root = h.State
			return err
		}
		_, h.Root, err = ReadChain(t, h.State.Root)
		return err
	})
	if err != nil {
		return h, env.AsNotFound(op, err)
	}
	if h.State, err = l.WithKeeper(h.State); err != nil {
		return h, err
	}
	if h.Plan, err = l.Routes.PlanOf(h.Root); err == nil && h.State.IsChild {
		h.Plan = h.Plan.Asked(h.State)
	}
	return h, err
}

// LoadOpen is Load for acts that may come before the acceptance. A submission whose chain has not begun is entered:
// Held.Begun has the event that does it, to be stored with what follows.
func (l *Ledger) LoadOpen(op string, id digest.Digest) (h Held, err error) {
	has, err := l.HasChain(id)
	if err != nil {
		return h, err
	}
	if has {
		if h, err = l.Load(op, id); err != nil || h.State.Status != dossier.StatusSubmitted {
			return h, err
		}
	} else if h, err = l.enter(op, id); err != nil {
		return h, err
	}
	h.Plan.Procedure, _ = l.Catalogue.Procedure(h.State.Procedure, h.State.ProcVersion)
	h.Plan.Procedure = terms.Adjust(h.Plan.Procedure, h.State.Submission.Filer, nil)
	return h, nil
}

// enter begins the chain of a submission.
func (l *Ledger) enter(op string, id digest.Digest) (h Held, err error) {
	var sub signed.Record
	err = l.Store.View(func(t *store.Tx) (err error) {
		if h.Row, err = t.Rows().Get(id); err == nil {
			sub, err = t.Submission(id)
		}
		return err
	})
	if err != nil {
		return h, env.AsNotFound(op, err)
	}
	e, err := dossier.Enter(sub, l.System())
	if err != nil {
		return h, err
	}
	signed, next, err := l.Sign(dossier.State{}, e)
	h.State, h.Root, h.Begun = next, next, []dossier.Signed{signed}
	h.Chain = h.Begun
	return h, err
}

// EntryEvent decides the event that begins the chain of a submission which nobody has accepted.
func (l *Ledger) EntryEvent(act dossier.Act, closing dossier.Closing, id digest.Digest) (dossier.Event, error) {
	sub, err := lifecycle.View(l.Store, func(t *store.Tx) (signed.Record, error) { return t.Submission(id) })
	if err != nil {
		return dossier.Event{}, env.AsNotFound("hand over", err)
	}
	return dossier.SubmitForSuccessor(sub, act, closing)
}

// Sign signs a decided event and folds it.
func (l *Ledger) Sign(s dossier.State, e dossier.Event) (dossier.Signed, dossier.State, error) {
	if err := l.Clock.Vouch(time.UnixMilli(e.At)); err != nil {
		return dossier.Signed{}, s, err
	}
	signed, err := dossier.SignAmong(l.Key(), e, runtime.Gosched)
	if err != nil {
		return signed, s, err
	}
	next, err := dossier.Apply(s, signed)
	return signed, next, err
}

// UnlessDamaged lets work on many dossiers go on past a damaged one. Reading it has reported it to package scrub.
func UnlessDamaged(err error) error {
	if errors.Is(err, store.ErrDamaged) {
		return nil
	}
	return err
}

// UnlessGone is nil for what is not stored or is damaged, and any other error as it is.
func UnlessGone(err error) error { return UnlessDamaged(UnlessNotFound(err)) }

// UnlessNotFound is nil for store.ErrNotFound, and any other error as it is.
func UnlessNotFound(err error) error {
	if errors.Is(err, store.ErrNotFound) {
		return nil
	}
	return err
}
