// Command motcua-signer is the signing service of one node: it signs with keys on tokens or at a remote signing
// service. See deploy/manual/office/signing.md, and package [motcua/node/signing/signer].
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/signal"
	"syscall"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/system"
	"motcua/cmd/internal/version"
	"motcua/node/signing/signer"
)

// exitConfig tells systemd that a restart is of no use.
const exitConfig = 78

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	cli.EnforceStop(ctx, time.Minute, os.Stderr, os.Exit) // a token's driver may hang
	code := run(ctx, os.Args[1:], os.Stdout, os.Stderr)
	stop()
	os.Exit(code)
}

func run(ctx context.Context, args []string, stdout, stderr io.Writer) (code int) {
	flags := flag.NewFlagSet("motcua-signer", flag.ContinueOnError)
	flags.SetOutput(stderr)
	path := flags.String("config", "/etc/motcua-signer/signer.json", "`file` that names the keys")
	socket := flags.String("socket", "/run/motcua-signer/socket", "`path` at which the node connects")
	only := flags.Bool("check", false, "say whether each key could sign, and end; no PIN is tried")
	fail := func(code int, err error) int {
		fmt.Fprintln(stderr, "motcua-signer:", err)
		return code
	}
	switch err := flags.Parse(args); {
	case errors.Is(err, flag.ErrHelp):
		return 0
	case err != nil || flags.NArg() > 0:
		return fail(2, errors.New("it takes --config, --socket and --check, and nothing else"))
	}
	p, err := load(*path)
	if err != nil {
		return fail(exitConfig, err)
	}
	p.Now, p.Log = time.Now, cli.NewLog(stderr, slog.LevelInfo)
	if *only {
		return check(ctx, p, stdout)
	}
	l, err := signer.Listen(*socket)
	if err != nil {
		return fail(1, err)
	}
	p.Log.Info("started", "version", version.Running().Version()) // cmd/tools/pack reads the number that this links in
	fmt.Fprintf(stdout, "ready at %s\n", *socket)
	watchdog := system.Watch(ctx, p.Log)
	defer watchdog.Close()
	watchdog.Ready(ctx, system.Answers(l))
	if err := p.Serve(ctx, l); err != nil {
		return fail(1, err)
	}
	return 0
}

func check(ctx context.Context, p *signer.Program, w io.Writer) (code int) {
	for _, s := range p.Slots {
		ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
		if err := p.Ready(ctx, s.Holder); err != nil {
			fmt.Fprintf(w, "✗ %s: %v\n", s.Holder, err)
			code = 1
		} else {
			fmt.Fprintf(w, "✓ %s\n", s.Holder)
		}
		cancel()
	}
	return code
}
