//go:build !unix

package system

// SameDisk is not known here, where no server runs.
func SameDisk(_, _ string) bool { return false }
