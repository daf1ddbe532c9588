package bench

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/directorytest/populate"
	"motcua/directory/server"
	"motcua/directory/server/atrest"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
	"motcua/replication"
	"motcua/replication/storage/keyfile"
	"motcua/replication/transport"
)

// hotTracks is how many dossiers the local reads are about: those that a province has in progress.
const hotTracks = 16_000

// alone measures what no peer is measured at: three servers that hold a whole province.
func (r *run) alone(ctx context.Context) error {
	f := &fleet{dir: filepath.Join(r.dir, "province")}
	defer func() { r.Progress("remove the data") }()
	if err := os.Mkdir(f.dir, 0o700); err != nil {
		return err
	}
	err := r.province(ctx, f)
	return errors.Join(err, f.Close())
}

func (r *run) province(ctx context.Context, f *fleet) error {
	if err := f.found(r.Exe); err != nil {
		return err
	}
	r.Progress(fmt.Sprintf("make a province of %d accounts and %d tracks", r.size.Accounts, r.size.Tracks))
	if err := f.plant(ctx, r.size); err != nil {
		return err
	}
	if err := f.launch(ctx); err != nil {
		return err
	}
	if err := r.restarts(ctx, f); err != nil {
		return err
	}
	for _, m := range f.servers {
		m.Stop(stopTime)
	}
	return r.localReads(ctx, f)
}

// plant gives each server the same tables.
func (f *fleet) plant(ctx context.Context, size populate.Size) error {
	id, err := machinekey.Generate()
	if err != nil {
		return err
	}
	now := time.Now().UnixMilli()
	first := f.servers[0].Dir
	err = cluster.Plant(first, f.genesis, now, func(add func(command.Command) error) error {
		return size.Commands(f.genesis, id.Public(), now, func(c command.Command) error {
			if err := context.Cause(ctx); err != nil {
				return err
			}
			return add(c)
		})
	})
	if err != nil {
		return err
	}
	key, err := atrest.ReadKey(filepath.Join(first, cluster.KeyFile))
	for _, m := range f.servers[1:] {
		err = errors.Join(err, key.Save(filepath.Join(m.Dir, cluster.KeyFile)))
		for _, part := range []string{"raft", "tables"} {
			if err == nil {
				err = os.CopyFS(filepath.Join(m.Dir, part), stoppableFS{ctx, os.DirFS(filepath.Join(first, part))})
			}
		}
	}
	return err
}

// restarts kills each server once and measures until it answers again, and the memory that it then takes.
func (r *run) restarts(ctx context.Context, f *fleet) error {
	var took, anonymous []float64
	for _, m := range f.servers {
		r.Progress("kill and start " + m.Name)
		if err := m.Kill(); err != nil {
			return err
		}
		_, s, err := f.leader(ctx)
		if err != nil {
			return err
		}
		began := time.Now()
		if err := m.Start(startTime); err != nil {
			return err
		}
		if err := m.await(ctx,
			func(now server.Status) bool { return now.Leader != "" && now.Applied >= s.Applied }); err != nil {
			return err
		}
		took = append(took, time.Since(began).Seconds())
		pause(ctx, r.rest)
		use, err := memoryOf(m.PID())
		if err != nil {
			return err
		}
		anonymous = append(anonymous, use.anonymous)
	}
	what := fmt.Sprintf("%d accounts, %d tracks", r.size.Accounts, r.size.Tracks)
	ready := newMeasure("restart with "+what+", worst of 3", "s", slices.Max(took))
	memory := newMeasure("memory after it, anonymous", "MiB", slices.Max(anonymous))
	return emitAll(r.emit, ready, memory)
}

// localReads opens a server's tables in this process and looks dossiers up in them. No other server runs: a local read
// asks nobody.
func (r *run) localReads(ctx context.Context, f *fleet) error {
	r.Progress("local reads in process")
	conn, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	id, err := keyfile.Load(filepath.Join(f.servers[0].Dir, "identity.pem"))
	if err != nil {
		return errors.Join(err, conn.Close())
	}
	l, err := transport.New(transport.Config{
		Name: replication.Name(f.servers[0].Name), Identity: id, Resolver: nobody{}, Conn: conn,
	})
	if err != nil {
		return errors.Join(err, conn.Close())
	}
	defer l.Close()
	c, err := cluster.Open(cluster.Config{Dir: f.servers[0].Dir, Self: f.servers[0].Name, Genesis: f.genesis, Link: l})
	if err != nil {
		return err
	}
	perSecond, err := rate(ctx, runtime.GOMAXPROCS(0), r.warm, r.load, func(ctx context.Context, _ int, _ uint64) error {
		return readTrack(ctx, c, rand.IntN(min(hotTracks, r.size.Tracks)))
	})
	if err = errors.Join(err, c.Close()); err != nil {
		return err
	}
	return r.emit(newMeasure("local reads in process", "1/s", perSecond))
}

// readTrack reads one dossier's track.
func readTrack(ctx context.Context, c *cluster.Cluster, i int) error {
	return c.Read(ctx, cluster.Local, func(t state.Reader, _ uint64) error {
		v, ok, err := state.TrackOf(t, populate.Code(i))
		if err == nil && (!ok || v.Root != populate.Office) {
			err = directory.Errorf("read", directory.NotFound, "the track of %s is not there", populate.Code(i))
		}
		return err
	})
}
