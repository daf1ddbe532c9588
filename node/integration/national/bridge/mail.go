package bridge

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"motcua/directory/input"
	"motcua/node/base/atom"
	"motcua/node/base/sorting"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

// mailReader reads the nation's letters and passes them on.
type mailReader struct {
	*Bridge
	*mailState
}

func mailOf(b *Bridge) *mailReader { return &mailReader{b, &b.mail} }

type mailState struct {
	wake      job.Signal
	notBefore atomic.Int64         // Unix milliseconds
	retryAll  atomic.Bool          // every stray letter is to be tried again
	refusal   atom.Pointer[string] // why the nation gives no letters
	retried   time.Time
	misses    int // calls for letters in a row that have failed

	placing sync.Mutex // a letter is placed by one at a time
	pushing sync.Mutex // and a push is taken by one at a time, so that its repeat is known
}

const lastLetter store.Book[int64] = "bridge/letter"

const (
	lettersAtOnce = 50
	pingEvery     = 30 * time.Second
)

func (m *mailReader) hurry() {
	m.notBefore.Store(0)
	m.retryAll.Store(true)
	m.wake.Send()
}

// BeginAnew is called when the address has changed. Another adapter numbers its letters in its own way.
func (b *Bridge) BeginAnew(ctx context.Context) error {
	healthOf(b).mu.Lock()
	healthOf(b).answered = 0
	healthOf(b).mu.Unlock()
	return errors.Join(
		lifecycle.Put(ctx, b.Store, lastLetter, "", 0),
		lifecycle.Put(ctx, b.Store, everAnswered, "", false),
	)
}

func (m *mailReader) fetch(ctx context.Context, n *Nation) error {
	last, err := lifecycle.Get(m.Store, lastLetter, "")
	if err != nil || m.Now().UnixMilli() < m.notBefore.Load() {
		return err
	}
	if !n.hasMailbox() {
		m.ping(ctx, n)
		return m.retryStrays(ctx, n)
	}
	letters, err := n.Mail.Letters(ctx, last, lettersAtOnce)
	if healthOf(m.Bridge).note(err) != nil {
		m.missed(ctx, n, err)
		return nil
	}
	m.misses = 0
	atom.Store(&m.refusal, nil)
	sorting.SortFunc(letters, func(a, b national.Letter) int { return cmp.Compare(a.Number, b.Number) })
	for _, l := range letters {
		if l.Number <= last {
			continue
		}
		if _, err := m.place(ctx, &placing{Letter: l, nation: n, fresh: true}); err != nil {
			return err
		}
		last = l.Number
		m.wake.Send()
	}
	return m.retryStrays(ctx, n)
}

// ping finds out whether the nation answers, unless another call has just shown it.
func (m *mailReader) ping(ctx context.Context, n *Nation) {
	if atom.Store(&m.refusal, nil); healthOf(m.Bridge).answeredWithin(pingEvery) {
		return
	}
	if err := healthOf(m.Bridge).note(n.client.Ping(ctx)); errors.Is(err, national.ErrSignIn) {
		m.notBefore.Store(m.Now().Add(time.Minute).UnixMilli())
	}
}

// missed takes note of a call for letters that has failed.
func (m *mailReader) missed(ctx context.Context, n *Nation, err error) {
	if m.misses++; national.IsRefusal(err) || m.misses >= minFailures {
		atom.Store(&m.refusal, new(input.Short(err.Error())))
	}
	switch {
	case errors.Is(err, national.ErrSilent): // one silent service is no outage
		healthOf(m.Bridge).note(n.client.Ping(ctx))
	case national.IsRefusal(err) || errors.Is(err, national.ErrSignIn): // asking again soon may lock the account
		m.notBefore.Store(m.Now().Add(time.Minute).UnixMilli())
	}
}

// place passes a letter on, or keeps it as a stray and returns that. The cursor moves in the same commit.
func (m *mailReader) place(ctx context.Context, p *placing) (*Stray, error) {
	m.placing.Lock()
	defer m.placing.Unlock()
	p.Bridge = m.Bridge
	err := p.read(ctx)
	stray, isStray := errors.AsType[*Stray](err)
	switch {
	case isStray:
		p.change.Also(stray.put)
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case err != nil: // one office's trouble must not hold up the letters of all
		stray = p.stray(NotPassed, err.Error())
		p.change = ledger.Change{Extra: stray.put}
	case !p.fresh: // before the letter's own effect, which may be a stray again
		effect := p.change.Extra
		p.change.Extra = func(t *store.Tx) error { return dropStray(t, p.id) }
		if effect != nil {
			p.change.Also(effect)
		}
	}
	if p.push != nil {
		p.change.Also(func(t *store.Tx) error { return p.push.note(t, p.id, stray != nil) })
	} else if p.fresh {
		p.change.Also(func(t *store.Tx) error { return lastLetter.Put(t, "", p.Number) })
	}
	_, err = m.Post.Commit(ctx, p.change)
	return stray, err
}

// again returns the letter of a stray. One of the mailbox is not kept here, and is fetched again.
func (m *mailReader) again(ctx context.Context, n *Nation, s Stray) (*placing, error) {
	if s.Letter == PushedLetter {
		p, err := lifecycle.Get(m.Store, keptPushes, s.ID)
		if err != nil || p.Kind == "" {
			return nil, cmp.Or(err, refusal("national.no_letter"))
		}
		return p.placing(n, s.ID), nil
	}
	letters, err := n.Mail.Letters(ctx, s.Letter-1, 1)
	i := slices.IndexFunc(letters, func(l national.Letter) bool { return l.Number == s.Letter })
	if healthOf(m.Bridge).note(err) != nil || i < 0 {
		return nil, refusal("national.no_letter")
	}
	return &placing{Letter: letters[i], nation: n, id: s.ID}, nil
}

// retryStrays tries those again that time may mend, and all after somebody has asked for it.
func (m *mailReader) retryStrays(ctx context.Context, n *Nation) error {
	every := m.retryAll.Swap(false)
	if !every && m.Now().Sub(m.retried).Abs() < 15*time.Second {
		return nil
	}
	m.retried = m.Now()
	all, err := m.strays("")
	for _, s := range all {
		if err != nil || s.Letter == 0 || s.Cause == NotAllowed || !every && !m.mayPass(s) || healthOf(m.Bridge).failing() {
			continue
		}
		if p, unfetched := m.again(ctx, n, s); unfetched == nil {
			_, err = m.place(ctx, p)
		}
	}
	return err
}

// mayPass tells whether time may have mended a stray, or an office has reported that it has the filing.
func (m *mailReader) mayPass(s Stray) bool {
	if s.Cause == NoDossier && s.Letter == PushedLetter {
		r, _ := lifecycle.Get(m.Store, records, s.Code) // it is read again at the next turn
		return !r.Chain.IsZero()
	}
	if s.Cause == NoDossier || s.Cause == NotPassed {
		return m.Now().Sub(time.UnixMilli(s.Since)) < day
	}
	code, _ := lifecycle.Get(m.Store, passed, aliasOf(s.Code)) // it is read again at the next turn
	return s.Cause == NotFetched || s.Kind == national.KindFiling && code != ""
}
