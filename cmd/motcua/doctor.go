package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/cmd/doctor"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/findings"
	"motcua/cmd/internal/pilot"
	directory "motcua/directory/server"
	node "motcua/node/server"
)

func nodeDoctorCommand() *cli.Command {
	return doctorCommand[node.Status]("node doctor", "find out what is wrong with this office's node, and what to do",
		"motcua node doctor --data /var/lib/motcua/node")
}

func directoryDoctorCommand() *cli.Command {
	return doctorCommand[directory.Status]("directory doctor",
		"find out what is wrong with the directory, and what to do",
		"motcua directory doctor --data /var/lib/motcua/directory")
}

// doctorCommand prints the findings of a server whose status is a T.
func doctorCommand[T any](name, short, example string) *cli.Command {
	c := cli.New(name, "", short, example)
	dir := c.Flags.String("data", "", "`folder` with the server's data")
	asJSON := c.Flags.Bool("json", false, "print JSON, for programs")
	lang := c.Language("en")
	kind := strings.TrimSuffix(name, " doctor")
	orders := addDoctorFlags(c)
	var forApproval bool
	if kind != "directory" { // the controls are judged where the dossiers are
		c.Flags.BoolVar(&forApproval, "approval", false, "print the table of security controls for the level-3 approval")
	}
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if err := cli.RequireData(c.Name, *dir); err != nil {
			return err
		}
		if err := pilot.CheckFolder(*dir, kind); err != nil {
			return err
		}
		if forApproval {
			return printApproval[T](ctx, std, *dir, *lang, *asJSON)
		}

		s := findings.At(kind, *dir)
		items, err := s.Judge(ctx)
		if err != nil {
			return cli.Errorf("%s: %w; name the folder that the server runs with", c.Name, err)
		}
		if err := orders.carryOut(ctx, s, items); err != nil {
			return err
		}
		s.Refresh(ctx)
		return printDoctor(std, s.Report(s.Review(items)), *lang, *asJSON)
	}
	return c
}

// doctorFlags are those that change something.
type doctorFlags struct{ accept, by, reason, mailTo *string }

func addDoctorFlags(c *cli.Command) doctorFlags {
	return doctorFlags{
		accept: c.Flags.String("accept", "", "accept the warnings with these `ids` as known risks; none withdraws all"),
		by:     c.Flags.String("by", "", "with --accept: `name` of the person who takes the risk"),
		reason: c.Flags.String("reason", "", "with --accept: `why`"),
		mailTo: c.Flags.String("mail-to", "", "e-mail `addresses` that are told of each change, or none"),
	}
}

func (f doctorFlags) carryOut(ctx context.Context, s findings.Server, items []findings.Item) error {
	list := func(typed string) []string {
		if typed == "none" {
			return nil
		}
		return strings.Split(strings.ReplaceAll(typed, " ", ""), ",")
	}

	if *f.accept != "" {
		by := strings.TrimSpace(*f.by)
		reason := strings.TrimSpace(*f.reason)
		if *f.accept != "none" && (by == "" || reason == "") {
			return cli.Usagef("--accept needs --by and --reason")
		}
		if err := s.Accept(ctx, s.Review(items), list(*f.accept), by, reason); err != nil {
			return err
		}
	}

	if *f.mailTo == "" {
		return nil
	}
	return s.MailTo(ctx, list(*f.mailTo))
}

func printDoctor(std cli.Stdio, items []findings.Item, lang string, asJSON bool) error {
	var found []doctor.Finding
	var ids []string
	for _, it := range items {
		found = append(found, it.Finding)
		if it.Grade == doctor.Doubt && !slices.Contains(ids, it.ID) {
			ids = append(ids, it.ID)
		}
	}
	if asJSON {
		return errors.Join(cli.PrintJSON(std.Out, items), verdict(found))
	}

	fmt.Fprint(std.Out, doctor.Paint(std.Out, doctor.Table(found, lang)))
	if len(ids) > 0 {
		std.Lang.Sayf(std.Err, "Ids of the warnings: %s. For a known risk: --accept ID --by NAME --reason WHY",
			strings.Join(ids, ", "))
	}
	return verdict(found)
}

// verdict makes the exit code, by which a timer or a monitor knows.
func verdict(found []doctor.Finding) error {
	switch doctor.Worst(found) {
	case doctor.Wrong:
		return cli.Errorf("something is wrong, see above")
	case doctor.Doubt:
		return cli.Warningf("no errors, but there are warnings: see above")
	}
	return nil
}

// warning says a finding in a line of a status.
func warning(f doctor.Finding) string {
	if f.Grade == doctor.Fine {
		return f.Words
	}
	return fmt.Sprintf("WARNING: %s; %s", f.Words, f.Do)
}
