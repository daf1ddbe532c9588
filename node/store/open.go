package store

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"

	"motcua/crypto/digest"
	"motcua/node/base/atom"
	"motcua/node/base/cache"
	"motcua/replication/storage/badgerfiles"
	"motcua/replication/storage/disk"
)

// Options of a store. The zero value is right for a node.
type Options struct {
	// Log receives Badger's warnings and errors; nil means slog.Default().
	Log *slog.Logger
	// Reserve is how many bytes of the disk must stay free for a commit to be tried; 0 means 64 MiB, enough for
	// the tables Badger still has to write of what it has acknowledged.
	Reserve uint64
	// Ballast keeps 32 MiB of the disk in a file, so that the store opens even where no byte is left.
	Ballast bool
	// NoMerging leaves tables as they are written. It is for tests, and for tools that only read.
	// Never for a node: after some 100 MB writes stop.
	NoMerging bool
	// Fence is asked before each update and before its answer. It may hold the update back, or refuse it; after the
	// commit that is [ErrUnsure]. Minor updates are those of [Store.UpdateEvenIfFull]. It may be nil.
	Fence func(ctx context.Context, minor bool) error

	// RowsRead returns the counter to which a view or update adds the rows that it reads. It is called on the
	// goroutine that asks for one. It is for tests, and may be nil.
	RowsRead func() *atomic.Int64
	// Free tells how many bytes are free on the disk of a folder; nil asks the operating system. It is for tests.
	Free     func(dir string) (uint64, error)
	memtable int64 // for tests: bytes of a memtable
	large    int64 // for tests: instead of largeTables
	// threshold is for measuring: from how many bytes on a value goes to the value log.
	threshold int64
}

// The errors a caller tells apart.
var (
	ErrInUse     = disk.ErrInUse
	ErrNewer     = errors.New("written by a newer version")
	ErrFull      = disk.ErrFull
	ErrClosed    = errors.New("store is closed")
	ErrTooLarge  = errors.New("too large for one update")
	ErrNotFound  = errors.New("not found")
	ErrHeadMoved = errors.New("chain has grown meanwhile")
	ErrFork      = errors.New("chain is forked")
	ErrGap       = errors.New("events are missing in between")
	ErrTaken     = errors.New("already taken by another")
	// ErrUnsure means that the disk failed during a commit: it may or may not have been stored. Repeat with the
	// same token and expected head; both make a second effect impossible.
	ErrUnsure = errors.New("commit failed part-way, outcome unknown")
)

// Store is an open database. It is safe for concurrent use. Only one process may have a folder open.
type Store struct {
	dir     string
	engine  any // see engineOf
	lock    io.Closer
	options Options

	jobs    chan *job
	closing chan struct{}
	stopped chan struct{} // closed when the committer has ended
	once    sync.Once
	open    sync.RWMutex // held for reading during a View, for writing by Close and while db is replaced

	rewriting  sync.Mutex
	inPlace    sync.RWMutex // held for reading by whoever reads the files past Badger
	stopPatrol atom.Pointer[context.CancelFunc]

	snapshots snapshots
	queue     queue
	live      liveRows
	replays   replays
	feed      *feedRun
	proofs    logIndex
	noted     notedDamage
	suspects  *suspects
	held      atom.Pointer[layer] // what is unsynced, or a full disk has not taken; replaced, never changed
	checking  sync.WaitGroup      // the tables, after a quick start
	inCheck   atomic.Bool         // while checking waits
	unchecked error               // why that check has not passed; read it after checking
	crashed   bool                // the run before has not closed the database

	depositsDue chan struct{}
	work        atom.Pointer[workCounter] // nil before CountWork
	indexer     atom.Pointer[indexer]     // nil before SetIndexer
	recent      recentKeys
	forgotten   *forgotten // nil before a rewrite; guarded by open

	attemptsBusy sync.Mutex // one at a time writes the file
	mu           sync.Mutex
	attempts     map[digest.Digest]Attempt // of parcels
	attemptsKept time.Time                 // when they were last written
	housekeeping func(Place) bool
	released     []digest.Digest // see TakeReleased
}

