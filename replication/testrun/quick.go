// Package testrun prepares what the process of a test needs of its machine: memory, short temporary folders, and the
// built program.
package testrun

import (
	"flag"
	"os"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/replication/storage/disk"
)

const (
	// ballastBytes is how much more garbage may gather between two collections.
	ballastBytes = 256 << 20

	// memoryFolder is where Linux has a file system in memory. It is used only if it has minMemoryFree bytes.
	memoryFolder  = "/dev/shm"
	minMemoryFree = 4 << 30
)

// RunQuick is the body of TestMain for quick tests that make much garbage or open many offices. It changes nothing for
// benchmarks, long runs and builds with the tag e2e, whose tests measure memory and start programs.
//
// Unless GOGC is set, a ballast makes the collector run less often. Nothing touches its pages. A higher GOGC would do
// the same, but multiply the memory of all tests that run at once.
//
// Unless TMPDIR is set, temporary files are kept in memory where that is possible, as in the gate.
func RunQuick(m *testing.M) {
	flag.Parse()
	measures := flag.Lookup("test.bench").Value.String() != ""
	if measures || testenv.Long() || hasTagE2E() {
		m.Run()
		return
	}

	if os.Getenv("GOGC") == "" {
		defer runtime.KeepAlive(make([]byte, ballastBytes))
	}
	if os.Getenv("TMPDIR") == "" && memoryFolderIsUsable() {
		os.Setenv("TMPDIR", memoryFolder) // it fails only for an invalid name
	}
	m.Run()
}

func hasTagE2E() bool {
	info, ok := debug.ReadBuildInfo()
	return ok && slices.ContainsFunc(info.Settings, func(s debug.BuildSetting) bool {
		return s.Key == "-tags" && slices.Contains(strings.Split(s.Value, ","), "e2e")
	})
}

func memoryFolderIsUsable() bool {
	free, err := disk.Free(memoryFolder)
	if runtime.GOOS != "linux" || err != nil || free < minMemoryFree {
		return false
	}

	probe, err := os.MkdirTemp(memoryFolder, "motcua")
	return err == nil && os.Remove(probe) == nil
}
