package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"sync"
	"time"

	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/directory/provision"
	"motcua/node/server"
	"motcua/node/server/update"
	"motcua/replication/job"
	"motcua/replication/storage/disk"
)

// MaxOffices is how many offices a server runs at most, and so how many ports it may use.
const MaxOffices = 400

const runFolder = "run"

// Config is how a host is run. All fields but Redirect and Proxies are required.
type Config struct {
	Dir     string
	Program string // that runs each office
	Version string
	// Listen is the host:port of the first office, for other machines. The others take the ports above it.
	Listen string
	// HTTPS and Redirect are the ports 443 and 80. Run closes them.
	HTTPS, Redirect net.Listener
	// Proxies are the reverse proxies that every office believes, as [ParseProxies] reads them.
	Proxies string
	// Patience is for how long an office may leave a request of the host unanswered.
	Patience time.Duration
	Log      *slog.Logger
	Journal  io.Writer // gets what the offices log, a line at a time and from many goroutines
}

// hostSettings are host.json. The offices read name, former, aliases and certificate.
type hostSettings struct {
	Name    string                 `json:"name,omitempty"` // at which other machines reach this server
	Stopped []directory.OfficeCode `json:"stopped,omitempty"`

	Former      []string `json:"former,omitempty"`      // its earlier names
	Owned       string   `json:"owned,omitempty"`       // the name, once the machine was seen to have it
	Certificate string   `json:"certificate,omitempty"` // the digest of [CertificateFile], if that is in use

	Portals map[directory.OfficeCode]string   `json:"portals,omitempty"` // that offices take at their next start
	Aliases map[directory.OfficeCode][]string `json:"aliases,omitempty"` // that redirect to their portals
}

// Host is a server of many offices.
type Host struct {
	cfg       Config
	ip        string // of Listen
	firstPort int
	lock      io.Closer
	started   time.Time
	ready     chan struct{}
	starts    chan struct{} // holds a token for each office that is starting
	work      sync.WaitGroup

	mu       sync.Mutex // guards what follows, and the offices' fields
	settings hostSettings
	offices  map[directory.OfficeCode]*office
	reserved map[directory.OfficeCode]server.Place // for offices that are being enrolled
}

// Open takes the folder, which it makes if need be.
func Open(cfg Config) (*Host, error) {
	ip, port := splitAddr(cfg.Listen)
	if port < 1 || port > 1<<16-MaxOffices {
		return nil, fmt.Errorf("open host: %q: want HOST:PORT or :PORT, with %d ports above it", cfg.Listen, MaxOffices)
	}
	if _, err := os.Stat(filepath.Join(cfg.Dir, "identity.pem")); err == nil {
		return nil, fmt.Errorf("open host: %s is the folder of one office or server; name a folder of its own", cfg.Dir)
	}
	for _, name := range []string{runFolder, update.SharedFolder} {
		if err := os.MkdirAll(filepath.Join(cfg.Dir, name), 0o700); err != nil {
			return nil, fmt.Errorf("open host: %w", err)
		}
	}
	lock, err := disk.Lock(cfg.Dir)
	if err != nil {
		return nil, fmt.Errorf("open host: %w", err)
	}
	h := &Host{
		cfg: cfg, ip: ip, firstPort: port, lock: lock, started: time.Now(), ready: make(chan struct{}),
		starts:  make(chan struct{}, runtime.NumCPU()),
		offices: map[directory.OfficeCode]*office{}, reserved: map[directory.OfficeCode]server.Place{},
	}
	if err := h.settingsFile().Load(&h.settings); err != nil {
		return nil, errors.Join(fmt.Errorf("open host: %w", err), lock.Close())
	}
	return h, nil
}

func (h *Host) settingsFile() datadir.JSONFile {
	return datadir.JSONFile{
		Path: filepath.Join(h.cfg.Dir, "host.json"), Remedy: "remove it; offices that were stopped then run again",
	}
}

// save puts settings in force once they are on the disk. The caller holds the lock.
func (h *Host) save(s hostSettings) error {
	if err := h.settingsFile().Save(s); err != nil {
		return err
	}
	h.settings = s
	return nil
}

func (h *Host) folderOf(code directory.OfficeCode) string {
	return filepath.Join(h.cfg.Dir, string(code))
}

// Ready is closed when the host knows its offices. It does not wait for them: one may take long to start.
func (h *Host) Ready() <-chan struct{} { return h.ready }

// Probe returns once the host can find an office for a browser. It does not depend on any office.
func (h *Host) Probe(context.Context) error {
	h.socketsFor("")
	return nil
}

// CanWork tells whether any office runs. One that fails must not take the others out of a load balancer.
func (h *Host) CanWork(context.Context) bool {
	return slices.ContainsFunc(h.status().Offices, func(o Office) bool { return o.State == Running })
}

