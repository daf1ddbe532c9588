package cluster

import (
	"sync"
	"time"

	"motcua/directory/datadir"
)

const (
	// wayBackTime is how long the upgrade level stays after the last server's upgrade.
	wayBackTime = 7 * 24 * time.Hour
	// lastPromptLevel is that of release 0.6. Up to it, the level rises at once, as those releases have promised.
	lastPromptLevel = 10

	// wayBackFile lies among the snapshots. Releases up to 0.6 delete a file of this suffix when they start, so the week
	// begins again after one of them has run.
	wayBackFile      = "way-back" + partSuffix
	saveWayBackEvery = 10 * time.Minute
)

// wayBack counts how long this server has run while all servers understood a level that is not in force yet. It counts
// by the monotonic clock, so no wrong date shortens the week. Each server counts, and the leader's count decides.
type wayBack struct {
	file datadir.JSONFile

	mu      sync.Mutex
	run     time.Duration
	saved   time.Duration // what the file has of run
	counted time.Time     // when count was last called
}

// load reads the count. Without a readable file the week begins again.
func (w *wayBack) load(path string) {
	w.file.Path = path
	w.counted = time.Now()
	if w.file.Load(&w.saved) == nil {
		w.run = w.saved
	}
}

// count adds the time since its last call. Common is the level that all servers understand: 0 while one has not said.
func (w *wayBack) count(inForce, common uint32) error {
	w.mu.Lock()
	passed := time.Since(w.counted)
	w.counted = w.counted.Add(passed)
	if common > inForce {
		w.run += passed
	} else if common != 0 { // the level has risen, or a server runs the earlier release
		w.run = 0
	}
	due := w.run < w.saved || w.run-w.saved >= saveWayBackEvery
	w.mu.Unlock()

	if !due {
		return nil
	}
	return w.save()
}

// save stores the count, if it has changed. A crash loses some minutes of it.
func (w *wayBack) save() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.run == w.saved {
		return nil
	}

	w.saved = w.run
	return w.file.Save(w.run)
}

// left is what remains of the week.
func (w *wayBack) left() time.Duration {
	w.mu.Lock()
	defer w.mu.Unlock()
	return max(0, wayBackTime-w.run)
}
