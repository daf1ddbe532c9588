package server

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/account/session"
	"motcua/replication/job"
	"motcua/replication/storage/disk"
	"motcua/replication/storage/keyfile"
)

// rotation replaces the node's keys.
type rotation struct {
	*folder
	rotating sync.Mutex          // guards the three below
	next     *machinekey.Private // keys to be taken into use, nil for none
	refusal  error               // of the last that were to be
	rotated  chan struct{}       // closed when a rotation has ended
	rotate   job.Signal          // a rotation has begun
}

// The names in the data folder: keys to come, and keys once in use.
const (
	nextFile     = "identity-next.pem"
	formerFolder = "identity-former"
)

// formerLife is how long after it was retired a key may still be needed to open something: a parcel packed under an
// old edition is under way for some weeks at most.
const formerLife = 90 * 24 * time.Hour

// The times of taking new keys.
const (
	takeTime   = 45 * time.Second // that a tool waits for it
	pruneEvery = 24 * time.Hour
)

// loadRing reads the keys in use and the former ones.
func loadRing(dir string) (*machinekey.Ring, error) {
	id, err := keyfile.Load(filepath.Join(dir, identityFile))
	if err != nil {
		return nil, err
	}
	former, err := loadFormer(dir)
	if err != nil {
		return nil, err
	}
	return machinekey.NewRing(id, former...), nil
}

// openRotation reads the keys to come, if a change of keys was under way when the node stopped.
func openRotation(f *folder) (*rotation, error) {
	next, err := keyfile.Load(f.path(nextFile))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		next = nil
	case err != nil:
		return nil, err
	default:
		f.ring.Add(next)
	}
	return &rotation{folder: f, next: next, rotated: make(chan struct{})}, nil
}

func loadFormer(dir string) (out []*machinekey.Private, err error) {
	files, err := filepath.Glob(filepath.Join(dir, formerFolder, "*.pem"))
	for _, f := range files {
		id, bad := keyfile.Load(f)
		if bad != nil {
			return nil, fmt.Errorf("%w; move the file away if nothing is encrypted to that key any more", bad)
		}
		out = append(out, id)
	}
	return out, err
}

// adopt takes the next keys into use if the edition at hand names them.
func (ro *rotation) adopt() error {
	ro.rotating.Lock()
	defer ro.rotating.Unlock()
	if ro.next == nil || !ro.named(ro.next) {
		return nil
	}
	if err := errors.Join(ro.keepFormer(ro.ring.Now()), disk.DropSpare(ro.path(identityFile))); err != nil {
		return fmt.Errorf("take new keys: %w", err)
	}
	// A crash here leaves the old keys in both places, and the next ones beside them: the next start adopts again.
	if err := os.Rename(ro.path(nextFile), ro.path(identityFile)); err != nil {
		return fmt.Errorf("take new keys: %w", err)
	}
	ro.ring.Replace(ro.next)
	ro.log.Info("this node acts under new keys", "key", ro.next.Public().ID().Short())
	ro.next = nil
	close(ro.rotated)
	ro.rotated = make(chan struct{})
	defer keepSpares(ro.cfg.Dir, ro.log)
	return disk.SyncDir(ro.cfg.Dir)
}

// named tells whether the edition at hand has these keys as this office's.
func (ro *rotation) named(id *machinekey.Private) bool {
	node, ok := ro.replica.Node(ro.enrolment.Office)
	return ok && node.Identity.ID() == id.Public().ID()
}

// keepFormer puts keys where the next start finds them among the former ones.
func (ro *rotation) keepFormer(id *machinekey.Private) error {
	dir := ro.path(formerFolder)
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	err := keyfile.Save(id, filepath.Join(dir, id.Public().ID().String()+".pem"))
	if errors.Is(err, fs.ErrExist) {
		err = nil
	}
	return errors.Join(err, disk.SyncDir(ro.cfg.Dir))
}

// begin makes the next keys, unless a rotation is under way.
func (ro *rotation) begin() (done <-chan struct{}, err error) {
	ro.rotating.Lock()
	defer ro.rotating.Unlock()
	if ro.next == nil {
		next, err := machinekey.Generate()
		if err != nil {
			return nil, err
		}
		if err := keyfile.Save(next, ro.path(nextFile)); err != nil {
			return nil, err
		}
		ro.next, ro.refusal = next, nil
		ro.ring.Add(next)
	}
	ro.rotate.Send()
	return ro.rotated, nil
}

// pending returns the next keys, nil if none are to be taken.
func (ro *rotation) pending() *machinekey.Private {
	ro.rotating.Lock()
	defer ro.rotating.Unlock()
	return ro.next
}

// job has the directory put the next keys in the place of the present ones, whenever there are some, and forgets
// former keys that nothing needs any more.
func (ro *rotation) job(calls *client.Client) job.Job {
	step := func(ctx context.Context) (time.Duration, error) {
		ro.prune()
		if next := ro.pending(); next != nil {
			return longestRetry, ro.askForKeys(ctx, calls, next)
		}
		return pruneEvery, nil
	}
	retry := job.Backoff{First: firstRetry, Max: longestRetry}
	return job.Job{Name: "directory/keys", Step: step, Wake: ro.rotate.Sent, Retry: retry}
}

