package store

import (
	"crypto/rand"
	"encoding/binary"
	"errors"
	"fmt"

	"motcua/node/dossier/letter"
)

// gapName names the setting with how many numbers a series has left out, or for no kind, how many each has to. Package
// regain declares these settings.
func gapName(office string, year int, k letter.Kind) string {
	return fmt.Sprintf("numbers/sheets/%s/%d/%s", office, year, k)
}

// gap takes a damaged setting for none: it must not stop the counter.
func (ps Prints) gap(name string) (uint32, error) {
	b, _, err := ps.tx.Get(name)
	switch {
	case errors.Is(err, ErrDamaged):
		return 0, nil
	case len(b) != 4:
		return 0, err
	}
	return binary.BigEndian.Uint32(b), nil
}

func (ps Prints) setGap(name string, n uint32) error {
	return ps.tx.Set(name, binary.BigEndian.AppendUint32(nil, n))
}

// LeaveOut has each of an office's series of a year skip n numbers before its next. It is for when data were lost.
func (ps Prints) LeaveOut(office string, year int, n uint32) error {
	name := gapName(office, year, "")
	before, err := ps.gap(name)
	if err != nil {
		return err
	}
	return ps.setGap(name, before+n)
}

// takeGap returns how many numbers a series has yet to skip, and notes that it has.
func (ps Prints) takeGap(office string, year int, k letter.Kind) (uint32, error) {
	due, err := ps.gap(gapName(office, year, ""))
	if err != nil || due == 0 {
		return 0, err
	}
	name := gapName(office, year, k)
	done, err := ps.gap(name)
	if err != nil || done >= due {
		return 0, err
	}
	return due - done, ps.setGap(name, due)
}

// Resumed is the first number that a series has given behind a gap. Keys are append only.
type Resumed struct {
	Office string      `cbor:"1,keyasint"`
	Year   int         `cbor:"2,keyasint"`
	Kind   letter.Kind `cbor:"3,keyasint"`
	Number uint32      `cbor:"4,keyasint"`
}

// ResumedSeries has those that a later loss has undone, and that [Prints.RestoreResumed] has passed.
const ResumedSeries Book[Resumed] = "prints/resumed"

// depositResumed keeps a second rollback to the same disk from going on where the first did.
func (ps Prints) depositResumed(r Resumed, at int64) error {
	return BookPlace(string(ResumedSeries)).Deposit(ps.tx.Inherited(""), rand.Text(), at, r)
}

// RestoreResumed moves a series to where it had resumed in work that is lost, and has it leave its gap once more.
func (ps Prints) RestoreResumed(name string, r Resumed) error {
	if _, passed, err := ResumedSeries.Get(ps.tx, name); err != nil || passed {
		return err
	}
	last, err := ps.Last(r.Office, r.Year, r.Kind)
	if err != nil {
		return err
	}
	return errors.Join(
		ps.tx.put(seriesKey(r.Office, r.Year, r.Kind), max(last, r.Number)),
		ps.setGap(gapName(r.Office, r.Year, r.Kind), 0),
		ResumedSeries.Put(ps.tx, name, r))
}
