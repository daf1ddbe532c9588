package site

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/casework/filing"
	"motcua/node/store/env"
	"motcua/node/store/quota"
)

// Auth authenticates requests. Its middleware passes a request on to the handler, or redirects to the sign-in.
type Auth struct {
	Accounts *account.Accounts
	Guests   *filing.Guests
	Line     Line
	Quota    *quota.Quota
	rights   Admins
	roles    func(a directory.Account) (out []directory.Role)
	sessions *account.Sessions
	signIns  *account.SignIns
	Signer   Signer
	uses     *deskUses

	agents  Slot[*env.Citizen]
	detours Slot[*Detour]
}

// Detour is where a member of staff must go instead of the page that they asked for.
type Detour struct {
	Account directory.Account
	Path    string // "" lets them pass
}

// Admins tells who is the office's admin.
type Admins interface {
	IsAdmin(directory.Account) bool
}

// SignedIn is the citizen who is signed in. The account is this node's copy where it has one, else what the session
// says.
func (auth *Auth) SignedIn(c *Request) (env.Citizen, bool) {
	s, ok := auth.Session(c)
	if !ok {
		return env.Citizen{}, false
	}
	ctx := client.WithVoucher(c.R.Context(), c.Voucher())
	_, _ = auth.Accounts.Account(ctx, s.Account) // fetches a copy, if there is none and the line allows
	a, ok := auth.Prolong(c, s)
	if !ok {
		return env.Citizen{}, false
	}
	c.admit(a, s)
	a = auth.sessions.Visitor(c.R.Context(), a)
	return env.Citizen{Account: a, SignedInAt: s.Office, Local: c.isLocal()}, true
}

// Greet fills in the name of who is signed in, for pages that anyone may see. It reports whether somebody is.
func (auth *Auth) Greet(c *Request) bool {
	if who, ok := auth.Guest(c); ok {
		c.User, c.guest = guestName(c, who), true
		return true
	}

	s, ok := auth.Session(c)
	if !ok {
		return false
	}
	a, ok := auth.Prolong(c, s)
	if ok {
		c.User = cmp.Or(a.Name, s.Name, c.Lang.T("account.title")) // see client.Known
	}
	return ok
}

// Citizen is middleware that requires a signed-in citizen who has no [Stage] to pass. The handler gets the citizen,
// or the person for whom they act.
func (auth *Auth) Citizen(h CitizenHandler) Handler {
	return func(c *Request) error {
		who, ok := auth.SignedIn(c)
		if !ok {
			return c.SendToSignIn("/sign-in")
		}
		if s := auth.Stage(c, who.Account); s != StageNone {
			return c.SendToStage(s)
		}
		defer ChargeQuota(c, auth.Quota, who.Account)()
		if err := auth.agents.Fill(c, &who); err != nil {
			return err
		}
		return h(c, who)
	}
}

// Self is middleware for a citizen's own account. It lets in a citizen who is at the given stage, or at none.
func (auth *Auth) Self(at Stage, h DeskHandler) Handler {
	return func(c *Request) error {
		who, ok := auth.SignedIn(c)
		if !ok {
			return c.SendToSignIn("/sign-in")
		}
		if s := auth.Stage(c, who.Account); s != StageNone && s != at {
			return c.SendToStage(s)
		}
		c.lacksVoucher = auth.lacksOwnVoucher(c)
		return h(c, who.Account)
	}
}

// Staff is middleware that requires staff who are at the given stage, or at none. They need a role in this office
// today; a role of the province opens only the province's pages and their own account.
func (auth *Auth) Staff(at Stage, h DeskHandler) Handler {
	return func(c *Request) error {
		s, ok := auth.Session(c)
		if !ok {
			return c.SendToSignIn("/desk/sign-in")
		}
		if auth.Locked(c, s) {
			return c.SendToSignIn(UnlockPath)
		}
		defer auth.noteUse(c, s, c.Now())

		a, ok := auth.Prolong(c, s)
		c.Steward, c.stewardOnly = ok && len(a.StewardRoles(c.Here, c.Date())) > 0, ok && len(auth.roles(a)) == 0
		if !ok || c.stewardOnly && !c.Steward {
			return c.SendToSignIn("/desk/sign-in")
		}
		c.admit(a, s)
		stage := auth.Stage(c, a)
		if err := auth.applyPolicy(c, a, stage); err != nil {
			return err
		}
		if stage != StageNone && stage != at {
			return c.SendToStage(stage)
		}
		if c.stewardOnly && !openToStewards(c) {
			return c.Redirect(ProvincePath)
		}
		if at == StageNone && needsTime(c) {
			return c.SendToSignIn(ClockPath)
		}
		if at == StageNone {
			if sent, err := auth.sendOnDetour(c, a); sent || err != nil {
				return err
			}
		}
		c.Admin, c.AtWork = auth.rights.IsAdmin(a), at == StageNone && !c.stewardOnly
		if stage == StageNone {
			c.staff = &a
			c.unvouched = auth.lacksOfficersVoucher(c)
			c.idle = auth.idleLock(c, a)
		}
		defer c.Pool.Attend()()
		defer c.logView()
		return h(c, a)
	}
}

func (auth *Auth) sendOnDetour(c *Request, a directory.Account) (sent bool, _ error) {
	d := Detour{Account: a}
	if err := auth.detours.Fill(c, &d); err != nil || d.Path == "" {
		return false, err
	}
	return true, c.RedirectDone(d.Path, c.Unsent.keep(c))
}

// admit records who is signed in. A form that they send replaces the unsent form of the same page.
func (c *Request) admit(a directory.Account, s session.Session) {
	c.User, c.Session = a.Name, s
	c.UseVoucher(c.Voucher())
	if c.R.Method == http.MethodPost {
		c.Unsent.Forms.Drop(c.Unsent.Stamps.Owner(s.Account), c.Unsent.pageOf(c))
	}
}

// SendToSignIn sends to a sign-in page, which comes back here. After a POST it comes back to the form, which is kept.
func (c *Request) SendToSignIn(signIn string) error {
	c.NotDone()
	next := c.R.URL.RequestURI()
	if c.R.Method == http.MethodPost {
		next = strings.TrimSuffix(c.Base()+c.Unsent.pageOf(c)+"?"+c.R.URL.RawQuery, "?")
	}
	return c.RedirectDone(signIn+"?next="+url.QueryEscape(next), c.Unsent.keep(c))
}

// ProvincePath is the path of the console, where the province's stewards work.
const ProvincePath = "/desk/province"

// openToStewards tells whether a page of the desk is for somebody without a role in the office.
func openToStewards(c *Request) bool {
	open := []string{ProvincePath, "/desk/account", "/desk/confirm", morePath, settingsPath, ClockPath}
	return slices.ContainsFunc(open, func(at string) bool { return strings.HasPrefix(PathOf(c), at) })
}
