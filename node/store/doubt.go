package store

import (
	"errors"
	"fmt"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
)

// Doubt lasts from a start until the backup target answers. The disk may be an old image, so a series that gives a
// number in that time first skips some, unless an officer has answered for all series. A series that gives none skips
// none. Keys are append only.
type Doubt struct {
	Since  int64             `cbor:"1,keyasint"` // from when [DoubtWait] counts, Unix milliseconds
	Day    directory.Date    `cbor:"2,keyasint"` // of the last one
	Codes  uint32            `cbor:"3,keyasint"` // how many dossier codes of that day are not free
	Gap    uint32            `cbor:"4,keyasint"` // of any other series, for all those starts
	Passed map[string]uint32 `cbor:"5,keyasint"` // how much of Gap a series has skipped; "" stands for all
}

// DoubtWait is for how long the node puts off what the backup may show to be done already.
const DoubtWait = 24 * time.Hour

// doubtName is among the settings that package recovery declares.
const doubtName = "numbers/doubt"

// DoubtOf returns the doubt, zero for none. A damaged one counts as none: it must not stop the counter.
func DoubtOf(t *Tx) (d Doubt, _ error) {
	b, found, err := t.Get(doubtName)
	switch {
	case errors.Is(err, ErrDamaged), t.inheritedFrom != "":
		return d, nil
	case found:
		err = cbor.Unmarshal(b, &d)
	}
	return d, err
}

// Put stores the doubt. The zero value ends it.
func (d Doubt) Put(t *Tx) error {
	if d.Gap == 0 {
		return t.Unset(doubtName)
	}

	b, err := cbor.Marshal(d)
	if err != nil {
		return fmt.Errorf("encode doubt: %w", err)
	}
	return t.Set(doubtName, b)
}

// Skip returns how many numbers a series of a year has yet to skip.
func (d Doubt) Skip(series string, year int) uint32 {
	if d.Gap == 0 || d.Day.Time().Year() != year {
		return 0
	}
	return d.Gap - max(d.Passed[series], d.Passed[""])
}

// PassDoubt notes that a series has skipped its numbers, or was told its last one. It returns [Doubt.Skip] as it was.
func PassDoubt(t *Tx, series string, year int) (uint32, error) {
	d, err := DoubtOf(t)
	skip := d.Skip(series, year)
	if err != nil || skip == 0 {
		return 0, err
	}

	if d.Passed == nil {
		d.Passed = map[string]uint32{}
	}
	d.Passed[series] = d.Gap
	return skip, d.Put(t)
}
