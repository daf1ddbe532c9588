package ratelimit

import (
	"math"
	"time"

	"golang.org/x/time/rate"

	"motcua/replication/job"
)

// Rule is a [Rate], a [Backoff] or a [Quota]. All of its numbers are above 0.
type Rule interface{ start() count }

// count is what one name has used of one rule.
type count interface {
	wait(now time.Time) time.Duration // until one more is allowed
	add(now time.Time, n int64)
	undo(now time.Time)
	used(now time.Time) int64
}

// Rate allows Burst uses at once, and then one more after Every. It suits requests.
type Rate struct {
	Burst int
	Every time.Duration
}

// Of is the rule for a name.
func (r *Rate) Of(name string) Use { return Use{r, name} }

func (r *Rate) start() count { return bucket{rate.NewLimiter(rate.Every(r.Every), r.Burst)} }

type bucket struct{ tokens *rate.Limiter }

func (b bucket) wait(now time.Time) time.Duration {
	b.add(now, 0) // after the clock was set back, the bucket fills from now on
	return time.Duration(max(0, 1-b.tokens.TokensAt(now)) / float64(b.tokens.Limit()) * float64(time.Second))
}

func (b bucket) add(now time.Time, n int64) { b.tokens.ReserveN(now, int(n)) }
func (b bucket) undo(now time.Time)         { b.add(now, -1) }

func (b bucket) used(now time.Time) int64 {
	return int64(math.Ceil(float64(b.tokens.Burst()) - b.tokens.TokensAt(now)))
}

// Backoff allows Free uses at once. Each further one waits twice as long as the one before, from First up to Most. A
// pause of Ease forgives one use. It suits guesses.
type Backoff struct {
	Free              int
	First, Most, Ease time.Duration
}

// Of is the rule for a name.
func (b *Backoff) Of(name string) Use { return Use{b, name} }

func (b *Backoff) start() count { return &tries{rule: b} }

type tries struct {
	rule *Backoff
	n    int64
	last time.Time
}

func (t *tries) wait(now time.Time) time.Duration {
	beyond := t.n - int64(t.rule.Free)
	if beyond < 0 {
		return 0
	}
	t.last = notAfter(t.last, now)
	pause := job.Backoff{First: t.rule.First, Max: t.rule.Most}.After(int(min(beyond, 16)) + 1)
	return max(0, pause-now.Sub(t.last))
}

func (t *tries) add(now time.Time, n int64) { t.n, t.last = t.used(now)+n, now }
func (t *tries) undo(time.Time)             { t.n-- }
func (t *tries) used(now time.Time) int64 {
	return max(0, t.n-int64(max(0, now.Sub(t.last))/t.rule.Ease))
}

// Quota allows Most in a period that begins with the first use. It suits what people are told as "so many an hour".
type Quota struct {
	Most int64
	Per  time.Duration
}

// Of is the rule for a name.
func (q *Quota) Of(name string) Use { return Use{q, name} }

func (q *Quota) start() count { return &period{rule: q} }

type period struct {
	rule  *Quota
	n     int64
	since time.Time
}

func (p *period) wait(now time.Time) time.Duration {
	if p.used(now) < p.rule.Most {
		return 0
	}
	p.since = notAfter(p.since, now)
	return p.rule.Per - now.Sub(p.since)
}

func (p *period) add(now time.Time, n int64) {
	if p.used(now) == 0 {
		p.n, p.since = 0, now
	}
	p.n += n
}

func (p *period) undo(time.Time) { p.n-- }

func (p *period) used(now time.Time) int64 {
	if now.Sub(p.since) >= p.rule.Per {
		return 0
	}
	return p.n
}

// notAfter keeps a clock that was set back from making a wait longer than its rule says.
func notAfter(t, now time.Time) time.Time {
	if t.After(now) {
		return now
	}
	return t
}
