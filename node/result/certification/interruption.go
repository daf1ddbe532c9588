package certification

import (
	"time"

	"motcua/node/store"
)

// NoteInterruption notes that clerks may have numbered by hand. Each series asks for its last number.
func NoteInterruption(t *store.Tx, now time.Time) error { return numbers.NoteInterruption(t, now) }
