package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/rpc"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
	wal "github.com/hashicorp/raft-wal"

	"motcua/cmd/bench"
)

// bare is hashicorp/raft over raft-wal with next to nothing above them: rows in a map, no rules, no tables on disk,
// and clients that know who leads. What the directory adds to its own foundation shows beside it, and no more than it
// reaches is to be had there: over QUIC with certificates, as the directory's servers and clients meet, or in clear
// over TCP.
type bare struct {
	trio
	keys    *tls.Config // nil in clear
	addrs   []string
	clients [3][]*rpc.Client
	leads   atomic.Int32
}

// bareWord makes this program one of the three servers.
const bareWord = "serve-bare-raft"

func buildBare(context.Context, string) (bench.Opener, error) { return openBare(true) }

func buildBareClear(context.Context, string) (bench.Opener, error) { return openBare(false) }

func openBare(sealed bool) (bench.Opener, error) {
	exe, err := os.Executable()
	return func(ctx context.Context, dir string) (bench.Target, error) {
		b := &bare{trio: trio{exe: exe, dir: dir}}
		b.findLeader = b.leader
		if sealed {
			if _, b.keys, err = etcdKeys(dir); err != nil {
				return bench.Target{}, err
			}
			b.keys.NextProtos = []string{bareWord}
		}
		if err := b.open(ctx); err != nil {
			return bench.Target{}, errors.Join(fmt.Errorf("open bare raft: %w", err), b.Close())
		}
		return bench.Target{Store: b, Processes: b}, nil
	}, err
}

func (b *bare) open(ctx context.Context) error {
	addrs, err := freeAddrs(6)
	if err != nil {
		return err
	}
	b.addrs = addrs[:3]
	keys := "clear"
	if b.keys != nil {
		keys = b.dir
	}
	for i := range 3 {
		name := fmt.Sprintf("b%d", i)
		b.add(name, bareWord, filepath.Join(b.dir, name), strconv.Itoa(i), addrs[i], strings.Join(addrs[3:], ","), keys)
		if err := b.start(i); err != nil {
			return err
		}
	}
	return b.connect(ctx, 0, 1, 2)
}

// connect makes the connections to servers and finds who leads.
func (b *bare) connect(ctx context.Context, servers ...int) error {
	for _, i := range servers {
		b.clients[i] = nil
		for range bench.Connections {
			err := await(ctx, "a server of bare raft answers", func(context.Context) error {
				c, err := dialBare(raft.ServerAddress(b.addrs[i]), b.keys, time.Second)
				if err == nil {
					b.clients[i] = append(b.clients[i], rpc.NewClient(c))
				}
				return err
			})
			if err != nil {
				return err
			}
		}
	}
	_, err := b.leader(ctx)
	return err
}

func (b *bare) leader(ctx context.Context) (i int, err error) {
	err = await(ctx, "bare raft has a leader", func(context.Context) error {
		for i = range b.clients {
			var leads bool
			if b.clients[i][0].Call("Rows.Leads", Row{}, &leads) == nil && leads {
				b.leads.Store(int32(i))
				return nil
			}
		}
		return errNoLeader
	})
	return i, err
}

func (b *bare) call(client int, method string, r Row) error {
	var done bool
	return b.clients[b.leads.Load()][client%bench.Connections].Call(method, r, &done)
}

// Name implements bench.Store.
func (b *bare) Name() string {
	if b.keys == nil {
		return "bare raft in clear"
	}
	return "bare raft"
}

// Write implements bench.Store.
func (b *bare) Write(ctx context.Context, client int, n uint64) error {
	return b.ask(ctx, client, "Rows.Write", Row{etcdKey(client, bench.Key(client, n)), value(n)})
}

// Single implements bench.Store.
func (b *bare) Single(ctx context.Context, client int, n uint64) error {
	return b.Write(ctx, client, n)
}

// WriteSoon implements bench.Store: the next server is asked when one does not lead.
func (b *bare) WriteSoon(ctx context.Context, client int, n uint64) error {
	err := b.call(client, "Rows.Write", Row{etcdKey(client, bench.Key(client, n)), value(n)})
	if err != nil {
		b.leads.Store((b.leads.Load() + 1) % 3)
	}
	return err
}

// ask asks the leader, and whoever leads then where it ceases to.
func (b *bare) ask(ctx context.Context, client int, method string, r Row) error {
	err := b.call(client, method, r)
	if err == nil || ctx.Err() != nil {
		return err
	}
	if _, err := b.leader(ctx); err != nil {
		return err
	}
	return b.call(client, method, r)
}

// Read implements bench.Store.
func (b *bare) Read(ctx context.Context, client int, n uint64) error {
	return b.ask(ctx, client, "Rows.Read", Row{Key: etcdKey(client, bench.Key(client, n))})
}

// Revive implements bench.Processes.
func (b *bare) Revive(ctx context.Context) error {
	if err := b.start(b.killed); err != nil {
		return err
	}
	return b.connect(ctx, b.killed)
}

// Close implements bench.Processes.
func (b *bare) Close() error {
	for _, c := range slices.Concat(b.clients[:]...) {
		c.Close()
	}
	return b.close()
}

// Row is what the servers of bare raft are given.
type Row struct{ Key, Value string }

