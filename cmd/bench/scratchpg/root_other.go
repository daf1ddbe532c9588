//go:build !unix

package scratchpg

import "os/exec"

func dropRoot(*exec.Cmd) error { return nil }
