package filing

import (
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/replication"
	"motcua/replication/job"
)

// Pointers finds the offices that hold drafts. Each key has a few offices as its keepers, which every node computes
// alike (rendezvous hashing). Holders repeat their pointers daily, so that a keeper may lose them.
type Pointers struct {
	*env.Env
	Asker   *peer.Asker
	Offices func() []replication.Name // those with a node; nil: drafts are found here alone

	wake job.Signal
	told map[string]time.Time // by draft and owner; Announce's own
}

const (
	topicPoint = "filing/point"
	topicWhere = "filing/where"

	keepers     = 4
	maxHolders  = 10   // of one key
	maxSwept    = 200  // at a time
	maxPointers = 5000 // that one office has with one keeper
	repeatEvery = 24 * time.Hour
	pointerLife = 14 * repeatEvery
	gatherTime  = 2 * time.Second
	retryEvery  = 10 * time.Minute
)

// pointers hold until when a pointer counts, in Unix seconds, by office and key.
const pointers = store.Book[int64]("filing/pointers")

// keyOf hides an account's id or a submission code, both of which are random.
func keyOf(name string) digest.Digest { return digest.Of([]byte("motcua draft pointer v1\n" + name)) }

// ask asks an office, which may be this one. No answer is the code NoLeader.
func ask[Q, A any](ctx context.Context, k *peer.Asker, office, topic string, q Q,
	here func(context.Context, string, Q) (A, error)) (A, error) {
	if office == string(k.Code) {
		return here(ctx, office, q)
	}
	a, err := peer.Call[A](ctx, k, office, topic, q)
	if c := directory.CodeOf(err); c == directory.Internal || c == directory.Newer {
		err = env.NoAnswerFrom("office " + office)
	}
	return a, err
}

// atOnce calls f for all offices at the same time.
func atOnce[A any](offices []string, f func(office string) A) []A {
	out := make([]A, len(offices))
	var calls sync.WaitGroup
	for i, office := range offices {
		calls.Go(func() { out[i] = f(office) })
	}
	calls.Wait()
	return out
}

func (p *Pointers) offices() []string {
	all := []string{string(p.Code)}
	if p.Offices == nil {
		return all
	}
	for _, name := range p.Offices() {
		if name != p.Self() {
			all = append(all, string(name))
		}
	}
	return all
}

func (p *Pointers) keepersOf(key digest.Digest) []string {
	all, weight := p.offices(), map[string]string{}
	for _, office := range all {
		weight[office] = digest.Of([]byte(key.String() + office)).String()
	}
	sorting.SortFunc(all, func(a, b string) int { return strings.Compare(weight[a], weight[b]) })
	return all[:min(len(all), keepers)]
}

// where lists the other offices that hold drafts of an account or code, or did in the last two weeks.
func (p *Pointers) where(ctx context.Context, name string) []string {
	ctx, cancel := context.WithTimeout(ctx, env.AskTime/2)
	defer cancel()
	key := keyOf(name)
	all := slices.Concat(atOnce(p.keepersOf(key), func(keeper string) []string {
		offices, _ := ask(ctx, p.Asker, keeper, topicWhere, key, p.holders) // the other keepers know it too
		return offices
	})...)
	out := slices.DeleteFunc(p.offices()[1:], func(office string) bool { return !slices.Contains(all, office) })
	return out[:min(len(out), maxHolders)]
}

func (p *Pointers) holders(_ context.Context, _ string, key digest.Digest) (out []string, err error) {
	err = p.Store.View(func(t *store.Tx) error {
		for _, office := range p.offices() {
			until, _, err := pointers.Get(t, office+"/"+key.String())
			if ledger.UnlessDamaged(err) != nil {
				return err
			}
			if until > p.Now().Unix() {
				out = append(out, office)
			}
		}
		return nil
	})
	return out, err
}

// keep stores a pointer of an office, and drops those that it has stopped repeating.
func (p *Pointers) keep(ctx context.Context, from string, key digest.Digest) (bool, error) {
	return true, store.UpdateUnsynced(ctx, p.Store, func(t *store.Tx) error {
		left, err := sweep(t, pointers, from+"/", func(until int64) bool { return until <= p.Now().Unix() })
		if err == nil && left > maxPointers {
			err = directory.Errorf("point", directory.Exhausted, "office %s points to too many drafts", from)
		}
		if err != nil {
			return err
		}
		return pointers.Put(t, from+"/"+key.String(), p.Now().Add(pointerLife).Unix())
	})
}

// sweep deletes some values that are over, and counts those that are not.
func sweep[T any](t *store.Tx, b store.Book[T], prefix string, over func(T) bool) (left int, err error) {
	var old []string
	err = b.Each(t, prefix, prefix, func(name string, v T) (bool, error) {
		if over(v) {
			old = append(old, name)
		} else {
			left++
		}
		return true, nil
	})
	for i := 0; err == nil && i < min(len(old), maxSwept); i++ {
		err = b.Delete(t, old[i])
	}
	return left, err
}

// Wake says that a draft is being stored.
func (p *Pointers) Wake() { p.wake.Send() }

// Jobs announce this node's drafts.
func (p *Pointers) Jobs() []job.Job {
	return []job.Job{{Name: "portal/drafts", Do: p.Announce, Every: retryEvery, Wake: p.wake.Sent, Gather: gatherTime}}
}

// Announce tells the keepers of each draft that they have not heard of for a day. Calls must not overlap.
func (p *Pointers) Announce(ctx context.Context) error {
	all, err := lifecycle.View(p.Store, func(t *store.Tx) ([]store.Draft, error) {
		return t.Drafts().Old(math.MaxInt64, math.MaxInt)
	})
	told := map[string]time.Time{}
	for _, k := range all {
		name := k.ID + "/" + k.Account
		if told[name] = p.told[name]; p.Now().Sub(told[name]) < repeatEvery {
			continue
		}
		code, err := p.index(ctx, k.ID)
		if err == nil && p.point(ctx, k.Account) && p.point(ctx, code) {
			told[name] = p.Now()
		}
	}
	p.told = told
	return errors.Join(err, p.releaseInherited(ctx))
}

// index returns the code of a draft, and enters one of release 0.1 into [ledger.DraftCodes].
func (p *Pointers) index(ctx context.Context, id string) (string, error) {
	var d ledger.Draft
	err := store.UpdateUnsynced(ctx, p.Store, func(t *store.Tx) error {
		kept, err := t.Drafts().Get(id)
		if err == nil {
			err = cbor.Unmarshal(kept.Body, &d)
		}
		if _, known, _ := ledger.DraftCodes.Get(t, d.Code); err != nil || known || d.Reply != nil {
			return err
		}
		return ledger.DraftCodes.Put(t, d.Code, id)
	})
	return d.Code, err
}

// point tells whether more than half of the keepers have taken a pointer. Those of release 0.1 count as such:
// else each stored draft would have all drafts announced again.
func (p *Pointers) point(ctx context.Context, name string) bool {
	key := keyOf(name)
	errs := atOnce(p.keepersOf(key), func(keeper string) error {
		_, err := ask(ctx, p.Asker, keeper, topicPoint, key, p.keep)
		if directory.CodeOf(err) == directory.NotFound {
			return nil
		}
		return err
	})
	asked := len(errs)
	return 2*len(slices.DeleteFunc(errs, func(err error) bool { return err == nil })) < asked
}
