package tables

import (
	"slices"
	"strings"

	"motcua/directory/state"
)

// Batch is the tables with the changes of entries that are just being applied and that nobody sees yet.
type Batch struct {
	under  state.Reader
	writes map[string][]byte // nil: deleted
	size   int               // bytes of the writes that must fit one transaction
	bulk   bool              // there are writes of another kind
}

var _ state.Store = (*Batch)(nil)

func newBatch(under state.Reader) *Batch {
	return &Batch{under: under, writes: map[string][]byte{}}
}

// Get implements state.Reader.
func (b *Batch) Get(key string) ([]byte, error) {
	if v, ok := b.writes[key]; ok {
		return v, nil
	}
	return b.under.Get(key)
}

// Set implements state.Store.
func (b *Batch) Set(key string, value []byte) {
	if value == nil {
		value = []byte{}
	}
	b.put(key, value)
}

// Delete implements state.Store.
func (b *Batch) Delete(key string) { b.put(key, nil) }

func (b *Batch) put(key string, value []byte) {
	b.writes[key] = value
	if strings.HasPrefix(key, state.BulkPrefix) {
		b.bulk = true
	} else {
		b.size += len(key) + len(value) + rowCost
	}
}

// Scan implements state.Reader: the rows below with those above laid over them.
func (b *Batch) Scan(prefix string, f func(key string, value []byte) error) error {
	above := b.keys(prefix)
	emit := func(key string) error {
		if v := b.writes[key]; v != nil {
			return f(key, v)
		}
		return nil
	}
	err := b.under.Scan(prefix, func(key string, value []byte) error {
		for len(above) > 0 && above[0] < key {
			if err := emit(above[0]); err != nil {
				return err
			}
			above = above[1:]
		}
		if len(above) > 0 && above[0] == key {
			above = above[1:]
			return emit(key)
		}
		return f(key, value)
	})
	for _, key := range above {
		if err != nil {
			return err
		}
		err = emit(key)
	}
	return err
}

func (b *Batch) keys(prefix string) []string {
	var out []string
	for k := range b.writes {
		if strings.HasPrefix(k, prefix) {
			out = append(out, k)
		}
	}
	slices.Sort(out)
	return out
}

// batchSize is how many bytes of changes are gathered before they are seen.
const batchSize = 256 << 10

// Full tells that the batch should take no further entry.
func (b *Batch) Full() bool { return b.size >= batchSize || b.bulk }
