package approval

import (
	"os"
	"path/filepath"
	"strings"
)

// Disk tells whether a folder is on a dm-crypt volume. The zero value means that this is not known. Encryption by a
// drive, a file system or a hypervisor is not seen.
type Disk int

// What is known of a disk, the worst first.
const (
	Unchecked Disk = iota
	Plain
	Encrypted
)

// DiskOf checks the disk of a folder on this machine.
func DiskOf(dir string) Disk { return DiskAt(deviceOf(dir)) }

// DiskAt checks a block device by its folder in sysfs. A logical volume or RAID is encrypted if all its parts are.
func DiskAt(device string) Disk {
	if _, err := os.Stat(device); err != nil {
		return Unchecked
	}

	id, _ := os.ReadFile(filepath.Join(device, "dm", "uuid")) // only a mapped device has one
	if strings.HasPrefix(string(id), "CRYPT-LUKS") || strings.HasPrefix(string(id), "CRYPT-PLAIN") {
		return Encrypted
	}

	parts, _ := filepath.Glob(filepath.Join(device, "slaves", "*"))
	if len(parts) == 0 {
		return Plain
	}
	worst := Encrypted
	for _, part := range parts {
		worst = min(worst, DiskAt(part))
	}
	return worst
}
