package site

import (
	"maps"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/securitylog"
	"motcua/node/account/session"
	"motcua/node/web/ui"
)

// UnlockPath is the page that asks for the password of a locked desk.
const UnlockPath = "/desk/unlock"

// backgroundHeader marks the requests that a page's script sends by itself.
const backgroundHeader = "Motcua-Background"

// deskUses knows when each session of the desk was last used. It is in memory, so that use costs no write. After a
// restart a session counts from its sign-in: it may lock early, but never late.
type deskUses struct {
	mu   sync.Mutex
	last map[[8]byte]deskUse // by the session's nonce
}

type deskUse struct {
	at     time.Time
	locked bool // it stays so, whatever the clock says later
}

// left returns the time until a session locks, and whether this call has locked it.
func (d *deskUses) left(s session.Session, idle time.Duration, now time.Time) (_ time.Duration, locks bool) {
	d.mu.Lock()
	defer d.mu.Unlock()

	use, known := d.last[s.Nonce]
	if !known {
		use.at = time.Unix(s.Issued, 0)
	}
	if left := idle - now.Sub(use.at).Abs(); left > 0 && !use.locked {
		return left, false
	}
	d.last[s.Nonce] = deskUse{at: now, locked: true}
	return 0, !use.locked
}

func (d *deskUses) note(s session.Session, at time.Time, unlocks bool) {
	d.mu.Lock()
	defer d.mu.Unlock()

	use, known := d.last[s.Nonce]
	if !known {
		maps.DeleteFunc(d.last, func(_ [8]byte, old deskUse) bool { return at.Sub(old.at) > session.StaffLife })
	}
	if unlocks || !use.locked && at.After(use.at) {
		d.last[s.Nonce] = deskUse{at: at}
	}
}

// UntilLock returns for how long a session may stay unused. It is zero for a locked desk. It asks nobody.
func (auth *Auth) UntilLock(c *Request, s session.Session) time.Duration {
	idle := auth.Accounts.IdleTime(auth.sessions.Account(s))
	left, locks := auth.uses.left(s, idle, c.Now())
	if locks {
		securitylog.Write(c.R.Context(), c.Log, "lock", securitylog.OK, s.Account)
	}
	return left
}

// Locked reports whether a session has not ended, but needs the password before it opens the desk again.
func (auth *Auth) Locked(c *Request, s session.Session) bool {
	return c.Site == ui.Desk && auth.UntilLock(c, s) == 0 && !auth.hasEnded(s)
}

// ResetIdle starts the idle time of a session again. It also unlocks it.
func (auth *Auth) ResetIdle(c *Request, s session.Session) { auth.uses.note(s, c.Now(), true) }

// noteUse counts an answered request as use, unless a script has sent it by itself or its page reloads by itself.
func (auth *Auth) noteUse(c *Request, s session.Session, begun time.Time) {
	if c.R.Header.Get(backgroundHeader) == "" && c.W.Header().Get("Refresh") == "" {
		auth.uses.note(s, begun, false)
	}
}

// idleLock is what a page needs to cover itself.
func (auth *Auth) idleLock(c *Request, a directory.Account) *ui.IdleLock {
	idle := auth.Accounts.IdleTime(a)
	return &ui.IdleLock{
		Script: ui.ScriptNamed("idle").Path, Seconds: int(idle.Seconds()), Owner: string(c.Unsent.Stamps.Owner(a.ID)),
	}
}
