package outgoing

import (
	"time"

	"motcua/node/store"
)

// NoteInterruption notes that clerks may have numbered by hand. Each series skips numbers until its last one is set.
func NoteInterruption(t *store.Tx, now time.Time) error { return book.NoteInterruption(t, now) }
