package server

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/backup"
	"motcua/node/backup/restorecheck"
	"motcua/node/backup/scrub"
	"motcua/node/backup/settingscopy"
	"motcua/node/base/atom"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/contact"
	"motcua/node/office/config"
	"motcua/node/payment"
	"motcua/node/records/selfaudit"
	"motcua/node/server/https"
	"motcua/node/server/standby"
	"motcua/node/server/update"
	"motcua/node/signing"
	"motcua/node/store"
	"motcua/node/web/archivepack"
	"motcua/replication"
	"motcua/replication/bundle"
	"motcua/replication/job"
	"motcua/replication/transfer"
)

// tools answers the commands that only pass a request on to one part of the node.
type tools struct {
	*parts
}

// Status is what a node says of itself.
type Status struct {
	Office    string   `json:"office"`
	Portal    string   `json:"portal"`
	Version   string   `json:"version"`
	Started   int64    `json:"started"` // Unix seconds
	Line      bool     `json:"line"`    // false during a drill: every packet is dropped
	Edition   uint64   `json:"edition"`
	Waiting   int      `json:"waiting"` // parcels without a receipt
	Connected []string `json:"connected"`
	Seen      int      `json:"seen"`      // peers that gossip knows
	Directory bool     `json:"directory"` // a server of the directory answers
	// Sent counts the bytes that went to other machines of the province since the start.
	Sent int64 `json:"sent"`
	// Ahead is by how many nanoseconds this clock was ahead of the directory's when they were last compared, within
	// some seconds.
	Ahead *time.Duration `json:"ahead,omitempty"`
	// Clock is set while the machine's clock is in doubt.
	Clock *ClockDoubt `json:"clock,omitempty"`
	// Forks counts the editions kept as evidence that the directory contradicts itself; 0 where all is well.
	Forks int       `json:"forks,omitempty"`
	Keys  KeyStatus `json:"keys"`
	// Backup tells how far the guardian has this node's backup.
	Backup   backup.Status `json:"backup"`
	HTTPS    *https.Status `json:"https,omitempty"`
	Settings config.Status `json:"settings"`
	// Standby is nil where the office has none. A standby itself fills only this, Office, Version and Started.
	Standby *standby.Status `json:"standby,omitempty"`
	// UnreadFiles are those of the settings that cannot be read for the backup.
	UnreadFiles []settingscopy.Unread `json:"unread_files,omitempty"`
	// Drills tell whether that backup restores.
	Drills restorecheck.Record `json:"drills"`
	// Data tells what is lost or damaged, and when everything was last read through.
	Data scrub.Report `json:"data"`
	// Audit tells whether the office's records agreed at the last self-audit.
	Audit selfaudit.Summary `json:"audit,omitzero"`
	// Calendar tells how far the calendar of working days reaches that this node has.
	Calendar directory.CalendarReach `json:"calendar"`
	// NoContact names this office if the directory has no telephone number or address of it.
	NoContact []directory.OfficeCode `json:"noContact,omitempty"`
	// Unsent is all that waits, oldest first; Refused all that its recipients will never take, newest first.
	Unsent  []Unsent  `json:"unsent"`
	Refused []Refused `json:"refused"`
	// Limits are those of large parcels.
	Limits transfer.Limits `json:"limits"`
	// Lanes are the ways of bulk over long and lossy lines; none where plain streams fill the line.
	Lanes []LaneStatus `json:"lanes,omitempty"`
	// Receipts tells how the electronic fee receipts stand.
	Receipts *payment.Standing `json:"receipts,omitempty"`
	// Signing is about the certified keys and the trusted roots.
	Signing signing.Status `json:"signing"`
	// Reading is nil on a node without pages.
	Reading *ReadingStatus `json:"reading,omitempty"`
	// Protection is nil if it cannot be read.
	Protection *Protection `json:"protection,omitempty"`
	// Notices are the channels to applicants.
	Notices []NoticeStatus `json:"notices"`
	// Update tells how the node stands to the release that the directory offers.
	Update update.Status `json:"update"`
	// Fingerprint is that of the province, by which outsiders check evidence.
	Fingerprint directory.Fingerprint `json:"fingerprint"`
	// Jobs are the node's background jobs, by name.
	Jobs []job.Status `json:"jobs"`
}

