package bench

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"time"
)

// programClients is how many requests a program has in progress.
const programClients = 32

// interfaceRun is one run of the measurements of the interface for programs.
type interfaceRun struct {
	Config
	office   *loneOffice
	dossiers []string
	emit     func(Measure) error
}

// Interface measures what a program gets from one node that reaches no directory, and gives emit each figure.
func Interface(ctx context.Context, c Config, emit func(Measure) error) error {
	if c.Progress == nil {
		c.Progress = func(string) {}
	}
	r := &interfaceRun{Config: c, emit: untilStopped(ctx, emit)}
	if err := atLoneOffice(ctx, c, &r.office, r.writes, r.reads, r.events); err != nil {
		return fmt.Errorf("bench interface: %w", err)
	}
	return nil
}

// measure emits the median rate of an operation.
func (r *interfaceRun) measure(ctx context.Context, name string, op Op) error {
	r.Progress(name)
	rounds, warm, load := 3, 500*time.Millisecond, 2*time.Second
	if r.Short {
		rounds, warm, load = 1, 100*time.Millisecond, 400*time.Millisecond
	}
	rates := make([]float64, rounds)
	for i := range rates {
		var err error
		if rates[i], err = rate(ctx, programClients, warm, load, op); err != nil {
			return err
		}
	}
	m := newMeasure(fmt.Sprintf("%s/%d", name, programClients), "1/s", median(rates))
	return r.emit(m)
}

// writes measures acts that are signed and on disk when they are answered. One in three hands a dossier in.
func (r *interfaceRun) writes(ctx context.Context) error {
	clerks := make([]clerk, programClients)
	// The first act waits until the node has given up on its directory.
	err := each(ctx, len(clerks), len(clerks), func(i int) error {
		clerks[i].office = r.office
		return clerks[i].write(ctx)
	})
	if err != nil {
		return err
	}
	write := func(ctx context.Context, i int, _ uint64) error { return clerks[i].write(ctx) }
	err = r.measure(ctx, "writes", write)
	for _, c := range clerks {
		r.dossiers = append(r.dossiers, c.dossiers...)
	}
	return err
}

// reads measures whole dossiers, chosen at random. The first look at each is recorded on disk, as for people.
func (r *interfaceRun) reads(ctx context.Context) error {
	get := func(path func() string) Op {
		return func(ctx context.Context, _ int, _ uint64) error {
			return r.office.call(ctx, http.MethodGet, path(), "", nil)
		}
	}
	dossier := func() string { return "/dossiers/" + r.dossiers[rand.IntN(len(r.dossiers))] }
	if err := r.measure(ctx, "reads", get(dossier)); err != nil {
		return err
	}
	if err := r.measure(ctx, "reads of a state", get(func() string { return dossier() + "/state" })); err != nil {
		return err
	}
	return r.measure(ctx, "lists of 50", get(func() string { return "/dossiers" }))
}
