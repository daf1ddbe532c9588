package server

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/health"
	"motcua/directory/replica"
	"motcua/directory/replica/follow"
	"motcua/node/account/session"
	"motcua/node/backup/restorecheck"
	"motcua/node/backup/scrub"
	"motcua/node/base/atom"
	"motcua/node/casework/attachment/malware"
	"motcua/node/mail"
	"motcua/node/office"
	"motcua/node/office/config"
	"motcua/node/server/https"
	"motcua/node/server/update"
	"motcua/node/store"
	"motcua/node/web/middleware"
	"motcua/replication"
	"motcua/replication/gossip"
	"motcua/replication/job"
	"motcua/replication/relay"
	"motcua/replication/transfer"
	"motcua/replication/transport"
)

// Config is how a node is run.
type Config struct {
	Dir  string
	Conn net.PacketConn // for other machines; the server closes it
	// TCP is for those of them for which UDP does not pass, at the port number of Conn; the server closes it. It may
	// be nil.
	TCP net.Listener
	// HTTP is where browsers connect; nil: no pages are served (a simulation).
	HTTP net.Listener
	// HTTPS is nil where a proxy serves it, or nobody.
	HTTPS *HTTPS
	// Pages makes the handler of the pages. It may be nil where HTTP is.
	// The jobs that it gives to [Server.AddJobs] run in the place of [office.Office.FeatureJobs].
	Pages func(*office.Office, *Server) (http.Handler, error)
	// Phones is where phones connect that take pictures of papers; it may be nil. PhonePages narrows the pages for it.
	Phones     net.Listener
	PhonePages func(http.Handler) http.Handler
	// Scans is the folder into which the office's scanner writes, "" for none.
	Scans string
	// Clamd is the socket of ClamAV's daemon. With "", no file is scanned for malware.
	Clamd string
	// Store are the settings of the store; zero is right.
	Store store.Options
	// Addr and Portal are where the node is reached from now on; empty: where it was.
	Addr, Portal string
	// Program and Release are the path and the semantic version of the program, for updates.
	Program, Release string
	// CatchUp holds back the backup, the centre's copies and the reading of scans until it is closed. It is for a
	// simulation that fills a new office. Leave it nil for a real one.
	CatchUp <-chan struct{}
	// Version of the program, told to peers.
	Version string
	Now     func() time.Time // the machine's clock; default time.Now
	Log     *slog.Logger     // default: nothing

	readOnly bool // see ReadLeft
}

// Server is a node.
type Server struct {
	*parts
	gossip   *gossip.Gossip
	rotation *rotation
	settings sendSettings
	tools    tools
	sessions session.Verified
	jobs     *job.Runner
	mounted  []job.Job // by the features
	reading  atom.Pointer[ReadingStatus]
	findings atom.Pointer[[]health.Finding]

	ready  chan struct{}
	opened closers
}

// parts are what a node has connected to its link.
type parts struct {
	*folder
	link     *transport.Transport
	calls    *client.Client
	office   *office.Office
	follower *follow.Follower
	courier  *transfer.Service
	relays   *relay.Client
	relay    *relay.Relay
	backups
	upkeep  *scrub.Keeper
	drills  *restorecheck.Checker
	updates *update.Taker
	setup   *config.Service
	https   *https.Keeper // nil where the node does not serve it
	post    *mail.Post    // to applicants

	scanner *malware.Scanner // nil where files are not scanned
}

func newServer(p *parts, g *gossip.Gossip, keys *rotation, opened closers) *Server {
	n := &Server{
		parts: p, gossip: g, rotation: keys, settings: sendSettings{p}, tools: tools{p},
		jobs: job.NewStrictRunner(p.log, p.updates.OnProbation), ready: make(chan struct{}), opened: opened,
	}
	n.jobs.Offline = n.isOutage
	n.jobs.Hold = func(ctx context.Context) { n.office.Auditor.HoldRecords(ctx) }
	return n
}

// Prove signs a session anew, in which a second factor was just shown.
func (n *Server) Prove(s session.Session) (string, error) {
	return session.Prove(n.ring.Now(), s, n.cfg.Now())
}

// Issue signs a session of an account that has just proven itself here.
func (n *Server) Issue(a directory.Account) (string, error) {
	return session.Issue(n.ring.Now(), n.enrolment.Office, a, n.cfg.Now())
}

// keys are those of an office whose node is trusted now. A server of the directory is no office: it signs nobody in.
func (n *Server) keys(code directory.OfficeCode) (*machinekey.Keys, error) {
	if code == n.enrolment.Office {
		return &machinekey.Keys{TLS: &n.ring.Now().TLS.PublicKey}, nil // sessions need no other
	}
	if node, ok := n.replica.Node(code); !ok || node.Revoked != 0 {
		return nil, fmt.Errorf("node of %s: %w", code, session.ErrInvalid)
	}
	p, err := n.replica.Resolve(replication.Name(code))
	if err != nil {
		return nil, err
	}
	if !p.Revoked.IsZero() || p.Keys == nil { // by an edition that came between the two
		return nil, fmt.Errorf("node of %s: %w", code, session.ErrInvalid)
	}
	return p.Keys, nil
}

