package office

import (
	"context"
	"io"
	"log/slog"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/client"
	"motcua/node/account"
	"motcua/node/account/apikey"
	"motcua/node/account/techid"
	"motcua/node/backup/recovery"
	"motcua/node/base/clock"
	"motcua/node/casework/attachment"
	"motcua/node/casework/consultation"
	"motcua/node/casework/correction"
	"motcua/node/casework/counter"
	"motcua/node/casework/customer"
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
	"motcua/node/result/printing"
	"motcua/node/result/proof"
	"motcua/node/result/registry"
	"motcua/node/signing"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/quota"
	"motcua/node/store/tombstone"
	"motcua/node/store/tombstone/revocation"
	"motcua/replication"
)

// Office is the rooms of one office, wired together. Each is safe for concurrent use.
type Office struct {
	*env.Env
	Looks    ledger.Looks
	Ledger   ledger.Ledger
	Rights   account.Rights
	SignIns  account.SignIns
	Accounts account.Accounts
	Staff    account.Staff
	Proofs   account.Proofs
	TechIDs  techid.Register
	Team     team.Team
	Signing  signing.Keys
	Asker    peer.Asker
	Keys     apikey.Keys
	Till     payment.Service
	Receipts payment.Receipts
	Reporter payment.Reporter
	Cash     payment.Cash
	Lobby    queue.Service

	Revocations *revocation.Register // nil in a simulation

	Notifier notify.Notifier
	Sendings query.Sendings
	Lists    query.Lists
	Sheets   query.Sheets
	Desk     query.Desk
	Portal   query.Portal
	Holdings attachment.Holdings
	Trays    attachment.Trays
	Viewer   attachment.Viewer
	Prover   proof.Prover
	Press    printing.Printer
	Checker  printing.Checker
	Figures  statistics.Counter
	Public   publish.Service
	Outages  outage.Register
	Clocks   outage.Clocks
	Contact  contact.Service
	Watch    escalation.Service
	Urges    urge.Service
	Misses   finder.Misses
	Feed     events.Feed
	Webhooks events.Webhooks
	Regainer recovery.Recoverer
	Mender   recovery.Mender
	Auditor  recovery.Auditor
	Keeper   recovery.Keeper
	Giver    handover.Giver
	Taker    handover.Taker
	Post     Post
	Acts     Acts
	Drafts   Drafts
	Arrivals Arrivals
	Ratings  Ratings
	Answers  Answers

	Centre        console.Console
	Persons       customer.Register
	Links         customer.Links
	CentreInbox   inbox.Service
	Liaison       consultation.Service
	Filing        Filing
	Quota         *quota.Quota
	Whom          Whom
	Reception     counter.Reception
	Certification *certification.Books
	Plots         *plots.Register
	Outreach      offer.Service
	Mover         migrate.Mover

	Personal   privacy.Service
	Exposure   exposure.Service
	Complaints complaint.Register
	Endings    termination.Service
	Eraser     erasure.Eraser
	Disposal   *destruction.Service

	Corrections correction.Corrections
	Messages    messaging.Service

	Returns delivery.Returns
	Shelf   delivery.Shelf

	Issuer     result.Issuer
	Recalls    result.Recalls
	Signatures result.Checker
	Results    Results
	Registry   registry.Registry
	Proposals  approval.Queue

	Credits reconcile.Service
	Money   money.Service
	Mirrors bridge.Mirrors
	Branch  bridge.Branch
	Bridge  bridge.Bridge

	Checkout checkout.Service

	Reports Reports
}

