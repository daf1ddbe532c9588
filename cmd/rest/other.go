//go:build !linux

package rest

func releaseProgram() {}

// SlackenTimers does nothing: only Linux has the setting.
func SlackenTimers() (undo func()) { return func() {} }
