package plots

import (
	"fmt"

	"motcua/directory"
	"motcua/node/casework/reuse"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer/pointerset"
)

// The index has the pointers of all offices. It is housekeeping: other offices have it too.
const (
	index   pointerset.Index[pointer] = "plot-index"
	keys    store.Book[reuse.Secret]  = "plot-index/keys"  // by the name of their pointer
	tagged  store.Book[bool]          = "plot-index/tags"  // by tag and the name of a pointer
	stopped store.Book[bool]          = "plot-index/stops" // by the name of a pointer
)

func tagPrefix(tag directory.Tag) string { return string(tag[:]) }

func indexPointer(name string, p pointer) (all []lifecycle.Entry) {
	for _, tag := range p.Tags {
		all = append(all, lifecycle.EntryIn(tagged, tagPrefix(tag)+name, true))
	}

	switch {
	case p.Key != nil:
		all = append(all, lifecycle.EntryIn(keys, name, *p.Key))
	case p.Act != nil && p.Act.IsStop():
		all = append(all, lifecycle.EntryIn(stopped, name, true))
	}
	return all
}

// actAt reads the pointer of an act.
func actAt(t *store.Tx, name string) (pointer, error) {
	p, _, err := index.Pointers().Get(t, name)
	if err == nil && p.Act == nil {
		err = fmt.Errorf("pointer %s is missing: %w", name, store.ErrDamaged)
	}
	return p, err
}

// endedAct reads the pointer of an act, and its end.
func (r *Register) endedAct(t *store.Tx, name string) (p pointer, end pointerset.Ending, err error) {
	if p, err = actAt(t, name); err != nil {
		return p, end, err
	}
	end, err = r.EndOf(t, name, p.Head)
	return p, end, err
}
