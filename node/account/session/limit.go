package session

import (
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"net/netip"
	"sync"
	"time"

	"motcua/replication/ratelimit"
)

// The bounds of guessing. A login tried at one place is slowed soon and long, for that harms the guesser alone. All
// that one place tries, and all that every place tries of one login, are bounded loosely: the people of a counter
// share an address, and a stranger's guesses must not keep the owner of a login out. A login is not slowed where it
// was signed in before.
//
// A second factor is tried by somebody who knows the password, and six digits are few: what all places but the
// account's own try is bounded to some hundred codes a day, of which one in 300,000 is right.
var (
	pairPace  = &ratelimit.Backoff{Free: 5, First: 2 * time.Second, Most: 15 * time.Minute, Ease: 12 * time.Minute}
	placePace = &ratelimit.Backoff{Free: 50, First: 2 * time.Second, Most: time.Minute, Ease: time.Minute}
	loginPace = &ratelimit.Backoff{Free: 100, First: time.Second, Most: 30 * time.Second, Ease: time.Minute}
	codePace  = &ratelimit.Backoff{Free: 5, First: 5 * time.Second, Most: 15 * time.Minute, Ease: 12 * time.Minute}
	codesPace = &ratelimit.Backoff{Free: 20, First: 30 * time.Second, Most: 15 * time.Minute, Ease: time.Hour}
	askPace   = &ratelimit.Backoff{Free: 60, First: time.Second, Most: time.Minute, Ease: 5 * time.Second}
	writePace = &ratelimit.Backoff{Free: 4, First: time.Minute, Most: 2 * time.Hour, Ease: 2 * time.Hour}
	spendPace = &ratelimit.Backoff{Free: 200, First: 15 * time.Second, Most: 15 * time.Second, Ease: 15 * time.Second}
	joinPace  = &ratelimit.Backoff{Free: 30, First: 10 * time.Second, Most: 5 * time.Minute, Ease: 2 * time.Minute}
)

// maxTraced bounds each map of this package; homeTime is how long a place stays a login's own.
const (
	maxTraced = 10000
	homeTime  = 30 * 24 * time.Hour
)

// Limiter slows down guessing, the making of accounts, and questions that cost the directory an answer. It is safe for
// concurrent use, and forgets all when the program stops.
type Limiter struct {
	now func() time.Time

	mu       sync.Mutex
	counts   ratelimit.Limiter
	homes    map[string]time.Time // login (or account) and place that were right together, and when
	failures map[string]Failures  // by login, since it was last told
	secret   [32]byte
}

// Failures are the wrong tries of a login since its owner was last told.
type Failures struct {
	N    int
	Last time.Time
}

// NewLimiter makes a limiter on a clock.
func NewLimiter(now func() time.Time) *Limiter {
	l := &Limiter{now: now, homes: map[string]time.Time{}, failures: map[string]Failures{}}
	rand.Read(l.secret[:])
	return l
}

// Try asks to try a password of a login from an address, and is asked before the password is checked, so that tries
// made at once are counted like tries made one after the other. It returns how long to wait; 0: this try may go on,
// and counts as wrong until Right or Void says otherwise.
func (l *Limiter) Try(login, address string) (wait time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if wait = l.counts.Take(l.now(), l.counted(login, address)...); wait == 0 {
		makeRoom(l.failures, func(f Failures) bool { return l.now().Sub(f.Last) > homeTime })
		l.failures[login] = Failures{l.failures[login].N + 1, l.now()}
	}
	return wait
}

// TryReset is Try for a reset code, and VoidReset says that it was right or was not judged. Nobody guesses such a
// code, so that tries slow the place that makes them and no other: strangers do not keep out whoever has the code.
func (l *Limiter) TryReset(login, address string) (wait time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.counts.Take(l.now(), l.countedReset(login, address)...)
}

// VoidReset takes a TryReset back.
func (l *Limiter) VoidReset(login, address string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.counts.Undo(l.now(), l.countedReset(login, address)...)
}

func (l *Limiter) countedReset(login, address string) []ratelimit.Use {
	return []ratelimit.Use{pairPace.Of("reset\x00" + pair(login, address)), placePace.Of(Place(address))}
}

// Right says that the password of a try was right.
func (l *Limiter) Right(login, address string) {
	l.Void(login, address)
	l.mu.Lock()
	defer l.mu.Unlock()
	key := pair(login, address)
	l.counts.Reset(pairPace.Of(key))
	l.home(key)
}

func (l *Limiter) home(key string) {
	if _, known := l.homes[key]; !known {
		makeRoom(l.homes, func(at time.Time) bool { return l.now().Sub(at) > homeTime })
	}
	l.homes[key] = l.now()
}

