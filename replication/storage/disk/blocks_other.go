//go:build !linux

package disk

import (
	"errors"
	"os"
)

func dropCache(*os.File) {}

// Allocate fails with errors.ErrUnsupported here.
func Allocate(*os.File, int64) error { return errors.ErrUnsupported }
