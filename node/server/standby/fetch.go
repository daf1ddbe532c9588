package standby

import (
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/node/store"
	"motcua/replication/transport"
)

const (
	quickRound = 5 * time.Second // after one that was no longer, the office may pause for the last
	saveEvery  = time.Minute     // while nothing changes
)

// fetcher is the follower's side of one connection.
type fetcher struct {
	*Follower
	s       *transport.Stream
	checked bool          // the rows were counted, and all files and papers compared
	listed  time.Time     // when the seldom folders last were
	listing time.Duration // how long that took
}

// follow keeps the copy up to date until the connection fails, or the office is this machine's.
func (f *Follower) follow(ctx context.Context) error {
	s, w, err := f.dial(ctx, hello{Purpose: toFollow, Addr: f.now().Addr})
	if err != nil {
		return err
	}
	defer s.Cancel()
	if w.Left != 0 {
		return f.accept(w)
	}
	f.note(func() {
		f.asked = time.Time{}
		f.loss = nil
		f.surveying = false
	})
	var beating sync.WaitGroup
	defer beating.Wait() // no heartbeat is answered once this has returned
	live, end := context.WithCancelCause(ctx)
	defer end(nil)
	defer context.AfterFunc(live, s.Cancel)()
	beating.Go(func() { end(f.answerBeats(live)) })
	s.SetStall(stallTime)
	if err = (&fetcher{Follower: f, s: s}).run(live); err != nil && live.Err() != nil {
		return fmt.Errorf("the office's machine has stopped answering: %w", context.Cause(live))
	}
	return err
}

func (f *Follower) answerBeats(ctx context.Context) error {
	s, _, err := f.dial(ctx, hello{Purpose: toBeat})
	if err != nil {
		return err
	}
	defer s.Cancel()
	defer context.AfterFunc(ctx, s.Cancel)()
	for err == nil {
		var b heartbeat
		if err := s.Receive(&b, maxHello); err != nil {
			return err
		}
		var l lag
		f.note(func() {
			f.heard, f.state.Signed, f.state.Key = time.Now(), b.Signed, b.Key
			if until := f.state.Until; !until.IsZero() {
				l = lag{Whole: true, Behind: time.Since(until), Signed: f.has}
			}
		})
		err = s.Send(l)
	}
	return err
}

func (c *fetcher) run(ctx context.Context) error {
	for {
		begun := time.Now()
		if err := c.round(ctx, false); err != nil {
			return err
		}
		var wished wish
		c.note(func() { wished, c.problem = c.wish, "" })
		if wished != noWish && time.Since(begun) <= quickRound {
			return c.takeOver(ctx)
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-c.wished.Sent():
		case <-time.After(every):
		}
	}
}

// takeOver is the hand-over.
func (c *fetcher) takeOver(ctx context.Context) error {
	var w welcome
	if err := errors.Join(c.ask(request{Want: wantPause}, &w), c.step("paused")); err != nil {
		return err
	}
	if err := c.round(ctx, true); err != nil {
		return err
	}
	// A crash from here on leaves it open whose the office is. The next welcome tells.
	c.note(func() { c.asked = time.Now() })
	if err := c.ask(request{Want: wantOffice}, &w); err != nil {
		return err
	}
	return c.accept(w)
}

func (f *Follower) accept(w welcome) error {
	return f.save("accepted", func(st *followerState) {
		st.Phase = adopting
		st.Left = w.Left
		st.Term = max(w.Term, st.Claimed)
	})
}

func (c *fetcher) ask(q request, answer any) error {
	if err := c.s.Send(q); err != nil {
		return err
	}
	return c.s.Receive(answer, maxMessage)
}

// round brings the copy to where the office was when it began.
func (c *fetcher) round(ctx context.Context, last bool) error {
	begun, from := time.Now(), c.now().Rows
	var head rowsHead
	if err := c.ask(request{Want: wantRows, From: from, Thorough: !c.checked}, &head); err != nil {
		return err
	}
	b := &body{s: c.s, Last: head.Unchanged, Until: from}
	staged, papers, err := c.stageRows(ctx, head, b)
	if err != nil {
		return err
	}
	if err := c.fetchPapers(ctx, papers); err != nil {
		return err
	}
	if err := c.fetchFiles(last || time.Since(c.listed) > max(seldomEvery, seldomRest*c.listing)); err != nil {
		return err
	}
	reached := func(st *followerState) { st.Rows, st.Staged, st.Until = b.Until, staged, begun }
	if staged == nil && time.Since(c.saved) < saveEvery {
		c.note(func() { reached(&c.state) })
		return nil
	}
	if err := c.save("staged", reached); err != nil {
		return err
	}
	if err := c.apply(ctx); err != nil {
		return err
	}
	return c.check(ctx, head.Whole, b.Rows)
}

