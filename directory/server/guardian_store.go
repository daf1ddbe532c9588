package server

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/server/s3"
	"motcua/directory/state"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/job"
	"motcua/replication/storage/disk"
)

const (
	// policyAge is how long the policy for guardians is used before it is read again: each file that comes asks for it.
	policyAge = 5 * time.Second
	listTime  = 20 * time.Second // for a store to tell what it keeps
)

// guardianPolicy reads the province's policy, and makes the clients of its stores.
type guardianPolicy struct {
	store *store
	dir   string // the data folder
	now   func() time.Time

	mu      sync.Mutex
	policy  backuppolicy.Policy
	read    time.Time
	clients map[backuppolicy.Store]*s3.Bucket
}

func (p *guardianPolicy) get(fresh bool) backuppolicy.Policy {
	p.mu.Lock()
	defer p.mu.Unlock()
	if fresh || time.Since(p.read) > policyAge {
		p.store.lookOrLog("guardians", func(r state.Reader) error {
			annexes, err := state.Annexes(r)
			if err == nil {
				p.policy = backuppolicy.In(directory.AnnexOn(annexes, backuppolicy.Annex, directory.DateOf(p.now())))
				p.read = time.Now()
			}
			return err
		})
	}
	return p.policy
}

func (p *guardianPolicy) limits() (int64, uint64) { return p.get(false).Limits() }

func (p *guardianPolicy) bucket(name replication.Name) (backupserver.Bucket, error) {
	s, ok := p.get(false).Store(name)
	if !ok {
		s, ok = p.get(true).Store(name)
	}
	if !ok {
		return nil, fmt.Errorf("the province has no store %q", name)
	}
	if s.IsFolder() {
		return p.folder(s)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if b := p.clients[s]; b != nil {
		return b, nil
	}
	deposit, err := p.store.deposited(s.Deposit())
	if err != nil {
		return nil, err
	}
	keys, err := backuppolicy.ReadKeys(deposit)
	if err != nil {
		return nil, fmt.Errorf("no keys are deposited for %s: give them with motcua guardian store --keys", s.Server)
	}
	b, err := s3.Open(s, keys)
	if err != nil {
		return nil, err
	}
	p.clients[s] = b
	return b, nil
}

// folder opens a store on a disk. A server notes that it has seen the disk, and misses it only then, or when alone.
func (p *guardianPolicy) folder(s backuppolicy.Store) (backupserver.Bucket, error) {
	f := s3.Folder(s.Server)
	note := seenNote(p.dir, s.Server)
	_, unseen := os.Stat(note)
	switch err := f.Present(); {
	case unseen != nil && err == nil:
		return f, disk.WriteFile(note, []byte(s.Server+"\n"))
	case unseen != nil && errors.Is(err, s3.ErrUnmarked) && !p.alone():
		return nil, backupserver.ErrElsewhere
	default:
		return f, err
	}
}

func seenNote(dir, store string) string {
	return filepath.Join(dir, "store-"+digest.Of([]byte(store)).Short()+".seen")
}

// CheckStoreDisk fails if the server of a data folder has seen a store at a path, and that store is not there.
func CheckStoreDisk(dir, path string) error {
	path = filepath.Clean(path)
	if _, err := os.Stat(seenNote(dir, path)); err != nil {
		return nil // a plain folder
	}
	return s3.Folder(path).Present()
}

// alone tells whether no second server signs.
func (p *guardianPolicy) alone() bool {
	var at state.Standing
	p.store.lookOrLog("servers", func(r state.Reader) (err error) {
		at, err = state.StandingOf(r)
		return err
	})
	return len(at.Members) <= 1
}

// serverAddrs includes the servers that are still joining.
func (p *guardianPolicy) serverAddrs() (all []string) {
	p.store.lookOrLog("servers", func(r state.Reader) error {
		servers, err := state.Servers(r)
		for _, s := range servers {
			all = append(all, s.Member.Addr)
		}
		return err
	})
	return all
}

// expiryJob deletes in the stores what offices have dropped, once its time is over.
func (s *custody) expiryJob() job.Job {
	expire := func(ctx context.Context) error {
		offices, failed := s.everEnrolled()
		for _, store := range s.policy.get(true).Stores {
			if g, err := s.stores.Guardian(store.Name); err == nil { // storeWatch reports the others
				failed = errors.Join(failed, g.Expire(ctx, offices))
			}
		}
		return failed
	}
	return job.Job{Name: "guardian/store-expire", Do: expire, Delay: time.Hour, Every: time.Hour, Jitter: 0.1}
}

// StoreKept is what a store keeps. GET /guardian/stores answers with one for each.
type StoreKept struct {
	Name    replication.Name    `json:"name"`
	Kept    []backupserver.Kept `json:"kept"`
	Problem string              `json:"problem,omitempty"` // why this server cannot tell
	// KeepsVersions tells that the bucket may still hold what was deleted in it.
	KeepsVersions bool `json:"keeps_versions,omitempty"`
}

func (s *custody) storesKept(ctx context.Context) ([]StoreKept, error) {
	names, err := s.everEnrolled()
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, listTime)
	defer cancel()
	stores := s.policy.get(true).Stores
	out := make([]StoreKept, len(stores))
	var asking sync.WaitGroup
	for i, store := range stores {
		asking.Go(func() {
			out[i].Name = store.Name
			g, err := s.stores.Guardian(store.Name)
			if err == nil {
				out[i].Kept, err = g.KeptContext(ctx, names)
			}
			if err == nil {
				out[i].KeepsVersions, err = g.KeepsVersions(ctx)
			}
			if err != nil {
				out[i].Problem = err.Error()
			}
		})
	}
	asking.Wait()
	return out, nil
}
