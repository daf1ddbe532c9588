package approval

import (
	"os"
	"path/filepath"
	"strings"
)

// Disk tells whether a folder is on a dm-crypt volume. The zero value means that this is not known. Encryption by a
// drive, a file system or a hypervisor is not seen.
type Disk int

const (
	unchecked Disk = iota
	plain
	encrypted
)

// DiskOf checks the disk of a folder on this machine.
func DiskOf(dir string) Disk { return diskAt(deviceOf(dir)) }

// diskAt checks a block device by its folder in sysfs. A logical volume or RAID is encrypted if all its parts are.
func diskAt(device string) Disk {
	if _, err := os.Stat(device); err != nil {
		return unchecked
	}

	id, _ := os.ReadFile(filepath.Join(device, "dm", "uuid")) // only a mapped device has one
	if strings.HasPrefix(string(id), "CRYPT-LUKS") || strings.HasPrefix(string(id), "CRYPT-PLAIN") {
		return encrypted
	}

	parts, _ := filepath.Glob(filepath.Join(device, "slaves", "*"))
	if len(parts) == 0 {
		return plain
	}
	worst := encrypted
	for _, part := range parts {
		worst = min(worst, diskAt(part))
	}
	return worst
}
