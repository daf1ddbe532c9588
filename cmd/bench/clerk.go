package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os/exec"
	"slices"
	"sync"
	"time"

	"motcua/cmd/bench/workday"
	nodeserver "motcua/node/server"
	"motcua/node/testkit/mock/trustmock"
)

// The goals of a clerk's work.
const (
	lineGoal = 1.2 // times the good line's
	peerGoal = 20  // times quicker than a central system on the bad line
)

// slowRequest is the time, in milliseconds, above which a route is named in the progress output.
const slowRequest = 50

// clerkRun is one run of the measurements of a clerk's jobs.
type clerkRun struct {
	Config
	rounds, results int
	good, bad       LineSpec
	emit            func(Measure) error

	line   *Wire
	office linedOffice
	scan   []byte
	clerks *workday.Clerks
	peer   workday.Waits
}

// Clerk plays the ten most frequent jobs through the pages of a node, so many rounds on each of three lines. It does
// that twice: in a quiet office, and while a backup, an export and a stranger's uploads run. The peer is a central
// system: the same node, with the bad line between it and the browsers.
func Clerk(ctx context.Context, c Config, rounds int, emit func(Measure) error) error {
	r := &clerkRun{Config: c, rounds: rounds, results: 100, emit: untilStopped(ctx, emit)}
	r.good = LineSpec{Rate: 100e6, RTT: 10 * time.Millisecond}
	r.bad = LineSpec{Rate: 4e6, RTT: 600 * time.Millisecond, Loss: 0.1}
	if c.Short {
		r.rounds, r.results, r.bad.Rate, r.bad.RTT = 1, 3, 40e6, 60*time.Millisecond
	}
	r.line = NewWire(r.good, 1)
	defer r.line.Close()
	err := inScratch(c.Dir, func(dir string) error {
		r.Progress("found a province, and start an office")
		err := r.office.open(ctx, c.Exe, dir, r.line)
		if err == nil {
			err = inOrder(ctx, r.signIn, r.playCentral, r.playQuiet, r.playBusy)
		}
		return errors.Join(err, r.office.close())
	})
	if err != nil {
		return fmt.Errorf("bench clerk: %w", err)
	}
	return nil
}

// signIn also plays a round that does not count: it opens the books, and has the node read its templates and fonts.
func (r *clerkRun) signIn(ctx context.Context) (err error) {
	if r.scan, err = madeUpScan(); err != nil {
		return err
	}
	if err := r.awaitLine(ctx); err != nil {
		return err
	}
	if r.clerks, err = workday.SignInClerks(ctx, &r.office.Office, r.office.password, trustmock.PIN, r.scan); err != nil {
		return err
	}
	if _, err := r.play(ctx, r.clerks, 1); err != nil {
		return err
	}
	name := fmt.Sprintf("a scan of %d pages", workday.ScanPages)
	return r.emit(newMeasure(name, "MB", float64(len(r.scan))/1e6))
}

// awaitLine makes the line good, and waits until the node uses it.
func (r *clerkRun) awaitLine(ctx context.Context) error {
	r.line.become(r.good)
	return r.office.await(ctx, "reached the directory", func(s nodeserver.Status) bool { return len(s.Connected) > 0 })
}

// play has a guest file for each round, and returns the waits of the clerks.
func (r *clerkRun) play(ctx context.Context, clerks *workday.Clerks, rounds int) (workday.Waits, error) {
	for range rounds {
		guest, err := workday.BeginDraft(ctx, &r.office.Office)
		if err != nil {
			return workday.Waits{}, err
		}
		submission, err := guest.Submit(ctx, r.scan)
		if err == nil {
			err = clerks.Round(ctx, submission)
		}
		if err != nil {
			return workday.Waits{}, err
		}
	}
	return clerks.Take(), nil
}

func (r *clerkRun) playCentral(ctx context.Context) error {
	r.Progress("a central system on the bad line")
	line := NewWire(r.bad, 2)
	defer line.Close()
	far, err := line.relayStreams(r.office.addr)
	if err != nil {
		return err
	}
	centre := &workday.Office{Code: r.office.Code, Slug: r.office.Slug, Portal: "http://" + far}
	clerks, err := workday.SignInClerks(ctx, centre, r.office.password, trustmock.PIN, r.scan)
	if err == nil {
		r.peer, err = r.play(ctx, clerks, 1)
	}
	return err
}

func (r *clerkRun) playQuiet(ctx context.Context) error { return r.playLines(ctx, "quiet") }

// playLines plays on the good line, the bad one and the silent one. Many results are signed on the last.
func (r *clerkRun) playLines(ctx context.Context, office string) (err error) {
	silent := r.good
	silent.Dark = func(time.Duration) bool { return true }
	var waits [3]workday.Waits
	for i, spec := range []LineSpec{r.good, r.bad, silent} {
		r.Progress(fmt.Sprintf("%s office, line %d of 3", office, i+1))
		r.line.become(spec)
		if waits[i], err = r.play(ctx, r.clerks, r.rounds); err != nil {
			return err
		}
	}
	for _, line := range slowest(slices.Concat(waits[0].Requests, waits[1].Requests, waits[2].Requests)) {
		r.Progress(line)
	}
	r.Progress(fmt.Sprintf("%s office, %d results", office, r.results))
	signing, err := r.clerks.SignMany(ctx, r.results)
	if err != nil {
		return err
	}
	all := r.figures(waits[0], waits[1], waits[2], signing)
	for i := range all {
		all[i].Name = office + ": " + all[i].Name
	}
	return emitAll(r.emit, all...)
}

