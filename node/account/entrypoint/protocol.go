package entrypoint

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/base/httpclient"
)

// The pages of a portal that a door sends browsers to, below a language.
const (
	EnterPath = "/sign-in/front"
	BackPath  = "/sign-in/front/back"
)

// AtOffice is the parameter by which a link names the only office that can answer it.
const AtOffice = "at"

// The bounds of a call between door and node, and of its answer in bytes.
// Who has not answered is not asked for a while.
const (
	callTime  = 2 * time.Second
	maxAnswer = 256 << 10
	downFor   = 15 * time.Second
)

// Portal is where an office's pages are.
type Portal struct {
	Office  directory.OfficeCode `json:"office"`
	Address string               `json:"address"`
	Centre  bool                 `json:"centre,omitempty"` // it has copies of the other offices' dossiers
	Keeps   string               `json:"keeps,omitempty"`  // the closed offices whose books it has, between spaces
}

// Health is how a node or a door is.
type Health struct {
	Office directory.OfficeCode `json:"office,omitempty"`
	Open   bool                 `json:"open"`   // the office has not closed, and its node is trusted
	Joined bool                 `json:"joined"` // it reaches the directory
}

// loan answers a session that is lent.
type loan struct {
	Code  string `json:"code,omitempty"`
	Ended bool   `json:"ended,omitempty"`
}

// offer is a session for the door, and the page that the browser then goes to.
type offer struct {
	Token     string `json:"token"`
	Next      string `json:"next"`
	challenge string
}

func challengeOf(secret string) string {
	return digest.Of([]byte("motcua front v1\n" + secret)).String()
}

// call posts a form, or gets where there is none. It follows no redirect: a session is for this address alone.
func call[T any](ctx context.Context, address string, form url.Values) (out T, _ error) {
	method := http.MethodPost
	if form == nil {
		method = http.MethodGet
	}
	r, err := http.NewRequestWithContext(ctx, method, address, strings.NewReader(form.Encode()))
	if err != nil {
		return out, err
	}
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	res, err := httpclient.Options{Timeout: callTime, MaxAnswer: maxAnswer}.Client().Do(r)
	if err != nil {
		return out, err
	}
	defer res.Body.Close()
	if res.StatusCode != http.StatusOK {
		return out, fmt.Errorf("%s answers %d", address, res.StatusCode)
	}
	err = json.NewDecoder(res.Body).Decode(&out)
	return out, err
}

// answering serves what a function returns as JSON.
func answering[T any](f func(*http.Request) T) http.Handler {
	return http.MaxBytesHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		w.Header().Set("Cache-Control", "no-store")
		json.NewEncoder(w).Encode(f(r))
	}), 4<<10)
}

// pulse asks sites how they are, and remembers for a moment which did not answer.
type pulse struct {
	now  func() time.Time
	down cache.Map[string, time.Time] // until when, by address
}

func (p *pulse) of(ctx context.Context, address string) Health {
	if until, ok := cache.Load(&p.down, address); ok && p.now().Before(until) {
		return Health{}
	}
	h, err := call[Health](ctx, address+"/front/health", nil)
	if err != nil && ctx.Err() == nil {
		cache.Store(&p.down, address, p.now().Add(downFor))
	}
	return h
}
