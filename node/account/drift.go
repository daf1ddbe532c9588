package account

import (
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/account/session"
)

// drifts remembers how far the authenticators of staff are from this node's clock, until the node stops.
type drifts struct {
	mu  sync.Mutex
	all *map[string]drift // by account and factor; a pointer, so that SignIns stays comparable as released
}

type drift struct {
	ahead  time.Duration // the phone, when a code of it was last recognised
	step   int64         // of that code
	misses int           // wrong codes since the last right one
}

// driftedTries is how many codes in a row are looked for in all of session.MaxDrift. So a guesser gains little from
// that span, however long they go on.
const driftedTries = 3

// check tells whether a code is right, and for which step. Where the node's time is not exact, a code that is some
// minutes off is right too. Otherwise, and after some misses, such a code is refused and the next one is right.
func (d *drifts) check(
	account directory.AccountID, f directory.Factor, code string, last int64, now time.Time, exact bool,
) (step int64, ok bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	key := string(account) + "/" + f.ID
	if d.all == nil {
		d.all = &map[string]drift{}
	}
	known := (*d.all)[key]
	step, near := session.CheckDriftedCode(f.Secret, code, last, now)
	_, onTime := session.CheckCode(f.Secret, code, last, now)
	_, asBefore := session.CheckCode(f.Secret, code, max(last, known.step), now.Add(known.ahead))
	ok = near && (onTime || asBefore || !exact && known.misses < driftedTries)
	if known.misses++; ok {
		known.misses = 0
	}
	if near {
		known.ahead, known.step = session.Drift(step, now), step
	}
	(*d.all)[key] = known
	return step, ok
}
