package office

import (
	"motcua/node/apikey"
	"motcua/node/centre"
	"motcua/node/counter"
	"motcua/node/feed"
	"motcua/node/figures"
	"motcua/node/finder"
	"motcua/node/handover"
	"motcua/node/internal/revocation"
	"motcua/node/ledger"
	"motcua/node/lobby"
	"motcua/node/notify"
	"motcua/node/papers"
	"motcua/node/peer"
	"motcua/node/people"
	"motcua/node/premises"
	"motcua/node/press"
	"motcua/node/proof"
	"motcua/node/regain"
	"motcua/node/result"
	"motcua/node/team"
	"motcua/node/till"
	"motcua/node/view"
)

// assemble gives each room what it needs of the others and of the configuration.
func assemble(c Config) *Office {
	o := &Office{Reports: c.Reports}
	o.Premises = &premises.Premises{
		Code: c.Code, Ring: c.Ring, Store: c.Store, Blobs: c.Blobs, Directory: c.Directory, Catalogue: c.Catalogue,
		Now: c.Now, Clock: c.Clock, Log: c.Log,
	}
	o.Premises.Prepare()
	o.wireGround(c)
	o.wireViews(c)
	o.wirePersons(c)
	o.wirePapers(c)
	o.wireCustody(c)
	o.wireWork(c)
	o.wireWhom(c)
	o.wireOversight(c)
	o.wireLiaison()
	o.wireFiling(c)
	o.wireResults(c)
	o.wireEndings()
	o.wireCorrections()
	o.wireComplaints()
	o.wireProposals()
	o.wireNation(c)
	o.wireMover(c)
	o.wireHandOver(c)
	o.Accounts.Prepare()
	o.Till.Prepare()
	o.Notifier.Prepare()
	o.Feed.Prepare()
	o.Webhooks.Prepare()
	o.Regainer.Prepare()
	o.Giver.Prepare()
	return o
}

// wireGround makes the rooms that show and change no dossier.
func (o *Office) wireGround(c Config) {
	o.Looks = ledger.Looks{Premises: o.Premises}
	o.Ledger = ledger.Ledger{Premises: o.Premises}
	o.Rights = people.Rights{Premises: o.Premises}
	o.Revocations = revocation.New(o.Premises, c.Registry)
	o.SignIns = people.SignIns{Premises: o.Premises, Revocations: o.Revocations}
	o.Accounts = people.Accounts{
		Premises: o.Premises, Rights: &o.Rights, SignIns: &o.SignIns, Servers: c.People, Passwords: c.Passwords,
	}
	o.Staff = people.Staff{Premises: o.Premises, Accounts: &o.Accounts, Rights: &o.Rights}
	o.Team = team.Team{Premises: o.Premises, Ledger: &o.Ledger, Rights: &o.Rights, Staff: &o.Staff}
	o.Centre = centre.Centre{Premises: o.Premises, As: c.Steward}
	o.Signing.Premises = o.Premises
	o.Keys = apikey.Keys{Premises: o.Premises, Rights: &o.Rights, Revocations: o.Revocations}
	o.Asker = peer.Asker{Premises: o.Premises, Peers: c.Peers}
	o.Till = till.Till{Premises: o.Premises, Rights: &o.Rights, Press: &o.Press}
	o.Receipts = till.Receipts{Till: &o.Till, Looks: &o.Looks, Keys: &o.Signing, Portal: c.Portal}
	o.Reporter = till.Reporter{Till: &o.Till, Receipts: &o.Receipts}
	o.Cash = till.Cash{Till: &o.Till, Reporter: &o.Reporter}
	o.Lobby = lobby.Lobby{Premises: o.Premises, Rights: &o.Rights, Revocations: o.Revocations}
	o.Notifier = notify.Notifier{Premises: o.Premises, Ledger: &o.Ledger, Carrier: c.Carrier, Portal: c.Portal}
}

// wireViews makes the rooms that show dossiers.
func (o *Office) wireViews(c Config) {
	o.Sendings = view.Sendings{Premises: o.Premises, Progress: c.Progress}
	o.Lists = view.Lists{
		Premises: o.Premises, Ledger: &o.Ledger, Sendings: &o.Sendings, Notifier: &o.Notifier, Rights: &o.Rights,
		Team: &o.Team,
	}
	o.Sheets = view.Sheets{Premises: o.Premises, Ledger: &o.Ledger, Till: &o.Till}
	o.Desk = view.Desk{
		Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Sendings: &o.Sendings, Sheets: &o.Sheets,
		Mender: &o.Mender, Notifier: &o.Notifier, Rights: &o.Rights,
	}
	o.Portal = view.Portal{
		Premises: o.Premises, Desk: &o.Desk, Ledger: &o.Ledger, Lists: &o.Lists, Looks: &o.Looks,
		Sheets: &o.Sheets, Asker: &o.Asker, Tracks: c.Tracks, Receipts: &o.Receipts,
	}
	o.Press = press.Press{
		Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Asker: &o.Asker, Desk: &o.Desk, Portal: &o.Portal,
		Rights: &o.Rights, Nodes: c.Nodes,
	}
	o.Checker = press.Checker{Premises: o.Premises, Province: c.Province}
	o.Prover = proof.Prover{
		Premises: o.Premises, Looks: &o.Looks, Asker: &o.Asker, Desk: &o.Desk, Portal: &o.Portal,
		Province: c.Province, Witness: c.Witness,
	}
	o.Misses = finder.Misses{Premises: o.Premises, Editor: c.Numbers}
	o.Feed = feed.Feed{Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Keys: &o.Keys, Province: c.Province}
	o.Webhooks.Feed = &o.Feed
	o.Figures = figures.Counter{
		Premises: o.Premises, Ledger: &o.Ledger, Lists: &o.Lists, Rights: &o.Rights, Numbers: c.Numbers,
		Complaints: &o.Complaints, Nation: &o.Branch,
	}
}

