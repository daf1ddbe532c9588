package office

import (
	"context"
	"io"
	"log/slog"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/identity"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/steward"
	"motcua/node/apikey"
	"motcua/node/blob"
	"motcua/node/bridge"
	"motcua/node/centre"
	"motcua/node/complaint"
	"motcua/node/counter"
	"motcua/node/credit"
	"motcua/node/delivery"
	"motcua/node/ending"
	"motcua/node/feed"
	"motcua/node/figures"
	"motcua/node/finder"
	"motcua/node/handover"
	"motcua/node/internal/base/clock"
	"motcua/node/internal/casework/inbox"
	"motcua/node/internal/casework/messaging"
	"motcua/node/internal/casework/rectify"
	"motcua/node/internal/casework/registry"
	"motcua/node/internal/casework/urge"
	"motcua/node/internal/certification/certify"
	"motcua/node/internal/certification/plots"
	"motcua/node/internal/offers/outreach"
	"motcua/node/internal/provider/checkout"
	"motcua/node/internal/provider/techid"
	"motcua/node/internal/records/disposal"
	"motcua/node/internal/records/erasure"
	"motcua/node/internal/records/exposure"
	"motcua/node/internal/records/money"
	"motcua/node/internal/records/personal"
	"motcua/node/internal/records/quota"
	"motcua/node/internal/recovery/deposit"
	"motcua/node/internal/recovery/revocation"
	"motcua/node/internal/statistics/publish"
	"motcua/node/ledger"
	"motcua/node/liaison"
	"motcua/node/lobby"
	"motcua/node/mandate"
	"motcua/node/movein"
	"motcua/node/notify"
	"motcua/node/outage"
	"motcua/node/papers"
	"motcua/node/peer"
	"motcua/node/people"
	"motcua/node/persons"
	"motcua/node/premises"
	"motcua/node/press"
	"motcua/node/proof"
	"motcua/node/proposal"
	"motcua/node/regain"
	"motcua/node/result"
	"motcua/node/reuse"
	"motcua/node/signing"
	"motcua/node/store"
	"motcua/node/team"
	"motcua/node/till"
	"motcua/node/view"
	"motcua/node/watch"
	"motcua/replication"
)

// Office is the rooms of one office, wired together. Each is safe for concurrent use.
type Office struct {
	*premises.Premises
	Looks    ledger.Looks
	Ledger   ledger.Ledger
	Rights   people.Rights
	SignIns  people.SignIns
	Accounts people.Accounts
	Staff    people.Staff
	Proofs   people.Proofs
	TechIDs  techid.Register
	Team     team.Team
	Signing  signing.Keys
	Asker    peer.Asker
	Keys     apikey.Keys
	Till     till.Till
	Receipts till.Receipts
	Reporter till.Reporter
	Cash     till.Cash
	Lobby    lobby.Lobby

	Revocations *revocation.Register // nil in a simulation

	Notifier notify.Notifier
	Sendings view.Sendings
	Lists    view.Lists
	Sheets   view.Sheets
	Desk     view.Desk
	Portal   view.Portal
	Holdings papers.Holdings
	Trays    papers.Trays
	Viewer   papers.Viewer
	Prover   proof.Prover
	Press    press.Press
	Checker  press.Checker
	Figures  figures.Counter
	Public   publish.Service
	Outages  outage.Register
	Clocks   outage.Clocks
	Watch    watch.Watch
	Urges    urge.Service
	Misses   finder.Misses
	Feed     feed.Feed
	Webhooks feed.Webhooks
	Regainer regain.Regainer
	Mender   regain.Mender
	Auditor  regain.Auditor
	Keeper   regain.Keeper
	Giver    handover.Giver
	Taker    handover.Taker
	Post     Post
	Acts     Acts
	Drafts   Drafts
	Arrivals Arrivals
	Ratings  Ratings
	Answers  Answers

	Centre        centre.Centre
	Persons       persons.Register
	Links         persons.Links
	CentreInbox   inbox.Service
	Liaison       liaison.Liaison
	Filing        Filing
	Quota         *quota.Quota
	Whom          Whom
	Reception     counter.Reception
	Certification *certify.Books
	Plots         *plots.Register
	Outreach      outreach.Service
	Mover         movein.Mover

	Personal   personal.Service
	Exposure   exposure.Service
	Complaints complaint.Register
	Endings    ending.Endings
	Eraser     erasure.Eraser
	Disposal   *disposal.Service

	Corrections rectify.Corrections
	Messages    messaging.Service

	Returns delivery.Returns
	Shelf   delivery.Shelf

	Issuer     result.Issuer
	Recalls    result.Recalls
	Signatures result.Checker
	Results    Results
	Registry   registry.Registry
	Proposals  proposal.Queue

	Credits credit.Credits
	Money   money.Service
	Mirrors bridge.Mirrors
	Branch  bridge.Branch
	Bridge  bridge.Bridge

	Checkout checkout.Service

	Reports Reports
}

