package simulator_test

import (
	"os"
	"runtime"
	"runtime/debug"
	"testing"

	"motcua/replication/storage/disk"
)

const (
	// ballastBytes is how much more garbage may gather between two collections. A long story makes over 10 GB.
	ballastBytes = 768 << 20

	// memoryFolder is where Linux has a file system in memory. It is used only if it has minMemoryFree bytes.
	memoryFolder  = "/dev/shm"
	minMemoryFree = 4 << 30
)

// tuneProcess makes stories cheaper until a test ends. GOMAXPROCS, GOGC and TMPDIR each override one part of it.
// The test may not run in parallel with others.
func tuneProcess(t *testing.T) {
	// People act one after the other, so further threads would mostly wake each other. But see [turn.sendBoth].
	if os.Getenv("GOMAXPROCS") == "" {
		t.Cleanup(useThreads(1))
	}

	// Nothing touches the ballast's pages. A higher GOGC would multiply the ballast that quick tests have already.
	if os.Getenv("GOGC") == "" {
		ballast := make([]byte, ballastBytes)
		t.Cleanup(func() {
			runtime.KeepAlive(ballast)
			ballast = nil
			debug.FreeOSMemory()
		})
	}

	if os.Getenv("TMPDIR") == "" && runtime.GOOS == "linux" {
		keepFilesInMemory(t)
	}
}

// useThreads sets how many threads run Go code at once.
func useThreads(n int) (restore func()) {
	before := runtime.GOMAXPROCS(n)
	return func() { runtime.GOMAXPROCS(before) }
}

// keepFilesInMemory moves the temporary folders of a test to [memoryFolder], if that is usable.
func keepFilesInMemory(t *testing.T) {
	free, err := disk.Free(memoryFolder)
	if err != nil || free < minMemoryFree {
		return
	}

	probe, err := os.MkdirTemp(memoryFolder, "motcua")
	if err == nil && os.Remove(probe) == nil {
		t.Setenv("TMPDIR", memoryFolder)
	}
}
