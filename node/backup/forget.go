package backup

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/job"
	"motcua/replication/transport"
)

// Why backups with destroyed records are still there.
var (
	errNotYet   = errors.New("the backup without them is not complete yet")
	errOutdated = errors.New("its program cannot delete backups: this waits for its upgrade")
	errVersions = errors.New("its bucket keeps versions of what is deleted")
	errSpared   = errors.New("it has a backup with work that this machine may lack")
)

// Closed is an office that has closed, and that this one has taken over from.
type Closed struct {
	Office    replication.Name
	Guardians []replication.Name // who may have its backup
	Destroyed time.Time          // when one of its dossiers was last destroyed here; zero for never
}

// Clean tells whether all guardians are known to have dropped all from before the last rewrite of the store. It does
// not use the network. [Status.Stale] says what is in the way.
func (s *Streamer) Clean() (bool, error) {
	done, err := s.rewrites()
	if err != nil || done == 0 {
		return err == nil, err
	}
	n, err := s.notes()
	return err == nil && (n.Cleared == done || s.neverStreamed()), err
}

// LastCopy is when the guardians delete what they dropped as the backup became [Streamer.Clean]; zero for nothing.
func (s *Streamer) LastCopy() (time.Time, error) {
	n, err := s.notes()
	if n.ClearedAt == 0 || n.Cleared == 0 {
		return time.Time{}, err
	}
	return time.Unix(n.ClearedAt, 0).Add(backupserver.Grace), err
}

// neverStreamed tells that there is no backup, because the province has no key for one.
func (s *Streamer) neverStreamed() bool {
	_, _, known := s.cfg.Key.Now()
	s.mu.Lock()
	defer s.mu.Unlock()
	return !known && s.status.Until.IsZero()
}

func (s *Streamer) rewrites() (uint64, error) {
	if s.cfg.Rewrites == nil {
		return 0, nil
	}
	return s.cfg.Rewrites()
}

func (s *Streamer) forgetJob() job.Job {
	forget := func(ctx context.Context) error {
		st, errState := s.loadState()
		done, err := s.rewrites()
		if err := errors.Join(errState, err); err != nil || done != st.Rewrites {
			return err // the first round of the next stream wakes it, with no failure to wait out
		}
		return s.Forget(ctx)
	}
	return job.Job{
		Name: "backup/forget", Do: forget, Wake: s.streamed.Sent, Quiet: true,
		Retry: job.Backoff{First: every, Max: time.Hour}, Patient: true,
	}
}

// Forget has the guardians delete what they hold from before the last rewrite of the store. The error says what is
// left, and why. It does nothing while the backup is [Streamer.Clean].
func (s *Streamer) Forget(ctx context.Context) error {
	if clean, err := s.Clean(); err != nil || clean {
		return err
	}
	return s.forget(ctx, "")
}

// GiveUp deletes backups that [Streamer.Forget] leaves to a person, because they may hold work that this machine
// lacks. For this office these are all streams but the present one. For a closed office it is the whole backup.
func (s *Streamer) GiveUp(ctx context.Context, office replication.Name) error {
	return s.forget(ctx, office)
}

