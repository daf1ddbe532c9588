//go:build !linux && !darwin && !windows

package disk

import (
	"math"
	"os"
)

// lock does nothing here: the database has a lock of its own.
func lock(*os.File) (taken bool, err error) { return false, nil }

// Number does not know here: no file looks like a copy.
func Number(string) (uint64, error) { return 0, nil }

// Free does not know here: a full disk is then met by the write itself.
func Free(string) (uint64, error) { return math.MaxUint64, nil }
