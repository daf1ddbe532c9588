//go:build !windows

package disk

import "os"

func openFile(path string, flag int, mode os.FileMode) (*os.File, error) {
	return os.OpenFile(path, flag, mode)
}

func replace(from, to string) error { return os.Rename(from, to) }

func fullOnWindows(error) bool { return false }
