package server

import (
	"cmp"
	"context"
	"math"
	"net"
	"net/http"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/health"
	"motcua/directory/settings"
	"motcua/directory/state"
	"motcua/replication/storage/disk"
)

const sightingsFile = "sightings.json"

// Votes counts the servers that vote, and those of them that answer.
func (s Status) Votes() (all, up int) {
	for _, m := range s.Servers {
		if m.Role != "leader" && m.Role != "voter" {
			continue
		}
		if all++; m.Alive || m.Name == s.Name {
			up++
		}
	}
	return all, up
}

// Host is the name or the IP address of the node's machine.
func (n NodeStatus) Host() string {
	name, _, _ := net.SplitHostPort(n.Addr)
	return strings.ToLower(name)
}

// HostsDown names the machines that have several offices, of which none is connected. It leaves out those of
// [Status.HostsUnheard].
func (s Status) HostsDown() (down []string) {
	offices := map[string]int{}
	up := map[string]bool{}
	for _, n := range s.Nodes {
		if n.Revoked == nil && n.Retired == nil && !n.Unheard && (n.Connected || !n.Closed) {
			offices[n.Host()]++
			up[n.Host()] = up[n.Host()] || n.Connected
		}
	}
	for name, count := range offices {
		if name != "" && count > 1 && !up[name] {
			down = append(down, name)
		}
	}
	slices.Sort(down)
	return down
}

// HostsUnheard names the machines that may run without knowing the servers of a restored directory.
func (s Status) HostsUnheard() (names []string) {
	for _, n := range s.Nodes {
		if n.Unheard && !n.Closed {
			names = append(names, cmp.Or(n.Host(), string(n.Office)))
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// markUnheard marks nodes only at the server of the last recovery. One that joined later may have missed them.
func (s *Server) markUnheard(r state.Reader, nodes []NodeStatus) error {
	signed, recovered, err := state.LastRecovery(r)
	if err != nil || !recovered {
		return err
	}
	recovery, err := edition.ReadSuccession(signed.Body)
	if err != nil {
		return err
	}
	if _, here := directory.MemberNamed(recovery.Members, s.Name()); !here {
		return nil
	}
	for i, n := range nodes {
		inUse := n.Revoked == nil && n.Retired == nil
		nodes[i].Unheard = inUse && !n.Connected && !s.monitor.HasSeen(n.Office)
	}
	return nil
}

func (s *Server) markUnusual(r state.Reader, nodes []NodeStatus) error {
	unusual, err := state.Unusual(r, s.cfg.Now())
	for i, n := range nodes {
		if n.Revoked == nil && n.Retired == nil {
			grounds := slices.Concat(unusual[n.Office], s.limits.unusualReads(n.Office))
			nodes[i].Unusual = strings.Join(grounds, " ")
		}
	}
	return err
}

// Health asks all nodes in reach how they are, and judges them and the directory. It needs no majority.
func (s *Server) Health(ctx context.Context) (health.Province, error) {
	seen := s.monitor.Sightings(ctx)
	st, err := s.Status()
	if err != nil {
		return health.Province{}, err
	}
	p := health.Province{
		At: s.cfg.Now(), Directory: directoryHealth(st, s.cfg), Offices: []health.Office{},
		WithoutNode: []directory.OfficeCode{},
	}
	chart, err := readLocal(s.store, state.ChartOf)
	nodes, today := map[directory.OfficeCode]NodeStatus{}, directory.DateOf(p.At)
	for _, n := range slices.Backward(st.Nodes) { // the node in use comes before those that it replaced
		nodes[n.Office] = n
	}
	offices := chart.Open(today)
	for code, n := range nodes {
		if o := chart.Offices[code]; !o.Valid.Contains(today) && n.Revoked == nil && holdsDossiers(seen[code].Pulse) {
			offices = append(offices, o)
		}
	}
	for _, o := range offices {
		if n, enrolled := nodes[o.Code]; !enrolled {
			p.WithoutNode = append(p.WithoutNode, o.Code)
		} else {
			p.Offices = append(p.Offices, health.Office{
				Code: o.Code, Name: o.NameOn(today), Phone: o.Phone, Sighting: seen[o.Code],
				KeySince: *cmp.Or(n.Rotated, &n.Enrolled), Revoked: n.Revoked != nil, Host: n.Host(),
				Unusual: strings.Fields(n.Unusual),
			})
		}
	}
	return p.Judged(), err
}

func holdsDossiers(p *health.Pulse) bool {
	return p != nil && (p.Open > 0 || p.Unhanded != nil && *p.Unhanded > 0)
}

func directoryHealth(st Status, cfg Config) health.Directory {
	d := health.Directory{
		Server: st.Name, Version: st.Version, Leader: st.Leader, Applied: st.Applied, Edition: st.Edition,
		EditionCut: st.EditionCut, EditionFull: float64(st.EditionSize) / float64(st.EditionMost),
		CalendarUntil: st.Calendar.Until, Backup: st.Backup, HostsDown: st.HostsDown(),
	}
	for _, s := range st.Stores {
		if s.Problem != "" {
			d.StoresDown = append(d.StoresDown, string(s.Name))
		}
	}
	for _, m := range st.Servers {
		if !m.Alive && m.Name != st.Name {
			d.ServersAway = append(d.ServersAway, m.Name)
		}
	}
	d.Voters, d.VotersUp = st.Votes()
	if cfg.Free == nil {
		cfg.Free = disk.Free
	}
	if free, err := cfg.Free(cfg.Dir); err == nil && free != math.MaxUint64 {
		d.DiskFree = &free
	}
	return d
}

// CanWork tells whether this server knows a leader, and does not hang.
func (s *Server) CanWork(ctx context.Context) bool {
	return s.store.cluster.Status().Leader != "" && s.Probe(ctx) == nil
}

// Mail returns the province's mail server and its password, for mail about this server's troubles.
func (s *Server) Mail() (settings.Mail, []byte, error) { return s.gateway.Mail() }

// Metrics serves GET /metrics for Prometheus, and nothing else.
func Metrics(s *Server) http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /metrics", func(w http.ResponseWriter, r *http.Request) {
		p, err := s.Health(r.Context())
		if err != nil {
			fail(w, err)
			return
		}
		w.Header().Set("Content-Type", health.MetricsType)
		w.Write(p.Metrics())
	})
	return mux
}

// markClosed marks the nodes that nobody misses.
func markClosed(r state.Reader, nodes []NodeStatus, today directory.Date) error {
	chart, err := state.ChartOf(r)
	for i, n := range nodes {
		nodes[i].Closed = !chart.Offices[n.Office].Valid.Contains(today)
	}
	return err
}