// isHome tells whether the login and the place of a key were right together within homeTime.
func (l *Limiter) isHome(key string) bool {
	at, ok := l.homes[key]
	return ok && l.now().Sub(at) <= homeTime
}

// Void says that a try was not judged, as when the directory could not be asked.
func (l *Limiter) Void(login, address string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.counts.Undo(l.now(), l.counted(login, address)...)
	l.dropFailure(login)
}

// RightForSome is Right for a name that several accounts share. The try stays counted, for it was a guess at the
// others; but nobody is warned of it.
func (l *Limiter) RightForSome(name string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.dropFailure(name)
}

func (l *Limiter) dropFailure(login string) {
	if f := l.failures[login]; f.N > 1 {
		f.N--
		l.failures[login] = f
	} else {
		delete(l.failures, login)
	}
}

// Told returns the wrong tries of a login, from anywhere, since this was last asked, for its owner who has just signed
// in.
func (l *Limiter) Told(login string) Failures {
	l.mu.Lock()
	defer l.mu.Unlock()
	f := l.failures[login]
	delete(l.failures, login)
	return f
}

// Source names the place of an address for others who count tries, and tells whether the login was right there before.
// The name says nothing else, and is another one after this program has started anew.
func (l *Limiter) Source(login, address string) (source [16]byte, known bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	mac := hmac.New(sha256.New, l.secret[:])
	mac.Write([]byte(Place(address)))
	return [16]byte(mac.Sum(nil)), l.isHome(pair(login, address))
}

// TryCode is Try for the second factor of an account, RightCode and VoidCode are Right and Void.
func (l *Limiter) TryCode(account, address string) (wait time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.counts.Take(l.now(), l.countedCode(account, address)...)
}

// RightCode says that a second factor was right.
func (l *Limiter) RightCode(account, address string) {
	l.VoidCode(account, address)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.counts.Reset(codePace.Of(pair(account, address)))
	l.home(codeHome(account, address))
}

// VoidCode says that a second factor was not judged.
func (l *Limiter) VoidCode(account, address string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.counts.Undo(l.now(), l.countedCode(account, address)...)
}

func (l *Limiter) countedCode(account, address string) []ratelimit.Use {
	out := []ratelimit.Use{codePace.Of(pair(account, address))}
	if !l.isHome(codeHome(account, address)) {
		out = append(out, codesPace.Of(account))
	}
	return out
}

func codeHome(account, address string) string { return "code\x00" + pair(account, address) }

// Join asks to make an account from an address, and counts it. It returns how long to wait; 0: go on.
func (l *Limiter) Join(address string) time.Duration { return l.once(joinPace, address) }

// Ask asks to have a question of somebody unknown answered, and counts it. It returns how long to wait; 0: go on.
func (l *Limiter) Ask(address string) time.Duration { return l.once(askPace, address) }

// Write asks to send a code to somebody, and counts it. It returns how long to wait; 0: go on.
func (l *Limiter) Write(to string) time.Duration { return l.once(writePace, to) }

// Spend asks for something that the office pays for or has little of, and counts it for all visitors together. It
// returns how long to wait; 0: go on.
func (l *Limiter) Spend(what string) time.Duration { return l.once(spendPace, what) }

func (l *Limiter) once(pace *ratelimit.Backoff, address string) time.Duration {
	return l.counts.Take(l.now(), pace.Of(Place(address)))
}

func (l *Limiter) counted(login, address string) []ratelimit.Use {
	key := pair(login, address)
	out := []ratelimit.Use{pairPace.Of(key), placePace.Of(Place(address))}
	if !l.isHome(key) {
		out = append(out, loginPace.Of(login))
	}
	return out
}

func pair(login, address string) string { return login + "\x00" + Place(address) }

// Place is the address under which a visitor is counted: one of IPv4, but a whole /64 of IPv6.
func Place(address string) string {
	a, err := netip.ParseAddr(address)
	if err != nil {
		return address
	}
	if a = a.Unmap().WithZone(""); a.Is4() {
		return a.String()
	}
	p, err := a.Prefix(64)
	if err != nil {
		return address
	}
	return p.String()
}

// makeRoom drops what is stale from a full map and, when that is not enough, some of the rest: a flood of made-up
// logins never grows memory.
func makeRoom[T any](m map[string]T, stale func(T) bool) {
	if len(m) < maxTraced {
		return
	}
	for k, v := range m {
		if stale(v) {
			delete(m, k)
		}
	}
	for k := range m {
		if len(m) < maxTraced*9/10 {
			return
		}
		delete(m, k)
	}
}
