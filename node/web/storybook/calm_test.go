package storybook_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// dailyPage matches the samples of the pages that staff open all day.
var dailyPage = regexp.MustCompile(`^vi-(today|list|many|case|submission-|act-|return)`)

// clutter counts what competes for the reader's eye on a page.
type clutter struct{ filled, entries, tabs, folds int }

func hasAnyClass(n *html.Node, classes ...string) bool {
	for _, a := range n.Attr {
		own := strings.Fields(a.Val)
		if a.Key == "class" && slices.ContainsFunc(classes, func(c string) bool { return slices.Contains(own, c) }) {
			return true
		}
	}
	return false
}

func linksIn(n *html.Node) (links int) {
	for d := range n.Descendants() {
		if d.Type == html.ElementNode && d.Data == "a" && d.Parent.Data == "li" {
			links++
		}
	}
	return links
}

// add counts an element and all that it holds, except for closed menus and the verdict on each signed file.
func (c *clutter) add(n *html.Node) {
	isButton := n.Type == html.ElementNode && n.Data == "button" || hasAnyClass(n, "button")
	switch {
	case hasAnyClass(n, "pop", "bar-top", "signature"):
		return
	case hasAnyClass(n, "rail"):
		c.entries += linksIn(n)
	case hasAnyClass(n, "tabs"):
		c.tabs += linksIn(n)
	case n.Type == html.ElementNode && n.Data == "details":
		c.folds++
		return
	case isButton && !hasAnyClass(n, "second", "plain", "chip"):
		c.filled++
	}

	for child := range n.ChildNodes() {
		c.add(child)
	}
}

func TestDailyPagesAreCalm(t *testing.T) {
	var most clutter
	for name, src := range render(t) {
		if !dailyPage.MatchString(name) || !strings.Contains(src, `<body class="desk`) {
			continue
		}
		page, err := html.Parse(strings.NewReader(src))
		if err != nil {
			t.Fatal(err)
		}

		var c clutter
		c.add(page)
		if c.filled > 1 || c.entries > 7 || c.tabs > 3 || c.folds > 3 {
			t.Errorf("%s has %+v, want at most one filled button, seven entries, three tabs and three folds", name, c)
		}
		most.filled, most.entries = max(most.filled, c.filled), max(most.entries, c.entries)
		most.tabs, most.folds = max(most.tabs, c.tabs), max(most.folds, c.folds)
	}

	if min(most.filled, most.entries, most.tabs, most.folds) == 0 {
		t.Errorf("the samples have at most %+v: something is not counted", most)
	}
}
