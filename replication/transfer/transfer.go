package transfer

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/replication"
	"motcua/replication/job"
	"motcua/replication/spool"
	"motcua/replication/transport"
)

// The measures of retrying and of what is served at once.
const (
	atOnce      = 4               // small parcels under way to one peer, until it has shown that it takes more
	mostAtOnce  = 32              // then
	largeAtOnce = 2               // large parcels under way to one peer
	fetch       = 64              // parcels looked at per peer, beside those held back and under way
	firstWait   = time.Second     // after a failure
	longestWait = 2 * time.Minute // between attempts
	parkedWait  = time.Hour       // between attempts of a parcel that waits for an upgrade behind another
	wakeFloor   = time.Second / 4 // a wake-up does not repeat a failure sooner than this
	// a transfer that does not move for so long is broken off, to go on over a fresh connection
	stallTime     = 20 * time.Second
	commitTime    = 2 * time.Minute // for the recipient to commit
	stalePartials = 30 * 24 * time.Hour
	lookAgain     = 10 * time.Minute // between looks at the outbox for names that nobody woke
)

// Config is what a courier works with. All fields but Log, Ring, Relay and Inbox are required.
type Config struct {
	Self     replication.Name
	Identity *machinekey.Private
	// Ring holds Identity and is where another takes its place; by default there is none. What is sealed to a former
	// one opens.
	Ring   *machinekey.Ring
	Link   *transport.Transport
	Spool  *spool.Spool
	Outbox replication.Outbox
	// Inbox is where parcels take effect. A courier without one only sends.
	Inbox    replication.Inbox
	Resolver replication.Resolver
	// Relay takes parcels whose recipient is out of reach; nil: they wait.
	Relay Carrier
	Log   *slog.Logger
}

// Service carries the parcels of one name. It is safe for concurrent use.
type Service struct {
	cfg   Config
	log   *slog.Logger
	room  slots
	aside aside

	traffic *traffic
	board   *board

	mu      sync.Mutex
	running context.Context // nil before Start, and after the jobs have stopped
	workers map[replication.Name]*worker
	work    sync.WaitGroup
	busy    map[digest.Digest]chan struct{} // parcels being delivered, closed when done
}

// New makes a courier and has the link bring it what others send. Nothing is sent before Start or Run.
func New(cfg Config) *Service {
	if cfg.Log == nil {
		cfg.Log = slog.New(slog.DiscardHandler)
	}
	if cfg.Ring == nil {
		cfg.Ring = machinekey.NewRing(cfg.Identity)
	}
	c := &Service{
		cfg: cfg, log: cfg.Log,
		workers: map[replication.Name]*worker{},
		traffic: &traffic{small: map[replication.Name]*crowd{}},
		board:   &board{parcels: map[digest.Digest]replication.Progress{}, peers: map[replication.Name]time.Time{}},
		busy:    map[digest.Digest]chan struct{}{},
		aside:   aside{dark: map[replication.Name]time.Time{}, given: map[digest.Digest]gift{}},
	}
	if cfg.Inbox != nil {
		cfg.Link.Handle(replication.TransferProtocol, transport.Known, c.answer)
	}
	cfg.Link.OnContact(c.Wake)
	return c
}

// Run sends what is in the outbox until the context ends. It is Start for a program that has no [job.Runner].
func (c *Service) Run(ctx context.Context) error {
	jobs, err := c.Start(ctx)
	job.Run(ctx, c.log, jobs...)
	return err
}

// Start begins to send what is in the outbox. Call it once, and run the jobs that it returns with the same context:
// when they have stopped, nothing is under way. The error is the outbox's, if it cannot be read.
func (c *Service) Start(ctx context.Context) ([]job.Job, error) {
	peers, err := c.cfg.Outbox.Peers(ctx)
	if err != nil {
		return nil, fmt.Errorf("courier: read outbox: %w", err)
	}
	c.mu.Lock()
	c.running = ctx
	c.mu.Unlock()
	c.wakeAll(peers)
	jobs := []job.Job{{Name: "parcels/outbox", Do: c.look, Delay: lookAgain, Every: lookAgain, Stop: c.stop}}
	if c.cfg.Relay != nil {
		jobs = append(jobs, c.giveAside("parcels/small-to-relay", false), c.giveAside("parcels/large-to-relay", true))
	}
	return jobs, nil
}

