package cli

import (
	"context"
	"fmt"
	"io"
	"sync/atomic"
	"time"
)

// How long a program may take to end after SIGTERM or Ctrl-C.
const (
	CommandGrace = 3 * time.Second
	ServerGrace  = 5 * time.Minute // a host waits for all of its offices
)

// EnforceStop calls exit if the program still runs a while after ctx has ended. So a command stops even where it
// computes or reads without watching ctx. That leaves what a crash would leave.
// It returns the context for the command, which [ExtendGrace] needs.
func EnforceStop(ctx context.Context, grace time.Duration, stderr io.Writer, exit func(code int)) context.Context {
	extended := new(atomic.Bool)
	context.AfterFunc(ctx, func() {
		time.Sleep(grace)
		if extended.Load() {
			time.Sleep(ServerGrace - grace)
		}

		go fmt.Fprintln(stderr, "motcua: stopped before the command had finished") // a full pipe must not hold it up
		time.Sleep(100 * time.Millisecond)
		exit(1)
	})
	return context.WithValue(ctx, extendedKey{}, extended)
}

type extendedKey struct{}

// ExtendGrace gives [ServerGrace] to a command that is about to wait for its servers to stop.
func ExtendGrace(ctx context.Context) {
	if extended, ok := ctx.Value(extendedKey{}).(*atomic.Bool); ok {
		extended.Store(true)
	}
}
