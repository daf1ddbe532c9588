package standbycmd

import (
	"context"
	"errors"
	"fmt"
	"time"

	"motcua/cmd/admin"
	"motcua/cmd/internal/cli"
	"motcua/crypto/job"
	"motcua/directory"
	"motcua/node/server"
)

const (
	takeOverTime = 5 * time.Minute
	lookEvery    = 250 * time.Millisecond
)

func takeOver() *cli.Command {
	c := cli.New("node take-over", "", "let this standby take its office over",
		"motcua node take-over --data /var/lib/motcua/node")
	dir := c.Flags.String("data", "", "`folder` with the node's data")
	force := c.Flags.Bool("force", false, "go on if the office's machine does not answer, and lose what was not fetched")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if err := cli.RequireData(c.Name, *dir); err != nil {
			return err
		}
		tool, err := admin.NewClient(*dir)
		if err == nil {
			err = tool.Post(ctx, "/take-over", map[string]bool{"force": *force}, nil)
		}
		if err != nil {
			return err
		}
		fmt.Fprintln(std.Err, "Taking over. That takes less than a minute.")
		last, now := await(ctx, tool)
		switch {
		case now.Office != "":
			fmt.Fprintf(std.Out, "Office %s runs on this machine, and has no standby. Its portal is %s.\n",
				now.Office, now.Portal)
			if last.Here && !last.InContact && *force {
				fmt.Fprintf(std.Out, "It has everything up to %s. Compare the last slips and receipts with the lists.\n",
					moment(last.Until))
			}
			return nil
		case last.Refusal == "":
			return errors.New("take over: it has not ended yet, and goes on by itself; see motcua node status")
		case last.Undecided:
			return fmt.Errorf("take over: the office may have left the old machine, whose answer is lost: %s.\n"+
				"Keep this folder. Start that machine: if the office has left it, the takeover ends by itself. "+
				"If that machine is lost, repeat with --force", last.Refusal)
		case *force:
			return fmt.Errorf("take over: nothing has changed: %s", last.Refusal)
		}
		return fmt.Errorf("take over: nothing has changed: %s.\nWith --force this standby goes on without that machine, "+
			"and what was done there after %s is lost (records known to be missing: %d)",
			last.Refusal, moment(last.Until), last.Lacks)
	}
	return c
}

func moment(t time.Time) string { return t.In(directory.Zone).Format("02/01/2006 15:04:05") }

// await asks until the node runs or the takeover is refused. It returns the standby's last status, and the node's.
func await(ctx context.Context, tool *admin.Client) (last server.StandbyStatus, node server.Status) {
	ctx, cancel := context.WithTimeout(ctx, takeOverTime)
	defer cancel()
	job.Run(ctx, nil, job.Every("standby/await", lookEvery, func(ctx context.Context) error {
		var s server.Status
		if err := tool.Get(ctx, "/status", &s); err != nil {
			return err // nothing answers between the standby and the node
		}
		if s.Standby == nil || !s.Standby.Here {
			node = s
			return job.ErrDone
		}
		if last = *s.Standby; last.Refusal != "" {
			return job.ErrDone
		}
		return nil
	}))
	return last, node
}

func wipe() *cli.Command {
	c := cli.New("node wipe", "", "delete the data that an office has left behind, or a standby's copy",
		"motcua node wipe --data /var/lib/motcua/host/H32.22651")
	dir := c.Flags.String("data", "", "`folder` to delete; that of a working office is refused")
	force := c.Flags.Bool("force", false, "the office works on another machine: delete what could be its only copy")
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		if err := cli.RequireData(c.Name, *dir); err != nil {
			return err
		}
		if err := server.Wipe(*dir, *force); err != nil {
			return fmt.Errorf("wipe %s: %w", *dir, err)
		}
		fmt.Fprintf(std.Out, "%s is deleted. Erase the disk too before it leaves the building.\n", *dir)
		return nil
	}
	return c
}