func (r *clerkRun) figures(good, bad, silent workday.Waits, signing time.Duration) (out []Measure) {
	for i, w := range []workday.Waits{good, bad, silent} {
		line := []string{"good", "bad", "silent"}[i] + " line"
		p99 := newMeasure("request on the "+line+", p99", "ms", percentile(times(w.Requests), 99))
		out = append(out,
			newMeasure("request on the "+line+", median", "ms", percentile(times(w.Requests), 50)),
			p99)
		if i > 0 {
			ratio := p99.Value / percentile(times(good.Requests), 99)
			out = append(out, newMeasure(p99.Name+" by the good line's", "times", ratio).atMost(lineGoal))
		}
	}
	for _, job := range workday.Jobs() {
		m := newMeasure(job+" on the bad line", "ms", percentile(bad.Jobs[job], 50))
		m = m.against("central system", percentile(r.peer.Jobs[job], 50))
		out = append(out, m.goal("ratio <= ", 1.0/peerGoal, m.Value*peerGoal <= m.PeerValue))
	}
	scans := percentile(slices.Concat(good.Scans, bad.Scans, silent.Scans), 90) / 1000
	filed := percentile(slices.Concat(good.Filed, bad.Filed, silent.Filed), 90) / 1000
	return append(out,
		newMeasure("a scan from the portal shown, p90", "s", filed),
		newMeasure("a scan shown, p90", "s", scans),
		newMeasure(fmt.Sprint(r.results, " results signed"), "s", signing.Seconds()))
}

func times(all []workday.Request) (out []time.Duration) {
	for _, r := range all {
		out = append(out, r.Took)
	}
	return out
}

// slowest has a line for each route that has had a slow request, sorted by name.
func slowest(all []workday.Request) (lines []string) {
	routes := map[string][]time.Duration{}
	for _, r := range all {
		routes[r.Route] = append(routes[r.Route], r.Took)
	}
	for _, route := range slices.Sorted(maps.Keys(routes)) {
		if took := routes[route]; percentile(took, 100) > slowRequest {
			lines = append(lines, fmt.Sprintf("slow: %s: median %v ms, p90 %v ms, at most %v ms",
				route, percentile(took, 50), percentile(took, 90), percentile(took, 100)))
		}
	}
	return lines
}

// percentile is in milliseconds.
func percentile(all []time.Duration, percent int) float64 {
	return round(slices.Sorted(slices.Values(all))[(len(all)*percent-1)/100].Seconds() * 1000)
}

// playBusy begins the first backup of all that the office has by then. Exports and uploads follow each other without
// a pause. It reports what the three have done, for a load that has failed would flatter the rest.
func (r *clerkRun) playBusy(ctx context.Context) error {
	r.Progress("begin a backup, an export and a stranger's uploads")
	if err := r.awaitLine(ctx); err != nil {
		return err
	}
	stranger, err := workday.BeginDraft(ctx, &r.office.Office)
	sentBefore := r.line.Bytes(0)
	if err == nil {
		err = r.office.beginBackup(ctx)
	}
	if err != nil {
		return err
	}
	exporting := repeat(func() error { return r.export(ctx) })
	uploading := repeat(func() error { return stranger.UploadAndRemove(ctx, r.scan) })
	err = r.playLines(ctx, "busy")
	exports, errExport := exporting()
	uploads, errUpload := uploading()
	if err = cmp.Or(err, errExport, errUpload); err != nil {
		return err
	}
	return emitAll(r.emit,
		newMeasure("busy: sent to the guardian", "MB", float64(r.line.Bytes(0)-sentBefore)/1e6),
		newMeasure("busy: whole exports", "times", float64(exports)),
		newMeasure("busy: a stranger's uploads", "times", float64(uploads)))
}

func (r *clerkRun) export(ctx context.Context) error {
	said, err := exec.CommandContext(ctx, r.Exe,
		"node", "export", "--data", r.office.Dir, "--to", "parquet:"+r.office.Dir+".tables", "--once", "--rebuild",
	).CombinedOutput()
	if err != nil {
		return fmt.Errorf("export: %w: %s", err, said)
	}
	return nil
}

// repeat calls f again and again in the background, until it fails or stop is called.
func repeat(f func() error) (stop func() (times int, err error)) {
	var work sync.WaitGroup
	var times int
	var err error
	ctx, cancel := context.WithCancel(context.Background())
	work.Go(func() {
		for ; ctx.Err() == nil && err == nil; times++ {
			err = f()
		}
	})
	return func() (int, error) { cancel(); work.Wait(); return times, err }
}