// seeds are the peers that ought to be there: the directory's servers, and the other offices, so that they find each
// other again after a power cut that the directory has not survived.
func (n *folder) seeds() (out []gossip.Seed) {
	for _, m := range n.replica.Members() {
		out = append(out, gossip.Seed{Name: replication.Name(m.Name), Addr: m.Addr})
	}
	for _, p := range n.replica.Nodes() {
		if p.Office != n.enrolment.Office && p.Addr != "" {
			out = append(out, gossip.Seed{Name: replication.Name(p.Office), Addr: p.Addr})
		}
	}
	return out
}

// offices are those with a node that is trusted.
func (n *folder) offices() (out []replication.Name) {
	for _, p := range n.replica.Nodes() {
		if p.Revoked == 0 {
			out = append(out, replication.Name(p.Office))
		}
	}
	return out
}

// Ready is closed when the node answers people and peers.
func (n *Server) Ready() <-chan struct{} { return n.ready }

// Office is the use cases of this node.
func (n *Server) Office() *office.Office { return n.office }

// Replica is the node's copy of the public tables.
func (n *Server) Replica() *replica.Replica { return n.replica }

// Line tells whether the line is up, as far as drills go.
func (n *Server) Line() bool { return n.link.Line() }

// work serves people and runs the jobs until ctx ends, something fails, or the office has left this machine.
func (n *Server) work(ctx context.Context) error {
	ctx, stop := context.WithCancel(ctx)
	var work sync.WaitGroup
	errs := make(chan error, 4)
	work.Go(func() { n.jobs.Run(ctx, n.primary.Job()) })
	work.Go(func() { errs <- n.keepSeat(ctx, n.claim) })
	work.Go(func() { n.watchForResume(ctx) })
	work.Go(func() { errs <- n.runJobs(ctx, n.claim) })
	work.Go(func() { n.store.Care().Patrol(ctx) })
	work.Go(func() { errs <- n.servePages(ctx) })
	work.Go(func() { errs <- n.updates.AwaitRestart(ctx) })
	var err error
	select {
	case <-ctx.Done():
	case <-n.primary.Gone():
	case err = <-errs:
	case <-n.store.Failed():
		err = n.store.Err()
	}
	stop()
	work.Wait()
	if err == nil && !n.hasLeft() && !n.Paused() {
		if err := n.backup.Flush(context.WithoutCancel(ctx)); err != nil {
			n.log.Info("the backup may lack the last work until the next start", "err", err)
		}
	}
	if err == nil {
		err = n.updates.Stopped()
	}
	return err
}

// The bounds of a browser's connection.
const (
	headTime  = 10 * time.Second
	bodyTime  = 30 * time.Minute // a scan over a slow line
	idleTime  = 2 * time.Minute
	maxHeader = 16 << 10
	closeTime = 5 * time.Second
)

// servePages serves browsers until ctx ends.
func (n *Server) servePages(ctx context.Context) error {
	if n.cfg.HTTP == nil {
		close(n.ready)
		<-ctx.Done()
		return nil
	}
	h, err := n.cfg.Pages(n.office, n)
	if err != nil {
		return fmt.Errorf("serve pages: %w", err)
	}
	all := entrances(n, https.WithHealth(h, n.canWork))
	close(n.ready)
	var work sync.WaitGroup
	defer work.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	ended := make(chan error, len(all))
	for l, h := range all {
		work.Go(func() { ended <- serveHTTP(ctx, l, h, n.log) })
	}
	if n.https != nil {
		work.Go(func() { n.jobs.Run(ctx, n.https.Jobs()...) })
	}
	return <-ended
}

func serveHTTP(ctx context.Context, l net.Listener, h http.Handler, log *slog.Logger) error {
	srv := &http.Server{
		Handler: h, ReadHeaderTimeout: headTime, ReadTimeout: bodyTime, WriteTimeout: bodyTime, IdleTimeout: idleTime,
		MaxHeaderBytes: maxHeader, ErrorLog: slog.NewLogLogger(middleware.HideAddresses(log).Handler(), slog.LevelDebug),
	}
	done := make(chan struct{})
	context.AfterFunc(ctx, func() {
		defer close(done)
		last, cancel := context.WithTimeout(context.Background(), closeTime)
		defer cancel()
		if srv.Shutdown(last) != nil {
			srv.Close()
		}
	})
	if err := srv.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return fmt.Errorf("serve pages: %w", err)
	}
	<-done
	return nil
}
