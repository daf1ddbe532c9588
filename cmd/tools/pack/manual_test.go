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
	for _, block := range regexp.MustCompile("(?s)```sh ([\\w-]+)\n(.*?)\n```").FindAllStringSubmatch(page, -1) {
		for line := range strings.SplitSeq(block[2], "\n") {
			all = append(all, step{block[1], line})
		}
	}
	return all
}

const (
	firstDayPage = "../../../deploy/manual/start/first-day.md"
	ceremonyPage = "../../../deploy/manual/reference/ceremony.md"
	ownMachine   = "\n## An office with its own machine"
)

func TestBothLanguagesTypeTheSame(t *testing.T) {
	for page, twin := range map[string]string{firstDayPage: "ngay-dau.md", ceremonyPage: "tao-khoa.md"} {
		english := stepsOf(strings.ReplaceAll(read(t, page), " --lang en", ""))
		if vi := stepsOf(read(t, "../../../deploy/manual/vi/"+twin)); len(vi) == 0 || !slices.Equal(english, vi) {
			t.Errorf("%s has\n%v\n%s has\n%v", page, english, twin, vi)
		}
	}
}

func TestThreeServersAndAHostTakeTenLines(t *testing.T) {
	page, _, _ := strings.Cut(read(t, firstDayPage), ownMachine)
	if n := len(stepsOf(page)); n == 0 || n > 10 {
		t.Errorf("the first day has %d lines to type, want at most 10", n)
	}
}

func TestThePackagesHaveTheWholeManual(t *testing.T) {
	from, err := readSource("../../..")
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
