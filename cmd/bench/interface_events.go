package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/node/integration/dataset"
	nodeserver "motcua/node/server"
)

// eventRun measures events with two receivers at once: one follows the stream, one is a webhook.
type eventRun struct {
	*interfaceRun
	tool      *adminsocket.Client
	receivers []*sampleReceiver
}

// eventRate is how many acts a second are offered while the lag is measured.
const eventRate = 500

func (r *interfaceRun) events(ctx context.Context) (err error) {
	e := eventRun{interfaceRun: r}
	if e.tool, err = adminsocket.NewClient(r.office.Dir); err != nil {
		return err
	}
	var node nodeserver.Status
	if err := e.tool.Get(ctx, "/status", &node); err != nil {
		return err
	}
	for _, way := range [][]string{{"stream"}, {"webhook", "--listen", "127.0.0.1:0"}} {
		s := &sampleReceiver{name: way[0], dir: filepath.Join(filepath.Dir(r.office.Dir), way[0]), key: r.office.key}
		s.line = append([]string{
			r.Exe, "events", "receive", "--from", r.office.base, "--office", node.Office,
			"--province", node.Fingerprint.String(), "--out", s.dir,
		}, way[1:]...)
		defer s.kill()
		if err := s.start(); err != nil {
			return err
		}
		e.receivers = append(e.receivers, s)
	}
	if err := e.lag(ctx); err != nil {
		return err
	}
	return e.kills(ctx)
}

// catchUp waits until both receivers have the last event.
func (e *eventRun) catchUp(ctx context.Context) error {
	var page struct{ Next string }
	if err := e.office.call(ctx, http.MethodGet, "/events?after=now", "", &page); err != nil {
		return err
	}
	return each(ctx, len(e.receivers), len(e.receivers), func(i int) error {
		return e.receivers[i].await(ctx, page.Next)
	})
}

// lag measures from the time of an act until a receiver has checked it and has it on disk.
func (e *eventRun) lag(ctx context.Context) error {
	e.Progress("events behind")
	if err := e.catchUp(ctx); err != nil {
		return err
	}
	rounds, turn, began := 150, time.NewTicker(time.Second/eventRate), time.Now()
	defer turn.Stop()
	if e.Short {
		rounds = 3
	}
	err := each(ctx, programClients, programClients, func(int) (err error) {
		for c := (clerk{office: e.office}); err == nil && c.writes < rounds; err = c.write(ctx) {
			<-turn.C
		}
		return err
	})
	acts := rounds * programClients
	load := float64(acts) / time.Since(began).Seconds()
	if err := errors.Join(err, e.catchUp(ctx)); err != nil {
		return err
	}
	pause(ctx, 100*time.Millisecond) // for the last lines that they print
	err = e.emit(newMeasure("writes with two receivers", "1/s", load))
	for _, s := range e.receivers {
		if s.kill(); len(s.lags) < acts {
			return fmt.Errorf("the receiver by %s has told of %d events, not %d", s.name, len(s.lags), acts)
		}
		name, lags := "events behind, "+s.name, s.lags[len(s.lags)-acts:]
		err = errors.Join(err, e.emit(newMeasure(name+", median", "ms", median(lags))),
			e.emit(newMeasure(name+", most", "ms", slices.Max(lags))), s.start())
	}
	return err
}

// kills has acts done while node and receivers are killed, and compares the registers with the node's chains.
func (e *eventRun) kills(ctx context.Context) error {
	e.Progress("events over kills")
	acts, rounds := 10_000, 10
	if e.Short {
		acts, rounds = 150, 1
	}
	done, err := e.writeAndKill(ctx, acts, rounds)
	if err == nil {
		err = e.catchUp(ctx)
	}
	if err != nil {
		return err
	}
	signed, err := e.signed(ctx)
	if err != nil {
		return err
	}
	err = errors.Join(
		e.emit(newMeasure("events over kills", "events", float64(done)).atLeast(float64(acts))),
		e.emit(newMeasure("kills of the node and of each receiver", "kills", float64(rounds))))
	for _, s := range e.receivers {
		wrong := float64(faults(s.register(), signed))
		err = errors.Join(err,
			e.emit(newMeasure("events not applied once, "+s.name, "events", wrong).atMost(0)))
	}
	return err
}

// writeAndKill kills each process so many times, at random numbers of acknowledged acts. It returns that number.
func (e *eventRun) writeAndKill(ctx context.Context, acts, rounds int) (int64, error) {
	ctx, cancel := context.WithTimeout(ctx, 10*time.Minute)
	defer cancel()
	var done atomic.Int64
	var clerks sync.WaitGroup
	for range programClients {
		clerks.Go(func() {
			for c := (clerk{office: e.office}); done.Load() < int64(acts) && ctx.Err() == nil; {
				if c.write(ctx) == nil {
					done.Add(1)
				} else {
					pause(ctx, 100*time.Millisecond)
				}
			}
		})
	}
	node := func() error { return errors.Join(e.office.Kill(), e.office.Start(startTime)) }
	victims := []func() error{node, e.receivers[0].restart, e.receivers[1].restart}
	err := each(ctx, len(victims), len(victims), func(i int) error {
		for _, at := range slices.Sorted(slices.Values(rand.Perm(acts)[:rounds])) {
			for done.Load() < int64(at) && ctx.Err() == nil {
				pause(ctx, 5*time.Millisecond)
			}
			if ctx.Err() != nil {
				return nil
			}
			if err := victims[i](); err != nil {
				cancel()
				return err
			}
		}
		return nil
	})
	clerks.Wait()
	return done.Load(), errors.Join(err, ctx.Err())
}

// signed returns the ids of all events. It has them from an export, which goes through the chains and not the feed.
func (e *eventRun) signed(ctx context.Context) (map[string]bool, error) {
	ids, ask := map[string]bool{}, dataset.Request{Purpose: dataset.Statistics}
	for more := true; more; {
		var b dataset.Batch
		if err := e.tool.Post(ctx, "/export", ask, &b); err != nil {
			return nil, err
		}
		for _, t := range b.Tables {
			for _, row := range t.Rows {
				if t.Name == "qua_trinh_xu_ly" {
					ids[row[0]] = true
				}
			}
		}
		ask.Cursor, more = b.Cursor, b.More
	}
	return ids, nil
}
