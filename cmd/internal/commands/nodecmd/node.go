package nodecmd

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/doctorcmd"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/doctor/findings"
	"motcua/cmd/internal/system"
	"motcua/cmd/internal/version"
	"motcua/node/server"
	"motcua/node/server/handler"
	"motcua/node/web/pages/scan"
	"motcua/replication/transport"
)

func Commands() []*cli.Command {
	return []*cli.Command{
		nodeEnrolCommand(), nodeServeCommand(), nodeStatusCommand(), doctorcmd.NodeCommand(), nodeRetryCommand(),
		nodeLimitsCommand(), nodeNoticesCommand(), nodeNoticesTryCommand(), TemplatesCommand(nodeClient),
		nodeEditionCommand(), nodeEditionInstallCommand(), nodeRestoreCommand(), nodeHandOverCommand(),
		nodeInventoryCommand(), nodeAuditCommand(),
		nodeProgramKeyCommand(), nodeBridgeCommand(), PaymentCommand(NodeServer), BankCommand(NodeServer),
		nodeReceiptsCommand(), nodeSigningCommand(), nodeSigningUsesCommand(),
		nodeCheckCommand(), nodeSettleCommand(), nodeExportCommand(), nodeIdentityCommand(), nodeConnectionsCommand(),
		Archive(NodeServer), ForgetBackup(NodeServer),
	}
}

// An installed earlier program reads the help of this command: its flags, and the word "systemd".
func nodeServeCommand() *cli.Command {
	c := cli.New("node serve", "", "run the node of this office, by hand or under systemd",
		"motcua node serve --data /var/lib/motcua/node --listen :8600 --http 127.0.0.1:8080")
	dir := c.DataFlag("`folder` with the node's data")
	listen := c.Flags.String("listen", "127.0.0.1:8600",
		"`host:port` for other machines: UDP, and TCP where that does not pass")
	pages := c.Flags.String("http", "127.0.0.1:8080", "TCP `host:port` for people's browsers; it may be that of --listen")
	addr := c.Flags.String("addr", "",
		"new `host:port` (UDP) at which other machines reach this node (default: as before)")
	portal := c.Flags.String("portal", "", "new `URL` that people type (default: as before)")
	trusted := addProxyFlags(c)
	secure := addHTTPSFlags(c)
	scans := c.Flags.String("scans", "",
		"`folder` into which the scanner writes; scans that were saved are deleted from it")
	phones := c.Flags.String("phones", "",
		"TCP `host:port` on the office's network for phones that scan documents (plain HTTP)")
	debug := c.Flags.Bool("debug", false, "log more")
	untilEOF := c.Flags.Bool("until-eof", false, "stop when standard input closes, for a parent process")
	serveAs := func(ctx context.Context, std cli.Stdio, program string, watchdog *system.Watchdog) error {
		proxies, err := trusted()
		if err != nil {
			return err
		}

		if server.StandsBy(*dir) {
			err := standBy(ctx, std, *dir, *pages, secure, proxies, *untilEOF, watchdog)
			if err != nil || server.StandsBy(*dir) {
				return err
			}
		}
		cfg := server.Config{Dir: *dir, Addr: *addr, Portal: *portal, Pages: handler.Of(proxies)}
		https, closePorts, err := secure.open(serving.NewLog(std, false))
		if err != nil {
			return err
		}
		defer closePorts()
		if *secure.hosted != "" {
			https.Proxied = len(proxies) > 0
		}
		cfg.HTTPS, cfg.Store.Ballast, cfg.Program, cfg.Release = https, true, program, version.Running().Version()
		cfg.Scans, cfg.PhonePages = *scans, scan.PhonesOnly
		cfg.Clamd = cli.Setting("MOTCUA_CLAMD")
		if *phones != "" {
			if cfg.Phones, err = serving.ListenTCP(*phones); err != nil {
				return fmt.Errorf("--phones: %w", err)
			}
			defer cfg.Phones.Close()
		}
		n, err := openNode(std, cfg, *listen, *pages, *debug)
		if err != nil {
			return err
		}
		if *secure.hosted != "" {
			n.Office().Eraser.Turns = filepath.Dir(*secure.hosted)
		}

		var d serving.Daemon = n
		if s := findings.At(findings.Node, *dir); !*untilEOF || s.OfSetup() { // a host judges its offices itself
			d = serving.WithDoctor(n, s, serving.NewLog(std, *debug))
		}
		return serving.Serve(ctx, std, *dir, d, *untilEOF, "http://"+*pages, func(ctx context.Context) {
			watchdog.Ready(ctx, n.Probe)
			system.Doze(ctx)
		})
	}
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		return launch(ctx, std, c, *dir, func(program string, watchdog *system.Watchdog) error {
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
	if cfg.Conn, err = serving.ListenUDP(listen); err != nil {
		return nil, err
	}
	if cfg.HTTP, err = serving.ListenTCP(pages); err != nil {
		return nil, errors.Join(err, cfg.Conn.Close())
	}
	cfg.Version, cfg.Log = version.Line(), serving.NewLog(std, debug)
	if cfg.HTTP.Addr().String() == cfg.Conn.LocalAddr().String() {
		cfg.TCP, cfg.HTTP = transport.Split(cfg.HTTP)
	} else {
		cfg.TCP = serving.ListenBeside(cfg.Conn, cfg.Log)
	}
	n, err := server.Open(cfg)
	if err != nil {
		return nil, errors.Join(err, cfg.HTTP.Close())
	}
	return n, nil
}

// nodeClient is [NodeServer] for connectcmd, whose tests would link the whole office with that type.
func nodeClient(c *cli.Command) Node { return NodeServer(c) }
