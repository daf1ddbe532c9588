package web

import (
	"log/slog"
	"net/http"
	"time"

	"motcua/directory"
	"motcua/node/internal/clock"
	"motcua/node/internal/codelist"
	"motcua/node/internal/heavy"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/session"
	"motcua/node/visitor"
)

// New makes the handler of a node's pages.
func New(o *office.Office, n Node) (http.Handler, error) {
	s := newSite(o, n)
	routes := s.routes()
	var err error
	if s.kept, err = newKeeper(o, routes); err != nil {
		return nil, err
	}
	return s.entrance.before(s.guard(routes)), nil
}

// site is the topics of one node's pages. Only the routes see it. It is safe for concurrent use.
type site struct {
	here        directory.OfficeCode
	now         func() time.Time
	clock       func() *clock.Clock // a simulation has none
	sharedLists func() *codelist.Set
	log         *slog.Logger
	kept        *keeper
	pool        *heavy.Pool

	// What topics share.
	limiter  *session.Limiter
	sessions *people.Sessions
	repeats  *repeats
	made     *madeFiles
	lookup   *lookup
	framer   *framer
	gate     *gate
	failures *failPages
	members  *members
	menu     *deskMenu

	signIn     *signInPages
	account    *accountPages
	reset      *resetPages
	entrance   *entrancePages
	factors    *factorPages
	history    *historyPages
	delegation *delegatePages
	staff      *staffPages
	keys       *keyPages

	portal   *portalPages
	tracking *trackPages
	start    *startPages
	guides   *guidePages
	life     *lifePages
	drafts   *draftPages
	papers   *paperPages
	replies  *replyPages
	mine     *myPages
	filing   filingPages
	whom     *whomPages
	mandates *mandatePages

	counter  *counterPages
	lists    *listPages
	team     *teamPages
	trails   *trails
	dossiers *dossierPages
	intake   *intakePages
	acts     *actPages
	evidence *evidencePages
	whole    *wholePages
	scans    *scanPages
	viewer   *viewerPages
	hall     *hallPages
	outbox   *outboxPages

	delivery   *deliveryPages
	complaints *complaintPages
	shelf      *shelfPages
	proposals  *proposalPages
	rates      *ratePages
	signing    *signingPages
	templates  *templatePages
	colleagues *colleaguePages

	letters    *letterPages
	formPrints *formPrints
	registers  *registerPages
	stamps     *stampPages

	oversight oversightPages
	centre    *centrePages

	handOver *handOverPages
	fees     *feePages
	takings  *takingsPages
	money    moneyPages
	nation   nationPages
	beneath  *officePages
	figures  *figurePages
	ratings  *ratingPages
	data     *dataPages
}

// newSite gives each topic what it needs. A topic is made after those that it uses.
func newSite(o *office.Office, n Node) *site {
	s := &site{
		here: o.Code, now: o.Now, log: visitor.Hide(o.Log), repeats: newRepeats(), made: new(madeFiles),
		limiter: session.NewLimiter(o.Now), sessions: people.NewSessions(&o.Accounts), pool: &o.Blobs.Heavy,
	}
	s.sharedLists = o.Routes.SharedLists
	s.clock = func() *clock.Clock { return o.Clock }
	s.lookup = &lookup{edition: n.Edition, offices: n.Offices, procedures: n.Procedures}
	s.framer = &framer{
		edition: n.Edition, line: n.Line, lookup: s.lookup, sendings: &o.Sendings, store: o.Store, quota: o.Quota,
	}
	s.gate = &gate{
		accounts: &o.Accounts, line: n.Line, rights: &o.Rights, roles: o.Roles, sessions: s.sessions,
		signIns: &o.SignIns, signer: n.Signer, quota: o.Quota,
	}
	s.failures = &failPages{gate: s.gate, lookup: s.lookup}
	s.members = &members{lookup: s.lookup, repeats: s.repeats, staff: &o.Staff}
	s.menu = newDeskMenu(o)
	s.wireAccounts(o, n)
	s.entrance = wireEntrance(s, o, n)
	s.wirePortal(o, n)
	s.wireDesk(o, n)
	s.wirePrinting(o, n)
	s.wireCounter(o, n)
	s.wireFiling(o)
	s.wireProposals(o, n)
	s.wireEntries(o)
	s.wireRates(o, n)
	s.wireColleagues(o, n)
	s.wireWhom(o)
	s.wireManagement(o, n)
	s.wireOversight(o)
	s.centre = &centrePages{centre: &o.Centre, offices: n.Offices, made: s.made}
	s.wireScans(o)
	s.wireNation(o)
	s.wireDelivery(o)
	s.wireComplaints(o)
	return s
}

func (s *site) wireAccounts(o *office.Office, n Node) {
	secrets := newRepeats() // shown once, by account and form
	s.signIn = &signInPages{
		accounts: &o.Accounts, gate: s.gate, limiter: s.limiter, sessions: s.sessions, signIns: &o.SignIns,
		signer: n.Signer,
	}
	s.account = &accountPages{
		accounts: &o.Accounts, limiter: s.limiter, lookup: s.lookup, members: s.members, sessions: s.sessions,
		signIns: &o.SignIns, signer: n.Signer, staff: &o.Staff,
	}
	s.reset = &resetPages{accounts: &o.Accounts, gate: s.gate, limiter: s.limiter}
	s.factors = &factorPages{
		accounts: &o.Accounts, ceremonies: session.NewCeremonies(o.Now), limiter: s.limiter, lookup: s.lookup,
		offices: n.Offices, repeats: s.repeats, secrets: secrets, signIns: &o.SignIns, signer: n.Signer,
	}
	s.history = &historyPages{accounts: &o.Accounts, lookup: s.lookup, members: s.members, staff: &o.Staff}
	s.keys = &keyPages{
		keys: &o.Keys, lookup: s.lookup, mandates: &o.Keys, repeats: s.repeats, secrets: newRepeats(),
		webhooks: &o.Webhooks,
	}
	s.delegation = &delegatePages{lookup: s.lookup, members: s.members, staff: &o.Staff}
	s.staff = &staffPages{
		accounts: &o.Accounts, delegatePages: s.delegation, lookup: s.lookup, members: s.members,
		offices: n.Offices, rights: &o.Rights, secrets: secrets, staff: &o.Staff,
	}
}

