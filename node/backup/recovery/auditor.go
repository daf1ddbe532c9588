package recovery

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/tombstone"
)

// A node counts its reports, and each report carries the count to the directory as a bookmark. Before it reports, and
// once a minute, it compares the two counts. A higher one at the directory means that the node is an old copy of
// itself, whether its disk was put back or the memory of a running machine too. It then takes stock (stock.go) before
// it reports anything, because a report replaces what the directory knows.

// Auditor compares this node with what the directory remembers of it. Only the goroutine that reports calls Check.
type Auditor struct {
	*env.Env
	Ledger   *ledger.Ledger
	Regainer *Recoverer
	Registry Registry // nil in a simulation
	Deposits *tombstone.Keeper
	// KeepMoney books the money of a backup's version of a dossier that stays out. It may be nil.
	KeepMoney func(t, backup *store.Tx, chain digest.Digest) error

	count    count
	leasing  leasing
	answered waiters     // for the end of a doubt
	worked   atomic.Bool // something was committed that no bookmark counts
	walked   uint32      // after how many losses the codes were last looked up one by one
}

// Registry is the directory as the memory of what this office has done.
type Registry interface {
	// Lookup returns a track without applicant and checks, or NotFound.
	Lookup(ctx context.Context, code string) (directory.Track, error)
	// Report returns once the tracks are durable.
	Report(context.Context, []directory.Track) error
	// OwnTracks returns a page of what this office has reported. Servers of release 0.1 do not answer it.
	OwnTracks(context.Context, client.OwnTracks) (directory.TrackPage, error)
}

const bookmarkName = "bookmark"

// bookmark is the node's side of the comparison. Times are Unix milliseconds, 0 for unknown.
type bookmark struct {
	Reports int64 `cbor:"1,keyasint,omitempty"`
	At      int64 `cbor:"2,keyasint,omitempty"` // of the last report
	// Losses counts the times that a loss was found; stock was taken after Stocked of them.
	Losses  uint32 `cbor:"3,keyasint,omitempty"`
	Stocked uint32 `cbor:"4,keyasint,omitempty"`
	Until   int64  `cbor:"5,keyasint,omitempty"` // what was done before it is not lost
}

func readBookmark(t *store.Tx) (m bookmark, err error) {
	err = lifecycle.ReadSetting(t, bookmarkName, &m)
	return m, err
}

func changeBookmark(t *store.Tx, change func(*bookmark) error) error {
	m, err := readBookmark(t)
	if err == nil {
		err = change(&m)
	}
	if err != nil {
		return err
	}
	return lifecycle.PutSetting(t, bookmarkName, m)
}

// since is from when on acts may be missing, by any office's clock.
func (m bookmark) since() int64 { return max(0, m.Until-regainMargin.Milliseconds()) }

// Check comes before each report. It tells whether the report may follow.
func (a *Auditor) Check(ctx context.Context) (report bool, err error) {
	defer func() { a.leasing.noteCheck(report) }()
	var m bookmark
	var pending []directory.Track
	err = a.Store.View(func(t *store.Tx) (err error) {
		if m, err = readBookmark(t); err == nil {
			pending, err = t.Tracks().Pending("", 1)
		}
		return err
	})
	if err != nil {
		return false, err
	}
	if m.Losses > 0 {
		if err := a.strikeOffRegained(ctx); err != nil {
			return false, err
		}
	}
	theirs, _, err := a.lookup(ctx, directory.BookmarkCode(a.Code))
	if err != nil && len(pending) == 0 && !a.worked.Load() {
		return false, nil // nothing waits: the next minute is soon enough
	}
	if err == nil && theirs.AsOf > m.Reports {
		err = a.foundOld(ctx, theirs.AsOf)
	}
	if err == nil {
		err = a.takeStock(ctx)
	}
	if err == nil && (a.worked.Swap(false) || len(pending) > 0) {
		err = a.Store.Update(ctx, a.advance)
	} else if err == nil && m.At == 0 {
		err = a.Store.Update(ctx, a.begin)
	}
	return err == nil, err
}

// Compare asks the directory whether it remembers later work than this node, and notes a loss if so. It is for the
// moment before something is destroyed, and does not wait for a line that is cut.
func (a *Auditor) Compare(ctx context.Context) error {
	if a.Registry == nil {
		return nil
	}
	var theirs directory.Track
	silent := a.Reach.Consult(ctx, func(ctx context.Context) (err error) {
		theirs, _, err = findTrack(ctx, a.Registry, directory.BookmarkCode(a.Code))
		return err
	})
	if silent != nil {
		return nil
	}
	m, err := lifecycle.View(a.Store, readBookmark) // after theirs, so that a report in between is no loss
	if err != nil || theirs.AsOf <= m.Reports {
		return err
	}
	return a.foundOld(ctx, theirs.AsOf)
}

