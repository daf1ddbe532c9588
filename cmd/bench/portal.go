package bench

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"motcua/cmd/internal/builtin"
	"motcua/cmd/internal/system"
	"motcua/directory"
	"motcua/node/web/api"
)

// portalVisitors is how many requests are in progress at full load.
const portalVisitors = 32

// The goals for the pages of procedures, as shares of the peer's rate.
const (
	cachedGoal   = 0.7
	uncachedGoal = 0.11
)

// portalRun is one run of the measurements of a node's portal.
type portalRun struct {
	Config
	office           *loneOffice
	rounds           int
	warm, load, idle time.Duration
	emit             func(Measure) error
}

// Portal measures the start and the memory of one node, and how many pages of procedures it serves. The peer is Go's
// HTTP server with the same bytes ready in a map, which marks the upper bound. The visitors run on the same machine.
// At last it times a page of the desk, alone and beside a crowd of visitors.
func Portal(ctx context.Context, c Config, emit func(Measure) error) error {
	r := &portalRun{
		Config: c, emit: untilStopped(ctx, emit),
		rounds: 5, warm: time.Second / 2, load: 2 * time.Second, idle: 15 * time.Second,
	}
	if c.Short {
		r.rounds, r.warm, r.load, r.idle = 1, time.Second/10, time.Second/4, time.Second/10
	}
	if err := atLoneOffice(ctx, c, &r.office, r.size, r.firstPage, r.atRest, r.pages, r.desk); err != nil {
		return fmt.Errorf("bench portal: %w", err)
	}
	return nil
}

func (r *portalRun) size(context.Context) error {
	info, err := os.Stat(r.Exe)
	if err != nil {
		return err
	}
	return r.emit(newMeasure("program", "MB", float64(info.Size())/1e6))
}

func (r *portalRun) site() *site { return newSite(strings.TrimSuffix(r.office.base, api.Base)) }

func (r *portalRun) firstPage(ctx context.Context) error {
	r.Progress("start the node")
	took := make([]float64, r.rounds)
	for i := range took {
		r.office.Stop(stopTime)
		began := time.Now()
		if err := r.office.Start(startTime); err != nil {
			return err
		}
		if _, err := r.site().get(ctx, "/vi/", ""); err != nil {
			return err
		}
		took[i] = time.Since(began).Seconds()
	}
	return r.emit(newMeasure("first page after a start", "s", median(took)))
}

// atRest shows what each step of package system gains: the node runs with none, with the first, and with both.
func (r *portalRun) atRest(ctx context.Context) (err error) {
	var m use
	var memory, processor [3]float64
	for i, setting := range []string{"off", "memory", ""} {
		r.Progress(fmt.Sprintf("at rest, round %d of 3", i+1))
		r.office.Stop(stopTime)
		if err := errors.Join(os.Setenv(system.DozeSetting, setting), r.office.Start(startTime)); err != nil {
			return err
		}
		if _, err := r.site().get(ctx, "/vi/search?q=khai+sinh", ""); err != nil {
			return err
		}
		pause(ctx, r.idle)
		before := onProcessor(r.office.PID())
		pause(ctx, r.idle)
		if m, err = memoryOf(r.office.PID()); err != nil {
			return err
		}
		used := onProcessor(r.office.PID()) - before
		memory[i], processor[i] = round(m.anonymous*mebi/1e6), round(1000*used.Seconds()/r.idle.Seconds())
	}
	return emitAll(r.emit,
		newMeasure("memory when idle", "MB", m.resident*mebi/1e6),
		newMeasure("memory when idle, anonymous", "MB", memory[2]).against("not released", memory[0]),
		newMeasure("processor when idle", "ms/s", processor[2]).against("not dozing", processor[1]))
}

const mebi = 1 << 20

// procedurePaths are the pages of all procedures in force, in both languages.
func procedurePaths() (out []string) {
	for _, p := range builtin.Tables().Procedures {
		if p.Valid.Contains(directory.DateOf(time.Now())) {
			out = append(out, "/vi/procedures/"+p.Code, "/en/procedures/"+p.Code)
		}
	}
	return out
}

func (r *portalRun) pages(ctx context.Context) error {
	paths, node := procedurePaths(), r.site()
	peer, err := copyOfSite(ctx, node, paths)
	if err != nil {
		return err
	}
	defer peer.close()
	var ours, afresh, theirs, ourP99, theirP99 []float64
	for i := range r.rounds {
		r.Progress(fmt.Sprintf("pages, round %d of %d", i+1, r.rounds))
		a, errOurs := rate(ctx, portalVisitors, r.warm, r.load, node.visits(paths, false))
		b, errPeer := rate(ctx, portalVisitors, r.warm, r.load, peer.visits(paths, false))
		ourWait, errOurWait := p99At(ctx, a/2, r.load, node.visits(paths, false))
		theirWait, errTheirWait := p99At(ctx, a/2, r.load, peer.visits(paths, false))
		c, errAfresh := rate(ctx, portalVisitors, r.warm, r.load, node.visits(paths, true))
		if err := errors.Join(errOurs, errPeer, errOurWait, errTheirWait, errAfresh); err != nil {
			return err
		}
		ours, theirs, afresh = append(ours, a), append(theirs, b), append(afresh, c)
		ourP99, theirP99 = append(ourP99, ourWait), append(theirP99, theirWait)
	}
	figure := func(name, unit string, ours, theirs []float64) Measure {
		return newMeasure(name, unit, median(ours)).against("net/http, ready bytes", median(theirs))
	}
	return emitAll(r.emit,
		figure(fmt.Sprint("procedure pages/", portalVisitors), "1/s", ours, theirs).times(cachedGoal),
		figure("procedure pages at half load, p99", "ms", ourP99, theirP99),
		figure(fmt.Sprint("procedure pages, each made afresh/", portalVisitors), "1/s", afresh, theirs).
			times(uncachedGoal))
}
