package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
	"time"

	"motcua/cmd/doctor"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/nodepages"
	"motcua/cmd/internal/paymentcmd"
	"motcua/cmd/internal/provincecmd"
	"motcua/cmd/internal/recordscmd"
	"motcua/cmd/rest"
	"motcua/cmd/service"
	"motcua/directory"
	"motcua/node/guardian"
	"motcua/node/server"
	"motcua/node/web"
	"motcua/replication/link"
)

func nodeCommands() []*cli.Command {
	return []*cli.Command{
		nodeEnrolCommand(), nodeServeCommand(), nodeStatusCommand(), nodeDoctorCommand(), nodeRetryCommand(),
		nodeLimitsCommand(), nodeNoticesCommand(), nodeNoticesTryCommand(), nodeNoticesTemplatesCommand(),
		nodeEditionCommand(), nodeEditionInstallCommand(), nodeRestoreCommand(), nodeHandOverCommand(),
		nodeProgramKeyCommand(), nodeBridgeCommand(), paymentcmd.Payment(nodeClient), paymentcmd.Bank(nodeClient),
		nodeReceiptsCommand(), nodeSigningCommand(), nodeSigningUsesCommand(),
		nodeCheckCommand(), nodeSettleCommand(), nodeExportCommand(), nodeIdentityCommand(), nodeConnectionsCommand(),
		recordscmd.Archive(nodeClient), recordscmd.ForgetBackup(nodeClient),
	}
}

func nodeServeCommand() *cli.Command {
	c := cli.New("node serve", "", "run the node of this office, by hand or under "+notifies,
		"motcua node serve --data /var/lib/motcua/node --listen :8600 --http 127.0.0.1:8080")
	dir := c.Flags.String("data", "", "`folder` with the node's data")
	listen := c.Flags.String("listen", "127.0.0.1:8600",
		"`host:port` for other machines: UDP, and TCP where that does not pass")
	pages := c.Flags.String("http", "127.0.0.1:8080", "TCP `host:port` for people's browsers; it may be that of --listen")
	addr := c.Flags.String("addr", "",
		"new `host:port` (UDP) at which other machines reach this node (default: as before)")
	portal := c.Flags.String("portal", "", "new `URL` that people type (default: as before)")
	proxied := c.Flags.Bool("behind-proxy", false,
		"a reverse proxy on this machine says where requests come from (X-Forwarded-For, -Proto)")
	secure := addHTTPSFlags(c)
	scans := c.Flags.String("scans", "",
		"`folder` into which the scanner writes; scans that were saved are deleted from it")
	phones := c.Flags.String("phones", "",
		"TCP `host:port` on the office's network for phones that scan documents (plain HTTP)")
	debug := c.Flags.Bool("debug", false, "log more")
	untilEOF := c.Flags.Bool("until-eof", false, "stop when standard input closes, for a parent process")
	serveAs := func(ctx context.Context, std cli.Stdio, program string, watchdog *service.Watchdog) error {
		if server.StandsBy(*dir) {
			err := standBy(ctx, std, *dir, *pages, secure, *proxied, *untilEOF, watchdog)
			if err != nil || server.StandsBy(*dir) {
				return err
			}
		}
		cfg := server.Config{Dir: *dir, Addr: *addr, Portal: *portal, Pages: nodepages.Of(*proxied)}
		https, closePorts, err := secure.open(newLog(std, false))
		if err != nil {
			return err
		}
		defer closePorts()
		cfg.HTTPS, cfg.Store.Ballast, cfg.Program, cfg.Release = https, true, program, releaseVersion()
		cfg.Scans, cfg.PhonePages = *scans, web.PhonesOnly
		if *phones != "" {
			if cfg.Phones, err = listenTCP(*phones); err != nil {
				return fmt.Errorf("--phones: %w", err)
			}
			defer cfg.Phones.Close()
		}
		n, err := openNode(std, cfg, *listen, *pages, *debug)
		if err != nil {
			return err
		}
		return serve(ctx, std, *dir, n, *untilEOF, "http://"+*pages, func(ctx context.Context) {
			watchdog.Ready(ctx, n.Probe)
			rest.Doze(ctx)
		})
	}
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if err := cli.RequireData(c.Name, *dir); err != nil {
			return err
		}
		return launch(ctx, std, c, *dir, func(program string, watchdog *service.Watchdog) error {
			return serveAs(ctx, std, program, watchdog)
		})
	}
	return c
}

