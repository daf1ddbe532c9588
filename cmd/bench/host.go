package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"sync"
	"time"

	"motcua/cmd/bench/workday"
	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/invariants"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/node/base/httpclient"
)

const (
	// dayOfDossiers is what a province files in a working day.
	dayOfDossiers = 8000
	floodClients  = 64
)

// hostRun is one server of many offices, from its founding to its census.
type hostRun struct {
	ProvinceConfig
	hosted *demo.Hosted
	tool   *adminsocket.Client
	day    workday.Day
	all    []Measure
}

// Host puts the offices of 2025 on one server, and plays a working day through its one HTTPS port. One office is
// killed during that day. Before it, one office is flooded while the pages of the others are timed. A broken law is
// returned as an error after all figures are emitted.
func Host(ctx context.Context, c ProvinceConfig, emit func(Measure) error) (err error) {
	if err := c.checkRoom(); err != nil {
		return err
	}
	if c.Dir, err = os.MkdirTemp(c.Dir, "motcua-"); err != nil {
		return err
	}
	if !c.Keep {
		defer os.RemoveAll(c.Dir)
	}
	r, began := &hostRun{ProvinceConfig: c}, time.Now()
	r.Progress(fmt.Sprintf("founding the directory and enrolling %d offices", c.Offices))
	r.hosted, err = demo.FoundHosted(ctx, demo.Options{Dir: c.Dir, Port: c.Port, Exe: c.Exe}, c.Offices)
	if err != nil {
		return fmt.Errorf("bench host: %w", err)
	}
	defer r.hosted.Close()
	r.note("offices", "", float64(len(r.hosted.Offices)))
	r.note("founded, enrolled and running", "s", time.Since(began).Seconds())
	if err := inOrder(ctx, r.open, r.flood, r.workDay); err != nil {
		return fmt.Errorf("bench host: %w", err)
	}
	broken := r.checkLaws(ctx)
	if err := emitAll(untilStopped(ctx, emit), r.all...); err != nil {
		return err
	}
	return broken
}

func (r *hostRun) note(name, unit string, value float64) {
	r.all = append(r.all, newMeasure(name, unit, value))
}

// until asks again and again, and returns the last error if its patience ends.
func (r *hostRun) until(ctx context.Context, what string, try func() error) error {
	r.Progress("waiting until " + what)
	for end := time.Now().Add(provincePatience); ; pause(ctx, 500*time.Millisecond) {
		if err := try(); err == nil || ctx.Err() != nil {
			return ctx.Err()
		} else if time.Now().After(end) {
			return fmt.Errorf("waited %v until %s: %w; --keep keeps the logs", provincePatience, what, err)
		}
	}
}

func (r *hostRun) untilEach(ctx context.Context, what string, good func(host.Office) bool) error {
	return r.until(ctx, what, func() error {
		var s host.Status
		err := r.tool.Get(ctx, "/status", &s)
		if i := slices.IndexFunc(s.Offices, func(o host.Office) bool { return o.Node == nil || !good(o) }); i >= 0 {
			return fmt.Errorf("not at %s", s.Offices[i].Office)
		}
		return err
	})
}

func (r *hostRun) open(ctx context.Context) (err error) {
	if r.tool, err = adminsocket.NewClient(r.hosted.Host.Dir); err != nil {
		return err
	}
	err = r.untilEach(ctx, "all have a certificate", func(o host.Office) bool { return o.Node.HTTPS.Source != "" })
	if err != nil {
		return err
	}
	for _, o := range r.hosted.Offices {
		if o.Commune {
			r.day.Communes = append(r.day.Communes, &workday.Office{
				Code: o.Code, Slug: o.Slug, Portal: o.Portal, Transport: r.hosted.Transport(o.Portal),
			})
		}
	}
	r.Progress("signing in")
	return r.atCommunes(ctx, func(_ int, o *workday.Office) error { return r.day.SignIn(ctx, o, r.hosted.Password) })
}

func (r *hostRun) atCommunes(ctx context.Context, f func(i int, o *workday.Office) error) error {
	return each(ctx, len(r.day.Communes), peopleAtOnce, func(i int) error { return f(i, r.day.Communes[i]) })
}

func homePage(ctx context.Context, o *workday.Office) error {
	q, err := http.NewRequestWithContext(ctx, http.MethodGet, o.Portal+"/vi/", nil)
	if err != nil {
		return err
	}
	a, err := httpclient.Options{Timeout: time.Minute, Transport: o.Transport}.Client().Do(q)
	if err != nil {
		return err
	}
	defer a.Body.Close()
	if _, err = io.Copy(io.Discard, a.Body); a.StatusCode != http.StatusOK {
		return fmt.Errorf("the home page of %s: %s", o.Code, a.Status)
	}
	return err
}

