package nodecmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/doctor"
	"motcua/directory/health"
	"motcua/node/backup"
	"motcua/node/server"
)

func nodeStatusCommand() *cli.Command {
	c := cli.New("node status", "", "show the state of the running node, problems first",
		"motcua node status --data /var/lib/motcua/node\nmotcua node status --office dien-khanh --jobs")
	node := NodeServer(c)
	asJSON := c.JSONFlag()
	allJobs := c.Flags.Bool("jobs", false, "list every background job, also the healthy ones")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		var s server.Status
		if err := node.Get(ctx, "/status", &s); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, s)
		}
		PrintStatus(std.Out, s)
		if *allJobs {
			serving.PrintJobs(std.Out, s.Jobs, time.Now())
		}
		return nil
	}
	return c
}

func PrintStatus(w io.Writer, s server.Status) {
	now := time.Now()
	problems := nodeProblems(s, now)
	fmt.Fprintf(w, "%s\n\n", cmp.Or(strings.Join(problems, "\n"), "The node reports no problems."))

	t := cli.Columns(w)
	fmt.Fprintf(t, "office\t%s\nprogram\t%s\n", s.Office, s.Version)
	if s.Standby != nil && s.Standby.Here {
		printHealthy(t, doctor.Standby(s.Standby, now))
		t.Flush()
		return
	}
	fmt.Fprintf(t, "running since\t%s\n", cli.ShortTime(time.Unix(s.Started, 0)))
	fmt.Fprintf(t, "portal\t%s\nfingerprint\t%s\n", s.Portal, s.Fingerprint)
	fmt.Fprintf(t, "connection\t%s\n", cli.UpOrDown(true, s.Line && len(s.Connected) > 0))
	fmt.Fprintf(t, "connected to\t%s\n", cli.Dash(strings.Join(s.Connected, " ")))
	fmt.Fprintf(t, "edition\t%d\ntransfers waiting\t%d\n", s.Edition, s.Waiting)
	if s.Keys.Revoked {
		fmt.Fprintf(t, "key\t%s is REVOKED\n", s.Keys.Key)
	}
	fmt.Fprintf(t, "calendar\t%s\n", provincecmd.ReachWords(s.Calendar))
	fmt.Fprintf(t, "backup\t%s\n", backupWords(s.Backup))
	printHealthy(t, doctor.Upkeep(s, now))
	printHealthy(t, doctor.Data(s.Data, now))
	for _, v := range s.Notices {
		fmt.Fprintf(t, "applicants by %s\t%s\n", v.Channel, noticeWords(v))
	}
	fmt.Fprintf(t, "jobs\t%d; --jobs lists them\n", len(s.Jobs))
	t.Flush()
	fmt.Fprintln(w, LimitWords(s.Limits))
	printUnsent(w, s)
}

// nodeProblems returns a line for each problem: errors first, then warnings.
func nodeProblems(s server.Status, now time.Time) []string {
	var errs, warnings []string
	if words := roomWords[s.Data.Room]; words != "" {
		errs = append(errs, "ERROR: disk: "+words+"\n  → free some space")
	}
	for _, f := range doctor.Node(s, now) {
		line := f.In("en").Check + ": " + f.Words
		if f.Do != "" {
			line += "\n  → " + f.Do
		}
		switch f.Grade {
		case health.Wrong:
			errs = append(errs, "ERROR: "+line)
		case health.Doubt:
			warnings = append(warnings, "WARNING: "+line)
		}
	}
	for _, j := range s.Jobs {
		if j.Failures > 0 && !j.Offline {
			warnings = append(warnings, "WARNING: job "+j.Name+": "+serving.LastError(j, now))
		}
	}
	return append(errs, warnings...)
}

// printHealthy prints the findings that [nodeProblems] leaves out, as rows of a table.
func printHealthy(w io.Writer, found []doctor.Finding) {
	for _, f := range found {
		if f.Grade == health.Fine {
			fmt.Fprintf(w, "%s\t%s\n", f.In("en").Check, f.Words)
		}
	}
}

// backupWords say how far the guardian has the node's backup.
func backupWords(b backup.Status) string {
	switch {
	case b.Key == 0:
		return "none: the province has no key for backups yet (motcua recovery init)"
	case b.Until.IsZero():
		return "not complete yet: " + cli.Dash(b.Problem)
	}
	until := b.Until
	if b.Files.After(until) { // nothing was written in between
		until = b.Files
	}
	words := fmt.Sprintf("at %s, up to %s", b.Guardian, cli.ShortTime(until))
	switch b.MovingTo {
	case "":
	case b.Guardian:
		words += "; a full backup is on its way"
	default:
		words += "; moving to " + string(b.MovingTo)
	}
	if b.FullIn != nil {
		words += fmt.Sprintf("; full in %d days", *b.FullIn)
	}
	if b.Problem != "" {
		words += "; the last attempt failed: " + b.Problem
	}
	return words
}
