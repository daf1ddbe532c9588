package server

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"time"

	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/health"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
	"motcua/replication/bundle"
	"motcua/replication/gossip"
	"motcua/replication/job"
)

// Status is what GET /status answers.
type Status struct {
	cluster.Status
	Province string               `json:"province"`
	Prefix   directory.OfficeCode `json:"prefix"`
	Addr     string               `json:"addr"`
	// Listen is the address of the server's socket. Astray tells that others look for the server elsewhere, and nobody
	// has said that they find it there.
	Listen string `json:"listen"`
	Astray bool   `json:"astray,omitempty"`

	Line       bool      `json:"line"`
	Started    time.Time `json:"started"`
	Version    string    `json:"version,omitempty"`
	Level      uint32    `json:"level"`   // upgrade level of the directory
	Epoch      uint64    `json:"epoch"`   // of the members who sign
	Edition    uint64    `json:"edition"` // newest complete
	Pending    bool      `json:"pending"` // a newer one is under way
	EditionCut time.Time `json:"editionCut,omitzero"`
	// EditionSize is how many bytes the next edition will have at most, of EditionMost; with more none is cut.
	EditionSize int            `json:"editionSize"`
	EditionMost int            `json:"editionMost"`
	Servers     []ServerStatus `json:"servers"`
	Nodes       []NodeStatus   `json:"nodes"`
	// Calendar tells how far the calendar of working days reaches.
	Calendar directory.CalendarReach `json:"calendar"`
	// NoContact are the open offices without a telephone number or an address.
	NoContact []directory.OfficeCode `json:"noContact,omitempty"`
	// Fingerprint is what the province publishes, so that outsiders can check evidence.
	Fingerprint directory.Fingerprint `json:"fingerprint"`
	// Backup tells how this server's daily backup stands.
	Backup health.Backup `json:"backup"`
	// Stores are those for backups, without the folders of other servers.
	Stores []StoreStatus `json:"stores,omitempty"`
	// FailingTargets are the backup targets that failed an office, by the offices' last reports.
	FailingTargets []string `json:"failingTargets,omitempty"`
	// Jobs are this server's background jobs, by name.
	Jobs []job.Status `json:"jobs"`
}

// ServerStatus is a server of the directory, as this one sees it.
type ServerStatus struct {
	cluster.ServerStatus
	Connected bool `json:"connected"`
}

// NodeStatus is an office's node, as the tables have it.
type NodeStatus struct {
	Office   directory.OfficeCode `json:"office"`
	Addr     string               `json:"addr"`
	Portal   string               `json:"portal"`
	Key      string               `json:"key"`
	Enrolled time.Time            `json:"enrolled"`
	Revoked  *time.Time           `json:"revoked,omitempty"`
	Reason   string               `json:"reason,omitempty"`
	// Unusual are the grounds on which the office has asked unusually much, today or yesterday.
	// Spaces separate them, because this struct must stay comparable.
	Unusual string `json:"unusual,omitempty"`
	// Retired is when the node itself put another key in the place of this one; Rotated when this one came so.
	Retired   *time.Time `json:"retired,omitempty"`
	Rotated   *time.Time `json:"rotated,omitempty"`
	Connected bool       `json:"connected"`
	Closed    bool       `json:"closed,omitempty"` // its office is not open today
	// Unheard tells that the directory was restored on this server, which has never seen the node.
	Unheard bool `json:"unheard,omitempty"`
	// What the node says of itself, where it is in reach: a hint. Oldest is the age of its oldest parcel without a
	// receipt in seconds, 0 for none; Log the size of its log in events; both roughly.
	Edition uint64 `json:"edition,omitempty"`
	Oldest  uint32 `json:"oldest,omitempty"`
	Log     uint64 `json:"log,omitempty"`
	// LogAnew is when this server saw that the node's log does not go on from where it was: the node was put back from
	// a backup, or somebody has rewritten what it had signed. Nil where all is well.
	LogAnew *time.Time `json:"logAnew,omitempty"`
}