// MessageDraft is what [Office.Messages] takes, for programs that cannot import its package.
type MessageDraft = messaging.Draft

// New makes an office, and removes from the spool the parcels that no act came to send. Nothing runs before
// Background.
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
		c.Ring = identity.NewRing(c.Identity)
	}
	o := assemble(c)
	o.Store.SetHousekeeping(o.LifeCycles.IsRebuilt)
	store.SetIndexer(o.Store, o.LifeCycles.Write)
	o.Mender.WatchFiles()
	o.Post.sweepSpool()
	o.Auditor.NotePlace()
	o.openRegister()
	o.Till.LoadRates()
	o.Ledger.RenewAtOnce()
	return o
}

// Config is what an office works with. All fields but Ring, Province, Witness, Offices, Carrier, Portal, Backup, Now,
// Clock, Log, Registry, Wake and Progress are required.
type Config struct {
	Code     directory.OfficeCode
	Identity *identity.Private
	// Ring holds Identity and is where another takes its place; by default there is none.
	Ring      *identity.Ring
	Store     *store.Store
	Blobs     *blob.Store
	Spool     Spool
	Directory premises.Directory
	Catalogue premises.Catalogue
	Calls
	Peers     peer.Peers
	Passwords people.Passwords
	// Province and Witness are for evidence that outsiders check. They may be nil: then none is given, and without a
	// witness all of it is dated by this office's clock alone.
	Province proof.Province
	Witness  proof.Witness
	// Registry keeps the lease of codes, and tells whether this node is an old copy. It may be nil (a simulation).
	Registry regain.Registry
	// Offices are those that have a node. Some of them are asked after the start what they keep of this one; nil:
	// nobody is.
	Offices func() []replication.Name
	// Procedures lists those in force on a day. Like Offices, it is required of a bridge.
	Procedures func(directory.Date) []directory.Procedure
	// OpenOffices lists those of a day, with or without a node. Moving in needs it to find an office by its name.
	OpenOffices func(directory.Date) []directory.Office
	// Nodes gives the addresses of portals, for printed sheets; it may be nil.
	Nodes press.Nodes
	// Carrier brings notices to applicants; nil: they are told nothing. Portal is the address in them that people
	// type, "" for none.
	Carrier notify.Carrier
	Portal  string
	// Backup writes a sealed file that the guardian keeps of this office; nil: there is none.
	Backup func(ctx context.Context, blob digest.Digest, size int64, w io.Writer) error
	// Scans is the folder into which the scanner writes, and Addresses where phones reach the node. Both may be zero.
	Scans     string
	Addresses papers.Addresses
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
	People  people.Servers
	Tracks  view.Tracks
	Reports Reports
	Numbers figures.Numbers

	// Mandates and Pointers may be nil in a simulation.
	Mandates mandate.Servers
	Pointers reuse.Servers
	// Destructions may be nil in a simulation.
	Destructions interface {
		erasure.Servers
		Unpoint(context.Context, []directory.Tag) error
	}
	// Deposits may be nil in a simulation.
	Deposits deposit.Servers
	// Steward asks for the people of the province; nil in a simulation that has none.
	Steward func(directory.Account) steward.Tool
}

// CallsOf has a client of the directory answer all calls.
func CallsOf(c *client.Client) Calls {
	return Calls{
		People: people.Servers{
			Logins: c, Doors: c, Own: c, Factors: c, Grants: c, Access: c, Proofs: c, Erasures: c, Vouchers: c,
			Declarations: client.Persons{Client: c},
		},
		Tracks: c, Reports: c, Numbers: c, Steward: c.AsSteward,
		Mandates: client.Persons{Client: c}, Pointers: client.Persons{Client: c},
		Destructions: client.Destructions{Client: c}, Deposits: client.Deposits{Client: c},
	}
}

// openRegister begins the register of outgoing documents. It runs behind NotePlace: data that never had a register
// have lost none of its numbers.
func (o *Office) openRegister() {
	if err := o.Results.Outgoing.Open(context.Background(), o.Proposals.Drafts.NumberedThisYear); err != nil {
		o.Log.Error("the register of outgoing documents is not begun", "err", err)
	}
}
