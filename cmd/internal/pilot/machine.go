package pilot

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"os"
	"path/filepath"
	"reflect"
	"runtime"
	"strconv"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/host"
	"motcua/cmd/internal/system"
	"motcua/directory/datadir"
	"motcua/replication/storage/disk"
)

// The servers. Each name is also that of its folder, of its unit, and the first word of its commands.
const (
	directoryService = "directory"
	hostService      = "host"
	nodeService      = "node" // of an office with its own machine
)

const (
	setupFolder = "setup"
	machineFile = "machine.json"
	usualPort   = 8600
	// lockTime is for how long a command waits for the servers of a killed one to stop.
	lockTime = 20 * time.Second
)

// machineSettings are machine.json.
type machineSettings struct {
	Address string `json:"address"` // at which others reach this machine
	// Port is the directory's. HTTPS has the next, and the offices those above. 0 stands for the package's ports.
	Port    int    `json:"port,omitempty"`
	Backups string `json:"backups,omitempty"` // the folder for backups; "" for a bucket, or for the default
	Proxies string `json:"proxies,omitempty"`
	// PublicPort is that of portals with names, where it is not the port of HTTPS.
	PublicPort int `json:"public_port,omitempty"`
	// Announce has the directory server publish Address: that has changed, or is a router's.
	Announce bool `json:"announce,omitempty"`
	// FormerBackups are the folders that backups went to before. The directory server may still need them.
	FormerBackups []string `json:"former_backups,omitempty"`
}

// machine is the one on which the command runs.
type machine struct {
	machineSettings
	root    string
	systemd bool // it runs the servers
	std     cli.Stdio
	run     Runner

	lock     *os.File
	children map[string]*child // by server
	attached bool              // another command runs the servers
}

func packageRoot() string { return filepath.Dir(system.NodeFolder()) }

// machineFlags say where the servers run.
type machineFlags struct {
	root, address, proxies string
	port                   int
	mayMove                bool // the command deals with another address itself
}

func (f *machineFlags) add(c *cli.Command) {
	c.Flags.StringVar(&f.root, "data", "", "`folder` for all data, to run without root and systemd")
	c.Flags.StringVar(&f.address, "address", "", "fixed `address` at which others reach this machine (default: its own)")
	c.Flags.IntVar(&f.port, "port", 0, "with --data: the first `port` to use; HTTPS takes the next, in place of 443")
	c.Flags.StringVar(&f.proxies, "trusted-proxies", "", host.ProxiesHelp)
	c.Language("vi")
}

// machine reads what an earlier run has stored. It changes nothing.
func (f machineFlags) machine(ctx context.Context, std cli.Stdio, run Runner) (*machine, error) {
	root, err := filepath.Abs(cmp.Or(f.root, packageRoot()))
	if err != nil {
		return nil, err
	}
	m := &machine{root: root, std: std, run: run, systemd: root == packageRoot() && hasUnits(ctx)}
	m.children = map[string]*child{}
	switch {
	case m.systemd && os.Geteuid() != 0, root == packageRoot() && system.Prepare(ctx) != nil:
		return nil, cli.Usagef("this needs root: put sudo in front, or name a folder of your own with --data")
	case f.port != 0 && (m.systemd || f.port < 1024 || f.port > 64000):
		return nil, cli.Usagef("--port needs --data, and a number from 1024 to 64000")
	}
	if _, err := host.ParseProxies(f.proxies); err != nil {
		return nil, cli.Usagef("--trusted-proxies: %w", err)
	}
	if err := m.load(machineFile, &m.machineSettings); err != nil {
		return nil, err
	}
	founding := exists(m.file(planFile).Path) && exists(m.folder(directoryService))
	if len(m.servers()) == 0 && !founding { // nobody knows the stored address yet
		m.Address = cmp.Or(f.address, m.Address)
		m.Port = cmp.Or(f.port, m.Port)
	}
	m.Address = cmp.Or(m.Address, f.address)
	m.Proxies = retyped(m.Proxies, f.proxies)
	if m.Port == 0 && os.Geteuid() > 0 { // only root may open port 443
		m.Port = usualPort
	}
	moves := cmp.Or(f.address, m.Address) != m.Address
	if moves && !f.mayMove || cmp.Or(f.port, m.Port) != m.Port {
		return nil, cli.Usagef("this machine is set up at %s: leave --address and --port out", m.directoryAddr())
	}
	return m, nil
}