// Publication is what POST /publish takes: any part of the public tables.
type Publication struct {
	Levels     []directory.Level     `json:"levels,omitempty"`
	Offices    []directory.Office    `json:"offices,omitempty"`
	Fields     []directory.Field     `json:"fields,omitempty"`
	Calendar   *directory.Calendar   `json:"calendar,omitempty"`
	Procedures []directory.Procedure `json:"procedures,omitempty"`
	Annexes    []directory.Annex     `json:"annexes,omitempty"`
	// Terms has it recorded as a publication; nil: it is not.
	Terms *directory.Terms `json:"terms,omitempty"`
}

// Published is what it answers: the rows that changed, and the number of the publication where it is recorded.
type Published struct {
	Changed     int    `json:"changed"`
	Publication uint64 `json:"publication,omitempty"`
}

// AccountRequest is what POST /account takes. Verifier is of the password, in PHC form.
type AccountRequest struct {
	Account  directory.Account `json:"account"`
	Verifier string            `json:"verifier"`
}

// LineRequest is what POST /line takes.
type LineRequest struct {
	Up bool `json:"up"`
}

const maxAdminBody = 64 << 20

// Admin is the handler for province IT. Serve it where only the server's keeper can ask.
func (s *Server) Admin() http.Handler {
	mux := http.NewServeMux()
	s.adminMembers(mux)
	s.publicAdmin.routes(mux)
	s.accountAdmin.routes(mux)
	s.keyAdmin.routes(mux)
	depotRoutes(mux, s.depot)
	catalogueFiles{s.store}.routes(mux)
	s.custody.adminRelay(mux)
	bundle.Handler{Gather: s.bundleFor, Take: s.takeBundle, Log: s.log}.Mount(mux)
	s.custody.adminGuardian(mux)
	mux.HandleFunc("POST /breach", answer(s.inquire))
	mux.HandleFunc("GET /breach/runs", query(s.inquiries))
	mux.HandleFunc("POST /secret", answer(s.gateway.Deposit))
	mux.HandleFunc("POST /authority", answer(s.gateway.NewAuthority))
	s.reformAdmin().routes(mux)
	stewardAdmin{s.store, s.member, s.publicAdmin, s.typist, s.cfg.Now}.routes(mux)
	return s.typist.watch(mux)
}

func (s *Server) adminMembers(mux *http.ServeMux) {
	mux.HandleFunc("GET /status", query(func(context.Context) (Status, error) { return s.Status() }))
	mux.HandleFunc("GET /health", query(s.Health))
	mux.HandleFunc("GET /probe", action(s.Probe))
	mux.HandleFunc("POST /join", answer(s.letJoin))
	mux.HandleFunc("POST /join/token", answer(s.joins.issue))
	mux.HandleFunc("POST /leave", answer(s.letLeave))
	mux.HandleFunc("POST /transfer", answer(s.transfer))
	mux.HandleFunc("POST /upgrade/finish", query(s.finishUpgrade))
	mux.HandleFunc("GET /backup", s.sendBackup)
	mux.HandleFunc("POST /rotate", action(s.member.Rotate))
	mux.HandleFunc("POST /line", answer(func(_ context.Context, q LineRequest) (struct{}, error) {
		s.SetLine(q.Up)
		return struct{}{}, nil
	}))
}

// answer makes a handler of a function: JSON in, JSON out.
func answer[Q, A any](f func(context.Context, Q) (A, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var q Q
		if r.Method == http.MethodPost {
			if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, maxAdminBody)).Decode(&q); err != nil &&
				!errors.Is(err, io.EOF) {
				http.Error(w, "read request: "+err.Error()+"; send one JSON value", http.StatusBadRequest)
				return
			}
		}
		a, err := f(r.Context(), q)
		reply(w, a, err)
	}
}

// query is answer for a request that has no parameters.
func query[A any](f func(context.Context) (A, error)) http.HandlerFunc {
	return answer(func(ctx context.Context, _ struct{}) (A, error) { return f(ctx) })
}

// action is query for a request that has no result either.
func action(f func(context.Context) error) http.HandlerFunc {
	return query(func(ctx context.Context) (struct{}, error) { return struct{}{}, f(ctx) })
}

