package server

import (
	"bytes"
	"context"
	"log/slog"
	"maps"
	"net/http"
	"path/filepath"
	"slices"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/command"
	"motcua/directory/server/s3"
	"motcua/directory/state"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/relay"
)

// The names in the data folder of the backups that are kept, and of the province's key for them.
const (
	guardianFolder = "guardian"
	passingFolder  = "guardian-passing" // files on their way to an S3 store
	backupKeyFile  = "backup.key"
)

// custody keeps what offices leave with this server, all of it sealed: parcels and backups.
type custody struct {
	store     *store
	log       *slog.Logger
	relay     *relay.Relay
	guardian  *backupserver.Server
	stores    *backupserver.Stores
	policy    *guardianPolicy
	watch     *storeWatch
	backupKey *backupserver.KeyFile
}

func (s *Server) openCustody() (err error) {
	c := &custody{store: s.store, log: s.log}
	s.custody = c
	c.relay, err = relay.Open(relay.Config{
		Dir: filepath.Join(s.cfg.Dir, relayFolder), Self: replication.Name(s.Name()), Identity: s.member.identity,
		Link: s.link, Resolver: s.roster, Serves: c.keepsFor, Now: s.cfg.Now, Free: s.cfg.Free, Log: s.log,
	})
	if err != nil {
		return err
	}
	c.backupKey, err = backupserver.OpenKeyFile(filepath.Join(s.cfg.Dir, backupKeyFile), s.cfg.Genesis.Recovery)
	if first := s.cfg.Genesis.BackupKey; err == nil && first != nil && c.backupKey.Record() == nil {
		_, err = c.backupKey.TakeBytes(first)
	}
	if err != nil {
		return err
	}
	c.policy = &guardianPolicy{
		store: s.store, dir: s.cfg.Dir, now: s.cfg.Now, clients: map[backuppolicy.Store]*s3.Bucket{},
	}
	c.watch = &storeWatch{
		policy: c.policy, key: c.backupKey, genesis: s.cfg.Genesis.Digest(), turn: make(chan struct{}, 1),
		newest: map[replication.Name]sighting{},
	}
	cfg := backupserver.Config{
		Dir: filepath.Join(s.cfg.Dir, guardianFolder), Link: s.link, Resolver: s.roster, Key: c.backupKey,
		Free: s.cfg.Free, Log: s.log, Limits: c.policy.limits, Now: s.cfg.Now,
		Serves: func(name replication.Name) bool { return directory.OfficeCode(name).Validate() == nil },
		Succeeds: func(heir, closed replication.Name) bool {
			return c.succeeds(directory.OfficeCode(heir), directory.OfficeCode(closed), directory.DateOf(s.cfg.Now()))
		},
	}
	c.guardian, err = backupserver.Open(cfg)
	cfg.Dir = filepath.Join(s.cfg.Dir, passingFolder)
	cfg.Self = replication.Name(s.Name())
	cfg.BeforeStore = c.watch.coverMachine
	c.stores = backupserver.OpenStores(cfg, c.policy.bucket)
	return err
}

func (s *custody) succeeds(heir, closed directory.OfficeCode, on directory.Date) (ok bool) {
	s.store.lookOrLog("successors", func(r state.Reader) error {
		chart, err := state.ChartOf(r)
		ok = err == nil && directory.Succeeds(heir, closed, on, chart.Find)
		return err
	})
	return ok
}

// restoreBackupKey gives a restored folder the key for backups that its backup holds, if any. Nodes bring a newer one.
func restoreBackupKey(dir string, g directory.Genesis, key *signed.Record) error {
	f, err := backupserver.OpenKeyFile(filepath.Join(dir, backupKeyFile), g.Recovery)
	if err == nil && key != nil {
		_, err = f.Take(*key)
	}
	return err
}

// Guarding is what GET /guardian answers.
type Guarding struct {
	Key    uint32              `json:"key"` // number of the province's key for backups; 0: it has none
	Kept   []backupserver.Kept `json:"kept"`
	Stores []StoreKept         `json:"stores,omitempty"`
}

func (s *custody) everEnrolled() (names []replication.Name, err error) {
	nodes, err := readLocal(s.store, state.Nodes)
	for _, n := range nodes {
		if name := replication.Name(n.Office); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names, err
}

func (s *custody) guarding(ctx context.Context) (g Guarding, err error) {
	names, err := s.everEnrolled()
	if err != nil {
		return g, err
	}
	key, _, _ := s.backupKey.Now()
	kept, err := s.guardian.Kept(names)
	if err != nil {
		return g, err
	}
	stores, err := s.storesKept(ctx)
	return Guarding{key.Number, append([]backupserver.Kept{}, kept...), stores}, err
}

// keepSettings deposits the parts of a pilot's settings as "pilot/NAME", so that every backup has them. It writes
// only those that have changed, and tells whether any has.
func (s *custody) keepSettings(ctx context.Context, parts map[string][]byte) (changed bool, _ error) {
	for _, name := range slices.Sorted(maps.Keys(parts)) {
		deposit := &command.Deposit{Name: "pilot/" + name, Value: parts[name]}
		kept, err := s.store.deposited(deposit.Name)
		if err != nil {
			return changed, err
		}
		if bytes.Equal(kept, deposit.Value) {
			continue
		}

		if _, err := s.store.change(ctx, deposit); err != nil {
			return changed, err
		}
		changed = true
	}
	return changed, nil
}

func (s *custody) adminGuardian(mux *http.ServeMux) {
	mux.HandleFunc("GET /guardian", query(s.guarding))
	mux.HandleFunc("POST /guardian/directory", action(func(ctx context.Context) error {
		return s.watch.pass(ctx, s.store.cluster.Status().Applied)
	}))
	mux.HandleFunc("POST /guardian/settings", answer(s.keepSettings))
	mux.HandleFunc("GET /guardian/stores", query(s.storesKept))
	mux.HandleFunc("POST /backup-key", answer(func(_ context.Context, q BackupKeyRequest) (BackupKeyAnswer, error) {
		newer, err := s.backupKey.TakeBytes(q.Record)
		if err != nil {
			err = directory.Errorf("take key for backups", directory.Invalid, "%s", err)
		}
		return BackupKeyAnswer{newer}, err
	}))
}

// BackupKeyRequest is what POST /backup-key takes: the record of a escrow.Key. Servers and nodes hand it on to each
// other.
type BackupKeyRequest struct {
	Record []byte `json:"record"`
}

// BackupKeyAnswer tells whether it is newer than the one that was in force.
type BackupKeyAnswer struct {
	Newer bool `json:"newer"`
}
