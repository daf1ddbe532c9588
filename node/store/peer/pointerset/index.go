package pointerset

import (
	"crypto/subtle"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Index has the pointers of all offices. Its text begins the names of its tables.
type Index[P Pointer] string

// Tables is an [Index] of any kind of pointers. It keeps [Exchange] from being generic: every package that reaches a
// generic type compiles all its methods again.
type Tables interface {
	Keep(*store.Tx, Pointer) error

	get(t *store.Tx, name string) (Pointer, bool, error)
	each(t *store.Tx, prefix, from string, f func(name string, p Pointer) (bool, error)) error
	decode(cbor.Raw) (Pointer, error)
	offices(t *store.Tx, more ...directory.OfficeCode) ([]directory.OfficeCode, error)
	ended() store.Book[int64]
	sums() store.Book[sum]
	hearings() store.Book[hearing]
}

func (x Index[P]) get(t *store.Tx, name string) (Pointer, bool, error) {
	return x.Pointers().Get(t, name)
}

func (x Index[P]) each(t *store.Tx, prefix, from string, f func(string, Pointer) (bool, error)) error {
	return x.Pointers().Each(t, prefix, from, func(name string, p P) (bool, error) { return f(name, p) })
}

func (Index[P]) decode(raw cbor.Raw) (Pointer, error) {
	var p P
	err := cbor.Unmarshal(raw, &p)
	return p, err
}

// Pointers are by their [Name].
func (x Index[P]) Pointers() store.Book[P] { return store.Book[P](x + "/pointers") }

// ended has when a pointer was ended, by its name and that time.
func (x Index[P]) ended() store.Book[int64] { return store.Book[int64](x + "/ends") }

// sums are by [span.key].
func (x Index[P]) sums() store.Book[sum] { return store.Book[sum](x + "/sums") }

// hearings are by office.
func (x Index[P]) hearings() store.Book[hearing] { return store.Book[hearing](x + "/heard") }

// Hearings declares the table that says how well each office's set is known.
func (x Index[P]) Hearings() lifecycle.Table { return lifecycle.Cache(lifecycle.Book(x.hearings())) }

// Indexes declares what follows from the pointers: their sums and ends, and the entries that a kind has in its own
// tables.
func (x Index[P]) Indexes(own func(name string, p P) []lifecycle.Entry, places ...store.Place) []lifecycle.Index {
	entries := func(_ *store.Tx, name string, p P) ([]lifecycle.Entry, error) {
		return append(entriesOf(x.sums(), x.ended(), name, p.head()), own(name, p)...), nil
	}
	places = append(places, lifecycle.Book(x.ended()), lifecycle.Book(x.sums()))
	return []lifecycle.Index{lifecycle.IndexOf(x.Pointers(), entries, places...)}
}

func entriesOf(sums store.Book[sum], ended store.Book[int64], name string, h Head) (all []lifecycle.Entry) {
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

	day := name[len(h.Office)+1:]
	for _, length := range []int{0, 4, 6, 8} {
		all = append(all, lifecycle.ShareIn(sums, span{h.Office, day[:length]}.key(), count))
	}
	if h.End != nil {
		all = append(all, lifecycle.EntryIn(ended, fmt.Sprintf("%s/%d", h.End.Of, h.At), h.At))
	}
	return all
}

// maxPointers bounds the set of one office.
const maxPointers = 500_000

// Keep adds a verified pointer. A repeat changes nothing.
func (x Index[P]) Keep(t *store.Tx, p Pointer) error {
	name, office := Name(p), p.head().Office
	if _, has, err := x.Pointers().Get(t, name); has || err != nil {
		return err
	}

	total, _, err := x.sums().Get(t, span{Office: office}.key())
	if err != nil {
		return err
	}
	if total.Count >= maxPointers {
		return directory.Errorf("pointers", directory.Exhausted, "office %s has %d pointers", office, maxPointers)
	}
	return x.Pointers().Put(t, name, p.(P))
}

// offices lists those of which anything is known here, and some more. Each stands once, in the order of codes.
func (x Index[P]) offices(t *store.Tx, more ...directory.OfficeCode) ([]directory.OfficeCode, error) {
	all := slices.Clone(more)
	errSums := x.sums().Each(t, "0", "", func(key string, _ sum) (bool, error) {
		all = append(all, OfficeOf(key[1:]))
		return true, nil
	})
	errHeard := x.hearings().Each(t, "", "", func(office string, _ hearing) (bool, error) {
		all = append(all, directory.OfficeCode(office))
		return true, nil
	})
	sorting.Sort(all)
	return slices.Compact(all), errors.Join(errSums, ledger.UnlessDamaged(errHeard))
}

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
func (s span) parts(t *store.Tx, sums store.Book[sum]) (map[string]sum, error) {
	out, length := map[string]sum{}, finer[len(s.Period)]
	return out, sums.Each(t, strconv.Itoa(length)+s.prefix(), "", func(key string, v sum) (bool, error) {
		out[key[len(key)-length:]] = v
		return true, nil
	})
}
