//go:build !linux

package pilot

func isLeased(string) bool { return false }
