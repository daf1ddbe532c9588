package textlayer

import (
	"context"
	"errors"
	"image"
	"sync/atomic"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/job"
	"motcua/directory"
	"motcua/node/internal/heavy"
	"motcua/node/internal/ocr"
	"motcua/node/premises"
	"motcua/node/store"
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
	*premises.Premises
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
	engine   Recogniser
	failures int // of the recogniser, in a row
}

// The waits of the job.
const (
	betweenPages = 100 * time.Millisecond
	whenIdle     = 5 * time.Second
	lookAgain    = time.Minute // for a recogniser
)

// On tells whether pages are read here.
func (s *Service) On() bool { return s.on.Load() }

// Job reads the pages. A tray wakes it; it finds the papers of dossiers by itself.
func (s *Service) Job() job.Job {
	return job.Job{
		Name: "reading/pages", Step: s.Step, Wake: s.wake.Sent,
		Retry: job.Backoff{First: 5 * time.Second, Max: lookAgain}, Patient: true,
	}
}

// Step reads at most one page, and tells when to go on.
func (s *Service) Step(ctx context.Context) (next time.Duration, err error) {
	if s.Finder == nil {
		return 0, job.ErrDone
	}
	s.trays.forget(s.Now())
	if s.engine == nil {
		engine, err := s.Finder.Recogniser(ctx)
		if s.on.Store(err == nil); err != nil { // the node's status tells why
			return lookAgain, nil
		}
		s.engine = engine
	}
	// As a visitor, the job has a place in the pool only when no officer waits for it.
	ctx = heavy.WithSender(ctx, func() heavy.Sender { return heavy.Sender{Visitor: true, Address: "text layer"} })
	more, err := s.readInTray(ctx)
	if err == nil && !more {
		more, err = s.followDossiers(ctx)
	}
	switch {
	case errors.Is(err, heavy.ErrBusy):
		return whenIdle, nil
	case more:
		return betweenPages, err
	}
	return whenIdle, err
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
	if r.Result, err = s.engine.Read(ctx, grey); err != nil {
		if s.engine, s.failures = nil, s.failures+1; s.failures < maxTries || ctx.Err() != nil {
			return r, err
		}
		s.Log.Warn("a page stays without a text layer", "err", err)
	}
	s.failures = 0
	return r, nil
}

// reading is a page that was read, with the digest of its pixels.
type reading struct {
	ocr.Result
	pixels digest.Digest
}
