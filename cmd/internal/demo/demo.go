package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"log/slog"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/demo/process"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/datadir"
	"motcua/replication/storage/disk"
)

// DefaultPort is where the ports of a demo begin: directory servers from it, offices from ten above it.
const DefaultPort = 8600

// Bounds on how long a server may take. All servers of a demo start at once, perhaps on a busy machine.
const (
	startTimeout = 3 * time.Minute
	againTimeout = 5 * time.Second
	stopGrace    = 10 * time.Second
)

// planFile in a demo's folder marks a province that was founded to the end.
const planFile = "demo.json"

// Options of a demo.
type Options struct {
	// Dir keeps the province's data; empty: a temporary folder that Close removes.
	Dir string
	// Port is where the ports begin; a resumed demo keeps the ports it was founded with.
	Port int
	// Exe is the program the servers run: this one, as a rule.
	Exe string
	// Phones is the IP address at which the offices take pictures from phones; empty: nothing listens beyond loopback.
	Phones string
	// State is that of a province that is founded; a resumed demo keeps its own.
	State khanhhoa.State
	// Stage is nil for the plain demo.
	Stage *Stage
}

// Demo is a running province.
type Demo struct {
	Plan Plan
	// Accounts are those made at the founding, with their passwords; empty when the demo resumes.
	Accounts []Login
	Nation   *Nation
	Address  string // of the province: it leads to an office that runs

	dir       string
	stage     *Stage // nil in the plain demo
	temporary bool
	founding  bool // the folder was empty when this demo began
	procs     map[string]*serverProcess
	letterbox []net.Listener // of the tax office and of the one address
	signers   []net.Listener // of the signing programs
	released  func()
}

// serverProcess is a server of the demo.
type serverProcess struct {
	Machine
	Name, Dir string
	cut       bool // its line is pulled, and stays so when it is started again
}

// Start founds or resumes a province and returns when every office answers. On an error nothing keeps running.
func Start(ctx context.Context, o Options) (*Demo, error) {
	d := &Demo{dir: o.Dir, stage: o.Stage, procs: map[string]*serverProcess{}}
	unmark, err := d.prepare(o)
	if err != nil {
		d.Close()
		return nil, err
	}
	defer unmark()

	if err := d.start(ctx); err != nil {
		d.Close()
		if d.founding {
			d.empty()
		}
		if ctx.Err() != nil {
			err = errors.New("the demo was interrupted before it was ready")
		}
		return nil, err
	}
	return d, nil
}

// prepare checks the folder and the ports, and marks the demo as starting. It starts no server.
func (d *Demo) prepare(o Options) (unmark func(), err error) {
	fresh, err := d.openFolder(o)
	if err != nil {
		return nil, err
	}
	if err := d.portsFree(); err != nil {
		return nil, err
	}
	if err := d.pathsFit(); err != nil {
		return nil, err
	}

	d.addProcesses(o)
	d.founding = fresh
	if fresh {
		d.empty()
	}
	return d.markStarting()
}

func (d *Demo) start(ctx context.Context) error {
	if err := d.makeScanFolders(); err != nil {
		return err
	}
	f := founder{demo: d}
	if d.founding {
		if err := f.directory(); err != nil {
			return err
		}
	}
	if err := d.startAll(d.serverNames()); err != nil {
		return err
	}
	if d.founding {
		if err := f.province(ctx, withFewProcedures(f.tables())); err != nil {
			return err
		}
	}

	if err := d.openSigners(f.made); err != nil {
		return err
	}
	if err := cmp.Or(d.openNation(), d.openLetterbox()); err != nil {
		return err
	}
	if err := d.nameIdentity(ctx); err != nil {
		return err
	}
	if d.founding {
		if err := f.catalogue(ctx); err != nil {
			return err
		}
	}

	if err := d.startAll(d.officeNames()); err != nil {
		return err
	}
	if d.founding {
		if err := f.awaitCatalogue(ctx); err != nil {
			return err
		}
	}
	if err := d.openTaxOffice(ctx); err != nil {
		return err
	}

	if d.founding && d.stage != nil {
		if err := d.stage.Founded(ctx, d); err != nil {
			return err
		}
	}
	if err := cmp.Or(d.joinNation(ctx), d.openEntrance(ctx)); err != nil || !d.founding {
		return err
	}

	d.Accounts = f.logins
	return d.jsonFile(planFile).Save(d.Plan) // last: a folder with a plan is a whole province
}

