package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/escrow"
	"motcua/directory"
	"motcua/directory/replica"
	"motcua/directory/replica/follow"
	"motcua/node/backup"
	"motcua/node/backup/recovery"
	"motcua/node/backup/settingscopy"
	"motcua/node/office"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/clonecheck"
	"motcua/replication/storage/disk"
	"motcua/replication/storage/keyfile"
	"motcua/replication/transport"
)

// The names in the data folder of what is backed up, kept for others, and being restored.
const (
	backupFolder  = "backup"
	keepFolder    = "guardian"
	restoreFolder = "restore"
	backupKeyFile = "backup.key"
	requestFile   = "request"
	tokenFile     = "token" // its office and its hash
)

// backups are a node's own backup, and those that it keeps for other offices.
type backups struct {
	backupKey *backupserver.KeyFile
	backup    *backup.Streamer
	guardian  *backupserver.Server
	claim     *clonecheck.Claim // only the machine with the seat writes the backup
}

func (n *folder) openBackups(l *transport.Transport, o *office.Office) (backups, error) {
	// A crash at the end of a restore leaves the segments that were fetched, and may have come before the settings.
	if _, err := os.Stat(n.path(restoreFolder)); err == nil {
		if _, err := settingscopy.PutBack(n.store, n.cfg.Dir); err != nil {
			return backups{}, err
		}
	}
	// The segments must not outlive a destruction.
	if err := os.RemoveAll(n.path(restoreFolder)); err != nil {
		return backups{}, err
	}
	key, err := backupserver.OpenKeyFile(n.path(backupKeyFile), n.genesis.Recovery)
	if err != nil {
		return backups{}, err
	}
	g := &guardianship{folder: n}
	others, err := backupserver.Open(backupserver.Config{
		Dir: n.path(keepFolder), Link: l, Resolver: n.replica, Key: key, Limits: g.limits, Log: n.log,
		Serves: g.serves, Now: n.cfg.Now,
		Succeeds: func(heir, closed replication.Name) bool {
			return directory.Succeeds(directory.OfficeCode(heir), directory.OfficeCode(closed),
				n.today(), n.replica.Office)
		},
	})
	if err != nil {
		return backups{}, err
	}

	claim := n.newClaim(l)
	putBack := func(ctx context.Context, until time.Time) error {
		claim.Renew(ctx, seatWait) // a second machine may be writing the backup
		o.Regainer.ExpectBackup()
		return o.Regainer.PutBack(ctx, until)
	}
	own, err := backup.New(backup.Config{
		Dir: n.path(backupFolder), Self: n.self(), Ring: n.ring, Link: l, Guardians: g.guardians, Key: key,
		Store: n.store, Blobs: n.blobs, Now: n.cfg.Now, Log: n.log, PutBack: putBack,
		Scratch: filepath.Join(n.path(drillFolder), backupFolder),
		Former:  func() []replication.Name { return g.everGuarding(n.enrolment.Office) }, Local: others,
		Closed: func() ([]backup.Closed, error) { return n.closedBefore(o, g) }, Rewrites: n.rewrites,
		Via: g.via, Wanted: g.wanted, Before: n.copySettings, Current: o.Auditor.EndDoubt, RolledBack: n.rolledBack(),
		Admit: func(ctx context.Context) error {
			claim.Confirm(ctx, seatWait)
			return ctx.Err()
		},
	})
	if err != nil {
		return backups{}, err
	}

	if n.unanswered {
		n.doubtNumbers(context.Background(), o, own)
	}
	n.clock.OnTold(func() { n.extendDoubt(o) })

	n.store.SetHousekeeping(housekeeping(o))
	store.CountWork(n.store, own.Worked)
	o.Eraser.BackedUp = func() bool { clean, _ := own.Clean(); return clean }
	o.Eraser.LastCopy = own.LastCopy
	return backups{key, own, others, claim}, nil
}

func (n *folder) copySettings(ctx context.Context) {
	if err := settingscopy.Keep(ctx, n.store, n.cfg.Dir); err != nil && ctx.Err() == nil {
		n.log.Warn("the backup lacks the latest settings", "err", err)
	}
}

func (n *folder) rewrites() (done uint64, err error) {
	err = n.store.View(func(t *store.Tx) (err error) { _, done, err = t.Rewrites(); return err })
	return done, err
}

