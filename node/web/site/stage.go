package site

import (
	"net/http"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/web/ui"
)

// Stage is a step that a signed-in user must take before anything else. The password begins a session. The stage is
// worked out again for each request, so an older session opens no more than a fresh one.
type Stage uint8

// The stages, in the order in which they are asked for.
const (
	StageNone     Stage = iota
	StageFactor         // show the second factor
	StagePassword       // choose a password of their own
	StageEnrol          // add a second factor
)

// Stage returns the step that an account must take next. Steps that need the directory are skipped while it is out of
// reach, so that the counter keeps working offline.
func (auth *Auth) Stage(c *Request, a directory.Account) Stage {
	switch {
	case a.Kind == directory.Staff && a.SecondFactor() && c.Session.Factor == 0:
		return StageFactor
	case !auth.online():
		return StageNone
	case a.MustChange, auth.Accounts.PasswordDue(a) != nil:
		return StagePassword
	case a.Kind == directory.Staff && auth.Accounts.MustAddFactor(a), auth.NeedsFactorHere(c, a):
		return StageEnrol
	}
	return StageNone
}

// SendToStage redirects to the page of a stage.
func (c *Request) SendToStage(s Stage) error {
	switch s {
	case StageFactor:
		return c.SendToSignIn("/desk/confirm")
	case StagePassword:
		if c.Site == ui.Portal && c.R.Method == http.MethodGet && PathOf(c) != "/dossiers" {
			return c.SendToSignIn(c.AccountPath() + "/password")
		}
		return c.RedirectDone(c.AccountPath()+"/password", c.Unsent.keep(c))
	}
	return c.RedirectDone(c.AccountPath()+"/factors/add", c.Unsent.keep(c))
}

// RequireRecent checks that the user has authenticated within a time. If not, it redirects to a page that asks again
// and then comes back here, and sent is true. A form that was opened in time gets a grace period.
func (c *Request) RequireRecent(a directory.Account, within time.Duration) (sent bool, err error) {
	if c.R.Method != http.MethodGet {
		within += account.FormGrace
	}
	signIn := "/desk/confirm"
	ok := c.Session.Proven(within, c.Now())
	if !a.SecondFactor() {
		signIn = "/desk/sign-in"
		ok = c.Now().Sub(time.Unix(c.Session.Issued, 0)) < within
	}
	if ok {
		return false, nil
	}
	return true, c.SendToSignIn(signIn)
}

// Reauthenticated is middleware for changes to an account. It requires a recent authentication.
func Reauthenticated(h DeskHandler) DeskHandler {
	return func(c *Request, a directory.Account) error {
		if sent, err := c.RequireRecent(a, account.AccountFresh); sent {
			return err
		}
		return h(c, a)
	}
}
