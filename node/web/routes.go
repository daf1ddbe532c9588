package web

import (
	"net/http"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/page"
	"motcua/node/text"
)

// routes lists every address.
func (s *site) routes() *http.ServeMux {
	mux := http.NewServeMux()
	for _, l := range text.Langs() {
		base := "/" + string(l)
		add := func(door page.Site, pattern string, h handler) {
			method, path, _ := cutPattern(pattern)
			mux.Handle(method+" "+base+path, s.handle(l, door, h))
		}
		s.portalRoutes(func(p string, h handler) { add(page.Portal, p, h) })
		s.deskRoutes(func(p string, h handler) { add(page.Desk, p, h) })
		mux.Handle(base+"/desk/", s.handle(l, page.Desk, s.failures.notFound))
		mux.Handle(base+"/", s.handle(l, page.Portal, s.failures.notFound))
	}
	mux.Handle("GET /{$}", http.RedirectHandler("/vi/", http.StatusSeeOther))
	mux.Handle("GET /vi", http.RedirectHandler("/vi/", http.StatusSeeOther))
	mux.Handle("GET /en", http.RedirectHandler("/en/", http.StatusSeeOther))
	mux.Handle("GET /desk", http.RedirectHandler("/vi/desk", http.StatusSeeOther))
	for _, style := range []page.Style{page.CSS(page.Portal), page.CSS(page.Desk)} {
		mux.HandleFunc("GET "+style.Path, serveKept(style, "text/css; charset=utf-8"))
	}
	for _, script := range page.Scripts() {
		mux.HandleFunc("GET "+script.Path, serveKept(script, "text/javascript; charset=utf-8"))
	}
	mux.HandleFunc("GET /favicon.svg", serveMark)
	mux.HandleFunc("GET /favicon.ico", serveMark)
	mux.Handle("/", s.handle(text.VI, page.Portal, s.failures.notFound))
	return mux
}

func (s *site) portalRoutes(add func(string, handler)) {
	citizen, self, drafts := s.gate.applicant, s.gate.self, s.drafts.orSubmitted
	add("GET /{$}", s.portal.home)
	add("GET /search", s.portal.search)
	add("GET /lists/{list}", suggest)
	add("GET /procedures/{code}", s.portal.procedure)
	add("GET /procedures/{code}/start", citizen(s.start.start))
	add("POST /procedures/{code}/start", citizen(s.start.startDo))
	add("GET /procedures/{code}/print", s.formPrints.blank)
	add("GET /procedures/{code}/fit", s.guides.fitQuestions)
	add("GET /procedures/{code}/fit/result", s.guides.fit)
	add("GET /life/{event}", s.guides.lifeQuestions)
	add("GET /life/{event}/plan", s.guides.lifePlan)
	add("GET /life/{event}/start", citizen(s.life.start))
	add("POST /life/{event}/start", citizen(s.life.startDo))
	add("GET /register", s.signIn.register)
	add("POST /register", s.signIn.registerDo)
	add("GET /sign-in", s.signIn.signIn)
	add("POST /sign-in", s.signIn.signInDo)
	add("POST /sign-out", s.signIn.signOut)
	s.entrance.portalRoutes(s.gate, add)
	add("GET /reset", s.reset.reset)
	add("POST /reset", s.reset.resetDo)
	s.selfRoutes("/account", self, add)
	add("GET /drafts/{id}", drafts(s.drafts.draft))
	add("GET /drafts/{id}/form", drafts(s.drafts.questions))
	add("POST /drafts/{id}/form", drafts(s.drafts.questionsDo))
	add("GET /drafts/{id}/papers", drafts(s.papers.papers))
	add("POST /drafts/{id}/papers", drafts(s.papers.attach))
	add("POST /drafts/{id}/papers/remove", drafts(s.papers.detach))
	add("GET /drafts/{id}/check", drafts(s.drafts.check))
	add("GET /drafts/{id}/print", drafts(s.formPrints.draft))
	add("POST /drafts/{id}/submit", citizen(s.drafts.submit))
	add("GET /drafts/{id}/drop", drafts(s.drafts.askDrop))
	add("POST /drafts/{id}/drop", drafts(s.drafts.drop))
	add("GET /submissions/{code}", citizen(s.mine.confirmation))
	add("GET /submissions/{code}/receipt", citizen(s.mine.receipt))
	s.filingRoutes(add)
	add("GET /track", s.tracking.track)
	add("POST /track", s.tracking.trackDo)
	add("GET /account/pass", s.gate.citizen(accountPass))
	add("GET /dossiers", citizen(s.mine.dossiers))
	add("GET /dossiers/{code}", citizen(s.mine.dossier))
	add("GET /dossiers/{code}/files/{blob}", citizen(s.mine.file))
	add("GET /dossiers/{code}/files/{blob}/proof", citizen(s.whole.myProof))
	add("GET /dossiers/{code}/evidence", citizen(s.evidence.myEvidence))
	add("GET /dossiers/{code}/evidence/whole", citizen(s.whole.myWhole))
	s.verifyRoutes(add)
	s.whomRoutes(add)
	s.nationPortalRoutes(add)
	s.complaints.portalRoutes(add)
	add("GET /dossiers/{code}/sheets/{letter}", citizen(s.letters.mine))
	add("GET /dossiers/{code}/print", citizen(s.formPrints.mine))
	add("GET /receipts", s.money.receipts.lookUp)
	add("GET /receipts/{code}/{format}", s.money.receipts.file)
	for _, method := range []string{"GET", "POST"} {
		add(method+" /drafts/{id}/delivery", drafts(s.delivery.ofDraft))
		add(method+" /dossiers/{code}/delivery", citizen(s.delivery.ofDossier))
	}
	add("GET /rate", s.ratings.rate)
	add("POST /rate", s.ratings.rateDo)
	add("GET /phone/{$}", phoneFinished)
	add("GET /phone/{token}", s.scans.linked(phonePage))
	add("POST /phone/{token}", s.scans.linked(phoneDo))
	add("GET /hall", s.hall.numbers)
	add("GET /hall/take", s.hall.kiosk)
	add("POST /hall/take", s.hall.takeNumber)
	add("GET /hall/numbers/{name}", s.hall.number)
	add("POST /dossiers/{code}/reply", citizen(s.replies.reply))
	add("GET /dossiers/{code}/withdraw", citizen(s.replies.withdraw))
	add("POST /dossiers/{code}/withdraw", citizen(s.replies.withdrawDo))
}

