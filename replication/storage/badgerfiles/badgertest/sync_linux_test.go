package badgertest

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"golang.org/x/sys/unix"
)

func TestNobodyGetsThePageThatWasTakenAway(t *testing.T) {
	const size = 1 << 20
	dir := t.TempDir()
	f, err := os.Create(filepath.Join(dir, "1.mem"))
	if err = errors.Join(err, f.Truncate(size)); err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	log, err := unix.Mmap(int(f.Fd()), 0, size, unix.PROT_READ|unix.PROT_WRITE, unix.MAP_SHARED)
	if err != nil {
		t.Fatal(err)
	}
	defer unix.Munmap(log)
	BreakSync(t, dir, ".mem")
	for range 4096 { // fills the gaps between all mappings
		page, err := unix.Mmap(-1, 0, os.Getpagesize(), unix.PROT_READ, unix.MAP_PRIVATE|unix.MAP_ANONYMOUS)
		if err != nil {
			t.Fatal(err)
		}
		defer unix.Munmap(page)
	}
	if err := unix.Msync(log, unix.MS_SYNC); !errors.Is(err, unix.ENOMEM) {
		t.Errorf("the sync gives %v: the hole was filled", err)
	}
}
