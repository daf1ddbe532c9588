package office

import (
	"context"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/account"
	"motcua/node/account/apikey"
	"motcua/node/account/session"
	"motcua/node/account/techid"
	"motcua/node/backup/recovery"
	"motcua/node/base/cache"
	"motcua/node/casework/attachment"
	"motcua/node/casework/attribution"
	"motcua/node/casework/centrecopy"
	"motcua/node/casework/consultation"
	"motcua/node/casework/correction"
	"motcua/node/casework/correction/replacement"
	"motcua/node/casework/counter"
	"motcua/node/casework/customer"
	"motcua/node/casework/filing"
	"motcua/node/casework/inbox"
	"motcua/node/casework/mandate"
	"motcua/node/casework/messaging"
	"motcua/node/casework/notify"
	"motcua/node/casework/offer"
	"motcua/node/casework/outage"
	"motcua/node/casework/query"
	"motcua/node/casework/queue"
	"motcua/node/casework/reuse"
	"motcua/node/casework/team"
	"motcua/node/casework/termination"
	"motcua/node/casework/warnings/personfact"
	"motcua/node/catalogue/contact"
	"motcua/node/catalogue/finder"
	"motcua/node/integration/events"
	"motcua/node/integration/migrate"
	"motcua/node/integration/national/bridge"
	"motcua/node/integration/national/checkout"
	"motcua/node/office/console"
	"motcua/node/oversight/complaint"
	"motcua/node/oversight/escalation"
	"motcua/node/oversight/escalation/urge"
	"motcua/node/oversight/statistics"
	"motcua/node/oversight/statistics/publish"
	"motcua/node/payment"
	"motcua/node/payment/reconcile"
	"motcua/node/records/archive"
	"motcua/node/records/destruction"
	"motcua/node/records/destruction/erasure"
	"motcua/node/records/handover"
	"motcua/node/records/privacy"
	"motcua/node/records/privacy/exposure"
	"motcua/node/records/selfaudit/money"
	"motcua/node/result"
	"motcua/node/result/approval"
	"motcua/node/result/certification"
	"motcua/node/result/certification/plots"
	"motcua/node/result/delivery"
	"motcua/node/result/outgoing"
	"motcua/node/result/printing"
	"motcua/node/result/proof"
	"motcua/node/result/registry"
	"motcua/node/signing"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/node/store/quota"
	"motcua/node/store/retention"
	"motcua/node/store/tombstone"
	"motcua/node/store/tombstone/revocation"
	"motcua/replication"
)

// maxOpenedDrafts bounds the drafts that other offices are fetching by their codes.
const maxOpenedDrafts = 256

