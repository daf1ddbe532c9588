package ui

import (
	"bytes"
	"errors"
	"html/template"
	"strings"
	"testing"
	texttemplate "text/template"

	"motcua/node/base/i18n"
)

// TestRenderIsAllOrNothing: a page that cannot be rendered writes no byte.
func TestRenderIsAllOrNothing(t *testing.T) {
	set := Templates()
	var b bytes.Buffer
	if err := set.Render(&b, Frame{Lang: "fr"}, Menu{}); err == nil || b.Len() > 0 {
		t.Errorf("unknown language: error %v, %d bytes written", err, b.Len())
	}
	if err := set.Render(&b, Frame{Lang: i18n.VI}, broken{}); err == nil || b.Len() > 0 {
		t.Errorf("template without its field: error %v, %d bytes written", err, b.Len())
	}
}

// broken asks for a template whose fields it does not have.
type broken struct{}

func (broken) PageFile() string           { return "search" }
func (broken) PageTitle(i18n.Lang) string { return "" }

// Templates are parsed when the first page is shown, so a broken one would not stop a node from starting.
func TestEachDefinitionIsParsedOnce(t *testing.T) {
	defined := 0
	for _, f := range filesNamed("*.html") {
		defined += bytes.Count(f.source, []byte(`define "`))
	}
	set, err := parse(i18n.VI, constants.writeInto)
	if err != nil {
		t.Fatal(err)
	}
	if have := len(set.(*parsed).set.Templates()) - 1; have != defined { // one is the set itself
		t.Errorf("%d templates for %d definitions", have, defined)
	}
}

func TestOnlySlotsMayBeDefinedTwice(t *testing.T) {
	set := template.New("")
	define := func(file, name string) error {
		return addFile(set, texttemplate.Must(texttemplate.New(file).Parse(`{{define "`+name+`"}}x{{end}}`)))
	}
	if err := errors.Join(define("a.html", "main"), define("b.html", "main"), define("a.html", "row")); err != nil {
		t.Fatal(err)
	}
	if err := define("b.html", "row"); err == nil || !strings.Contains(err.Error(), "a.html and b.html") {
		t.Errorf("a part in two files: %v", err)
	}
}

func TestStylesAreSqueezed(t *testing.T) {
	const css, want = "/* a { */\n a b { c: d e ; /**/ } f /* g */ h\n", "a b{c:d e}f h\n"
	if got := string(squeezed([]byte(css))); got != want {
		t.Errorf("%q, want %q", got, want)
	}
}

func TestNoTwoFilesHaveOneName(t *testing.T) {
	all := filesNamed("*.*")
	for i, f := range all[1:] {
		if f.name == all[i].name {
			t.Errorf("two folders have a file %s: rename one", f.name)
		}
	}
}

func TestTheErrorSummaryTakesTheFocus(t *testing.T) {
	for _, c := range []struct {
		name               string
		site               Site
		fieldAsks, summary bool
	}{
		{"portal", Portal, false, true},
		{"portal, before a field that asks for it", Portal, true, true},
		{"desk", Desk, false, true},
		{"desk, with a field for the scanner", Desk, true, false},
	} {
		page := Ask{Fields: []Field{{Name: "code", Label: "Code", Focus: c.fieldAsks}},
			Problems: []Problem{{Field: "code", Text: "Enter a code"}}}
		var b bytes.Buffer
		if err := Templates().Render(&b, Frame{Lang: i18n.EN, Site: c.site}, page); err != nil {
			t.Fatal(err)
		}

		before, _, found := strings.Cut(b.String(), " autofocus")
		element := before[strings.LastIndex(before, "<"):]
		if !found || strings.Contains(element, `class="errors"`) != c.summary {
			t.Errorf("%s: the focus goes to %s", c.name, element)
		}
	}
}
