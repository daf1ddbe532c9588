package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"path/filepath"
	"time"

	"motcua/directory/health"
	"motcua/directory/release/depot"
	"motcua/node/office"
	"motcua/node/server/update"
	"motcua/node/store"
	"motcua/replication/transport"
)

func (n *folder) newUpdates(l *transport.Transport, o *office.Office, directoryInReach func() bool) *update.Taker {
	taker := update.New(update.Config{
		Folder: update.Folder(n.cfg.Dir), Program: n.cfg.Program, Version: n.cfg.Release, Office: n.enrolment.Office,
		Recovery: n.genesis.Recovery, Edition: n.replica, Depot: depot.Client{Link: l, Servers: n.servers},
		InReach: directoryInReach, Signed: n.signed, Now: n.cfg.Now, Log: n.log,
		Clock: n.clock, Deletions: n.deletions,
	})
	if err := taker.DateCopies(); err != nil {
		n.log.Warn("the copy from the last update has no date, and may be removed early", "err", err)
	}
	o.Eraser.StaleCopies = taker.StaleCopies
	return taker
}

func (n *folder) deletions() (count uint64, inFiles bool, err error) {
	err = n.store.View(func(t *store.Tx) (err error) {
		if count, err = t.Deletions(); err != nil {
			return err
		}
		inFiles, _, err = t.Rewrites()
		return err
	})
	return count, inFiles, err
}

// signed is 0 where the log cannot be read.
func (n *folder) signed() uint64 {
	count, err := signedIn(n.store)
	if err != nil {
		n.log.Error("the signed records cannot be counted for an update", "err", err)
	}
	return count
}

// signedIn counts the records in a node's log.
func signedIn(s *store.Store) (n uint64, err error) {
	err = s.View(func(t *store.Tx) error {
		head, err := t.LogHead()
		n = head.Size
		return err
	})
	return n, err
}

func pulseOfUpdates(p *health.Pulse, s update.Status) {
	if !s.Probation && s.Failure == nil {
		p.Release = s.Version
	}
	if p.UpdateFails = s.Failure != nil || s.Problem != ""; s.Failure != nil {
		p.FailedOffer = s.Failure.Offer
	}
}

func updateRoutes(mux *http.ServeMux, t *update.Taker) {
	mux.HandleFunc("GET /update", func(w http.ResponseWriter, _ *http.Request) { answer(w, t.Status(), nil) })
	mux.HandleFunc("POST /update", func(w http.ResponseWriter, r *http.Request) {
		answer(w, struct{}{}, t.TakeNow(r.Context()))
	})
	mux.HandleFunc("POST /update/back", withRequest(1024, func(_ context.Context, b update.Back) (struct{}, error) {
		return struct{}{}, t.Back(update.Back{Why: b.Why, SetAside: b.SetAside})
	}))
}

// Trial opens a copy of a data folder, reads the work in progress and shows the first pages. The node does not run:
// it sends nothing, and acknowledges nothing.
func Trial(ctx context.Context, cfg Config) (r update.Report, err error) {
	silent, _ := net.Pipe()
	cfg.Conn = unplugged{silent}
	n, err := Open(cfg)
	if err != nil {
		return r, err
	}
	defer func() { err = errors.Join(err, n.opened.close()) }()
	if r.Signed, err = signedIn(n.store); err != nil {
		return r, fmt.Errorf("count the signed records: %w", err)
	}
	pages, err := cfg.Pages(n.office, n) // the census must know the tables that features declare
	if err != nil {
		return r, err
	}
	if r.Census, err = n.store.Census(); err != nil {
		return r, err
	}
	if r.Latest, err = latestChanges(n.store); err != nil {
		return r, fmt.Errorf("list the latest dossiers: %w", err)
	}
	if _, err := n.office.Ledger.InProgress(); err != nil {
		return r, fmt.Errorf("read the work in progress: %w", err)
	}
	return r, errors.Join(tryPage(ctx, pages, "/vi/"), tryPage(ctx, pages, "/vi/sign-in"))
}

func latestChanges(s *store.Store) (all []update.Change, _ error) {
	err := s.View(func(t *store.Tx) error {
		rows, _, err := t.Rows().Newest("", update.MaxLatest)
		for _, r := range rows {
			code := cmp.Or(r.Code, r.Alias, r.Chain.Short())
			all = append(all, update.Change{Code: code, At: time.UnixMilli(r.Updated)})
		}
		return err
	})
	return all, err
}

// Migrates tells whether this program would migrate the data of an office, so that their release opens them no more.
func Migrates(dir string) bool {
	return Enrolled(dir) == nil && store.IsOfEarlierRelease(filepath.Join(dir, storeFolder))
}

func tryPage(ctx context.Context, pages http.Handler, path string) error {
	q, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://localhost"+path, http.NoBody)
	if err != nil {
		return err
	}
	var w statusWriter
	if pages.ServeHTTP(&w, q); w.status >= http.StatusInternalServerError {
		return fmt.Errorf("the page %s answers %d", path, w.status)
	}
	return nil
}

// statusWriter keeps the status of an answer, and drops the rest.
type statusWriter struct{ status int }

func (*statusWriter) Header() http.Header         { return http.Header{} }
func (*statusWriter) Write(b []byte) (int, error) { return len(b), nil }
func (w *statusWriter) WriteHeader(status int)    { w.status = status }

// unplugged is a socket whose packets go nowhere, and to which none comes.
type unplugged struct{ net.Conn }

func (unplugged) LocalAddr() net.Addr { return &net.UDPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 1} }

func (unplugged) WriteTo(b []byte, _ net.Addr) (int, error) { return len(b), nil }
func (unplugged) SetReadBuffer(int) error                   { return nil }
func (unplugged) SetWriteBuffer(int) error                  { return nil }

func (u unplugged) ReadFrom(b []byte) (int, net.Addr, error) {
	_, err := u.Read(b)
	return 0, nil, err
}