// assemble makes the office in one literal. It does not touch the store.
//
// The parts of an office call each other in circles: an act commits through the post, and a parcel that arrives brings
// about an act. So each part gets the addresses of the others, which are known before the parts are. Until the literal
// is assigned, take only addresses and methods of o's fields, and never read one.
func assemble(c Config) *Office {
	o := new(Office)
	here := env.New(env.Config{
		Code: c.Code, Ring: c.Ring, Store: c.Store, Blobs: c.Blobs, Directory: c.Directory, Catalogue: c.Catalogue,
		Now: c.Now, Clock: c.Clock, Log: c.Log, BuiltinCards: khanhhoa.BuiltinCards,
	})
	here.CentrePortal = o.centrePortal
	c.Peers = peer.Sparing(c.Peers, here.Reach)
	var (
		revocations = revocation.New(here, c.Registry)
		room        = quota.New(here)
		register    = outgoing.New(here, &o.Rights, &o.Staff, &o.Auditor)
		replaced    = replacement.Service{Env: here, Ledger: &o.Ledger}
		watches     = ledger.NewWatches(here, o.Endings.Watch(), o.Returns.Watch(), o.Returns.Telling(), replaced.Watch(),
			o.charges(here).Watch())
		onLand     = plots.NewRegister(here, &o.Asker, &o.Rights, withNode(here, c.Offices))
		batches    = Batches{&o.Acts}
		perform    = performer(&o.Acts)
		questions  = peer.Topics{}
		messages   = map[string]ledger.Reader{}
		added      = module.NewSet(here.LifeCycles, here.Warnings)
		belongings = map[string]handover.Belonging{}
		line       = &bridge.Line{
			Env: here, Asker: &o.Asker, Post: &o.Post, Questions: questions, Messages: messages,
		}
		proposals = &approval.Drafts{
			Env: here, Ledger: &o.Ledger, Looks: &o.Looks, Rights: &o.Rights, Acts: &o.Acts, Post: &o.Post,
			Outgoing: register, Templates: &approval.Templates{Env: here, Rights: &o.Rights, Files: &o.Mender},
			Team: &o.Team, Memos: memoPost{o}, Issuer: &o.Issuer,
			Persons: personfact.NewFinder(here, &o.Asker, withNode(here, c.Offices), c.IsUp),
		}
		copies = &centrecopy.Service{
			Asker: &o.Asker, Ledger: &o.Ledger, Looks: &o.Looks, Till: &o.Till, Portal: &o.Portal, Press: &o.Press,
			Centre:       func() directory.OfficeCode { return bridge.TermsAt(here).Bridge },
			NationalCode: o.Branch.Origin, WakeCourier: c.Wake, Words: o.Press.Words,
		}
		guard = &vouched.Guard{
			Env: here, Account: o.Accounts.Account, Agents: o.Whom.Access.Roles,
			Ended:  func(v directory.Voucher) bool { return o.SignIns.Ended(session.OfVoucher(v)) },
			Opened: cache.NewLRU[string, time.Time](maxOpenedDrafts),
		}
		books = certification.New(here, certification.Config{
			Team:   &o.Team,
			Rights: &o.Rights, Staff: &o.Staff, Looks: &o.Looks, Plots: onLand, Auditor: &o.Auditor, Batches: batches,
			Trays: &o.Trays, Issuer: &o.Issuer, Files: &o.Mender, Pointers: &o.Whom.Pointers,
			Fees: corrector{&o.Acts}, Outgoing: register, Ledger: &o.Ledger,
			Post: wakingPost{&o.Post},
		})
	)
	*o = Office{
		Env:     here,
		Reports: c.Reports,
		Ledger:  ledger.Ledger{Env: here, Books: books, Recounted: attribution.Renew, Deposits: tombstone.Progress{}},
		Looks:   ledger.Looks{Env: here},
		Asker:   peer.Asker{Env: here, Peers: c.Peers},
		Quota:   room,

		// Accounts, rights and keys.
		Revocations: revocations,
		Rights:      account.Rights{Env: here},
		SignIns:     account.SignIns{Env: here, Revocations: revocations},
		Accounts: account.Accounts{
			Env: here, Rights: &o.Rights, SignIns: &o.SignIns, Servers: c.People, Passwords: c.Passwords,
		},
		Proofs:  account.Proofs{Accounts: &o.Accounts},
		Staff:   account.Staff{Env: here, Accounts: &o.Accounts, Rights: &o.Rights},
		Team:    team.Team{Env: here, Ledger: &o.Ledger, Rights: &o.Rights, Staff: &o.Staff},
		Keys:    apikey.Keys{Env: here, Rights: &o.Rights, Revocations: revocations},
		Signing: signing.Keys{Env: here, Rights: &o.Rights, OtherTitle: books.TitleInSettings},

		// Acts, and the parcels and questions between offices.
		Acts: Acts{
			Env: here, Arrivals: &o.Arrivals, Ledger: &o.Ledger, Post: &o.Post, Auditor: &o.Auditor,
			Desk: &o.Desk, Notifier: &o.Notifier, Rights: &o.Rights, Till: &o.Till, Books: books,
			Signatures: &o.Signatures, entries: books, copies: copies, contacts: &o.Notifier, team: &o.Team,
		},
		Post: Post{
			Env: here, Arrivals: &o.Arrivals, Drafts: &o.Drafts, Ledger: &o.Ledger, Looks: &o.Looks,
			Auditor: &o.Auditor, Giver: &o.Giver, Notifier: &o.Notifier, Regainer: &o.Regainer, Watches: watches,
			Spool: c.Spool, Wake: c.Wake, Finder: c.Tracks, proposals: proposals,
		},
		Arrivals: Arrivals{
			Env: here, Topics: messages, Drafts: &o.Drafts, Ledger: &o.Ledger, Looks: &o.Looks, Post: &o.Post,
			Notifier: &o.Notifier, Regainer: &o.Regainer, Taker: &o.Taker, Acts: &o.Acts, Quota: room,
			added: added, asker: &o.Asker,
		},
		Answers: Answers{
			Env: here, Topics: questions, Ledger: &o.Ledger, Looks: &o.Looks, Ratings: &o.Ratings,
			Accounts: &o.Accounts, Asker: &o.Asker, Keeper: &o.Keeper, Portal: &o.Portal, Prover: &o.Prover,
			Press: &o.Press, Links: &o.Links, Recalls: &o.Recalls, Mover: &o.Filing.Mover, Holder: &o.Whom.Holder,
			Personal: &o.Personal, added: added, copies: copies, guard: guard, inbox: &o.CentreInbox,
			packHeadline: o.Portal.PackHeadline,
		},
		CentreInbox: inbox.Service{
			Asker: &o.Asker, Ledger: &o.Ledger, Looks: &o.Looks, Portal: &o.Portal, Rights: &o.Rights,
			AcceptFor: o.Acts.acceptAs, HasPrograms: o.Keys.AnyInForce,
		},
		Liaison: consultation.Service{Env: here, Ledger: &o.Ledger, Asker: &o.Asker, Acts: batches, Post: &o.Post},
		Endings: termination.Service{Env: here, Ledger: &o.Ledger, Perform: perform, Acts: &o.Acts, Post: &o.Post},
		Corrections: correction.Corrections{
			Env: here, Ledger: &o.Ledger, Acts: batches, Post: &o.Post, Links: &o.Links, Asker: &o.Asker,
			Books: books, PriceAgain: o.Acts.priceAgain,
		},
		Messages: messaging.Service{
			Env: here, Ledger: &o.Ledger, Acts: &o.Acts, Post: &o.Post, Accounts: &o.Accounts, Rights: &o.Rights,
			Asker: &o.Asker, Quota: room, Desk: &o.Desk, Portal: &o.Portal, Guard: guard,
		},

		// Dossiers and lists as desk and portal show them.
		Sendings: query.Sendings{Env: here, Progress: c.Progress},
		Sheets:   query.Sheets{Env: here, Ledger: &o.Ledger, Till: &o.Till, Books: books},
		Lists: query.Lists{
			Env: here, Ledger: &o.Ledger, Sendings: &o.Sendings, Notifier: &o.Notifier, Rights: &o.Rights,
			Team: &o.Team, Books: books,
		},
		Desk: query.Desk{
			Env: here, Ledger: &o.Ledger, Looks: &o.Looks, Sendings: &o.Sendings, Sheets: &o.Sheets,
			Mender: &o.Mender, Notifier: &o.Notifier, Rights: &o.Rights, Signatures: &o.Signatures,
		},
		Portal: query.Portal{
			Env: here, Desk: &o.Desk, Ledger: &o.Ledger, Lists: &o.Lists, Looks: &o.Looks, Sheets: &o.Sheets,
			Asker: copies, Copies: copies, Tracks: c.Tracks, Receipts: &o.Receipts, Links: &o.Links,
		},

		// Applicants at the portal.
		Drafts: Drafts{
			Env: here, Acts: &o.Acts, Arrivals: &o.Arrivals, Ledger: &o.Ledger, Post: &o.Post,
			Accounts: &o.Accounts, Asker: &o.Asker, Desk: &o.Desk, Mender: &o.Mender, Portal: &o.Portal,
			Pointers: &o.Filing.Pointers, Notifier: &o.Notifier, whom: &o.Whom, techIDs: &o.TechIDs, guard: guard,
		},
		TechIDs: techid.Register{Env: here, Asker: &o.Asker, Post: &o.Post},
		Filing:  o.filing(here, revocations, c),
		Whom:    o.whom(here, books, c),
		Misses:  finder.Misses{Env: here, Editor: c.Numbers},
		Notifier: notify.Notifier{
			CheckUnanswered: copies.CheckUnanswered,
			Env:             here, Ledger: &o.Ledger, Carrier: c.Carrier, Portal: c.Portal, Complaints: &o.Complaints,
			Accounts: &o.Proofs, Mandates: &o.Whom.Mandates, WithContacts: o.Proofs.WithContacts,
			SheetOf: o.Portal.OwnSheet, PaysOnline: func() bool { return o.Checkout.Offered() || o.Branch.Joined() },
		},
		Ratings: Ratings{
			Env: here, Ledger: &o.Ledger, Asker: &o.Asker, Lists: &o.Lists, Portal: &o.Portal, Rights: &o.Rights,
		},
		Personal: privacy.Service{
			Env: here, Asker: &o.Asker, Ledger: &o.Ledger, Looks: &o.Looks, Portal: &o.Portal, Proofs: &o.Proofs,
			Mandates: &o.Whom.Mandates, Complaints: &o.Complaints, Outreach: &o.Outreach, Offices: c.Offices,
		},
		Exposure: exposure.Service{
			Env: here, Ledger: &o.Ledger, Looks: &o.Looks, Keys: &o.Keys, Mandates: &o.Whom.Mandates,
		},
		Complaints: complaint.Register{
			Env: here, Asker: &o.Asker, Press: &o.Press, Post: &o.Post, Ledger: &o.Ledger, Notifier: &o.Notifier,
			Rights: &o.Rights,
		},

		// The counter.
		Plots: onLand,
		Lobby: queue.Service{Env: here, Rights: &o.Rights, Revocations: revocations},
		Reception: counter.Reception{
			Env: here, Ledger: &o.Ledger, Acts: &o.Acts, Drafts: &o.Drafts, Post: &o.Post, Rights: &o.Rights,
			Till: &o.Till, Links: &o.Links, Books: counterBooks{books}, Batches: batches,
		},
		Certification: books,
		Persons:       customer.Register{Env: here, Ledger: &o.Ledger, Looks: &o.Looks, Lists: &o.Lists, Rights: &o.Rights},
		Links: customer.Links{
			Env: here, Ledger: &o.Ledger, Peers: c.Peers, Offices: c.Offices, Accounts: &o.Accounts,
			Acts: &o.Acts, Asker: &o.Asker, Proofs: &o.Proofs,
		},

		// Scanning and printing.
		Viewer: attachment.Viewer{Desk: &o.Desk, Mender: &o.Mender, Heavy: &c.Blobs.Heavy, Trays: &o.Trays},
		Trays: attachment.Trays{
			Env: here, Ledger: &o.Ledger, Holdings: &o.Holdings, Acts: &o.Acts, Rights: &o.Rights,
			Folder: &attachment.Folder{Path: c.Scans, Now: c.Now}, Addresses: c.Addresses,
		},
		Holdings: attachment.Holdings{
			Env: here, Ledger: &o.Ledger, Looks: &o.Looks, Mender: &o.Mender, Rights: &o.Rights,
			Kinds: &o.Whom.Kinds, Copies: books,
		},
		Press: printing.Printer{
			Env: here, Ledger: &o.Ledger, Looks: &o.Looks, Asker: copies, Desk: &o.Desk, Portal: &o.Portal,
			Rights: &o.Rights, Nodes: c.Nodes, Staff: &o.Staff, Titles: &o.Signing, Lists: &o.Lists,
		},
		Checker: printing.Checker{Env: here, Province: c.Province, Recalls: &o.Recalls},

		// Payments.
		Till:     payment.New(here, &o.Rights, &o.Press),
		Receipts: payment.Receipts{Service: &o.Till, Looks: &o.Looks, Keys: &o.Signing, Portal: c.Portal},
		Reporter: payment.Reporter{Service: &o.Till, Receipts: &o.Receipts},
		Cash:     payment.Cash{Service: &o.Till, Reporter: &o.Reporter},
		Money: money.Service{
			Env: here, Ledger: &o.Ledger, Rights: &o.Rights, Credits: &o.Credits, SelfAudit: o.SelfAudit,
		},
		Credits: reconcile.Service{
			Env: here, Ledger: &o.Ledger, Till: &o.Till, Payer: outsideActs{&o.Acts}, Post: &o.Post,
		},

		// Results, their delivery and their evidence.
		Issuer:    result.Issuer{Env: here, Keys: &o.Signing},
		Results:   Results{Acts: &o.Acts, Issuer: &o.Issuer, Outgoing: register},
		Recalls:   result.Recalls{Env: here, Ledger: &o.Ledger, Asker: &o.Asker, Offices: c.Offices},
		Registry:  registry.Registry{Env: here, Rights: &o.Rights, Acts: batches},
		Proposals: approval.Queue{Issuer: &o.Issuer, Drafts: proposals},
		Signatures: result.Checker{
			Env: here, Keys: &o.Signing, Ledger: &o.Ledger, Recalls: &o.Recalls, Files: &o.Mender,
			OfficeKeys: o.Checker.Keys,
		},
		Returns: delivery.Returns{
			Env: here, Ledger: &o.Ledger, Looks: &o.Looks, Asker: &o.Asker, Perform: perform, Post: &o.Post,
			Acts: &o.Acts, Portal: &o.Portal, Press: &o.Press, Desks: &o.Proofs,
		},
		Shelf: delivery.Shelf{
			Env: here, Returns: &o.Returns, Looks: &o.Looks, Post: &o.Post, Rights: &o.Rights, Mender: &o.Mender,
		},
		Prover: proof.Prover{
			Env: here, Looks: &o.Looks, Asker: &o.Asker, Desk: &o.Desk, Portal: &o.Portal, Province: c.Province,
			Witness: c.Witness, Standing: o.Recalls.Ask,
		},

		// Oversight, and the province's console.
		Figures: statistics.Counter{
			Env: here, Ledger: &o.Ledger, Lists: &o.Lists, Rights: &o.Rights, Numbers: c.Numbers,
			Complaints: &o.Complaints, Nation: &o.Branch, Copies: books,
		},
		Public: publish.Service{
			Env: here, Ledger: &o.Ledger, Figures: &o.Figures, Asker: &o.Asker, Portal: &o.Portal,
			Offices: withNode(here, c.Offices),
		},
		Urges: urge.Service{
			Env: here, Ledger: &o.Ledger, Asker: &o.Asker, Post: &o.Post, Rights: &o.Rights, Team: &o.Team,
			Watch: &o.Watch,
		},
		Watch: escalation.Service{
			Env: here, Ledger: &o.Ledger, Asker: &o.Asker, Post: &o.Post, Team: &o.Team, Rights: &o.Rights,
			Offices: c.Offices, Complaints: &o.Complaints,
		},
		Outages: outage.Register{Env: here, Rights: &o.Rights, Files: &o.Mender},
		Contact: contact.Service{Env: here, Servers: c.Contact},
		Clocks:  outage.Clocks{Env: here, Ledger: &o.Ledger, Acts: &o.Acts, Post: &o.Post},
		Centre:  console.Console{Env: here, As: c.Steward},

		// Other systems: programs, the nation, and the system before.
		Feed:     events.New(here, &o.Ledger, &o.Looks, &o.Keys, c.Province),
		Webhooks: events.Webhooks{Feed: &o.Feed},
		Mirrors:  bridge.Mirrors{Line: line, Looks: &o.Looks, Rights: &o.Rights},
		Branch: bridge.Branch{
			Line: line, Ledger: &o.Ledger, Looks: &o.Looks, Credits: &o.Credits, Outages: &o.Outages,
			Arrivals: &o.Arrivals, Replies: outsideActs{&o.Acts}, Files: &o.Mender,
		},
		Checkout: checkout.Service{
			Line: line, Ledger: &o.Ledger, Till: &o.Till, Credits: &o.Credits, Offices: withNode(here, c.Offices),
			Locate: o.Bridge.Locate, Disclose: o.Branch.Disclose, Copies: copies,
		},
		Bridge: bridge.Bridge{
			Line: line, Outages: &o.Outages, Portal: c.Portal, Offices: c.Offices, Procedures: c.Procedures,
			InCharge: o.Drafts.InCharge, Leads: o.Rights.Leads,
		},
		Mover: migrate.Mover{
			Env: here, Ledger: &o.Ledger, Offices: c.OpenOffices, InCharge: o.Drafts.InCharge, Tracks: c.Tracks,
			CodeFor: o.Auditor.CodeFor, Add: o.Acts.Add, Commit: o.Post.Commit, Expect: o.Links.Expect,
			Procedures: c.Procedures,
		},

		Outreach: offer.Service{
			Env: here, Rights: &o.Rights, Looks: &o.Looks, Asker: &o.Asker, Guests: &o.Filing.Guests,
			Reception: &o.Reception, Drafts: &o.Drafts, Carrier: c.Carrier, Portal: c.Portal,
			Offices: withNode(here, c.Offices),
		},

		Disposal: o.disposal(here, register, c),
		Eraser: erasure.Eraser{
			Env: here, Ledger: &o.Ledger, Servers: c.Destructions, Spool: c.Spool, Pointers: &o.Whom.Pointers,
			Registers: &o.Press, SweepFiles: o.sweepOrphans, Asker: &o.Asker,
			Takings: &o.Till,
			Held:    func(t *store.Tx, r store.Row) (bool, error) { return o.Disposal.HoldsCopy(t, r) },
		},

		// Recovery of lost data, and the hand-over to a successor.
		Regainer: recovery.NewRecoverer(here, &o.Auditor, &o.Ledger, watches, c.Peers, c.Offices, &o.Arrivals, &o.Post),
		Mender:   recovery.Mender{Env: here, Ledger: &o.Ledger, Regainer: &o.Regainer, Backup: c.Backup},
		Auditor: recovery.Auditor{
			Env: here, Ledger: &o.Ledger, Regainer: &o.Regainer, Registry: c.Registry, KeepMoney: o.Till.KeepForked,
			Deposits: &tombstone.Keeper{Env: here, Ledger: &o.Ledger, Servers: c.Deposits, Worked: o.Auditor.Worked},
		},
		Keeper: recovery.Keeper{Env: here, Post: &o.Post},
		Giver: handover.Giver{
			Env: here, Ledger: &o.Ledger, Looks: &o.Looks, Mender: &o.Mender, Post: &o.Post, Rights: &o.Rights,
			Asker: &o.Asker, Belongings: belongings,
		},
		Taker: handover.Taker{
			Env: here, Ledger: &o.Ledger, Looks: &o.Looks, Notifier: &o.Notifier, Post: &o.Post, Watches: watches,
			Belongings: belongings,
			AskDirectory: func(ctx context.Context) error {
				_, err := c.People.Logins.Staff(ctx, c.Code)
				return err
			},
		},
	}
	o.declareOwn()
	return o
}