// closedBefore lists the closed offices that this one has taken over from, with who may have their backups.
func (n *folder) closedBefore(own *office.Office, g *guardianship) (out []backup.Closed, err error) {
	today := n.today()
	var destroyed map[directory.OfficeCode]time.Time
	for todo := n.replica.Formerly(n.enrolment.Office); len(todo) > 0; todo = todo[1:] {
		o := todo[0]
		listed := func(c backup.Closed) bool { return c.Office == replication.Name(o.Code) }
		if slices.ContainsFunc(out, listed) || !directory.Succeeds(n.enrolment.Office, o.Code, today, n.replica.Office) {
			continue
		}
		if destroyed == nil {
			if destroyed, err = own.Eraser.LastDestroyed(); err != nil {
				return nil, err
			}
		}
		earlier := n.replica.Formerly(o.Code) // it has had their dossiers too
		todo = append(todo, earlier...)
		c := backup.Closed{Office: replication.Name(o.Code), Guardians: g.everGuarding(o.Code)}
		for _, gave := range append(earlier, o) {
			if destroyed[gave.Code].After(c.Destroyed) {
				c.Destroyed = destroyed[gave.Code]
			}
		}
		out = append(out, c)
	}
	return out, nil
}

// Guarding is what a guardian says of itself.
type Guarding struct {
	Key  uint32              `json:"key"` // number of the province's key for backups; 0: it has none
	Kept []backupserver.Kept `json:"kept"`
}

func (tl *tools) adminGuardian(w http.ResponseWriter, _ *http.Request) {
	kept, err := tl.guardian.Kept(tl.offices())
	key, _, _ := tl.backupKey.Now()
	answer(w, Guarding{key.Number, append([]backupserver.Kept{}, kept...)}, err)
}

// adminForgetBackup takes {"office": "a closed office, or empty for this one", "reason": "why"}.
func (tl *tools) adminForgetBackup(w http.ResponseWriter, r *http.Request) {
	var q struct{ Office, Reason string }
	if err := decodeRequest(w, r, 4096, &q); err != nil || q.Reason == "" {
		http.Error(w, "give up backup: malformed request", http.StatusBadRequest)
		return
	}
	office := cmp.Or(replication.Name(q.Office), tl.self())
	tl.log.Warn("older backups are given up by command", "office", office, "reason", q.Reason)
	err := tl.backup.GiveUp(r.Context(), office)
	if err != nil {
		err = fmt.Errorf("give up backup: %w", err)
	}
	answer(w, struct{}{}, err)
}

// adminBackupKey takes {"record": …}, the record of a escrow.Key: {"newer": true} where it was.
func (tl *tools) adminBackupKey(w http.ResponseWriter, r *http.Request) {
	var q struct{ Record []byte }
	if !readRequest(w, r, "take key for backups", 2*escrow.MaxKey, &q) {
		return
	}
	newer, err := tl.backupKey.TakeBytes(q.Record)
	answer(w, map[string]bool{"newer": newer}, err)
}

// ErrRestoring is returned for a folder in which a backup is being restored.
var ErrRestoring = errors.New("a backup is being restored into it: finish that with motcua restore")

// Restoring tells whether a folder waits for its backup, or for the end of its restore.
func Restoring(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, restoreFolder))
	return err == nil
}

// HasStore tells whether a folder holds an office's records.
func HasStore(dir string) bool { return store.Exists(filepath.Join(dir, storeFolder)) }

// checkRestored refuses to begin anew where a backup is being restored.
func checkRestored(dir string) error {
	if Restoring(dir) && !HasStore(dir) {
		return fmt.Errorf("open node %s: %w", dir, ErrRestoring)
	}
	return nil
}

// Restoration brings an office back on a new machine, from its guardian.
type Restoration struct {
	Dir string
	// Listen opens a socket: for the enrolment, then for the fetching.
	Listen func() (net.PacketConn, error)
	Token  directory.Token // zero where the folder is enrolled already, by an attempt before
	Addr   string
	Portal string
	At     time.Time // the point in time to restore to; zero for the newest
	Newest bool      // see [backup.Source]
	Point  string    // see [backup.Source]
	// Lost are offices that were lost together with this one. They are not asked for its backup.
	Lost []directory.OfficeCode
	// Attempts is how often it tries; 0 for as long as the context lasts.
	Attempts int
	// Progress is told how many bytes of how many are here.
	Progress func(done, total int64)
	// Retry is how long it waits after a failure; 0 for 10 seconds. It gives up with the context.
	Retry time.Duration
	Log   func(error)
}

