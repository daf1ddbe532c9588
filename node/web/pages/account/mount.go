// Package account is the pages of accounts and signing in: registration, passwords, second factors, the national
// identity, and the admin's pages of staff.
package account

import (
	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/account/signinlog"
	"motcua/node/account/staff"
	"motcua/node/casework/dualcontrol"
	"motcua/node/office/signout"
	"motcua/node/web/site"
)

// Feature is what later features use of accounts.
type Feature struct {
	Slots  Slots
	Codes  *CodePages
	Behalf *BehalfPages
	// AtCounter tells whether somebody may look up a person by their card.
	AtCounter func(directory.Account) bool
	// History is that of somebody's own account, in words.
	History func(*site.Request, directory.Account) ([]HistoryLine, error)
}

// Slots let later features take part in signing in and out.
type Slots struct {
	Recovered site.Slot[Recovered]       // runs when a citizen has regained the account
	SignOut   site.Slot[session.Session] // runs before a session is ended
}

// Recovered is the sign-in of a citizen who has just regained the account.
type Recovered struct {
	Account directory.Account
	Next    *string // the address at which the citizen goes on
}

// Mount mounts the ways to sign in, a user's own account, and the admin's pages for staff.
func Mount(h *site.Host) *Feature {
	o, secrets := h.Office, site.NewRepeats() // shown once, by account and form
	staff := &members{staff: &o.Staff}
	log := h.Services.SignInLog
	factors := &factorPages{
		accounts: &o.Accounts, auth: h.Auth, ceremonies: session.NewCeremonies(o.Now), limiter: h.Limiter,
		offices: h.Offices, repeats: h.Repeats, secrets: secrets, signIns: &o.SignIns, signer: h.Signer, log: log,
	}
	f := new(Feature)
	e := newEntrance(h, factors, &f.Slots)
	history := &historyPages{accounts: &o.Accounts, behalf: e.behalf.Service, members: staff}
	*f = Feature{Behalf: &e.behalf, Codes: &e.codes, AtCounter: e.cards.atDesk, History: history.all}
	f.Slots.SignOut.Add(func(c *site.Request, _ session.Session) error {
		signout.Tell(c.R.Context(), o, c.Voucher())
		return nil
	})
	own := &accountPages{
		accounts: &o.Accounts, codes: &e.codes, door: &e.door, limiter: h.Limiter, members: staff,
		sessions: h.Sessions, signIns: &o.SignIns, signer: h.Signer,
	}

	e.mountPortal(h)
	e.mountDesk(h)
	mountOwnAccount(h.Portal, "/account", h.Auth.Self, own, history)
	mountOwnAccount(h.DeskEntrance, "/desk/account", h.Auth.Staff, own, history)
	h.Portal("GET /account/login", h.Auth.Self(site.StageNone, WithPassword(own.login)))
	h.Portal("POST /account/login", h.Auth.Self(site.StageNone, own.loginDo))
	h.Portal("GET /account/pass", h.Auth.Citizen(accountPass))
	mountBehalf(h, confirmationPages{behalf: f.Behalf.Service, members: staff})
	mountResume(h, resumePages{behalf: f.Behalf, line: h.Line})
	mountLog(h, logPages{log: log, members: staff})
	mountReset(h, log)
	mountFactors(h, factors, &e.signIn)
	mountStaff(h, &staffPages{
		accounts: &o.Accounts, members: staff, offices: h.Offices, secrets: secrets,
		behalf: f.Behalf,
	})
	mountColleagues(h, f.Behalf.Service)
	return f
}

// mountOwnAccount mounts one's own account, at the portal or at the desk. Somebody who must do something first gets
// only the page for that.
func mountOwnAccount(
	add func(string, site.Handler), at string, self func(site.Stage, site.DeskHandler) site.Handler,
	own *accountPages, history *historyPages,
) {
	add("GET "+at, self(site.StageNone, own.overview))
	add("GET "+at+"/profile", self(site.StageNone, WithPassword(own.profile)))
	add("POST "+at+"/profile", self(site.StageNone, own.profileDo))
	add("GET "+at+"/password", self(site.StagePassword, WithPassword(own.password)))
	add("POST "+at+"/password", self(site.StagePassword, own.passwordDo))
	add("POST "+at+"/sign-ins", self(site.StageNone, own.endSignIns))
	add("GET "+at+"/history", self(site.StageNone, WithPassword(history.changes)))
}

func mountReset(h *site.Host, log signinlog.Log) {
	p := &resetPages{accounts: &h.Office.Accounts, auth: h.Auth, limiter: h.Limiter, log: log}
	h.Portal("GET /reset", p.reset)
	h.Portal("POST /reset", p.resetDo)
	h.DeskEntrance("GET /desk/reset", p.reset)
	h.DeskEntrance("POST /desk/reset", p.resetDo)
}

