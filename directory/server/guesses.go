package server

import (
	"hash/maphash"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/replication/ratelimit"
)

// The bounds of guessing at a login. What a device tries slows that device. What strangers try at one office slows
// strangers there, and only past a few tries counts among what strangers try everywhere: to keep the owner from
// signing in on a new device, somebody would have to guess at every office without end. Devices that the login was
// signed in to from before are counted apart, so that strangers never slow them; an office that says so of too many is
// bounded itself.
var (
	deviceDelays   = &ratelimit.Backoff{Free: 5, First: 2 * time.Second, Most: 5 * time.Minute, Ease: 6 * time.Minute}
	knownDelays    = &ratelimit.Backoff{Free: 30, First: 2 * time.Second, Most: 2 * time.Minute, Ease: 2 * time.Minute}
	strangerDelays = &ratelimit.Backoff{Free: 10, First: 4 * time.Second, Most: 5 * time.Minute, Ease: time.Hour}
	anywhereDelays = &ratelimit.Backoff{Free: 40, First: 2 * time.Second, Most: 30 * time.Second, Ease: time.Minute}
)

// ownTries is how many strangers' tries at a login an office has that count at this office alone.
const ownTries = 3

// homeFor is how long an office where a login was right counts as its own: strangers' tries elsewhere do not count
// there.
const homeFor = 30 * 24 * time.Hour

// guesses counts tries at logins, in this server's memory. It is not replicated: a try would become an entry of the
// log, and strangers could write there. What is lost with a server, or is tried at each of five, lets a guesser have a
// few dozen more.
type guesses struct {
	now func() time.Time

	mu     sync.Mutex
	counts ratelimit.Limiter
	homes  map[uint64]home // by slot
	seed   maphash.Seed
}

// home is a login that was right at an office; sum tells it from others of its slot.
type home struct {
	sum uint64
	at  time.Time
}

func newGuesses(now func() time.Time) *guesses {
	return &guesses{now: now, counts: ratelimit.Limiter{Strict: true}, homes: map[uint64]home{}, seed: maphash.MakeSeed()}
}

// tallies are those of a try. A try from a device without a name is a stranger's.
func (g *guesses) tallies(o directory.OfficeCode, login string, from client.Device, now time.Time) []ratelimit.Use {
	at := string(o) + "\n" + login
	var out []ratelimit.Use
	if from.Source != [16]byte{} {
		out = append(out, deviceDelays.Of(at+"\n"+string(from.Source[:])))
		if from.Known {
			return append(out, knownDelays.Of(at))
		}
	}
	here := strangerDelays.Of(at)
	out = append(out, here)
	if g.counts.Used(now, here) >= ownTries && !g.home(at, now) {
		out = append(out, anywhereDelays.Of(login))
	}
	return out
}

func (g *guesses) home(at string, now time.Time) bool {
	sum := maphash.String(g.seed, at)
	h := g.homes[sum%ratelimit.MaxNames]
	return h.sum == sum && now.Sub(h.at) < homeFor
}

// try asks to try a password, before it is known whether it is right: tries that run side by side count. It returns
// how long to wait; 0: this one may go on.
func (g *guesses) try(o directory.OfficeCode, login string, from client.Device) (wait time.Duration) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.now()
	if wait = g.counts.Take(now, g.tallies(o, login, from, now)...); wait > 0 {
		return min(wait, time.Hour).Round(time.Second) + time.Second
	}
	return 0
}

// right says that the try was right: it does not count, and the office is the login's own.
func (g *guesses) right(o directory.OfficeCode, login string, from client.Device) {
	g.mu.Lock()
	defer g.mu.Unlock()
	now := g.now()
	g.counts.Undo(now, g.tallies(o, login, from, now)...)
	sum := maphash.String(g.seed, string(o)+"\n"+login)
	g.homes[sum%ratelimit.MaxNames] = home{sum, now}
}