// wirePapers makes the room that digitises papers and shows them.
func (o *Office) wirePapers(c Config) {
	o.Viewer = papers.Viewer{Desk: &o.Desk, Mender: &o.Mender, Heavy: &o.Blobs.Heavy}
	o.Viewer.Prepare()
	o.Trays = papers.Trays{
		Premises: o.Premises, Ledger: &o.Ledger, Holdings: &o.Holdings, Acts: &o.Acts, Rights: &o.Rights,
		Folder: &papers.Folder{Path: c.Scans, Now: c.Now}, Addresses: c.Addresses,
	}
	o.Trays.Prepare()
	o.Holdings = papers.Holdings{
		Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Mender: &o.Mender, Rights: &o.Rights,
	}
}

// wireCustody makes the rooms that bring dossiers back, and hand them over.
func (o *Office) wireCustody(c Config) {
	o.Regainer = regain.Regainer{
		Premises: o.Premises, Auditor: &o.Auditor, Ledger: &o.Ledger, Arrivals: &o.Arrivals, Post: &o.Post,
		Peers: c.Peers, Offices: c.Offices,
	}
	o.Mender = regain.Mender{Premises: o.Premises, Ledger: &o.Ledger, Regainer: &o.Regainer, Backup: c.Backup}
	o.Auditor = regain.Auditor{
		Premises: o.Premises, Ledger: &o.Ledger, Regainer: &o.Regainer, Registry: c.Registry,
	}
	o.Keeper = regain.Keeper{Premises: o.Premises, Post: &o.Post}
	o.Giver = handover.Giver{
		Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Mender: &o.Mender, Post: &o.Post,
		Rights: &o.Rights,
	}
	o.Taker = handover.Taker{
		Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Notifier: &o.Notifier, Post: &o.Post,
	}
}

// wireResults makes the rooms that sign, amend and check results.
func (o *Office) wireResults(c Config) {
	o.Issuer = result.Issuer{Premises: o.Premises, Keys: &o.Signing}
	o.Recalls = result.Recalls{Premises: o.Premises, Asker: &o.Asker, Offices: c.Offices}
	o.Signatures = result.Checker{
		Premises: o.Premises, Keys: &o.Signing, Ledger: &o.Ledger, Recalls: &o.Recalls, Files: &o.Mender,
		OfficeKeys: o.Checker.Keys,
	}
	o.Results = Results{Acts: &o.Acts, Issuer: &o.Issuer}
	o.Answers.Recalls, o.Prover.Standing = &o.Recalls, o.Recalls.Ask
	o.Checker.Recalls = &o.Recalls
	o.Signatures.Prepare()
}

// wireWork makes acts and post.
func (o *Office) wireWork(c Config) {
	o.Post = Post{
		Premises: o.Premises, Arrivals: &o.Arrivals, Drafts: &o.Drafts, Ledger: &o.Ledger, Looks: &o.Looks,
		Auditor: &o.Auditor, Giver: &o.Giver, Notifier: &o.Notifier, Regainer: &o.Regainer, Spool: c.Spool,
		Wake: c.Wake, Finder: c.Tracks,
	}
	o.Acts = Acts{
		Premises: o.Premises, Arrivals: &o.Arrivals, Ledger: &o.Ledger, Post: &o.Post, Auditor: &o.Auditor,
		Desk: &o.Desk, Notifier: &o.Notifier, Rights: &o.Rights, Till: &o.Till, Asker: &o.Asker,
	}
	o.Drafts = Drafts{
		Premises: o.Premises, Acts: &o.Acts, Arrivals: &o.Arrivals, Ledger: &o.Ledger, Post: &o.Post,
		Accounts: &o.Accounts, Asker: &o.Asker, Desk: &o.Desk, Mender: &o.Mender, Portal: &o.Portal,
	}
	o.Arrivals = Arrivals{
		Premises: o.Premises, Drafts: &o.Drafts, Ledger: &o.Ledger, Looks: &o.Looks, Post: &o.Post,
		Notifier: &o.Notifier, Regainer: &o.Regainer, Taker: &o.Taker, Acts: &o.Acts,
		Topics: map[string]ledger.Reader{},
	}
	o.Reception = counter.Reception{
		Premises: o.Premises, Ledger: &o.Ledger, Acts: &o.Acts, Drafts: &o.Drafts, Post: &o.Post, Rights: &o.Rights,
		Till: &o.Till, Links: &o.Links,
	}
	o.Ratings = Ratings{
		Premises: o.Premises, Ledger: &o.Ledger, Asker: &o.Asker, Lists: &o.Lists, Portal: &o.Portal,
		Rights: &o.Rights,
	}
	o.Answers = Answers{
		Links: &o.Links, Topics: peer.Topics{},
		Premises: o.Premises, Ledger: &o.Ledger, Looks: &o.Looks, Ratings: &o.Ratings, Accounts: &o.Accounts,
		Asker: &o.Asker, Keeper: &o.Keeper, Portal: &o.Portal, Prover: &o.Prover, Press: &o.Press,
	}
}
