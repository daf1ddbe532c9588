package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"text/tabwriter"
	"time"

	"motcua/cmd/doctor"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/provincecmd"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/server"
	"motcua/node/dossier"
)

func monitoringCommands() []*cli.Command {
	return []*cli.Command{provinceStatusCommand(), provinceTraceCommand(), provinceAlertsCommand()}
}

func provinceStatusCommand() *cli.Command {
	c := cli.New("province status", "", "show all offices, worst first",
		"motcua province status --data /var/lib/motcua/directory")
	dir := c.Flags.String("data", "", provincecmd.DirectoryFolder)
	asJSON := c.Flags.Bool("json", false, "print JSON, for programs")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		tool, err := provincecmd.DirectoryTool(c.Name, *dir)
		if err != nil {
			return err
		}
		var p health.Province
		if err := tool.Get(ctx, "/health", &p); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, p)
		}
		printHealth(std.Out, p)
		return nil
	}
	return c
}

func printHealth(w io.Writer, p health.Province) {
	d := p.Directory
	fmt.Fprintf(w, "As %s sees it at %s: %d of %d servers answer, edition %d; %d offices with a node, %d without.\n\n",
		d.Server, p.At.In(directory.Zone).Format("02/01/2006 15:04"), d.VotersUp, d.Voters, d.Edition,
		len(p.Offices), len(p.WithoutNode))
	if p.Grade != health.Fine {
		printFindings(w, doctor.Province(p))
		fmt.Fprintln(w)
	}
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	fmt.Fprintln(t, "\tOFFICE\tNODE\tEDITION\tUNSENT\tBACKUP\tDISK\tCLOCK\tOVERDUE\tCERTIFICATE\tKEY\tVERSION\tNAME")
	for _, o := range p.Offices {
		state := "up"
		if !o.Up && o.Seen.IsZero() {
			state = "not seen"
		} else if !o.Up {
			state = "away since " + o.Seen.In(directory.Zone).Format("02/01 15:04")
		}
		version, _, _ := strings.Cut(strings.TrimPrefix(o.Version, "motcua "), ",")
		fmt.Fprintf(t, "%s\t%s\t%s\t%d\t%s\t%s\t%s\t%s\n", o.Grade, o.Code, state, o.Edition, pulseColumns(o),
			briefAge(p.At.Unix()-o.KeySince.Unix()), cmp.Or(version, "-"), o.Name.VI)
	}
	t.Flush()
}

func pulseColumns(o health.Office) string {
	x := o.Pulse
	if x == nil {
		return "-\t-\t-\t-\t-\t-"
	}
	unsent, backup, disk, certificate := "0", "none", "-", "-"
	if x.Unsent > 0 {
		unsent = fmt.Sprintf("%d, %s", x.Unsent, briefAge(x.OldestUnsent))
	}
	if x.BackupAge != nil {
		backup = briefAge(*x.BackupAge)
	}
	if x.DiskFree != nil {
		disk = fmt.Sprintf("%.1f GiB", float64(*x.DiskFree)/(1<<30))
	}
	if x.CertificateEnds != 0 {
		certificate = time.Unix(x.CertificateEnds, 0).In(directory.Zone).Format("02/01/2006")
	}
	return fmt.Sprintf("%s\t%s\t%s\t%+.0fs\t%d/%d\t%s", unsent, backup, disk, o.Ahead, x.Overdue, x.Open, certificate)
}

func briefAge(seconds int64) string {
	switch {
	case seconds < 2*3600:
		return fmt.Sprintf("%dm", seconds/60)
	case seconds < 48*3600:
		return fmt.Sprintf("%dh", seconds/3600)
	}
	return fmt.Sprintf("%dd", seconds/86400)
}

func provinceTraceCommand() *cli.Command {
	c := cli.New("province trace", "CODE", "print the id under which all machines log a dossier",
		"motcua province trace --data /var/lib/motcua/directory H32.22327-261125-0001")
	dir := c.Flags.String("data", "", provincecmd.DirectoryFolder+"; not needed for a submission code")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		code, ok := dossier.NormalCode(strings.Join(args, " "))
		if !ok {
			return cli.Usagef("province trace: give one dossier code or submission code")
		}
		if _, err := dossier.ParseCode(code); err == nil {
			tool, err := provincecmd.DirectoryTool(c.Name, *dir)
			if err != nil {
				return err
			}
			var t directory.Track
			if err := tool.Get(ctx, "/lookup?code="+url.QueryEscape(code), &t); err != nil {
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

// metricsServer serves the metrics of a directory server, also of the next one after a change of its keys.
type metricsServer struct {
	http.Server
	of atomic.Pointer[server.Server]
}

// listen serves at an address until Close; at "" nowhere.
func (m *metricsServer) listen(std cli.Stdio, addr string) error {
	if addr == "" {
		return nil
	}
	l, err := listenTCP(addr)
	if err != nil {
		return err
	}
	m.ReadTimeout, m.WriteTimeout, m.MaxHeaderBytes = 10*time.Second, 30*time.Second, 8<<10
	m.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s := m.of.Load(); s != nil {
			server.Metrics(s).ServeHTTP(w, r)
		} else {
			http.Error(w, "the server is starting", http.StatusServiceUnavailable)
		}
	})
	go func() {
		if err := m.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			fmt.Fprintln(std.Err, "metrics are not served:", err)
		}
	}()
	return nil
}
