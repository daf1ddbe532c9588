package browser

import (
	"iter"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// An Element is a tag of a page, with everything inside it.
type Element struct{ node *html.Node }

// parse reads a document. One that is nested too deeply has only the error as its text.
func parse(markup string) Element {
	root, err := html.Parse(strings.NewReader(markup))
	if err != nil {
		return parse(html.EscapeString(err.Error()))
	}
	return Element{root}
}

// Tag returns the element's name, such as "form".
func (e Element) Tag() string { return e.node.Data }

// Get returns an attribute, "" if there is none.
func (e Element) Get(name string) string {
	for _, a := range e.node.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func (e Element) has(name string) bool {
	return slices.ContainsFunc(e.node.Attr, func(a html.Attribute) bool { return a.Key == name })
}

// All yields the elements inside that have one of the tags, in the order of the page.
func (e Element) All(tags ...string) iter.Seq[Element] {
	return func(yield func(Element) bool) {
		for n := range e.node.Descendants() {
			wanted := n.Type == html.ElementNode && slices.Contains(tags, n.Data)
			if wanted && !yield(Element{n}) {
				return
			}
		}
	}
}

// Addresses lists an attribute of all elements with a tag, where it contains a part. It drops fragments and repeats.
func (e Element) Addresses(tag, attribute, part string) (out []string) {
	for e := range e.All(tag) {
		to, _, _ := strings.Cut(e.Get(attribute), "#")
		if strings.Contains(to, part) && !slices.Contains(out, to) {
			out = append(out, to)
		}
	}
	return out
}

// Text returns the words inside, with one space between them.
func (e Element) Text() string {
	var words []string
	for n := range e.node.Descendants() {
		if n.Type == html.TextNode {
			words = slices.AppendSeq(words, strings.FieldsSeq(n.Data))
		}
	}
	return strings.Join(words, " ")
}

// Text is like [Element.Text] for any piece of markup, such as half a table. It builds no tree.
func Text(markup string) string {
	var words []string
	tokens := html.NewTokenizer(strings.NewReader(markup))
	for kind := tokens.Next(); kind != html.ErrorToken; kind = tokens.Next() {
		if kind == html.TextToken {
			words = slices.AppendSeq(words, strings.FieldsSeq(string(tokens.Text())))
		}
	}
	return strings.Join(words, " ")
}
