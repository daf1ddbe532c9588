package web

import (
	"motcua/directory"
	"motcua/node/colleague"
	"motcua/node/session"
)

// accountFeature is what later features use of accounts.
type accountFeature struct {
	slots accountSlots
	codes *codePages
	// atCounter tells whether somebody may look up a person by their card.
	atCounter func(directory.Account) bool
}

// accountSlots let later features take part in signing in and out.
type accountSlots struct {
	recovered slot[recovered]
	signOut   slot[session.Session]
}

// recovered is the sign-in of a citizen who has just regained the account.
type recovered struct {
	account directory.Account
	next    *string // the address at which the citizen goes on
}

// mountAccount mounts the ways in, one's own account, and the admin's pages of staff.
func mountAccount(h *host) *accountFeature {
	o, secrets := h.office, newRepeats() // shown once, by account and form
	staff := &members{lookup: h.lookup, repeats: h.repeats, staff: &o.Staff}
	factors := &factorPages{
		accounts: &o.Accounts, ceremonies: session.NewCeremonies(o.Now), limiter: h.limiter, lookup: h.lookup,
		offices: h.Offices, repeats: h.repeats, secrets: secrets, signIns: &o.SignIns, signer: h.Signer,
	}
	f := new(accountFeature)
	e := newEntrance(h, factors, &f.slots)
	*f = accountFeature{codes: &e.codes, atCounter: e.cards.atDesk}
	own := &accountPages{
		accounts: &o.Accounts, door: &e.door, limiter: h.limiter, lookup: h.lookup, members: staff,
		sessions: h.sessions, signIns: &o.SignIns, signer: h.Signer, staff: &o.Staff,
	}
	history := &historyPages{accounts: &o.Accounts, lookup: h.lookup, members: staff, staff: &o.Staff}
	delegation := &delegatePages{lookup: h.lookup, members: staff, staff: &o.Staff}

	e.mountPortal(h)
	e.mountDesk(h)
	mountOwnAccount(h.portal, "/account", h.gate.self, own, history)
	mountOwnAccount(h.deskEntrance, "/desk/account", h.gate.person, own, history)
	h.portal("GET /account/login", h.gate.self(stageNone, withPassword(own.login)))
	h.portal("POST /account/login", h.gate.self(stageNone, own.loginDo))
	h.portal("GET /account/pass", h.gate.citizen(accountPass))
	mountReset(h)
	mountFactors(h, factors, &e.signIn)
	mountStaff(h, delegation, &staffPages{
		accounts: &o.Accounts, delegatePages: delegation, lookup: h.lookup, members: staff, offices: h.Offices,
		rights: &o.Rights, secrets: secrets, staff: &o.Staff,
	})
	mountColleagues(h)
	return f
}

// mountOwnAccount mounts one's own account, at the portal or at the desk. Somebody who must do something first gets
// only the page for that.
func mountOwnAccount(
	add func(string, handler), at string, self func(stage, func(*call, directory.Account) error) handler,
	own *accountPages, history *historyPages,
) {
	add("GET "+at, self(stageNone, own.overview))
	add("GET "+at+"/profile", self(stageNone, withPassword(own.profile)))
	add("POST "+at+"/profile", self(stageNone, own.profileDo))
	add("GET "+at+"/password", self(stagePassword, withPassword(own.password)))
	add("POST "+at+"/password", self(stagePassword, own.passwordDo))
	add("POST "+at+"/sign-ins", self(stageNone, own.endSignIns))
	add("GET "+at+"/history", self(stageNone, withPassword(history.changes)))
}

func mountReset(h *host) {
	p := &resetPages{accounts: &h.office.Accounts, gate: h.gate, limiter: h.limiter}
	h.portal("GET /reset", p.reset)
	h.portal("POST /reset", p.resetDo)
	h.deskEntrance("GET /desk/reset", p.reset)
	h.deskEntrance("POST /desk/reset", p.resetDo)
}

