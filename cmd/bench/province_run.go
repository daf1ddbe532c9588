package bench

import (
	"cmp"
	"context"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"time"

	"motcua/cmd/bench/workday"
	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/demo"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/base/httpclient"
	nodeserver "motcua/node/server"
)

const (
	workingHours = 8
	peopleAtOnce = 8
	faultsFrom   = workingHours / 4 // the hour at which lines are cut and a node is killed
	// A province has come to rest when all nodes see each other and all processes use less than this share of a core.
	restingBelow = 0.5
	// Gossip then still passes on the news of the start, which takes bytes but little processor time. It is over after
	// restFrom. The province is then watched for restWatch, the period of the jobs that send most.
	restFrom  = 2 * time.Minute
	restWatch = 5 * time.Minute
	// provincePatience bounds each wait for the province.
	provincePatience = 5 * time.Minute
)

// provinceRun is one province from its founding to its census.
type provinceRun struct {
	ProvinceConfig
	watch time.Duration // for how long the province at rest is measured

	demo             *demo.Bare
	day              workday.Day
	offices, servers []string
	tools            map[string]*adminsocket.Client
	cut              []*workday.Office
	down             *workday.Office
	isDown           bool
	began            time.Time
	got              provinceFigures
}

func (r *provinceRun) say(format string, a ...any) {
	r.Progress(fmt.Sprintf("%d offices, %d dossiers, after %.0f s: ", r.Offices, r.Dossiers,
		time.Since(r.began).Seconds()) + fmt.Sprintf(format, a...))
}

// open founds the province and starts it. Call close even after an error.
func (r *provinceRun) open(ctx context.Context) (err error) {
	r.began = time.Now()
	r.say("founding")
	if r.Dir, err = os.MkdirTemp(r.Dir, "motcua-"); err != nil {
		return err
	}
	r.demo, err = demo.FoundBare(ctx, demo.Options{Dir: r.Dir, Port: r.Port, Exe: r.Exe}, r.Offices)
	if err != nil {
		return err
	}
	r.got.founded = time.Since(r.began).Seconds()
	r.say("starting the offices")
	if err := r.startOffices(ctx); err != nil {
		return err
	}
	r.got.ready = time.Since(r.began).Seconds() - r.got.founded
	r.cast()
	r.tools = map[string]*adminsocket.Client{}
	for _, name := range slices.Concat(r.offices, r.servers) {
		if r.tools[name], err = adminsocket.NewClient(r.demo.Folder(name)); err != nil {
			return err
		}
	}
	return nil
}

// startOffices returns when every office answers.
func (r *provinceRun) startOffices(ctx context.Context) error {
	offices := r.demo.Plan.Offices
	return each(ctx, len(offices), runtime.NumCPU(), func(i int) error {
		_, err := r.demo.Order(ctx, "start", string(offices[i].Code))
		return err
	})
}

// cast says who works where, whose line is cut, and who goes down.
func (r *provinceRun) cast() {
	levels := map[directory.OfficeCode]string{}
	for _, o := range khanhhoa.Offices() {
		levels[o.Code] = string(o.Level)
	}
	for _, s := range r.demo.Plan.Servers {
		r.servers = append(r.servers, s.Name)
	}
	for _, o := range r.demo.Plan.Offices {
		r.offices = append(r.offices, string(o.Code))
		switch people := (&workday.Office{Code: o.Code, Slug: o.Slug, Portal: o.Portal()}); levels[o.Code] {
		case "commune":
			r.day.Communes = append(r.day.Communes, people)
		case "district":
			r.day.Districts = append(r.day.Districts, people)
		}
	}
	all, cuts := r.day.Communes, (r.Offices+19)/20
	for i := range cuts {
		r.cut = append(r.cut, all[i*len(all)/cuts])
	}
	r.down = all[len(all)-1]
}

func (r *provinceRun) close() {
	if r.demo != nil {
		r.demo.Close()
	}
	if !r.began.IsZero() && !r.Keep {
		os.RemoveAll(r.Dir)
	}
}

// await asks every two seconds until nothing is lacking.
func (r *provinceRun) await(ctx context.Context, what string, lacking func() (string, error)) error {
	r.say("waiting until %s", what)
	for end := time.Now().Add(provincePatience); ; pause(ctx, 2*time.Second) {
		lack, err := lacking()
		if err = cmp.Or(ctx.Err(), err); err != nil || lack == "" {
			return err
		}
		if time.Now().After(end) {
			return fmt.Errorf("waited %v until %s: %s; --keep keeps the logs", provincePatience, what, lack)
		}
	}
}

func (r *provinceRun) status(ctx context.Context, office string) (s nodeserver.Status, err error) {
	err = r.tools[office].Get(ctx, "/status", &s)
	return s, err
}

