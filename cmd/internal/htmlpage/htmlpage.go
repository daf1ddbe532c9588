// Package htmlpage reads a page as a browser without scripts does. It serves benchmarks and the simulator.
package htmlpage

import (
	"iter"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// Element is a tag of a page.
type Element struct{ *html.Node }

func (e Element) attribute(name string) (string, bool) {
	i := slices.IndexFunc(e.Attr, func(a html.Attribute) bool { return a.Key == name })
	if i < 0 {
		return "", false
	}
	return e.Attr[i].Val, true
}

// Get returns an attribute, "" if there is none.
func (e Element) Get(name string) string { v, _ := e.attribute(name); return v }

func (e Element) has(name string) bool { _, ok := e.attribute(name); return ok }

// All are the elements inside with one of some tags.
func (e Element) All(tags ...string) iter.Seq[Element] {
	return func(yield func(Element) bool) {
		for n := range e.Descendants() {
			if n.Type == html.ElementNode && slices.Contains(tags, n.Data) && !yield(Element{n}) {
				return
			}
		}
	}
}

// Parse reads a page.
func Parse(page string) Element {
	root, _ := html.Parse(strings.NewReader(page)) // reading a string cannot fail
	return Element{root}
}

// Main returns the main part of a page, or all of a page without one.
func (e Element) Main() Element {
	for main := range e.All("main") {
		return main
	}
	return e
}

// Text returns the words inside, with one space between them.
func (e Element) Text() string {
	var words []string
	for n := range e.Descendants() {
		if n.Type == html.TextNode {
			words = append(words, strings.Fields(n.Data)...)
		}
	}
	return strings.Join(words, " ")
}

// Form is a form that posts.
type Form struct {
	Action    string
	Multipart bool
	Values    url.Values // what is sent if nobody types
	Choices   url.Values // of its lists, radio buttons and checkboxes
}

// Forms returns the forms inside that post.
func (e Element) Forms() (all []Form) {
	for form := range e.All("form") {
		if form.posts() {
			all = append(all, form.form())
		}
	}
	return all
}

func (e Element) form() Form {
	f := Form{
		Action: e.Get("action"), Multipart: e.Get("enctype") == "multipart/form-data",
		Values: url.Values{}, Choices: url.Values{},
	}
	for control := range e.All("input", "select", "textarea") {
		name := control.Get("name")
		if name == "" || control.has("disabled") {
			continue
		}
		if value, sent := control.value(); sent {
			f.Values.Add(name, value)
		}
		if kind := control.Get("type"); kind == "checkbox" || kind == "radio" {
			f.Choices.Add(name, control.Get("value"))
		}
		for option := range control.All("option") {
			if value := option.Get("value"); value != "" {
				f.Choices.Add(name, value)
			}
		}
	}
	return f
}

// posts tells whether a form, or one of its buttons, has the method POST.
func (e Element) posts() bool {
	byPost := func(button Element) bool { return button.Get("formmethod") == "post" }
	return e.Get("method") == "post" || slices.ContainsFunc(slices.Collect(e.All("button")), byPost)
}

// value is what a control sends.
func (e Element) value() (_ string, sent bool) {
	switch kind := e.Get("type"); {
	case e.Data == "select":
		options := slices.Collect(e.All("option"))
		if len(options) == 0 {
			return "", false
		}
		chosen := slices.IndexFunc(options, func(o Element) bool { return o.has("selected") })
		return options[max(chosen, 0)].Get("value"), true
	case e.Data == "textarea" && e.FirstChild != nil:
		return e.FirstChild.Data, true
	case kind == "checkbox" || kind == "radio":
		return e.Get("value"), e.has("checked")
	default:
		return e.Get("value"), kind != "file"
	}
}

// Addresses lists an attribute of all elements with a tag, where it contains a part.
func (e Element) Addresses(tag, attribute, part string) (out []string) {
	for e := range e.All(tag) {
		if to, _, _ := strings.Cut(e.Get(attribute), "#"); strings.Contains(to, part) && !slices.Contains(out, to) {
			out = append(out, to)
		}
	}
	return out
}
