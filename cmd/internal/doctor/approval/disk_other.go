//go:build !linux

package approval

func deviceOf(string) string { return "" }
