package view

import (
	"sync"
	"time"
)

// Guesses bounds how often the digits that go with one code may be tried here. A try counts before it is checked, so
// that many at once are not one; the right one gives it back.
type Guesses struct {
	mu    sync.Mutex
	tried map[string]guess
}

type guess struct {
	n     int
	since time.Time
}

// The bounds of guessing: how many tries a code has in a window.
const (
	maxGuesses  = 8
	guessWindow = time.Hour
	maxGuessed  = 1 << 16 // codes remembered: some 6 MB
)

// Try takes one of the tries of a code, false where none is left. With too many codes to remember, any one is
// forgotten: new tries for one code cost many thousand for others.
func (g *Guesses) Try(code string, now time.Time) bool {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.tried == nil {
		g.tried = map[string]guess{}
	}
	w, ok := g.tried[code]
	for other := range g.tried {
		if ok || len(g.tried) < maxGuessed {
			break
		}
		delete(g.tried, other)
	}
	if !ok || now.Sub(w.since) > guessWindow {
		w = guess{since: now}
	}
	if w.n >= maxGuesses {
		return false
	}
	w.n++
	g.tried[code] = w
	return true
}

// Right gives back the try of digits that were right.
func (g *Guesses) Right(code string) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if w, ok := g.tried[code]; ok && w.n > 1 {
		w.n--
		g.tried[code] = w
	} else {
		delete(g.tried, code)
	}
}
