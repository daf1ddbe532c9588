package web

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
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/premises"
	"motcua/node/session"
	"motcua/node/text"
)

// admins know who is the office's admin.
type admins interface {
	IsAdmin(directory.Account) bool
}

// gate finds out who asks, and lets them through to a handler or sends them to sign in.
type gate struct {
	accounts *people.Accounts
	guests   *filing.Guests
	line     Line
	quota    *quota.Quota
	rights   admins
	roles    func(a directory.Account) (out []directory.Role)
	sessions *people.Sessions
	signIns  *people.SignIns
	signer   Signer

	agents slot[*premises.Citizen]
}

// signedOut takes the session away and goes on: at the desk to its door, in the portal to a page.
func (c *call) signedOut(path, done string) error {
	c.setCookie("", -time.Second)
	if c.door == page.Desk {
		path = "/desk/sign-in"
	}
	return c.seeDone(path, done)
}

// A member of staff is let in step by step: with the password, a session begins; what else is asked is decided anew at
// each request, so that a session of before opens no more than one of now.

// stage is what somebody must do before anything else.
type stage uint8

const (
	stageNone     stage = iota
	stageFactor         // show the second factor
	stagePassword       // choose a password of their own
	stageEnrol          // add a second factor
)

// stage asks first for what can be shown here. What only the directory can change waits while it is out of reach: the
// counter never stops for want of a line.
func (gt *gate) stage(c *call, a directory.Account) stage {
	switch {
	case a.Kind == directory.Staff && a.SecondFactor() && c.signed.Factor == 0:
		return stageFactor
	case !gt.line.Line() || !gt.line.DirectoryInReach():
		return stageNone
	case a.MustChange:
		return stagePassword
	case a.Kind == directory.Staff && gt.accounts.MustAddFactor(a):
		return stageEnrol
	}
	return stageNone
}

// lead goes to where somebody must do something first.
func (c *call) lead(s stage) error {
	switch s {
	case stageFactor:
		return c.askWho("/desk/confirm")
	case stagePassword:
		if c.door == page.Portal && c.r.Method == http.MethodGet && pathOf(c) != "/dossiers" {
			return c.askWho(c.account() + "/password")
		}
		return c.seeDone(c.account()+"/password", c.kept.keep(c))
	}
	return c.seeDone(c.account()+"/factors/add", c.kept.keep(c))
}

// sure tells whether somebody has shown within a time that it is they; otherwise it sends them to show it, and they
// come back to this address. A form that was opened in time is taken for a while.
func (c *call) sure(a directory.Account, within time.Duration) (sent bool, err error) {
	if c.r.Method != http.MethodGet {
		within += people.FormGrace
	}
	door := "/desk/confirm"
	ok := c.signed.Proven(within, c.now())
	if !a.SecondFactor() {
		door = "/desk/sign-in"
		ok = c.now().Sub(time.Unix(c.signed.Issued, 0)) < within
	}
	if ok {
		return false, nil
	}
	return true, c.askWho(door)
}

// fresh is for changes of an account, which ask again who it is after a while.
func fresh(h func(*call, directory.Account) error) func(*call, directory.Account) error {
	return func(c *call, a directory.Account) error {
		if sent, err := c.sure(a, people.AccountFresh); sent {
			return err
		}
		return h(c, a)
	}
}

// citizenCookie holds a session that is valid at every node; a desk's cookie names its office, so that several desks
// of a demonstration on one host do not sign each other out.
const citizenCookie = "motcua-citizen"

func (c *call) cookieName() string {
	if c.door == page.Desk {
		return "motcua-desk-" + string(c.here)
	}
	return citizenCookie
}

// session returns the session of this door, false for none that is well signed; holds tells whether it is over. A
// citizen's may be signed by any office. A desk takes its own alone, so that no other office can speak in the name of
// its officers.
func (gt *gate) session(c *call) (session.Session, bool) {
	k, err := c.r.Cookie(c.cookieName())
	if err != nil {
		return session.Session{}, false
	}
	s, err := gt.signer.Session(k.Value)
	if errors.Is(err, session.ErrExpired) && s.Account != "" {
		err = nil // use may have prolonged it
	}
	staff := c.door == page.Desk
	if err != nil || (s.Kind == directory.Staff) != staff || staff && s.Office != c.here {
		return session.Session{}, false
	}
	return s, true
}

// current returns the account of a session as it stands, and whether the session still opens it.
func (gt *gate) current(ctx context.Context, s session.Session) (directory.Account, bool) {
	if gt.line.Line() && gt.line.DirectoryInReach() && !gt.signIns.Over(gt.sessions.Account(s), s) {
		gt.sessions.Refresh(ctx, s.Account)
	}
	a := gt.sessions.Account(s)
	return a, !gt.signIns.Over(a, s)
}

// holds is current for a request of the session's own browser, which prolongs it.
func (gt *gate) holds(c *call, s session.Session) (directory.Account, bool) {
	a, ok := gt.current(c.r.Context(), s)
	if !ok {
		return a, false
	}
	longer, err := gt.sessions.Prolong(c.r.Context(), s, c.origin())
	if err != nil {
		c.log.Warn("session not prolonged", "err", err)
	}
	if k, err := c.r.Cookie(c.cookieName()); longer && err == nil {
		c.setSession(k.Value, s)
	}
	return a, true
}

