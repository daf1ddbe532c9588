package server

import (
	"time"

	"motcua/directory"
	"motcua/replication/ratelimit"
)

// The pace of a node: far above what a busy office needs, far below what copying the accounts of a province takes.
var (
	asking   = &ratelimit.Rate{Burst: 500, Every: time.Second / 50} // requests of an office
	signing  = &ratelimit.Rate{Burst: 300, Every: time.Second / 2}  // people who sign in at an office: two questions each
	reading  = &ratelimit.Rate{Burst: 300, Every: time.Second}      // accounts that an office reads without a password
	finding  = &ratelimit.Rate{Burst: 300, Every: 10 * time.Second} // accounts that it looks for by a number
	moving   = &ratelimit.Rate{Burst: 5, Every: time.Minute}        // new addresses of an office: each makes an edition
	changing = &ratelimit.Rate{Burst: 120, Every: time.Second}      // changes of accounts that an office asks for
	resets   = &ratelimit.Rate{Burst: 10, Every: 6 * time.Minute}   // reset codes tried for a login from one device
	scanning = &ratelimit.Rate{Burst: 500, Every: 10 * time.Second} // pages of an office's own tracks
	tracing  = &ratelimit.Rate{Burst: 500, Every: time.Second / 5}  // lines in the log about an office's dossiers
	showing  = &ratelimit.Rate{Burst: 2, Every: 5 * time.Minute}    // editions from before a recovery
	tryCode  = &ratelimit.Rate{Burst: 40, Every: 3 * time.Minute}   // wrong numbers of an office for a code
)

// limits bounds what nodes and guessers may take. It is kept in memory, by each server for itself.
type limits struct {
	now       func() time.Time
	asking    *ratelimit.Rate
	offices   ratelimit.Limiter
	tries     ratelimit.Limiter // by names that strangers choose
	guesses   *guesses
	strangers ratelimit.Limiter // whom each office has read today
}

// pace is the rate of an office's requests when it may make so many a second, at the usual pace when that is 0: ten
// seconds' worth at once.
func pace(perSecond int) *ratelimit.Rate {
	if perSecond <= 0 {
		return asking
	}
	return &ratelimit.Rate{Burst: 10 * perSecond, Every: time.Second / time.Duration(perSecond)}
}

func newLimits(now func() time.Time, perSecond int) *limits {
	return &limits{now: now, asking: pace(perSecond), tries: ratelimit.Limiter{Strict: true}, guesses: newGuesses(now)}
}

// allow tells whether the office may ask once more now.
func (l *limits) allow(o directory.OfficeCode) bool { return l.take(l.asking, string(o)) }

// take counts a request of an office or a steward, if its rate allows one.
func (l *limits) take(r *ratelimit.Rate, who string) bool { return l.offices.Allow(l.now(), r.Of(who)) }
