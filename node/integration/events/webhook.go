package events

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/base/cache"
	"motcua/node/integration/events/cloudevent"
	"motcua/node/store"
	"motcua/node/store/countersign"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

// Webhooks sends events to the addresses that programs have named, one address for each key.
type Webhooks struct {
	Feed *Feed
	// Transport stands in for the network in tests; nil is right.
	Transport http.RoundTripper

	changed  job.Signal
	failures cache.Map[revision, Failure]
}

// revision names a webhook as it was set once.
type revision struct {
	key    string
	number uint64
}

func revisionOf(w store.Webhook) revision { return revision{w.Key, w.Revision} }

// The pauses between attempts. They double; an event is never given up.
const (
	firstPause   = 250 * time.Millisecond
	longestPause = time.Minute
)

// Failure says since when a webhook takes nothing, and why it did not at the last attempt.
type Failure struct {
	Since time.Time
	Cause string
}

// Set has events sent to w.URL, after a place as Feed.Open reads it. With "" it goes on where the key's webhook was.
// Another address needs a signatory's approval.
func (ws *Webhooks) Set(ctx context.Context, w store.Webhook, after string) error {
	if err := checkURL(w); err != nil {
		return directory.Errorf("set webhook", directory.Invalid, "url: %v", err)
	}
	r, err := ws.Feed.Open(w.Key, after)
	if err != nil {
		return err
	}
	approved, err := ws.approval(ctx, w)
	if err != nil {
		return err
	}
	return ws.replace(ctx, w.Key, approved, func(old store.Webhook) store.Webhook {
		if w.Taken = r.at; after == "" {
			w.Taken = old.Taken
		}
		return w
	})
}

func (ws *Webhooks) approval(ctx context.Context, w store.Webhook) (countersign.Write, error) {
	if err := ws.check(ctx, w.Key); err != nil {
		return nil, err
	}
	old, _, err := ws.Get(w.Key)
	if err != nil || old.URL == w.URL {
		return countersign.Unrecorded, err
	}

	keys := ws.Feed.Keys
	k, err := keys.Current(w.Key)
	if err != nil {
		return nil, err
	}
	to, err := url.Parse(w.URL)
	if err != nil {
		return nil, err
	}
	step := k.Step("setting.webhook", keys.Catalogue.Fields(keys.Today()), Origin(w)+to.EscapedPath())
	step.Key = w.URL // the rest may hold a password
	return keys.SecondOfficer.Require(ctx, keys.Actor(k), step)
}

// Remove ends the webhook of a key, and keeps how far it came.
func (ws *Webhooks) Remove(ctx context.Context, key string) error {
	removed := func(old store.Webhook) store.Webhook { return store.Webhook{Taken: old.Taken} }
	return ws.replace(ctx, key, countersign.Unrecorded, removed)
}

func (ws *Webhooks) replace(
	ctx context.Context, key string, approved countersign.Write, by func(store.Webhook) store.Webhook,
) error {
	if err := ws.check(ctx, key); err != nil {
		return err
	}
	revocations, revoked := ws.Feed.Keys.Revocations, false
	defer ws.changed.Send()
	err := ws.Feed.Store.Update(ctx, func(t *store.Tx) error {
		old, err := t.Feed().Webhook(key)
		w := by(old)
		w.Key, w.Revision = key, old.Revision+1
		if revoked = old.URL != "" && old.URL != w.URL; revoked {
			err = errors.Join(err, revocations.Revoke(t, webhookName(key)))
		}
		return errors.Join(err, approved(t), t.Feed().PutWebhook(w))
	})
	if revoked {
		revocations.Tell(ctx, webhookName(key))
	}
	return err
}

func webhookName(key string) string { return "webhook/" + key }

// check removes a webhook that a restore has brought back after its program had removed or replaced it.
func (ws *Webhooks) check(ctx context.Context, key string) error {
	removed := false
	err := ws.Feed.Keys.Revocations.Check(ctx, webhookName(key), func(t *store.Tx, _ time.Time) error {
		old, err := t.Feed().Webhook(key)
		removed = true
		return errors.Join(err, t.Feed().PutWebhook(store.Webhook{Key: key, Revision: old.Revision + 1, Taken: old.Taken}))
	})
	if removed {
		ws.changed.Send()
	}
	return err
}

// Get returns the webhook of a key, which has no URL if there is none. Its Failure is zero while all is well.
func (ws *Webhooks) Get(key string) (w store.Webhook, f Failure, err error) {
	w, err = lifecycle.View(ws.Feed.Store, func(t *store.Tx) (store.Webhook, error) {
		return t.Feed().Webhook(key)
	})
	f, _ = cache.Load(&ws.failures, revisionOf(w))
	return w, f, err
}