// openFolder makes or finds the data folder and the plan in it.
func (d *Demo) openFolder(o Options) (fresh bool, err error) {
	if d.dir == "" {
		d.temporary = true
		if d.dir, err = os.MkdirTemp(disk.ShortTempDir(), "motcua-demo-"); err != nil {
			return false, fmt.Errorf("demo folder: %w", err)
		}
	}
	if d.dir, err = filepath.Abs(d.dir); err != nil {
		return false, fmt.Errorf("demo folder: %w", err)
	}
	if err := os.MkdirAll(d.dir, 0o700); err != nil {
		return false, fmt.Errorf("demo folder: %w", err)
	}
	if _, err := Ask(d.dir); err == nil || errors.Is(err, errStarting) {
		return false, fmt.Errorf(
			"demo folder %s: a demo is running in it; stop that one first, or choose another --data", d.dir)
	}
	err = d.jsonFile(planFile).Load(&d.Plan)
	if errors.Is(err, fs.ErrNotExist) {
		d.Plan, err = NewPlan(o.State, o.Port, directory.DateOf(d.now()))
		if d.stage != nil && err == nil {
			d.Plan.keepOffices(d.stage.Offices, o.Port)
		}
		return true, errors.Join(err, mustBeUnused(d.dir))
	}
	if err != nil {
		return false, fmt.Errorf("demo folder: %w", err)
	}
	if d.Plan.Version != planVersion {
		return false, fmt.Errorf("demo folder %s: %s is of format %d, this program reads format %d; "+
			"use the program that made it, or another --data",
			d.dir, planFile, d.Plan.Version, planVersion)
	}
	if founded := cmp.Or(d.Plan.State, khanhhoa.ThreeTiers); o.State != "" && o.State != founded {
		return false, fmt.Errorf("demo folder %s: this province was founded with the State of %s; "+
			"leave --state out, or choose another --data", d.dir, founded)
	}
	if o.Port != 0 && o.Port != DefaultPort && d.Plan.Servers[0].Addr != address(o.Port) {
		return false, fmt.Errorf("demo folder %s: this province was founded on the ports from %s on, "+
			"which its directory knows; leave --port out, or choose another --data",
			d.dir, d.Plan.Servers[0].Addr)
	}
	return false, nil
}

// pathsFit fails where the sockets in the servers' folders would have too long a path.
func (d *Demo) pathsFit() error {
	for _, name := range append(d.serverNames(), d.officeNames()...) {
		if _, err := adminsocket.NewClient(d.folder(name)); err != nil {
			return err
		}
	}
	return nil
}

// portsFree fails with every address of the plan that is taken, before anything is started.
func (d *Demo) portsFree() error {
	var taken []string
	for _, s := range d.Plan.Servers {
		taken = appendTaken(taken, s.Addr)
	}
	for _, o := range d.Plan.Offices {
		taken = appendTaken(taken, o.Addr)
	}
	if len(taken) == 0 {
		return nil
	}
	return fmt.Errorf("start the demo: addresses in use: %s; is another demo running (motcua demo status)? Stop it, "+
		"or, for a new province, choose other ports with --port",
		strings.Join(taken, ", "))
}

func appendTaken(taken []string, addr string) []string {
	u, err := net.ListenPacket("udp", addr)
	if err != nil {
		return append(taken, addr)
	}
	u.Close()
	t, err := net.Listen("tcp", addr)
	if err != nil {
		return append(taken, addr)
	}
	t.Close()
	return taken
}

func (d *Demo) addProcesses(o Options) {
	for _, s := range d.Plan.Servers {
		d.procs[s.Name] = &serverProcess{Machine: d.serverMachine(o, s), Name: s.Name, Dir: d.folder(s.Name)}
	}
	for _, office := range d.Plan.Offices {
		name := string(office.Code)
		d.procs[name] = &serverProcess{Machine: d.officeMachine(o, office), Name: name, Dir: d.folder(name)}
	}
}

