package env

import (
	"context"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/base/cache"
)

// A page shows what is elsewhere by a glance: it waits a moment on a quick line, and not at all on another. The
// question goes on behind the page, and its answer serves the next one.

// How long a page waits for all its glances together.
const (
	PortalGlance = 500 * time.Millisecond
	DeskGlance   = 40 * time.Millisecond
)

const (
	answerLife = 10 * time.Minute // of an answer that is remembered
	maxAnswers = 512
)

// Page is one request of a browser.
type Page struct {
	mu       sync.Mutex
	patience time.Duration // 0: it waits for its answers
	until    time.Time     // set by the first glance
	asking   bool
	asOf     time.Time
}

type pageKey struct{}

// ForPage marks the context of a request. With a patience of 0 a glance waits like any question.
func ForPage(ctx context.Context, patience time.Duration) context.Context {
	return context.WithValue(ctx, pageKey{}, &Page{patience: patience})
}

// WithPatience gives another patience to a part of a request. It changes nothing outside requests.
func WithPatience(ctx context.Context, patience time.Duration) context.Context {
	if PageOf(ctx) != nil {
		return ForPage(ctx, patience)
	}
	return ctx
}

// PageOf returns the request of a context, nil for none.
func PageOf(ctx context.Context) *Page {
	p, _ := ctx.Value(pageKey{}).(*Page)
	return p
}

// Behind tells whether a question goes on behind the page, and the time of the oldest answer that was shown instead.
// That is zero for none.
func (p *Page) Behind() (asking bool, asOf time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.asking, p.asOf
}

func (p *Page) noteBehind(asOf time.Time) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.asking = true; p.asOf.IsZero() || !asOf.IsZero() && asOf.Before(p.asOf) {
		p.asOf = asOf
	}
}

// left is how long the page may still wait.
func (p *Page) left() time.Duration {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.until.IsZero() {
		p.until = time.Now().Add(p.patience)
	}
	return time.Until(p.until)
}

// glances are the questions under way and the last answers, by key.
type glances struct {
	mu      sync.Mutex
	asking  map[string]*answer
	answers cache.LRU[string, *answer]
}

// answer may be read once done is closed.
type answer struct {
	done  chan struct{}
	value any
	err   error
	at    time.Time
}

// ErrLate is the error of a glance that has nothing to show yet. Its code is NoLeader.
var ErrLate = directory.Errorf("ask", directory.NoLeader, "the answer is on its way; try again in a moment")

// Glance returns what ask answers. Where a page cannot wait for that, it returns the last answer under the key, which
// is then not fresh, or ErrLate. The key names the question and for whom it is asked. Ask must end by itself, and its
// answer is shared: do not change it.
func Glance[T any](
	ctx context.Context, r *Reach, key string, ask func(context.Context) (T, error),
) (out T, fresh bool, err error) {
	r.line.mu.Lock()
	watched, cut, slow := r.line.watched, r.line.cut, r.line.late >= slowAfter
	r.line.mu.Unlock()
	page := PageOf(ctx)
	if page == nil || page.patience == 0 || !watched || cut { // with the line cut, ask returns at once
		out, err = ask(ctx)
		return out, true, err
	}
	behind := WithPatience(context.WithoutCancel(ctx), 0)
	a, last := r.begin(key, func() (any, error) { return ask(behind) })
	if !slow && awaits(ctx, a.done, page.left()) {
		out, _ = a.value.(T)
		return out, true, a.err
	}
	if last == nil || r.Now().Sub(last.at).Abs() > answerLife {
		page.noteBehind(time.Time{})
		return out, false, ErrLate
	}
	page.noteBehind(last.at)
	out, _ = last.value.(T)
	return out, false, nil
}

func awaits(ctx context.Context, done <-chan struct{}, within time.Duration) bool {
	select {
	case <-done:
		return true
	case <-ctx.Done():
	case <-time.After(within):
	}
	return false
}

// begin puts a question unless it is under way. It returns the answer to come, and the last one, nil for none.
func (r *Reach) begin(key string, ask func() (any, error)) (a, last *answer) {
	g := &r.glances
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.answers == nil {
		g.asking = map[string]*answer{}
		g.answers = cache.NewLRU[string, *answer](maxAnswers)
	}
	last, _ = g.answers.Get(key)
	if a = g.asking[key]; a != nil {
		return a, last
	}
	a = &answer{done: make(chan struct{}), at: r.Now()}
	g.asking[key] = a
	go func() {
		defer close(a.done)
		a.value, a.err = ask()
		g.end(key, a)
	}()
	return a, last
}

// end remembers an answer. A refusal ends the one before it; silence does not.
func (g *glances) end(key string, a *answer) {
	g.mu.Lock()
	defer g.mu.Unlock()
	delete(g.asking, key)
	if a.err == nil {
		g.answers.Add(key, a)
	} else if !OutOfReach(a.err) {
		g.answers.Remove(key)
	}
}