func (s *site) wirePortal(o *office.Office, n Node) {
	s.portal = &portalPages{
		heirs:     o.Routes.Heirs,
		tariffs:   o.Routes.Tariffs,
		catalogue: &catalogue{finder: n.Finder, misses: &o.Misses, offices: n.Offices},
		drafts:    &o.Drafts, days: o.Days, gate: s.gate, lookup: s.lookup, procedures: n.Procedures,
		resultKinds: o.Routes.ResultKinds,
	}
	s.tracking = &trackPages{gate: s.gate, limiter: s.limiter, lookup: s.lookup, portal: &o.Portal}
	s.start = &startPages{
		drafts: &o.Drafts, lookup: s.lookup, offices: n.Offices, portalPages: s.portal, repeats: s.repeats,
	}
	s.guides = &guidePages{
		catalogue: s.portal.catalogue, gate: s.gate, portalPages: s.portal, procedures: n.Procedures,
		startPages: s.start, tariffs: o.Routes.Tariffs,
	}
	s.life = &lifePages{
		drafts: &o.Drafts, guidePages: s.guides, offices: n.Offices, procedures: n.Procedures, repeats: s.repeats,
		startPages: s.start,
	}
	s.drafts = &draftPages{drafts: &o.Drafts, gate: s.gate, lookup: s.lookup}
	s.papers = &paperPages{draftPages: s.drafts, drafts: &o.Drafts, repeats: s.repeats}
	s.replies = &replyPages{drafts: &o.Drafts, portal: &o.Portal}
	s.mine = &myPages{drafts: &o.Drafts, lookup: s.lookup, offices: n.Offices, portal: &o.Portal}
}

func (s *site) wireDesk(o *office.Office, n Node) {
	s.wireLists(o)
	s.dossiers = &dossierPages{desk: &o.Desk, lookup: s.lookup, team: s.team, trails: s.trails}
	s.intake = &intakePages{acts: &o.Acts, desk: &o.Desk, dossierPages: s.dossiers, lists: &o.Lists}
	s.acts = &actPages{acts: &o.Acts, desk: &o.Desk, dossierPages: s.dossiers, lookup: s.lookup, till: &o.Till}
	s.evidence = &evidencePages{edition: n.Edition, gate: s.gate, limiter: s.limiter, made: s.made, prover: &o.Prover}
	s.dossiers.corrections = &o.Corrections
	s.acts.results, s.acts.liaison = &o.Results, &o.Liaison
	s.dossiers.checker, s.intake.checker, s.evidence.checker = &o.Signatures, &o.Signatures, &o.Signatures
	s.intake.team, s.intake.trails, s.acts.trails = s.team, s.trails, s.trails
	s.whole = &wholePages{desk: &o.Desk, dossierPages: s.dossiers, made: s.made, portal: &o.Portal, prover: &o.Prover}
	s.hall = &hallPages{
		lobby: &o.Lobby, lookup: s.lookup, offices: n.Offices, rights: &o.Rights, script: page.HallScript(),
		signIns: &o.SignIns, staff: &o.Staff,
	}
	s.outbox = &outboxPages{
		edition: n.Edition, line: n.Line, lists: &o.Lists, post: &o.Post, sendings: &o.Sendings, sticks: n.Sticks,
	}
}

func (s *site) wirePrinting(o *office.Office, n Node) {
	s.letters = &letterPages{desk: &o.Desk, press: &o.Press}
	s.formPrints = &formPrints{
		desk: &o.Desk, drafts: &o.Drafts, portal: &o.Portal, offices: n.Offices, procedures: n.Procedures,
	}
	s.registers = &registerPages{
		edition: n.Edition, phones: &o.Press, press: &o.Press, procedures: n.Procedures, rights: &o.Rights,
	}
	s.stamps = &stampPages{
		signed:  s.evidence,
		checker: &o.Checker, gate: s.gate, limiter: s.limiter, made: s.made, room: &s.evidence.room,
	}
}

func (s *site) wireManagement(o *office.Office, n Node) {
	s.handOver = &handOverPages{giver: &o.Giver, rights: &o.Rights}
	s.fees = &feePages{staff: &o.Staff, till: &o.Till}
	s.wireMoney(o)
	s.takings = &takingsPages{lookup: s.lookup, made: s.made, till: &o.Till}
	s.beneath = &officePages{figures: &o.Figures, lookup: s.lookup, offices: n.Offices}
	s.figures = &figurePages{figures: &o.Figures, lookup: s.lookup, made: s.made}
	s.ratings = &ratingPages{gate: s.gate, limiter: s.limiter, ratings: &o.Ratings}
	s.data = &dataPages{rights: &o.Rights, store: o.Store}
}
