package site

import (
	"maps"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
)

// previewLasts is how long an upload waits for its confirmation.
const previewLasts = time.Hour

// Previews holds each officer's last upload until it is confirmed, in memory alone. The zero value is ready.
type Previews[T any] struct {
	mu   sync.Mutex
	last map[directory.AccountID]previewed[T]
}

type previewed[T any] struct {
	id    string
	at    time.Time
	value T
}

// Keep holds what was read from a file, and returns the id for the address of its preview.
func (p *Previews[T]) Keep(c *Request, a directory.Account, file []byte, value T) string {
	id := digest.Of(file).String()[:16]
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.last == nil {
		p.last = map[directory.AccountID]previewed[T]{}
	}
	p.expire(c.Now())
	p.last[a.ID] = previewed[T]{id, c.Now(), value}
	return id
}

// Get returns the officer's upload that the path names as {id}.
func (p *Previews[T]) Get(c *Request, a directory.Account) (value T, ok bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.expire(c.Now())
	kept, ok := p.last[a.ID]
	if !ok || kept.id != c.R.PathValue("id") {
		return value, false
	}
	return kept.value, true
}

// Clear forgets the uploads of all officers.
func (p *Previews[T]) Clear() {
	p.mu.Lock()
	defer p.mu.Unlock()
	clear(p.last)
}

func (p *Previews[T]) expire(now time.Time) {
	maps.DeleteFunc(p.last, func(_ directory.AccountID, old previewed[T]) bool { return now.Sub(old.at) > previewLasts })
}