func (s *site) deskRoutes(add func(string, handler)) {
	officer, person := s.gate.officer, s.gate.person
	add("GET /desk", officer(s.lists.today))
	add("GET /desk/menu", officer(s.menu.show))
	add("GET /desk/sign-in", s.signIn.signIn)
	add("POST /desk/sign-in", s.signIn.signInDo)
	s.entrance.deskRoutes(s.gate, add)
	add("POST /desk/sign-out", s.trails.leaving(s.gate, s.signIn.signOut))
	add("GET /desk/reset", s.reset.reset)
	add("POST /desk/reset", s.reset.resetDo)
	add("GET /desk/confirm", person(stageFactor, s.factors.confirm))
	add("POST /desk/confirm", person(stageFactor, s.factors.confirmDo))
	clocks := clockPages{factors: s.factors, signIn: s.signIn}
	add("GET "+clockPath, person(stageFactor, clocks.ask))
	add("POST "+clockPath, person(stageFactor, clocks.confirm))
	s.selfRoutes("/desk/account", person, add)
	s.keyRoutes(add)
	s.counterRoutes(add)
	s.factorRoutes(add)
	s.adminRoutes(add)
	add("GET /desk/data", officer(s.data.showStoredData))
	add("GET /desk/data/{kind}", officer(fresh(s.data.settleForm)))
	add("POST /desk/data/{kind}", officer(fresh(s.data.settleDamage)))
	s.listRoutes(add)
	add("GET /desk/hand-over", officer(s.handOver.handOver))
	add("GET /desk/outbox", officer(s.outbox.outbox))
	add("POST /desk/outbox/retry", officer(s.outbox.retry))
	add("GET /desk/outbox/stick", officer(s.outbox.stick))
	add("POST /desk/outbox/stick", officer(s.outbox.takeStick))
	add("POST /desk/outbox/{parcel}/keep", officer(s.outbox.keepSending))
	add("GET /desk/submissions/{code}", officer(s.intake.submission))
	for k, do := range intakeHandlers {
		add("POST /desk/submissions/{code}/"+act.Of(k).Name,
			officer(func(c *call, a directory.Account) error { return do(s.intake, c, a) }))
	}
	add("GET /desk/dossiers/{chain}", officer(s.dossiers.deskDossier))
	add("GET /desk/dossiers/{chain}/{act}", officer(s.acts.act))
	add("POST /desk/dossiers/{chain}/{act}", officer(s.acts.actDo))
	s.scanRoutes(add)
	s.proposalRoutes(add)
	s.colleagueRoutes(add)
	add("GET /desk/files/{chain}/{blob}", officer(s.dossiers.officeFile))
	add("GET /desk/files/{chain}/{blob}/proof", officer(s.whole.deskProof))
	add("GET /desk/evidence/{chain}", officer(s.evidence.evidence))
	add("GET /desk/evidence/{chain}/whole", officer(s.whole.deskWhole))
	add("GET /desk/slips/{code}", officer(s.letters.slip))
	add("GET /desk/slips/{code}/pdf", officer(s.letters.slipPDF))
	s.moneyRoutes(add)
	s.nationDeskRoutes(add)
	add("GET /desk/takings", officer(s.takings.takings))
	add("GET /desk/takings/table", officer(s.takings.takingsTable))
	s.oversightRoutes(add)
	s.centre.routes(s.gate, add)
	add("GET /desk/figures", officer(s.figures.overview))
	add("GET /desk/figures/list", officer(s.figures.counted))
	add("GET /desk/figures/offices", officer(s.beneath.compare))
	add("GET /desk/figures/table", officer(s.figures.figuresTable))
	add("GET /desk/letters/{chain}/{letter}", officer(s.letters.letter))
	add("GET /desk/sheets/{chain}/{letter}", officer(s.letters.pdf))
	add("GET /desk/print/{chain}", officer(s.formPrints.atDesk))
	s.registerRoutes(add)
	s.complaints.deskRoutes(add)
	s.shelf.routes(s.gate, add)
	add("GET /desk/opinions", officer(s.ratings.opinions))
	add("GET /desk/hall", officer(s.hall.caller))
	add("POST /desk/hall", officer(s.hall.callerDo))
	add("POST /desk/hall/kiosk", officer(s.hall.openKiosk))
	add("GET /desk/hall/lines", officer(s.hall.lines))
	add("POST /desk/hall/lines", officer(s.hall.linesDo))
}

