package directorycmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/doctorcmd"
	"motcua/cmd/internal/commands/nodecmd"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/doctor"
	"motcua/cmd/internal/doctor/findings"
	"motcua/cmd/internal/system"
	"motcua/cmd/internal/version"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/node/account/oidc"
	"motcua/replication/job"
	"motcua/replication/storage/keyfile"
)

func Commands() []*cli.Command {
	return []*cli.Command{
		directoryInitCommand(), directoryFoundCommand(), directoryServeCommand(), directoryJoinCommand(),
		directoryLeaveCommand(), directoryFinishUpgradeCommand(),
		directoryTransferCommand(), directoryRotateCommand(), directoryStatusCommand(), doctorcmd.DirectoryCommand(),
		directoryBackupCommand(), directoryRestoreCommand(),
		directoryRecoverCommand(), nodecmd.DirectoryEditionCommand(),
	}
}

func directoryInitCommand() *cli.Command {
	c := cli.New("directory init", "", "make the identity of a directory server, and its card",
		"motcua directory init --data /var/lib/motcua/directory --name dir-1 --addr dir-1.example.vn:8600")
	dir := c.DataFlag("`folder` for the server's data (made if missing)")
	name := c.Flags.String("name", "", "`name` of the server: a-z, 0-9, -, as in dir-1")
	addr := c.Flags.String("addr", "", "`host:port` (UDP) at which other machines reach it")
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		if *name == "" || *addr == "" {
			return cli.Usagef("directory init: give --name and --addr")
		}
		path, err := initServer(*dir, *name, *addr)
		if err == nil {
			fmt.Fprintf(std.Out, "wrote %s: bring it to where the province is founded (it holds only public keys)\n", path)
		}
		return err
	}
	return c
}

func initServer(dir, name, addr string) (string, error) {
	id, err := machinekey.Generate()
	if err != nil {
		return "", err
	}
	card, err := server.WriteCard(directory.Member{Name: name, Identity: id.Public(), Addr: addr})
	if err != nil {
		return "", fmt.Errorf("directory init: %w", err)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", fmt.Errorf("directory init: %w", err)
	}
	if err := keyfile.Save(id, serving.IdentityPath(dir)); errors.Is(err, fs.ErrExist) {
		return "", fmt.Errorf("directory init: %s has an identity already; use it, or choose an empty folder", dir)
	} else if err != nil {
		return "", err
	}
	path := filepath.Join(dir, name+".card")
	return path, os.WriteFile(path, card, 0o600)
}

func readCard(path string) (m directory.Member, err error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return m, fmt.Errorf("read card: %w", err)
	}
	if m, err = server.ReadCard(text); err != nil {
		return m, fmt.Errorf("read card %s: %w", path, err)
	}
	return m, nil
}

func directoryServeCommand() *cli.Command {
	c := cli.New("directory serve", "", "run a directory server",
		"motcua directory serve --data /var/lib/motcua/directory --listen :8600 --genesis genesis")
	dir := c.DataFlag("`folder` with the server's data")
	listen := c.Flags.String("listen", "127.0.0.1:8600",
		"`host:port` for other machines: UDP, and TCP where that does not pass")
	genesis := c.Flags.String("genesis", "",
		"genesis `file`, or the welcome of a server that joins; needed the first time only")
	addr := serving.EnvFlag(c, "addr", "MOTCUA_ADDR",
		"`host:port` at which other machines reach it, where that has changed")
	rate := c.Flags.Int("office-rate", 50, "how many requests a second an office may make of this server, a `number`")
	key := c.Flags.String("key-file", "", dataKeyHelp)
	metricsAt := c.Flags.String("metrics", "", "`host:port` at which Prometheus reads /metrics of all offices")
	healthAt := serving.EnvFlag(c, "health", "MOTCUA_DIRECTORY_HEALTH", serving.HealthHelp)
	backups := serving.EnvFlag(c, "backups", "MOTCUA_BACKUPS", "`folder` for a backup each day, of which 14 are kept")
	browsers := serving.EnvFlag(c, "https", "MOTCUA_HTTPS", "TCP `host:port` at which browsers are passed on to offices")
	syncFirst := c.Flags.Bool("sync-first", false, "as leader, sync each change before it is sent to others: slower")
	debug := c.Flags.Bool("debug", false, "log more")
	untilEOF := c.Flags.Bool("until-eof", false, "stop when standard input closes, for a parent process")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *rate < 1 || *rate > maxOfficeRate {
			return cli.Usagef("directory serve: --office-rate is %d, want 1 to %d", *rate, maxOfficeRate)
		}
		if err := checkFirstBackups(*dir, *backups); err != nil {
			return err
		}
		cfg := server.Config{Dir: *dir, Addr: *addr, OfficeRate: *rate, KeyFile: *key, SyncFirst: *syncFirst}
		watchdog := system.Watch(ctx, serving.NewLog(std, false))
		defer watchdog.Close()
		var metrics serving.MetricsServer
		if err := metrics.Listen(std, *metricsAt); err != nil {
			return err
		}
		defer metrics.Close()
		stopHealth, err := serving.ServeHealth(*healthAt, metrics.CanWork)
		if err != nil {
			return err
		}
		defer stopHealth()
		if *backups != "" {
			daily := &DailyBackup{Data: *dir, Folder: *backups}
			cfg.Jobs, cfg.Backup = []job.Job{daily.Job()}, daily.Status
		}
		for {
			cfg.Browsers, _ = serving.ListenForBrowsers(*browsers, serving.NewLog(std, false))
			s, err := Open(std, cfg, *listen, *genesis, *debug)
			if err != nil {
				return err
			}
			metrics.Of.Store(s)
			d := serving.WithDoctor(watchedDirectory{s, watchdog}, findings.At(findings.Directory, *dir),
				serving.NewLog(std, *debug))
			d.Watcher.ProvinceMail = s.Mail
			err = serving.Serve(ctx, std, *dir, d, *untilEOF, *listen, system.ReleaseIdleMemory)
			if !errors.Is(err, server.ErrRotated) {
				return err
			}
			fmt.Fprintln(std.Err, "this server's keys were replaced; it starts again with the new ones")
		}
	}
	return c
}