// Rows is one of the servers.
type Rows struct {
	raft *raft.Raft
	mu   sync.RWMutex
	rows map[string]string
}

// listenBare listens as servers of bare raft do.
func listenBare(addr string, keys *tls.Config) (raft.StreamLayer, error) {
	if keys != nil {
		return listenQUIC(addr, keys)
	}
	l, err := net.Listen("tcp", addr)
	return clearLayer{l}, err
}

// dialBare connects to a server of bare raft.
func dialBare(addr raft.ServerAddress, keys *tls.Config, patience time.Duration) (net.Conn, error) {
	if keys != nil {
		return dialQUIC(string(addr), keys, patience)
	}
	return net.DialTimeout("tcp", string(addr), patience)
}

// clearLayer is TCP without encryption.
type clearLayer struct{ net.Listener }

// Dial implements raft.StreamLayer.
func (clearLayer) Dial(addr raft.ServerAddress, patience time.Duration) (net.Conn, error) {
	return dialBare(addr, nil, patience)
}

// bareKeys reads the certificate that all have, nil in clear.
func bareKeys(dir string) (*tls.Config, error) {
	if dir == "clear" {
		return nil, nil
	}
	keys, err := readKeys(dir)
	if err != nil {
		return nil, err
	}
	keys.NextProtos = []string{bareWord}
	return keys, nil
}

// serveBare runs one server: a folder, its number, its clients' address, the addresses of Raft of all three, and the
// folder of the keys.
func serveBare(args []string) error {
	dir, clients, peers := args[0], args[2], strings.Split(args[3], ",")
	self, err := strconv.Atoi(args[1])
	if err == nil {
		err = os.MkdirAll(dir, 0o700)
	}
	if err != nil {
		return err
	}
	keys, err := bareKeys(args[4])
	if err != nil {
		return err
	}
	logs, err := wal.Open(dir)
	if err != nil {
		return err
	}
	conf := raft.DefaultConfig()
	conf.LocalID = raft.ServerID(peers[self])
	conf.HeartbeatTimeout, conf.ElectionTimeout, conf.LeaderLeaseTimeout = 250*time.Millisecond, 250*time.Millisecond,
		200*time.Millisecond
	conf.MaxAppendEntries, conf.BatchApplyCh, conf.LogLevel = 256, true, "ERROR"
	layer, err := listenBare(peers[self], keys)
	if err != nil {
		return err
	}
	t := raft.NewNetworkTransportWithLogger(layer, 8, 2*time.Second, hclog.NewNullLogger())
	cache, err := raft.NewLogCache(512, logs)
	if err != nil {
		return err
	}
	snaps := raft.NewDiscardSnapshotStore()
	var all raft.Configuration
	for _, p := range peers {
		all.Servers = append(all.Servers, raft.Server{ID: raft.ServerID(p), Address: raft.ServerAddress(p)})
	}
	if err := raft.BootstrapCluster(conf, cache, logs, snaps, t, all); err != nil &&
		!errors.Is(err, raft.ErrCantBootstrap) {
		return err
	}
	s := &Rows{rows: map[string]string{}}
	for c := range bench.Connections { // what is going to be read
		for key := range bench.Keys {
			s.rows[etcdKey(c, key)] = value(uint64(key))
		}
	}
	if s.raft, err = raft.NewRaft(conf, machine{s}, cache, logs, snaps, t); err != nil {
		return err
	}
	return s.serve(clients, keys)
}

func (s *Rows) serve(addr string, keys *tls.Config) error {
	server := rpc.NewServer()
	log.SetOutput(io.Discard) // net/rpc complains of methods that are not for clients
	if err := server.Register(s); err != nil {
		return err
	}
	l, err := listenBare(addr, keys)
	if err != nil {
		return err
	}
	server.Accept(l)
	return nil
}

// Write has a row decided.
func (s *Rows) Write(r Row, done *bool) error {
	*done = true
	return s.raft.Apply([]byte(r.Key+"\x00"+r.Value), 2*time.Second).Error()
}

// Read reads a row once a majority has said that this server still leads.
func (s *Rows) Read(r Row, found *bool) error {
	if err := s.raft.VerifyLeader().Error(); err != nil {
		return err
	}
	s.mu.RLock()
	defer s.mu.RUnlock()
	if _, *found = s.rows[r.Key]; !*found {
		return errors.New("bare raft does not have the record")
	}
	return nil
}

// Leads tells whether this server does.
func (s *Rows) Leads(_ Row, leads *bool) error {
	*leads = s.raft.State() == raft.Leader
	return nil
}

// machine applies the log to the rows.
type machine struct{ s *Rows }

// Apply implements raft.FSM.
func (m machine) Apply(l *raft.Log) any {
	key, value, _ := strings.Cut(string(l.Data), "\x00")
	m.s.mu.Lock()
	defer m.s.mu.Unlock()
	m.s.rows[key] = value
	return nil
}

// Snapshot implements raft.FSM: the measure is over before the log is long.
func (m machine) Snapshot() (raft.FSMSnapshot, error) {
	return nil, errors.New("bare raft keeps no snapshots")
}

// Restore implements raft.FSM.
func (m machine) Restore(io.ReadCloser) error { return errors.New("bare raft has no snapshots") }