// awaitNodes waits until each office has had a good status once.
func (r *provinceRun) awaitNodes(ctx context.Context, what string, offices []string,
	good func(nodeserver.Status) bool) error {
	return r.await(ctx, what, func() (string, error) {
		for ; len(offices) > 0; offices = offices[1:] {
			if s, err := r.status(ctx, offices[0]); err != nil || !good(s) {
				return "not at " + offices[0], err
			}
		}
		return "", nil
	})
}

// processor is the time that some processes have used, in seconds.
func (r *provinceRun) processor(names []string) (sum float64, err error) {
	for _, name := range names {
		used, errOne := processorOf(r.demo.PID(name))
		sum, err = sum+used.Seconds(), cmp.Or(err, errOne)
	}
	return sum, err
}

// load watches for a time which share of one core the nodes use, and the directory.
func (r *provinceRun) load(ctx context.Context, d time.Duration) (nodes, servers float64, err error) {
	began := time.Now()
	nodesBefore, err1 := r.processor(r.offices)
	serversBefore, err2 := r.processor(r.servers)
	pause(ctx, d)
	took := time.Since(began).Seconds()
	nodes, err3 := r.processor(r.offices)
	servers, err4 := r.processor(r.servers)
	return (nodes - nodesBefore) / took, (servers - serversBefore) / took, cmp.Or(err1, err2, err3, err4)
}

func (r *provinceRun) settle(ctx context.Context) error {
	began, others := time.Now(), len(r.offices)+len(r.servers)-1
	err := r.awaitNodes(ctx, "all see each other", r.offices, func(s nodeserver.Status) bool { return s.Seen == others })
	if err != nil {
		return err
	}
	return r.await(ctx, "the province rests", func() (string, error) {
		r.got.settled = time.Since(began).Seconds()
		nodes, servers, err := r.load(ctx, min(r.watch, 4*time.Second))
		if nodes+servers < restingBelow {
			return "", err
		}
		return fmt.Sprintf("it uses %.2f cores", nodes+servers), err
	})
}

func (r *provinceRun) rest(ctx context.Context) (err error) {
	r.say("at rest")
	if !r.Short {
		pause(ctx, restFrom)
	}
	before, errBefore := r.take(ctx)
	nodes, servers, errLoad := r.load(ctx, r.watch)
	r.got.morning, err = r.take(ctx)
	r.got.nodesLoad, r.got.serversLoad = nodes, servers
	r.got.idleWire = (r.got.morning.sent - before.sent) / r.watch.Seconds()
	return cmp.Or(errBefore, errLoad, err)
}

// steady are the communes that are never cut or down.
func (r *provinceRun) steady() (out []string) {
	for _, o := range r.day.Communes {
		if o != r.down && !slices.Contains(r.cut, o) {
			out = append(out, string(o.Code))
		}
	}
	return out
}

// neverDown are the offices and servers whose processes last through the day.
func (r *provinceRun) neverDown() []string {
	all := slices.Concat(r.offices, r.servers)
	return slices.DeleteFunc(all, func(name string) bool { return name == string(r.down.Code) })
}

// take reads what the province uses at this moment.
func (r *provinceRun) take(ctx context.Context) (f footprint, err error) {
	const megabytes = mebi / 1e6
	steady := r.steady()
	share := 1 / float64(len(steady))
	for _, name := range slices.Concat(r.offices, r.servers) {
		m, errMemory := memoryOf(r.demo.PID(name))
		own, errShare := proportionalOf(r.demo.PID(name))
		err = cmp.Or(err, errMemory, errShare)
		f.all += own * megabytes
		if slices.Contains(r.servers, name) {
			f.server = max(f.server, m.resident*megabytes)
			continue
		}
		if f.largest = max(f.largest, m.resident*megabytes); slices.Contains(steady, name) {
			s, errStatus := r.status(ctx, name)
			err = cmp.Or(err, errStatus)
			f.resident += share * m.resident * megabytes
			f.proportional += share * own * megabytes
			f.anonymous += share * m.anonymous * megabytes
			f.sent += share * float64(s.Sent)
		}
	}
	return f, err
}

// proportionalOf is the memory of a process in MiB, with its share of the pages that others use too (Pss).
func proportionalOf(pid int) (float64, error) {
	b, errRead := os.ReadFile(fmt.Sprintf("/proc/%d/smaps_rollup", pid))
	_, rest, _ := strings.Cut(string(b), "\nPss:")
	var kib float64
	_, err := fmt.Sscan(rest, &kib)
	return kib / 1024, cmp.Or(errRead, err)
}

// atWork calls f for the communes and districts that run.
func (r *provinceRun) atWork(ctx context.Context, f func(*workday.Office) error) error {
	all := r.running(slices.Concat(r.day.Communes, r.day.Districts))
	slices.Reverse(all) // districts take longest
	return each(ctx, len(all), peopleAtOnce, func(i int) error { return f(all[i]) })
}

func (r *provinceRun) running(all []*workday.Office) []*workday.Office {
	return slices.DeleteFunc(slices.Clone(all), func(o *workday.Office) bool { return r.isDown && o == r.down })
}

