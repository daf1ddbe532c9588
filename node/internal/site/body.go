package site

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"io"
	"net/http"
	"net/url"
	"slices"
	"sync"

	"motcua/node/internal/ui"
)

// NewOnce makes the token of a form. When its page is rendered, it is bound to who is signed in.
func NewOnce() string {
	var b [16]byte
	rand.Read(b[:])
	return hex.EncodeToString(b[:])
}

// MaxOnce bounds a token that comes back.
const MaxOnce = 64

// Post reads the values of a form without files. It fails where the token is missing.
func (c *Request) Post() (url.Values, error) {
	c.R.Body = http.MaxBytesReader(c.W, c.R.Body, MaxForm)
	if err := c.R.ParseForm(); err != nil {
		var tooBig *http.MaxBytesError
		if errors.As(err, &tooBig) {
			return nil, err
		}
		return nil, ErrMalformed
	}
	return c.R.PostForm, c.CheckOnce(c.R.PostForm)
}

// CheckOnce checks the token of a form. On a shared computer, a page that one person has left open is not sent in the
// name of the next.
func (c *Request) CheckOnce(v url.Values) error {
	if n := len(v.Get("once")); n == 0 || n > MaxOnce {
		return ErrMalformed
	}
	owner, known := c.Unsent.Stamps.OwnerOf(v.Get("once"))
	if known && c.Session.Account != "" && owner != c.Unsent.Stamps.Owner(c.Session.Account) {
		return &Refusal{http.StatusForbidden, ui.OthersForm(c.Lang)}
	}
	return nil
}

// maxDrain bounds what is read and thrown away, in bytes.
const maxDrain = 128 << 20

// Drain reads what is left of a file that was not taken: a browser that still sends would show a broken line, not the
// page that says what is wrong.
func (c *Request) Drain() { io.Copy(io.Discard, io.LimitReader(c.R.Body, maxDrain)) }

// Repeats remembers the answers of acts that have no durable identity of their own (a draft begun, a file added), for
// a while and within bounds: a repeat over a bad line comes within minutes.
type Repeats struct {
	mu      sync.Mutex
	answers map[string]string
	order   []string
	running map[string]chan struct{} // closed when the act has ended
}

const maxRepeats = 4096

func NewRepeats() *Repeats {
	return &Repeats{answers: map[string]string{}, running: map[string]chan struct{}{}}
}

// Once does an act and remembers its answer. A repeat that comes while it is being done waits, and one that comes
// later is given the same answer; an act that failed is done again.
func (r *Repeats) Once(ctx context.Context, key string, act func() (string, error)) (string, error) {
	for {
		r.mu.Lock()
		a, known := r.answers[key]
		ended, running := r.running[key]
		if !known && !running {
			ended = make(chan struct{})
			r.running[key] = ended
		}
		r.mu.Unlock()
		switch {
		case known:
			return a, nil
		case !running:
			return r.do(key, ended, act)
		}
		select {
		case <-ended:
		case <-ctx.Done():
			return "", ctx.Err()
		}
	}
}

func (r *Repeats) do(key string, ended chan struct{}, act func() (string, error)) (a string, err error) {
	defer func() {
		r.mu.Lock()
		delete(r.running, key)
		r.mu.Unlock()
		close(ended)
	}()
	if a, err = act(); err == nil {
		r.Put(key, a)
	}
	return a, err
}

// Get returns the answer that was given, false if none was.
func (r *Repeats) Get(key string) (string, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	a, ok := r.answers[key]
	return a, ok
}

// Take is get, and forgets the answer.
func (r *Repeats) Take(key string) (string, bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	a, ok := r.answers[key]
	delete(r.answers, key)
	r.order = slices.DeleteFunc(r.order, func(k string) bool { return k == key })
	return a, ok
}

func (r *Repeats) Put(key, answer string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if _, ok := r.answers[key]; !ok {
		r.order = append(r.order, key)
	}
	r.answers[key] = answer
	for len(r.order) > maxRepeats {
		delete(r.answers, r.order[0])
		r.order = r.order[1:]
	}
}

// PostedForm is the form of a POST, and nil for a GET.
func PostedForm(c *Request) (url.Values, error) {
	if c.R.Method != http.MethodPost {
		return nil, nil
	}
	return c.Post()
}
