package wordimport_test

import (
	"cmp"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"motcua/directory/normalize"
	"motcua/node/catalogue/wordimport"
)

// readableLength bounds a right label, in characters: about three lines on a phone.
const readableLength = 120

type labelledFile struct {
	name, group string
	purpose     wordimport.Purpose
	labels      []modelLabel
}

// modelLabel is a question that an editor wants. The head of testdata/labels.txt explains its line.
type modelLabel struct {
	line, kinds, words string
	places             []paragraphRange
	optional           bool
}

type paragraphRange struct{ first, last int }

var (
	labelledHead = regexp.MustCompile(`^(\S+) (application|result) (whole|cut)$`)
	labelledLine = regexp.MustCompile(`^([\d,-]+) ([tdnbc]+)([2-9]?)(\??) (\w+(?:[ |]\w+)*)$`)
)

func labelledFiles(t *testing.T) (files []labelledFile) {
	text, err := os.ReadFile("testdata/labels.txt")
	if err != nil {
		t.Fatal(err)
	}
	for _, block := range strings.Split(string(text), "\n\n")[1:] {
		head, lines, _ := strings.Cut(block, "\n")
		m := labelledHead.FindStringSubmatch(head)
		if m == nil {
			t.Fatalf("%q does not begin a file", head)
		}
		group := "whole files"
		if m[3] == "cut" {
			group = "cut " + m[2] + "s"
		}
		files = append(files, labelledFile{m[1], group, wordimport.Purpose(m[2]), parseLabels(t, lines)})
	}
	return files
}

// parseLabels adds optional copies of a line that allows several questions.
func parseLabels(t *testing.T, lines string) (labels []modelLabel) {
	number := func(s string) int {
		n, err := strconv.Atoi(s)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	for line := range strings.Lines(lines) {
		m := labelledLine.FindStringSubmatch(strings.TrimSpace(line))
		if m == nil {
			t.Fatalf("%q is no label", line)
		}
		l := modelLabel{line: m[0], kinds: m[2], optional: m[4] == "?", words: m[5]}
		for place := range strings.SplitSeq(m[1], ",") {
			first, last, _ := strings.Cut(place, "-")
			l.places = append(l.places, paragraphRange{number(first), number(cmp.Or(last, first))})
		}
		for range number(cmp.Or(m[3], "1")) {
			labels = append(labels, l)
			l.optional = true
		}
	}
	return labels
}

func tiedParagraphs(q wordimport.Question) (paragraphs []int) {
	for _, tie := range q.Ties {
		for _, spot := range tie.At {
			paragraphs = append(paragraphs, spot.Paragraph)
		}
	}
	return slices.Compact(paragraphs)
}

func (r paragraphRange) holds(q wordimport.Question) bool {
	return slices.ContainsFunc(tiedParagraphs(q), func(p int) bool { return r.first <= p && p <= r.last })
}

func (l modelLabel) samePlace(q wordimport.Question) bool {
	return slices.ContainsFunc(l.places, func(r paragraphRange) bool { return r.holds(q) })
}

// filledBy reports whether each place of the label has a blank of one of the questions.
func (l modelLabel) filledBy(questions []wordimport.Question) bool {
	return !slices.ContainsFunc(l.places, func(r paragraphRange) bool {
		return !slices.ContainsFunc(questions, r.holds)
	})
}

func (l modelLabel) fits(q wordimport.Question) bool {
	return l.sameKind(q) && l.sameWords(q) && utf8.RuneCountInString(q.Label) <= readableLength
}

func (l modelLabel) sameKind(q wordimport.Question) bool {
	return strings.Contains(l.kinds, coarseKind(q))
}

func (l modelLabel) sameWords(q wordimport.Question) bool {
	words := normalize.Words(q.Label)
	lacks := func(word string) bool { return !slices.Contains(words, word) }
	return slices.ContainsFunc(strings.Split(l.words, "|"), func(alternative string) bool {
		return !slices.ContainsFunc(strings.Fields(alternative), lacks)
	})
}

func coarseKind(q wordimport.Question) string {
	if q.Column {
		return "c"
	}
	switch q.Kind {
	case wordimport.Date:
		return "d"
	case wordimport.Number:
		return "n"
	case wordimport.Box, wordimport.Choice, wordimport.Ticks:
		return "b"
	}
	return "t"
}

func TestTheMeasureReadsItsLabels(t *testing.T) {
	if got := len(labelledFiles(t)); got != 52 {
		t.Errorf("files = %d, want 52", got)
	}
}
