// Package monitor monitors nodes: it tells a directory server which are up, and in what state.
//
// It asks over the connections that the nodes keep, so no office has to open a port. It does not use Raft, so it also
// works when the directory has lost its majority. It keeps the time at which it last saw each node in one file, so
// that "away since" survives a restart. Losing that file does no harm.
package monitor

import (
	"cmp"
	"context"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/directory/health"
	"motcua/directory/input"
	"motcua/replication"
	"motcua/replication/gossip"
	"motcua/replication/job"
	"motcua/replication/transport"
)

const (
	lookEvery = 30 * time.Second // who is there; it costs no traffic
	askEvery  = 5 * time.Minute  // while nobody wants to know
	freshFor  = 10 * time.Second // however many want to know
	askTime   = 4 * time.Second
)

// Monitor is safe for concurrent use once its fields are set.
type Monitor struct {
	File   string
	Link   *transport.Transport
	Gossip *gossip.Gossip
	Now    func() time.Time
	Log    *slog.Logger

	// turn is full while nodes are asked, so that those who want to know share one round. It is no mutex, because a
	// simulated clock stands still while somebody waits for one.
	turn  chan struct{}
	made  sync.Once
	nodes map[directory.OfficeCode]health.Sighting
	asked time.Time

	failing atomic.Pointer[[]string]
	seen    sync.Map // of office codes
}

// HasSeen tells whether this server has ever seen an office's node. It asks nobody, and does not wait.
func (m *Monitor) HasSeen(office directory.OfficeCode) bool {
	_, ok := m.seen.Load(office)
	return ok
}

// FailingTargets names the backup targets that failed a node, by the last reports. It asks nobody, and does not wait.
func (m *Monitor) FailingTargets() []string {
	if names := m.failing.Load(); names != nil {
		return slices.Clone(*names)
	}
	return nil
}

// publish copies from the sightings what is read without waiting.
func (m *Monitor) publish() {
	var names []string
	for office, s := range m.nodes {
		if !s.Seen.IsZero() {
			m.seen.Store(office, true)
		}
		if name := s.FailingTarget(); name != "" && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	m.failing.Store(&names)
}

// Jobs look who is there, and keep the sightings in the file.
func (m *Monitor) Jobs() []job.Job {
	look := func(ctx context.Context) error {
		m.sightings(ctx, askEvery)
		return nil
	}
	keep := func(context.Context) error { return m.keep() }
	keepLast := func() {
		if err := m.keep(); err != nil {
			m.Log.Warn("when nodes were last seen is not kept", "err", err)
		}
	}
	return []job.Job{
		{Name: "monitor/look", Do: look, Delay: lookEvery, Every: lookEvery, Stop: keepLast},
		{Name: "monitor/save", Do: keep, Delay: askEvery, Every: askEvery},
	}
}

// Sightings asks all nodes in reach, and returns what is known of each node that was ever seen.
func (m *Monitor) Sightings(ctx context.Context) map[directory.OfficeCode]health.Sighting {
	return m.sightings(ctx, freshFor)
}

func (m *Monitor) sightings(ctx context.Context, fresh time.Duration) map[directory.OfficeCode]health.Sighting {
	defer m.takeTurn()()
	m.look()
	if m.Now().Sub(m.asked).Abs() >= fresh {
		m.askAll(ctx)
		m.asked = m.Now()
	}
	m.publish()
	return maps.Clone(m.nodes)
}

func (m *Monitor) takeTurn() (done func()) {
	m.made.Do(func() { m.turn = make(chan struct{}, 1) })
	m.turn <- struct{}{}
	return func() { <-m.turn }
}

// look notes who is there. A node that gossip sees is, whomever it has its line to.
func (m *Monitor) look() {
	if m.nodes == nil {
		m.load()
	}

	there := map[replication.Name]gossip.Meta{}
	for _, name := range m.Link.Connected() {
		there[name] = gossip.Meta{}
	}
	for _, member := range m.Gossip.Members() {
		there[member.Name] = member.Meta
	}
	for code, s := range m.nodes {
		s.Up = false
		m.nodes[code] = s
	}
	now := m.Now()
	for name, says := range there {
		code := directory.OfficeCode(name)
		if code.Validate() != nil { // a server
			continue
		}
		s := m.nodes[code]
		s.Up, s.Seen = true, now
		if s.Pulse == nil || now.Sub(s.Told) > 2*askEvery { // else its own word is fresher than gossip
			s.Version, s.Edition = cmp.Or(input.Line(says.Version), s.Version), cmp.Or(says.Edition, s.Edition)
		}
		m.nodes[code] = s
	}
}

func (m *Monitor) askAll(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, askTime)
	defer cancel()
	var asking sync.WaitGroup
	var noting sync.Mutex
	for code, s := range maps.Clone(m.nodes) {
		if !s.Up {
			continue
		}
		asking.Go(func() {
			if err := m.ask(ctx, code, &s); err != nil {
				m.Log.Debug("a node has not told how it is", "peer", code, "err", err)
				return
			}
			noting.Lock()
			defer noting.Unlock()
			m.nodes[code] = s
		})
	}
	asking.Wait()
}

func (m *Monitor) ask(ctx context.Context, code directory.OfficeCode, s *health.Sighting) error {
	before := m.Now()
	st, err := m.Link.Dial(ctx, replication.Name(code), health.Protocol)
	if err != nil {
		return err
	}
	defer st.Close()
	defer context.AfterFunc(ctx, st.Cancel)()
	var p health.Pulse
	if err := st.Receive(&p, health.MaxPulse); err != nil {
		return err
	}
	s.Pulse, s.Told, s.Version, s.Edition = &p, m.Now(), input.Line(p.Version), p.Edition
	// Its clock was read somewhere between the question and the answer, so a slow line makes no clock wrong.
	s.Ahead = float64(p.Clock-min(max(p.Clock, before.UnixMilli()), s.Told.UnixMilli())) / 1000
	var b health.Guarded
	if s.Backup = nil; st.Receive(&b, health.MaxPulse) == nil {
		b.Guardian, b.MovingTo = input.Line(b.Guardian), input.Line(b.MovingTo)
		s.Backup = &b
	}
	if st.Receive(&s.BackupFails, health.MaxPulse) != nil {
		s.BackupFails = false
	}
	return nil
}

func (m *Monitor) file() datadir.JSONFile { return datadir.JSONFile{Path: m.File} }

func (m *Monitor) load() {
	if err := m.file().Load(&m.nodes); err != nil {
		m.Log.Warn("when nodes were last seen is forgotten", "err", err)
	}
	if m.nodes == nil {
		m.nodes = map[directory.OfficeCode]health.Sighting{}
	}
}

func (m *Monitor) keep() error {
	defer m.takeTurn()()
	if len(m.nodes) == 0 {
		return nil
	}
	return m.file().Save(m.nodes)
}
