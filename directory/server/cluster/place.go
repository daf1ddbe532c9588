package cluster

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"github.com/hashicorp/raft"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/server/atrest"
	"motcua/directory/server/tables"
	"motcua/directory/state"
	"motcua/replication/storage/disk"
)

// Names in the folder of the snapshots.
const (
	placeFile    = "place"
	receivedFile = "received"
	partSuffix   = ".part" // of files that nothing refers to
)

// place is a place in the log that the tables have come to, so that the log may begin behind it. It is what Raft calls
// a snapshot. Keys are append-only.
type place struct {
	Version uint8  `cbor:"1,keyasint"`
	Index   uint64 `cbor:"2,keyasint"`
	Term    uint64 `cbor:"3,keyasint"`
	// Servers is Raft's configuration as of the place, in its own encoding, and ServersIndex where that was decided.
	Servers      []byte `cbor:"4,keyasint"`
	ServersIndex uint64 `cbor:"5,keyasint"`
	// Stands is the last command at or before the place: tables that stand before it are not these.
	Stands uint64 `cbor:"6,keyasint"`
	// Received is the bytes of the file in which the tables came from another server, 0 once they are in use.
	Received int64 `cbor:"7,keyasint,omitempty"`
}

// placeVersion is the version of the file that this program writes and reads.
const placeVersion = 1

func (p *place) id() string { return fmt.Sprintf("%d-%d", p.Term, p.Index) }

func (p *place) meta() *raft.SnapshotMeta {
	return &raft.SnapshotMeta{
		Version: raft.SnapshotVersionMax, ID: p.id(), Index: p.Index, Term: p.Term,
		Configuration: raft.DecodeConfiguration(p.Servers), ConfigurationIndex: p.ServersIndex, Size: p.Received,
	}
}

// bytes is what stands in the file: the wire encoding and its SHA-256.
func (p *place) bytes() ([]byte, error) {
	b, err := cbor.Marshal(p)
	sum := sha256.Sum256(b)
	return append(b, sum[:]...), err
}

func readPlace(b []byte) (*place, error) {
	n := len(b) - sha256.Size
	if n < 0 || sha256.Sum256(b[:n]) != [sha256.Size]byte(b[n:]) {
		return nil, errors.New("its checksum does not match: it is damaged")
	}
	p := new(place)
	if err := cbor.UnmarshalVersioned(b[:n], p, placeVersion); err != nil {
		return nil, directory.Errorf("read snapshot", directory.Newer,
			"%v: a later version wrote it: upgrade this server", err)
	}
	return p, nil
}

// places keeps the newest place. It costs nothing to take a snapshot: the tables are on disk anyway. Only for a server
// that is so far behind that the log no longer reaches back to it are they written out and sent, as they then are.
type places struct {
	written atomic.Uint64 // bytes of all snapshots that have come

	dir    string
	tables *tables.Tables // set before Raft begins
	after  tables.Steps
	key    atrest.Key

	arrived atomic.Bool // the newest came from another server, and the log has not been written since

	keeping sync.Mutex // held while the newest, and the file that comes with it, are replaced
	mu      sync.Mutex
	newest  *place // nil: none
}

var _ raft.SnapshotStore = (*places)(nil)

func openPlaces(logs string, key atrest.Key) (*places, error) {
	s := &places{dir: filepath.Join(logs, "snapshots"), key: key}
	if err := errors.Join(os.MkdirAll(s.dir, 0o700), disk.SyncDir(logs)); err != nil {
		return nil, err
	}
	parts, err := filepath.Glob(filepath.Join(s.dir, "*"+partSuffix))
	for _, p := range parts {
		err = errors.Join(err, os.Remove(p)) // a crash left it
	}
	b, readErr := os.ReadFile(filepath.Join(s.dir, placeFile))
	if err = errors.Join(err, readErr); errors.Is(readErr, os.ErrNotExist) {
		return s, nil
	} else if err != nil {
		return nil, err
	}
	if s.newest, err = readPlace(b); err != nil {
		return nil, fmt.Errorf("%s: %w", filepath.Join(s.dir, placeFile), err)
	}
	return s, nil
}

// last is the newest place, nil if there is none.
func (s *places) last() *place {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.newest
}

// stands is where the tables must stand at least, and whether they are in a file here should they not.
func (s *places) stands() (index uint64, filed bool) {
	if p := s.last(); p != nil {
		return p.Stands, p.Received > 0
	}
	return 0, false
}

// Create implements raft.SnapshotStore.
func (s *places) Create(
	v raft.SnapshotVersion, index, term uint64, servers raft.Configuration, serversIndex uint64, _ raft.Transport,
) (raft.SnapshotSink, error) {
	if v != raft.SnapshotVersionMax {
		return nil, directory.Errorf("take snapshot", directory.Newer, "version %d is not known: upgrade this server", v)
	}
	return &sink{s: s, p: &place{
		Version: placeVersion, Index: index, Term: term, Servers: raft.EncodeConfiguration(servers),
		ServersIndex: serversIndex,
	}}, nil
}

// keepOwn keeps a snapshot of tables that stand at index, for a server whose Raft does not run.
func (s *places) keepOwn(index, term uint64, servers raft.Configuration) error {
	to, err := s.Create(raft.SnapshotVersionMax, index, term, servers, 1, nil)
	if err != nil {
		return err
	}
	to.(*sink).ours(index)
	return to.Close()
}

// List implements raft.SnapshotStore.
func (s *places) List() ([]*raft.SnapshotMeta, error) {
	if p := s.last(); p != nil {
		return []*raft.SnapshotMeta{p.meta()}, nil
	}
	return nil, nil
}

