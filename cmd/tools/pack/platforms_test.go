//go:build e2e && long && linux

package main

import (
	"strings"
	"testing"
)

func TestAllPlatformsAreReproducible(t *testing.T) {
	all, err := pack(options{source: clone(t), out: t.TempDir(), targets: allTargets})
	check(t, err)
	contains(t, all, "linux-amd64/motcua.deb", "linux-arm64/motcua.oci.tar", "windows-amd64/motcua-untested.zip")
	t.Setenv("GOCACHE", t.TempDir())
	again, err := pack(options{source: clone(t), out: t.TempDir(), targets: here})
	check(t, err)
	contains(t, all, strings.Split(again, "\n")...)
}
