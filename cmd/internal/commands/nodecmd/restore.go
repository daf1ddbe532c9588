package nodecmd

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/enrol"
	directorysrv "motcua/directory/server"
	"motcua/node/backup/restorecheck"
	"motcua/node/server"
	"motcua/node/store"
	"motcua/replication/backupserver"
)

func nodeRestoreCommand() *cli.Command {
	c := cli.New("node restore", "[TOKEN]",
		"restore a lost office on this machine from its backup target: fetch with a token, "+
			"then decrypt with the officials' answer",
		"motcua node restore --data /var/lib/motcua/node --from-guardian --addr node.dien-khanh.example.vn:8600 "+
			"--portal https://dien-khanh.example.vn TOKEN\n"+
			"motcua node restore --data /var/lib/motcua/node --answer answer\n"+
			"motcua node restore --data /var/lib/motcua/node --verify")
	dir := c.DataFlag("`folder` for the node's data (made if missing)")
	from := c.Flags.Bool("from-guardian", false,
		"fetch the backup, still encrypted; repeat it to resume after a failure")
	answer := c.Flags.String("answer", "", "`file` of the officials' answer: open what was fetched")
	addr := c.Flags.String("addr", "", "`host:port` (UDP) at which other machines reach this node")
	portal := c.Flags.String("portal", "", "`URL` that people type")
	listen := c.Flags.String("listen", ":0", "UDP `host:port` used for the restoring itself")
	verify := c.Flags.Bool("verify", false,
		"restore into a scratch folder, check all and report: on a running node, or with --answer")
	allPapers := c.Flags.Bool("all-papers", false, "with --verify: fetch every document, not a sample")
	when := c.Flags.String("at", "", "restore to this `time`, as in \"24/11/2026 16:30\" (default: the newest)")
	newest := c.Flags.Bool("newest", false, "take the newest backup, even that of a machine that began empty")
	point := c.Flags.String("backup", "", "restore exactly this `ID:SEGMENT`, as a fetch lists them")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		at, err := provincecmd.PastTime(*when, time.Now())
		switch {
		case err != nil:
			return cli.Usagef("node restore: --at: %v", err)
		case *answer != "" && *when != "":
			return cli.Usagef("node restore: give --at with --from-guardian; --answer opens what was fetched")
		case *newest && (*when != "" || !*from):
			return cli.Usagef("node restore: give --newest with --from-guardian, and without --at")
		case *point != "" && (*when != "" || !*from):
			return cli.Usagef("node restore: give --backup with --from-guardian, and without --at")
		case *verify && (*from || len(args) > 0):
			return cli.Usagef("node restore: fetch first, then give --verify with --answer")
		case *verify && *answer != "":
			return verifyFetched(ctx, std, *dir, *answer, *asJSON)
		case *verify:
			return verifyRunning(ctx, std, *dir, restorecheck.Order{At: at, AllPapers: *allPapers}, *asJSON)
		case *answer != "" && !*from && len(args) == 0:
			return finishRestore(ctx, std, *dir, *answer, *asJSON)
		case *from && *answer == "" && len(args) <= 1:
			r := server.Restoration{
				Dir: *dir, Addr: *addr, Portal: *portal, At: at, Newest: *newest, Point: *point,
				Listen: func() (net.PacketConn, error) { return serving.ListenUDP(*listen) },
				Log:    func(err error) { fmt.Fprintf(std.Err, "motcua: %v; trying again\n", err) },
			}
			return fetchRestore(ctx, std, r, args, *asJSON)
		}
		return cli.Usagef("node restore: give --from-guardian with a token, --answer or --verify, as in: %s", c.Example)
	}
	return c
}

