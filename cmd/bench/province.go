package bench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"time"

	"motcua/cmd/bench/workday"
	"motcua/replication/storage/disk"
)

// FewestOffices are the centre, a district and three communes: one to cut, one to kill, one to measure.
const FewestOffices = 5

// ProvinceConfig says which province to measure. A short run has no smaller provinces beside it.
type ProvinceConfig struct {
	Config
	Offices, Dossiers int
	Port              int  // the first on 127.0.0.1
	Keep              bool // leave folders and logs
}

// footprint is what a province uses at one moment. Memory is in MB.
type footprint struct {
	resident, anonymous float64 // mean of the steady communes
	proportional        float64 // likewise, with shared pages divided among those who use them
	sent                float64 // their mean bytes since the start
	largest, server     float64 // resident: the largest node, the largest server
	all                 float64 // of all processes; shared pages count once
}

// provinceFigures are those of one run. Times are in seconds, sizes in bytes, loads in cores.
type provinceFigures struct {
	founded, ready, settled, firstPage float64
	nodesLoad, serversLoad, idleWire   float64
	filing, day, caughtUp              float64
	dayProcessor                       float64 // seconds of all processes but the one that is killed
	soundFiling                        float64 // dossiers a second before the faults
	morning, opening, evening          footprint
	disk, allDisks, tables             float64
	laws                               map[string]error
}

// Province runs a province of real processes through a working day, and checks the laws over all stores. Its peer is a
// province of a tenth of the offices, each as busy; that one's peer has a tenth of the dossiers. A broken law is
// returned as an error after all figures are emitted.
func Province(ctx context.Context, c ProvinceConfig, emit func(Measure) error) error {
	if err := c.checkRoom(); err != nil {
		return err
	}
	began, whole := time.Now(), &provinceRun{ProvinceConfig: c, watch: restWatch}
	var peers []*provinceRun
	if c.Short {
		whole.watch = 2 * time.Second
	} else {
		peers = c.smaller()
	}
	if err := runProvinces(ctx, append(peers, whole)); err != nil {
		return fmt.Errorf("bench province: %w", err)
	}
	all := whole.measures()
	if peers != nil {
		all = slices.Concat(whole.beside(peers[0], (*provinceRun).measures),
			growth("offices", whole, peers[0], 1.5), growth("dossiers", peers[0], peers[1], 10))
	}
	all = append(all, newMeasure("whole run", "s", time.Since(began).Seconds()))
	if err := emitAll(emit, all...); err != nil {
		return err
	}
	return brokenLaws(append(peers, whole))
}

func (c ProvinceConfig) checkRoom() error {
	const reserve, office, dossier = 2 << 30, 36 << 20, 12 * workday.PaperSize
	dir, need := cmp.Or(c.Dir, os.TempDir()), reserve+uint64(c.Offices)*office+uint64(c.Dossiers)*dossier
	free, err := disk.Free(dir)
	if err == nil && free < need {
		return fmt.Errorf("bench province: %s has %.1f GB free and the run needs %.1f; choose another --dir, or fewer "+
			"--offices", dir, float64(free)/1e9, float64(need)/1e9)
	}
	return err
}

func (c ProvinceConfig) smaller() []*provinceRun {
	c.Port += c.Offices + 10
	c.Offices, c.Dossiers = max(c.Offices/10, FewestOffices), max(c.Dossiers/10, 1)
	quiet := c
	quiet.Dossiers, quiet.Port = max(c.Dossiers/10, 1), c.Port+c.Offices+10
	return []*provinceRun{{ProvinceConfig: c, watch: restWatch}, {ProvinceConfig: quiet, watch: restWatch}}
}

// runProvinces takes provinces through all steps. They work in turns, and wait together. Pass the largest last. It
// starts last, so that no other start disturbs it. It works first, so that no other idles long before its evening.
func runProvinces(ctx context.Context, runs []*provinceRun) error {
	for _, r := range runs {
		defer r.close()
	}
	inTurns, atOnce, lastFirst := 1, len(runs), slices.Clone(runs)
	slices.Reverse(lastFirst)
	if err := each(ctx, len(runs), inTurns, func(i int) error { return runs[i].open(ctx) }); err != nil {
		return err
	}
	for _, step := range []struct {
		do    func(*provinceRun, context.Context) error
		width int
	}{
		{(*provinceRun).settle, atOnce}, {(*provinceRun).rest, atOnce},
		{(*provinceRun).workDay, inTurns}, {(*provinceRun).catchUp, atOnce}, {(*provinceRun).evening, atOnce},
		{(*provinceRun).firstPage, inTurns}, {(*provinceRun).checkLaws, atOnce},
	} {
		if err := each(ctx, len(runs), step.width, func(i int) error { return step.do(lastFirst[i], ctx) }); err != nil {
			return err
		}
	}
	return nil
}

