package site

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/filing"
	"motcua/node/internal/quota"
	"motcua/node/internal/ui"
	"motcua/node/people"
	"motcua/node/premises"
	"motcua/node/session"
	"motcua/node/text"
)

// Admins know who is the office's admin.
type Admins interface {
	IsAdmin(directory.Account) bool
}

// Auth finds out who asks, and lets them through to a handler or sends them to sign in.
type Auth struct {
	Accounts *people.Accounts
	Guests   *filing.Guests
	Line     Line
	Quota    *quota.Quota
	rights   Admins
	roles    func(a directory.Account) (out []directory.Role)
	sessions *people.Sessions
	signIns  *people.SignIns
	Signer   Signer

	agents Slot[*premises.Citizen]
}

// SignedOut takes the session away and goes on: at the desk to its door, in the portal to a page.
func (c *Request) SignedOut(path, done string) error {
	c.SetCookie("", -time.Second)
	if c.Site == ui.Desk {
		path = "/desk/sign-in"
	}
	return c.RedirectDone(path, done)
}

// A member of staff is let in step by step: with the password, a session begins; what else is asked is decided anew at
// each request, so that a session of before opens no more than one of now.

// Stage is what somebody must do before anything else.
type Stage uint8

const (
	StageNone     Stage = iota
	StageFactor         // show the second factor
	StagePassword       // choose a password of their own
	StageEnrol          // add a second factor
)

// Stage asks first for what can be shown here. What only the directory can change waits while it is out of reach: the
// counter never stops for want of a line.
func (gt *Auth) Stage(c *Request, a directory.Account) Stage {
	switch {
	case a.Kind == directory.Staff && a.SecondFactor() && c.Session.Factor == 0:
		return StageFactor
	case !gt.Line.Line() || !gt.Line.DirectoryInReach():
		return StageNone
	case a.MustChange:
		return StagePassword
	case a.Kind == directory.Staff && gt.Accounts.MustAddFactor(a):
		return StageEnrol
	}
	return StageNone
}

// SendToStage goes to where somebody must do something first.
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

// RequireRecent tells whether somebody has shown within a time that it is they; otherwise it sends them to show it,
// and they come back to this address. A form that was opened in time is taken for a while.
func (c *Request) RequireRecent(a directory.Account, within time.Duration) (sent bool, err error) {
	if c.R.Method != http.MethodGet {
		within += people.FormGrace
	}
	door := "/desk/confirm"
	ok := c.Session.Proven(within, c.Now())
	if !a.SecondFactor() {
		door = "/desk/sign-in"
		ok = c.Now().Sub(time.Unix(c.Session.Issued, 0)) < within
	}
	if ok {
		return false, nil
	}
	return true, c.SendToSignIn(door)
}

// Reauthenticated is for changes of an account, which ask again who it is after a while.
func Reauthenticated(h func(*Request, directory.Account) error) func(*Request, directory.Account) error {
	return func(c *Request, a directory.Account) error {
		if sent, err := c.RequireRecent(a, people.AccountFresh); sent {
			return err
		}
		return h(c, a)
	}
}

// CitizenCookie holds a session that is valid at every node; a desk's cookie names its office, so that several desks
// of a demonstration on one host do not sign each other out.
const CitizenCookie = "motcua-citizen"

func (c *Request) cookieName() string {
	if c.Site == ui.Desk {
		return "motcua-desk-" + string(c.Here)
	}
	return CitizenCookie
}

// Session returns the session of this door, false for none that is well signed; holds tells whether it is over. A
// citizen's may be signed by any office. A desk takes its own alone, so that no other office can speak in the name of
// its officers.
func (gt *Auth) Session(c *Request) (session.Session, bool) {
	k, err := c.R.Cookie(c.cookieName())
	if err != nil {
		return session.Session{}, false
	}
	s, err := gt.Signer.Session(k.Value)
	if errors.Is(err, session.ErrExpired) && s.Account != "" {
		err = nil // use may have prolonged it
	}
	staff := c.Site == ui.Desk
	if err != nil || (s.Kind == directory.Staff) != staff || staff && s.Office != c.Here {
		return session.Session{}, false
	}
	return s, true
}