// Status asks the node how it is.
func (n *Server) Status() (Status, error) {
	s := Status{
		Office: string(n.enrolment.Office), Portal: n.enrolment.Portal, Fingerprint: n.genesis.Charter().Fingerprint(),
		Version: n.cfg.Version, Started: n.cfg.Now().Add(-running(n.folder)).Unix(),
		Line: n.link.Line(), Edition: n.replica.Number(), Connected: []string{}, Seen: len(n.gossip.Members()),
		Directory: n.DirectoryInReach(), Forks: n.follower.Forks(),
		Keys: n.rotation.keyStatus(), Backup: n.backup.Status(),
	}
	s.UnreadFiles = settingscopy.Check(n.store, n.cfg.Dir)
	s.Ahead, s.Clock = clockStatus(n)
	s.HTTPS, s.Settings = httpsStatus(n.parts), n.setup.Status()
	s.Signing = n.office.Signing.Status(context.Background())
	s.Reading, s.Standby = atom.Load(&n.reading), n.primary.Status()
	s.Protection = protectionOf(n.parts)
	s.Keys.Revoked, s.Sent = n.Revoked(), n.link.Sent()
	s.Update, s.Jobs = n.updates.Status(), n.jobs.Status()
	here, _ := n.replica.Office(n.office.Code)
	s.NoContact = directory.WithoutContact(n.office.Today(), contact.Apply(n.store, here))
	days, _ := n.replica.Calendar()
	s.Calendar = days.Reach(n.today())
	for _, name := range n.link.Connected() {
		s.Connected = append(s.Connected, string(name))
	}
	s.Limits, s.Lanes = n.courier.Limits(), laneStatus(n.link)
	strip, err := n.office.Sendings.Strip()
	s.Waiting = strip.Waiting
	if err == nil {
		s.Unsent, s.Refused, err = n.settings.unsettled()
	}
	if s.Receipts = new(payment.Standing); err == nil {
		*s.Receipts, err = n.office.Reporter.Standing()
	}
	if err == nil {
		s.Notices, err = n.settings.noticeStatus()
	}
	if err == nil {
		s.Drills, _ = restorecheck.RecordOf(n.store) // damage to it is told by Data
		s.Data, err = scrub.ReportOf(n.store, n.cfg.Now())
	}
	if err == nil {
		s.Audit, err = n.office.SelfAudit().Summary()
	}
	return s, err
}

// Admin is what the tools of this machine may ask, over a socket that only the owner of the data folder can open.
func (n *Server) Admin() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /status", n.adminStatus)
	mux.HandleFunc("GET /probe", n.adminProbe)
	mux.HandleFunc("POST /findings", withRequest(maxFindings, n.keepFindings))
	mux.HandleFunc("POST /line", n.tools.adminLine)
	mux.HandleFunc("POST /retry", n.settings.adminRetry)
	mux.HandleFunc("POST /check", n.tools.adminCheck)
	mux.HandleFunc("GET /audit", n.adminAudit)
	mux.HandleFunc("POST /drill", n.tools.adminDrill)
	mux.HandleFunc("POST /settle", n.tools.adminSettle)
	mux.HandleFunc("POST /export", withRequest(maxExportRequest, n.tools.tables().Next))
	mux.HandleFunc("POST /export/terms", withRequest(maxExportRequest, n.tools.settleExport))
	mux.HandleFunc("POST /breach", withRequest(4096, n.tools.assessBreach))
	mux.HandleFunc("GET /breach/runs", n.tools.adminBreachRuns)
	mux.HandleFunc("GET /inventory", n.tools.adminInventory)
	mux.HandleFunc("POST /limits", n.settings.adminLimits)
	mux.HandleFunc("POST /limits/province", n.settings.adminProvinceLimits)
	mux.HandleFunc("POST /identity", n.settings.adminIdentity)
	mux.HandleFunc("POST /connections", n.adminConnections)
	outside{n.parts}.routes(mux)
	archiveRoutes(mux, archivepack.Packer{Office: n.office, Offices: n.replica, Version: n.cfg.Version})
	moveInRoutes(mux, &n.office.Mover)
	mux.HandleFunc("POST /receipts", n.settings.adminReceipts)
	mux.HandleFunc("GET /signing", n.settings.adminShowSigning)
	mux.HandleFunc("POST /signing", n.settings.adminSigning)
	mux.HandleFunc("GET /signing/uses", n.settings.adminKeyUses)
	mux.HandleFunc("GET /notices", n.settings.adminShowNotices)
	mux.HandleFunc("POST /notices", n.settings.adminNotices)
	mux.HandleFunc("POST /notices/try", n.settings.adminTryNotices)
	mux.HandleFunc("GET /hand-over", n.tools.adminHandOver)
	mux.HandleFunc("POST /hand-over", n.tools.adminOrderHandOver)
	mux.HandleFunc("POST /program-key", n.tools.adminProgramKey)
	mux.HandleFunc("POST /rotate", n.rotation.adminRotate)
	mux.HandleFunc("GET /offices", n.tools.adminOffices)
	mux.HandleFunc("GET /edition", n.tools.adminWriteEdition)
	mux.HandleFunc("POST /edition", n.tools.adminInstallEdition)
	bundle.Handler{Gather: n.contents, Take: n.readBundle, Log: n.log}.Mount(mux)
	mux.HandleFunc("GET /records", n.tools.adminRecords)
	mux.HandleFunc("GET /relay", n.tools.adminRelay)
	mux.HandleFunc("GET /guardian", n.tools.adminGuardian)
	mux.HandleFunc("POST /forget-backup", n.tools.adminForgetBackup)
	mux.HandleFunc("POST /backup-key", n.tools.adminBackupKey)
	mux.HandleFunc("POST /relay/drop", n.tools.adminRelayDrop)
	updateRoutes(mux, n.updates)
	standbyRoutes(mux, n.folder)
	return mux
}

