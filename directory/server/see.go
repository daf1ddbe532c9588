package server

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"

	"motcua/crypto/cbor"
	"motcua/crypto/translog"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/state"
	"motcua/replication/storage/disk"
)

// sightsFile holds the last head that this server was shown of each office's log.
const sightsFile = "seen"

// sights are the logs of offices as this server has seen them. Each server remembers for itself: none has to be asked
// by another.
type sights struct {
	path string
	mu   sync.Mutex // held while one is written
	all  sightsKept
}

// sightsKept is the content of the file.
type sightsKept struct {
	Version uint8                          `cbor:"1,keyasint"` // 1
	Offices map[directory.OfficeCode]sight `cbor:"2,keyasint"`
}

// sight is the last head of a log. Since is when this server first saw it, or saw that it does not go on from where it
// was before: then Broken is set. In Unix milliseconds.
type sight struct {
	Log    translog.Head `cbor:"1,keyasint"`
	Since  int64         `cbor:"2,keyasint"`
	Broken bool          `cbor:"3,keyasint,omitempty"`
	// Machine is when the office's machine was enrolled, in Unix seconds: another one begins another log.
	Machine int64 `cbor:"4,keyasint"`
}

// openSights reads what a server remembers in a folder; nothing if there is no file.
func openSights(dir string) (*sights, error) {
	s := &sights{
		path: filepath.Join(dir, sightsFile), all: sightsKept{Version: 1, Offices: map[directory.OfficeCode]sight{}},
	}
	b, err := os.ReadFile(s.path)
	if errors.Is(err, os.ErrNotExist) {
		return s, nil
	}
	if err == nil {
		err = cbor.UnmarshalVersioned(b, &s.all, 1)
	}
	if err != nil {
		return nil, fmt.Errorf("read what was seen of the offices' logs: %w; if it is damaged, move %s away", err, s.path)
	}
	return s, nil
}

// of is what was seen last of an office's log.
func (s *sights) of(office directory.OfficeCode) (sight, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	v, ok := s.all.Offices[office]
	return v, ok
}

// take takes in a head of the log on a machine. If it cannot be judged for want of a proof, from is the size from
// which one is needed. Once it returns, the sight is on the disk.
func (s *sights) take(
	office directory.OfficeCode, machine int64, q client.Showing, now int64,
) (v sight, from uint64, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	before, known := s.all.Offices[office]
	v = sight{Log: q.Log, Since: before.Since, Broken: before.Broken, Machine: machine}
	switch {
	case !known, before.Machine != machine:
		v.Since, v.Broken = now, false
	case q.From != before.Log.Size && q.Log != before.Log:
		return v, before.Log.Size, nil
	case translog.CheckGrowth(before.Log, q.Log, q.Growth) != nil:
		v.Since, v.Broken = now, true
	}
	s.all.Offices[office] = v
	b, err := cbor.Marshal(s.all)
	if err == nil {
		err = disk.WriteFile(s.path, b)
	}
	if err != nil {
		if s.all.Offices[office] = before; !known {
			delete(s.all.Offices, office)
		}
		return v, 0, fmt.Errorf("keep what was seen of a log: %w", err)
	}
	return v, 0, nil
}

// see gives the word of this server that it was shown the head of the caller's log now. A log that does not go on from
// where it was gets the word too: an office that was put back from a backup must go on. Nobody else is asked, so the
// word can be had from any server that is up.
func (s *nodeService) see(c caller) (client.Response, error) {
	var q client.Showing
	if err := c.decode(&q); err != nil {
		return client.Response{}, err
	}
	if q.Log.Size == 0 {
		return client.Response{}, directory.Errorf("see the log", directory.Invalid, "it is empty")
	}
	var node directory.Node
	if err := s.store.look(func(r state.Reader) (err error) {
		node, _, err = state.NodeOf(r, c.office)
		return err
	}); err != nil {
		return client.Response{}, err
	}
	before, _ := s.sights.of(c.office)
	now := s.now().UnixMilli()
	v, from, err := s.sights.take(c.office, node.Enrolled, q, now)
	if err != nil || from != 0 {
		return respondTo(client.Sight{From: from}, err)
	}
	if v.Broken && v.Since == now {
		s.log.Warn("the log of an office does not continue its earlier log: it was restored from a backup, or rewritten",
			"peer", c.office, "before", before.Log.Size, "now", q.Log.Size)
	}
	word, err := directory.SignSeen(s.member.identity.Sign, directory.Seen{
		Version: 1, Genesis: s.member.genesis.Digest(), Office: c.office, Log: q.Log, At: now,
	})
	return respondTo(client.Sight{Word: &word}, err)
}

func respondTo(body any, err error) (client.Response, error) {
	if err != nil {
		return client.Response{}, err
	}
	return respond(body, 0)
}
