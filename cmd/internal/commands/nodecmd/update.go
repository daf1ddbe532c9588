package nodecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"os"
	"os/exec"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/doctorcmd"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/doctor"
	"motcua/cmd/internal/launcher"
	"motcua/node/server"
	"motcua/node/server/update"
	"motcua/replication/storage/disk"
)

func UpdateCommands() []*cli.Command {
	return []*cli.Command{
		serving.ShowCommand("node update", "/update", "tell which version serves, and which one comes when",
			"motcua node update --data /var/lib/motcua/node", printUpdate),
		nodeUpdateNowCommand(), nodeUpdateBackCommand(), nodeUpdateFromCommand(), nodeUpdateTrialCommand(),
	}
}

func printUpdate(w io.Writer, s update.Status) {
	if s.NoSnapshot {
		s.Before += ", if it can read the present data: no snapshot is kept"
	}
	fmt.Fprintf(w, "serves    %s\nway back  %s\nupdates   %s\n",
		s.Version, cli.Dash(s.Before), doctorcmd.Warning(doctor.Updates(s, time.Now())))
}

func nodeUpdateNowCommand() *cli.Command {
	c := cli.New("node update now", "", "take the offered version at once; the pages pause for it",
		"motcua node update now --data /var/lib/motcua/node")
	dir := c.DataFlag("`folder` of the running node")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		s, err := orderChange(ctx, *dir, "/update", nil)
		if err != nil {
			return fmt.Errorf("%s: %w", c.Name, err)
		}
		if s.Failure != nil {
			return fmt.Errorf("%w; %s serves as before", s.Failure, s.Running.Version)
		}
		fmt.Fprintf(std.Out, "%s serves.\n", s.Running.Version)
		return nil
	}
	return c
}

func nodeUpdateBackCommand() *cli.Command {
	c := cli.New("node update back", "", "roll back to the previous version, if that loses nothing",
		"motcua node update back --data /var/lib/motcua/node")
	dir := c.DataFlag("`folder` with the node's data")
	setAside := c.Flags.Bool("set-aside", false, "if need be, return to the snapshot and set the later work aside")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		folder, order := update.Folder(*dir), update.Back{Why: "a person has asked to roll back", SetAside: *setAside}
		if s, err := folder.State(); err != nil || s.Before == nil {
			return backToSnapshot(ctx, std, *dir, *setAside)
		}
		switch err := folder.Edit(func(s *update.State) error { return s.OrderBack(order) }); {
		case err == nil:
			fmt.Fprintln(std.Out, "The node is not running. It rolls back at its next start.")
			return nil
		case !errors.Is(err, disk.ErrInUse):
			return fmt.Errorf("%s: %w", c.Name, err)
		}
		s, err := orderChange(ctx, *dir, "/update/back", order)
		if err != nil {
			return fmt.Errorf("%s: %w", c.Name, err)
		}
		if s.Failure != nil && s.Failure.Stays != "" {
			return fmt.Errorf("%s stays: %s; ask the province for a fixed version, or set that work aside with --set-aside",
				s.Running.Version, s.Failure.Stays)
		}
		fmt.Fprintf(std.Out, "%s serves again.\n", s.Running.Version)
		return nil
	}
	return c
}

// backToSnapshot is the way back of a node whose program was replaced by hand. The person brings the earlier one.
func backToSnapshot(ctx context.Context, std cli.Stdio, dir string, setAside bool) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	if s, err := update.Folder(dir).State(); err != nil || s.Snapshot == nil {
		return fmt.Errorf("node update back: %w", cmp.Or(err, update.ErrNoWayBack))
	}

	l := launcher.Of(dir, self, serving.NewLog(std, false))
	work, err := l.LaterWork(ctx)
	if errors.Is(err, disk.ErrInUse) {
		return errors.New("node update back: stop the node first; for a whole pilot, see motcua setup back --help")
	}
	if err != nil {
		return fmt.Errorf("node update back: %w", err)
	}
	fmt.Fprintf(std.Out, "Work since the snapshot: %s.\n", work)
	if !work.IsEmpty() && !setAside {
		return errors.New("node update back: nothing is changed; to set this work aside, repeat it with --set-aside")
	}

	aside, err := l.GoBack(work)
	if err != nil {
		return fmt.Errorf("node update back: %w", err)
	}
	fmt.Fprintf(std.Out, "The snapshot is back, and the later data are in %s. Start the earlier release.\n", aside)
	return nil
}

// orderChange has the running node change its program, and returns the state once a node answers again.
func orderChange(ctx context.Context, dir, path string, order any) (s update.State, err error) {
	tool, err := adminsocket.NewClient(dir)
	if err != nil {
		return s, err
	}
	pending := func() bool {
		s, err = update.Folder(dir).State()
		return err == nil && (s.Next != nil || s.Back != nil)
	}
	// The node may stop before its answer is out.
	if failed := tool.Post(ctx, path, order, nil); failed != nil {
		if _, cut := errors.AsType[*url.Error](failed); !cut || !pending() {
			return s, failed
		}
	}
	late := awaitNode(ctx, tool, 2*launcher.TrialTime, func() bool { return !pending() })
	return s, errors.Join(err, late)
}

// awaitNode waits until the node answers while a condition holds.
func awaitNode(ctx context.Context, tool *adminsocket.Client, limit time.Duration, holds func() bool) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	for !holds() || tool.Get(ctx, "/status", nil) != nil {
		select {
		case <-ctx.Done():
			return errors.New("the node does not answer yet; see why: journalctl -u motcua-node -n 50")
		case <-time.After(200 * time.Millisecond):
		}
	}
	return nil
}

func nodeUpdateFromCommand() *cli.Command {
	c := cli.New("node update from", "PROGRAM", "keep a replaced program for a rollback, as the package does",
		"motcua node update from --data /var/lib/motcua/node /usr/bin/motcua.replaced")
	dir := c.Flags.String("data", "", "`folder` of the stopped node")
	c.Run = func(ctx context.Context, _ cli.Stdio, args []string) error {
		if *dir == "" || len(args) != 1 {
			return cli.Usagef("%s: give --data and the program that has served it so far", c.Name)
		}
		if err := server.Enrolled(*dir); err != nil {
			return err
		}
		out, err := exec.CommandContext(ctx, args[0], "version").Output()
		words := cli.List(string(out))
		if err != nil || len(words) < 2 || words[0] != "motcua" {
			return errors.Join(fmt.Errorf("%s: %s does not answer as motcua", c.Name, args[0]), err)
		}
		return update.Folder(*dir).Replaced(args[0], words[1])
	}
	return c
}