// Fetch enrols the machine, unless it is, and fetches the office's backup, still sealed. The request for the officials
// is in the folder, too. It goes on where an earlier call broke off.
func (r Restoration) Fetch(ctx context.Context) (f backup.Found, err error) {
	if err := r.enrol(ctx); err != nil {
		return f, err
	}
	e, g, err := loadEnrolment(r.Dir)
	if err != nil {
		return f, err
	}
	lock, err := disk.Lock(r.Dir)
	if err != nil {
		return f, fmt.Errorf("restore: %w", err)
	}
	defer lock.Close()
	if HasStore(r.Dir) {
		return f, fmt.Errorf(
			"restore: %s: this node has begun to work already; restore into an empty folder, with a new token", r.Dir)
	}
	for attempt := 1; ; attempt++ {
		if f, err = r.fetch(ctx, e, g); err == nil {
			return f, disk.WriteFile(filepath.Join(r.Dir, restoreFolder, requestFile), f.Request)
		}
		absent := errors.Is(err, backup.ErrTooEarly) || errors.Is(err, backup.ErrNoPoint)
		if absent || errors.Is(err, backup.ErrBeganEmpty) || attempt == r.Attempts {
			return f, err
		}
		if r.Log != nil {
			r.Log(err)
		}
		select {
		case <-ctx.Done():
			return f, err
		case <-time.After(max(r.Retry, 10*time.Second)):
		}
	}
}

// dropOtherEnrolment lets a folder that waits for its backup take another token: its key may be revoked by now.
func (r Restoration) dropOtherEnrolment() error {
	noted, _ := os.ReadFile(filepath.Join(r.Dir, restoreFolder, tokenFile)) // without it, the enrolment stays
	office, hash, ok := strings.Cut(string(noted), " ")
	if !ok || office != string(r.Token.Office) || hash == r.Token.Hash().String() || HasStore(r.Dir) {
		return nil
	}
	lock, err := disk.Lock(r.Dir)
	if err != nil {
		return err
	}
	defer lock.Close()
	if err := os.RemoveAll(filepath.Join(r.Dir, enrolmentFile)); err != nil {
		return err
	}
	return os.RemoveAll(filepath.Join(r.Dir, identityFile))
}

func (r Restoration) enrol(ctx context.Context) error {
	if err := r.dropOtherEnrolment(); err != nil {
		return fmt.Errorf("enrol: %w", err)
	}
	if _, err := os.Stat(filepath.Join(r.Dir, enrolmentFile)); err == nil {
		return nil
	}
	if r.Token.Office == "" {
		return fmt.Errorf("restore %s: it is not enrolled; give the token of the new machine", r.Dir)
	}
	if HasStore(r.Dir) {
		return r.enrolAsItIs(ctx)
	}
	// This folder comes first: after a crash, it keeps the node from starting empty.
	mark := filepath.Join(r.Dir, restoreFolder)
	if err := os.MkdirAll(mark, 0o700); err != nil {
		return fmt.Errorf("enrol: %w", err)
	}
	note := fmt.Appendf(nil, "%s %s", r.Token.Office, r.Token.Hash())
	if err := disk.WriteFile(filepath.Join(mark, tokenFile), note); err != nil {
		return fmt.Errorf("enrol: %w", err)
	}
	err := r.enrolAsItIs(ctx)
	if err != nil && Enrolled(r.Dir) != nil {
		os.RemoveAll(mark) // if it stays, the next attempt uses it
	}
	return err
}

func (r Restoration) enrolAsItIs(ctx context.Context) error {
	conn, err := r.Listen()
	if err != nil {
		return err
	}
	return Enrol(ctx, Enrolment{Dir: r.Dir, Conn: conn, Token: r.Token, Addr: r.Addr, Portal: r.Portal})
}

func (r Restoration) fetch(ctx context.Context, e enrolment, g directory.Genesis) (f backup.Found, err error) {
	known, err := replica.Open(filepath.Join(r.Dir, replicaFolder), g)
	if err != nil {
		return f, err
	}
	from, err := r.source(e, known)
	if err != nil {
		return f, err
	}
	defer from.Link.Close()
	if from.Blobs, err = blob.Open(filepath.Join(r.Dir, blobFolder)); err != nil {
		return f, err
	}
	defer from.Blobs.Close()
	if f, err = from.Fetch(ctx); err != nil {
		return f, err
	}

	// A failure must not stop the restore. The node fetches what is missing later, and its status says so until then.
	_ = follow.FetchAllRetired(ctx, known, from.Link)
	return f, nil
}

