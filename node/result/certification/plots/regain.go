package plots

import (
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer/pointerset"
)

// depositStop leaves with the directory what a stop notice needs: its pointer, its end and the key of its tags. They
// come back even if no other office has heard of them.
func depositStop(t *store.Tx, p pointer) error {
	about := pointerset.Name(p)
	if p.End != nil {
		about = p.End.Of
	}
	if _, isStop, err := stopped.Get(t, about); err != nil || !isStop && p.Key == nil {
		return err
	}
	return lifecycle.Book(index.Pointers()).Deposit(t, pointerset.Name(p), p.At, p)
}

func restorePointer(t *store.Tx, _ string, p pointer) error { return index.Keep(t, p) }
