package bench

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"os"
	"sync/atomic"
	"time"
)

const mostDesks = 64

// The states of the node's connection, as the names of measures give them.
const (
	online  = "with the directory in reach"
	offline = "with the line cut"
)

// acceptRun is one run of the measurements of acceptances.
type acceptRun struct {
	Config
	office        *deskOffice
	peer          *postgresDesks // nil where it cannot be started
	rounds, count int            // count is the acceptances of one turn
	emit          func(Measure) error
}

// Acceptances measures how many submissions one node accepts in a second, signed and on its disk. PostgreSQL does the
// same in turns, unsigned. The node has its directory in reach at first, and then its line is cut.
func Acceptances(ctx context.Context, c Config, emit func(Measure) error) (err error) {
	r := &acceptRun{Config: c, rounds: 5, count: 1500, emit: untilStopped(ctx, emit)}
	if c.Short {
		r.rounds, r.count = 1, 2*mostDesks
	}
	if err := inScratch(c.Dir, func(dir string) error { return r.run(ctx, dir) }); err != nil {
		return fmt.Errorf("bench desk: %w", err)
	}
	return nil
}

// inScratch gives f a folder below dir, and removes it afterwards.
func inScratch(dir string, f func(dir string) error) error {
	dir, err := os.MkdirTemp(dir, "motcua-bench-")
	if err != nil {
		return err
	}
	return errors.Join(f(dir), os.RemoveAll(dir))
}

func (r *acceptRun) run(ctx context.Context, dir string) (err error) {
	r.Progress("start PostgreSQL")
	if r.peer, err = openPostgresDesks(ctx, r.Dir, mostDesks); err != nil {
		r.Progress(fmt.Sprintf("no peer: %v\n", err))
	} else {
		defer func() { err = errors.Join(err, r.peer.close()) }()
	}
	r.Progress("enrol an office")
	if r.office, err = openDeskOffice(ctx, r.Exe, dir); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, r.office.close()) }()
	if err := r.withDirectory(ctx); err != nil {
		return err
	}
	for _, desks := range []int{1, 8, mostDesks} {
		if err := r.compare(ctx, offline, desks); err != nil {
			return err
		}
	}
	return r.bytesOfADossier(ctx)
}

// turn has desks make count calls between them, and returns the calls a second.
func turn(ctx context.Context, desks, count int, call func(desk, n int) error) (float64, error) {
	awaitRest(ctx)
	var next atomic.Int64
	began := time.Now()
	err := each(ctx, desks, desks, func(desk int) error {
		for n := int(next.Add(1)); n <= count && ctx.Err() == nil; n = int(next.Add(1)) {
			if err := call(desk, n-1); err != nil {
				return err
			}
		}
		return ctx.Err()
	})
	return float64(count) / time.Since(began).Seconds(), err
}

// ourTurn returns the acceptances a second, and the milliseconds of processor time for each. Those include what the
// node does about them afterwards.
func (r *acceptRun) ourTurn(ctx context.Context, desks, count int) (rate, cost float64, err error) {
	codes, err := r.office.fileAll(ctx, count, mostDesks)
	if err != nil {
		return 0, 0, err
	}
	awaitRest(ctx)
	before, errBefore := processorOf(os.Getpid())
	rate, err = turn(ctx, desks, count, func(_, n int) error { _, err := r.office.accept(ctx, codes[n]); return err })
	awaitRest(ctx)
	after, errAfter := processorOf(os.Getpid())
	return rate, (after - before).Seconds() * 1000 / float64(count), errors.Join(err, errBefore, errAfter)
}

// withDirectory measures the desks while the directory's three servers run. Then it ends those.
func (r *acceptRun) withDirectory(ctx context.Context) error {
	for _, desks := range []int{1, mostDesks} {
		if err := r.compare(ctx, online, desks); err != nil {
			return err
		}
	}
	if err := r.office.directory.Close(); err != nil {
		return err
	}
	_, _, err := r.ourTurn(ctx, 1, 1) // the node notices that its directory is gone
	return err
}

// compare has node and peer take turns. Their ratio has no goal, because PostgreSQL signs nothing.
func (r *acceptRun) compare(ctx context.Context, line string, desks int) error {
	var ours, costs, transactions, statements []float64
	for i := range r.rounds {
		r.Progress(fmt.Sprintf("%d desks %s, round %d of %d", desks, line, i+1, r.rounds))
		rate, cost, err := r.ourTurn(ctx, desks, r.count)
		ours, costs = append(ours, rate), append(costs, cost)
		if err == nil && r.peer != nil {
			rate, err = turn(ctx, desks, r.count, func(desk, _ int) error { return r.peer.transaction(desk) })
			transactions = append(transactions, rate)
		}
		if err == nil && r.peer != nil {
			rate, err = turn(ctx, desks, r.count, func(desk, _ int) error { return r.peer.statement(desk) })
			statements = append(statements, rate)
		}
		if err != nil {
			return fmt.Errorf("%d desks: %w", desks, err)
		}
	}
	m := newMeasure(fmt.Sprint("acceptances ", line, "/", desks), "1/s", median(ours))
	all := []Measure{m}
	if r.peer != nil {
		all = []Measure{
			m.against("PostgreSQL", median(transactions)),
			m.against("PostgreSQL, one statement", median(statements)),
		}
	}
	name := fmt.Sprint("processor time of an acceptance/", desks)
	if line == online {
		name = fmt.Sprint("processor time of an acceptance ", line, "/", desks)
	}
	cost := newMeasure(name, "ms", median(costs))
	return emitAll(r.emit, append(all, cost)...)
}

func emitAll(emit func(Measure) error, all ...Measure) error {
	for _, m := range all {
		if err := emit(m); err != nil {
			return err
		}
	}
	return nil
}

// bytesOfADossier measures the keys and values that the store keeps of a dossier with four events. Its papers are
// elsewhere.
func (r *acceptRun) bytesOfADossier(ctx context.Context) error {
	for _, desks := range []int{1, mostDesks} {
		r.Progress(fmt.Sprintf("whole dossiers at %d desks", desks))
		before, _, err := r.office.services.Store.Dump(ctx, io.Discard, math.MaxUint64)
		if err != nil {
			return err
		}
		n := r.count / 4
		codes, err := r.office.fileAll(ctx, n, desks)
		if err == nil {
			err = each(ctx, n, desks, func(i int) error { return r.office.finish(ctx, codes[i]) })
		}
		var rows bytes.Buffer
		_, _, errAfter := r.office.services.Store.Dump(ctx, &rows, before)
		if err = errors.Join(err, errAfter); err != nil {
			return err
		}
		name := fmt.Sprint("keys and values of a dossier with four events/", desks)
		size := newMeasure(name, "KB", float64(rows.Len())/1000/float64(n))
		if err := r.emit(size); err != nil {
			return err
		}
	}
	return nil
}