// verifyRoutes are those by which anybody checks evidence and sheets.
func (s *site) verifyRoutes(add func(string, handler)) {
	add("GET /verify", s.evidence.verify)
	add("POST /verify", s.evidence.verifyDo)
	add("GET /verify/sheet", s.stamps.check)
	add("POST /verify/sheet", s.stamps.checkDo)
	add("GET /verify/keys", s.stamps.keyFile)
	add("GET /verify/pocket", s.stamps.pocket)
	add("GET /verify/pocket.js", pocketWorker)
}

// registerRoutes are those of the follow-up book and of hand-over sheets.
func (s *site) registerRoutes(add func(string, handler)) {
	officer := s.gate.officer
	add("GET /desk/registers", officer(s.registers.list))
	add("GET /desk/registers/{id}", officer(s.registers.pdf))
	add("GET /desk/registers/phone", officer(s.registers.phone))
	add("POST /desk/registers/phone", officer(s.registers.phoneDo))
	add("GET /desk/registers/book", officer(s.registers.book))
	add("POST /desk/registers/book", officer(s.registers.bookDo))
	add("GET /desk/registers/hand-over", officer(s.registers.handOver))
	add("POST /desk/registers/hand-over", officer(s.registers.handOverDo))
}

// scanRoutes are those of digitising papers, and of looking at them.
func (s *site) scanRoutes(add func(string, handler)) {
	officer := s.gate.officer
	add("GET /desk/dossiers/{chain}/rectify", officer(s.dossiers.rectify))
	add("POST /desk/dossiers/{chain}/rectify", officer(s.dossiers.rectify))
	add("GET /desk/dossiers/{chain}/scan", officer(s.scans.scan))
	add("POST /desk/dossiers/{chain}/scan", officer(s.scans.scanDo))
	add("GET /desk/dossiers/{chain}/scan/{page}", officer(s.scans.trayPicture))
	add("GET /desk/dossiers/{chain}/strike/{scan}", officer(s.scans.strike))
	add("POST /desk/dossiers/{chain}/strike/{scan}", officer(s.scans.strikeDo))
	add("GET /desk/view/{chain}", officer(s.viewer.show))
	add("GET /desk/view/{chain}/{blob}", officer(s.viewer.picture))
	add("GET /desk/view/{chain}/{blob}/whole", officer(s.viewer.whole))
}