// Open opens the store in a folder, making both when they are missing. Close it.
func Open(dir string, o Options) (*Store, error) {
	if o.Log == nil {
		o.Log = slog.Default()
	}
	if o.Reserve == 0 {
		o.Reserve = Reserve
	}
	if o.threshold == 0 {
		o.threshold = threshold
	}
	if o.memtable == 0 {
		o.memtable = 8 << 20
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, fmt.Errorf("open store: %w", err)
	}
	lock, err := disk.Lock(dir)
	if err != nil {
		return nil, fmt.Errorf("open store: %w", err)
	}
	s, err := openLocked(dir, o)
	if err != nil {
		return nil, errors.Join(fmt.Errorf("open store: %w", err), lock.Close())
	}
	s.lock = lock
	keepBallast(dir, o)
	if err := badgerfiles.KeepHeads(dir, false); err != nil {
		o.Log.Warn("heads of the logs have no spares", "err", err)
	}
	s.loadAttempts()
	go s.commit()
	return s, nil
}

func openLocked(dir string, o Options) (*Store, error) {
	if err := makeRoom(dir); err != nil {
		return nil, err
	}
	fresh, err := checkVersion(dir)
	if err != nil {
		return nil, err
	}
	secret, err := loadKey(dir, fresh)
	if err != nil {
		return nil, err
	}
	// A crash here leaves a folder with a key and no VERSION: the next Open takes the key and goes on.
	if fresh {
		if err := markVersion(dir); err != nil {
			return nil, err
		}
	}
	if err := errors.Join(badgerfiles.FinishReplacement(dir), badgerfiles.DropLeftovers(dir)); err != nil {
		return nil, err
	}
	s := &Store{
		dir: dir, options: o,
		engine: &engine{failure: badgerfiles.NewFailure(dir),
			files: badgerfiles.Tables{Dir: dir, Secret: secret, Log: o.Log}},
		suspects: &suspects{all: map[Subject]bool{}, wake: make(chan struct{}, 1)},
		jobs:     make(chan *job), closing: make(chan struct{}), stopped: make(chan struct{}),
		attempts: make(map[digest.Digest]Attempt), feed: newFeedRun(), depositsDue: make(chan struct{}, 1),
	}
	s.replays.chains = cache.NewLRU[digest.Digest, *replayed](maxReplayed)
	s.crashed = hasOpenLog(dir)
	quick := takeSound(dir)
	if err := s.openDatabase(quick); err != nil {
		return nil, err
	}
	if quick {
		s.checking.Go(s.checkTables)
	} else {
		s.markSound()
	}
	return s, nil
}

// openDatabase mends the files, but for the tables if it is to be quick, and opens Badger.
func (s *Store) openDatabase(quick bool) error {
	e := engineOf(s)
	dir, secret, o := s.dir, e.files.Secret, s.options
	if err := mendFiles(dir, secret, o.Log, quick); err != nil {
		return fmt.Errorf("%w: if store.key is another folder's, put the right one back; "+
			"else restore from the backup target (motcua restore)", err)
	}
	merges := badgerfiles.NewMerges(e.files.GuardMerges(e.failure))
	b := settings(dir, secret, o).WithLogger(merges)
	db, last, err := badgerfiles.OpenMarked(dir, b, badger.NewEntry(tFiller.key(), mark))
	if err != nil {
		return fmt.Errorf("%s: %w: if store.key is another folder's, put the right one back; "+
			"else restore from the backup", dir, err)
	}
	e.db, e.last, e.merges = db, last, merges
	e.opening = new(opening)
	txn := db.NewTransaction(false)
	s.recent.reset(txn.ReadTs())
	s.snapshots.renew(txn, e.opening, nil)
	if !o.NoMerging {
		merges.Start(db)
	}
	return nil
}

const valueLogSize = 64 << 20