// stageRows stores the rows of a round. It returns what the state is to say of them, and the papers that they need.
func (c *fetcher) stageRows(
	ctx context.Context, head rowsHead, b *body,
) (staged []byte, papers []digest.Digest, err error) {
	rows := counted{b, c.Follower}
	need := func(name digest.Digest) error { papers = append(papers, name); return nil }
	switch {
	case head.Unchanged:
		return nil, nil, nil
	case head.Whole:
		next, err := store.Open(c.path(nextFolder), c.cfg.Store)
		if err != nil {
			return nil, nil, err
		}
		if err = next.Apply(ctx, rows); err == nil {
			err = errors.Join(b.finish(), next.Blobs(need))
		}
		return []byte(wholeStaged), papers, errors.Join(err, next.Close())
	}
	var key encrypt.Key
	if key, err = c.stage(rows); err != nil {
		return nil, nil, err
	}
	err = c.stagedPapers(key, func(name digest.Digest, held bool) error {
		if held {
			return need(name)
		}
		return nil
	})
	return key[:], papers, err
}

// check compares the copy with the office once a connection, and after each whole database. While the two were apart,
// the primary's database may have forgotten deletions; then the counts differ.
func (c *fetcher) check(ctx context.Context, whole bool, rows int) error {
	if c.checked && !whole {
		return nil
	}
	c.checked = true
	if !whole {
		_, here, err := c.rows.DumpAndCount(ctx, io.Discard, math.MaxUint64) // only the count is wanted
		if err != nil {
			return err
		}
		if here != rows {
			c.cfg.Log.Info("the copy differs from the office's database, and is fetched anew")
			if err := c.save("differs", func(st *followerState) { st.Rows = position{} }); err != nil {
				return err
			}
			return c.round(ctx, false)
		}
		var all []digest.Digest
		if err := c.rows.Blobs(func(name digest.Digest) error { all = append(all, name); return nil }); err != nil {
			return err
		}
		if err := c.fetchPapers(ctx, all); err != nil {
			return err
		}
	}
	return c.sweep(ctx)
}

// fetchPapers fetches those that are not here. One that the office has lost is left out.
func (c *fetcher) fetchPapers(ctx context.Context, names []digest.Digest) error {
	var lacking []digest.Digest
	for _, name := range slices.Compact(names) {
		if here, err := c.blobs.Has(ctx, name); err != nil {
			return err
		} else if !here {
			lacking = append(lacking, name)
		}
	}
	for some := range slices.Chunk(lacking, atOnce) {
		err := c.s.Send(request{Want: wantPapers, Papers: some})
		for i := 0; i < len(some) && err == nil; i++ {
			b := &body{s: c.s}
			if err = b.next(); err == nil && !b.Missing {
				err = errors.Join(c.blobs.PutSealed(ctx, counted{b, c.Follower}, some[i], b.Size), b.finish())
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// fetchFiles makes the copy's other files like the office's.
func (c *fetcher) fetchFiles(thorough bool) error {
	changed, err := c.changedFiles(thorough)
	if err != nil {
		return err
	}
	var wanted []file
	for _, v := range changed {
		if !travels(v.Name) {
			return fmt.Errorf("the office sends %q, which is not copied here: run the same version on both", v.Name)
		}
		if !v.Gone && !c.hasFile(v) {
			wanted = append(wanted, v)
		}
	}
	for some := range slices.Chunk(wanted, atOnce) {
		if err := c.fetchSome(some); err != nil {
			return err
		}
	}
	for _, v := range changed { // last: a file that is gone may have been renamed, as keys are
		if v.Gone {
			err = errors.Join(err, c.removeFile(v.Name))
		}
	}
	return err
}

func (c *fetcher) changedFiles(thorough bool) (changed []file, err error) {
	begun := time.Now()
	if err := c.s.Send(request{Want: wantList, Thorough: thorough}); err != nil {
		return nil, err
	}
	for b := (&body{s: c.s}); !b.Last; changed = append(changed, b.Files...) {
		if err := b.next(); err != nil {
			return nil, err
		}
	}
	if c.listed.IsZero() {
		changed, err = c.surplus(changed)
	} else if thorough { // the first list takes its time on the line
		c.listing = time.Since(begun)
	}
	if thorough {
		c.listed = time.Now()
	}
	return changed, err
}

func (c *fetcher) fetchSome(files []file) error {
	q := request{Want: wantFiles}
	for _, v := range files {
		q.Files = append(q.Files, v.Name)
	}
	err := c.s.Send(q)
	for i := 0; i < len(files) && err == nil; i++ {
		b := &body{s: c.s}
		err = writeFile(c.path(tempFile), func(w io.Writer) error {
			_, err := io.Copy(w, counted{b, c.Follower})
			return err
		})
		if err == nil && !b.Missing {
			err = c.keepFile(files[i])
		}
	}
	return err
}

// counted is a body whose bytes count as fetched.
type counted struct {
	r io.Reader
	f *Follower
}

func (c counted) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	c.f.fetched.Add(int64(n))
	return n, err
}