// Open implements raft.SnapshotStore: tables that stand at the place or beyond.
func (s *places) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	p := s.last()
	switch {
	case p == nil || p.id() != id:
		return nil, nil, fmt.Errorf("snapshot %s is not the newest", id)
	case p.Received > 0:
		f, err := openTableFile(filepath.Join(s.dir, receivedFile), s.key)
		return p.meta(), f, err
	}
	f, size, _, err := s.writeOut()
	if err != nil {
		return nil, nil, err
	}
	meta := p.meta()
	meta.Size = size
	return meta, f, nil
}

// writeOut writes the tables as they are into a file, and tells their size in bytes and where they stand. It fails
// where the disk has lost rows.
func (s *places) writeOut() (f *tableFile, size int64, stands uint64, err error) {
	if f, err = createTableFile(s.dir, s.key); err != nil {
		return nil, 0, 0, disk.Full(err)
	}
	if stands, _, err = s.writeTables(f); err == nil {
		err = f.rewind()
	}
	if err != nil {
		return nil, 0, 0, errors.Join(fmt.Errorf("write out the tables: %w", disk.Full(err)), f.Close())
	}
	return f, f.size, stands, nil
}

// writeTables writes all rows, and audits them. It returns where they stand, and their number.
func (s *places) writeTables(to io.Writer) (stands, rows uint64, err error) {
	err = s.tables.Read(func(r state.Reader, index uint64) (err error) {
		stands = index
		rows, err = tables.WriteSnapshot(to, r, index)
		return err
	})
	if err != nil {
		return 0, 0, err
	}
	return stands, rows, s.tables.Audit()
}

// keep makes a place the newest, and removes what it replaces; keeping is held.
func (s *places) keep(p *place) error {
	b, err := p.bytes()
	if err != nil {
		return err
	}
	if err := disk.WriteFile(filepath.Join(s.dir, placeFile), b); err != nil {
		return err
	}
	s.after.Done("place")
	// A crash from here on leaves files that the next place removes.
	s.mu.Lock()
	s.newest = p
	s.mu.Unlock()
	if p.Received == 0 {
		err = os.Remove(filepath.Join(s.dir, receivedFile))
		if errors.Is(err, os.ErrNotExist) {
			err = nil
		}
	}
	return err
}

// inUse notes that tables which came in a file are in the place of the old ones.
func (s *places) inUse() error {
	s.keeping.Lock()
	defer s.keeping.Unlock()
	p := s.last()
	if p == nil || p.Received == 0 {
		return nil
	}
	used := *p
	used.Received = 0
	return s.keep(&used)
}

// sink takes a place, and the file of tables that comes with it if it is another server's.
type sink struct {
	s    *places
	p    *place
	file *tableFile
	own  bool // the tables are this server's
	done bool
}

// ours says that the tables of this server have come to the place, on disk.
func (k *sink) ours(stands uint64) { k.own, k.p.Stands = true, stands }

// ID implements raft.SnapshotSink.
func (k *sink) ID() string { return k.p.id() }

// Write implements raft.SnapshotSink.
func (k *sink) Write(b []byte) (n int, err error) {
	if k.file == nil {
		if k.file, err = createTableFile(k.s.dir, k.s.key); err != nil {
			return 0, disk.Full(err)
		}
	}
	n, err = k.file.Write(b)
	k.s.written.Add(uint64(n))
	k.p.Received = k.file.size
	return n, disk.Full(err)
}

// errOutdated: the log may not reach back to that snapshot. A leader knows this refusal by its text.
var errOutdated = errors.New("this server has a later snapshot")

// Close implements raft.SnapshotSink: the place is kept, unless there is a later one. Raft takes snapshots while it is
// sent one, and a leader that missed an answer may send one that is older than its follower's.
func (k *sink) Close() error {
	if k.done {
		return nil
	}
	k.s.keeping.Lock()
	defer k.s.keeping.Unlock()
	if newest := k.s.last(); newest != nil && k.p.Index < newest.Index {
		return errors.Join(errOutdated, k.Cancel())
	}
	k.done = true
	if k.file != nil {
		if err := k.keepFile(); err != nil {
			return fmt.Errorf("keep a snapshot: %w", disk.Full(err))
		}
	} else if !k.own {
		return errors.New("keep a snapshot: it holds no tables")
	}
	err := k.s.keep(k.p)
	if err == nil && k.file != nil {
		k.s.arrived.Store(true)
	}
	return err
}

func (k *sink) keepFile() (err error) {
	if err = k.file.rewind(); err == nil {
		k.p.Stands, err = tables.SnapshotIndex(k.file)
	}
	if err != nil {
		return errors.Join(err, k.file.Close())
	}
	if err := k.file.keepAs(filepath.Join(k.s.dir, receivedFile)); err != nil {
		return err
	}
	// A crash here leaves the file without its place: it is written again, or stands further on than a place wants.
	err = disk.SyncDir(k.s.dir)
	k.s.after.Done("received")
	return err
}

// Cancel implements raft.SnapshotSink.
func (k *sink) Cancel() error {
	if k.done || k.file == nil {
		k.done = true
		return nil
	}
	k.done = true
	return k.file.Close()
}

// snapshot is the tables as they stand: they are on disk already, or soon will be.
type snapshot struct {
	t       *tables.Tables
	applied uint64
}

// Persist implements raft.FSMSnapshot.
func (s *snapshot) Persist(to raft.SnapshotSink) error {
	p, ok := to.(*sink)
	if !ok {
		return fmt.Errorf("snapshot: a %T cannot take it", to)
	}
	if err := s.t.Flush(s.applied); err != nil {
		return errors.Join(fmt.Errorf("snapshot: %w", err), to.Cancel())
	}
	p.ours(s.applied)
	return to.Close()
}

// Release implements raft.FSMSnapshot.
func (s *snapshot) Release() {}
