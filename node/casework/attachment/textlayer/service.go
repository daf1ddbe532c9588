package textlayer

import (
	"context"
	"errors"
	"image"
	"sync/atomic"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/document/ocr"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/replication/job"
)

// Recogniser reads a page.
type Recogniser interface {
	Read(context.Context, *image.Gray) (ocr.Result, error)
}

// Finder returns the machine's recogniser, or why there is none.
type Finder interface {
	Recogniser(context.Context) (Recogniser, error)
}

// Service reads, keeps and searches text layers. It is safe for concurrent use, but for [Service.Step].
type Service struct {
	*env.Env
	Ledger interface {
		RequirePart(*store.Tx, store.Row) error
	}
	Rights interface {
		SeesRow(directory.Account, store.Row) bool
	}
	Finder Finder // nil where nothing is to be read

	on    atomic.Bool
	wake  job.Signal
	trays trayPages

	// Of the job.
	engine Recogniser
	tries  map[digest.Digest]int // of the pages that have failed, by their pixels
	passed uint64                // how far dropStruck has read the feed without storing its cursor
}

// The waits of the job.
const (
	betweenPages = 100 * time.Millisecond
	afterChange  = 5 * time.Second // of a dossier, and after the pool was busy
	lookAgain    = time.Minute     // for a recogniser, and without work
	// Dossiers are read once the desk has been calm for a moment, or else after deskPause. A tray waits no longer.
	deskCalm  = 100 * time.Millisecond
	deskPause = 2 * time.Second
)

// On tells whether pages are read here.
func (s *Service) On() bool { return s.on.Load() }

// Job reads the pages. A tray wakes it at once, and a change of a dossier within some seconds.
func (s *Service) Job() job.Job {
	return job.Job{
		Name: "reading/pages", Step: s.Step, Wake: s.wake.Sent,
		Retry: job.Backoff{First: 5 * time.Second, Max: lookAgain}, Patient: true,
	}
}

// feedJob wakes the job that reads the pages, so that an idle node need not look for changed dossiers.
func (s *Service) feedJob() job.Job {
	wake := func(context.Context) error {
		if s.On() { // or each change would start a search for the recogniser
			s.wake.Send()
		}
		return nil
	}
	return job.Job{Name: "reading/changes", Do: wake, Wake: s.Store.FeedGrown, Gather: afterChange}
}

// Step reads at most one page, and tells when to go on.
func (s *Service) Step(ctx context.Context) (next time.Duration, err error) {
	if s.Finder == nil {
		return 0, job.ErrDone
	}
	s.trays.forget(s.Now())
	if more, err := s.dropStruck(ctx); more || err != nil {
		return betweenPages, err
	}
	if s.engine == nil {
		engine, err := s.Finder.Recogniser(ctx)
		if s.on.Store(err == nil); err != nil { // the node's status tells why
			return lookAgain, nil
		}
		s.engine = engine
	}
	// As a visitor, the job has a place in the pool only when no officer waits for it.
	ctx = workpool.WithSender(ctx, func() workpool.Sender {
		return workpool.Sender{Visitor: true, Address: "text layer"}
	})
	more, err := s.readInTray(ctx)
	if err == nil && !more {
		s.Blobs.Heavy.GiveWay(ctx, deskCalm, deskPause)
		more, err = s.followDossiers(ctx)
	}
	switch {
	case errors.Is(err, workpool.ErrBusy):
		return afterChange, nil
	case more:
		return betweenPages, err
	}
	return lookAgain, err
}

// maxTries is how often the recogniser may fail on a page. Then the page stays without words.
const maxTries = 3

// read reads a picture, unless a tray has had the same one. A nil picture has no words.
func (s *Service) read(ctx context.Context, picture *image.RGBA) (r reading, err error) {
	if picture == nil {
		return r, nil
	}
	grey := ocr.Grey(picture)
	r.pixels = digest.Of(grey.Pix)
	if known, ok := s.trays.withPixels(r.pixels); ok {
		return known, nil
	}
	r.Result, err = s.try(ctx, grey, r.pixels)
	return r, err
}

// try has the recogniser read a page, or gives the page up. A try is counted before it begins, so a panic counts too.
func (s *Service) try(ctx context.Context, grey *image.Gray, page digest.Digest) (r ocr.Result, err error) {
	if s.tries == nil || len(s.tries) > maxTrayPages {
		s.tries = map[digest.Digest]int{}
	}
	if s.tries[page]++; s.tries[page] > maxTries {
		err = errors.New("the recogniser has panicked")
	} else if r, err = s.engine.Read(ctx, grey); err != nil {
		s.engine = nil // it may have been removed
		if errors.Is(err, ocr.ErrNotNow) || ctx.Err() != nil {
			s.tries[page]--
		}
		if s.tries[page] < maxTries && !errors.Is(err, ocr.ErrTooHard) {
			return r, err
		}
	}
	if delete(s.tries, page); err != nil {
		s.Log.Warn("a page stays without a text layer", "err", err)
	}
	return r, nil
}

// reading is a page that was read, with the digest of its pixels.
type reading struct {
	ocr.Result
	pixels digest.Digest
}