// flood times the home pages of all communes but the first: while that one is idle, and while it gets all it can take.
func (r *hostRun) flood(ctx context.Context) error {
	r.Progress("flooding one office")
	busy, others, watch := r.day.Communes[0], r.day.Communes[1:], 5*time.Second
	if r.Short {
		watch = time.Second / 2
	}
	page := func(ctx context.Context, client int, n uint64) error {
		return homePage(ctx, others[(client+32*int(n))%len(others)])
	}
	if err := r.atCommunes(ctx, func(_ int, o *workday.Office) error { return homePage(ctx, o) }); err != nil {
		return err
	}
	alone, errAlone := p99At(ctx, 40, watch, page)
	flooding, stop := context.WithCancel(ctx)
	var clients sync.WaitGroup
	for range floodClients {
		clients.Go(func() {
			for flooding.Err() == nil {
				homePage(flooding, busy) // a refusal is load too
			}
		})
	}
	beside, err := p99At(ctx, 40, watch, page)
	stop()
	clients.Wait()
	r.all = append(r.all,
		newMeasure("p99 of a page beside a flooded office", "ms", beside).against("no flood", alone))
	return cmp.Or(errAlone, err)
}

// use is what the host and its offices have used: processor time in seconds, and proportional memory in MiB.
func (r *hostRun) use(ctx context.Context) (processor, memory float64, err error) {
	var s host.Status
	err = r.tool.Get(ctx, "/hosted", &s)
	for _, o := range append(s.Offices, host.Office{PID: r.hosted.Host.PID()}) {
		used, errUsed := processorOf(o.PID)
		own, errOwn := proportionalOf(o.PID)
		processor, memory, err = processor+used.Seconds(), memory+own, cmp.Or(err, errUsed, errOwn)
	}
	return processor, memory, err
}

func (r *hostRun) workDay(ctx context.Context) error {
	began, used := time.Now(), 0.0
	desks := func() error {
		return r.atCommunes(ctx, func(_ int, o *workday.Office) error { return r.day.Work(ctx, o) })
	}
	for half := range 2 { // the kill stands between them, for a process takes its account with it
		before, _, err := r.use(ctx)
		for hour := half * workingHours / 2; hour < (half+1)*workingHours/2 && err == nil; hour++ {
			r.Progress(fmt.Sprintf("hour %d of %d", hour+1, workingHours))
			err = cmp.Or(r.file(ctx, hour*r.Dossiers/workingHours, (hour+1)*r.Dossiers/workingHours), desks())
		}
		after, _, errUse := r.use(ctx)
		if err = cmp.Or(err, errUse); err == nil && half == 0 {
			err = r.killOne(ctx)
		}
		if used += after - before; err != nil {
			return err
		}
	}
	var errDesks error
	err := r.until(ctx, "all dossiers are returned", func() error {
		if errDesks = desks(); errDesks == nil && r.day.Open() > 0 {
			return fmt.Errorf("%d are open", r.day.Open())
		}
		return nil
	})
	if err = cmp.Or(errDesks, err); err != nil {
		return err
	}
	_, memory, err := r.use(ctx)
	r.note("dossiers filed, decided and returned", "1/s", float64(r.Dossiers)/time.Since(began).Seconds())
	r.note("processor time of all offices for a dossier", "ms", 1000*used/float64(r.Dossiers))
	share := used / float64(r.Dossiers) * dayOfDossiers / (workingHours * 3600) / float64(runtime.NumCPU())
	r.note("at that cost, 8,000 dossiers in eight hours", "% of the cores", 100*share)
	r.note("evening/memory of the host and all offices", "MiB", memory)
	return cmp.Or(err, r.untilEach(ctx, "all parcels have left", func(o host.Office) bool { return o.Node.Waiting == 0 }))
}

func (r *hostRun) file(ctx context.Context, from, to int) error {
	return r.atCommunes(ctx, func(i int, o *workday.Office) (err error) {
		for n := from; n < to && err == nil; n++ {
			if n%len(r.day.Communes) == i {
				err = r.day.File(ctx, o, n)
			}
		}
		return err
	})
}

// killOne kills the first commune, and times it until its home page is back.
func (r *hostRun) killOne(ctx context.Context) error {
	var s host.Status
	if err := r.tool.Get(ctx, "/hosted", &s); err != nil {
		return err
	}
	victim, began := r.day.Communes[0], time.Now()
	i := slices.IndexFunc(s.Offices, func(o host.Office) bool { return o.Office == victim.Code && o.PID > 0 })
	if i < 0 {
		return fmt.Errorf("%s does not run", victim.Code)
	}
	p, err := os.FindProcess(s.Offices[i].PID)
	if err == nil {
		err = p.Kill()
	}
	if err != nil {
		return err
	}
	err = r.until(ctx, "a killed office is back", func() error { return homePage(ctx, victim) })
	r.note("first page after a kill", "s", time.Since(began).Seconds())
	return err
}

func (r *hostRun) checkLaws(ctx context.Context) error {
	r.Progress("reading all stores")
	r.hosted.Close()
	folders := map[directory.OfficeCode]string{}
	for _, o := range r.day.Communes {
		folders[o.Code] = filepath.Join(r.hosted.Host.Dir, string(o.Code))
	}
	c, _, err := invariants.OfFoldersContext(ctx, filepath.Join(r.Dir, "genesis"), folders, r.day.Said)
	if err != nil {
		return err
	}
	checks := invariants.OfficeChecks()
	for _, law := range slices.Sorted(maps.Keys(checks)) {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		broken := checks[law](c)
		r.all = append(r.all, newMeasure("law/"+law, "holds", float64(oneIf(broken == nil))).atLeast(1))
		if broken != nil {
			err = errors.Join(err, fmt.Errorf("the law %q is broken: %.600s", law, broken))
		}
	}
	return err
}