// reply sends a as JSON, or fails with err.
func reply(w http.ResponseWriter, a any, err error) {
	if err != nil {
		fail(w, err)
		return
	}

	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(a)
}

func fail(w http.ResponseWriter, err error) {
	if to, ok := w.(*replyWriter); ok {
		to.Failure = asFailure(err)
		return
	}
	status := map[directory.Code]int{
		directory.Invalid: http.StatusBadRequest, directory.NotFound: http.StatusNotFound,
		directory.Conflict: http.StatusConflict,
		directory.Denied:   http.StatusForbidden, directory.NoLeader: http.StatusServiceUnavailable,
		directory.Exhausted: http.StatusTooManyRequests,
	}[directory.CodeOf(err)]
	if status == 0 {
		status = http.StatusInternalServerError
	}
	http.Error(w, err.Error(), status)
}

// Status tells how this server is and what it knows.
func (s *Server) Status() (Status, error) {
	out := Status{
		Status: s.store.cluster.Status(), Province: s.cfg.Genesis.Province.VI, Prefix: s.cfg.Genesis.Prefix,
		Fingerprint: s.cfg.Genesis.Charter().Fingerprint(), Addr: s.member.self.Addr, Listen: s.link.Addr().String(),
		Astray: s.astray(),
		Line:   s.link.Line(), Started: s.started, Version: s.cfg.Version, Jobs: s.jobs.Status(),
		Stores: s.custody.watch.status(), FailingTargets: s.monitor.FailingTargets(),
	}
	if s.cfg.Backup != nil {
		out.Backup = withStoreProblem(s.cfg.Backup(), out.Stores)
	}
	here := map[string]bool{s.member.self.Name: true}
	for _, n := range s.link.Connected() {
		here[string(n)] = true
	}
	for _, m := range s.store.cluster.Servers() {
		out.Servers = append(out.Servers, ServerStatus{m, here[m.Name]})
	}
	out.Level = s.store.cluster.Level()
	err := s.store.look(func(r state.Reader) (err error) {
		at, err := state.StandingOf(r)
		if err != nil {
			return err
		}
		out.Epoch, out.EditionMost = at.Epoch, edition.MaxBody
		if out.EditionSize, err = state.EditionSize(r); err != nil {
			return err
		}
		c, _, err := state.Calendar(r, 0)
		if err != nil {
			return err
		}
		out.Calendar = c.Reach(directory.DateOf(s.cfg.Now()))
		if out.NoContact, err = state.WithoutContact(r, directory.DateOf(s.cfg.Now())); err != nil {
			return err
		}
		nodes, err := state.Nodes(r)
		out.Nodes = s.nodesSeen(nodes, here)
		err = errors.Join(err, s.markUnusual(r, out.Nodes))
		return errors.Join(err, s.markUnheard(r, out.Nodes), markClosed(r, out.Nodes, directory.DateOf(s.cfg.Now())))
	})
	d, errDuty := s.duties.duty()
	if out.Edition = d.complete.Number; out.Edition > 0 {
		out.EditionCut = time.UnixMilli(d.complete.Cut)
	}
	out.Pending = d.changed || d.cut.Number > d.complete.Number
	return out, errors.Join(err, errDuty)
}

// nodesSeen adds to what the tables say of nodes what they say of themselves. One that gossip sees is connected,
// whoever it has its line to.
func (s *Server) nodesSeen(nodes []directory.Node, here map[string]bool) (out []NodeStatus) {
	says := map[string]gossip.Meta{}
	for _, m := range s.gossip.Members() {
		says[string(m.Name)], here[string(m.Name)] = m.Meta, true
	}
	for _, n := range nodes {
		st := nodeStatus(n, here)
		if m := says[string(n.Office)]; st.Connected {
			st.Edition, st.Oldest, st.Log = m.Edition, m.Oldest, m.Log
		}
		if v, ok := s.nodes.sights.of(n.Office); ok && v.Broken && n.Revoked == 0 && n.Retired == 0 {
			anew := time.UnixMilli(v.Since)
			st.LogAnew = &anew
		}
		out = append(out, st)
	}
	return out
}