// mountChange mounts a form of the desk and its post. Both need a recent sign-in.
func mountChange(h *site.Host, path string, ask, do site.DeskHandler) {
	h.Desk("GET "+path, site.Reauthenticated(ask))
	h.Desk("POST "+path, site.Reauthenticated(do))
}

// mountFactors mounts the second factors of staff, and the page on which they tell the time.
func mountFactors(h *site.Host, p *factorPages, signIn *SignInPages) {
	const at = "/desk/account"
	person, clocks := h.Auth.Staff, clockPages{factors: p, signIn: signIn}
	h.DeskEntrance("GET /desk/confirm", person(site.StageFactor, p.confirm))
	h.DeskEntrance("POST /desk/confirm", person(site.StageFactor, p.confirmDo))
	h.DeskEntrance("GET "+site.ClockPath, person(site.StageFactor, clocks.ask))
	h.DeskEntrance("POST "+site.ClockPath, person(site.StageFactor, clocks.confirm))
	enrolling := func(pattern string, serve site.DeskHandler) {
		h.DeskEntrance(pattern, person(site.StageEnrol, site.Reauthenticated(serve)))
	}
	enrolling("GET "+at+"/factors/add", p.addFactor)
	enrolling("GET "+at+"/factors/totp", p.addTOTP)
	enrolling("POST "+at+"/factors/totp", p.addTOTPDo)
	enrolling("GET "+at+"/factors/key", p.addKey)
	enrolling("POST "+at+"/factors/key", p.addKeyDo)
	mountChange(h, at+"/factors/{factor}/remove", p.removeFactor, p.removeFactorDo)
	h.Desk("GET "+at+"/codes", p.codes)
	mountChange(h, at+"/recovery", p.recovery, p.recoveryDo)
}

// mountStaff mounts delegations, and the admin's pages of the office's staff.
func mountStaff(h *site.Host, p *staffPages) {
	mountChange(h, "/desk/account/delegate", p.delegate, p.delegateDo)
	for _, at := range []string{"/desk/account", "/desk/staff/{id}"} {
		mountChange(h, at+"/delegations/{delegation}/end", p.endDelegation, p.endDelegationDo)
	}
	h.Desk("GET /desk/staff", p.list)
	h.Menu.Attend(6, p.countBarred)
	h.Desk("GET /desk/staff/reset", p.citizenReset)
	h.Desk("POST /desk/staff/reset", site.Reauthenticated(p.citizenResetDo))
	h.Menu.Add(site.Entry{
		Group: site.MenuCounter, Rank: 75, Label: "staff.citizen_reset", Path: "/desk/staff/reset", Icon: "key",
		About: "about.citizen_reset", For: h.Office.Rights.IsAdmin,
	})
	h.Desk("GET /desk/staff/{id}", p.member)
	changes := []string{"grant", "ungrant", "delegate", "disable", "enable", "reset", "wake", "bar", "unbar"}
	for _, change := range changes {
		mountChange(h, "/desk/staff/{id}/"+change, p.memberForm, p.memberDo)
	}
}

func mountColleagues(h *site.Host, behalf *dualcontrol.Service) {
	o := h.Office
	p := &colleaguePages{
		maker: staff.Maker{Staff: &o.Staff}, made: h.Downloads, offices: h.Offices, behalf: behalf,
		last: map[directory.AccountID]lastList{}, importer: staffImporter(),
	}
	route := func(method, below string, do site.DeskHandler) {
		h.Desk(method+" "+ColleaguesPath+below, func(c *site.Request, a directory.Account) error {
			if err := o.Rights.RequireAdmin("staff", a); err != nil {
				return err
			}
			return site.Reauthenticated(do)(c, a)
		})
	}
	for _, below := range []string{"", "/workbook"} {
		route("GET", below, func(c *site.Request, a directory.Account) error { return p.showForm(c, a, nil, nil) })
	}
	route("POST", "", p.addOne)
	route("POST", "/workbook", p.addMany)
	route("POST", "/workbook/preview", p.upload)
	route("GET POST", "/workbook/preview/{id}", p.preview)
	route("GET", "/workbook/blank", p.blank)
	route("GET", "/letters", p.outcome)
	route("POST", "/letters", p.forget)
	route("GET", "/letters/pdf", p.letters)
	route("GET", "/roles", func(c *site.Request, a directory.Account) error { return p.showRoles(c, a, nil) })
	route("POST", "/roles", p.narrow)
	h.Menu.Add(site.Entry{
		Group: site.MenuOwn, Rank: 10, Label: "account.title", Path: "/desk/account", Icon: "person",
		About: "about.account",
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 10, Label: "nav.staff", Path: "/desk/staff", Icon: "people",
		About: "about.staff", For: o.Rights.IsAdmin,
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 11, Label: "colleague.title", Path: ColleaguesPath, Icon: "plus",
		About: "about.colleague", For: o.Rights.IsAdmin,
	})
}