// filing is assemble's value for [Office.Filing].
func (o *Office) filing(here *env.Env, revocations *revocation.Register, c Config) Filing {
	f := &o.Filing
	return Filing{
		Pointers: filing.Pointers{Env: here, Asker: &o.Asker, Offices: c.Offices},
		Mover:    filing.Mover{Env: here, Asker: &o.Asker, Pointers: &f.Pointers, Drafts: &o.Drafts},
		Guests: filing.Guests{
			Env: here, Asker: &o.Asker, Ledger: &o.Ledger, Pointers: &f.Pointers, Portal: &o.Portal,
			Accounts: &o.Accounts, Acts: &o.Acts, Notifier: &o.Notifier, Drafts: &o.Drafts, Revocations: revocations,
		},
		Carrier: filing.Carrier{Env: here, Drafts: &o.Drafts, Guests: &f.Guests, Mover: &f.Mover, Portal: &o.Portal},
		Uploads: filing.Uploads{Env: here, Drafts: &o.Drafts, Attach: o.Drafts.Attach},
	}
}

// whom is assemble's value for [Office.Whom].
func (o *Office) whom(here *env.Env, copies reuse.Copies, c Config) Whom {
	w := &o.Whom
	return Whom{
		Kinds: attachment.Kinds{Env: here},
		Mandates: mandate.Register{
			Env: here, Servers: c.Mandates, Accounts: &o.Accounts, Proofs: &o.Proofs, Notifier: &o.Notifier,
			Limiter: session.NewLimiter(c.Now),
		},
		Access: mandate.Access{
			Register: &w.Mandates, Kinds: &w.Kinds, Drafts: &o.Drafts, Mover: &o.Filing.Mover, Portal: &o.Portal,
		},
		Pointers: reuse.Pointers{
			Env: here, Ledger: &o.Ledger, Asker: &o.Asker, Servers: c.Pointers, Removals: c.Destructions,
			Copies: copies,
		},
		Holder: reuse.Holder{
			Env: here, Ledger: &o.Ledger, Looks: &o.Looks, Asker: &o.Asker, Kinds: &w.Kinds, Mender: &o.Mender,
			Copies: copies, Desks: &o.Proofs,
		},
		Finder: reuse.Finder{Env: here, Asker: &o.Asker, Holder: &w.Holder, Pointers: &w.Pointers, Tracks: c.Tracks},
		drafts: &o.Drafts,
	}
}

