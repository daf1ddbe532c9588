//go:build !linux

package disk

import "os"

// DataEnd returns a place in a file of size bytes behind which there is only a hole. Here that is size.
func DataEnd(_ *os.File, size int64) int64 { return size }