// watchedDirectory is ready for systemd as soon as it runs. It does not wait for a leader: the first of three servers
// has none.
type watchedDirectory struct {
	*server.Server
	watchdog *system.Watchdog
}

func (d watchedDirectory) Run(ctx context.Context) error {
	d.watchdog.Ready(ctx, d.Probe)
	return d.Server.Run(ctx)
}

const dataKeyHelp = "`file` with the key of tables and log, kept off the data disk (default: data.key in the folder)"

// maxOfficeRate is more than a server can answer.
const maxOfficeRate = 1_000_000

// Open opens a server with what the configuration says besides its folder's own.
func Open(std cli.Stdio, cfg server.Config, listen, genesis string, debug bool) (*server.Server, error) {
	dir := cfg.Dir
	id, err := keyfile.Load(serving.IdentityPath(dir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("open directory server %s: it has no identity; make it with motcua directory init", dir)
	}
	if err != nil {
		return nil, err
	}
	if genesis == "" {
		if genesis = filepath.Join(dir, server.GenesisFile); !serving.Exists(genesis) {
			genesis = filepath.Join(dir, "genesis") // put there for the first start of the service
		}
	}
	b, err := os.ReadFile(genesis)
	if err != nil {
		return nil, fmt.Errorf("open directory server: %w; name the file of motcua directory found with --genesis", err)
	}
	g, welcome, err := server.ReadWelcome(b)
	if err != nil {
		return nil, err
	}
	conn, err := serving.ListenUDP(listen)
	if err != nil {
		return nil, err
	}
	cfg.Log = serving.NewLog(std, debug)
	cfg.Conn, cfg.TCP = conn, serving.ListenBeside(conn, cfg.Log)
	cfg.Genesis, cfg.Identity, cfg.Welcome, cfg.Version = g, id, welcome, version.Line()
	cfg.Tokens = oidc.CheckToken
	return server.New(cfg)
}

func directoryStatusCommand() *cli.Command {
	return serving.ShowCommand("directory status", "/status", "ask a running directory server how it is",
		"motcua directory status --data /var/lib/motcua/directory --json", PrintStatus)
}

func PrintStatus(w io.Writer, s server.Status) {
	t := cli.Columns(w)
	fmt.Fprintf(t,
		"province\t%s (%s)\nfingerprint\t%s\nleader\t%s\nservers\t%s\nedition\t%s\nconnection\t%s\nrunning since\t%s\n",
		s.Province, s.Prefix, s.Fingerprint, cmp.Or(s.Leader, "none just now"), doctorcmd.Warning(doctor.Servers(s)),
		doctorcmd.Warning(doctor.Edition(s)), cli.UpOrDown(true, s.Line), cli.ShortTime(s.Started))
	fmt.Fprintf(t, "calendar\t%s\nupgrade level\t%d\n", provincecmd.ReachWords(s.Calendar), s.Level)
	fmt.Fprintf(t, "backup\t%s\n", doctorcmd.Warning(doctor.DirectoryBackup(s.Backup, time.Now())))
	fmt.Fprintf(t, "jobs\t%s\n", serving.JobsWords(s.Jobs))
	t.Flush()
	printServers(w, s)
	fmt.Fprintln(w)
	for _, n := range s.Nodes {
		state := connected(n.Connected) + saysOfItself(n)
		if n.Revoked != nil {
			state = "revoked: " + n.Reason
		} else if n.Retired != nil {
			continue // the office's node has newer keys, and a line of its own
		}
		fmt.Fprintf(t, "node %s\t%s\t%s\n", n.Office, n.Addr, state)
	}
	t.Flush()
	serving.PrintJobs(w, s.Jobs, time.Now())
}

// saysOfItself is what a node in reach lets the province know, and what its log does.
func saysOfItself(n server.NodeStatus) string {
	words := ""
	if n.Edition > 0 {
		words += fmt.Sprintf(", edition %d", n.Edition)
	}
	if n.Oldest > 0 {
		words += fmt.Sprintf(", a transfer has waited for %s", time.Duration(n.Oldest)*time.Second)
	}
	if n.LogAnew != nil {
		words += fmt.Sprintf(", its log does not go on from where it was since %s: restored, or REWRITTEN",
			cli.ShortTime(*n.LogAnew))
	}
	return words
}

// printServers shows each of the directory's servers on a line.
func printServers(w io.Writer, s server.Status) {
	t := cli.Columns(w)
	fmt.Fprintln(t, "\nserver\taddress\tstate\trole\tbehind\theard\tversion\tlevel")
	for _, m := range s.Servers {
		role, heard := m.Role, "never"
		if m.Name == s.Name {
			heard = "this server"
		} else if m.Heard != nil {
			heard = time.Since(*m.Heard).Round(100*time.Millisecond).String() + " ago"
		}
		if !m.Alive && m.Name != s.Name {
			role += ", DOWN"
		}
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%d\t%s\t%s\t%d\n", m.Name, m.Addr, m.State, role, m.Lag, heard,
			cli.Dash(m.Version), m.Level)
	}
	t.Flush()
}

func connected(yes bool) string {
	if yes {
		return "connected"
	}
	return "not connected"
}
