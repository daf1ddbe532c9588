package export

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"motcua/node/integration/dataset"
	"motcua/node/store/env"
	"motcua/replication/job"
)

// Node is the running node.
type Node interface {
	Settle(context.Context, dataset.Terms) (dataset.Terms, error)
	Next(context.Context, dataset.Request) (dataset.Batch, error)
}

// Target is where tables go.
type Target struct {
	Name  string        // without a password
	Every time.Duration // the pause between two updates that suits it
	open  func(dataset.Terms) (sink, error)
}

// sink is an open target.
type sink interface {
	// begin returns the cursor from which the target goes on, "" if it wants all rows.
	begin(ctx context.Context, rebuild bool) (string, error)
	// write takes a batch. It returns the cursor to ask with, and whether to ask at once.
	write(context.Context, dataset.Batch) (cursor string, more bool, err error)
	close()
}

// ParseTarget reads postgres://…, sqlite:FILE or parquet:FOLDER. A path with a telling ending needs no prefix.
func ParseTarget(s string) (Target, error) {
	s = strings.TrimSpace(s)
	kind, path, _ := strings.Cut(s, ":")
	switch kind = strings.ToLower(kind); {
	case kind == "postgres" || kind == "postgresql":
		return postgresTarget(kind + ":" + path)
	case kind == "sqlite" || kind == "parquet":
		path = strings.TrimPrefix(path, "//")
	case path == "" && slices.Contains([]string{".db", ".sqlite", ".sqlite3"}, filepath.Ext(kind)):
		kind, path = "sqlite", s
	case path == "" && filepath.Ext(kind) == ".parquet":
		kind, path = "parquet", s
	default:
		path = ""
	}
	if path == "" {
		return Target{}, errors.New("give postgres://USER@HOST/DATABASE, sqlite:FILE or parquet:FOLDER")
	}
	path, err := filepath.Abs(path)
	if kind == "sqlite" {
		return sqliteTarget(path), err
	}
	return parquetTarget(path), err
}

// Job is one export.
type Job struct {
	Node    Node
	Target  Target
	Terms   dataset.Terms
	Once    bool // end when the tables are up to date
	Rebuild bool // make all rows of the office again
	// Done is told whenever the tables have been brought up to date, and Failed of what is tried again.
	Done   func(Report)
	Failed func(error)

	wrote bool
	pause time.Duration
}

// Report says what an update has done.
type Report struct {
	Office   string          `json:"office"`
	Target   string          `json:"to"`
	Purpose  dataset.Purpose `json:"purpose"`
	Dossiers int             `json:"dossiers"` // written, each as often as it was
	Whole    bool            `json:"whole"`    // all dossiers were gone through
	Waiting  []string        `json:"waiting"`  // dossiers that cannot be read, with the cause
	// Unguarded tells that other offices export to the same PostgreSQL schema, and this role can change their rows.
	Unguarded bool `json:"unguarded,omitempty"`
}

// refusal is an error that trying again does not mend.
type refusal struct{ error }

func refuse(format string, args ...any) error { return refusal{fmt.Errorf(format, args...)} }

const longestPause = time.Minute

// Run exports until ctx ends. Once it has worked, it outlasts restarts of node and database and cuts of the line.
func (j *Job) Run(ctx context.Context) (err error) {
	j.Terms.Target = j.Target.Name
	if j.Terms, err = j.Node.Settle(ctx, j.Terms); err != nil {
		return err
	}
	for {
		err := j.session(ctx)
		if err == nil || ctx.Err() != nil && !j.Once {
			return nil
		}
		if err = fmt.Errorf("export to %s: %w", j.Target.Name, err); j.Once || !j.wrote || errors.As(err, &refusal{}) {
			return err
		}
		j.Failed(err)
		j.pause = job.Backoff{First: time.Second, Max: longestPause}.Next(j.pause)
		env.Wait(ctx, j.pause)
	}
}

// session exports over one connection.
func (j *Job) session(ctx context.Context) error {
	to, err := j.Target.open(j.Terms)
	if err != nil {
		return err
	}
	defer to.close()
	r := dataset.Request{Terms: j.Terms}
	if r.Cursor, err = to.begin(ctx, j.Rebuild && !j.wrote); err != nil {
		return err
	}
	for ; ctx.Err() == nil; env.Wait(ctx, j.Target.Every) {
		first := !r.Wait
		report, err := j.update(ctx, to, &r)
		if err != nil {
			return err
		}
		if first || report.Dossiers > 0 {
			j.Done(report)
		}
		if j.Once && len(report.Waiting) > 0 {
			return fmt.Errorf("%d dossiers are left out; see motcua node status", len(report.Waiting))
		}
		if r.Wait = true; j.Once {
			return nil
		}
	}
	return ctx.Err()
}

// update writes batches until none is left.
func (j *Job) update(ctx context.Context, to sink, r *dataset.Request) (Report, error) {
	report := Report{Office: string(r.Office), Target: r.Target, Purpose: r.Purpose, Waiting: []string{}}
	if db, ok := to.(*database); ok {
		report.Unguarded = db.unguarded()
	}
	for ; ; r.Wait = false {
		b, err := j.Node.Next(ctx, *r)
		more := false
		if err == nil && b.Cursor != r.Cursor {
			r.Cursor, more, err = to.write(ctx, b)
		}
		if err != nil {
			return report, err
		}
		if j.wrote, j.pause = true, 0; r.Cursor == "" { // the target begins again
			continue
		}
		report.Dossiers, report.Whole = report.Dossiers+b.Dossiers, report.Whole || b.Sweep != nil
		if !more {
			for _, w := range b.Waiting {
				report.Waiting = append(report.Waiting, w.ID.Short()+": "+w.Cause)
			}
			return report, nil
		}
	}
}

// progress is what a target notes of an office's export.
type progress struct {
	Office, Purpose, Fields, Cursor string
}

func progressOf(t dataset.Terms, cursor string) progress {
	return progress{string(t.Office), string(t.Purpose), cmp.Or(strings.Join(t.Fields, ","), "*"), cursor}
}

// admits refuses an export that does not fit what a target holds.
func (p progress) admits(t dataset.Terms, rebuild bool) error {
	switch next := progressOf(t, ""); {
	case p.Purpose != next.Purpose:
		return refuse("its tables are for the purpose %s, and a database has one purpose; "+
			"give that --purpose, or another database", p.Purpose)
	case p.Office == next.Office && p.Fields != next.Fields && !rebuild:
		return refuse("it has the fields %s of this office, not %s; give the same --field, "+
			"or --rebuild, which removes the rows of the others", p.Fields, next.Fields)
	}
	return nil
}
