package store

import (
	"errors"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/letter"
)

// Prints are the sheets that the office has given out, and the series that number them.
type Prints struct{ tx *Tx }

// Prints returns the tables of sheets.
func (t *Tx) Prints() Prints { return Prints{t} }

// Get returns the bytes that are kept under a name, nil for none.
func (ps Prints) Get(name string) ([]byte, error) {
	b, _, err := load[[]byte](ps.tx, tPrint.named(name))
	return b, err
}

// Keep stores bytes under a name, unless whole ones are there. It returns those that are kept.
func (ps Prints) Keep(name string, b []byte) ([]byte, error) {
	if old, err := ps.Get(name); old != nil || err != nil && !errors.Is(err, ErrDamaged) {
		return old, err
	}
	return b, ps.tx.put(tPrint.named(name), b)
}

// Replace stores other bytes under a name.
func (ps Prints) Replace(name string, b []byte) error { return ps.tx.put(tPrint.named(name), b) }

// Drop deletes what is kept under the names that begin with a prefix.
func (ps Prints) Drop(prefix string) error {
	return ps.tx.scan(append(tPrint.key(), clean(prefix)...), nil, func(k key) (bool, error) {
		return true, ps.tx.set(k, nil)
	})
}

// Each calls fn with what is kept under the names that begin with a prefix. It leaves out what is damaged.
func (ps Prints) Each(prefix string, fn func([]byte) error) error {
	return ps.tx.scan(append(tPrint.key(), clean(prefix)...), nil, func(k key) (bool, error) {
		if b, whole, _ := load[[]byte](ps.tx, k); whole {
			return true, fn(b)
		}
		return true, nil
	})
}

// Under returns what is kept under the first n names that begin with a prefix.
func (ps Prints) Under(prefix string, n int) ([][]byte, error) {
	return collect[[]byte](ps.tx, append(tPrint.key(), clean(prefix)...), nil, n)
}

// Next takes the next number of an office's series for a kind of sheet. Each year begins with 1. At is in Unix
// milliseconds.
func (ps Prints) Next(office string, k letter.Kind, at int64) (uint32, error) {
	year := time.UnixMilli(at).In(directory.Zone).Year()
	n, err := ps.Last(office, year, k)
	if err != nil {
		return 0, ps.tx.fail(err)
	}
	gap, err := ps.takeGap(office, year, k)
	if err != nil {
		return 0, ps.tx.fail(err)
	}
	doubted, err := PassDoubt(ps.tx, gapName(office, year, k), year)
	if err != nil {
		return 0, ps.tx.fail(err)
	}

	n += gap + doubted + 1
	if gap > 0 {
		err = ps.depositResumed(Resumed{Office: office, Year: year, Kind: k, Number: n}, at)
	}
	return n, errors.Join(err, ps.tx.put(seriesKey(office, year, k), n))
}

// Last is the last number that an office's series for a kind of sheet has given in a year, 0 for none.
func (ps Prints) Last(office string, year int, k letter.Kind) (uint32, error) {
	n, _, err := load[uint32](ps.tx, seriesKey(office, year, k))
	return n, err
}

func seriesKey(office string, year int, k letter.Kind) key {
	return tPrintSeries.named(office).text(string(k)).number(uint64(year))
}

// NumberOf is the number of the letter of an event, 0 if it was given none here.
func (ps Prints) NumberOf(event digest.Digest) (uint32, error) {
	n, _, err := load[uint32](ps.tx, tPrintNumber.of(event))
	return n, err
}

// count takes a number for the letter of an event; 0 if it has none. A regained event is counted too: its number is
// lost, but on somebody's paper, and must not be given again.
func (ps Prints) count(e dossier.Event) (uint32, error) {
	k := letter.KindOf(e)
	if k == "" {
		return 0, nil
	}
	return ps.Next(e.Office, k, e.At)
}

// number gives the letter of an event its number.
func (ps Prints) number(e dossier.Signed) error {
	n, err := ps.count(e.Event)
	if n == 0 || err != nil {
		return err
	}
	return ps.tx.put(tPrintNumber.of(e.ID()), n)
}
