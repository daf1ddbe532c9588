package nodecmd

import (
	"context"
	"fmt"
	"os"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/serving"
	"motcua/node/backup/restorecheck"
	"motcua/node/server"
	"motcua/node/store"
)

// verifyRunning has a running node hold a drill.
func verifyRunning(ctx context.Context, std cli.Stdio, dir string, o restorecheck.Order, asJSON bool) error {
	tool, err := adminsocket.NewClient(dir)
	if err != nil {
		return err
	}
	if !asJSON {
		fmt.Fprintln(std.Out, "Restoring the backup into a scratch folder. The office works on meanwhile.")
	}
	std, stop := cli.Busy(std, "drill")
	defer stop()
	var r restorecheck.Report
	if err := tool.Post(ctx, "/drill", o, &r); err != nil {
		return err
	}
	return printDrill(std, r, asJSON)
}

// verifyFetched examines what a new machine has fetched.
func verifyFetched(ctx context.Context, std cli.Stdio, dir, answer string, asJSON bool) error {
	b, err := os.ReadFile(answer)
	if err != nil {
		return fmt.Errorf("restore: %w", err)
	}
	std, stop := cli.Busy(std, "verifying")
	defer stop()
	r, err := server.VerifyRestore(ctx, dir, b, store.Options{Log: serving.NewLog(std, false)})
	if err != nil {
		return err
	}
	return printDrill(std, r, asJSON)
}

func printDrill(std cli.Stdio, r restorecheck.Report, asJSON bool) (err error) {
	switch {
	case asJSON:
		err = cli.PrintJSON(std.Out, r)
	case !r.Until.IsZero():
		t := cli.Columns(std.Out)
		fmt.Fprintf(t, "backup up to\t%s, %s ago\nlacks\t%s\n", cli.ShortTime(r.Until),
			serving.InOneUnit(r.At.Sub(r.Until)), lacks(r))
		fmt.Fprintf(t, "rows read\t%d\nsignatures verified\t%d\ndossiers replayed\t%d\n", r.Rows, r.Signed, r.Dossiers)
		fmt.Fprintf(t, "documents\t%d: %d read, %d missing, %d not streamed yet\ntook\t%s\n",
			r.Papers, r.Fetched, r.Missing, r.Pending, time.Duration(r.Seconds)*time.Second)
		if r.Passed && r.Lacking != "" {
			fmt.Fprintf(t, "The records restore, but the backup LACKS files that the settings name: %s\n", r.Lacking)
		} else if r.Passed && r.Absent+r.Behind > 0 {
			fmt.Fprintf(t, "The backup restores, but it LACKS %s. If that stays so, run: motcua doctor\n", lacks(r))
		} else if r.Passed {
			fmt.Fprintln(t, "The backup restores. The office's data were not changed.")
		}
		err = t.Flush()
	}
	if !r.Passed {
		return fmt.Errorf("verify backup: %s", r.Problem)
	}
	return err
}

// lacks says what a restore from the backup would lose.
func lacks(r restorecheck.Report) string {
	switch {
	case !r.Compared:
		return "all work after that time"
	case r.Absent+r.Behind == 0:
		return "no dossier, and no action"
	}
	return fmt.Sprintf("%d of the office's dossiers, and the latest actions of %d others", r.Absent, r.Behind)
}
