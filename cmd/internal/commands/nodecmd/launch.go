package nodecmd

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/launcher"
	"motcua/cmd/internal/system"
	"motcua/node/server"
	"motcua/node/server/handler"
	"motcua/node/server/update"
)

// launchedBy is in the environment of a program that the installed one has chosen. It holds the command line of the
// installed one, as JSON.
const launchedBy = "MOTCUA_LAUNCHED_BY"

// launch has the right program serve a data folder. If that is this one, it calls serve with its path.
func launch(
	ctx context.Context, std cli.Stdio, c *cli.Command, dir string,
	serve func(program string, watchdog *system.Watchdog) error,
) error {
	watchdog := system.Watch(ctx, serving.NewLog(std, false))
	defer watchdog.Close()
	self, err := os.Executable()
	if err != nil {
		return err
	}
	var installed []string
	if json.Unmarshal([]byte(os.Getenv(launchedBy)), &installed) != nil || len(installed) == 0 {
		installed = []string{self, "node", "serve"}
		c.Flags.Visit(func(f *flag.Flag) { installed = append(installed, "--"+f.Name+"="+f.Value.String()) })
		chosen, err := chooseProgram(ctx, std, dir, self)
		if err != nil {
			return fmt.Errorf("open node: %w", err)
		}
		if chosen != self {
			line, _ := json.Marshal(installed)
			os.Setenv(launchedBy, string(line))
			return become(ctx, std, chosen, installed[1:])
		}
	}
	if err := serve(self, watchdog); !errors.Is(err, update.ErrRestart) {
		return err
	}
	if ctx.Err() != nil {
		return nil
	}
	os.Unsetenv(launchedBy)
	return system.Restart(ctx, installed[0], installed[1:])
}

func chooseProgram(ctx context.Context, std cli.Stdio, dir, self string) (string, error) {
	l := launcher.Of(dir, self, serving.NewLog(std, false))
	s, err := l.Folder.State()
	if err != nil {
		return "", err
	}

	if s.Running == nil {
		if program := unlessReplacing(std, self); program != self || !l.Migrates && s.Back == nil {
			return program, nil
		}
	} else if claim, err := system.OwnerOf(dir); os.Geteuid() == 0 && (err != nil || claim.UID != 0) {
		return "", errors.New("its program is in a folder of another user, so root does not run it; " +
			"use systemctl start motcua-node, or run this as that user")
	}
	return l.Launch(ctx)
}

// unlessReplacing returns the program before this one while its installation has not ended: until then the data have
// no way back. deploy/debian/preinst makes that file, and postinst removes it.
func unlessReplacing(std cli.Stdio, self string) string {
	replaced := self + ".replaced"
	if _, err := os.Stat(replaced); err != nil {
		return self
	}
	serving.NewLog(std, false).Warn(
		"an installation has broken off, so the earlier version serves; install the package again")
	return replaced
}

// become has another program serve. It may be an earlier one, while the unit stays that of the later package.
func become(ctx context.Context, std cli.Stdio, program string, args []string) error {
	help, err := exec.CommandContext(ctx, program, "node", "serve", "--help").Output()
	if err == nil {
		args = knownFlags(std, string(help), args)
	}
	return system.Become(ctx, program, args)
}

// knownFlags leaves out the flags that a program's help lacks.
func knownFlags(std cli.Stdio, help string, args []string) []string {
	return slices.DeleteFunc(slices.Clone(args), func(arg string) bool {
		name, _, isFlag := strings.Cut(arg, "=")
		unknown := isFlag && !strings.Contains(help, "  "+name+" ")
		if unknown {
			serving.NewLog(std, false).Warn("the version that serves does not have " + name)
		}
		return unknown
	})
}

func nodeUpdateTrialCommand() *cli.Command {
	c := cli.New("node update trial", "", "try this program on a copy of a node's data, as an update does",
		"motcua node update trial --data /var/lib/motcua/node/update/trial")
	dir := c.Flags.String("data", "", "the copy: a `folder` named trial; it is changed")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if filepath.Base(*dir) != "trial" {
			return cli.Usagef("%s: a trial may migrate the data; give --data a copy, in a folder named trial", c.Name)
		}
		r, err := server.Trial(ctx, server.Config{Dir: *dir, Pages: handler.Of(nil)})
		if err != nil {
			return err
		}
		return cli.PrintJSON(std.Out, r)
	}
	return c
}
