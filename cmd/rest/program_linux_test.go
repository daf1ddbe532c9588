package rest

import (
	"fmt"
	"slices"
	"testing"
)

func TestOnlyUnchangedPagesOfTheProgramAreReleased(t *testing.T) {
	smaps := ""
	for i, m := range []struct {
		mode, file      string
		anonymous, swap int
	}{
		{"r-xp", "/bin/một cửa", 0, 0}, {"r--p", "/bin/một cửa", 0, 0}, {"r--p", "/bin/một cửa", 4, 0},
		{"r--p", "/bin/một cửa", 0, 4}, {"rw-p", "/bin/một cửa", 0, 0}, {"r--s", "/db/1.sst", 0, 0}, {"r--p", "", 0, 0},
	} {
		smaps += fmt.Sprintf("%x-%x %s 0 fe:00 7    %s\nRss:  8 kB\nAnonymous:  %d kB\nSwap:  %d kB\nVmFlags: rd\n",
			i<<12, (i+1)<<12, m.mode, m.file, m.anonymous, m.swap)
	}
	want := []mapping{{0, 0x1000}, {0x1000, 0x2000}}
	if got := unchanged(smaps, "/bin/một cửa"); !slices.Equal(got, want) {
		t.Errorf("released %x, want %x", got, want)
	}
}
