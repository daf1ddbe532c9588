package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/cmd/admin"
	"motcua/cmd/doctor"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/pilot"
	directory "motcua/directory/server"
	node "motcua/node/server"
)

func nodeDoctorCommand() *cli.Command {
	return doctorCommand("node doctor", "find out what is wrong with this office's node, and what to do",
		"motcua node doctor --data /var/lib/motcua/node",
		func(s node.Status, now time.Time) ([]doctor.Finding, *time.Duration) {
			return doctor.Node(s, now), s.Ahead
		})
}

func directoryDoctorCommand() *cli.Command {
	return doctorCommand("directory doctor", "find out what is wrong with the directory, and what to do",
		"motcua directory doctor --data /var/lib/motcua/directory",
		func(s directory.Status, now time.Time) ([]doctor.Finding, *time.Duration) {
			return doctor.Directory(s, now), nil
		})
}

// doctorCommand asks the running server of a data folder how it is, looks at its machine, and judges both. Judge also
// returns how far the clock is ahead of the directory's, nil where that is not known.
func doctorCommand[T any](
	name, short, example string, judge func(T, time.Time) ([]doctor.Finding, *time.Duration),
) *cli.Command {
	c := cli.New(name, "", short, example)
	dir := c.Flags.String("data", "", "`folder` with the server's data")
	asJSON := c.Flags.Bool("json", false, "print JSON, for programs")
	lang := c.Language("en")
	kind := strings.TrimSuffix(name, " doctor")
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
		machine, err := doctor.Examine(*dir)
		if err != nil {
			return cli.Errorf("%s: %w; name the folder that the server runs with", c.Name, err)
		}
		tool, err := admin.NewClient(*dir)
		if err != nil {
			return err
		}
		found, ahead := []doctor.Finding(nil), (*time.Duration)(nil)
		var s T
		if err := tool.Get(ctx, "/status", &s); err != nil {
			found = []doctor.Finding{doctor.Silent(kind, err)}
		} else {
			found, ahead = judge(s, time.Now())
		}
		if !tool.Remote { // an engineer's machine says nothing of the server's
			told := func(f doctor.Finding) bool { // the server knows more of its clock than the kernel does
				return f.Check == "clock" && slices.ContainsFunc(found, func(g doctor.Finding) bool { return g.Check == f.Check })
			}
			found = append(found, slices.DeleteFunc(machine.Check(ahead), told)...)
			found = append(found, pilot.Findings(ctx, *dir)...)
		}
		if *asJSON {
			err = cli.PrintJSON(std.Out, found)
		} else {
			fmt.Fprint(std.Out, doctor.Paint(std.Out, doctor.Table(found, *lang)))
		}
		return errors.Join(err, verdict(found))
	}
	return c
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
