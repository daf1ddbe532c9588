package server

import (
	"slices"
	"strconv"
	"testing"
	"time"

	"motcua/directory"
)

func TestAnOfficeReadsOnlySoManyStrangers(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	l := newLimits(func() time.Time { return now }, 0)
	for i := range 2 * int(strangers.Most) {
		if err := l.admitStranger("H32.01", byAccount, strconv.Itoa(i/2)); err != nil {
			t.Fatal(err)
		}
	}
	if err := l.admitStranger("H32.01", byAccount, "more"); directory.CodeOf(err) != directory.Exhausted {
		t.Errorf("one more: %v", err)
	}
	if got := l.unusualReads("H32.01"); !slices.Equal(got, []string{byAccount}) {
		t.Errorf("unusual = %v, want accounts", got)
	}
}
