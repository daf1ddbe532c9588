package workday

import (
	"iter"
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// element is a tag of a page.
type element struct{ *html.Node }

func (e element) attribute(name string) (string, bool) {
	i := slices.IndexFunc(e.Attr, func(a html.Attribute) bool { return a.Key == name })
	if i < 0 {
		return "", false
	}
	return e.Attr[i].Val, true
}

func (e element) get(name string) string { v, _ := e.attribute(name); return v }
func (e element) has(name string) bool   { _, ok := e.attribute(name); return ok }

// all are the elements inside with one of some tags.
func (e element) all(tags ...string) iter.Seq[element] {
	return func(yield func(element) bool) {
		for n := range e.Descendants() {
			if n.Type == html.ElementNode && slices.Contains(tags, n.Data) && !yield(element{n}) {
				return
			}
		}
	}
}

func parse(page string) element {
	root, _ := html.Parse(strings.NewReader(page)) // reading a string cannot fail
	return element{root}
}

// formOn returns what a browser would send of the form that posts to an address. The address may add a query to the
// form's own, as a button does.
func formOn(page, action string) (values url.Values, found bool) {
	values = url.Values{}
	bare, _, _ := strings.Cut(action, "?")
	for form := range parse(page).all("form") {
		if to := form.get("action"); !form.posts() || to != action && to != bare {
			continue
		}
		for control := range form.all("input", "select", "textarea") {
			if value, sent := control.value(); sent && control.has("name") && !control.has("disabled") {
				values.Add(control.get("name"), value)
			}
		}
		return values, true
	}
	return values, false
}

// posts tells whether a form, or one of its buttons, has the method POST.
func (e element) posts() bool {
	byPost := func(button element) bool { return button.get("formmethod") == "post" }
	return e.get("method") == "post" || slices.ContainsFunc(slices.Collect(e.all("button")), byPost)
}

// value is what a control sends.
func (e element) value() (_ string, sent bool) {
	switch kind := e.get("type"); {
	case e.Data == "select":
		options := slices.Collect(e.all("option"))
		if len(options) == 0 {
			return "", false
		}
		chosen := slices.IndexFunc(options, func(o element) bool { return o.has("selected") })
		return options[max(chosen, 0)].get("value"), true
	case e.Data == "textarea" && e.FirstChild != nil:
		return e.FirstChild.Data, true
	case kind == "checkbox" || kind == "radio":
		return e.get("value"), e.has("checked")
	default:
		return e.get("value"), kind != "file"
	}
}

// addresses lists an attribute of all elements with a tag, where it contains a part.
func addresses(page, tag, attribute, part string) (out []string) {
	for e := range parse(page).all(tag) {
		if to, _, _ := strings.Cut(e.get(attribute), "#"); strings.Contains(to, part) && !slices.Contains(out, to) {
			out = append(out, to)
		}
	}
	return out
}
