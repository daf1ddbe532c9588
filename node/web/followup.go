package web

import (
	"net/http"
	"sync"
	"time"

	"motcua/node/session"
)

// followUps are the sessions that have just sent a form. The page to which its answer leads belongs to the same click,
// so the directory is not asked about the account a second time.
type followUps struct {
	mu   sync.Mutex
	sent map[session.Session]time.Time
}

const (
	followUpTime = time.Second
	maxFollowUps = 256
)

// is notes a request, and tells whether it is the first after a form of its session.
func (f *followUps) is(c *call, s session.Session) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	at, sent := f.sent[s]
	delete(f.sent, s)
	if c.r.Method != http.MethodPost {
		return sent && c.now().Sub(at).Abs() < followUpTime
	}
	if f.sent == nil || len(f.sent) >= maxFollowUps {
		f.sent = map[session.Session]time.Time{}
	}
	f.sent[s] = c.now()
	return false
}
