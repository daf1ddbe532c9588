package tour

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"motcua/cmd/internal/demo"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/datadir"
	"motcua/node/server"
)

// DefaultSeed makes the people and dossiers of the README's pictures.
const DefaultSeed = 1

// The offices of the tour, by their short names.
const (
	Centre  = "trung-tam"    // the province's one-stop centre, where its own people sign in
	Finance = "so-tai-chinh" // registers companies
	Land    = "so-nnmt"      // decides on land for the communes
	Home    = "dien-khanh"   // the commune with most of the dossiers
	Ward    = "nha-trang"
	Island  = "truong-sa"

	Committee = "ubnd-tinh" // the province's People's Committee
)

// Options of a tour.
type Options struct {
	// Dir, Port and Phones are those of [demo.Options].
	Dir    string
	Port   int
	Phones string
	// Seed decides who comes with what. A tour that resumes keeps its own.
	Seed uint64
	// Today is the time at which the history of a tour that is founded ends; zero for the present.
	Today time.Time
	// Version is that of the program.
	Version string
	// Progress gets a line for each step of the founding; nil: nobody does.
	Progress io.Writer
	// Begun is called once the folder and the ports are known to be free, before the first line. It may be nil.
	Begun func()
}

// Tour is a province with its clock and its cast.
type Tour struct {
	*demo.Demo
	Clock Clock

	options  Options
	nodes    map[string]*machine // by short name
	servers  []*machine
	saving   sync.Mutex
	kept     kept
	verifier string // of the password, during the founding
	port     int    // the first
	// historyMade is closed when the nodes may do the work that they hold back. It is nil in a tour that resumes.
	historyMade chan struct{}

	progressMu sync.Mutex
	progress   Progress
}

// kept is what a tour remembers beside its province.
type kept struct {
	Seed     uint64                         `json:"seed"`
	Ahead    time.Duration                  `json:"ahead"` // of the clock
	Password string                         `json:"password"`
	Accounts map[string]directory.AccountID `json:"accounts"` // by login
}

// The files in a tour's folder. The province writes its plan last, when it is whole.
const (
	keptFile = "tour.json"
	planFile = "demo.json"
)

func fileIn(dir, name string) datadir.JSONFile {
	return datadir.JSONFile{
		Path: filepath.Join(dir, name), Remedy: "use the program that made it, or another --data", Required: true,
	}
}

// IsIn tells whether a folder keeps a tour that was founded to the end.
func IsIn(dir string) bool { return holds(dir, keptFile) && holds(dir, planFile) }

func holds(dir, name string) bool {
	_, err := os.Stat(filepath.Join(dir, name))
	return dir != "" && err == nil
}

// PastDays is how long before today the province is founded.
const PastDays = 92

// Start is [Open] and [Tour.Start].
func Start(ctx context.Context, o Options) (*Tour, error) {
	t, err := Open(o)
	if err != nil {
		return nil, err
	}
	if err := t.Start(ctx); err != nil {
		return nil, err
	}
	return t, nil
}

// Open reads the tour in the folder, or plans one. It returns at once, and starts nothing.
func Open(o Options) (*Tour, error) {
	o.Progress = cmp.Or(o.Progress, io.Discard)
	t := &Tour{options: o, nodes: map[string]*machine{}, progress: Progress{Step: StartDirectory}}
	if IsIn(o.Dir) {
		return t, t.load()
	}
	if holds(o.Dir, planFile) {
		return nil, fmt.Errorf(
			"demo folder %s: it holds a demo that is no tour; leave --tour out, or choose another --data", o.Dir)
	}

	t.port, t.kept.Seed = o.Port, o.Seed
	if !o.Today.IsZero() {
		t.kept.Ahead = time.Until(o.Today)
	}
	t.Clock.ahead.Store(int64(t.kept.Ahead - PastDays*24*time.Hour))
	t.progress.Steps = []Step{StartDirectory, EnrolOffices, StartOffices, MakeHistory, CatchUp, Connect}
	t.historyMade = make(chan struct{})
	return t, nil
}