func (r *provinceRun) order(ctx context.Context, verb string, offices ...*workday.Office) error {
	return each(ctx, len(offices), 1, func(i int) error {
		_, err := r.demo.Order(ctx, verb, string(offices[i].Code))
		return err
	})
}

// workDay runs the hours without a pause. Cut lines stay so until the evening.
func (r *provinceRun) workDay(ctx context.Context) (err error) {
	if r.got.opening, err = r.take(ctx); err != nil {
		return err
	}
	r.say("signing in")
	err = r.atWork(ctx, func(o *workday.Office) error { return r.day.SignIn(ctx, o, r.demo.Password) })
	if err != nil {
		return err
	}

	before, err := r.processor(r.neverDown())
	began := time.Now()
	for hour := 0; hour < workingHours && err == nil; hour++ {
		r.say("hour %d of %d", hour+1, workingHours)
		switch hour {
		case faultsFrom:
			r.got.soundFiling = float64(len(r.day.Said.Handed)) / r.got.filing
			r.say("%.0f filed a second; lines are cut and a node is killed", r.got.soundFiling)
			r.isDown, err = true, cmp.Or(r.order(ctx, "cut", r.cut...), r.order(ctx, "stop", r.down))
		case faultsFrom + workingHours/2:
			r.isDown, err = false, r.order(ctx, "start", r.down)
		}
		err = cmp.Or(err, r.file(ctx, hour), r.desks(ctx))
	}
	r.got.day = time.Since(began).Seconds()
	if err != nil {
		return err
	}

	after, err := r.processor(r.neverDown())
	r.got.dayProcessor = after - before
	return err
}

// file has the citizens file the dossiers of one hour, as fast as the pages answer.
func (r *provinceRun) file(ctx context.Context, hour int) error {
	from, to, portals := hour*r.Dossiers/workingHours, (hour+1)*r.Dossiers/workingHours, r.running(r.day.Communes)
	began := time.Now()
	defer func() { r.got.filing += time.Since(began).Seconds() }()
	return each(ctx, len(portals), peopleAtOnce, func(i int) (err error) {
		for n := from + i; n < to && err == nil; n += len(portals) {
			err = r.day.File(ctx, portals[n%len(portals)], n)
		}
		return err
	})
}

func (r *provinceRun) desks(ctx context.Context) error {
	return r.atWork(ctx, func(o *workday.Office) error { return r.day.Work(ctx, o) })
}

// catchUp mends the lines, and has the desks finish what waited.
func (r *provinceRun) catchUp(ctx context.Context) error {
	began := time.Now()
	if err := r.order(ctx, "heal", r.cut...); err != nil {
		return err
	}
	defer func() { r.got.caughtUp = time.Since(began).Seconds() }()
	return r.await(ctx, "all dossiers are returned", func() (string, error) {
		if err := r.desks(ctx); err != nil || r.day.Open() == 0 {
			return "", err
		}
		return fmt.Sprintf("%d are open", r.day.Open()), nil
	})
}

// evening measures once the day is with the guardians; a short run does not wait for that.
func (r *provinceRun) evening(ctx context.Context) (err error) {
	closed, steady := time.Now().Add(-time.Duration(r.got.caughtUp)*time.Second), r.steady()
	err = r.awaitNodes(ctx, "parcels and backups have left", r.offices, func(s nodeserver.Status) bool {
		return s.Waiting == 0 && (r.Short || !slices.Contains(steady, s.Office) || s.Backup.Files.After(closed))
	})
	if err == nil {
		if !r.Short {
			pause(ctx, time.Until(closed.Add(time.Minute))) // idle nodes give memory back
		}
		r.got.evening, err = r.take(ctx)
	}
	return err
}

// firstPage kills a node and times it from its next start to its home page, five times.
func (r *provinceRun) firstPage(ctx context.Context) error {
	var times []float64
	for range 5 {
		errStop := r.order(ctx, "stop", r.down)
		began := time.Now()
		if err := cmp.Or(errStop, r.order(ctx, "start", r.down)); err != nil {
			return err
		}
		resp, err := httpclient.Options{Timeout: time.Minute, Redirects: true}.Client().Get(r.down.Portal + "/vi/")
		if err != nil {
			return err
		}
		if resp.Body.Close(); resp.StatusCode != http.StatusOK {
			return fmt.Errorf("first page of %s: %s", r.down.Code, resp.Status)
		}
		times = append(times, time.Since(began).Seconds())
	}
	r.got.firstPage = median(times)
	return nil
}

// eachFile calls f with the files of a stopped server, but for the reserve against a full disk.
func (r *provinceRun) eachFile(name string, f func(path string, content []byte)) error {
	return filepath.WalkDir(r.demo.Folder(name), func(path string, e fs.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() || e.Name() == "ballast" {
			return err
		}
		b, err := os.ReadFile(path)
		f(path, b)
		return err
	})
}
