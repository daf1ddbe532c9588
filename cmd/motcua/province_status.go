package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/commands/statuscmd"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/server"
	"motcua/node/dossier"
)

func monitoringCommands() []*cli.Command {
	return []*cli.Command{statuscmd.Command(), provinceTraceCommand(), provinceAlertsCommand()}
}

func provinceTraceCommand() *cli.Command {
	c := cli.New("province trace", "CODE", "print the id under which all machines log a dossier",
		"motcua province trace --data /var/lib/motcua/directory H32.22366-261125-0001")
	reach := provincecmd.ServerFlag(c, provincecmd.DirectoryFolder+"; not needed for a submission code")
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

// metricsServer serves the metrics of a directory server, also of the next one after a change of its keys.
type metricsServer struct {
	http.Server
	of atomic.Pointer[server.Server]
}

func (m *metricsServer) canWork(ctx context.Context) bool {
	s := m.of.Load()
	return s != nil && s.CanWork(ctx)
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
