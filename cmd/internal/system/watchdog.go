package system

import (
	"context"
	"log/slog"
	"net"
	"os"
	"strconv"
	"sync"
	"time"

	"motcua/replication/job"
)

const (
	// longestPause is the most time between two messages to systemd.
	longestPause = 20 * time.Second
	// extendTimeout asks for 90 seconds more, as long as systemd waits for a start by default.
	extendTimeout = "EXTEND_TIMEOUT_USEC=90000000"
)

// Watchdog speaks for a server to systemd, by the protocol of sd_notify(3).
//
// Until [Watchdog.Ready] it asks for more time, so a start may take as long as its migration needs. From then on it
// sends a keep-alive only after the server has passed a probe. Without systemd it does nothing. Child processes stay
// silent, and a program that replaces this one in the same process goes on where this one ends.
type Watchdog struct {
	socket  string        // "" if nobody listens
	timeout time.Duration // WatchdogSec of the unit; 0 for none
	stop    func()
	changed job.Signal

	mu      sync.Mutex
	serving context.Context // nil before the first Ready
	probe   func(context.Context) error
}

// IsService tells whether systemd has started this process as one of the installed services.
func IsService() bool { return os.Getenv("NOTIFY_SOCKET") != "" }

// Watch begins to speak to systemd, until ctx ends or Close is called. Call it before the server opens its data.
func Watch(ctx context.Context, log *slog.Logger) *Watchdog {
	w := &Watchdog{socket: os.Getenv("NOTIFY_SOCKET"), stop: func() {}}
	self := strconv.Itoa(os.Getpid())
	if main := os.Getenv("WATCHDOG_PID"); w.socket == "" || main != "" && main != self {
		w.socket = ""
		return w
	}
	os.Setenv("WATCHDOG_PID", self) // for the children of a unit that has no watchdog
	pause := longestPause
	if usec, err := strconv.ParseInt(os.Getenv("WATCHDOG_USEC"), 10, 64); err == nil && usec > 0 {
		w.timeout = time.Duration(usec) * time.Microsecond
		pause = min(pause, w.timeout/4)
	}
	ctx, cancel := context.WithCancel(ctx)
	var work sync.WaitGroup
	work.Go(func() {
		job.Run(ctx, log, job.Job{Name: "service/watchdog", Do: w.beat, Every: pause, Wake: w.changed.Sent})
	})
	w.stop = func() { cancel(); work.Wait() }
	return w
}

// Ready tells systemd that the server answers. Until ctx ends, each keep-alive then needs a probe that returns nil.
// After that the server counts as starting again, and may call Ready once more.
//
// A probe passes through whatever must move for the server to work. It may wait for its turn. It does not fail for
// what a restart would not mend, such as a full disk or a peer that is away.
func (w *Watchdog) Ready(ctx context.Context, probe func(context.Context) error) {
	w.mu.Lock()
	w.serving, w.probe = ctx, probe
	w.mu.Unlock()
	w.changed.Send()
}

// Close ends the messages. It may be called again.
func (w *Watchdog) Close() { w.stop() }

func (w *Watchdog) beat(ctx context.Context) error {
	w.mu.Lock()
	serving, probe := w.serving, w.probe
	w.mu.Unlock()
	if serving == nil || serving.Err() != nil {
		return w.send("WATCHDOG=1\n" + extendTimeout + "\nSTATUS=starting")
	}
	if err := w.send("READY=1\nSTATUS=serving"); err != nil || w.timeout == 0 {
		return err
	}
	// A probe may hang in a system call. The end of the server must not wait for it.
	probed := make(chan error, 1)
	go func() { probed <- probe(serving) }()
	select {
	case err := <-probed:
		if err != nil && serving.Err() == nil {
			return err
		}
	case <-serving.Done():
	case <-ctx.Done():
		return nil
	}
	return w.send("WATCHDOG=1")
}

func (w *Watchdog) send(message string) error {
	if w.socket == "" {
		return nil
	}
	conn, err := net.Dial("unixgram", w.socket) // package net knows that @ begins an abstract name
	if err != nil {
		return err
	}
	defer conn.Close()
	conn.SetWriteDeadline(time.Now().Add(longestPause))
	_, err = conn.Write([]byte(message))
	return err
}