// look starts sending to the peers that nobody has woken.
func (c *Service) look(ctx context.Context) error {
	c.prune()
	peers, err := c.cfg.Outbox.Peers(ctx)
	if err != nil {
		return fmt.Errorf("read outbox: %w", err)
	}
	for _, n := range peers {
		c.worker(n) // unlike Wake, it cuts no wait short
	}
	return nil
}

func (c *Service) stop() {
	c.mu.Lock()
	c.running = nil
	c.mu.Unlock()
	c.work.Wait()
}

// prune removes parcels that began to come in and that nobody sends any more.
func (c *Service) prune() {
	n, err := c.cfg.Spool.Prune(time.Now().Add(-stalePartials))
	switch {
	case err != nil:
		c.log.Error("stale parcels could not be removed", "err", err)
	case n > 0:
		c.log.Info("stale parcels removed", "count", n)
	}
}

func (c *Service) wakeAll(names []replication.Name) {
	for _, n := range names {
		c.Wake(n)
	}
}

// WakeAll tries every peer with unsettled parcels now: the line is back, or a new edition has come.
func (c *Service) WakeAll(ctx context.Context) error {
	peers, err := c.cfg.Outbox.Peers(ctx)
	if err != nil {
		return fmt.Errorf("courier: read outbox: %w", err)
	}
	c.wakeAll(peers)
	return nil
}

// SetLimits puts other limits in force, also for what is under way. The error is that of Limits.Validate.
func (c *Service) SetLimits(l Limits) error {
	if err := l.Validate(); err != nil {
		return err
	}
	c.traffic.set(l)
	c.cfg.Link.SetCeilings(transport.Ceilings{All: l.Rate, To: l.To})
	return c.WakeAll(context.Background())
}

// Limits are those in force.
func (c *Service) Limits() Limits {
	c.traffic.mu.Lock()
	defer c.traffic.mu.Unlock()
	return c.traffic.limits
}

// Wake has the courier look at once for parcels to a name: one was put in the outbox, or the peer was seen. It does
// not block, and does nothing before Run.
func (c *Service) Wake(to replication.Name) {
	if w := c.worker(to); w != nil {
		select {
		case w.wake <- struct{}{}:
		default: // it is awake already
		}
	}
}

func (c *Service) worker(to replication.Name) *worker {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.running == nil || c.running.Err() != nil {
		return nil
	}
	w := c.workers[to]
	if w == nil {
		w = newWorker(c, to)
		c.workers[to] = w
		ctx := c.running
		c.work.Go(func() { w.run(ctx) })
	}
	return w
}

// retire ends a worker with nothing to do, unless it was woken meanwhile.
func (c *Service) retire(w *worker) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(w.wake) > 0 {
		return false
	}
	delete(c.workers, w.to)
	c.board.plan(w.to, time.Time{}, nil)
	return true
}

// reason tells an attempt's error as a code for the outbox page.
func reason(err error) replication.Reason {
	var refused *transport.Refused
	var notNow *replication.NotNow
	switch {
	case errors.As(err, &refused) && refused.Why == transport.Revoked:
		return replication.Reason(replication.SenderRevoked)
	case errors.As(err, &refused):
		return replication.NotAllowed
	case errors.As(err, &notNow):
		return replication.Reason(notNow.Obstacle)
	case errors.Is(err, transport.ErrImpostor):
		return replication.Impostor
	case errors.Is(err, transport.ErrRevoked):
		return replication.RecipientRevoked
	case errors.Is(err, replication.ErrUnknown):
		return replication.RecipientUnknown
	case errors.Is(err, replication.ErrTooNew):
		return replication.ReplyTooNew
	case errors.Is(err, replication.ErrReceipt):
		return replication.BadReceipt
	case errors.Is(err, transport.ErrUnreachable), errors.Is(err, context.DeadlineExceeded),
		errors.Is(err, os.ErrDeadlineExceeded):
		return replication.Unreachable
	}
	return replication.Fault
}
