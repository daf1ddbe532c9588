package host

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"slices"
	"sync"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/node/server"
)

// Status is what GET /hosted answers. GET /status also asks each running office how it is.
type Status struct {
	Name    string    `json:"name"` // of the server; "" before its first enrolment
	Folder  string    `json:"folder"`
	Version string    `json:"version"`
	Started time.Time `json:"started"`
	Offices []Office  `json:"offices"`
	// Lost tells that Name is an IP address which the machine had, and does not have.
	Lost bool `json:"address_lost,omitempty"`
}

// Office is how one office stands.
type Office struct {
	server.Place
	State    State          `json:"state"`
	Aliases  []string       `json:"aliases,omitempty"` // redirect to its portal
	Since    time.Time      `json:"since"`
	PID      int            `json:"pid,omitempty"`
	Failures int            `json:"failures,omitempty"` // in a row, and of late
	Problem  string         `json:"problem,omitempty"`  // why it last ended, or does not start
	Node     *server.Status `json:"node,omitempty"`     // nil where it was not asked, or did not answer in time
}

// Order is what POST /start, /stop and /rename take. They return at once, and GET /hosted tells what has come of it.
type Order struct {
	Office directory.OfficeCode `json:"office"`
	Portal string               `json:"portal,omitempty"` // for /rename
}

// Enrolment is what POST /enrol takes. An office that is enrolled here already stays as it is.
type Enrolment struct {
	Server string `json:"server"` // the name at which other machines reach this one
	Token  string `json:"token"`
	Portal string `json:"portal"`
	// Empty starts the office without its records, even if it has a backup.
	Empty bool `json:"empty,omitempty"`
	// With are the offices that come to this server together. None of them is asked for a backup.
	With []directory.OfficeCode `json:"with,omitempty"`
}

// askTime is for how long a status waits for the offices.
const askTime = 8 * time.Second

// Admin is the handler for the commands. Serve it where only the server's keeper can ask.
func (h *Host) Admin() http.Handler {
	mux := http.NewServeMux()
	mux.HandleFunc("GET /hosted", func(w http.ResponseWriter, _ *http.Request) { json.NewEncoder(w).Encode(h.status()) })
	mux.HandleFunc("GET /status", func(w http.ResponseWriter, r *http.Request) {
		s := h.status()
		h.askNodes(r.Context(), s.Offices)
		json.NewEncoder(w).Encode(s)
	})
	mux.HandleFunc("GET /offices", h.passOnOffices)
	mux.HandleFunc("POST /enrol", carryOut(h.enrol))
	mux.HandleFunc("POST /restore/fetch", answer(h.fetch))
	mux.HandleFunc("POST /restore/open", answer(h.open))
	mux.HandleFunc("POST /start", carryOut(h.order("start", h.start)))
	mux.HandleFunc("POST /stop", carryOut(h.order("stop", h.stop)))
	mux.HandleFunc("POST /place", carryOut(h.place))
	mux.HandleFunc("POST /rename", carryOut(h.order("rename", h.rename)))
	return mux
}

func carryOut[Q any](do func(context.Context, Q) error) http.HandlerFunc {
	return answer(func(ctx context.Context, q Q) (struct{}, error) { return struct{}{}, do(ctx, q) })
}

func answer[Q, A any](do func(context.Context, Q) (A, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var q Q
		var a A
		err := json.NewDecoder(http.MaxBytesReader(w, r.Body, 256<<10)).Decode(&q)
		if err == nil {
			a, err = do(r.Context(), q)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusConflict)
			return
		}
		json.NewEncoder(w).Encode(a)
	}
}

func (h *Host) status() Status {
	h.mu.Lock()
	defer h.mu.Unlock()
	s := Status{Name: h.settings.Name, Folder: h.cfg.Dir, Version: h.cfg.Version, Started: h.started, Offices: []Office{}}
	s.Lost = s.Name != "" && h.settings.Owned == s.Name && !HasAddress(s.Name)
	for code, o := range h.offices {
		v := Office{Place: o.place, State: o.state, Since: o.since, PID: o.pid, Failures: o.failures, Problem: o.problem}
		v.Aliases = h.settings.Aliases[code]
		if v.Office = code; o.state == Running && time.Since(o.since) > steadyTime {
			v.Failures = 0
		}
		s.Offices = append(s.Offices, v)
	}
	slices.SortFunc(s.Offices, func(a, b Office) int { return cmp.Compare(a.Office, b.Office) })
	return s
}

func (h *Host) askNodes(ctx context.Context, all []Office) {
	ctx, cancel := context.WithTimeout(ctx, askTime)
	defer cancel()
	var work sync.WaitGroup
	for i, o := range all {
		work.Go(func() {
			var s server.Status
			tool, err := adminsocket.NewClient(h.folderOf(o.Office))
			if err == nil && o.State == Running && tool.Get(ctx, "/status", &s) == nil {
				all[i].Node = &s
			}
		})
	}
	work.Wait()
}

// passOnOffices answers with the province's offices, as a running office knows them. So commands take their names.
func (h *Host) passOnOffices(w http.ResponseWriter, r *http.Request) {
	for _, o := range h.status().Offices {
		var list json.RawMessage
		tool, err := adminsocket.NewClient(h.folderOf(o.Office))
		if err == nil && o.State == Running && tool.Get(r.Context(), "/offices", &list) == nil {
			w.Write(list)
			return
		}
	}
	http.Error(w, "no office of this server answers", http.StatusServiceUnavailable)
}

// order carries an order out under the host's lock.
func (h *Host) order(name string, do func(*office, Order) error) func(context.Context, Order) error {
	return func(ctx context.Context, q Order) error {
		h.mu.Lock()
		defer h.mu.Unlock()
		o := h.offices[q.Office]
		if o == nil {
			return fmt.Errorf("this server has no office %q; motcua host status lists its offices", q.Office)
		}
		who, _ := admin.ShellOf(ctx)
		h.cfg.Log.Info("typed on this server", "command", "host "+name, "office", q.Office, "user", who.User,
			"login", who.Login)
		return do(o, q)
	}
}

func (h *Host) start(o *office, _ Order) error {
	if err := h.setStopped(o.code, false); err != nil {
		return err
	}
	if o.interrupt == nil {
		o.restart()
	}
	return nil
}

func (h *Host) stop(o *office, _ Order) error {
	if err := h.setStopped(o.code, true); err != nil {
		return err
	}
	o.restart()
	return nil
}

func (h *Host) setStopped(code directory.OfficeCode, stopped bool) error {
	s := h.settings
	s.Stopped = slices.DeleteFunc(slices.Clone(s.Stopped), func(c directory.OfficeCode) bool { return c == code })
	if stopped {
		s.Stopped = append(s.Stopped, code)
	}
	return h.save(s)
}

func (h *Host) rename(o *office, q Order) error {
	if o.state != Running {
		return fmt.Errorf("%s is %s, and only a running office takes another name; start it first", o.code, o.state)
	}
	if err := h.checkPortal(o.code, q.Portal); err != nil {
		return err
	}
	return h.move(Placement{Name: h.settings.Name, Portals: map[directory.OfficeCode]string{o.code: q.Portal}})
}

// checkPortal refuses a portal that browsers could not be led to. The caller holds the lock.
func (h *Host) checkPortal(code directory.OfficeCode, portal string) error {
	if err := CheckPortalAt(h.settings.Name, portal); err != nil {
		return err
	}
	for _, p := range h.places(code) {
		if SamePortal(p.Portal, portal) {
			return fmt.Errorf("%s is the portal of %s; each office needs a name of its own", portal, p.Office)
		}
	}
	return nil
}
