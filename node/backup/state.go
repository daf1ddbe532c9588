package backup

import (
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/signed"
	"motcua/node/base/sorting"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/storage/disk"
)

// state is where the stream stands, in a file.
type state struct {
	Version  uint8             `cbor:"1,keyasint"` // 1
	Guardian replication.Name  `cbor:"2,keyasint"`
	Start    *signed.Record    `cbor:"3,keyasint,omitempty"` // nil: no stream yet
	Key      encrypt.Key       `cbor:"4,keyasint"`
	Recovery digest.Digest     `cbor:"5,keyasint"` // the key of the province that it is sealed to
	Signer   digest.Digest     `cbor:"6,keyasint"`
	Head     backupserver.Head `cbor:"7,keyasint"`
	Until    uint64            `cbor:"8,keyasint"`           // version of the store that the head has
	Next     *signed.Record    `cbor:"9,keyasint,omitempty"` // a segment whose file is here
	NextFile backupserver.File `cbor:"10,keyasint"`
	NextTo   uint64            `cbor:"11,keyasint"`
	Files    int64             `cbor:"12,keyasint"` // sealed files written before then are there: Unix seconds
	// Newest is when the newest record was made that any guardian may have, Unix seconds. It is kept before the record
	// leaves.
	Newest int64 `cbor:"13,keyasint,omitempty"`
	// Sum is the digest of the rest, zero in a file of release 0.1. With a changed Key, all later segments would
	// be sealed for nobody.
	Sum digest.Digest `cbor:"14,keyasint,omitzero"`
	// Rewrites is how often the store had been rewritten when the stream got its first segment.
	Rewrites uint64   `cbor:"15,keyasint,omitempty"`
	Lineage  *lineage `cbor:"16,keyasint,omitempty"` // nil only in the file of a release
	// Former are guardians that were let go, and may still have a copy.
	Former []replication.Name `cbor:"17,keyasint,omitempty"`
	Plain  int64              `cbor:"18,keyasint,omitempty"` // bytes of the stream's rows before compression
}

// adopt notes another stream of this folder as its own.
func (s *state) adopt(other state) {
	s.Newest = max(s.newest(), other.newest())
	s.Lineage.join(other.leaving())
	s.Lineage.Left = slices.DeleteFunc(s.Lineage.Left, s.is)
}

func (s state) is(own ownStream) bool { return own.Head.Stream == s.Head.Stream }

// guarded tells whether the guardian may have a backup: of the present stream, or of one before the office moved.
func (s state) guarded() bool {
	return s.Start != nil || s.Guardian != "" && len(s.Lineage.Left) > 0
}

// letGo adds to the former guardians. The present one is none of them.
func (s *state) letGo(names ...replication.Name) {
	all := slices.Compact(sorting.Sorted(slices.Concat(s.Former, names)))
	s.Former = slices.DeleteFunc(all, func(n replication.Name) bool { return n == "" || n == s.Guardian })
}

// forgot tells whether a stream of this office has gone on, or begun, without this folder's remembering it.
func (s state) forgot(h backupserver.Head) bool {
	if h.Stream == s.Head.Stream {
		return h.Number > s.Head.Number && (s.Next == nil || h.ID != s.Next.ID())
	}
	return h.Made > s.newest()
}

// newest is Newest, also where an earlier version has written the state.
func (s state) newest() int64 { return max(s.Newest, s.Head.Made) }

const (
	stateFile   = "state"
	segmentFile = "segment" // the one that waits
	firstFile   = "first"   // the first, from its arrival until that of the second; in [Config.Scratch]
	firstNote   = "first.json"
)

// loadState reads the state. In the place of a damaged one it returns that of a node whose next stream is to begin.
func (s *Streamer) loadState() (st state, err error) {
	b, err := os.ReadFile(s.path(stateFile))
	if errors.Is(err, fs.ErrNotExist) {
		return state{Version: 1, Lineage: &lineage{}}, nil
	}
	if err != nil && !errors.Is(err, syscall.EIO) {
		return st, fmt.Errorf("read state of the backup: %w", err)
	}
	if cbor.UnmarshalVersioned(b, &st, 1) != nil || st.Sum != (digest.Digest{}) && st.Sum != st.sum() {
		s.log.Warn("the state of the backup is damaged: another stream begins", "path", s.cfg.Dir)
		// The folder is no old copy for that, but it cannot tell which streams are its own.
		return state{Version: 1, Newest: s.cfg.Now().Unix(), Lineage: &lineage{}}, nil
	}
	if st.Lineage == nil {
		st.Lineage = &lineage{Base: st.newest()}
	}
	err = st.loadProgress(s.cfg.Dir)
	return st, err
}

// stateIn reads the state in a folder that no streamer has open.
func stateIn(dir string) (state, error) {
	s := &Streamer{cfg: Config{Dir: dir, Now: time.Now}, log: slog.New(slog.DiscardHandler)}
	return s.loadState()
}

func (s state) sum() digest.Digest {
	s.Sum = digest.Digest{}
	b, _ := cbor.Marshal(s) // save reports what cannot be encoded
	return digest.Of(b)
}

func (s state) save(dir string) error {
	s.Sum = s.sum()
	b, err := cbor.Marshal(s)
	if err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(dir, stateFile), b)
}