// origin is where a session is used, for its owner's list.
func (c *call) origin() people.Origin {
	return people.Origin{Agent: agent(c.r.UserAgent()), Place: c.address()}
}

// who is the citizen who is signed in. The account is this node's copy where it has one, else what the session says.
func (gt *gate) who(c *call) (premises.Citizen, bool) {
	s, ok := gt.session(c)
	if !ok {
		return premises.Citizen{}, false
	}
	_, _ = gt.accounts.Account(c.r.Context(), s.Account) // fetches a copy, if there is none and the line allows
	a, ok := gt.holds(c, s)
	if !ok {
		return premises.Citizen{}, false
	}
	c.admit(a, s)
	return premises.Citizen{Account: a, SignedInAt: s.Office}, true
}

// greet fills in the name of who is signed in, for pages that anyone may see.
func (gt *gate) greet(c *call) {
	if who, ok := gt.guest(c); ok {
		c.user, c.guest = who.Name, true
	} else if s, ok := gt.session(c); ok {
		if a, ok := gt.holds(c, s); ok {
			c.user = a.Name
		}
	}
}

// citizen asks who it is before a handler that must know.
func (gt *gate) citizen(h func(*call, premises.Citizen) error) handler {
	return func(c *call) error {
		who, ok := gt.who(c)
		if !ok {
			return c.askWho("/sign-in")
		}
		if s := gt.stage(c, who.Account); s != stageNone {
			return c.lead(s)
		}
		defer chargeQuota(c, gt.quota, who.Account)()
		if err := gt.agents.fill(c, &who); err != nil {
			return err
		}
		return h(c, who)
	}
}

// self lets in a citizen to his own account: whatever he must do first, or where nothing is.
func (gt *gate) self(at stage, h func(*call, directory.Account) error) handler {
	return func(c *call) error {
		who, ok := gt.who(c)
		if !ok {
			return c.askWho("/sign-in")
		}
		if s := gt.stage(c, who.Account); s != stageNone && s != at {
			return c.lead(s)
		}
		return h(c, who.Account)
	}
}

// officer lets in staff with a role in this office today who have nothing to do first.
func (gt *gate) officer(h func(*call, directory.Account) error) handler {
	return gt.person(stageNone, h)
}

// person is self for staff with a role in this office today.
func (gt *gate) person(at stage, h func(*call, directory.Account) error) handler {
	return func(c *call) error {
		s, ok := gt.session(c)
		if !ok {
			return c.askWho("/desk/sign-in")
		}
		a, ok := gt.holds(c, s)
		c.steward, c.stewardOnly = ok && len(a.StewardRoles(c.here, c.date())) > 0, ok && len(gt.roles(a)) == 0
		if !ok || c.stewardOnly && !c.steward {
			return c.askWho("/desk/sign-in")
		}
		c.admit(a, s)
		if s := gt.stage(c, a); s != stageNone && s != at {
			return c.lead(s)
		}
		if c.stewardOnly && !openToStewards(c) {
			return c.see(provincePath)
		}
		if at == stageNone && needsTime(c) {
			return c.askWho(clockPath)
		}
		c.admin, c.atWork = gt.rights.IsAdmin(a), at == stageNone && !c.stewardOnly
		c.head = slices.Contains(gt.roles(a), directory.Signatory)
		c.noCounter = !slices.Contains(gt.roles(a), directory.DeskOfficer)
		return h(c, a)
	}
}

// admit notes who is signed in. A form that they send takes the place of the one that was kept of its page.
func (c *call) admit(a directory.Account, s session.Session) {
	c.user, c.signed = a.Name, s
	if c.r.Method == http.MethodPost {
		c.kept.forms.Drop(c.kept.stamps.Owner(s.Account), c.kept.pageOf(c))
	}
}

// askWho sends to a sign-in page, which comes back here. After a POST it comes back to the form, which is kept.
func (c *call) askWho(door string) error {
	next := c.r.URL.RequestURI()
	if c.r.Method == http.MethodPost {
		next = strings.TrimSuffix(c.base()+c.kept.pageOf(c)+"?"+c.r.URL.RawQuery, "?")
	}
	return c.seeDone(door+"?next="+url.QueryEscape(next), c.kept.keep(c))
}

// setSession gives the browser the token of a session that is used at this moment.
func (c *call) setSession(token string, s session.Session) {
	now := c.now()
	c.setCookie(token, s.UsedAt(now).Sub(now))
}

func (c *call) setCookie(token string, life time.Duration) {
	http.SetCookie(c.w, &http.Cookie{
		Name: c.cookieName(), Value: token, Path: "/", MaxAge: int(life / time.Second), HttpOnly: true,
		SameSite: http.SameSiteLaxMode, Secure: c.r.TLS != nil,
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

// agent names a browser in a word or two.
func agent(says string) string {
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