func (n *Server) adminStatus(w http.ResponseWriter, _ *http.Request) {
	s, err := n.Status()
	answer(w, s, err)
}

// adminLine pulls the cable or plugs it in again: {"up": false}.
func (tl *tools) adminLine(w http.ResponseWriter, r *http.Request) {
	var in struct{ Up bool }
	if !readRequest(w, r, "switch line", 1024, &in) {
		return
	}
	tl.link.SetLine(in.Up)
	if in.Up {
		tl.follower.Retry()
		tl.office.Notifier.Wake()
		if err := tl.courier.WakeAll(r.Context()); err != nil {
			tl.log.Error("the line is up, but waiting parcels go only at their next attempt", "err", err)
		}
	}
	answer(w, map[string]bool{"up": in.Up}, nil)
}

// decodeRequest reads a request's JSON body, of at most limit bytes.
func decodeRequest(w http.ResponseWriter, r *http.Request, limit int64, v any) error {
	return json.NewDecoder(http.MaxBytesReader(w, r.Body, limit)).Decode(v)
}

// withRequest answers with what do makes of a request's JSON body, of at most limit bytes.
func withRequest[In, Out any](limit int64, do func(context.Context, In) (Out, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var in In
		var out Out
		err := decodeRequest(w, r, limit, &in)
		if err == nil {
			out, err = do(r.Context(), in)
		}
		answer(w, out, err)
	}
}

// readRequest is decodeRequest for a handler that cannot go on without the body. It answers a malformed one itself.
func readRequest(w http.ResponseWriter, r *http.Request, op string, limit int64, v any) (ok bool) {
	if decodeRequest(w, r, limit, v) != nil {
		http.Error(w, op+": malformed request", http.StatusBadRequest)
		return false
	}
	return true
}

func answer(w http.ResponseWriter, v any, err error) {
	if err != nil {
		http.Error(w, err.Error(), http.StatusUnprocessableEntity)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(v)
}

// The bounds of one bundle, each for parcels and for receipts: to one office, and to all. A reader takes
// bundle.MaxParts.
const (
	maxBundleOne = 1000
	maxBundleAll = 20_000
)

// bundleShare is how many parcels and how many receipts each of some offices has room for; the rest goes with the next
// bundle.
func bundleShare(offices int) int { return max(1, min(maxBundleOne, maxBundleAll/max(1, offices))) }

// Bundle tells the name of a bundle for offices, or for every office something waits for, and returns what writes it.
func (n *Server) Bundle(to []string) (name string, write func(io.Writer) error, err error) {
	c, err := n.contents(to)
	return bundle.FileName(c.From, c.Created), func(w io.Writer) error { return bundle.Write(w, c) }, err
}

// contents gathers what waits for the offices, and the receipts they may not have got: those for the parcels they sent
// last.
func (n *Server) contents(to []string) (c bundle.Contents, err error) {
	c = bundle.Contents{
		From: n.self(), Created: n.cfg.Now().In(directory.Zone), Chunk: n.spool.Chunk,
		EditionNumber: n.replica.Number(),
	}
	if c.Edition, err = edition.Pack(n.replica.Bytes()); err != nil {
		return c, err
	}
	err = n.store.View(func(t *store.Tx) error {
		names, err := t.Parcels().OutgoingPeers()
		if err != nil {
			return err
		}
		for _, o := range n.replica.Nodes() {
			names = append(names, replication.Name(o.Office)) // a receipt may be owed where nothing waits
		}
		if len(to) > 0 {
			names = nil
			for _, o := range to {
				if err := n.knows(directory.OfficeCode(o)); err != nil {
					return fmt.Errorf("write bundle: %w", err)
				}
				names = append(names, replication.Name(o))
			}
		}
		sorting.Sort(names)
		names = slices.Compact(names)
		c.Files = n.bundleFiles(names)
		if c.Retired, err = n.bundleRetired(names); err != nil {
			return fmt.Errorf("write bundle: %w", err)
		}
		for _, name := range names {
			if err := gather(t, name, bundleShare(len(names)), &c); err != nil {
				return err
			}
		}
		return n.relay.AddTo(&c, names...)
	})
	return c, err
}

// knows tells whether an office that a person has named has a node.
func (n *parts) knows(o directory.OfficeCode) error {
	if _, known := n.replica.Node(o); !known {
		return fmt.Errorf("no office %s with a node in edition %d; name offices by their codes", o, n.replica.Number())
	}
	return nil
}

func gather(t *store.Tx, name replication.Name, n int, c *bundle.Contents) error {
	ps, err := t.Parcels().Waiting(name, n)
	if err != nil {
		return err
	}
	rs, err := t.Parcels().ReceiptsTo(name, n)
	c.Parcels, c.Receipts = append(c.Parcels, ps...), append(c.Receipts, rs...)
	return err
}