// disposal is assemble's value for [Office.Disposal].
func (o *Office) disposal(here *env.Env, register *outgoing.Register, c Config) *destruction.Service {
	return &destruction.Service{
		Env: here, Ledger: &o.Ledger, Rights: &o.Rights, Eraser: &o.Eraser, Asker: &o.Asker,
		Offices: withNode(here, c.Offices), IsClerk: register.IsClerk, Compare: o.Auditor.Compare,
		KeyFile: o.Checker.KeyFile, Archived: archive.HandedOver,
		Books: map[retention.Book][]store.Walk{},
	}
}

// withNode lists the offices that are open and have a node. In a simulation all may be nil.
func withNode(here *env.Env, all func() []replication.Name) func() []directory.OfficeCode {
	return func() (out []directory.OfficeCode) {
		if all == nil {
			return nil
		}
		for _, name := range all() {
			if code := directory.OfficeCode(name); !here.IsClosed(code) {
				out = append(out, code)
			}
		}
		return out
	}
}

// centrePortal is [env.Env.CentrePortal].
func (o *Office) centrePortal() string {
	if o.Press.Nodes == nil {
		return ""
	}

	node, _ := o.Press.Nodes.Node(o.Portal.Copies.Centre())
	if node.Revoked != 0 {
		return ""
	}
	return node.Portal
}

// wakingPost offers the post's courier as a method.
type wakingPost struct{ *Post }

func (p wakingPost) Wake(to replication.Name) { p.Post.Wake(to) }
