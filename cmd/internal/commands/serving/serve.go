package serving

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"syscall"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
)

// identityFile is kept in every data folder.
const identityFile = "identity.pem"

// Daemon is what node and directory servers have in common.
type Daemon interface {
	// Run serves until ctx ends, then stops cleanly.
	Run(ctx context.Context) error
	// Ready is closed when the server answers.
	Ready() <-chan struct{}
	// Admin is what the tools of this folder may ask.
	Admin() http.Handler
}

// Serve runs a server with its admin socket until ctx ends or, when untilEOF, its standard input closes. It prints
// one line on standard output when the server answers, and runs rest from then on.
func Serve(
	ctx context.Context, std cli.Stdio, dir string, s Daemon, untilEOF bool, address string, rest func(context.Context),
) error {
	ctx, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	if untilEOF {
		go func() {
			io.Copy(io.Discard, std.In)
			stop(nil)
		}()
	}
	tools := make(chan struct{})
	wait, unopened := adminsocket.Start(ctx, dir, s.Admin()) // before "ready": whoever reads that asks at once
	if unopened != nil {
		stop(unopened)
	}
	go func() {
		defer close(tools)
		if unopened == nil {
			stop(wait())
		}
	}()
	go func() {
		select {
		case <-s.Ready():
			fmt.Fprintln(std.Out, "ready "+address)
			rest(ctx)
		case <-ctx.Done():
		}
	}()
	err := s.Run(ctx)
	failed := context.Cause(ctx)
	stop(nil)
	<-tools
	if errors.Is(failed, context.Canceled) {
		failed = nil
	}
	return errors.Join(err, failed)
}

// NewLog logs to standard error.
func NewLog(std cli.Stdio, debug bool) *slog.Logger {
	level := slog.LevelInfo
	if debug {
		level = slog.LevelDebug
	}
	return cli.NewLog(std.Err, level)
}

// ListenUDP opens the one socket for other machines.
func ListenUDP(addr string) (net.PacketConn, error) {
	c, err := net.ListenPacket("udp", addr)
	return c, listenError("UDP", addr, err)
}

// ListenBeside opens TCP at the port of a UDP socket, for machines for which UDP does not pass. A port that is taken
// is no reason not to start: most of them come by UDP.
func ListenBeside(conn net.PacketConn, log *slog.Logger) net.Listener {
	l, err := ListenTCP(conn.LocalAddr().String())
	if err != nil {
		log.Warn("machines for which UDP does not pass cannot come by TCP", "err", err)
	}
	return l
}

// ListenTCP opens a TCP port. The listener is nil after an error.
func ListenTCP(addr string) (net.Listener, error) {
	l, err := net.Listen("tcp", addr)
	return l, listenError("TCP", addr, err)
}

func listenError(kind, addr string, err error) error {
	switch {
	case err == nil:
		return nil
	case errors.Is(err, syscall.EADDRINUSE):
		return fmt.Errorf("listen on %s %s: another program has this port; stop it, or choose another address", kind, addr)
	case errors.Is(err, syscall.EACCES):
		return fmt.Errorf("listen on %s %s: not permitted; ports below 1024 need a privilege, choose one above", kind, addr)
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		return fmt.Errorf("listen on %s %s: this machine has no such address; choose one of its own, or :PORT for all",
			kind, addr)
	}
	return fmt.Errorf("listen on %s %s: %w", kind, addr, err)
}

func IdentityPath(dir string) string { return filepath.Join(dir, identityFile) }

// ShowCommand asks the running server of a data folder for what it has under a path, and prints it for people or as
// JSON.
func ShowCommand[T any](name, path, short, example string, show func(io.Writer, T)) *cli.Command {
	c := cli.New(name, "", short, example)
	reach := provincecmd.ServerFlag(c, "`folder` with the server's data")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		var s T
		if err := reach.Get(ctx, path, &s); err != nil {
			return err
		}
		return cli.Show(std, *asJSON, s, show)
	}
	return c
}

// EnvFlag is a flag whose default is a variable of the environment. A unit sets that: an earlier version, which it may
// have to run again, would refuse the flag.
func EnvFlag(c *cli.Command, name, variable, usage string) *string {
	return c.Flags.String(name, os.Getenv(variable), usage+"; or $"+variable)
}

// ListenForBrowsers opens a port that a server can do without, and logs why it cannot. No address gives nil.
func ListenForBrowsers(addr string, log *slog.Logger) (net.Listener, error) {
	if addr == "" {
		return nil, nil
	}
	l, err := ListenTCP(addr)
	if err != nil {
		log.Error("browsers cannot come to this port", "err", err)
	}
	return l, err
}