// Run serves until ctx ends, and then stops all offices. Call it once.
func (h *Host) Run(ctx context.Context) error {
	defer h.lock.Close()
	defer h.work.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	h.work.Go(func() { provision.Accept(ctx, h.cfg.HTTPS, h.handOverTLS) })
	if h.cfg.Redirect != nil {
		h.work.Go(func() { provision.Accept(ctx, h.cfg.Redirect, h.handOverPlain) })
	}
	if err := h.scan(ctx); err != nil {
		return err
	}
	close(h.ready)
	job.Run(ctx, h.cfg.Log,
		job.Every("host/folders", time.Second, func(context.Context) error { return h.scan(ctx) }),
		job.Every("host/address", 5*time.Second, h.watchAddress),
		job.Every("host/programs", time.Hour, func(context.Context) error { return update.TidyShared(h.cfg.Dir) }))
	return nil
}

// scan brings the list of offices in line with the folders, and wakes those whose folder has changed.
func (h *Host) scan(ctx context.Context) error {
	h.mu.Lock()
	defer h.mu.Unlock()
	entries, err := os.ReadDir(h.cfg.Dir)
	if err != nil {
		return fmt.Errorf("list the offices: %w", err)
	}
	gone := maps.Clone(h.offices)
	for _, e := range entries {
		code := directory.OfficeCode(e.Name())
		if code.Validate() != nil || e.Type().IsRegular() {
			continue
		}
		delete(gone, code)
		if h.offices[code] == nil {
			h.note(code)
		}
	}
	for code, o := range h.offices {
		_, enrolling := h.reserved[code]
		switch {
		case o.interrupt != nil, enrolling:
		case gone[code] != nil:
			delete(h.offices, code)
			if o.forget != nil {
				o.forget()
			}
		case o.forget != nil && o.stamp != stampOf(o.dir):
			o.wake.Send()
		case o.forget == nil && len(h.reserved) == 0: // each enrolment makes an edition that running offices must read
			h.lookAfter(ctx, o)
		}
	}
	return nil
}

// note lists a folder with its port and its name, so that no other office is given these. The caller holds the lock.
func (h *Host) note(code directory.OfficeCode) {
	o := h.offices[code]
	if o == nil {
		o = &office{host: h, code: code, dir: h.folderOf(code), state: Starting, since: time.Now()}
		h.offices[code] = o
	}
	o.place, _ = server.PlaceOf(o.dir) // its start tells what is wrong
	o.place.Portal = cmp.Or(h.settings.Portals[code], o.place.Portal)
}

// lookAfter begins the job that keeps an office running. The caller holds the lock.
func (h *Host) lookAfter(ctx context.Context, o *office) {
	ctx, o.forget = context.WithCancel(ctx)
	o.stamp = stampOf(o.dir)
	h.work.Go(func() {
		job.Run(ctx, h.cfg.Log, job.Job{Name: "office/" + string(o.code), Step: o.step, Wake: o.wake.Sent})
	})
}

// places are where the other offices are reached, and those being enrolled. The caller holds the lock.
func (h *Host) places(but directory.OfficeCode) []server.Place {
	all := slices.Collect(maps.Values(h.reserved))
	for _, o := range h.offices {
		all = append(all, o.place)
	}
	return slices.DeleteFunc(all, func(p server.Place) bool { return p.Office == but || p.Office == "" })
}

// addrFor returns where an office is reached on this server. It keeps the address that it had, unless that is of
// another machine or of another office. The caller holds the lock.
func (h *Host) addrFor(code directory.OfficeCode, had string) (string, error) {
	taken := map[int]bool{}
	for _, p := range h.places(code) {
		name, port := splitAddr(p.Addr)
		taken[port] = taken[port] || h.isMe(name)
	}
	name, port := splitAddr(had)
	if h.isMe(name) && port >= h.firstPort && port < h.firstPort+MaxOffices && !taken[port] {
		return joinAddr(cmp.Or(h.settings.Name, name), port), nil
	}
	if h.settings.Name != "" {
		name = h.settings.Name
	}
	for port := h.firstPort; port < h.firstPort+MaxOffices; port++ {
		if !taken[port] && isFree(joinAddr(h.ip, port)) {
			return joinAddr(name, port), nil
		}
	}
	return "", fmt.Errorf("all %d ports from %d on are taken; put the office on another server", MaxOffices, h.firstPort)
}

// isMe tells whether this server has or had a name. A server that has enrolled no office takes any.
func (h *Host) isMe(name string) bool {
	return h.settings.Name == "" || name == h.settings.Name || slices.Contains(h.settings.Former, name)
}

func isFree(addr string) bool {
	c, err := net.ListenPacket("udp", addr)
	return err == nil && c.Close() == nil
}

// splitAddr returns the port 0 for what is no host:port.
func splitAddr(addr string) (name string, port int) {
	name, digits, _ := net.SplitHostPort(addr)
	port, _ = strconv.Atoi(digits)
	return name, port
}

func joinAddr(name string, port int) string { return net.JoinHostPort(name, strconv.Itoa(port)) }

// stampOf changes when a file at the top of a folder comes, goes or is written.
func stampOf(dir string) (stamp string) {
	entries, _ := os.ReadDir(dir) // the office's start tells why it cannot be read
	for _, e := range entries {
		if info, err := e.Info(); err == nil && info.Mode().IsRegular() {
			stamp += fmt.Sprintln(e.Name(), info.ModTime().UnixNano())
		}
	}
	return stamp
}
