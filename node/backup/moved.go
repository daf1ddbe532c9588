package backup

import (
	"os"
	"path/filepath"
	"time"
)

// Moved prepares the state in a [Config.Dir] whose store was filled from dumps on another machine. That store counts
// its versions anew, so another stream begins. If the store has all that the old machine had when it stopped, pass
// that time, and else zero. It can be repeated.
func Moved(dir string, stopped time.Time) error {
	if _, err := os.Stat(filepath.Join(dir, moveFolder)); err == nil { // the backup was on its way to another guardian
		if err := Moved(filepath.Join(dir, moveFolder), stopped); err != nil {
			return err
		}
	}
	old, err := stateIn(dir)
	if err != nil {
		return err
	}
	st := state{Version: 1, Guardian: old.Guardian, Newest: old.newest(), Lineage: old.leaving(), Former: old.Former}
	if !stopped.IsZero() { // the old machine may have sent a last segment after this state was copied
		st.Newest = max(st.Newest, stopped.Add(every).Unix())
		for i, own := range st.Lineage.Left {
			if old.Start != nil && own.Head.Stream == old.Head.Stream {
				st.Lineage.Left[i].Head.Number += 2
				if old.Next != nil { // its progress file may have been copied too early
					st.Lineage.Left[i].Head.Number++
				}
			}
		}
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	return st.save(dir)
}