// settings keep memory small: measured at 80–190 MB with these, 669 MB and more with Badger's own.
func settings(dir string, secret []byte, o Options) badger.Options {
	b := badger.DefaultOptions(filepath.Join(dir, "db"))
	b = b.WithSyncWrites(true).WithDetectConflicts(false).WithMetricsEnabled(false)
	b = b.WithMemTableSize(o.memtable).WithNumMemtables(2).WithNumCompactors(2)
	// Tables have one size on all levels. A merge holds a dozen in memory, and each takes up to six times its size.
	b.TableSizeMultiplier = 1
	b = b.WithValueThreshold(o.threshold).WithValueLogFileSize(valueLogSize)
	b = b.WithVerifyValueChecksum(true).WithChecksumVerificationMode(options.OnBlockRead)
	b = b.WithBlockCacheSize(8 << 20).WithIndexCacheSize(indexCache(tableBytes(dir))).WithCompression(options.None)
	if o.NoMerging {
		b = b.WithNumCompactors(0)
	}
	return b.WithEncryptionKey(secret).WithEncryptionKeyRotationDuration(90 * 24 * time.Hour)
}

// indexCache is the room for the decrypted indexes and Bloom filters of tables of a size. They take up to a sixteenth
// of it. Where they do not fit, Badger decrypts a whole index for each step of a search in a table.
func indexCache(tables int64) int64 { return min(max(16<<20, tables/16), 160<<20) }

// tableBytes is the size of the tables of a store.
func tableBytes(dir string) (size int64) {
	files, _ := os.ReadDir(filepath.Join(dir, "db")) // a new folder has none
	for _, f := range files {
		if info, err := f.Info(); err == nil && filepath.Ext(f.Name()) == ".sst" {
			size += info.Size()
		}
	}
	return size
}

// fitToTables gives a store that has grown since its start a larger cache, and a quick start after a crash.
func (s *Store) fitToTables() error {
	if s.awaitCheck() != nil {
		return nil
	}
	s.open.RLock()
	defer s.open.RUnlock()
	if engineOf(s).db.IsClosed() {
		return nil
	}
	s.markSound()
	_, err := engineOf(s).db.CacheMaxCost(badger.IndexCache, indexCache(tableBytes(s.dir)))
	return err
}

// Close ends the updates under way and closes the database. Later calls answer ErrClosed.
func (s *Store) Close() error {
	var err error
	s.once.Do(func() {
		close(s.closing)
		<-s.stopped
		s.checking.Wait()
		s.rewriting.Lock()
		defer s.rewriting.Unlock()
		if err := s.writeHeld(); err != nil {
			s.options.Log.Error("what was held in memory is not stored", "err", err)
		}
		s.keepAttempts()
		s.open.Lock()
		defer s.open.Unlock()
		dropSound(s.dir)
		if err = s.closeDatabase(); err == nil {
			_ = badgerfiles.KeepHeads(s.dir, true) // the older spares serve too
			s.markSound()
			retakeBallast(s.dir)
		}
		err = errors.Join(err, engineOf(s).last.Close(), s.lock.Close())
	})
	if err != nil {
		return fmt.Errorf("close store: %w", err)
	}
	return nil
}

// Dir returns the folder of the store.
func (s *Store) Dir() string { return s.dir }

// Place names the folder for as long as it stays where it is: a copy of it has another, so that one that was put back
// from a backup is told apart.
func (s *Store) Place() (string, error) { return placeOf(s.dir) }

func placeOf(dir string) (string, error) {
	n, err := disk.Number(filepath.Join(dir, secretFile))
	return strconv.FormatUint(n, 10), err
}

const (
	secretFile = "store.key"
	keySize    = 32
)

// loadKey reads the encryption key, or makes it in a new folder.
func loadKey(dir string, fresh bool) ([]byte, error) {
	path := filepath.Join(dir, secretFile)
	info, err := os.Stat(path)
	if errors.Is(err, os.ErrNotExist) && fresh {
		secret := make([]byte, keySize)
		rand.Read(secret)
		return secret, disk.WriteFile(path, secret)
	}
	if err != nil {
		return nil, fmt.Errorf("key of the store: %w: put store.key back from the backup", err)
	}
	if disk.OpenToOthers(info.Mode()) {
		return nil, fmt.Errorf("%s can be read by others (mode %o): chmod 600 it", path, info.Mode().Perm())
	}
	secret, err := os.ReadFile(path)
	if err == nil && len(secret) != keySize {
		err = fmt.Errorf("%s holds %d bytes, want %d: put it back from the backup", path, len(secret), keySize)
	}
	return secret, err
}
