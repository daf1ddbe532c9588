//go:build !linux

package doctor

// adrift does not know here: the clock is compared with the directory's alone.
func adrift() bool { return false }
