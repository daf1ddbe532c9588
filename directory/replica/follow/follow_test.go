package follow

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory/client"
	"motcua/directory/directorytest"
	"motcua/replication"
	"motcua/replication/gossip"
	"motcua/replication/job"
	"motcua/replication/replicationtest"
	"motcua/replication/transport"
)

// TestAPlaceIsToldAtAPace: what the directory says wrongly is told at once, again when telling failed, and at most
// once a minute however often somebody says the contrary.
func TestAPlaceIsToldAtAPace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithTimeout(t.Context(), 10*time.Minute)
		defer stop()
		said, start := []time.Duration{}, time.Now()
		moved := make(chan struct{})
		close(moved)
		wrong, flapping := func() bool { return true }, func() <-chan struct{} { return moved }
		job.Run(ctx, nil, placeJob(wrong, flapping, func(context.Context) error {
			said = append(said, time.Since(start))
			if len(said) < 3 {
				return errors.New("no line")
			}
			return nil
		}))
		if len(said) < 5 || said[0] != 0 || said[1] > announcePause || len(said) > 13 {
			t.Errorf("told %d times, first at %v", len(said), said[:min(5, len(said))])
		}
		for i := 3; i < len(said); i++ {
			if said[i]-said[i-1] < announcePause {
				t.Fatalf("told at %v and %v", said[i-1], said[i])
			}
		}
	})
}

// TestTheDirectoryIsTriedAtAPace: while it is out of reach it is tried ever less often, at once when one of its
// servers is seen, and at the first pace again after it has answered.
func TestTheDirectoryIsTriedAtAPace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		tries, answers := make(chan time.Duration, 100), make(chan bool, 1)
		start, sighted := time.Now(), new(job.Signal)
		go job.Run(ctx, nil, editionJob(func(context.Context) error {
			tries <- time.Since(start)
			select {
			case <-answers:
				return nil
			default:
				return errors.New("no line")
			}
		}, sighted))
		time.Sleep(30 * time.Minute)
		synctest.Wait()
		if n := len(tries); n < 30 || n > 45 {
			t.Fatalf("tried %d times in half an hour", n)
		}
		for last := <-tries; len(tries) > 0; {
			at := <-tries
			if pause := at - last; pause > longestRetry || last == 0 && pause > editionRetry {
				t.Errorf("after %v a pause of %v", last, pause)
			}
			last = at
		}
		now := time.Since(start)
		answers <- true
		sighted.Send()
		synctest.Wait()
		if len(tries) != 2 || <-tries != now || <-tries != now {
			t.Fatalf("seen at %v, and not tried then", now)
		}
		time.Sleep(editionRetry)
		synctest.Wait()
		if len(tries) != 1 {
			t.Errorf("after an answer it was tried %d times in %v", len(tries), editionRetry)
		}
	})
}

// rumour is gossip that knows one peer.
type rumour gossip.Member

func (r rumour) Members() []gossip.Member      { return []gossip.Member{gossip.Member(r)} }
func (r rumour) Answering() []replication.Name { return []replication.Name{r.Name} }

// TestEditionsComeFromPeersWhileTheDirectoryIsAway: at once if gossip tells of them, and within a minute if not.
func TestEditionsComeFromPeersWhileTheDirectoryIsAway(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		net, book := replicationtest.NewNetwork(), replicationtest.NewBook()
		var installed atomic.Uint64
		open := func(name replication.Name, addr string, key byte) *Follower {
			id, cfg := directorytest.Identity(key), offline(t).cfg
			book.Add(name, addr, id.Public())
			l, err := transport.New(transport.Config{Name: name, Identity: id, Resolver: book, Conn: net.Listen(addr)})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { l.Close() })
			cfg.Link, cfg.Client = l, client.New(l, cfg.Replica)
			cfg.Installed = func() error { installed.Add(1); return nil }
			cfg.Answered = func() { t.Error("the directory is said to have answered") }
			return New(cfg)
		}
		behind, ahead := open("H32.1", "10.1.0.1:7400", 100), open("H32.2", "10.1.0.2:7400", 110)
		jobs := behind.Jobs(rumour{Name: "H32.2", Meta: gossip.Meta{Edition: 10}})
		go job.Run(t.Context(), behind.cfg.Log, jobs...)
		for i, within := range []time.Duration{3 * time.Second, time.Minute} {
			n := uint64(i + 1)
			if err := ahead.cfg.Replica.Install(signedEdition(t, 10*n, nil)); err != nil {
				t.Fatal(err)
			}
			behind.Seen("H32.2", 10)
			time.Sleep(within)
			if have := behind.cfg.Replica.Number(); have != 10*n || installed.Load() != n {
				t.Fatalf("edition %d, want %d; the node was told %d times", have, 10*n, installed.Load())
			}
		}
	})
}
