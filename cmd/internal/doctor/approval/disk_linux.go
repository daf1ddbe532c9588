package approval

import (
	"fmt"

	"golang.org/x/sys/unix"
)

// deviceOf returns where sysfs describes a folder's block device, if it has one.
func deviceOf(dir string) string {
	var info unix.Stat_t
	if unix.Stat(dir, &info) != nil {
		return ""
	}
	return fmt.Sprintf("/sys/dev/block/%d:%d", unix.Major(info.Dev), unix.Minor(info.Dev))
}
