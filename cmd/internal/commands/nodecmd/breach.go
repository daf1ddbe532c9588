package nodecmd

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/breach"
	"motcua/directory/input"
)

// options are the flags.
type options struct {
	breach.Query
	dir, sheet   string
	with         []string
	asJSON, runs bool
}

// BreachCommand is motcua breach.
func BreachCommand() *cli.Command {
	c := cli.New("breach", "", "after a breach: list the persons whom an account, key or machine could see in a period",
		"motcua breach --data /var/lib/motcua/node --account hoa.thu --from 01/11/2026 --by \"Lê Văn Nam\" "+
			"--sheet persons.xlsx\n"+
			"motcua breach --data /var/lib/motcua/directory --machine H32.22651 --from 20/11/2026 --by \"Lê Văn Nam\" --json")
	var o options
	c.Flags.StringVar(&o.dir, "data", "", "`folder` of a running node, or of a running server of the directory")
	c.Flags.StringVar(&o.Account, "account", "", "`login` or id of a member of staff, a citizen or a business")
	c.Flags.StringVar(&o.Key, "key", "", "`id` of a program's key, or the beginning that the desk shows")
	c.Flags.StringVar((*string)(&o.Machine), "machine", "", "the `office` whose node it is")
	c.Flags.StringVar((*string)(&o.From), "from", "", "first `day` of the period")
	c.Flags.StringVar((*string)(&o.To), "to", "", "last `day` of the period (default: today)")
	c.Flags.BoolVar(&o.AnyField, "any-field", false, "for staff: count all dossiers, whatever the roles are today")
	c.Flags.StringVar(&o.By, "by", "", "your `name`; it is recorded, and applicants read it in the access log")
	c.Flags.Func("with", "add the report in a `file` that --json wrote on another machine; give it again for more",
		func(path string) error { o.with = append(o.with, path); return nil })
	c.Flags.StringVar(&o.sheet, "sheet", "", "also write the report as a workbook into this `file`")
	c.Flags.BoolVar(&o.asJSON, "json", false, "print JSON, for programs")
	c.Flags.BoolVar(&o.runs, "runs", false, "list the inquiries that were made on this machine, and end")
	c.NeedData()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		tool, err := adminsocket.NewClient(o.dir)
		if err != nil {
			return err
		}
		if o.runs {
			return listRuns(ctx, std, tool, o.asJSON)
		}
		return o.inquire(ctx, std, tool)
	}
	return c
}

// normalise cleans what was typed, and checks it.
func (o *options) normalise(today directory.Date) error {
	o.Account, o.Key, o.By = input.Line(o.Account), input.Line(o.Key), input.Line(o.By)
	o.Machine = directory.OfficeCode(input.Code(string(o.Machine)))
	if o.To == "" {
		o.To = today
	}
	for _, flag := range []struct {
		name string
		day  *directory.Date
	}{{"from", &o.From}, {"to", &o.To}} {
		day, ok := input.Date(string(*flag.day))
		if !ok {
			return cli.Usagef("breach: --%s: give a day, as in 24/11/2026", flag.name)
		}
		*flag.day = directory.Date(day)
	}
	if o.By == "" {
		return cli.Usagef("breach: give your name with --by; the inquiry is recorded")
	}
	if err := o.Validate(); err != nil {
		return cli.Usagef("breach: %v; see motcua breach --help", err)
	}
	if _, err := os.Lstat(o.sheet); o.sheet != "" && err == nil {
		return fmt.Errorf("breach: %s is there already; name another file", o.sheet)
	}
	return nil
}

func (o *options) inquire(ctx context.Context, std cli.Stdio, tool *adminsocket.Client) error {
	if err := o.normalise(directory.DateOf(time.Now())); err != nil {
		return err
	}
	others, err := readReports(o.with)
	if err != nil {
		return err
	}
	report, err := ask(ctx, tool, o.Query)
	if err == nil {
		report, err = breach.Merge(report, others...)
	}
	if err == nil && o.sheet != "" {
		err = writeSheet(o.sheet, report)
	}
	switch {
	case err != nil:
		return fmt.Errorf("breach: %w", err)
	case o.asJSON:
		return cli.PrintJSON(std.Out, report)
	}
	return printReport(std.Out, report, o.sheet)
}

// ask streams the answer: the report of a machine may be larger than other answers may.
func ask(ctx context.Context, tool *adminsocket.Client, q breach.Query) (r breach.Report, err error) {
	question, err := json.Marshal(q)
	if err != nil {
		return r, err
	}
	body, _, err := tool.Stream(ctx, http.MethodPost, "/breach", "application/json", bytes.NewReader(question))
	if err != nil {
		return r, err
	}
	defer body.Close()
	err = json.NewDecoder(body).Decode(&r)
	return r, err
}

func readReports(paths []string) ([]breach.Report, error) {
	out := make([]breach.Report, len(paths))
	for i, path := range paths {
		b, err := os.ReadFile(path)
		if err != nil {
			return nil, fmt.Errorf("breach: --with: %w", err)
		}
		if json.Unmarshal(b, &out[i]) != nil || len(out[i].Sources) == 0 {
			return nil, fmt.Errorf("breach: --with: %s is no report that motcua breach --json has written", path)
		}
	}
	return out, nil
}

func listRuns(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, asJSON bool) error {
	runs := []breach.Run{}
	if err := tool.Get(ctx, "/breach/runs", &runs); err != nil {
		return err
	}
	if asJSON {
		return cli.PrintJSON(std.Out, runs)
	}
	for _, r := range runs {
		fmt.Fprintf(std.Out, "%s  %s asked about %s from %s to %s. Persons: %d.\n",
			breachMoment(r.At), r.Query.By, r.Subject, breachDay(r.Query.From), breachDay(r.Query.To), r.Persons)
	}
	if len(runs) == 0 {
		fmt.Fprintln(std.Out, "No inquiry was made on this machine.")
	}
	return nil
}