// openNode opens the sockets and the node; cfg says the rest.
func openNode(std cli.Stdio, cfg server.Config, listen, pages string, debug bool) (*server.Server, error) {
	err := server.Enrolled(cfg.Dir) // before it takes a port
	if err != nil {
		return nil, err
	}
	if cfg.Conn, err = listenUDP(listen); err != nil {
		return nil, err
	}
	if cfg.HTTP, err = listenTCP(pages); err != nil {
		return nil, errors.Join(err, cfg.Conn.Close())
	}
	cfg.Version, cfg.Log = version(), newLog(std, debug)
	if cfg.HTTP.Addr().String() == cfg.Conn.LocalAddr().String() {
		cfg.TCP, cfg.HTTP = link.Split(cfg.HTTP)
	} else {
		cfg.TCP = listenBeside(cfg.Conn, cfg.Log)
	}
	n, err := server.Open(cfg)
	if err != nil {
		return nil, errors.Join(err, cfg.HTTP.Close())
	}
	return n, nil
}

func nodeStatusCommand() *cli.Command {
	return showCommand("node status", "/status", "ask the running node how it is",
		"motcua node status --data /var/lib/motcua/node", printNodeStatus)
}

// backupWords say how far the guardian has the node's backup.
func backupWords(b guardian.Status) string {
	switch {
	case b.Key == 0:
		return "none: the province has no key for backups yet (motcua recovery init)"
	case b.Until.IsZero():
		return "not begun: " + cli.Dash(b.Problem)
	}
	until := b.Until
	if b.Files.After(until) { // nothing was written in between
		until = b.Files
	}
	words := fmt.Sprintf("at %s, up to %s", b.Guardian, shortTime(until))
	if b.MovingTo != "" {
		words += "; moving to " + string(b.MovingTo)
	}
	if b.FullIn != nil {
		words += fmt.Sprintf("; full in %d days", *b.FullIn)
	}
	if b.Problem != "" {
		words += "; the last attempt failed: " + b.Problem
	}
	return words
}

func printNodeStatus(w io.Writer, s server.Status) {
	t := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	if s.Standby != nil && s.Standby.Here {
		f := doctor.Standby(s.Standby, time.Now())[0]
		fmt.Fprintf(t, "office\t%s\nprogram\t%s\n%s\t%s\n", s.Office, s.Version, f.Check, warning(f))
		t.Flush()
		return
	}
	fmt.Fprintf(t, "office\t%s\nportal\t%s\nfingerprint\t%s\nconnection\t%s\nedition\t%d\ntransfers waiting\t%d\n"+
		"connected to\t%s\nrunning since\t%s\nprogram\t%s\n",
		s.Office, s.Portal, s.Fingerprint, upOrDown(true, s.Line), s.Edition, s.Waiting,
		cli.Dash(strings.Join(s.Connected, " ")),
		time.Unix(s.Started, 0).In(directory.Zone).Format("02/01/2006 15:04"), s.Version)
	if s.Keys.Revoked {
		fmt.Fprintf(t, "key\t%s is REVOKED: nothing that this machine sends is accepted; "+
			"ask the province, and enrol a machine for the office anew\n", s.Keys.Key)
	}
	fmt.Fprintf(t, "calendar\t%s\n", provincecmd.ReachWords(s.Calendar))
	fmt.Fprintf(t, "backup\t%s\n", backupWords(s.Backup))
	for _, f := range append(doctor.Upkeep(s, time.Now()), doctor.Data(s.Data, time.Now())...) {
		fmt.Fprintf(t, "%s\t%s\n", f.Check, warning(f))
	}
	if words := roomWords[s.Data.Room]; words != "" {
		fmt.Fprintf(t, "disk\tWARNING: %s; free some space\n", words)
	}
	for _, v := range s.Notices {
		fmt.Fprintf(t, "applicants by %s\t%s\n", v.Channel, noticeWords(v))
	}
	if s.Forks > 0 {
		fmt.Fprintf(t, "evidence\tthe directory has signed editions that contradict each other: "+
			"bring the %d files in the folder forks to the province\n", s.Forks)
	}
	fmt.Fprintf(t, "jobs\t%s\n", jobsWords(s.Jobs))
	t.Flush()
	fmt.Fprintln(w, limitWords(s.Limits))
	printUnsent(w, s)
	printJobs(w, s.Jobs, time.Now())
}