// Current returns the account of a session as it stands, and whether the session still opens it.
func (gt *Auth) Current(ctx context.Context, s session.Session) (directory.Account, bool) {
	if gt.Line.Line() && gt.Line.DirectoryInReach() && !gt.signIns.Over(gt.sessions.Account(s), s) {
		gt.sessions.Refresh(ctx, s.Account)
	}
	a := gt.sessions.Account(s)
	return a, !gt.signIns.Over(a, s)
}

// Prolong is current for a request of the session's own browser, which prolongs it.
func (gt *Auth) Prolong(c *Request, s session.Session) (directory.Account, bool) {
	a, ok := gt.Current(c.R.Context(), s)
	if !ok {
		return a, false
	}
	longer, err := gt.sessions.Prolong(c.R.Context(), s, c.Origin())
	if err != nil {
		c.Log.Warn("session not prolonged", "err", err)
	}
	if k, err := c.R.Cookie(c.cookieName()); longer && err == nil {
		c.SetSession(k.Value, s)
	}
	return a, true
}

// Origin is where a session is used, for its owner's list.
func (c *Request) Origin() people.Origin {
	return people.Origin{Agent: BrowserName(c.R.UserAgent()), Place: c.Address()}
}

// SignedIn is the citizen who is signed in. The account is this node's copy where it has one, else what the session
// says.
func (gt *Auth) SignedIn(c *Request) (premises.Citizen, bool) {
	s, ok := gt.Session(c)
	if !ok {
		return premises.Citizen{}, false
	}
	_, _ = gt.Accounts.Account(c.R.Context(), s.Account) // fetches a copy, if there is none and the line allows
	a, ok := gt.Prolong(c, s)
	if !ok {
		return premises.Citizen{}, false
	}
	c.admit(a, s)
	return premises.Citizen{Account: a, SignedInAt: s.Office}, true
}

// Greet fills in the name of who is signed in, for pages that anyone may see.
func (gt *Auth) Greet(c *Request) {
	if who, ok := gt.Guest(c); ok {
		c.User, c.guest = who.Name, true
	} else if s, ok := gt.Session(c); ok {
		if a, ok := gt.Prolong(c, s); ok {
			c.User = a.Name
		}
	}
}

// Citizen asks who it is before a handler that must know.
func (gt *Auth) Citizen(h func(*Request, premises.Citizen) error) Handler {
	return func(c *Request) error {
		who, ok := gt.SignedIn(c)
		if !ok {
			return c.SendToSignIn("/sign-in")
		}
		if s := gt.Stage(c, who.Account); s != StageNone {
			return c.SendToStage(s)
		}
		defer ChargeQuota(c, gt.Quota, who.Account)()
		if err := gt.agents.Fill(c, &who); err != nil {
			return err
		}
		return h(c, who)
	}
}

// Self lets in a citizen to his own account: whatever he must do first, or where nothing is.
func (gt *Auth) Self(at Stage, h func(*Request, directory.Account) error) Handler {
	return func(c *Request) error {
		who, ok := gt.SignedIn(c)
		if !ok {
			return c.SendToSignIn("/sign-in")
		}
		if s := gt.Stage(c, who.Account); s != StageNone && s != at {
			return c.SendToStage(s)
		}
		return h(c, who.Account)
	}
}

// officer lets in staff with a role in this office today who have nothing to do first.
func (gt *Auth) officer(h func(*Request, directory.Account) error) Handler {
	return gt.Staff(StageNone, h)
}

