package provincecmd

import (
	"context"
	"fmt"
	"net/url"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/dossier"
)

func MonitoringCommands() []*cli.Command {
	return []*cli.Command{StatusCommand(), provinceTraceCommand(), provinceAlertsCommand()}
}

func provinceTraceCommand() *cli.Command {
	c := cli.New("province trace", "CODE", "print the id under which all machines log a dossier",
		"motcua province trace --data /var/lib/motcua/directory H32.22366-261125-0001")
	reach := ServerFlag(c, DirectoryFolder+"; not needed for a submission code")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		code, ok := dossier.NormalCode(strings.Join(args, " "))
		if !ok {
			return cli.Usagef("province trace: give one dossier code or submission code")
		}
		if _, err := dossier.ParseCode(code); err == nil {
			var t directory.Track
			if err := reach.Get(ctx, "/lookup?code="+url.QueryEscape(code), &t); err != nil {
				return err
			}
			code = t.Submission()
		}
		fmt.Fprintln(std.Out, "trace="+directory.Trace(code))
		return nil
	}
	return c
}

func provinceAlertsCommand() *cli.Command {
	c := cli.New("province alerts", "", "print the alerts of this version, for Prometheus", "motcua province alerts")
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		_, err := std.Out.Write(health.Alerts())
		return err
	}
	return c
}
