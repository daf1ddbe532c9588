package doctorcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/doctor"
	"motcua/cmd/internal/doctor/findings"
	"motcua/cmd/internal/pilot"
	"motcua/directory/health"
	"motcua/directory/server/s3"
)

func AnyCommand() *cli.Command {
	return Command("doctor", "find out what is wrong with this machine, and what to do",
		"motcua doctor\nmotcua doctor --data ~/motcua")
}

func NodeCommand() *cli.Command {
	return Command("node doctor", "find out what is wrong with this office's node, and what to do",
		"motcua node doctor --data /var/lib/motcua/node")
}

func DirectoryCommand() *cli.Command {
	return Command("directory doctor", "find out what is wrong with the directory, and what to do",
		"motcua directory doctor --data /var/lib/motcua/directory")
}

// Command prints the findings of the kind of server that its name begins with, or else of any folder.
func Command(name, short, example string) *cli.Command {
	c := cli.New(name, "", short, example)
	kind := strings.TrimSpace(strings.TrimSuffix(name, "doctor"))
	dir := c.Flags.String("data", "", "`folder` with the server's data")
	if kind == "" {
		c.Flags.Lookup("data").Usage = pilot.AnyFolderHelp
	}
	asJSON := c.JSONFlag()
	lang := c.Language("en")
	orders := addDoctorFlags(c)
	var forApproval bool
	if kind != findings.Directory { // the controls are judged where the dossiers are
		c.Flags.BoolVar(&forApproval, "approval", false, "print the table of security controls for the level-3 approval")
	}

	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		servers, err := serversToJudge(kind, *dir)
		switch {
		case err != nil:
			return err
		case len(servers) > 1 && (forApproval || *orders.accept != ""):
			return cli.Usagef("several servers are here: choose one, as with --data %s", servers[len(servers)-1].Dir)
		case forApproval:
			return printApproval(ctx, std, servers[0], *lang, *asJSON)
		}

		var all []findings.Item
		for _, s := range servers {
			items, err := s.Judge(ctx)
			if err != nil {
				return cli.Errorf("%s: %w; name the folder that the server runs with", c.Name, err)
			}
			if err := orders.carryOut(ctx, s, items); err != nil {
				return err
			}
			if err := s.KeepSettings(ctx, items); err != nil {
				std.Lang.Sayf(std.Err, "WARNING: the settings are not backed up: %v. Repeat this later.", err)
			}
			s.Refresh(ctx)

			items = s.Report(s.Review(items))
			if len(servers) > 1 {
				items = s.Named(items)
			}
			all = append(all, items...)
		}

		err = printDoctor(std, all, *lang, *asJSON)
		if kind != "" { // scripts rely on the exit code that these commands give on a plain disk
			all = slices.DeleteFunc(all, func(it findings.Item) bool { return it.ID == findings.Encryption })
		}
		return cmp.Or(err, verdict(findingsOf(all)))
	}
	return c
}

// serversToJudge returns at least one server, or says what to do.
func serversToJudge(kind, dir string) ([]findings.Server, error) {
	if kind != "" {
		if err := cli.RequireData(kind+" doctor", dir); err != nil {
			return nil, err
		}
		return []findings.Server{findings.At(kind, dir)}, pilot.CheckFolder(dir, kind)
	}

	dir = pilot.FolderOrDefault(dir)
	servers, err := findings.In(dir)
	switch {
	case len(servers) > 0:
		return servers, err
	case errors.Is(err, fs.ErrPermission):
		return nil, cli.Errorf("this user may not open %s: put sudo in front", dir)
	case pilot.IsKit(dir):
		return nil, cli.Errorf("%s is a recovery kit: lock it away, or give it to motcua restore", dir)
	case s3.Folder(dir).Present() == nil:
		return nil, cli.Errorf("%s holds backups: only motcua restore, with the recovery kit, opens them", dir)
	}
	return nil, cli.Errorf(
		"no server has run in %s: give another --data, or begin with motcua setup, join or restore", dir)
}

func findingsOf(items []findings.Item) (found []doctor.Finding) {
	for _, it := range items {
		found = append(found, it.Finding)
	}
	return found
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
	var ids []string
	for _, it := range items {
		if it.Grade == health.Doubt && !slices.Contains(ids, it.ID) {
			ids = append(ids, it.ID)
		}
	}
	if asJSON {
		return cli.PrintJSON(std.Out, items)
	}

	fmt.Fprint(std.Out, doctor.Paint(std.Out, doctor.Table(findingsOf(items), lang)))
	if len(ids) > 0 {
		std.Lang.Sayf(std.Err, "Ids of the warnings: %s. For a known risk: --accept ID --by NAME --reason WHY",
			strings.Join(ids, ", "))
	}
	return nil
}

// verdict makes the exit code, by which a timer or a monitor knows.
func verdict(found []doctor.Finding) error {
	switch doctor.Worst(found) {
	case health.Wrong:
		return cli.Errorf("something is wrong, see above")
	case health.Doubt:
		return cli.Warningf("no errors, but there are warnings: see above")
	}
	return nil
}

// Warning says a finding in a line of a status.
func Warning(f doctor.Finding) string {
	if f.Grade == health.Fine {
		return f.Words
	}
	return fmt.Sprintf("WARNING: %s; %s", f.Words, f.Do)
}
