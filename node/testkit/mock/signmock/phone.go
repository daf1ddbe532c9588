package signmock

import (
	"crypto"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/node/testkit/mock/trustmock"
)

// What a [Phone] expects of an office.
const (
	Client      = "office-1"
	Secret      = "secret-of-the-mock"
	Profile     = "adss:ras:profile:001"
	SmartCAPath = "/sca/sp769"
	MySignPath  = "/vtss/service"
)

// requestLife is how long a phone shows a request.
const requestLife = 5 * time.Minute

// Phone is SmartCA below SmartCAPath and MySign below MySignPath, with the phones of their subscribers.
type Phone struct {
	Now  func() time.Time
	Keys map[string]*trustmock.Key // RSA, by subscriber

	mu       sync.Mutex
	fault    Fault
	requests []*request
	tokens   map[string]string // subscribers, by MySign's access tokens
}

// request is what a phone was asked to sign.
type request struct {
	id, subscriber, description string
	names                       []string
	digests                     [][]byte
	at                          time.Time
	state                       state
}

type state int

const (
	waits state = iota
	confirmed
	declined
	expired
)

// SetFault sets a fault of all mocks or of a Phone.
func (p *Phone) SetFault(f Fault) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.fault = f
}

// EndTokens ends all access tokens before their time.
func (p *Phone) EndTokens() {
	p.mu.Lock()
	defer p.mu.Unlock()
	clear(p.tokens)
}

// Confirm confirms what waits on a subscriber's phone, and returns what the phone has shown of each request.
func (p *Phone) Confirm(subscriber string) []string { return p.answer(subscriber, confirmed) }

// Decline is [Phone.Confirm] for the other button.
func (p *Phone) Decline(subscriber string) []string { return p.answer(subscriber, declined) }

func (p *Phone) answer(subscriber string, to state) (shown []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, r := range p.requests {
		if r.subscriber == subscriber && p.stateOf(r) == waits {
			r.state, shown = to, append(shown, r.description)
		}
	}
	return shown
}

func (p *Phone) stateOf(r *request) state {
	if r.state == waits && p.Now().Sub(r.at) >= requestLife {
		return expired
	}
	return r.state
}

func (p *Phone) find(id string) *request {
	if i := slices.IndexFunc(p.requests, func(r *request) bool { return r.id == id }); i >= 0 {
		return p.requests[i]
	}
	return nil
}

// signatures are in base64.
func (p *Phone) signatures(r *request) (out []string) {
	for _, digest := range r.digests {
		if p.fault == WrongKey {
			digest = make([]byte, len(digest))
		}
		signature, _ := p.Keys[r.subscriber].Private.Sign(rand.Reader, digest, crypto.SHA256)
		out = append(out, base64.StdEncoding.EncodeToString(signature))
	}
	return out
}

func (p *Phone) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	fault := p.fault
	p.mu.Unlock()
	if fault.answers(w, r) {
		return
	}
	var in object
	body, _ := io.ReadAll(io.LimitReader(r.Body, 1<<20))
	if r.Method != http.MethodPost || r.Header.Get("Content-Type") != "application/json" {
		w.WriteHeader(http.StatusUnsupportedMediaType)
		return
	}
	_ = json.Unmarshal(body, &in) // each call refuses the members that it lacks
	status, answer := p.call(r, in)
	if fault == LostAnswer {
		w.WriteHeader(http.StatusGatewayTimeout)
		return
	}
	if w.Header().Set("Content-Type", "application/json"); fault != Under200 {
		w.WriteHeader(status)
	}
	json.NewEncoder(w).Encode(answer)
}

func (p *Phone) call(r *http.Request, in object) (status int, answer any) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if path, ok := strings.CutPrefix(r.URL.Path, SmartCAPath); ok {
		return p.smartCA(path, in)
	}
	if path, ok := strings.CutPrefix(r.URL.Path, MySignPath); ok {
		return p.mySign(path, strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "), in)
	}
	return http.StatusNotFound, "Not Found"
}

// member is a text of an object, "" for none. Names count with their case.
func member(in any, name string) string {
	o, _ := in.(object)
	s, _ := o[name].(string)
	return s
}

func list(in object, name string) []any {
	all, _ := in[name].([]any)
	return all
}
