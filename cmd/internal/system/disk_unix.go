//go:build unix

package system

import (
	"path/filepath"
	"syscall"
)

// SameDisk tells whether two paths are on one file system, or would be once they are made. It cannot tell two
// partitions from two disks.
func SameDisk(a, b string) bool {
	ofA, ofB := nearest(a), nearest(b)
	return ofA != nil && ofB != nil && ofA.Dev == ofB.Dev
}

// nearest describes a path, or the nearest folder above it that exists. It is nil for "".
func nearest(path string) *syscall.Stat_t {
	var info syscall.Stat_t
	if syscall.Stat(path, &info) == nil {
		return &info
	}
	if parent := filepath.Dir(path); path != "" && parent != path {
		return nearest(parent)
	}
	return nil
}
