package env

import (
	"context"
	"sync"
	"time"

	"motcua/directory"
	"motcua/replication"
)

// line is what the background knows of the office's line, so that no page has to find it out by waiting.
type line struct {
	mu      sync.Mutex
	watched bool      // a job looks after it
	late    int       // heartbeats in a row that took more than slowTrip
	down    time.Time // since when the directory has not answered; zero while it does
	cut     bool      // no office answers either
}

const (
	// A line is slow after slowAfter heartbeats in a row whose way there and back took more than slowTrip.
	slowTrip  = 250 * time.Millisecond
	slowAfter = 3
)

// NoteTrip notes how long a heartbeat of the directory took, there and back.
func (r *Reach) NoteTrip(took time.Duration) {
	r.HeardFrom(TheDirectory)
	r.line.mu.Lock()
	defer r.line.mu.Unlock()
	r.line.watched = true
	if r.line.late++; took <= slowTrip {
		r.line.late = 0
	}
}

// NoteDown notes that the directory does not answer. Cut says that no office does either.
func (r *Reach) NoteDown(cut bool) {
	r.line.mu.Lock()
	defer r.line.mu.Unlock()
	r.line.watched, r.line.cut = true, cut
	if r.line.down.IsZero() {
		r.line.down = time.Now()
		r.Log.Warn("offline: the directory does not answer")
	}
}

// noteWord notes a word from an office or from the directory. The return of the directory is worth a comparison.
func (r *Reach) noteWord(who replication.Name) {
	r.line.mu.Lock()
	defer r.line.mu.Unlock()
	if r.line.down.IsZero() {
		return
	}
	if _, isOffice := r.Directory.Office(directory.OfficeCode(who)); !isOffice {
		r.line.down = time.Time{}
		r.Log.Info("online again")
		r.Poke()
	}
}

// IsQuick is false while the background knows the directory to be far or silent.
func (r *Reach) IsQuick() bool {
	r.line.mu.Lock()
	defer r.line.mu.Unlock()
	return r.line.down.IsZero() && r.line.late < slowAfter
}

// Spares tells whether a question is not put at all: a page would wait for it, and the background knows that no answer
// will come.
func (r *Reach) Spares(ctx context.Context, who replication.Name) bool {
	return r.sparesAfter(ctx, who, 0)
}

// sparesAfter is Spares once the silence has lasted for some time.
func (r *Reach) sparesAfter(ctx context.Context, who replication.Name, silence time.Duration) bool {
	r.line.mu.Lock()
	defer r.line.mu.Unlock()
	silent := !r.line.down.IsZero() && time.Since(r.line.down) >= silence
	return PageOf(ctx) != nil && silent && (who == TheDirectory || r.line.cut)
}