func (d *Demo) serverMachine(o Options, s ServerPlan) Machine {
	dir := d.folder(s.Name)
	if d.stage != nil {
		return d.stage.Server(s, dir, d.genesisPath())
	}
	return &process.Process{Name: s.Name, Exe: o.Exe, Dir: dir, Args: []string{
		"directory", "serve", "--until-eof", "--data", dir, "--listen", s.Addr, "--genesis", d.genesisPath(),
	}}
}

func (d *Demo) officeMachine(o Options, office OfficePlan) Machine {
	dir, scans := d.folder(string(office.Code)), d.scanFolder(office)
	if d.stage != nil {
		return d.stage.Office(office, dir, scans)
	}
	args := []string{
		"node", "serve", "--until-eof", "--data", dir, "--listen", office.Addr, "--http", office.Addr, "--scans", scans,
	}
	if o.Phones != "" {
		args = append(args, "--phones", net.JoinHostPort(o.Phones, "0"))
	}
	return &process.Process{Name: string(office.Code), Exe: o.Exe, Dir: dir, Args: args}
}

// Dir is the folder with all data of the province.
func (d *Demo) Dir() string { return d.dir }

func (d *Demo) folder(name string) string { return filepath.Join(d.dir, name) }

// RecoveryFolder is where the demo's recovery key and the shares of its key for backups are.
func (d *Demo) RecoveryFolder() string { return d.folder("recovery-demo") }

func (d *Demo) genesisPath() string { return filepath.Join(d.dir, "genesis") }

func (d *Demo) serverNames() []string {
	var out []string
	for _, s := range d.Plan.Servers {
		out = append(out, s.Name)
	}
	return out
}

func (d *Demo) officeNames() []string {
	var out []string
	for _, o := range d.Plan.Offices {
		out = append(out, string(o.Code))
	}
	return out
}

// startAll starts processes at the same time and joins their errors.
func (d *Demo) startAll(names []string) error {
	return each(names, func(n string) error { return d.procs[n].Start(startTimeout) })
}

// post sends a request that is safe to repeat to a server or an office, and repeats it while it gets no answer.
func (d *Demo) post(ctx context.Context, name, path string, in, out any) error {
	tool, err := adminsocket.NewClient(d.folder(name))
	if err != nil {
		return err
	}
	return Retry(ctx, func() error { return tool.Post(ctx, path, in, out) })
}

// tellDirectory is [Demo.post] to the first directory server.
func (d *Demo) tellDirectory(ctx context.Context, path string, in, out any) error {
	return d.post(ctx, d.Plan.Servers[0].Name, path, in, out)
}

// each runs f for every name at once and joins the errors.
func each[T any](items []T, f func(T) error) error {
	errs := make([]error, len(items))
	var wg sync.WaitGroup
	for i, n := range items {
		wg.Go(func() { errs[i] = f(n) })
	}
	wg.Wait()
	return errors.Join(errs...)
}

// Serve answers `motcua demo …` from other terminals until ctx ends.
func (d *Demo) Serve(ctx context.Context) error {
	released, err := announce(d.dir)
	if err != nil {
		return err
	}
	d.released = released
	return adminsocket.Serve(ctx, d.dir, d.handler())
}

// Close stops every server in order, offices first, and removes a temporary folder.
func (d *Demo) Close() {
	if d.released != nil {
		d.released()
	}
	for _, names := range [][]string{d.officeNames(), d.serverNames()} {
		each(names, func(n string) error {
			if p := d.procs[n]; p != nil {
				p.Stop(stopGrace)
			}
			return nil
		})
	}
	for _, l := range append(d.letterbox, d.signers...) {
		l.Close()
	}
	if d.Nation != nil {
		if err := d.Nation.Close(); err != nil {
			slog.Error("the demo's national portal may have lost its dossiers", "err", err)
		}
	}
	if d.temporary {
		os.RemoveAll(d.dir)
	}
}

func (d *Demo) jsonFile(name string) datadir.JSONFile {
	return datadir.JSONFile{
		Path: filepath.Join(d.dir, name), Remedy: "use the program that made it, or another --data", Required: true,
	}
}
