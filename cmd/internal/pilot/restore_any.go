package pilot

import (
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"io/fs"
	"os"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/hostcmd"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/enrol"
	node "motcua/node/server"
)

// ways are the commands that restore one kind of machine, with the flags that restore passes on to each.
var ways = []struct {
	command, with string
	flags         []string
}{
	{"setup", "kit", []string{
		"address", "port", "forwarded", "trusted-proxies", "backups", "keys", "roots", "yes-all-servers-are-lost",
	}},
	{"node restore", "office", []string{"addr", "portal", "listen", "at", "newest", "backup", "all-papers", "json"}},
	{"join", "host", []string{"port"}},
	{"host restore", "host", []string{"at", "newest", "request"}},
	{"directory restore", "directory", []string{"addr", "name", "recovery-key", "key-file"}},
}

// anyRestore is one run of the command restore.
type anyRestore struct {
	flags  *flag.FlagSet
	others cli.Table
	run    Runner
	std    cli.Stdio
	dir    string
	verify bool
}

// RestoreCommand returns restore, which tells from its argument and its folder which of the other commands to run.
func RestoreCommand(run Runner, others []*cli.Command) *cli.Command {
	c := cli.New("restore", "[KIT | TOKEN | INVITATION | ANSWER | BACKUP]",
		"bring back a lost pilot, office, host or directory, and say the next step",
		"motcua restore\nmotcua restore motcua-kit\nmotcua restore --verify")
	r := &anyRestore{flags: c.Flags, others: cli.Table{Commands: others}, run: run}
	dir := c.Flags.String("data", "", AnyFolderHelp)
	c.Flags.BoolVar(&r.verify, "verify", false, "only test: the backups of the running offices, an answer or a backup")
	c.Language("en")
	for _, way := range ways {
		for _, name := range way.flags {
			if own := c.Flags.Lookup(name); own != nil {
				own.Usage = way.with + ", " + own.Usage
				continue
			}
			theirs := r.flagOf(way.command, name)
			c.Flags.Var(theirs.Value, name, way.with+": "+theirs.Usage)
		}
	}

	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		r.std = std
		r.dir = FolderOrDefault(*dir)
		switch {
		case len(args) > 1:
			return cli.Usagef("give one kit, token, invitation, answer or backup")
		case len(args) == 1:
			return r.from(ctx, args[0])
		case r.verify:
			return r.drill(ctx)
		}
		return r.goOn(ctx)
	}
	return c
}

// from restores with what a person has brought. No error repeats that, because it may be a mistyped token.
func (r *anyRestore) from(ctx context.Context, brought string) error {
	if info, err := os.Stat(brought); err == nil && info.IsDir() {
		return r.pass(ctx, "setup", machineOf(r.dir), "--restore", brought, "--lang", string(r.std.Lang))
	}
	if _, err := enrol.ReadToken(brought, bytes.NewReader(nil)); err == nil || brought == "-" {
		return r.passTo(ctx, nodeService, "--from-guardian", brought)
	}

	start, err := provincecmd.FileStart(brought, maxToken)
	switch {
	case errors.Is(err, fs.ErrPermission):
		return err
	case bytes.HasPrefix(start, []byte("motcua directory backup ")):
		return r.passTo(ctx, directoryService, "--from", brought)
	case hostcmd.InvitedServer(start) != "":
		return r.asInvited(ctx, hostcmd.InvitedServer(start), brought)
	case bytes.HasPrefix(start, []byte("{")):
		return r.passTo(ctx, hostService, brought)
	case err == nil && r.awaitsAnswer():
		return r.passTo(ctx, nodeService, "--answer", brought)
	}
	return cli.Usagef("that is no kit, whole token, invitation or backup, nor an answer for which %s waits", r.dir)
}