// CompareIfUnsure is Compare for the moment before the desk numbers something. It asks only until the background has
// had its first try.
func (a *Auditor) CompareIfUnsure(ctx context.Context) error {
	if a.isSettled() {
		return nil
	}
	return a.Compare(ctx)
}

// begin notes the time of the first comparison, so that a copy from before any report knows its age too.
func (a *Auditor) begin(t *store.Tx) error {
	return changeBookmark(t, func(m *bookmark) error { m.At = a.Now().UnixMilli(); return nil })
}

// advance counts a report. A crash after it leaves the node ahead of the directory, which is no loss.
func (a *Auditor) advance(t *store.Tx) error {
	return changeBookmark(t, func(m *bookmark) error {
		m.Reports, m.At = m.Reports+1, a.Now().UnixMilli()
		return t.Tracks().Queue(directory.Bookmark(a.Code, m.Reports))
	})
}

func (a *Auditor) lookup(ctx context.Context, code string) (tr directory.Track, found bool, err error) {
	err = a.Reach.Insist(ctx, env.CallTime, func(ctx context.Context) (err error) {
		tr, found, err = findTrack(ctx, a.Registry, code)
		return err
	})
	return tr, found, err
}

func findTrack(ctx context.Context, r Registry, code string) (directory.Track, bool, error) {
	tr, err := r.Lookup(ctx, code)
	if directory.CodeOf(err) == directory.NotFound {
		return directory.Track{}, false, nil
	}
	return tr, err == nil, err
}

// FoundOld notes that the data are an old copy, where somebody other than the directory has shown it.
func (a *Auditor) FoundOld(ctx context.Context) error { return a.foundOld(ctx, 0) }

// foundOld notes that the directory remembers more than this node, and has all offices asked what they keep.
// Reports is the directory's count, 0 if unknown.
func (a *Auditor) foundOld(ctx context.Context, reports int64) error {
	a.Log.Warn("the data folder is an old copy of itself: the directory, a counter or an officer remembers later work")
	err := a.Store.Update(ctx, func(t *store.Tx) error {
		err := noteOldCopy(t, a.Now())
		switch hasOwnRange := a.Directory.Predecessors(a.Code, a.Today()) > 0 && reports > 0; {
		case isKnownOld(t):
		case hasOwnRange:
			err = errors.Join(err, ledger.SetRestored(t, a.Now()), a.skipSheetNumbers(t, a.Now()))
		default:
			err = errors.Join(err, ledger.SetRestored(t, a.Now()), a.setNumbersApart(t))
		}
		return errors.Join(err, changeBookmark(t, func(m *bookmark) error {
			m.Reports = max(m.Reports, reports)
			return askEverybody(t, m.since())
		}))
	})
	if err == nil {
		a.leasing.unsettle()
		a.Regainer.round.askAgain()
		a.Reach.Poke()
	}
	return err
}

// noteOldCopy tells desk, status and doctor that the data are an old copy, and asks for stock to be taken.
func noteOldCopy(t *store.Tx, now time.Time) error {
	earlier, err := oldCopyNote(t) // the directory may tell of a loss that a replay has noted
	if err != nil {
		return err
	}

	return changeBookmark(t, func(m *bookmark) error {
		if m.Losses == m.Stocked {
			m.Until = m.At
		}
		m.Losses++
		d := damage.Damage{Kind: damage.OldCopy, Since: now, Detail: earlier.Detail}
		if m.Until > 0 {
			d.After = env.Millis(m.Until)
		}
		return t.NoteDamage(d)
	})
}

// AskAround has all offices asked what they keep of this one. It is for when a second machine has run a copy of the
// data folder: that one may have taken parcels.
func (a *Auditor) AskAround(ctx context.Context) {
	if err := a.Store.Update(ctx, func(t *store.Tx) error { return askEverybody(t, 0) }); err != nil {
		a.Log.Error("what others keep of this office cannot be asked for", "err", err)
		return
	}
	a.Regainer.round.askAgain()
}

// Worked notes that something was committed, which the next bookmark has to count.
func (a *Auditor) Worked() { a.worked.Store(true) }
