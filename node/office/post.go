package office

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result/approval"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication"
	"motcua/replication/spool"
)

// Post commits changes with the parcels that they send, and sees those parcels through.
type Post struct {
	*env.Env
	Arrivals *Arrivals
	Drafts   *Drafts
	Ledger   *ledger.Ledger
	Looks    *ledger.Looks
	Watches  *ledger.Watches
	Spool    Spool
	Wake     func(replication.Name)
	Finder   interface {
		Lookup(ctx context.Context, code string) (directory.Track, error)
	}
	Auditor interface {
		Worked()
	}
	Giver interface {
		EndedParcel(ctx context.Context, to string, id digest.Digest) (ledger.Outgoing, error)
		Wake()
		Parcel(context.Context, dossier.State, []dossier.Signed) (ledger.Outgoing, error)
	}
	Notifier interface {
		Wake()
	}
	Regainer interface {
		AwaitChain(context.Context, digest.Digest)
	}

	proposals *approval.Drafts
	spooled   map[digest.Digest]bool // the waiting parcels whose chunks repack has found; only that job uses it
}

// Spool packs parcels durably.
type Spool interface {
	Pack(
		d spool.Draft, signer *signed.Key, to *encrypt.PublicKey, body []byte, files []replication.File,
	) (replication.Parcel, error)
	Chunk(id digest.Digest, n int) ([]byte, error)
	Drop(id digest.Digest) error
	Sweep(keep func(id digest.Digest) bool) (removed int, err error)
}

// Commit stores a change and returns its answer, or the answer given before to the same token. The parcels of a change
// that did not happen are dropped.
func (ps *Post) Commit(ctx context.Context, c ledger.Change) (string, error) {
	if len(c.Events) > 0 {
		if err := ps.Store.AskFence(ctx); err != nil { // a node that starts paused asks nobody, so the wait would not end
			ps.drop(c.Sends)
			return "", err
		}
		ps.Regainer.AwaitChain(ctx, c.Chain)
	}
	return ps.CommitNow(ctx, c)
}

// CommitNow is Commit without waiting for what other offices keep of the chain. It is for what is taken back from
// them.
func (ps *Post) CommitNow(ctx context.Context, c ledger.Change) (string, error) {
	answer, repeated := c.Answer, false
	err := ps.Store.Update(ctx, func(t *store.Tx) error {
		if c.Token != "" {
			old, given, err := t.Once(c.Token)
			if err != nil || given {
				answer, repeated = old, given
				return err
			}
		}
		return ps.Watches.Write(t, c)
	})
	// A crash after this commit leaves the parcels in the outbox, where the courier finds them when it starts.
	if (err != nil || repeated) && !errors.Is(err, store.ErrUnsure) {
		ps.drop(c.Sends)
	}
	if errors.Is(err, store.ErrHeadMoved) {
		return "", directory.Errorf("append", directory.Conflict,
			"somebody else has acted on the dossier meanwhile; read it again before you retry")
	}
	if err != nil {
		return "", err
	}
	ps.announce(c, repeated)
	ps.follow(ctx, c)
	return answer, nil
}

// follow does the work that a committed change calls for. What fails is left to a job.
func (ps *Post) follow(ctx context.Context, c ledger.Change) {
	ps.Watches.Follow(ctx, c)

	proposes := len(c.Events) > 0 && c.Events[len(c.Events)-1].Event.Kind == action.StepDone
	if c.Chain.IsZero() || proposes {
		return
	}
	if err := ps.proposals.ReturnOutdated(ctx, c.Chain); err != nil && ctx.Err() == nil {
		ps.Log.Warn("work on a chain put off", "err", err)
	}
}

// announce wakes whoever carries on what was committed.
func (ps *Post) announce(c ledger.Change, repeated bool) {
	if repeated {
		return
	}
	ps.logChange(c)
	for _, s := range c.Sends {
		ps.Wake(s.Parcel.Manifest.To)
	}
	if len(c.Tracks) > 0 || c.Reports || len(c.Events) > 0 {
		ps.Auditor.Worked()
		ps.Reach.Poke()
	}
	if len(c.Notices) > 0 {
		ps.Notifier.Wake()
	}
}

func (ps *Post) drop(sends []ledger.Outgoing) {
	for _, s := range sends {
		if err := ps.Spool.Drop(s.Parcel.ID()); err != nil {
			ps.Log.Warn("parcel not dropped", "parcel", s.Parcel.ID().Short(), "err", err)
		}
	}
}

// sweepSpool removes the chunks of parcels that no act came to send: a crash between packing and committing. It runs
// before any act of this process, which could be between the two itself.
func (ps *Post) sweepSpool() {
	if ps.Store.Care().MayLackRows() {
		return
	}
	n, err := ps.Spool.Sweep(func(id digest.Digest) (keep bool) {
		err := ps.Store.View(func(t *store.Tx) error {
			out, err := t.Parcels().Outgoing(id)
			keep = err == nil && out.Waits()
			return ledger.UnlessNotFound(err)
		})
		return keep || err != nil
	})
	if n > 0 || err != nil {
		ps.Log.Info("spool swept", "count", n, "err", err)
	}
}