// askForKeys asks the directory once. A refusal that will not change ends the rotation; an error means that it is to
// be tried again.
func (ro *rotation) askForKeys(ctx context.Context, calls *client.Client, next *machinekey.Private) error {
	ctx, cancel := context.WithTimeout(ctx, questionTime)
	defer cancel()
	s, err := directory.SignRotation(ro.genesis.Digest(), ro.enrolment.Office, ro.ring.Now(), next)
	if err != nil {
		return err
	}
	_, err = calls.Rotate(ctx, s)
	switch directory.CodeOf(err) {
	case directory.Denied, directory.Conflict, directory.Exhausted, directory.Invalid:
		return ro.giveUp(next, err)
	}
	return err
}

// giveUp ends a rotation that the directory has refused. The keys are kept: should it be wrong, something may be
// sealed to them.
func (ro *rotation) giveUp(next *machinekey.Private, why error) error {
	ro.rotating.Lock()
	defer ro.rotating.Unlock()
	if ro.next != next {
		return nil // taken meanwhile
	}
	if err := ro.keepFormer(next); err != nil {
		return err
	}
	if err := os.Remove(ro.path(nextFile)); err != nil {
		return err
	}
	ro.log.Error("the directory refuses the new keys; the old ones stay in use", "err", why)
	ro.next, ro.refusal = nil, why
	close(ro.rotated)
	ro.rotated = make(chan struct{})
	return nil
}

// prune forgets former keys to which nothing under way can be sealed any more.
func (ro *rotation) prune() {
	if !ro.clock.MaySweep() {
		return
	}
	for _, p := range ro.replica.Retired(ro.enrolment.Office) {
		if p.Retired.IsZero() || ro.cfg.Now().Before(p.Retired.Add(formerLife)) {
			continue
		}
		name := filepath.Join(ro.path(formerFolder), p.Keys.ID.String()+".pem")
		if err := os.Remove(name); err == nil {
			ro.log.Info("former keys forgotten", "key", p.Keys.ID.Short())
		} else if !errors.Is(err, fs.ErrNotExist) {
			ro.log.Error("former keys not removed", "err", err)
		}
		ro.ring.Forget(p.Keys.ID)
	}
}

// KeyStatus is what a node says of its keys.
type KeyStatus struct {
	Key    string `json:"key"` // first digits
	Former int    `json:"former"`
	// Next is the key to come while the directory has not named it yet.
	Next string `json:"next,omitempty"`
	// Refusal is why the directory has refused the last change of keys.
	Refusal string `json:"refusal,omitempty"`
	// Revoked is set when the province trusts the key no longer: nothing that this machine signs or sends is accepted.
	Revoked bool `json:"revoked,omitempty"`
}

func (ro *rotation) keyStatus() KeyStatus {
	ro.rotating.Lock()
	defer ro.rotating.Unlock()
	s := KeyStatus{Key: ro.ring.Now().Public().ID().Short(), Former: len(ro.ring.All()) - 1}
	if ro.next != nil {
		s.Next = ro.next.Public().ID().Short()
		s.Former--
	}
	if ro.refusal != nil {
		s.Refusal = ro.refusal.Error()
	}
	return s
}

// adminRotate takes new keys and waits a while for it. Where the directory is out of reach it goes on by itself
// afterwards.
func (ro *rotation) adminRotate(w http.ResponseWriter, r *http.Request) {
	done, err := ro.begin()
	if err != nil {
		answer(w, nil, err)
		return
	}
	select {
	case <-done:
	case <-r.Context().Done():
	case <-time.After(takeTime):
	}
	s := ro.keyStatus()
	if s.Refusal != "" {
		err = errors.New(s.Refusal)
	}
	answer(w, s, err)
}

// Session verifies a session signed by any node of the province, under the keys that it has or had before: people stay
// signed in when a node takes new keys. What a key signed after it was replaced is no session, but for the time in
// which its node learns that it was: somebody else may have a copy of it.
func (n *Server) Session(token string) (s session.Session, err error) {
	s, err = n.sessions.Verify(token, n.keys, n.cfg.Now())
	for i := 0; errors.Is(err, session.ErrInvalid); i++ {
		more, former := false, time.Time{}
		before := func(code directory.OfficeCode) (*machinekey.Keys, error) {
			all := n.replica.Retired(code)
			if more = i < len(all); !more {
				return nil, session.ErrInvalid
			}
			former = all[i].Retired
			return all[i].Keys, nil
		}
		if s, err = session.Verify(token, before, n.cfg.Now()); !more {
			break
		}
		if s.Account != "" && time.Unix(s.Issued, 0).After(former.Add(learning)) {
			return session.Session{}, session.ErrInvalid
		}
	}
	return s, err
}

// learning is how long a node may go on to sign sessions under keys that it has replaced.
const learning = time.Hour

// The pauses between attempts to tell the directory of the next keys.
const (
	firstRetry   = 5 * time.Second
	longestRetry = time.Minute
)
