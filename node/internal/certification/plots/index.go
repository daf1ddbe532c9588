package plots

import (
	"crypto/subtle"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/internal/base/sorting"
	"motcua/node/ledger"
	"motcua/node/reuse"
	"motcua/node/store"
)

// The index has the pointers of all offices. It is housekeeping: other offices have it too.
const (
	pointers store.Book[pointer]      = "plot-index/pointers" // by name
	keys     store.Book[reuse.Secret] = "plot-index/keys"     // by the name of their pointer
	tagged   store.Book[bool]         = "plot-index/tags"     // by tag and the name of a pointer
	stopped  store.Book[bool]         = "plot-index/stops"    // by the name of a pointer
	ended    store.Book[int64]        = "plot-index/ends"     // when: see keepEnd
	sums     store.Book[sum]          = "plot-index/sums"     // by span.key
	hearings store.Book[hearing]      = "plot-index/heard"    // by office
)

// maxPointers bounds the set of one office.
const maxPointers = 500_000

// sum stands for some pointers. Equal sums mean equal sets.
type sum struct {
	Count int      `cbor:"1,keyasint"`
	Mixed [16]byte `cbor:"2,keyasint"` // the digests of their names, XORed
}

// span is the pointers that an office made in a period: "" for ever, or yyyy, yyyymm or yyyymmdd.
type span struct {
	Office directory.OfficeCode `cbor:"1,keyasint"`
	Period string               `cbor:"2,keyasint,omitempty"`
}

// finer gives for the length of a period that of its parts.
var finer = map[int]int{0: 4, 4: 6, 6: 8}

// prefix begins the names of the span's pointers.
func (s span) prefix() string { return string(s.Office) + "/" + s.Period }

// key begins with the length of the period, so that the parts of a span lie together.
func (s span) key() string { return strconv.Itoa(len(s.Period)) + s.prefix() }

// parts returns the sums of a span's years, months or days.
func (s span) parts(t *store.Tx) (map[string]sum, error) {
	out, length := map[string]sum{}, finer[len(s.Period)]
	return out, sums.Each(t, strconv.Itoa(length)+s.prefix(), "", func(key string, v sum) (bool, error) {
		out[key[len(key)-length:]] = v
		return true, nil
	})
}

func tagPrefix(tag directory.Tag) string { return string(tag[:]) }

// keep adds a verified pointer to the index. A repeat changes nothing.
func keep(t *store.Tx, p pointer) error {
	name := p.name()
	if _, has, err := pointers.Get(t, name); has || err != nil {
		return err
	}
	if err := addToSums(t, p.Office, name); err != nil {
		return err
	}
	for _, tag := range p.Tags {
		if err := tagged.Put(t, tagPrefix(tag)+name, true); err != nil {
			return err
		}
	}
	var err error
	switch {
	case p.Key != nil:
		err = keys.Put(t, name, *p.Key)
	case p.End != nil:
		err = keepEnd(t, p)
	case p.Act.IsStop():
		err = stopped.Put(t, name, true)
	}
	if err != nil {
		return err
	}
	return pointers.Put(t, name, p)
}

func addToSums(t *store.Tx, office directory.OfficeCode, name string) error {
	mixed, day := digest.Of([]byte(name)), name[len(office)+1:]
	for _, length := range []int{0, 4, 6, 8} {
		key := span{office, day[:length]}.key()
		s, _, err := sums.Get(t, key)
		if err != nil {
			return err
		}
		if s.Count++; s.Count > maxPointers {
			return directory.Errorf("plots", directory.Exhausted, "office %s has %d pointers", office, maxPointers)
		}
		subtle.XORBytes(s.Mixed[:], s.Mixed[:], mixed[:])
		if err := sums.Put(t, key, s); err != nil {
			return err
		}
	}
	return nil
}

// actAt reads the pointer of an act.
func actAt(t *store.Tx, name string) (pointer, error) {
	p, _, err := pointers.Get(t, name)
	if err == nil && p.Act == nil {
		err = fmt.Errorf("pointer %s is missing: %w", name, store.ErrDamaged)
	}
	return p, err
}

// indexed lists the offices of which anything is known here, and some more. Each stands once, in the order of codes.
func indexed(t *store.Tx, more ...directory.OfficeCode) ([]directory.OfficeCode, error) {
	all := slices.Clone(more)
	errSums := sums.Each(t, "0", "", func(key string, _ sum) (bool, error) {
		all = append(all, officeOf(key[1:]))
		return true, nil
	})
	errHeard := hearings.Each(t, "", "", func(office string, _ hearing) (bool, error) {
		all = append(all, directory.OfficeCode(office))
		return true, nil
	})
	sorting.Sort(all)
	return slices.Compact(all), errors.Join(errSums, ledger.UnlessDamaged(errHeard))
}