// source leads to all who may have the office's backup. Close its link.
func (r Restoration) source(e enrolment, known *replica.Replica) (s backup.Source, err error) {
	id, err := keyfile.Load(filepath.Join(r.Dir, identityFile))
	if err != nil {
		return s, err
	}
	conn, err := r.Listen()
	if err != nil {
		return s, err
	}
	self := replication.Name(e.Office)
	l, err := transport.New(transport.Config{
		Name: self, Identity: id, Resolver: known, Conn: conn, Machine: hostOf(r.Dir).machine(),
	})
	if err != nil {
		return s, err
	}
	places := &guardianship{folder: &folder{enrolment: e, replica: known, cfg: Config{Now: time.Now}}}
	lost := func(n replication.Name) bool { return slices.Contains(r.Lost, directory.OfficeCode(n)) }
	return backup.Source{
		Dir: filepath.Join(r.Dir, restoreFolder), Self: self, Identity: id, Link: l, Resolver: known, Via: places.via,
		Guardians: slices.DeleteFunc(places.toRestoreFrom(), lost), Others: slices.DeleteFunc(places.offices(), lost),
		At: r.At, Newest: r.Newest, Point: r.Point, Dropped: true, Progress: r.Progress,
	}, nil
}

// Restored is what was brought back.
type Restored struct {
	Office  directory.OfficeCode `json:"office"`
	Until   time.Time            `json:"until"`   // everything up to then
	Missing int                  `json:"missing"` // attachments that had not been streamed
	// Settings are those of outside systems that came back; nil for none.
	Settings *settingscopy.Back `json:"settings,omitempty"`
}

// FinishRestore opens a backup that was fetched with the officials' answer. Then the node can be served.
// After a crash it does what is left.
func FinishRestore(ctx context.Context, dir string, answer []byte, o store.Options) (out Restored, err error) {
	err = withOpening(dir, o, func(into backup.Opening, _ *replica.Replica) (err error) {
		out.Office = directory.OfficeCode(into.Self)
		if Restoring(dir) && HasStore(dir) {
			out.Until = fetchedUntil(dir)
		} else if out.Until, err = into.Open(ctx, answer); err != nil {
			return err
		}
		if out.Missing, err = afterRestore(ctx, dir, o, out.Until); err != nil {
			return err
		}
		if out.Settings, err = restoreSettings(dir, o); err != nil {
			return err
		}
		// A crash before this leaves what was fetched, which does no harm beside the store.
		return os.RemoveAll(into.Dir)
	})
	return out, err
}

// fetchedUntil is zero if a crash has come while what was fetched was being deleted.
func fetchedUntil(dir string) time.Time {
	b, _ := os.ReadFile(filepath.Join(dir, restoreFolder, requestFile))
	q, err := escrow.ReadRequest(b)
	if err != nil {
		return time.Time{}
	}
	return time.Unix(q.Until, 0)
}

func restoreSettings(dir string, o store.Options) (*settingscopy.Back, error) {
	s, err := store.Open(filepath.Join(dir, storeFolder), o)
	if err != nil {
		return nil, err
	}
	defer s.Close()
	back, err := settingscopy.PutBack(s, dir)
	if len(back.Settings) == 0 {
		return nil, err
	}
	return &back, err
}

// withOpening locks a folder into which a backup was fetched, and calls f with what opens it.
func withOpening(dir string, o store.Options, f func(backup.Opening, *replica.Replica) error) error {
	e, g, err := loadEnrolment(dir)
	if err != nil {
		return err
	}
	lock, err := disk.Lock(dir)
	if err != nil {
		return fmt.Errorf("restore: %w", err)
	}
	defer lock.Close()
	id, err := keyfile.Load(filepath.Join(dir, identityFile))
	if err != nil {
		return err
	}
	known, err := replica.Open(filepath.Join(dir, replicaFolder), g)
	if err != nil {
		return err
	}
	return f(backup.Opening{
		Dir: filepath.Join(dir, restoreFolder), Store: filepath.Join(dir, storeFolder),
		Self: replication.Name(e.Office), Identity: id, Resolver: known, Options: o,
		State: filepath.Join(dir, backupFolder),
	}, known)
}

// afterRestore notes in the store that it was brought back, and counts the attachments that it names and that are not
// there. The backup has everything up to until.
func afterRestore(ctx context.Context, dir string, o store.Options, until time.Time) (n int, err error) {
	s, err := store.Open(filepath.Join(dir, storeFolder), o)
	if err != nil {
		return 0, err
	}
	defer s.Close()
	blobs, err := blob.Open(filepath.Join(dir, blobFolder))
	if err != nil {
		return 0, err
	}
	defer blobs.Close()
	at := time.Unix(max(time.Now().Unix(), until.Unix()), 0) // nobody has judged the new machine's clock yet
	err = s.Update(ctx, func(t *store.Tx) error {
		if err := recovery.MarkRestored(t, at); err != nil {
			return err
		}
		return ledger.SetRestorePoint(t, ledger.RestorePoint{Until: until, At: at})
	})
	if err != nil {
		return 0, err
	}
	err = s.Blobs(func(d digest.Digest) error {
		held, err := blobs.Has(ctx, d)
		if !held {
			n++
		}
		return err
	})
	return n, err
}