const atRestAfter = "at rest after"

func (r *provinceRun) measures() []Measure {
	g := r.got
	all := []Measure{
		newMeasure("founded and enrolled", "s", g.founded),
		newMeasure("all offices ready", "s", g.ready),
		newMeasure(atRestAfter, "s", g.settled),
		newMeasure("at rest/processor", "% of a core", 100*(g.nodesLoad+g.serversLoad)),
		newMeasure("at rest/processor of the directory", "% of a core", 100*g.serversLoad),
		newMeasure("at rest/memory of all", "GB", g.morning.all/1000),
		newMeasure("at rest/memory of an office", "MB", g.morning.resident),
		newMeasure("at rest/memory of an office, anonymous", "MB", g.morning.anonymous),
		newMeasure("at rest/memory of an office, proportional", "MB", g.morning.proportional),
		newMeasure("at rest/memory of the largest office", "MB", g.morning.largest),
		newMeasure("at rest/sent by an office", "B/s", g.idleWire),
		newMeasure("filing through the pages", "1/s", g.soundFiling),
		newMeasure("filing, whole day with its faults", "1/s", float64(r.Dossiers)/g.filing),
		newMeasure("working day", "s", g.day),
		newMeasure("working day/processor time a dossier", "ms", 1000*g.dayProcessor/float64(r.Dossiers)),
		newMeasure("caught up after the cut", "s", g.caughtUp),
		newMeasure("evening/memory of all", "GB", g.evening.all/1000),
		newMeasure("evening/memory of an office", "MB", g.evening.resident),
		newMeasure("evening/memory of an office, anonymous", "MB", g.evening.anonymous),
		newMeasure("evening/memory of the largest office", "MB", g.evening.largest),
		newMeasure("evening/memory of a directory server", "MB", g.evening.server),
		newMeasure("evening/disk of all", "MB", g.allDisks/1e6),
		newMeasure("evening/tables of the directory", "MB", g.tables/1e6),
		newMeasure("first page after a kill", "s", g.firstPage),
		newMeasure("law/the counter never stops", "dossiers filed with the line cut", r.filedWhileCut()).atLeast(1),
	}
	for _, law := range slices.Sorted(maps.Keys(g.laws)) {
		all = append(all, newMeasure("law/"+law, "holds", float64(oneIf(g.laws[law] == nil))).atLeast(1))
	}
	return all
}

func (r *provinceRun) filedWhileCut() (n float64) {
	for _, h := range r.day.Said.Handed[faultsFrom*r.Dossiers/workingHours:] {
		n += float64(oneIf(slices.ContainsFunc(r.cut, func(o *workday.Office) bool { return o.Code == h.Portal })))
	}
	return n
}

// needs are what one commune has taken by the evening.
func (r *provinceRun) needs() []Measure {
	return []Measure{
		newMeasure("memory", "MB", r.got.evening.resident), newMeasure("disk", "MB", r.got.disk/1e6),
		newMeasure("bytes sent", "MB", (r.got.evening.sent-r.got.opening.sent)/1e6),
	}
}

// beside sets some figures against the same of a peer.
func (r *provinceRun) beside(peer *provinceRun, figures func(*provinceRun) []Measure) []Measure {
	ours := figures(r)
	for i, theirs := range figures(peer) {
		if theirs.Name != atRestAfter { // the peer came to rest while the others started
			ours[i] = ours[i].against(fmt.Sprintf("%d offices, %d dossiers", peer.Offices, peer.Dossiers), theirs.Value)
		}
	}
	return ours
}

// growth compares an office's needs in two provinces. The goal is a ratio of at most limit.
func growth(of string, large, small *provinceRun, limit float64) []Measure {
	all := large.beside(small, (*provinceRun).needs)
	for i, m := range all {
		m.Name = "tenfold " + of + "/" + m.Name + " of an office"
		all[i] = m.goal("ratio <= ", limit, m.Ratio <= limit)
	}
	return all
}

func brokenLaws(runs []*provinceRun) error {
	var errs []error
	for _, r := range runs {
		for law, err := range r.got.laws {
			if err != nil {
				errs = append(errs, fmt.Errorf("%d offices: the law %q is broken: %.600s", r.Offices, law, err))
			}
		}
	}
	return errors.Join(errs...)
}
