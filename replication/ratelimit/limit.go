// Package ratelimit implements rate limits. Every limit on requests, guesses and messages is a [Rule], and a [Limiter]
// counts its uses by name:
//
//	var signIns = &ratelimit.Rate{Burst: 300, Every: time.Second}
//
//	if !limiter.Allow(now, signIns.Of(office)) { … }
//
// Count a guess before checking it, and undo it if it was right: then many guesses at once do not count as one.
//
// Counts are kept in bounded memory, and are lost when the program stops. Nothing here sleeps or reads the clock. To
// pace a single stream, use golang.org/x/time/rate itself.
package ratelimit

import (
	"cmp"
	"hash/maphash"
	"slices"
	"sync"
	"time"
)

// MaxNames is how many names a limiter remembers for each rule. They take at most 3 MB, however long they are.
const MaxNames = 1 << 14

// Use is a rule for one name. Rules are told apart by their address, not by their numbers.
type Use struct {
	rule Rule
	name string
}

// Limiter counts uses. Its zero value is ready. It is safe for concurrent use.
//
// When a rule has MaxNames, those with the fewest uses are forgotten. A flood of made-up names may thus end a wait
// early, but keeps nobody out.
type Limiter struct {
	// Strict forgets nothing. Names share MaxNames counts, by a hash that nobody outside can foresee: a name may be
	// allowed less than its rule says, and never more.
	Strict bool

	mu     sync.Mutex
	seed   maphash.Seed
	counts map[key]count
	names  map[Rule]int
}

type key struct {
	rule Rule
	name uint64
}

// Take counts all uses if each is allowed, and returns 0. Otherwise it counts none, and returns how long to wait.
func (l *Limiter) Take(now time.Time, uses ...Use) (wait time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, u := range uses {
		if c := l.counts[l.key(u)]; c != nil {
			wait = max(wait, c.wait(now))
		}
	}
	if wait == 0 {
		for _, u := range uses {
			l.count(now, u).add(now, 1)
		}
	}
	return wait
}

// Allow is Take for callers that do not say how long to wait.
func (l *Limiter) Allow(now time.Time, uses ...Use) bool { return l.Take(now, uses...) == 0 }

// Spend counts an amount against a quota, even beyond it, and tells whether some of the quota is left.
func (l *Limiter) Spend(now time.Time, q *Quota, name string, amount int64) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	c := l.count(now, q.Of(name))
	c.add(now, amount)
	return c.wait(now) == 0
}

// Undo takes back what Take has counted.
func (l *Limiter) Undo(now time.Time, uses ...Use) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, u := range uses {
		k := l.key(u)
		if c := l.counts[k]; c != nil {
			if c.undo(now); c.used(now) <= 0 {
				l.drop(k)
			}
		}
	}
}

// Reset forgets all that a name has used of a rule.
func (l *Limiter) Reset(u Use) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.drop(l.key(u))
}

// Used returns how many uses still count.
func (l *Limiter) Used(now time.Time, u Use) int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	if c := l.counts[l.key(u)]; c != nil {
		return c.used(now)
	}
	return 0
}

func (l *Limiter) key(u Use) key {
	if l.counts == nil {
		l.seed, l.counts, l.names = maphash.MakeSeed(), map[key]count{}, map[Rule]int{}
	}
	name := maphash.String(l.seed, u.name)
	if l.Strict {
		name %= MaxNames
	}
	return key{u.rule, name}
}

func (l *Limiter) count(now time.Time, u Use) count {
	k := l.key(u)
	if l.counts[k] == nil {
		if l.names[u.rule] >= MaxNames {
			l.makeRoom(now, u.rule)
		}
		l.counts[k] = u.rule.start()
		l.names[u.rule]++
	}
	return l.counts[k]
}

func (l *Limiter) drop(k key) {
	if l.counts[k] != nil {
		delete(l.counts, k)
		l.names[k.rule]--
	}
}

// makeRoom forgets the quarter of a rule's names that have used least.
func (l *Limiter) makeRoom(now time.Time, r Rule) {
	type ranked struct {
		key  key
		used int64
	}
	all := make([]ranked, 0, MaxNames)
	for k, c := range l.counts {
		if k.rule == r {
			all = append(all, ranked{k, c.used(now)})
		}
	}
	slices.SortFunc(all, func(a, b ranked) int { return cmp.Compare(a.used, b.used) })
	for _, least := range all[:len(all)/4] {
		l.drop(least.key)
	}
}
