package plots

import (
	"crypto/subtle"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/casework/reuse"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// The index has the pointers of all offices. It is housekeeping: other offices have it too.
const (
	pointers store.Book[pointer]      = "plot-index/pointers" // by name
	keys     store.Book[reuse.Secret] = "plot-index/keys"     // by the name of their pointer
	tagged   store.Book[bool]         = "plot-index/tags"     // by tag and the name of a pointer
	stopped  store.Book[bool]         = "plot-index/stops"    // by the name of a pointer
	ended    store.Book[int64]        = "plot-index/ends"     // when, by the name of the act's pointer and that time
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
	if _, has, err := pointers.Get(t, p.name()); has || err != nil {
		return err
	}

	total, _, err := sums.Get(t, span{Office: p.Office}.key())
	if err != nil {
		return err
	}
	if total.Count >= maxPointers {
		return directory.Errorf("plots", directory.Exhausted, "office %s has %d pointers", p.Office, maxPointers)
	}
	return pointers.Put(t, p.name(), p)
}

func indexPointer(_ *store.Tx, name string, p pointer) (all []lifecycle.Entry, _ error) {
	mixed := digest.Of([]byte(name))
	count := func(s *sum, add bool) bool {
		subtle.XORBytes(s.Mixed[:], s.Mixed[:], mixed[:])
		if add {
			s.Count++
		} else {
			s.Count--
		}
		return s.Count > 0
	}

	day := name[len(p.Office)+1:]
	for _, length := range []int{0, 4, 6, 8} {
		all = append(all, lifecycle.ShareIn(sums, span{p.Office, day[:length]}.key(), count))
	}
	for _, tag := range p.Tags {
		all = append(all, lifecycle.EntryIn(tagged, tagPrefix(tag)+name, true))
	}

	switch {
	case p.Key != nil:
		all = append(all, lifecycle.EntryIn(keys, name, *p.Key))
	case p.End != nil:
		all = append(all, lifecycle.EntryIn(ended, fmt.Sprintf("%s/%d", p.End.Of, p.At), p.At))
	case p.Act.IsStop():
		all = append(all, lifecycle.EntryIn(stopped, name, true))
	}
	return all, nil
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