// Jobs start and stop the deliveries. Each webhook has a goroutine, so that a slow one holds up no other.
func (ws *Webhooks) Jobs() []job.Job {
	running := map[revision]func(){}
	do := func(ctx context.Context) error {
		all, err := lifecycle.View(ws.Feed.Store, func(t *store.Tx) ([]store.Webhook, error) {
			return t.Feed().Webhooks()
		})
		if err == nil {
			ws.stopOthers(running, all)
			ws.startMissing(ctx, running, all)
		}
		return err
	}
	return []job.Job{{
		Name: "integration/webhooks", Do: do, Wake: ws.changed.Sent,
		Retry: job.Backoff{First: longestPause}, Patient: true, Stop: func() { ws.stopOthers(running, nil) },
	}}
}

// stopOthers stops the deliveries that are not wanted, and waits for their end.
func (ws *Webhooks) stopOthers(running map[revision]func(), wanted []store.Webhook) {
	for r, stop := range running {
		if !slices.ContainsFunc(wanted, func(w store.Webhook) bool { return revisionOf(w) == r }) {
			stop()
			delete(running, r)
			cache.Delete(&ws.failures, r)
		}
	}
}

func (ws *Webhooks) startMissing(ctx context.Context, running map[revision]func(), wanted []store.Webhook) {
	for _, w := range wanted {
		if running[revisionOf(w)] == nil {
			ctx, cancel := context.WithCancel(ctx)
			var work sync.WaitGroup
			d := &delivery{Webhooks: ws, hook: w, client: ws.client(w)}
			j := job.Job{Name: "integration/webhook", Step: d.follow, Quiet: true, Stop: d.client.CloseIdleConnections}
			work.Go(func() { job.Run(ctx, ws.Feed.Log, j) })
			running[revisionOf(w)] = func() { cancel(); work.Wait() }
		}
	}
}

// delivery is one revision of a webhook at work.
type delivery struct {
	*Webhooks
	hook    store.Webhook
	client  *http.Client
	failure Failure
	pause   time.Duration
}

// follow delivers events as they come. When that fails, it returns when to try again.
func (d *delivery) follow(ctx context.Context) (time.Duration, error) {
	r, err := d.Feed.Open(d.hook.Key, Cursor(d.hook.Taken))
	if err == nil {
		err = r.Follow(ctx, func(events []cloudevent.Event) error { return d.deliver(ctx, events) })
	}
	ended := errors.Is(err, apikey.ErrRevoked) || errors.Is(err, apikey.ErrExpired) || errors.Is(err, errReplaced)
	if ctx.Err() != nil || ended {
		return 0, job.ErrDone
	}
	if d.failure.Since.IsZero() {
		d.failure.Since = d.Feed.Now()
		d.Feed.Log.Warn("a webhook takes no events; they wait", "key", d.hook.Key, "err", err)
	}
	d.failure.Cause, d.pause = err.Error(), job.Backoff{First: firstPause, Max: longestPause}.Next(d.pause)
	cache.Store(&d.failures, revisionOf(d.hook), d.failure)
	if refused, ok := errors.AsType[*refusal](err); ok {
		d.pause = max(d.pause, refused.retryAfter)
	}
	return d.pause, err
}

var errReplaced = errors.New("the webhook was removed or replaced")

// wanted tells why nothing may be sent.
func (d *delivery) wanted(ctx context.Context) error {
	if _, err := d.Feed.Keys.Current(d.hook.Key); err != nil {
		return err
	}
	if err := d.check(ctx, d.hook.Key); err != nil {
		return err
	}
	stored, _, err := d.Get(d.hook.Key)
	if err == nil && stored.Revision != d.hook.Revision {
		return errReplaced
	}
	return err
}

// deliver sends events in their order, each request after the answer to the one before.
func (d *delivery) deliver(ctx context.Context, events []cloudevent.Event) (err error) {
	before := d.hook.Taken
	for some := range slices.Chunk(events, max(1, d.hook.Batch)) {
		if err = d.wanted(ctx); err == nil {
			err = d.post(ctx, some)
		}
		if err != nil {
			break
		}
		d.hook.Taken, _ = parseCursor(some[len(some)-1].Cursor)
		d.failure, d.pause = Failure{}, 0
		cache.Delete(&d.failures, revisionOf(d.hook))
	}
	if d.hook.Taken == before {
		return err
	}
	// A crash here has these events sent again.
	return errors.Join(err, d.Feed.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		if stored, err := t.Feed().Webhook(d.hook.Key); err != nil || stored.Revision != d.hook.Revision {
			return err
		}
		return t.Feed().PutWebhook(d.hook)
	}))
}
