//go:build !linux

package rest

func releaseProgram() {}
