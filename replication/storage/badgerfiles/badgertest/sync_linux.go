package badgertest

import (
	"bufio"
	"fmt"
	"os"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

// BreakSync lets each further sync fail of the logs of a kind (".mem", ".vlog") in Badger's folder. It takes away a
// page at the end of their mappings, which nothing is written to.
func BreakSync(t testing.TB, dir, kind string) {
	t.Helper()
	maps, err := os.Open("/proc/self/maps")
	if err != nil {
		t.Fatal(err)
	}
	defer maps.Close()
	found := false
	for lines := bufio.NewScanner(maps); lines.Scan(); {
		line := lines.Text()
		if !strings.HasSuffix(line, kind) || !strings.Contains(line, dir+"/") {
			continue
		}
		var from, to uintptr
		if _, err := fmt.Sscanf(line, "%x-%x ", &from, &to); err != nil {
			t.Fatal(err)
		}
		punch(t, to)
		found = true
	}
	if !found {
		t.Fatal("no such log is mapped")
	}
}

// punch unmaps the last page but one of a mapping that ends at an address. Nobody else may get that page: Badger
// unmaps its whole range later, and would take it from them. So the last page becomes a stack, below which Linux
// keeps a gap.
func punch(t testing.TB, end uintptr) {
	t.Helper()
	const stack = unix.MAP_FIXED | unix.MAP_GROWSDOWN | unix.MAP_PRIVATE | unix.MAP_ANONYMOUS
	page := uintptr(os.Getpagesize())
	_, _, e := unix.Syscall6(unix.SYS_MMAP, end-page, page, unix.PROT_READ|unix.PROT_WRITE, stack, ^uintptr(0), 0)
	if e == 0 {
		_, _, e = unix.Syscall(unix.SYS_MUNMAP, end-2*page, page, 0)
	}
	if e != 0 {
		t.Fatal(e)
	}
}
