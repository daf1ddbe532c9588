package nodecmd

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/export"
	"motcua/cmd/internal/system"
	"motcua/node/integration/dataset"
)

func nodeExportCommand() *cli.Command {
	c := cli.New("node export", "", "keep tables of the dossiers up to date in PostgreSQL, SQLite or Parquet",
		"motcua node export --data /var/lib/motcua/node --to postgres://motcua@db.example.vn/thong_ke\n"+
			"motcua node export --office dien-khanh --to sqlite:thong-ke.db --once")
	node, job := NodeServer(c), &export.Job{}
	to := c.Flags.String("to", "", "`target`: postgres://USER@HOST/DATABASE, sqlite:FILE or parquet:FOLDER")
	all := c.Flags.String("all", "",
		"instead of --to: write all tables, books, dossiers and files into this empty `folder`, encrypted")
	c.Flags.StringVar((*string)(&job.Terms.Purpose), "purpose", string(dataset.Statistics),
		"`purpose`: statistics (nobody is named), register (persons, all answers) or survey (names, contacts)")
	c.Flags.StringVar(&job.Terms.Recipient, "recipient", "", "`name` of who gets the tables; applicants read it")
	c.Flags.StringVar(&job.Terms.Basis, "basis", "", "`law` or decision that allows it; applicants read it")
	c.Flags.Func("field", "only this `field`, by name or id; give it again for more (default: all)",
		func(s string) error { job.Terms.Fields = append(job.Terms.Fields, s); return nil })
	c.Flags.BoolVar(&job.Once, "once", false, "end when the tables are up to date")
	c.Flags.BoolVar(&job.Rebuild, "rebuild", false, "make all rows of this office again from the chains")
	every := c.Flags.Duration("every", 0, "least `time` between two updates (default 250ms; for Parquet 1m)")
	asJSON := c.Flags.Bool("json", false, "print a line of JSON for each update")
	guard := c.Flags.Bool("print-guard", false,
		"print the SQL that keeps the offices of one PostgreSQL schema from changing each other's rows, and end")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *guard {
			_, err := fmt.Fprint(std.Out, export.Guard)
			return err
		}

		if err := setExportTarget(c, job, *to, *all); err != nil {
			return err
		}
		if *every < 0 {
			return cli.Usagef("node export: --every: give a time above 0, such as 10m")
		}
		job.Target.Every = cmp.Or(*every, job.Target.Every)

		tool, err := node(ctx)
		if err != nil {
			return err
		}
		return runExport(ctx, std, tool, job, *all, *asJSON)
	}
	return c
}

// setExportTarget gives the job the target that --to or --all names, and checks its terms.
func setExportTarget(c *cli.Command, job *export.Job, to, all string) (err error) {
	if all != "" {
		if to != "" || len(job.Terms.Fields) > 0 || c.Given("purpose") {
			return cli.Usagef("node export: give --all without --to, --field and --purpose")
		}
		to = "parquet:" + all // until exportAll has made its scratch folder
		job.Terms.Purpose = dataset.Register
		job.Once = true
	}

	if job.Target, err = export.ParseTarget(to); err != nil {
		return cli.Usagef("node export: --to: %v", err)
	}
	if err := job.Terms.Validate(); err != nil {
		return cli.Usagef("node export: %v", err)
	}
	return nil
}

// runExport runs the job, and prints its progress. All is the folder of --all, or "".
func runExport(
	ctx context.Context, std cli.Stdio, tool *adminsocket.Client, job *export.Job, all string, asJSON bool,
) error {
	if job.Once {
		var stop func()
		std, stop = cli.Busy(std, "exporting")
		defer stop()
	}

	watchdog := system.Watch(ctx, serving.NewLog(std, false))
	defer watchdog.Close()
	moved := func() { watchdog.Ready(ctx, system.Until(time.Now().Add(job.Target.Every+exportStall))) }
	job.Node = exportingNode{tool, moved}
	job.Failed = func(err error) {
		moved()
		fmt.Fprintf(std.Err, "Trying again: %v\n", err)
	}
	if job.Done = exportPrinter(std, !job.Once); asJSON {
		job.Done = func(r export.Report) { json.NewEncoder(std.Out).Encode(r) }
	}

	if all == "" {
		return job.Run(ctx)
	}

	// An archive that lacks damaged data is written too, and must not lose its password.
	done, err := exportAll(ctx, tool, job, all)
	switch {
	case done.File == "":
	case asJSON:
		err = cmp.Or(json.NewEncoder(std.Out).Encode(done), err)
	default:
		fmt.Fprintf(std.Out, "Dossiers written: %d. Begin with its README.txt.\n", done.Dossiers)
		printPassword(std.Out, done.Password, all)
	}
	return err
}

func exportPrinter(std cli.Stdio, follows bool) func(export.Report) {
	warned := false
	return func(r export.Report) {
		if r.Unguarded && !warned {
			fmt.Fprintln(std.Err, "Other offices export to this schema, and this role can change their rows. "+
				"The schema's owner prevents that with --print-guard; see manual/integration/databases.md.")
			warned = true
		}
		fmt.Fprintf(std.Out, "%s is up to date (%s, %s). Dossiers written: %d.\n",
			r.Target, r.Office, r.Purpose, r.Dossiers)
		for _, w := range r.Waiting {
			fmt.Fprintf(std.Err, "Left out until it can be read: %s\n", w)
		}
		if follows {
			fmt.Fprintln(std.Out, "The table tu_dien explains the rest. Following the node until Ctrl-C; see --once.")
			follows = false
		}
	}
}

// exportingNode asks the running node for its tables.
type exportingNode struct {
	*adminsocket.Client
	moved func() // called before each batch
}

// exportStall is how long an export may take for one batch before it counts as hung.
const exportStall = 30 * time.Minute

func (n exportingNode) Settle(ctx context.Context, t dataset.Terms) (out dataset.Terms, err error) {
	err = n.Post(ctx, "/export/terms", t, &out)
	return out, err
}

func (n exportingNode) Next(ctx context.Context, r dataset.Request) (b dataset.Batch, err error) {
	n.moved()
	err = n.Post(ctx, "/export", r, &b)
	return b, err
}
