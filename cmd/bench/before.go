package bench

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"time"
)

// peerBefore names another build as the peer of a measure.
const peerBefore = "before"

// Comparison has two builds of the program run one benchmark in turns.
type Comparison struct {
	Before, After string   // their files
	Args          []string // of a benchmark that prints JSON
	Turns         int      // how often each runs
	Log           io.Writer
}

// Measure emits the median of each measure of After, with that of Before as its peer. The build that has ended one
// turn begins the next, so a machine that grows slower favours neither.
func (c Comparison) Measure(ctx context.Context, emit func(Measure) error) error {
	builds, all := [2]string{c.Before, c.After}, [2][]Measure{}
	for turn := range c.Turns {
		for _, i := range []int{turn % 2, 1 - turn%2} {
			fmt.Fprintf(c.Log, "\nturn %d of %d: %s\n", turn+1, c.Turns, builds[i])
			some, err := c.run(ctx, builds[i])
			if err != nil {
				return fmt.Errorf("benchmark of %s: %w", builds[i], err)
			}
			all[i] = append(all[i], some...)
		}
	}
	return emitAll(emit, sideBySide(all[0], all[1])...)
}

func (c Comparison) run(ctx context.Context, build string) (all []Measure, err error) {
	cmd := exec.CommandContext(ctx, build, c.Args...)
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) } // it ends its servers, and removes their data
	cmd.Stderr, cmd.WaitDelay = c.Log, time.Minute
	out, err := cmd.Output()
	if err != nil {
		return nil, err
	}
	for line := range bytes.Lines(out) {
		var m Measure
		if json.Unmarshal(line, &m) != nil || m.Name == "" {
			return nil, fmt.Errorf("%.60q is no measure; give a build of motcua", line)
		}
		all = append(all, m)
	}
	if len(all) == 0 {
		return nil, errors.New("it has printed no measure; give a build of motcua")
	}
	return all, nil
}

// sideBySide pairs the medians of two builds. A measure with a peer of its own keeps its line, and gets a second one.
func sideBySide(before, after []Measure) (out []Measure) {
	before = middleRuns(before)
	for _, m := range middleRuns(after) {
		i := slices.IndexFunc(before, m.sameAs)
		if i < 0 || m.Peer != "" {
			out = append(out, m)
			m = Measure{Name: m.Name, Unit: m.Unit, Value: m.Value}
		}
		if i < 0 {
			continue
		}
		if m = m.against(peerBefore, before[i].Value); !slices.ContainsFunc(out, m.sameAs) {
			out = append(out, m)
		}
	}
	return out
}

// middleRuns keeps of each measure the run with the middle value, with the peer and the verdict of that run.
func middleRuns(all []Measure) (out []Measure) {
	for _, m := range all {
		if slices.ContainsFunc(out, m.sameAs) {
			continue
		}
		runs := slices.DeleteFunc(slices.Clone(all), func(x Measure) bool { return !m.sameAs(x) })
		slices.SortFunc(runs, func(a, b Measure) int { return cmp.Compare(a.Value, b.Value) })
		out = append(out, runs[(len(runs)-1)/2])
	}
	return out
}

func (m Measure) sameAs(x Measure) bool {
	return m.Name == x.Name && m.Unit == x.Unit && m.Peer == x.Peer
}
