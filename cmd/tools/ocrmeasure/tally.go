//go:build unix

package main

import (
	"fmt"
	"slices"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/document/ocr/extract"
)

type column struct {
	name  string
	field extract.Field
}

func columns() []column {
	return []column{
		{"kind", extract.Kind}, {"number", extract.Number}, {"date", extract.Date}, {"issuer", extract.Issuer},
		{"name", extract.Name}, {"identity", extract.Identity},
	}
}

// count is how the values of one field fared.
type count struct {
	right, wrong, missed int // of printed values; a value that the page has not is wrong too
	hand, handProposed   int
}

type tally struct {
	verbose     bool
	fields      [6]count
	seconds     []float64
	firstsRight int // pages of which it was told rightly whether they begin a paper
}

func (t *tally) add(s sample, got extract.Summary, seconds float64) {
	t.seconds = append(t.seconds, seconds)
	if got.Begins == (s.labels[0] != "+") {
		t.firstsRight++
	}
	for i, c := range columns() {
		var proposed []string
		for _, f := range got.Facts {
			if f.Field == c.field {
				proposed = append(proposed, f.Value)
			}
		}
		if !t.fields[i].add(c.field, strings.TrimPrefix(s.labels[i], "+"), proposed) && t.verbose {
			fmt.Printf("%s: %s is %q, proposed %q\n", s.name, c.name, s.labels[i], proposed)
		}
	}
}

// add judges what was proposed for one label, and tells whether all is as it should be. Numbers, dates and names must
// be right to the letter. For kinds and issuers, capitals and punctuation do not count.
func (c *count) add(field extract.Field, label string, proposed []string) bool {
	switch label {
	case "?":
		return true
	case "~":
		c.hand, c.handProposed = c.hand+1, c.handProposed+len(proposed)
		return len(proposed) == 0
	}
	want, right := strings.FieldsFunc(label, func(r rune) bool { return r == ';' }), 0
	for _, value := range want {
		if slices.ContainsFunc(proposed, func(p string) bool {
			return p == value || (field == extract.Kind || field == extract.Issuer) && normalize.Key(p) == normalize.Key(value)
		}) {
			right++
		}
	}
	wrong := len(proposed) - right
	c.right, c.wrong, c.missed = c.right+right, c.wrong+wrong, c.missed+max(len(want)-right-wrong, 0)
	return right == len(want) && wrong == 0
}

func (t *tally) print(way string) {
	sum := 0.0
	for _, s := range t.seconds {
		sum += s
	}
	n := len(t.seconds)
	fmt.Printf("%s: %d pages; processor seconds a page: mean %.1f, most %.1f; first or further page told rightly: %d\n",
		way, n, sum/float64(n), slices.Max(t.seconds), t.firstsRight)
	fmt.Printf("  %-10s %6s %6s %13s %22s\n", "", "right", "wrong", "not proposed", "handwritten, proposed")
	for i, c := range columns() {
		if f := t.fields[i]; f != (count{}) {
			fmt.Printf("  %-10s %6d %6d %13d %16d of %2d\n", c.name, f.right, f.wrong, f.missed, f.handProposed, f.hand)
		}
	}
}