// load reads the tour in the folder, and sets the clock to where that has left it.
func (t *Tour) load() error {
	o := t.options
	var plan demo.Plan
	if err := errors.Join(fileIn(o.Dir, keptFile).Load(&t.kept), fileIn(o.Dir, planFile).Load(&plan)); err != nil {
		return fmt.Errorf("demo folder: %w", err)
	}
	if o.Seed != DefaultSeed && o.Seed != t.kept.Seed {
		return fmt.Errorf("demo folder %s: this tour was made from the seed %d; "+
			"leave --seed out, or choose another --data", o.Dir, t.kept.Seed)
	}

	if len(plan.Servers) > 0 { // the province refuses a plan of another format
		first, _ := netip.ParseAddrPort(plan.Servers[0].Addr)
		t.port = int(first.Port())
	}
	t.Clock.ahead.Store(int64(t.kept.Ahead))
	t.progress.Steps = []Step{StartDirectory, StartOffices}
	return nil
}

// Port is the first of the tour's ports. It is known before the start.
func (t *Tour) Port() int { return t.port }

// Start founds the tour and makes its history, or resumes it. Call it once. On an error nothing keeps running.
func (t *Tour) Start(ctx context.Context) error {
	o := t.options
	d, err := demo.Start(ctx, demo.Options{
		Dir: o.Dir, Port: o.Port, State: khanhhoa.TwoTiers,
		Stage: &demo.Stage{
			Offices: []string{Centre, Finance, Land, Home, Ward, Island, Committee}, Now: t.Clock.Now,
			Server: t.serverMachine, Office: t.officeMachine, Accounts: t.accounts, Title: TitleOf,
			Founded: t.founded,
		},
	})
	if err != nil {
		t.updateProgress(func(p *Progress) { p.Err = err })
		return err
	}

	t.Demo = d
	t.keepAwake(ctx)
	t.begin(Ready)
	return nil
}

// announce tells that the start has begun.
func (t *Tour) announce() {
	o := t.options
	if o.Begun != nil {
		o.Begun()
	}
	if !IsIn(o.Dir) {
		fmt.Fprintln(o.Progress, "Founding the province: its directory, its catalogue and its offices …")
	}
}

// founded makes the three months that lie behind a new tour.
func (t *Tour) founded(ctx context.Context, d *demo.Demo) error {
	t.Demo = d
	t.begin(MakeHistory)
	if err := t.addFactors(ctx); err != nil {
		return err
	}
	if err := t.makeHistory(ctx); err != nil {
		return err
	}
	t.Clock.skipAhead(t.kept.Ahead)

	t.begin(CatchUp)
	t.catchUp(ctx)

	t.begin(Connect)
	return fileIn(t.Dir(), keptFile).Save(t.kept)
}

// Forward moves the clock of the whole province forward, and starts the jobs that wait for a time. A tour that resumes
// is as far ahead as it was.
func (t *Tour) Forward(by time.Duration) error {
	t.saving.Lock()
	defer t.saving.Unlock()
	if by <= 0 {
		return errors.New("move the clock: it goes only forward")
	}
	moved := t.kept
	moved.Ahead += by
	// First: no record may be dated after the clock of the next start.
	if err := fileIn(t.Dir(), keptFile).Save(moved); err != nil {
		return fmt.Errorf("move the clock: %w", err)
	}
	t.kept.Ahead = moved.Ahead
	t.Clock.skipAhead(moved.Ahead)
	t.keepAwake(context.Background())
	t.hurryJobs()
	for _, later := range []time.Duration{2 * time.Second, 8 * time.Second} { // one job's work gives others theirs
		time.AfterFunc(later, t.hurryJobs)
	}
	return nil
}

func (t *Tour) hurryJobs() {
	for _, m := range t.machines() {
		if r := m.running(); r != nil {
			r.HurryJobs()
		}
	}
}

// Runs tells whether the machine of an office or a directory server is on, by its short name. It may not answer yet.
func (t *Tour) Runs(name string) bool {
	return slices.ContainsFunc(t.machines(), func(m *machine) bool { return m.name == name && m.Up() })
}

func (t *Tour) machines() []*machine {
	return slices.AppendSeq(slices.Clone(t.servers), maps.Values(t.nodes))
}

// ErrStopped says that the machine of an office is off.
var ErrStopped = errors.New("its machine is stopped")

// Node is the running server of an office, by its short name. After a stop and a start it is another one.
func (t *Tour) Node(slug string) (*server.Server, error) {
	m, ok := t.nodes[slug]
	if !ok {
		return nil, fmt.Errorf("the tour has no office %q", slug)
	}
	r := m.running()
	if r == nil {
		return nil, fmt.Errorf("office %s: %w", slug, ErrStopped)
	}
	return r.daemon.(*server.Server), nil
}
