// Command bench runs comparative benchmarks: those of motcua bench, side by side with other systems. All run in one
// call, so the ratios hold even on a busy machine:
//
//	go run -C deploy/bench . directory --json
//	go run -C deploy/bench . transfer --json
//	go run -C deploy/bench . desk --json
//	go run -C deploy/bench . portal --json
//
// For the directory, it builds motcua from this tree and the other systems from their published modules. It starts
// three processes of each on this machine, with their data on one disk, and they take turns. Every system has a write
// on the disks of a majority before it answers, as the directory does. It needs Linux, a C compiler for rqlite, and
// the network for its first run.
//
// etcd runs twice: with certificates on both sides, like the directory, and "in clear". "bare raft" is the directory's
// Raft library with a map in place of tables and rules. It shows the most that the directory could reach.
//
// For transfers, all systems run at once, each on its own simulated line with the same settings. The kernel's TCP and
// rsync run between two network namespaces; that needs Linux, root, /dev/net/tun, ip and rsync. The TCP of gVisor runs
// in this process and needs nothing, but has only CUBIC. On a shared line, transfers and CUBIC each get their share.
// BBR takes several times as much as a transfer, as it does beside CUBIC.
//
// The desk is measured beside this machine's PostgreSQL, and the portal beside Go's HTTP server serving prepared
// bytes.
//
// A system that is not available is left out, with a warning.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"motcua/cmd/bench"
)

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	ctx = untilOrphaned(ctx)
	err := run(ctx, os.Args[1:])
	if err != nil && ctx.Err() != nil {
		err = errors.New("stopped before it had finished")
	}
	stop()
	switch {
	case errors.Is(err, errWords), errors.Is(err, flag.ErrHelp):
		os.Exit(2)
	case err != nil:
		fmt.Fprintf(os.Stderr, "bench: %v\n", err)
		os.Exit(1)
	}
}

// untilOrphaned returns a context that also ends with the parent process: "go run" dies of SIGTERM, and does not pass
// it on.
func untilOrphaned(ctx context.Context) context.Context {
	ctx, cancel := context.WithCancel(ctx)
	parent := os.Getppid()
	go func() {
		defer cancel()
		for os.Getppid() == parent {
			time.Sleep(time.Second)
		}
	}()
	return ctx
}

// errWords: the command line is wrong, and that has been said.
var errWords = errors.New("wrong words")

const usage = `usage: go run -C deploy/bench . directory [--json] [--short] [--dir FOLDER]
                                        [--peers etcd,etcd-clear,bare,bare-clear,rqlite]
       go run -C deploy/bench . transfer  [--json] [--short] [--line NAME ...] [--peers cubic,bbr,gvisor,rsync]
       go run -C deploy/bench . desk      [--json] [--short] [--dir FOLDER]
       go run -C deploy/bench . portal    [--json] [--short] [--dir FOLDER]`

func run(ctx context.Context, args []string) error {
	if len(args) > 0 {
		switch args[0] {
		case "directory":
			return runDirectory(ctx, args[1:])
		case "transfer":
			return runTransfer(ctx, args[1:])
		case "desk":
			return runNode(ctx, args, bench.Acceptances)
		case "portal":
			return runNode(ctx, args, bench.Portal)
		case bareWord:
			return serveBare(args[1:])
		}
	}
	fmt.Fprintln(os.Stderr, usage)
	return errWords
}

// show prints measures as they come, or a table of them at the end.
func show(asJSON bool, measure func(emit func(bench.Measure) error) error) error {
	if asJSON {
		return measure(bench.JSON(os.Stdout))
	}
	var all []bench.Measure
	if err := measure(func(m bench.Measure) error { all = append(all, m); return nil }); err != nil {
		return err
	}
	return bench.Table(os.Stdout, all)
}

func runDirectory(ctx context.Context, args []string) error {
	flags := flag.NewFlagSet("bench directory", flag.ContinueOnError)
	asJSON := flags.Bool("json", false, "print one JSON object a line")
	short := flags.Bool("short", false, "a quick look")
	dir := flags.String("dir", "",
		"`folder` on whose disk everything is kept meanwhile (default: that of temporary files)")
	names := flags.String("peers", "etcd,etcd-clear,bare,bare-clear,rqlite", "which `peers` to measure beside, of these")
	if err := flags.Parse(args); err != nil || flags.NArg() > 0 {
		return errWords
	}
	bin, err := os.MkdirTemp("", "motcua-bench-bin-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(bin)
	exe := filepath.Join(bin, "motcua")
	if err := runBuild(ctx, "../..", "go", "build", "-o", exe, "./cmd/motcua"); err != nil {
		return err
	}
	c := bench.Config{
		Exe: exe, Dir: *dir, Short: *short, Progress: bench.Progress(os.Stderr),
		Peers: peers(ctx, bin, strings.Split(*names, ",")),
	}
	return show(*asJSON, func(emit func(bench.Measure) error) error { return bench.Directory(ctx, c, emit) })
}

// peers builds the other systems of the names and returns those that could be built.
func peers(ctx context.Context, bin string, names []string) (out []bench.Opener) {
	for _, p := range []struct {
		name  string
		build func(ctx context.Context, bin string) (bench.Opener, error)
	}{{"etcd", buildEtcd}, {"etcd-clear", buildEtcdClear}, {"bare", buildBare}, {"bare-clear", buildBareClear},
		{"rqlite", buildRqlite}} {
		if !slices.Contains(names, p.name) || ctx.Err() != nil {
			continue
		}
		fmt.Fprintf(os.Stderr, "build %s; the first time takes minutes\n", p.name)
		open, err := p.build(ctx, bin)
		if err != nil {
			fmt.Fprintf(os.Stderr, "%s is left out: %v\n", p.name, err)
			continue
		}
		out = append(out, open)
	}
	return out
}