// asInvited starts a host, unless the folder is that of one, and fetches its offices' backups.
func (r *anyRestore) asInvited(ctx context.Context, name, invitation string) error {
	fetch := func() error { return r.passTo(ctx, hostService, invitation) }
	if KindOf(r.dir) != "" || r.verify {
		return fetch()
	}

	port := r.flags.Lookup("port").Value.(flag.Getter).Get().(int)
	m, err := machineFlags{root: machineOf(r.dir), port: port}.machine(ctx, r.std, r.run)
	if err != nil {
		return err
	}
	r.flags.Set("port", "0") // it is used up
	return m.joinAsInvited(ctx, name, fetch)
}

func (r *anyRestore) awaitsAnswer() bool {
	dir, err := serverFolder(r.dir, nodeService)
	return err == nil && node.Restoring(dir)
}

// goOn takes up a fetch that has begun, or else says how a restore begins.
func (r *anyRestore) goOn(ctx context.Context) error {
	if r.awaitsAnswer() {
		return r.passTo(ctx, nodeService, "--from-guardian")
	}
	if offices, _ := r.offices(); slices.ContainsFunc(offices, node.Restoring) {
		return cli.Usagef("offices wait here: give the officials' answer, or the invitation again")
	}

	std := r.std
	if servers, _ := ServersIn(r.dir); len(servers) > 0 {
		std.Sayf("%s has data: motcua doctor says whether it needs a restore.", r.dir)
	}
	std.Sayf("A lost pilot: motcua restore KIT")
	std.Sayf("A lost office: at the directory, motcua key revoke and motcua office token; " +
		"here, motcua restore TOKEN")
	std.Sayf("A lost host: at the directory, motcua host replace; here, motcua restore INVITATION")
	std.Sayf("All directory servers lost: motcua restore BACKUP; only most: motcua directory recover")
	return cli.Usagef("give one kit, token, invitation, answer or backup")
}

// offices returns the folders of the offices in the folder.
func (r *anyRestore) offices() ([]string, error) {
	servers, failed := ServersIn(r.dir)
	var all []string
	for _, dir := range servers {
		switch KindOf(dir) {
		case nodeService:
			all = append(all, dir)
		case hostService:
			hosted, err := serversBelow(dir)
			all = append(all, slices.DeleteFunc(hosted, node.HasLeft)...)
			failed = errors.Join(failed, err)
		}
	}
	return all, failed
}

// drill tests the backup of each office.
func (r *anyRestore) drill(ctx context.Context) error {
	offices, failed := r.offices()
	if len(offices) == 0 && !errors.Is(failed, fs.ErrPermission) {
		return cli.Usagef("%s has no office: give another --data, or a backup of the directory", r.dir)
	}

	for _, dir := range offices {
		fmt.Fprintln(r.std.Err, dir)
		if err := r.pass(ctx, "node restore", dir); err != nil {
			failed = errors.Join(failed, cli.Errorf("%s: %w", dir, err))
		}
	}
	return failed
}

func (r *anyRestore) passTo(ctx context.Context, server string, args ...string) error {
	dir, err := serverFolder(r.dir, server)
	if err != nil {
		return err
	}
	return r.pass(ctx, server+" restore", dir, args...)
}

// pass runs another command with the typed flags. It refuses one that this command would not obey.
func (r *anyRestore) pass(ctx context.Context, command, dir string, args ...string) (refused error) {
	line := append(strings.Fields(command), "--data", dir)
	r.flags.Visit(func(f *flag.Flag) {
		switch {
		case f.Name == "data", f.Name == "lang", f.Value.String() == f.DefValue:
		case r.flagOf(command, f.Name) == nil:
			refused = cli.Usagef("--%s does not apply to this kind of restore: see motcua restore --help", f.Name)
		default:
			line = append(line, "--"+f.Name+"="+f.Value.String())
		}
	})
	if refused != nil {
		return refused
	}
	return r.run(ctx, r.std, append(line, args...))
}

func (r *anyRestore) flagOf(command, name string) *flag.Flag {
	c, _ := r.others.Find(strings.Fields(command))
	return c.Flags.Lookup(name)
}
