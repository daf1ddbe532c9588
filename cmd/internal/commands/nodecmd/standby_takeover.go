package nodecmd

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/node/server"
	"motcua/node/server/standby"
	"motcua/replication/job"
)

const (
	takeOverTime = 5 * time.Minute
	lookEvery    = 250 * time.Millisecond
)

// riskFlag is the only way to two machines that both work as the office.
const riskFlag = "risk-two-writers"

func takeOver() *cli.Command {
	c := cli.New("node take-over", "", "let this standby take its office over",
		"motcua node take-over --data /var/lib/motcua/node")
	dir := c.DataFlag("`folder` with the node's data")
	force := c.Flags.Bool("force", false, "go on if the office's machine does not answer, and lose what was not fetched")
	risk := c.Flags.Bool(riskFlag, false, "with --force, on a barred standby: the office's machine is off, and stays off")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *risk && !*force {
			return cli.Usagef("%s: --%s needs --force", c.Name, riskFlag)
		}
		tool, err := adminsocket.NewClient(*dir)
		if err == nil {
			err = tool.Post(ctx, "/take-over", map[string]bool{"force": *force, "riskTwoWriters": *risk}, nil)
		}
		if err != nil {
			return err
		}
		fmt.Fprintln(std.Err, "Taking over. That takes about a minute, and longer if the backup is fetched.")
		last, now := await(ctx, tool)
		switch {
		case now.Office != "":
			fmt.Fprintf(std.Out, "Office %s runs on this machine, and has no standby. Its portal is %s.\n",
				now.Office, now.Portal)
			if last.Here && !last.InContact && *force {
				fmt.Fprintf(std.Out, "%s.\nCompare the last slips and receipts with the lists. "+
					"On the old machine, motcua node read shows its work.\n", lossOf(last))
			}
			return nil
		case last.Refusal == "":
			return errors.New("take over: it has not ended yet, and goes on by itself; see motcua node status")
		case last.Undecided:
			return fmt.Errorf("take over: the office may have left the old machine, whose answer is lost: %s.\n"+
				"Keep this folder. Start that machine: if the office has left it, the takeover ends by itself. "+
				"If that machine is lost, repeat with --force", last.Refusal)
		case *force:
			return fmt.Errorf("take over: this machine is still the standby: %s.\n%s", last.Refusal, lossOf(last))
		}
		next := "With --force this standby goes on without that machine"
		if last.Loss != nil && last.Loss.Barred {
			next = "That machine may still work offline. Make sure that it is off and stays off, " +
				"and repeat with --force --" + riskFlag
		}
		return fmt.Errorf("take over: this machine is still the standby: %s.\n%s.\n%s", last.Refusal, lossOf(last), next)
	}
	return c
}

// lossOf says what a forced takeover loses, one sentence a line.
func lossOf(s standby.Status) string {
	lines := []string{"It has everything up to " + moment(s.Until) + ", and lacks whatever was done later"}
	add := func(format string, args ...any) { lines = append(lines, fmt.Sprintf(format, args...)) }
	l := s.Loss
	if l == nil {
		return lines[0]
	}
	if l.BackupProblem != "" {
		add("The backup could not be read, so a restore may lose less: %s", l.BackupProblem)
	} else {
		add("No backup has later work")
	}
	switch {
	case l.DirectoryProblem != "":
		add("The directory could not tell what is missing: %s", l.DirectoryProblem)
	case l.Dossiers > 0:
		add("Dossiers of which the directory knows more: %d, including %s", l.Dossiers, strings.Join(l.Codes, ", "))
	default:
		add("The directory knows of nothing later, but it does not know of work done offline")
	}
	if l.Documents > 0 {
		add("Missing documents: %d", l.Documents)
	}
	if s.Lacks > 0 {
		add("Missing signed records: at least %d", s.Lacks)
	}
	return strings.Join(lines, ".\n")
}

func moment(t time.Time) string { return t.In(directory.Zone).Format("02/01/2006 15:04:05") }

// await asks until the node runs or the takeover is refused. It returns the standby's last status, and the node's.
func await(ctx context.Context, tool *adminsocket.Client) (last standby.Status, node server.Status) {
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
	dir := c.DataFlag("`folder` to delete; that of a working office is refused")
	force := c.Flags.Bool("force", false, "the office works on another machine: delete what could be its only copy")
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		if err := server.Wipe(*dir, *force); err != nil {
			return fmt.Errorf("wipe %s: %w", *dir, err)
		}
		fmt.Fprintf(std.Out, "%s is deleted. Erase the disk too before it leaves the building.\n", *dir)
		return nil
	}
	return c
}
