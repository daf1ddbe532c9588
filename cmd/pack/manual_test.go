package main

import (
	"errors"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func check(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, path string) string {
	t.Helper()
	b, err := os.ReadFile(path)
	check(t, err)
	return string(b)
}

// step is a line that a page has somebody type at a machine.
type step struct{ machine, line string }

func stepsOf(page string) (all []step) {
	for _, block := range regexp.MustCompile("(?s)```sh (\\w+)\n(.*?)\n```").FindAllStringSubmatch(page, -1) {
		for line := range strings.SplitSeq(block[2], "\n") {
			all = append(all, step{block[1], line})
		}
	}
	return all
}

func TestBothLanguagesTypeTheSame(t *testing.T) {
	english := stepsOf(strings.ReplaceAll(read(t, "../../deploy/manual/start/first-day.md"), " --lang en", ""))
	if vi := stepsOf(read(t, "../../deploy/manual/vi/ngay-dau.md")); len(vi) == 0 || !slices.Equal(english, vi) {
		t.Errorf("first-day.md has\n%v\nngay-dau.md has\n%v", english, vi)
	}
}

func TestThePackagesHaveTheWholeManual(t *testing.T) {
	from, err := readSource("../..")
	if err != nil {
		t.Fatal(err)
	}
	shipped := files{}
	shipped.include("", from, manual...)
	have, want := shipped.in("manual").names(), from.in("manual").names()
	if len(want) == 0 || !slices.Equal(have, want) {
		t.Errorf("the packages have %v\nof %v", have, want)
	}
}
