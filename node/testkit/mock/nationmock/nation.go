// Package nationmock mocks the national adapter, a local front of it, what the Portal pushes, the payment platform
// and a bank, with or without faults.
//
// Its page at / sets the faults, and acts as citizen, ministry and payer. That page asks for no password, so the mock
// is for made-up data on one machine.
//
// The rates of the faults are chosen, not measured at the real adapter.
package nationmock

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/integration/national"
	"motcua/node/payment/reconcile"
	"motcua/replication/storage/disk"
)

// Fault is a way in which the nation misbehaves.
type Fault string

// The faults.
const (
	Slow     Fault = "slow"     // a call takes up to 100 ms, one in two hundred 3 s
	Lost     Fault = "lost"     // a call is turned away, or is done and its answer is lost
	Doubled  Fault = "doubled"  // a call is done twice; letters and bank notices come twice
	Disorder Fault = "disorder" // a call times out and is done after later ones; an old letter follows a new one
	Exists   Fault = "exists"   // a search misses a dossier, of which it then says "đã tồn tại"
	Sessions Fault = "sessions" // they end early
	Changed  Fault = "changed"  // numbers come as text and texts as numbers, a name in capitals, an unknown field
	Renamed  Fault = "renamed"  // NgayHenTra is NgayHenTraKetQua, and dossiers without that are refused
	Brief    Fault = "brief"    // a search shows only code and state
	Zero     Fault = "zero"     // a write is refused under error_code 0, and only the message says so
	Busy     Fault = "busy"     // a call is turned away with status 429
)

// BadDay are the faults that a bridge gets over by itself.
func BadDay() []Fault {
	return []Fault{Slow, Lost, Doubled, Disorder, Exists, Sessions, Changed, Zero, Busy}
}

// Faults are all of them.
func Faults() []Fault { return append(BadDay(), Renamed, Brief) }

// ParseFaults reads names that commas part, "bad-day" and "none" among them.
func ParseFaults(s string) (out []Fault, _ error) {
	for name := range strings.FieldsSeq(strings.ReplaceAll(s, ",", " ")) {
		switch {
		case name == "bad-day":
			out = append(out, BadDay()...)
		case slices.Contains(Faults(), Fault(name)):
			out = append(out, Fault(name))
		case name != "none":
			return nil, fmt.Errorf("no fault is named %.40q; there are bad-day, none and %v", name, Faults())
		}
	}
	return out, nil
}

// Config is what a nation begins with.
type Config struct {
	Secret     string // of the adapter and of the bank
	Seed       uint64
	Procedures []directory.Procedure
	Fields     []directory.Field
	Offices    []directory.Office // that its page offers
	Now        func() time.Time   // default time.Now
}

// data is what outlasts a restart.
type data struct {
	Dossiers map[string]*national.Held
	Letters  []national.Letter
	Files    map[string][]byte
	Orders   map[string]*order
	Accounts map[string][]reconcile.Line
	Statuses map[string][]Status // of pushed filings, by code
	Last     int64               // the last number of a letter or transaction
}

// Nation is the mock. It is safe for concurrent use.
type Nation struct {
	config Config
	mux    *http.ServeMux

	mu       sync.Mutex
	data     data
	dice     *rand.Rand
	faults   []Fault
	met      map[Fault]int
	dark     time.Time            // until when
	sessions map[string]time.Time // until when
	late     []lateCall
	province pushTarget
}

// New makes a nation that has no fault.
func New(c Config) *Nation {
	if c.Now == nil {
		c.Now = time.Now
	}
	n := &Nation{
		config: c, mux: http.NewServeMux(), dice: rand.New(rand.NewPCG(c.Seed, 0)), met: map[Fault]int{},
		sessions: map[string]time.Time{}, data: data{
			Dossiers: map[string]*national.Held{}, Files: map[string][]byte{}, Orders: map[string]*order{},
			Accounts: map[string][]reconcile.Line{}, Statuses: map[string][]Status{},
		},
	}
	n.mountAdapter()
	n.mountFront()
	n.Mount("/pay/{order}", http.HandlerFunc(n.servePayer))
	n.mux.HandleFunc("GET "+BankPath, n.serveBank)
	n.mux.HandleFunc("GET /{$}", n.showPage)
	n.mux.HandleFunc("GET /dossiers", func(w http.ResponseWriter, _ *http.Request) { writeJSON(w, n.Dossiers()) })
	n.mux.Handle("POST /do/{act}", http.NewCrossOriginProtection().Handler(http.HandlerFunc(n.serveAct)))
	return n
}

// Mount adds a service that is dark when the nation is.
func (n *Nation) Mount(pattern string, h http.Handler) {
	n.mux.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		if n.isDark() {
			http.Error(w, "Hệ thống đang bảo trì. The system is down.", http.StatusServiceUnavailable)
			return
		}
		h.ServeHTTP(w, r)
	})
}

// ServeHTTP serves adapter, platform, bank and page.
func (n *Nation) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	r.Body = http.MaxBytesReader(w, r.Body, 21<<20)
	n.mux.ServeHTTP(w, r)
}

func writeJSON(w http.ResponseWriter, v any) {
	w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(w).Encode(v)
}

// SetFaults sets the faults from now on.
func (n *Nation) SetFaults(faults ...Fault) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.faults = faults
}

// Darken makes the nation answer nothing for a time; 0 brings it back. The bank is not the nation's, and goes on.
func (n *Nation) Darken(d time.Duration) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.dark = n.config.Now().Add(d)
	clear(n.sessions)
}

func (n *Nation) isDark() bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.config.Now().Before(n.dark)
}

// strikes tells whether a fault that happens once in so many times does now. The caller holds the lock.
func (n *Nation) strikes(f Fault, onceIn int) bool {
	if !slices.Contains(n.faults, f) || n.dice.IntN(onceIn) > 0 {
		return false
	}
	n.met[f]++
	return true
}

// Met counts how often a fault has struck.
func (n *Nation) Met(f Fault) int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.met[f]
}

// Dossiers returns what the nation holds, by code.
func (n *Nation) Dossiers() map[string]national.Held {
	n.mu.Lock()
	defer n.mu.Unlock()
	out := map[string]national.Held{}
	for code, h := range n.data.Dossiers {
		out[code] = *h
	}
	return out
}

// Spoil sets the state of a dossier behind the province's back. With no state the dossier is lost.
func (n *Nation) Spoil(code string, s national.State) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	h := n.data.Dossiers[code]
	if h == nil {
		return errNoDossier
	}
	if h.State = s; s == "" {
		delete(n.data.Dossiers, code)
	}
	return nil
}

// Save writes what the nation holds to a file.
func (n *Nation) Save(path string) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	b, err := json.Marshal(n.data)
	if err != nil {
		return err
	}
	return disk.WriteFile(path, b)
}

// Load reads what Save wrote, if there is such a file. Call it before the nation serves.
func (n *Nation) Load(path string) error {
	b, err := os.ReadFile(path)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return cmp.Or(err, json.Unmarshal(b, &n.data))
}