// New makes an office. It reads no dossier, so the data can be migrated before [Office.Begin].
func New(c Config) *Office {
	if c.Now == nil {
		c.Now = time.Now
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	if c.Wake == nil {
		c.Wake = func(replication.Name) {}
	}
	if c.Progress == nil {
		c.Progress = func(replication.Name, replication.Queued) (p replication.Progress) { return p }
	}
	if c.Ring == nil {
		c.Ring = machinekey.NewRing(c.Identity)
	}
	o := assemble(c)
	o.Store.SetHousekeeping(o.LifeCycles.IsRebuilt)
	store.SetIndexer(o.Store, o.LifeCycles.Write)
	o.Mender.WatchFiles()
	return o
}

// Begin readies the office for work, and removes from the spool the parcels that no act came to send.
func (o *Office) Begin() {
	o.Post.sweepSpool()
	o.Auditor.NotePlace()
	o.openRegister()
	o.Till.LoadRates()
}

// Config is what an office works with. All fields but Ring, Province, Witness, Offices, Carrier, Portal, Backup, Now,
// Clock, Log, Registry, Wake and Progress are required.
type Config struct {
	Code     directory.OfficeCode
	Identity *machinekey.Private
	// Ring holds Identity and is where another takes its place; by default there is none.
	Ring      *machinekey.Ring
	Store     *store.Store
	Blobs     *blob.Store
	Spool     Spool
	Directory env.Directory
	Catalogue env.Catalogue
	Calls
	Peers     peer.Peers
	Passwords account.Passwords
	// Province and Witness are for evidence that outsiders check. They may be nil: then none is given, and without a
	// witness all of it is dated by this office's clock alone.
	Province proof.Province
	Witness  proof.Witness
	// Registry keeps the lease of codes, and tells whether this node is an old copy. It may be nil (a simulation).
	Registry recovery.Registry
	// Offices are those that have a node. Some of them are asked after the start what they keep of this one; nil:
	// nobody is.
	Offices func() []replication.Name
	// IsUp tells whether another office is online. Nil takes all for that.
	IsUp func(replication.Name) bool
	// Procedures lists those in force on a day. Like Offices, it is required of a bridge.
	Procedures func(directory.Date) []directory.Procedure
	// OpenOffices lists those of a day, with or without a node. Moving in needs it to find an office by its name.
	OpenOffices func(directory.Date) []directory.Office
	// Nodes gives the addresses of portals, for printed sheets; it may be nil.
	Nodes printing.Nodes
	// Carrier brings notices to applicants; nil: they are told nothing. Portal is the address in them that people
	// type, "" for none.
	Carrier notify.Carrier
	Portal  string
	// Backup writes a sealed file that the guardian keeps of this office; nil: there is none.
	Backup func(ctx context.Context, blob digest.Digest, size int64, w io.Writer) error
	// Scans is the folder into which the scanner writes, and Addresses where phones reach the node. Both may be zero.
	Scans     string
	Addresses attachment.Addresses
	// Now is the time, time.Now by default. Clock tells when it is in doubt; nil: never.
	Now   func() time.Time
	Clock *clock.Clock
	// Log defaults to nothing.
	Log *slog.Logger
	// Wake is called with the recipient of a parcel just committed. It must not block.
	Wake func(replication.Name)
	// Progress tells how a parcel that waits is coming along; by default nothing is known.
	Progress func(replication.Name, replication.Queued) replication.Progress
}

// Calls are the questions that only the directory's servers answer, by the room that asks them.
type Calls struct {
	People  account.Servers
	Tracks  query.Tracks
	Reports Reports
	Numbers statistics.Numbers

	// Mandates and Pointers may be nil in a simulation.
	Mandates mandate.Servers
	Pointers reuse.Servers
	// Destructions may be nil in a simulation.
	Destructions interface {
		erasure.Servers
		Unpoint(context.Context, []directory.Tag) error
	}
	// Deposits and Contact may be nil in a simulation.
	Deposits tombstone.Servers
	Contact  contact.Servers
	// Steward asks for the people of the province; nil in a simulation that has none.
	Steward func(directory.Account) admin.Tool
}

// CallsOf has a client of the directory answer all calls.
func CallsOf(c *client.Client) Calls {
	return Calls{
		People: account.Servers{
			Logins: c, Doors: c, Own: c, Factors: c, Grants: c, Access: c, Proofs: c, Erasures: c, Vouchers: c,
			Declarations: client.Persons{Client: c},
		},
		Tracks: c, Reports: c, Numbers: c, Steward: c.AsSteward,
		Mandates: client.Persons{Client: c}, Pointers: client.Persons{Client: c},
		Destructions: client.Destructions{Client: c}, Deposits: client.Deposits{Client: c}, Contact: c,
	}
}

// openRegister begins the register of outgoing documents. It runs behind NotePlace: data that never had a register
// have lost none of its numbers.
func (o *Office) openRegister() {
	if err := o.Results.Outgoing.Open(context.Background(), o.Proposals.Drafts.NumberedThisYear); err != nil {
		o.Log.Error("the register of outgoing documents is not begun", "err", err)
	}
}
