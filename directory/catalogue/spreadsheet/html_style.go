package spreadsheet

import (
	"bytes"
	"strings"

	"golang.org/x/net/html"

	"motcua/directory/lazy"
)

// tag is a start tag, with what its attributes say of a table.
type tag struct {
	name          string
	rows, columns int  // that it spans
	hidden        bool // by any means but its size
	flat, narrow  bool // its height, its width is zero
	empty         bool // it ends itself
}

// hiddenBox follows a hidden element, such as a div, to its end.
type hiddenBox struct {
	name string
	open int // elements of that name; 0 outside it
}

func (b *hiddenBox) start(t tag) {
	switch t.name {
	case "div", "span", "section", "article", "form", "template":
		if b.open == 0 && !t.empty && (t.hidden || t.name == "template") {
			*b = hiddenBox{t.name, 1}
		} else if b.open > 0 && !t.empty && t.name == b.name {
			b.open++
		}
	}
}

func (b *hiddenBox) end(name string) {
	if b.open > 0 && name == b.name {
		b.open--
	}
}

var (
	hides      = lazy.Regexp(`(?i)(^|[;\s])(display\s*:\s*none|visibility\s*:\s*(hidden|collapse))`)
	zeroHeight = lazy.Regexp(`(?i)(^|[;\s])height\s*:\s*0(\.0*)?[a-z]*\s*(;|!|$)`)
	zeroWidth  = lazy.Regexp(`(?i)(^|[;\s])width\s*:\s*0(\.0*)?[a-z]*\s*(;|!|$)`)
	// lastSelector matches the end of a selector that names a class or an id: ".old", "table tr.old", "#old".
	// To hide all cells of an element, as ".old td" does, is to hide the element.
	lastSelector = lazy.Regexp(`(?:^|[\s>])(\w*[.#][\w-]+)(?:[\s>]+td)?\s*$`)
)

// hidingStyles are the selectors by which a page's own style sheets hide elements, such as ".old" and "tr.old".
type hidingStyles map[string]bool

// learn reads a style sheet. It passes over the rules within others, such as those for print alone.
func (h hidingStyles) learn(css []byte) error {
	depth := 0
	for rule := range bytes.SplitSeq(css, []byte("}")) {
		selectors, body, _ := bytes.Cut(rule, []byte("{"))
		opened := bytes.Count(rule, []byte("{"))
		if depth == 0 && opened == 1 && hides().Match(body) {
			for s := range bytes.SplitSeq(selectors, []byte(",")) {
				if m := lastSelector().FindSubmatch(s); m != nil {
					h[strings.ToLower(string(m[1]))] = true
				}
			}
		}
		depth = max(0, depth+opened-1)
		if len(h) > maxStyles {
			return tooIntricate.with()
		}
	}
	return nil
}

// hide tells whether a rule hides an element with some of these classes (sign ".") or this id (sign "#").
func (h hidingStyles) hide(element, sign string, names []byte) bool {
	for name := range strings.FieldsSeq(strings.ToLower(string(names))) {
		if h[sign+name] || h[element+sign+name] {
			return true
		}
	}
	return false
}

// maxTagName is longer than the name of any element that matters here.
const maxTagName = 16

func (h hidingStyles) readTag(z *html.Tokenizer) tag {
	name, more := z.TagName()
	t := tag{name: string(name[:min(len(name), maxTagName)])}
	for more {
		var key, value []byte
		key, value, more = z.TagAttr()
		switch string(key) {
		case "rowspan":
			t.rows = count(string(value))
		case "colspan", "span":
			t.columns = count(string(value))
		case "hidden":
			t.hidden = true
		case "class":
			t.hidden = t.hidden || h.hide(t.name, ".", value)
		case "id":
			t.hidden = t.hidden || h.hide(t.name, "#", value)
		case "height":
			t.flat = t.flat || below(string(value), leastPoints)
		case "width":
			t.narrow = t.narrow || below(string(value), leastPoints)
		case "style":
			t.readStyle(value)
		}
	}
	return t
}

// readStyle looks for a word before it tries a pattern: a page may have a million long styles.
func (t *tag) readStyle(style []byte) {
	style = bytes.ToLower(style)
	has := func(word string) bool { return bytes.Contains(style, []byte(word)) }
	t.hidden = t.hidden || (has("display") || has("visibility")) && hides().Match(style)
	t.flat = t.flat || t.name == "tr" && has("height") && zeroHeight().Match(style)
	t.narrow = t.narrow || t.name == "col" && has("width") && zeroWidth().Match(style)
}
