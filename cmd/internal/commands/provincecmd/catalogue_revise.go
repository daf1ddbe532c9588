package provincecmd

import (
	"context"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/catalogue"
)

func catalogueCancelCommand() *cli.Command {
	return catalogueReviseCommand(directory.ActCancel, "--on 01/07/2027",
		"take back the versions and withdrawals of a day that has not come")
}

func cataloguePostponeCommand() *cli.Command {
	return catalogueReviseCommand(directory.ActPostpone, "--on 01/07/2027 --to 01/01/2028",
		"put off the versions and withdrawals of a day to a later one")
}

func catalogueReviseCommand(kind directory.ActKind, days, short string) *cli.Command {
	name := "catalogue " + string(kind)
	c := cli.New(name, "CODE…", short,
		"motcua "+name+` --data /var/lib/motcua/directory --author "Trần Thị Bình" --decision "CV 12/UBND" `+days+" --all")
	e, p := newEditor(c), NewPublishing(c)
	c.Flags.StringVar(p.From, "on", "", "")
	c.Flags.Lookup("from").Usage = "the same as --on `day`"
	to, all := revisionFlags(c, kind), c.Flags.Bool("all", false, "all procedures of that day, in place of codes")
	c.Run = func(ctx context.Context, std cli.Stdio, codes []string) error {
		if *e.Data == "" || *p.From == "" || *all == (len(codes) > 0) {
			return cli.Usagef("%s: give --data, --on, and either codes or --all, as in: %s", name, c.Example)
		}
		r := catalogue.Revision{Codes: codes, Decision: *p.Decision}
		var err error
		if r.On, err = onOrToday(name, *p.From); err != nil {
			return err
		}
		if r.To, err = to(); err != nil {
			return err
		}
		return e.revise(ctx, std, p, r)
	}
	return c
}

func (e *Editor) revise(ctx context.Context, std cli.Stdio, p Publishing, r catalogue.Revision) error {
	t, err := e.Tables(ctx)
	if err != nil {
		return err
	}
	plan, ended, err := r.Plan(t, e.Nodes)
	if err != nil {
		return cli.Errorf("%s: %w", e.C.Name, err)
	}
	terms, err := p.Terms(e.C)
	if err != nil {
		return err
	}
	return e.publishPlan(ctx, std, p, terms, plan, ended)
}
