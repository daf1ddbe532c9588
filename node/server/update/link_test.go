//go:build unix

package update

import (
	"os"
	"testing"
)

// On Windows only an administrator may make a link.
func TestNoWorkIsSetAsideBecauseNoCopyCanBeMade(t *testing.T) {
	m := newMachine(t)
	m.install("v2 1")
	m.starts("v2 a")
	put(m.file("store/acts"), "ab")
	must(0, os.Symlink("acts", m.file("store/link"))) // it stops a copy, as a full disk does
	m.orderBack(true)
	m.starts("v2 ab")
	must(0, os.Remove(m.file("store/link")))
	m.orderBack(false)
	m.starts("v1 ab")
}