// Staff is self for staff with a role in this office today.
func (gt *Auth) Staff(at Stage, h func(*Request, directory.Account) error) Handler {
	return func(c *Request) error {
		s, ok := gt.Session(c)
		if !ok {
			return c.SendToSignIn("/desk/sign-in")
		}
		a, ok := gt.Prolong(c, s)
		c.Steward, c.stewardOnly = ok && len(a.StewardRoles(c.Here, c.Date())) > 0, ok && len(gt.roles(a)) == 0
		if !ok || c.stewardOnly && !c.Steward {
			return c.SendToSignIn("/desk/sign-in")
		}
		c.admit(a, s)
		if s := gt.Stage(c, a); s != StageNone && s != at {
			return c.SendToStage(s)
		}
		if c.stewardOnly && !openToStewards(c) {
			return c.Redirect(ProvincePath)
		}
		if at == StageNone && needsTime(c) {
			return c.SendToSignIn(ClockPath)
		}
		c.Admin, c.AtWork = gt.rights.IsAdmin(a), at == StageNone && !c.stewardOnly
		c.head = slices.Contains(gt.roles(a), directory.Signatory)
		c.noCounter = !slices.Contains(gt.roles(a), directory.DeskOfficer)
		return h(c, a)
	}
}

// admit notes who is signed in. A form that they send takes the place of the one that was kept of its page.
func (c *Request) admit(a directory.Account, s session.Session) {
	c.User, c.Session = a.Name, s
	if c.R.Method == http.MethodPost {
		c.Unsent.Forms.Drop(c.Unsent.Stamps.Owner(s.Account), c.Unsent.pageOf(c))
	}
}

// SendToSignIn sends to a sign-in page, which comes back here. After a POST it comes back to the form, which is kept.
func (c *Request) SendToSignIn(door string) error {
	next := c.R.URL.RequestURI()
	if c.R.Method == http.MethodPost {
		next = strings.TrimSuffix(c.Base()+c.Unsent.pageOf(c)+"?"+c.R.URL.RawQuery, "?")
	}
	return c.RedirectDone(door+"?next="+url.QueryEscape(next), c.Unsent.keep(c))
}

// SetSession gives the browser the token of a session that is used at this moment.
func (c *Request) SetSession(token string, s session.Session) {
	now := c.Now()
	c.SetCookie(token, s.UsedAt(now).Sub(now))
}

func (c *Request) SetCookie(token string, life time.Duration) {
	http.SetCookie(c.W, &http.Cookie{
		Name: c.cookieName(), Value: token, Path: "/", MaxAge: int(life / time.Second), HttpOnly: true,
		SameSite: http.SameSiteLaxMode, Secure: c.R.TLS != nil,
	})
}

// agents are browsers by a word in what they say of themselves, the more particular first.
var agents = [][2]string{
	{"Edg/", "Edge"}, {"OPR/", "Opera"}, {"coc_coc_browser", "Cốc Cốc"}, {"Firefox/", "Firefox"},
	{"Chrome/", "Chrome"}, {"Safari/", "Safari"},
}

// systems are those that browsers run on.
var systems = [][2]string{
	{"Android", "Android"}, {"iPhone", "iPhone"}, {"iPad", "iPad"}, {"Windows", "Windows"}, {"Mac OS X", "macOS"},
	{"Linux", "Linux"},
}

// BrowserName names a browser in a word or two.
func BrowserName(says string) string {
	find := func(in [][2]string) string {
		for _, x := range in {
			if strings.Contains(says, x[0]) {
				return x[1]
			}
		}
		return ""
	}
	return text.Address(find(agents), find(systems))
}

const ProvincePath = "/desk/province"

// openToStewards tells whether a page of the desk is for somebody without a role in the office.
func openToStewards(c *Request) bool {
	open := []string{ProvincePath, "/desk/account", "/desk/confirm", ClockPath}
	return slices.ContainsFunc(open, func(at string) bool { return strings.HasPrefix(PathOf(c), at) })
}
