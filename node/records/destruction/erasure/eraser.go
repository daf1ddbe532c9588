package erasure

import (
	"context"
	"errors"
	"fmt"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// Eraser destroys the dossiers of one office, and its copies of those that others have destroyed.
type Eraser struct {
	*env.Env
	Ledger  *ledger.Ledger
	Servers Servers // nil in a simulation without a directory
	Spool   interface{ Drop(digest.Digest) error }
	Asker   *peer.Asker
	// Held tells whether a legal hold of this office keeps its copy of a dossier.
	Held func(*store.Tx, store.Row) (bool, error)
	// Pointers remove the directory's pointers to persons of whom the office holds nothing any more.
	Pointers interface {
		Leave(*store.Tx, store.Row) error
	}
	// Takings keep what the accounts need of a dossier.
	Takings interface {
		KeepExtracts(*store.Tx, store.Row) error
	}
	// Registers strike dossiers from the sheets that list many.
	Registers interface {
		StrikeOut(context.Context, map[digest.Digest]string) error
	}
	// SweepFiles deletes the sealed files that nothing names.
	SweepFiles func(context.Context) error
	// BackedUp tells whether the guardian has dropped all from before the last rewrite; nil: there is no guardian.
	BackedUp func() bool
	// LastCopy tells when the guardian deletes what it has dropped. It may be nil.
	LastCopy func() (time.Time, error)
	// StaleCopies names the copies of the data that updates have left, and that may hold deleted rows. It may be nil.
	StaleCopies func() ([]string, error)
	// Turns is a folder that the offices of a host share. Each locks it for a rewrite. It is "" on a machine of its own.
	Turns string

	toErase, toFile, toRewrite job.Signal
}

// MaxItems is the most dossiers of one certificate.
const MaxItems = directory.MaxDestroyed

// Destroy destroys closed dossiers that this office answers for, by their root chains. It passes over any other, and
// those that spare names. That is asked in the commit, and may be nil. The dossiers are unreadable when Destroy
// returns; [Eraser.Jobs] do the rest, here and everywhere. It returns the certificates that it has signed, also beside
// an error. A repeat changes nothing.
func (e *Eraser) Destroy(
	ctx context.Context, d Decision, chains []digest.Digest, spare func(*store.Tx, digest.Digest) (bool, error),
) (out []Certificate, err error) {
	defer e.toErase.Send()
	defer e.toFile.Send()
	for len(chains) > 0 {
		now := e.Now()
		if err := e.Clock.Vouch(now); err != nil {
			return out, err
		}
		c := Certificate{Office: string(e.Code), At: now.UnixMilli(), Decision: d}
		err := e.Store.Update(ctx, func(t *store.Tx) error {
			for ; len(chains) > 0 && len(c.Items) < MaxItems && !t.HalfFull(); chains = chains[1:] {
				if err := e.destroyOne(t, &c, chains[0], spare); err != nil {
					return fmt.Errorf("chain %s: %w", chains[0].Short(), err)
				}
			}
			return e.certify(t, &c)
		})
		if err != nil {
			return out, fmt.Errorf("destroy: %w", err)
		}
		if len(c.Items) > 0 {
			out = append(out, c)
		}
	}
	return out, nil
}

func (e *Eraser) destroyOne(
	t *store.Tx, c *Certificate, chain digest.Digest, spare func(*store.Tx, digest.Digest) (bool, error),
) error {
	row, err := t.Rows().Get(chain)
	if err != nil || !e.Ledger.AnswersFor(row) || !dossier.Status(row.Status).Ended() {
		return ledger.UnlessNotFound(err)
	}
	if keeper, err := e.Ledger.KeeperOf(t, row); err != nil || keeper != string(e.Code) {
		return err
	}
	if spare != nil {
		if spared, err := spare(t, chain); spared || err != nil {
			return err
		}
	}
	item := Item{Chain: chain, Code: row.Code, Alias: row.Alias}
	if row.Code == "" {
		item = Item{Chain: chain, Code: row.Alias}
	}
	c.Items = append(c.Items, item)
	return errors.Join(e.Takings.KeepExtracts(t, row), e.Pointers.Leave(t, row), t.Bury(row, c.grave(item)))
}

// certify signs a certificate that has dossiers, and keeps it.
func (e *Eraser) certify(t *store.Tx, c *Certificate) error {
	if len(c.Items) == 0 {
		return nil
	}
	if err := c.sign(e.Key()); err != nil {
		return err
	}
	return errors.Join(store.PutSigned(t, own, c.name(), c.Record), unfiled.Put(t, c.name(), c.name()),
		waiting.Put(t, c.Record.ID().String(), c.Record))
}

// The pace of the jobs.
const (
	// RewriteEvery is the least time between two rewrites of the database. Each is followed by a whole backup of it.
	RewriteEvery = 20 * time.Hour
	// ExpiredFor is how long expired data wait for a rewrite.
	ExpiredFor  = 30 * 24 * time.Hour
	listenEvery = 10 * time.Minute
	gatherTime  = 5 * time.Second // certificates that come within it share one reading of the store
)

// Jobs file this office's certificates, read those of others, erase what they name, and rewrite the database.
func (e *Eraser) Jobs() []job.Job {
	retry := job.Backoff{First: time.Minute, Max: time.Hour}
	all := []job.Job{
		{Name: "records/erase", Do: e.Erase, Every: time.Hour, Wake: e.toErase.Sent, Gather: gatherTime, Retry: retry},
		{
			Name: "records/rewrite", Do: e.Rewrite, Delay: time.Hour, Every: time.Hour, Wake: e.toRewrite.Sent,
			Gather: time.Minute, Retry: job.Backoff{First: time.Hour, Max: RewriteEvery}, Patient: true,
			Jitter: 0.5, // a host's offices start together, and only one gets the turn
		},
	}
	if e.Servers == nil {
		return all
	}
	return append(all, job.Job{
		Name: "records/certificates", Do: e.Exchange, Every: listenEvery, Jitter: 0.2, Wake: e.toFile.Sent,
		Retry: job.Backoff{First: time.Minute, Max: listenEvery}, Quiet: true,
	})
}
