package commands

import (
	"context"
	"fmt"
	"os"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/doctorcmd"
	"motcua/cmd/internal/commands/hostcmd"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/doctor/findings"
	"motcua/cmd/internal/host"
	"motcua/cmd/internal/system"
	"motcua/cmd/internal/version"
)

func hostCommands() []*cli.Command {
	const at = " --data /var/lib/motcua/host"
	return append([]*cli.Command{
		hostServeCommand(),
		serving.ShowCommand("host status", "/status", "list the offices of this server, and how each is",
			"motcua host status"+at, hostcmd.PrintStatus),
		doctorcmd.Command("host doctor", "find out what is wrong with this server and its offices, and what to do",
			"motcua host doctor"+at),
	}, hostcmd.Commands()...)
}

func hostServeCommand() *cli.Command {
	c := cli.New("host serve", "", "run many offices on this server, behind one HTTPS port",
		"motcua host serve --data /var/lib/motcua/host --listen :8601 --https :443 --redirect :80")
	var cfg host.Config
	c.Flags.StringVar(&cfg.Dir, "data", "", hostcmd.Folder)
	c.Flags.StringVar(&cfg.Listen, "listen", "127.0.0.1:8601",
		"`host:port` of the first office for other machines, UDP and TCP; each further office takes the next port")
	c.Flags.DurationVar(&cfg.Patience, "patience", 2*time.Minute, "`time` after which an office that hangs is restarted")
	secure := serving.EnvFlag(c, "https", "MOTCUA_HTTPS", "TCP `host:port` for the browsers of all offices")
	plain := serving.EnvFlag(c, "redirect", "MOTCUA_REDIRECT", "`host:port` where plain HTTP leads to the portals")
	proxies := serving.EnvFlag(c, "trusted-proxies", host.ProxiesVariable, host.ProxiesHelp)
	healthAt := serving.EnvFlag(c, "health", "MOTCUA_HOST_HEALTH", serving.HealthHelp)
	untilEOF := c.Flags.Bool("until-eof", false, "stop when standard input closes, for a parent process")
	c.NeedData()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) (err error) {
		if *secure == "" || cfg.Patience < time.Second {
			return cli.Usagef("%s: give --https, and a --patience of 1s or more, as in: %s", c.Name, c.Example)
		}
		if _, err := host.ParseProxies(*proxies); err != nil {
			return cli.Usagef("--trusted-proxies: %v", err)
		}
		cfg.Proxies = *proxies

		if cfg.HTTPS, err = serving.ListenTCP(*secure); err != nil {
			return fmt.Errorf("%w\nif a directory server runs here too, see manual/reference/rare-tasks.md", err)
		}
		defer cfg.HTTPS.Close()
		cfg.Version, cfg.Log, cfg.Journal = version.Line(), serving.NewLog(std, false), std.Err
		if cfg.Redirect, _ = serving.ListenForBrowsers(*plain, cfg.Log); cfg.Redirect != nil {
			defer cfg.Redirect.Close()
		}
		if cfg.Program, err = os.Executable(); err != nil {
			return err
		}
		watchdog := system.Watch(ctx, cfg.Log)
		defer watchdog.Close()
		h, err := host.Open(cfg)
		if err != nil {
			return err
		}
		stopHealth, err := serving.ServeHealth(*healthAt, h.CanWork)
		if err != nil {
			return err
		}
		defer stopHealth()

		d := serving.WithDoctor(h, findings.At(findings.Host, cfg.Dir), cfg.Log)
		return serving.Serve(ctx, std, cfg.Dir, d, *untilEOF, *secure, func(ctx context.Context) {
			watchdog.Ready(ctx, h.Probe)
		})
	}
	return c
}
