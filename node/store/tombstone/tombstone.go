// Package tombstone keeps what forbids something in force when a node, or the directory, goes back to older data.
//
// A service makes one call, [store.Place.Deposit], in the transaction that forbids. Its table declares one function
// with [lifecycle.Deposited]. The [Keeper] encrypts the fact and leaves it with the directory. It compares both sides
// after each start, each loss of data and each recovery of the directory. What the node lacks is given to the table's
// function; what the directory lacks is sent again. A fact that never reached the directory is lost with the data.
//
// Each state is a deposit with a random id, and a node removes only deposits that it has seen. So a node on an old
// disk may work and send before it has caught up.
//
// # The key
//
// The directory learns the number, the times and the rough sizes of an office's deposits. Their key is derived from
// the node's private key at the first start, and then stays in the store. So backups and standbys have it, and a disk
// from before that start derives it again. Another machine lacks it if it begins with no data, or with a backup from
// before that start. It reports the deposits as lost, and leaves them with the directory for a later restore.
package tombstone

import (
	"context"
	"errors"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

// Servers are the directory, as it keeps the deposits of this office.
type Servers interface {
	Change(context.Context, directory.DepositChange) error
	List(context.Context, directory.DepositQuery) (directory.DepositPage, error)
}

// Keeper sends the deposits of an office, and brings them back. It is safe for concurrent use.
type Keeper struct {
	*env.Env
	Ledger  *ledger.Ledger
	Servers Servers // nil in a simulation
	// Worked has the next report count as work, so that a disk from before a deposit is found to be old.
	Worked func()

	mu       sync.Mutex // held during a pass
	compared bool       // since the start
	recovery uint64     // of the directory, at the last comparison
}

func (k *Keeper) jobs() []job.Job {
	return []job.Job{{
		Name: "directory/deposits", Do: k.Sync, Every: env.RefreshEvery, Wake: k.Store.DepositsDue,
		Rest: time.Second, Retry: job.Backoff{First: env.CallRetry, Max: env.RefreshEvery}, Quiet: true,
	}}
}

// Sync compares both sides if one may have lost something, and sends what is queued. Else it asks nobody.
func (k *Keeper) Sync(ctx context.Context) error {
	k.mu.Lock()
	defer k.mu.Unlock()
	key, err := k.key(ctx)
	if err != nil {
		return err
	}
	status, err := StatusOf(k.Store)
	if err != nil {
		return err
	}
	recovery := k.Reach.Recovery()
	if status == Waiting || !k.compared || recovery != k.recovery {
		err = k.compare(ctx, key)
		k.compared = err == nil
		k.recovery = recovery
	}
	return errors.Join(err, k.send(ctx, key))
}

// send empties the queue.
func (k *Keeper) send(ctx context.Context, key key) error {
	for k.Servers != nil {
		change, err := k.nextChange(key)
		if err != nil || len(change.Add)+len(change.Remove) == 0 {
			return err
		}
		call, cancel := context.WithTimeout(ctx, env.CallTime)
		err = k.Servers.Change(call, change)
		cancel()
		if err != nil {
			return err
		}
		k.Worked()
		k.Reach.Poke()
		// A crash here has the change sent again, which changes nothing.
		err = k.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return store.DepositsOf(t).Sent(change) })
		if err != nil {
			return err
		}
	}
	return nil
}

// changeBytes is after how many bytes a change ends.
const changeBytes = 32 << 10

func (k *Keeper) nextChange(key key) (c directory.DepositChange, err error) {
	queued, err := lifecycle.View(k.Store, func(t *store.Tx) ([]store.Deposit, error) {
		return store.DepositsOf(t).Queued(directory.MaxDepositBatch)
	})
	if err != nil {
		return c, err
	}
	size := 0
	for _, d := range queued {
		if d.Fact == nil {
			c.Remove = append(c.Remove, d.ID)
			continue
		}
		encrypted, err := key.encrypt(d)
		if err != nil {
			return c, err
		}
		c.Add = append(c.Add, encrypted)
		size += len(encrypted.Encrypted)
		if size >= changeBytes {
			break
		}
	}
	return c, nil
}