// selfRoutes are those of one's own account, at either door. In its stage somebody can do what it asks for and
// nothing else.
func (s *site) selfRoutes(
	at string, self func(stage, func(*call, directory.Account) error) handler, add func(string, handler),
) {
	add("GET "+at, self(stageNone, s.account.overview))
	add("GET "+at+"/profile", self(stageNone, withPassword(s.account.profile)))
	add("POST "+at+"/profile", self(stageNone, s.account.profileDo))
	add("GET "+at+"/password", self(stagePassword, withPassword(s.account.password)))
	add("POST "+at+"/password", self(stagePassword, s.account.passwordDo))
	add("POST "+at+"/sign-ins", self(stageNone, s.account.endSignIns))
	add("GET "+at+"/history", self(stageNone, withPassword(s.history.changes)))
	if at == "/account" {
		add("GET "+at+"/login", self(stageNone, withPassword(s.account.login)))
		add("POST "+at+"/login", self(stageNone, s.account.loginDo))
	}
}

// factorRoutes are those of second factors and delegations, for staff.
func (s *site) factorRoutes(add func(string, handler)) {
	person := s.gate.person
	const at = "/desk/account"
	add("GET "+at+"/factors/add", person(stageEnrol, fresh(s.factors.addFactor)))
	add("GET "+at+"/factors/totp", person(stageEnrol, fresh(s.factors.addTOTP)))
	add("POST "+at+"/factors/totp", person(stageEnrol, fresh(s.factors.addTOTPDo)))
	add("GET "+at+"/factors/key", person(stageEnrol, fresh(s.factors.addKey)))
	add("POST "+at+"/factors/key", person(stageEnrol, fresh(s.factors.addKeyDo)))
	add("GET "+at+"/factors/{factor}/remove", person(stageNone, fresh(s.factors.removeFactor)))
	add("POST "+at+"/factors/{factor}/remove", person(stageNone, fresh(s.factors.removeFactorDo)))
	add("GET "+at+"/codes", person(stageNone, s.factors.codes))
	add("GET "+at+"/recovery", person(stageNone, fresh(s.factors.recovery)))
	add("POST "+at+"/recovery", person(stageNone, fresh(s.factors.recoveryDo)))
	add("GET "+at+"/delegate", person(stageNone, fresh(s.delegation.delegate)))
	add("POST "+at+"/delegate", person(stageNone, fresh(s.delegation.delegateDo)))
	add("GET "+at+"/delegations/{delegation}/end", person(stageNone, fresh(s.delegation.endDelegation)))
	add("POST "+at+"/delegations/{delegation}/end", person(stageNone, fresh(s.delegation.endDelegationDo)))
}

// adminRoutes are those of the office's admin.
func (s *site) adminRoutes(add func(string, handler)) {
	officer := s.gate.officer
	add("GET /desk/staff", officer(s.staff.list))
	add("GET /desk/hand-over/order", officer(fresh(s.handOver.orderHandOver)))
	add("POST /desk/hand-over/order", officer(fresh(s.handOver.orderHandOverDo)))
	add("GET /desk/fee-account", officer(fresh(s.fees.feeAccount)))
	add("POST /desk/fee-account", officer(fresh(s.fees.feeAccountDo)))
	add("GET /desk/staff/reset", officer(s.staff.citizenReset))
	add("POST /desk/staff/reset", officer(fresh(s.staff.citizenResetDo)))
	add("GET /desk/staff/{id}", officer(s.staff.member))
	for _, change := range []string{"grant", "ungrant", "delegate", "disable", "enable", "reset"} {
		add("GET /desk/staff/{id}/"+change, officer(fresh(memberAct(change).with(s.staff.memberForm))))
		add("POST /desk/staff/{id}/"+change, officer(fresh(memberAct(change).with(s.staff.memberDo))))
	}
	add("GET /desk/staff/{id}/delegations/{delegation}/end", officer(fresh(s.delegation.endDelegation)))
	add("POST /desk/staff/{id}/delegations/{delegation}/end", officer(fresh(s.delegation.endDelegationDo)))
}