func (m *machine) folder(name string) string { return filepath.Join(m.root, name) }

func (m *machine) file(name string) datadir.JSONFile {
	return datadir.JSONFile{Path: filepath.Join(m.root, setupFolder, name)}
}

// load reads a file of the setup folder. Root acts on the paths in it, so the services' user must not have made it.
func (m *machine) load(name string, v any) error {
	dir := m.folder(setupFolder)
	if claim, err := system.OwnerOf(dir); err == nil && exists(dir) && claim.UID != max(0, os.Geteuid()) {
		return cli.Errorf("%s belongs to another user: run the command as that user", dir)
	}
	return m.file(name).Load(v)
}

// open takes the machine for this command, and stores its settings. Close must follow.
func (m *machine) open(ctx context.Context) error {
	if runtime.GOOS == "windows" {
		return cli.Errorf("this needs Linux; on Windows only an office's node runs")
	}
	if err := os.MkdirAll(m.folder(setupFolder), 0o700); err != nil {
		return err
	}

	dir := m.folder(setupFolder)
	if m.attached {
		dir = m.lockFolder(changingLock)
	}
	err := await(ctx, lockTime, func() (err error) {
		m.lock, err = disk.Lock(dir)
		return err
	})
	if errors.Is(err, disk.ErrInUse) {
		return cli.Errorf("another motcua setup or join runs in %s: stop it first", m.root)
	}
	if err != nil {
		return err
	}
	return saveChanged(m.file(machineFile), m.machineSettings)
}

// holds tells whether a file has this very value.
func holds[T any](file datadir.JSONFile, v T) bool {
	var stored T
	return file.Load(&stored) == nil && reflect.DeepEqual(stored, v)
}

// saveChanged writes only what has changed, so that a pilot starts on a full disk.
func saveChanged[T any](file datadir.JSONFile, v T) error {
	if holds(file, v) {
		return nil
	}
	return file.Save(v)
}

// motcua runs a command, and returns its standard output.
func (m *machine) motcua(ctx context.Context, args ...string) (string, error) {
	var out strings.Builder
	err := m.run(ctx, cli.Stdio{Out: &out, Err: io.Discard}, args)
	return out.String(), err
}

// atDirectory runs a command, such as "settings set", with the folder of this machine's directory server.
func (m *machine) atDirectory(ctx context.Context, command string, args ...string) error {
	line := append(strings.Fields(command), "--data", m.folder(directoryService))
	_, err := m.motcua(ctx, append(line, args...)...)
	return err
}

func (s machineSettings) directoryPort() int { return cmp.Or(s.Port, usualPort) }

func (s machineSettings) directoryAddr() string {
	return net.JoinHostPort(s.Address, strconv.Itoa(s.directoryPort()))
}

func (s machineSettings) httpsPort() int {
	if s.Port == 0 {
		return 443
	}
	return s.Port + 1
}

// firstOwnPort lies above the ports of the offices. Portals that share an IP address take the ports from there on.
func (s machineSettings) firstOwnPort() int { return s.directoryPort() + 2 + host.MaxOffices }

// listen names a port on all addresses of the machine. Loopback stays loopback.
func (s machineSettings) listen(port int) string {
	if net.ParseIP(s.Address).IsLoopback() {
		return net.JoinHostPort(s.Address, strconv.Itoa(port))
	}
	return ":" + strconv.Itoa(port)
}

// checkPorts refuses ports that another program has.
func (s machineSettings) checkPorts(ports ...int) error {
	for _, port := range ports {
		l, err := net.Listen("tcp", s.listen(port))
		if err != nil {
			return cli.Errorf("port %d is not free: stop the program that has it, or use --data with --port", port)
		}
		l.Close()
	}
	return nil
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}
