package tour

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/process"
	dirserver "motcua/directory/server"
	"motcua/node/account/oidc"
	"motcua/node/server"
	"motcua/node/server/handler"
	"motcua/node/web/pages/scan"
	"motcua/replication/storage/keyfile"
	"motcua/replication/transport"
)

// daemon is a directory server or a node.
type daemon interface {
	Run(context.Context) error
	Ready() <-chan struct{}
	Admin() http.Handler
	HurryJobs()
}

// machine runs a server in this process. It is a [demo.Machine].
type machine struct {
	name, dir string
	open      func(*slog.Logger) (daemon, error)

	switching sync.Mutex // held while it is started or ended
	mu        sync.Mutex
	last      *run // nil before the first start
}

// run is a server from its start to its end.
type run struct {
	daemon
	stop  context.CancelFunc
	ended chan struct{}
	err   error // set before ended is closed
}

// running returns nil while the machine is off.
func (m *machine) running() *run {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.last == nil {
		return nil
	}
	select {
	case <-m.last.ended:
		return nil
	default:
		return m.last
	}
}

func (m *machine) Up() bool { return m.running() != nil }

func (m *machine) Start(timeout time.Duration) error {
	r, err := m.launch()
	if err != nil {
		return fmt.Errorf("start %s: %w", m.name, err)
	}
	select {
	case <-r.Ready():
		return nil
	case <-r.ended:
		return fmt.Errorf("start %s: it has ended: %w", m.name, r.err)
	case <-time.After(timeout):
		return fmt.Errorf("start %s: %w after %v; its log is %s", m.name, process.ErrNotReady, timeout, m.logPath())
	}
}

func (m *machine) logPath() string { return filepath.Join(m.dir, "log") }

// launch opens the server and runs it with its admin socket.
func (m *machine) launch() (*run, error) {
	m.switching.Lock()
	defer m.switching.Unlock()
	if m.Up() {
		return nil, errors.New("it runs already")
	}
	file, err := os.OpenFile(m.logPath(), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return nil, err
	}
	log := slog.New(slog.NewTextHandler(file, nil))
	d, err := m.open(log)
	if err != nil {
		return nil, errors.Join(err, file.Close())
	}
	ctx, stop := context.WithCancel(context.Background())
	r := &run{daemon: d, stop: stop, ended: make(chan struct{})}
	go func() {
		defer close(r.ended)
		defer file.Close()
		if r.err = r.serve(ctx, m.dir); r.err != nil {
			log.Error("the server has ended", "err", r.err)
		}
	}()
	m.mu.Lock()
	defer m.mu.Unlock()
	m.last = r
	return r, nil
}

func (r *run) serve(ctx context.Context, dir string) error {
	tools := make(chan error, 1)
	wait, failed := adminsocket.Start(ctx, dir, r.Admin()) // before the server can be ready
	go func() {
		defer r.stop()
		if failed == nil {
			failed = wait()
		}
		tools <- failed
	}()
	err := r.Run(ctx)
	r.stop()
	return errors.Join(err, <-tools)
}

// killTime bounds how long a machine may take to let go of its folder and sockets.
const killTime = 30 * time.Second

// Kill pulls the line first, so that the peers get no goodbye.
func (m *machine) Kill() error {
	if !m.Up() {
		return fmt.Errorf("%s does not run", m.name)
	}
	tool, err := adminsocket.NewClient(m.dir)
	if err == nil {
		err = tool.Post(context.Background(), "/line", dirserver.LineRequest{}, nil)
	}
	m.Stop(killTime)
	return err
}

func (m *machine) Stop(grace time.Duration) {
	m.switching.Lock()
	defer m.switching.Unlock()
	if r := m.running(); r != nil {
		r.stop()
		select {
		case <-r.ended:
		case <-time.After(grace):
		}
	}
}

// listen opens UDP and TCP at one address.
func listen(addr string) (net.PacketConn, net.Listener, error) {
	conn, err := net.ListenPacket("udp", addr)
	if err != nil {
		return nil, nil, err
	}
	l, err := net.Listen("tcp", addr)
	if err != nil {
		return nil, nil, errors.Join(err, conn.Close())
	}
	return conn, l, nil
}

// serverMachine makes the machine of a directory server.
func (t *Tour) serverMachine(s demo.ServerPlan, dir, genesisFile string) demo.Machine {
	if len(t.servers) == 0 { // the province asks for its machines after it has checked folder and ports
		t.announce()
	}

	m := &machine{name: s.Name, dir: dir, open: func(log *slog.Logger) (daemon, error) {
		cfg := dirserver.Config{Dir: dir, Version: t.options.Version, Log: log, Now: t.Clock.Now}
		genesis, err := os.ReadFile(genesisFile)
		if err != nil {
			return nil, err
		}
		if cfg.Genesis, _, err = dirserver.ReadWelcome(genesis); err != nil {
			return nil, err
		}
		if cfg.Identity, err = keyfile.Load(filepath.Join(dir, "identity.pem")); err != nil {
			return nil, err
		}
		if cfg.Conn, cfg.TCP, err = listen(s.Addr); err != nil {
			return nil, err
		}
		cfg.Tokens = oidc.CheckToken
		return dirserver.New(cfg)
	}}
	t.servers = append(t.servers, m)
	return m
}

// officeMachine makes the machine of a node.
func (t *Tour) officeMachine(o demo.OfficePlan, dir, scanFolder string) demo.Machine {
	pages := handler.WithoutReading()
	if o.Slug == Home {
		pages = handler.Of(nil)
	}
	m := &machine{name: o.Slug, dir: dir, open: func(log *slog.Logger) (daemon, error) {
		t.begin(StartOffices)
		return t.openNode(o, server.Config{
			Dir: dir, Scans: scanFolder, Pages: pages, PhonePages: scan.PhonesOnly,
			Version: t.options.Version, Log: log, Now: t.Clock.Now, CatchUp: t.historyMade,
		})
	}}
	t.nodes[o.Slug] = m
	return m
}

// openNode opens the sockets of a node, and then the node.
func (t *Tour) openNode(o demo.OfficePlan, cfg server.Config) (daemon, error) {
	conn, both, err := listen(o.Addr)
	if err != nil {
		return nil, err
	}
	if t.options.Phones != "" {
		if cfg.Phones, err = net.Listen("tcp", net.JoinHostPort(t.options.Phones, "0")); err != nil {
			return nil, errors.Join(fmt.Errorf("--phones: %w", err), conn.Close(), both.Close())
		}
	}
	cfg.Conn = conn
	cfg.TCP, cfg.HTTP = transport.Split(both)
	n, err := server.Open(cfg)
	if err != nil {
		if cfg.Phones != nil {
			cfg.Phones.Close()
		}
		return nil, errors.Join(err, cfg.HTTP.Close())
	}
	return n, nil
}
