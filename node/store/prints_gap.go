package store

import (
	"encoding/binary"
	"errors"
	"fmt"

	"motcua/node/letter"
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
