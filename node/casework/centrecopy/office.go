package centrecopy

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/node/store/tombstone"
	"motcua/replication/job"
)

// The part of the dossier's office.

const (
	checkEvery    = 15 * time.Second
	callEvery     = 10 * time.Minute // if nothing has changed
	entriesAtOnce = 2000             // of the feed
	chainsAtOnce  = 16
)

// OtherCentre returns the centre, if that is another office and has a node.
func (s *Service) OtherCentre() (directory.OfficeCode, bool) {
	centre := s.Centre()
	return centre, centre != s.Code && s.Peers != nil && s.Routes.Receives(string(centre))
}

func (s *Service) callJob() job.Job {
	var told digest.Digest
	var called time.Time
	call := func(ctx context.Context) error {
		last, err := lifecycle.View(s.Store, func(t *store.Tx) (store.Position, error) { return t.Feed().Last() })
		centre, joined := s.OtherCentre()
		if err != nil || !joined {
			return err
		}
		state := versionOf([]any{last, centre, s.epoch()})
		if state == told && s.Now().Sub(called).Abs() < callEvery {
			return nil
		}

		if err := s.Update(ctx); err != nil {
			s.Log.Debug("the centre's copies wait", "err", err) // being offline is no failure
			return nil
		}
		told, called = state, s.Now()
		return nil
	}
	return job.Job{
		Name: "copies/centre", Do: call, Every: checkEvery, Wake: s.Store.FeedGrown, Gather: time.Second / 4,
		Rest: time.Second,
	}
}

// Update returns when the centre's copies of this office's dossiers are up to date.
func (s *Service) Update(ctx context.Context) (err error) {
	for centre, more := s.OtherCentre(); more; {
		if more, err = peer.CallPatiently[bool](ctx, s.Asker, string(centre), topicUpdate, true); err != nil {
			return fmt.Errorf("update the copies at %s: %w", centre, err)
		}
	}
	return nil
}

// epochOfAll is how many of an epoch's first bytes concern every snapshot. The rest concern those that
// [entry.mayChange].
const epochOfAll = 16

// epoch changes when snapshots may have changed without an event. What cannot be read counts as zero.
func (s *Service) epoch() digest.Digest {
	account, _, _ := s.Till.FeeAccount()
	epoch := versionOf([]any{s.Today(), account.Account})

	self, _ := s.Directory.Office(s.Code)
	if s.HasClosed() || len(self.FormerSuccessors("")) > 0 { // no event tells that an ended dossier was handed over
		return epoch
	}

	_ = s.Store.View(func(t *store.Tx) error {
		repairs, _ := t.Repairs()
		loss, _ := ledger.LastLoss(t)
		recalls, _ := tombstone.StatusIn(t) // they come back some time after a loss
		ofAll := versionOf([]any{repairs, loss, recalls})
		copy(epoch[:epochOfAll], ofAll[:])
		return nil
	})
	return epoch
}

// requireCentre refuses if an office is not the centre in this node's edition.
func (s *Service) requireCentre(office string) error {
	if office != string(s.Centre()) {
		return directory.Errorf("copy", directory.Denied, "office %s is not the provincial centre", office)
	}
	return nil
}

type changesQuestion struct {
	After    store.Position  `cbor:"1,keyasint"`
	Accesses []overview.Look `cbor:"2,keyasint,omitempty"`
}

type changes struct {
	Chains  []digest.Digest `cbor:"1,keyasint,omitempty"` // to be copied
	Others  []digest.Digest `cbor:"2,keyasint,omitempty"` // whose copies, if any, are to be deleted
	Through store.Position  `cbor:"3,keyasint"`
	More    bool            `cbor:"4,keyasint,omitempty"`
	Epoch   digest.Digest   `cbor:"5,keyasint"`
	// Rewound tells that the office has lost events which the centre has read.
	Rewound bool `cbor:"6,keyasint,omitempty"`
}

func (s *Service) serveChanges(ctx context.Context, from string, q changesQuestion) (changes, error) {
	if err := s.requireCentre(from); err != nil {
		return changes{}, err
	}
	for _, l := range q.Accesses {
		err := s.Store.Update(ctx, func(t *store.Tx) error {
			if _, err := t.Rows().Get(l.Chain); err != nil {
				return ledger.UnlessGone(err)
			}
			return s.Looks.Put(t, l.Chain, []overview.Look{l}, from)
		})
		if err != nil {
			return changes{}, err
		}
	}

	out := changes{Epoch: s.epoch()}
	err := s.Store.View(func(t *store.Tx) error { return s.readFeed(t, q.After, &out) })
	return out, err
}

func (s *Service) readFeed(t *store.Tx, after store.Position, out *changes) (err error) {
	if out.Through, err = t.Feed().Resume(after); err != nil {
		return err
	}
	out.Rewound = out.Through != after

	entries, err := t.Feed().After(out.Through.Number, entriesAtOnce)
	out.More = len(entries) == entriesAtOnce
	for _, e := range entries {
		if len(out.Chains) == chainsAtOnce {
			out.More = true
			break
		}
		out.Through = e.Position

		root, list := t.Feed().RootOf(e.Chain), &out.Others
		if row, err := t.Rows().Get(root); err == nil && s.isCopied(row) {
			list = &out.Chains
		}
		if !slices.Contains(*list, root) {
			*list = append(*list, root)
		}
	}
	return err
}

type snapshotQuestion struct {
	Chain digest.Digest `cbor:"1,keyasint"`
	Have  digest.Digest `cbor:"2,keyasint,omitzero"` // the version at the centre
}

// snapshotAnswer is zero where the centre is to have no copy.
type snapshotAnswer struct {
	Same     bool      `cbor:"1,keyasint,omitempty"`
	Snapshot *Snapshot `cbor:"2,keyasint,omitempty"`
}

func (s *Service) serveSnapshot(_ context.Context, from string, q snapshotQuestion) (snapshotAnswer, error) {
	if err := s.requireCentre(from); err != nil {
		return snapshotAnswer{}, err
	}

	snapshot, err := s.snapshotOf(q.Chain)
	switch {
	case ledger.UnlessNotFound(err) != nil: // it must not hold up the other dossiers
		s.Log.Warn("a dossier is not copied to the centre", "chain", q.Chain.Short(), "err", err)
		return snapshotAnswer{Same: true}, nil
	case snapshot != nil && versionOf(snapshot) == q.Have:
		return snapshotAnswer{Same: true}, nil
	}
	return snapshotAnswer{Snapshot: snapshot}, nil
}

// ServeFile gives the centre a file that a snapshot names, and no other. Only a centre of an earlier release asks for
// the PDF of a letter. Close the reader.
func (s *Service) ServeFile(ctx context.Context, from string, q peer.Question) (peer.File, io.ReadCloser, error) {
	if err := s.requireCentre(from); err != nil {
		return peer.File{}, nil, err
	}
	snapshot, err := s.snapshotOf(q.Chain)
	if err != nil || snapshot == nil || !slices.Contains(snapshot.Files, file{q.Blob, q.Printed}) {
		return peer.File{}, nil, directory.Errorf("copy", directory.NotFound, "no such file is copied")
	}
	if q.Printed.Kind != "" {
		return s.Press.Serve(ctx, q.Chain, q.Printed)
	}

	files, _, err := s.Ledger.FilesOf(q.Chain)
	if err != nil {
		return peer.File{}, nil, err
	}
	return s.Portal.OpenOwn(ctx, q.Chain, files, q.Blob)
}
