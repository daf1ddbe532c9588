//go:build !unix

package pilot

// sameDisk is not known here, where no pilot runs.
func sameDisk(_, _ string) bool { return false }
