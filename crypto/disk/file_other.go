//go:build !windows

package disk

import "os"

func open(path string) (*os.File, error) { return os.Open(path) }

func replace(from, to string) error { return os.Rename(from, to) }

func fullOnWindows(error) bool { return false }