func fetchRestore(ctx context.Context, std cli.Stdio, r server.Restoration, args []string, asJSON bool) (err error) {
	if len(args) == 1 {
		if r.Token, err = enrol.ReadToken(args[0], std.In); err != nil {
			return err
		}
		if r.Addr == "" {
			return cli.Usagef("node restore: give --addr, at which other machines reach this one")
		}
	}
	bar := provincecmd.NewBar(std, "KiB", 0)
	r.Progress = func(done, total int64) {
		bar.Total = int(total >> 10)
		bar.At(int(done >> 10))
	}
	f, err := r.Fetch(ctx)
	bar.End()
	if err != nil {
		return err
	}
	request := filepath.Join(r.Dir, "restore", "request")
	if asJSON {
		return cli.PrintJSON(std.Out, map[string]any{
			"guardian": f.Guardian, "until": f.Until, "segments": f.Segments, "files": f.Files, "request": request,
			"silent": f.Silent, "passed_over": f.PassedOver, "backup": f.Point,
		})
	}
	for _, name := range f.Silent {
		fmt.Fprintf(std.Out, "%s could not be asked, and may have a newer backup. "+
			"To ask again, repeat the command without the token.\n", name)
	}
	for _, k := range f.PassedOver {
		fmt.Fprintf(std.Out, "Passed over: the backup %s. To take it, repeat the command with --backup %s.\n", k, k.Point)
	}
	fmt.Fprintf(std.Out, "This is the backup %s.\n", f.Point)
	fmt.Fprintf(std.Out, `Fetched from %s: %d segments up to %s, and %d attachments. All of it is encrypted.
Bring the file %s to the officials (motcua recovery open), and their answer back:
  motcua restore --data %s ANSWER
`, f.Guardian, f.Segments, cli.ShortTime(f.Until), f.Files, request, r.Dir)
	return nil
}

func finishRestore(ctx context.Context, std cli.Stdio, dir, answer string, asJSON bool) error {
	b, err := os.ReadFile(answer)
	if err != nil {
		return fmt.Errorf("restore: %w", err)
	}
	std, stop := cli.Busy(std, "restoring")
	defer stop()
	out, err := server.FinishRestore(ctx, dir, b, store.Options{Log: serving.NewLog(std, false)})
	if err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(std.Out, out)
	}
	fmt.Fprintf(std.Out, `%s is back as of %s. %d attachments had not been streamed whole and are missing.
Start it with: motcua node serve --data %s
What was done after %s is not there: go through that day's slips, and the dossiers that other offices sent back.
`, out.Office, cli.ShortTime(out.Until), out.Missing, dir, cli.ShortTime(out.Until))
	if s := out.Settings; s != nil {
		fmt.Fprintf(std.Out, "These settings are back, with their secrets: %s. Try them with motcua node connections.\n",
			strings.Join(s.Settings, ", "))
		for _, file := range s.Lacking {
			fmt.Fprintf(std.Out, "The backup lacks %s, which they name: put it there.\n", file)
		}
	}
	return nil
}

// GuardianCommands are the tools of those who keep others' backups.
func GuardianCommands() []*cli.Command {
	return append([]*cli.Command{guardianListCommand()}, provincecmd.GuardianCommands()...)
}

func guardianListCommand() *cli.Command {
	return serving.ShowCommand("guardian list", "/guardian",
		"list the backups here and in the stores, and how recent each is",
		"motcua guardian list --data /var/lib/motcua/directory", printGuarding)
}

func printGuarding(w io.Writer, g directorysrv.Guarding) {
	if g.Key == 0 {
		fmt.Fprintln(w, "The province has no key for backups: nothing is streamed. See motcua recovery init --help.")
		fmt.Fprintln(w, "If this directory was just restored, make no other key: the first node in reach brings it.")
	}
	printKept(w, g.Kept)
	for _, s := range g.Stores {
		if s.Problem != "" {
			fmt.Fprintf(w, "This server cannot list %s: %s\n", s.Name, s.Problem)
			continue
		}
		fmt.Fprintf(w, "%s has the backups of %d offices.\n", s.Name, len(s.Kept))
		printKept(w, s.Kept)
	}
}

func printKept(w io.Writer, all []backupserver.Kept) {
	t := cli.Columns(w)
	for _, k := range all {
		until := "nothing yet"
		if k.Streams > 0 {
			until = "up to " + cli.ShortTime(k.Until)
		}
		fmt.Fprintf(t, "%s\t%s\t%d MiB\t%d streams", k.Office, until, k.Bytes>>20, k.Streams)
		if !k.DroppedUntil.IsZero() {
			fmt.Fprintf(t, "\tkeeps dropped backups until %s", cli.ShortTime(k.DroppedUntil))
		}
		fmt.Fprintln(t)
	}
	t.Flush()
}
