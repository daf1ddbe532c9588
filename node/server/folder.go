package server

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"path/filepath"
	"sync"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/replica"
	"motcua/node/backup"
	"motcua/node/base/clock"
	"motcua/node/server/standby"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/replication"
	"motcua/replication/spool"
	"motcua/replication/storage/disk"
)

// folder is a node's data folder, locked and open.
type folder struct {
	cfg       Config // its Now is the office's time, not the machine's
	log       *slog.Logger
	started   time.Time // by the machine's clock
	enrolment enrolment
	genesis   directory.Genesis
	ring      *machinekey.Ring
	replica   *replica.Replica
	clock     *clock.Clock
	primary   *standby.Primary
	gate      *writeGate
	*stores

	unanswered bool // at the start, the backup target has not confirmed that the data are current
}

// stores hold dossiers, attachments and the parcels under way.
type stores struct {
	store *store.Store
	blobs *blob.Store
	spool *spool.Spool

	unwatch func()
}

func (n *folder) path(name string) string { return filepath.Join(n.cfg.Dir, name) }

func (n *folder) self() replication.Name { return replication.Name(n.enrolment.Office) }

// openFolder reads who this node is, and opens its data.
func openFolder(cfg Config, opened *closers) (*folder, error) {
	started := cfg.Now()
	e, genesis, err := loadEnrolment(cfg.Dir)
	if err != nil {
		return nil, err
	}
	if err := checkRestored(cfg.Dir); err != nil {
		return nil, err
	}
	lock, err := disk.Lock(cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("open node: %w", err)
	}
	opened.add(lock.Close)
	openPrimary := standby.OpenPrimary
	if cfg.readOnly {
		openPrimary = standby.OpenLeft
	}
	primary, err := openPrimary(cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("open node: %w", err)
	}
	gate := &writeGate{machine: cfg.Now}
	cfg.Store.Fence = func(ctx context.Context, minor bool) error {
		if err := gate.pass(ctx); err != nil {
			return err
		}
		return primary.Fence(ctx, minor)
	}
	if err := e.move(cfg.Dir, cfg.Addr, cfg.Portal); err != nil {
		return nil, fmt.Errorf("open node: %w", err)
	}
	ring, err := loadRing(cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("open node: %w", err)
	}
	known, err := replica.Open(filepath.Join(cfg.Dir, replicaFolder), genesis)
	if err != nil {
		return nil, fmt.Errorf("open node: %w", err)
	}
	keepSpares(cfg.Dir, cfg.Log)
	s, err := openStores(cfg, opened)
	if err != nil {
		return nil, fmt.Errorf("open node: %w", err)
	}
	c := openClock(cfg, e.Office, known, s.store)
	s.blobs.DateBy(c.Now)
	cfg.Now = c.Now
	return &folder{
		cfg: cfg, log: cfg.Log, started: started, enrolment: e, genesis: genesis, ring: ring, replica: known, clock: c,
		primary: primary, gate: gate, stores: s,
	}, nil
}

func openStores(cfg Config, opened *closers) (s *stores, err error) {
	s = new(stores)
	if err := s.openStore(cfg); err != nil {
		return nil, err
	}
	opened.add(s.closeStore)

	if s.blobs, err = blob.Open(filepath.Join(cfg.Dir, blobFolder)); err != nil {
		return nil, err
	}
	opened.add(s.blobs.Close)

	s.spool, err = spool.Open(filepath.Join(cfg.Dir, spoolFolder))
	return s, err
}

func (s *stores) openStore(cfg Config) error {
	dir := filepath.Join(cfg.Dir, storeFolder)
	if err := backup.FinishReplay(filepath.Join(cfg.Dir, backupFolder), dir); err != nil {
		return err
	}

	options := cfg.Store
	options.Log = cmp.Or(options.Log, cfg.Log)
	rows, err := store.Open(dir, options)
	if err != nil {
		return err
	}
	s.store = rows
	s.unwatch = sync.OnceFunc(rows.WatchSyncs(cfg.Dir))
	return nil
}

func (s *stores) closeStore() error {
	s.unwatch()
	return s.store.Close()
}

func (n *folder) today() directory.Date { return directory.DateOf(n.cfg.Now()) }