func (s *Streamer) forget(ctx context.Context, givenUp replication.Name) error {
	if err := s.forgetting.take(ctx); err != nil {
		return err
	}
	defer s.forgetting.release()
	p := &purge{s: s, givenUp: givenUp}
	left, err := p.run(ctx)
	all := errors.Join(err, joinLeft(left, ""))
	if all == nil {
		all = s.changeNotes(ctx, func(n *notes) {
			n.Cleared = p.st.Rewrites
			n.ClearedAt = s.cfg.Now().Unix()
		})
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stale = ""; all != nil {
		s.stale = all.Error()
	}
	if givenUp != "" {
		return errors.Join(err, joinLeft(left, givenUp))
	}
	return all
}

// leftover is a backup that a guardian may still hold.
type leftover struct {
	office, guardian replication.Name
	why              error
}

// joinLeft makes one error of the leftovers of an office, or of all for "".
func joinLeft(all []leftover, office replication.Name) (err error) {
	for _, l := range all {
		if office != "" && l.office != office {
			continue
		}
		one := fmt.Errorf("backup target %s of %s: %w", l.guardian, l.office, l.why)
		if err != nil {
			one = fmt.Errorf("%w; %w", err, one)
		}
		err = one
	}
	return err
}

// purge is one attempt to clear all guardians. It changes no state of the stream, so streaming goes on beside it.
type purge struct {
	s       *Streamer
	givenUp replication.Name // the office whose backups a person has given up, if any
	st      state            // its head is the backup that stays
	spared  []backupserver.StreamID
	proved  bool
	proof   error // why that backup is not known to be whole

	versioned []replication.Name // the stores that have said that they keep versions
}

// clearedAt names a guardian that was cleared after a rewrite.
type clearedAt struct {
	guardian replication.Name
	rewrites uint64
}

func (p *purge) run(ctx context.Context) (left []leftover, err error) {
	closed, err := p.prepare()
	if err != nil {
		return nil, err
	}
	self := p.s.cfg.Self
	for _, name := range p.guardians() {
		at := clearedAt{name, p.st.Rewrites}
		if slices.Contains(p.s.cleared, at) && p.givenUp != self {
			continue
		}
		if err := p.clear(ctx, name); err != nil {
			left = append(left, leftover{self, name, err})
		} else if slices.Contains(p.versioned, name) {
			left = append(left, leftover{self, name, errVersions})
		} else {
			p.s.cleared = append(p.s.cleared, at)
		}
	}
	for _, c := range closed {
		for _, name := range c.Guardians {
			if err := p.clearClosed(ctx, c, name); err != nil {
				left = append(left, leftover{c.Office, name, err})
			}
		}
	}
	return left, nil
}

func (p *purge) prepare() (closed []Closed, err error) {
	s := p.s
	if s.cfg.Closed != nil {
		if closed, err = s.cfg.Closed(); err != nil {
			return nil, err
		}
	}
	named := func(c Closed) bool { return c.Office == p.givenUp }
	if p.givenUp != "" && p.givenUp != s.cfg.Self && !slices.ContainsFunc(closed, named) {
		return nil, fmt.Errorf("%s is no closed office that this one has taken over from", p.givenUp)
	}
	if p.st, err = s.loadState(); err != nil {
		return nil, err
	}
	n, err := s.notes()
	if err != nil {
		return nil, err
	}
	p.spared = n.Spared
	s.cleared = slices.DeleteFunc(s.cleared, func(c clearedAt) bool { return c.rewrites != p.st.Rewrites })
	return closed, p.unchanged()
}

// unchanged checks that the backup to keep is still the office's present one, and is from after the last rewrite.
func (p *purge) unchanged() error {
	now, err := p.s.loadState()
	if err != nil {
		return err
	}
	done, err := p.s.rewrites()
	if err == nil && (now.Head.Stream != p.st.Head.Stream || p.st.Rewrites != done || p.st.Head.Number == 0 ||
		p.st.Files == 0) {
		err = errNotYet
	}
	return err
}

// guardians lists who may have a backup of this office, the present guardian first.
func (p *purge) guardians() []replication.Name {
	names := p.s.cfg.Guardians()
	if p.s.cfg.Former != nil {
		names = append(names, p.s.cfg.Former()...)
	}
	for _, own := range p.st.Lineage.Left {
		names = append(names, own.Guardian)
	}
	names = append(names, p.st.Former...)
	sorting.Sort(names)
	names = slices.DeleteFunc(names, func(n replication.Name) bool { return n == "" || n == p.st.Guardian })
	return append([]replication.Name{p.st.Guardian}, slices.Compact(names)...)
}

// clear has a guardian delete this office's older streams, and the files that only they need.
func (p *purge) clear(ctx context.Context, name replication.Name) error {
	if name == p.s.movingTo() {
		return errMoving
	}
	o := backupserver.Order{Office: p.s.cfg.Self}
	has, err := p.ask(ctx, name, o)
	if errors.Is(err, errOutdated) && p.hasNothing(ctx, name) || err == nil && has.Bytes == 0 && name != p.st.Guardian {
		return nil
	}
	if err != nil {
		return err
	}
	var spared error
	for _, h := range has.Heads {
		switch {
		case name == p.st.Guardian && h.Stream == p.st.Head.Stream:
		case p.givenUp == o.Office || p.st.Lineage.covers(h) && !slices.Contains(p.spared, h.Stream):
			o.Streams = append(o.Streams, h)
		case spared == nil:
			spared = fmt.Errorf("%w, up to %s: restore that, or give it up with motcua node forget-backup",
				errSpared, day(h.Made))
		}
	}
	if spared != nil && name != p.st.Guardian {
		spared = errors.Join(spared, p.s.noteLaterAt(ctx, name, p.st, has.Heads))
	}
	if has.No == backupserver.KeepsVersions && name == p.st.Guardian && len(o.Streams) == 0 {
		return spared // each further attempt would read the whole backup, and free nothing
	}
	if spared != nil && len(o.Streams) == 0 {
		return spared
	}
	if o.Tidy = true; name == p.st.Guardian {
		o.Keep = &p.st.Head
	}
	if err := p.order(ctx, name, o); err != nil || spared != nil || o.Keep == nil {
		return errors.Join(err, spared)
	}
	// A crash here leaves files that no stream has a key for. The next attempt deletes them.
	return p.dropFiles(ctx)
}

func day(unix int64) string { return time.Unix(unix, 0).In(directory.Zone).Format("02/01/2006 15:04") }

// hasNothing asks a guardian that cannot delete whether it has anything to delete. Only one that still serves this
// office tells.
func (p *purge) hasNothing(ctx context.Context, name replication.Name) bool {
	if name == p.st.Guardian || !slices.Contains(p.s.cfg.Guardians(), name) {
		return false
	}
	c, err := p.s.route().Dial(ctx, name)
	if err != nil {
		return false
	}
	defer c.Close()
	heads, _, err := c.Heads(nil)
	return err == nil && len(heads) == 0
}

// dropFiles has the present guardian delete the attachments that the store does not name and that are not here.
func (p *purge) dropFiles(ctx context.Context) error {
	kept, err := p.s.Papers(ctx)
	if err != nil {
		return err
	}
	for part := range slices.Chunk(kept, backupserver.MaxNames) {
		var names []digest.Digest
		for _, f := range part {
			needed, err := p.s.needs(ctx, f.Name)
			if err != nil {
				return err
			}
			if !needed {
				names = append(names, f.Name)
			}
		}
		if len(names) == 0 {
			continue
		}
		o := backupserver.Order{Office: p.s.cfg.Self, Keep: &p.st.Head, Files: names}
		if err := p.order(ctx, p.st.Guardian, o); err != nil {
			return err
		}
	}
	return nil
}

// clearClosed looks at the backup of a closed office. A node that still runs there clears it by itself. Otherwise it
// can only go as a whole, with the office's books, so a person decides.
func (p *purge) clearClosed(ctx context.Context, c Closed, name replication.Name) error {
	if c.Destroyed.IsZero() && p.givenUp != c.Office {
		return nil
	}
	o := backupserver.Order{Office: c.Office}
	has, err := p.ask(ctx, name, o)
	switch {
	case err != nil || has.Bytes == 0:
		return err
	case p.givenUp == c.Office:
		o.Streams, o.Tidy = has.Heads, true
		err = p.order(ctx, name, o)
		if isDenial(err, backupserver.InService) {
			err = fmt.Errorf("%w: the province first revokes its key, with motcua key revoke", err)
		}
		return err
	case len(has.Heads) == 0 || has.Oldest > c.Destroyed.Unix():
		return nil
	}
	return fmt.Errorf("it has the closed office's backup, up to %s: start that office's node, or give the backup up "+
		"with motcua node forget-backup --of %s", day(has.Heads[0].Made), c.Office)
}

// order has a guardian delete something, once the backup that stays is known to be whole.
func (p *purge) order(ctx context.Context, name replication.Name, o backupserver.Order) error {
	if !p.proved {
		p.proved, p.proof = true, p.s.prove(ctx, p.st)
	}
	if p.proof != nil {
		return p.proof
	}
	if err := p.s.visit(ctx); err != nil { // no round begins another stream meanwhile
		return err
	}
	defer p.s.leave()
	if err := p.unchanged(); err != nil {
		return err
	}
	_, err := p.ask(ctx, name, o)
	return err
}

// ask sends an order. A machine that the province has taken out of service is not waited for: it holds nothing that
// can be reached.
func (p *purge) ask(
	ctx context.Context, name replication.Name, o backupserver.Order,
) (h backupserver.Holding, err error) {
	if name == p.s.cfg.Self && p.s.cfg.Local != nil {
		return p.s.cfg.Local.Obey(ctx, name, o)
	}
	h, err = p.s.route().Send(ctx, name, o)
	if h.No == backupserver.KeepsVersions {
		p.versioned = append(p.versioned, name)
	}
	if refused, ok := errors.AsType[*transport.Refused](err); ok && refused.Why == transport.UnknownProtocol {
		return h, errOutdated
	}
	if name != p.st.Guardian && (errors.Is(err, transport.ErrRevoked) || errors.Is(err, replication.ErrUnknown)) {
		return backupserver.Holding{}, nil
	}
	return h, err
}
