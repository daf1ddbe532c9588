//go:build unix

package pilot

import "syscall"

// sameDisk tells whether two folders are on one file system. It cannot tell two partitions from two disks.
func sameDisk(a, b string) bool {
	var ofA, ofB syscall.Stat_t
	return syscall.Stat(a, &ofA) == nil && syscall.Stat(b, &ofB) == nil && ofA.Dev == ofB.Dev
}
