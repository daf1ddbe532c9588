package server

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"path/filepath"
	"sync"
	"time"

	"motcua/directory/settings"
	"motcua/node/backup"
	"motcua/node/backup/recovery"
	"motcua/node/backup/settingscopy"
	"motcua/node/server/https"
	"motcua/node/server/standby"
	"motcua/node/store"
)

// StandbyConfig is how the second machine of an office is run: its standby, or the one to which it moves.
type StandbyConfig struct {
	Dir    string
	Listen func() (net.PacketConn, error) // opens a socket at any port
	// HTTP and HTTPS are where the head of the office finds the page for a takeover. Either may be nil.
	HTTP  net.Listener
	HTTPS *HTTPS
	// Wrap is put around the page's handler, as for a proxy. It may be nil.
	Wrap    func(http.Handler) http.Handler
	Version string
	Log     *slog.Logger // default: nothing

	step func(string) error // for tests: see standby.Config.Step
}

func (cfg StandbyConfig) follower() standby.Config {
	log := cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	options := store.Options{Log: log}
	return standby.Config{
		Dir: cfg.Dir, Listen: cfg.Listen, Store: options, Province: cfg.asOffice, Log: log, Step: cfg.step,
		Adopt: func(ctx context.Context, t standby.Takeover) error { return adoptCopy(ctx, t, cfg.Dir, options) },
	}
}

// Join makes an empty folder that of an office's second machine. The office will be reached at addr once it is here;
// an empty portal stays as it is.
func (cfg StandbyConfig) Join(ctx context.Context, v standby.Invitation, addr, portal string) error {
	if err := standby.Join(ctx, cfg.follower(), v, addr, portal); err != nil {
		return fmt.Errorf("join office %s: %w", v.Office, err)
	}
	return nil
}

// StandsBy tells whether a folder has joined an office, and has not taken it over yet.
func StandsBy(dir string) bool { return standby.IsFollower(dir) }

// adoptCopy makes a copy fit to run on this machine, as dir. Each step can be repeated.
func adoptCopy(ctx context.Context, t standby.Takeover, dir string, o store.Options) error {
	e, _, err := loadEnrolment(t.Copy)
	if err != nil {
		return err
	}
	err = errors.Join(e.move(t.Copy, t.Addr, t.Portal), backup.Moved(filepath.Join(t.Copy, backupFolder), t.Left))
	if err != nil {
		return err
	}
	s, err := store.Open(filepath.Join(t.Copy, storeFolder), o)
	if err != nil {
		return err
	}
	place, err := s.Place()
	if err == nil {
		err = settingscopy.Repoint(s, t.Copy, dir)
	}
	if err == nil {
		err = s.Update(ctx, func(tx *store.Tx) error {
			if t.Left.IsZero() {
				return recovery.MarkTakenOver(tx, time.Now())
			}
			return recovery.MarkMoved(tx, place)
		})
	}
	return errors.Join(err, s.Close())
}

// Standby is the second machine of an office.
type Standby struct {
	cfg      StandbyConfig
	log      *slog.Logger
	follower *standby.Follower
	started  time.Time
	ready    chan struct{}
}

// OpenStandby opens a folder that has joined an office. Run does the rest.
func OpenStandby(cfg StandbyConfig) (*Standby, error) {
	own := cfg.follower()
	f, err := standby.OpenFollower(own)
	if err != nil {
		return nil, fmt.Errorf("open standby: %w", err)
	}
	return &Standby{cfg: cfg, log: own.Log, follower: f, started: time.Now(), ready: make(chan struct{})}, nil
}

// Ready is closed when the standby answers.
func (s *Standby) Ready() <-chan struct{} { return s.ready }

// Run follows the office until ctx ends, or the office is here: then [StandsBy] is false, and the folder is served
// like any node's. It closes everything. Call it once.
func (s *Standby) Run(ctx context.Context) error {
	serving, stop := context.WithCancel(ctx)
	var work sync.WaitGroup
	for l, h := range s.entrances() {
		work.Go(func() {
			if err := serveHTTP(serving, l, h, s.log); err != nil {
				s.log.Error("the page for a takeover is not served", "err", err)
			}
		})
	}
	close(s.ready)
	err := s.follower.Run(ctx)
	if ctx.Err() != nil {
		err = nil
	}
	stop()
	work.Wait()
	return errors.Join(err, s.follower.Close())
}

func (s *Standby) entrances() map[net.Listener]http.Handler {
	page := https.WithHealth(standby.Page(s.follower, s.log), func(context.Context) bool { return false })
	if s.cfg.Wrap != nil {
		page = s.cfg.Wrap(page)
	}
	all := map[net.Listener]http.Handler{s.cfg.HTTP: page}
	if h := s.cfg.HTTPS; h != nil && h.TLS != nil {
		_, port, _ := net.SplitHostPort(h.TLS.Addr().String())
		all[standbyTLS{h.TLS, s}] = page
		all[h.Redirect] = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if e, _, err := loadEnrolment(standby.CopyIn(s.cfg.Dir)); err == nil && isPortal(h.Redirect, e.Portal) {
				page.ServeHTTP(w, r)
				return
			}
			http.Redirect(w, r, "https://"+net.JoinHostPort(settings.Host("https://"+r.Host), port), http.StatusFound)
		})
	}
	delete(all, nil)
	return all
}

// standbyTLS shows the office's certificates. It reads them for each connection, because the office renews them.
type standbyTLS struct {
	net.Listener
	s *Standby
}

func (l standbyTLS) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		if k, err := l.s.certificates(); err == nil {
			return k.Listener(accepted{l.Listener, c}).Accept()
		}
		c.Close() // there is no copy yet
	}
}

// accepted is a listener whose next connection is known.
type accepted struct {
	net.Listener
	c net.Conn
}

func (l accepted) Accept() (net.Conn, error) { return l.c, nil }

func (s *Standby) certificates() (*https.Keeper, error) {
	dir := standby.CopyIn(s.cfg.Dir)
	e, _, err := loadEnrolment(dir)
	if err != nil {
		return nil, err
	}
	return https.Open(https.Config{
		Dir: filepath.Join(dir, "https"), Host: settings.Host(e.Portal), File: s.cfg.HTTPS.Certificate,
		Settings:  func() (settings.Settings, <-chan struct{}) { return settings.Settings{}, nil },
		Addresses: net.InterfaceAddrs, Now: time.Now, Log: s.log,
	})
}

// Status has only the office, the program and the standby.
func (s *Standby) Status() Status {
	return Status{
		Office: string(s.follower.Office()), Version: s.cfg.Version, Started: s.started.Unix(),
		Standby: new(s.follower.Status()),
	}
}

// Admin is what the tools of this machine may ask.
func (s *Standby) Admin() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /status", func(w http.ResponseWriter, _ *http.Request) { answer(w, s.Status(), nil) })
	mux.HandleFunc("POST /take-over", func(w http.ResponseWriter, r *http.Request) {
		var q standby.Order
		if !readRequest(w, r, "take over", 1024, &q) {
			return
		}
		answer(w, struct{}{}, s.follower.TakeOver(q))
	})
	mux.HandleFunc("/", func(w http.ResponseWriter, _ *http.Request) {
		answer(w, nil, fmt.Errorf("this machine is a standby: type the command where office %s runs, at %s",
			s.follower.Office(), s.follower.Status().Other))
	})
	return mux
}