// mountFactors mounts the second factors of staff, and the page on which they tell the time.
func mountFactors(h *host, p *factorPages, signIn *signInPages) {
	const at = "/desk/account"
	person, clocks := h.gate.person, clockPages{factors: p, signIn: signIn}
	h.deskEntrance("GET /desk/confirm", person(stageFactor, p.confirm))
	h.deskEntrance("POST /desk/confirm", person(stageFactor, p.confirmDo))
	h.deskEntrance("GET "+clockPath, person(stageFactor, clocks.ask))
	h.deskEntrance("POST "+clockPath, person(stageFactor, clocks.confirm))
	h.deskEntrance("GET "+at+"/factors/add", person(stageEnrol, fresh(p.addFactor)))
	h.deskEntrance("GET "+at+"/factors/totp", person(stageEnrol, fresh(p.addTOTP)))
	h.deskEntrance("POST "+at+"/factors/totp", person(stageEnrol, fresh(p.addTOTPDo)))
	h.deskEntrance("GET "+at+"/factors/key", person(stageEnrol, fresh(p.addKey)))
	h.deskEntrance("POST "+at+"/factors/key", person(stageEnrol, fresh(p.addKeyDo)))
	h.desk("GET "+at+"/factors/{factor}/remove", fresh(p.removeFactor))
	h.desk("POST "+at+"/factors/{factor}/remove", fresh(p.removeFactorDo))
	h.desk("GET "+at+"/codes", p.codes)
	h.desk("GET "+at+"/recovery", fresh(p.recovery))
	h.desk("POST "+at+"/recovery", fresh(p.recoveryDo))
}

// mountStaff mounts delegations, and the admin's pages of the office's staff.
func mountStaff(h *host, delegation *delegatePages, p *staffPages) {
	h.desk("GET /desk/account/delegate", fresh(delegation.delegate))
	h.desk("POST /desk/account/delegate", fresh(delegation.delegateDo))
	for _, at := range []string{"/desk/account", "/desk/staff/{id}"} {
		h.desk("GET "+at+"/delegations/{delegation}/end", fresh(delegation.endDelegation))
		h.desk("POST "+at+"/delegations/{delegation}/end", fresh(delegation.endDelegationDo))
	}
	h.desk("GET /desk/staff", p.list)
	h.desk("GET /desk/staff/reset", p.citizenReset)
	h.desk("POST /desk/staff/reset", fresh(p.citizenResetDo))
	h.desk("GET /desk/staff/{id}", p.member)
	for _, change := range []string{"grant", "ungrant", "delegate", "disable", "enable", "reset"} {
		h.desk("GET /desk/staff/{id}/"+change, fresh(memberAct(change).with(p.memberForm)))
		h.desk("POST /desk/staff/{id}/"+change, fresh(memberAct(change).with(p.memberDo)))
	}
}

func mountColleagues(h *host) {
	o := h.office
	p := &colleaguePages{
		maker: colleague.Maker{Staff: &o.Staff}, lookup: h.lookup, made: h.made, offices: h.Offices, repeats: h.repeats,
		last: map[directory.AccountID]lastList{},
	}
	route := func(method, below string, do func(*call, directory.Account) error) {
		h.desk(method+" "+colleaguesPath+below, func(c *call, a directory.Account) error {
			if err := o.Rights.RequireAdmin("staff", a); err != nil {
				return err
			}
			return fresh(do)(c, a)
		})
	}
	for _, below := range []string{"", "/workbook"} {
		route("GET", below, func(c *call, a directory.Account) error { return p.showForm(c, a, nil, nil) })
	}
	route("POST", "", p.addOne)
	route("POST", "/workbook", p.addMany)
	route("GET", "/workbook/blank", p.blank)
	route("GET", "/letters", p.outcome)
	route("POST", "/letters", p.forget)
	route("GET", "/letters/pdf", p.letters)
	route("GET", "/roles", func(c *call, a directory.Account) error { return p.showRoles(c, a, nil) })
	route("POST", "/roles", p.narrow)
	h.menu.link(menuOffice, 60, "colleague.title", colleaguesPath, o.Rights.IsAdmin)
}
