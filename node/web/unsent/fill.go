package unsent

import (
	"net/url"
	"slices"
	"strings"

	"golang.org/x/net/html"
)

// Fill returns a page with values put into the controls of the forms that are posted to a path, and whether there is
// such a form. It works on the finished page, so that it serves every form, and no handler has to think of it.
//
// Passwords and hidden fields stay as the page has them. The token is the one that was sent: if the form had arrived
// once before, it has no second effect. A file control cannot be filled in: files is HTML to put behind it, by name.
func Fill(page []byte, action string, values url.Values, files map[string]string) ([]byte, bool) {
	f := filler{action: action, values: values, files: files}
	z := html.NewTokenizer(strings.NewReader(string(page)))
	for z.Next() != html.ErrorToken {
		raw := string(z.Raw())
		switch t := z.Token(); {
		case t.Type == html.StartTagToken:
			raw = f.start(t, raw)
		case t.Type == html.EndTagToken:
			f.end(t)
		case f.inArea:
			continue
		}
		f.out = append(f.out, raw)
	}
	return []byte(strings.Join(f.out, "")), f.found
}

type filler struct {
	action string
	values url.Values
	files  map[string]string

	out     []string // token by token
	details []fold   // that are around the present token
	list    string   // name of the last select element
	found   bool
	inForm  bool
	inArea  bool // in a text area whose text is replaced
}

// fold is a details element, and its place in the output.
type fold struct {
	tag html.Token
	at  int
}

func (f *filler) start(t html.Token, raw string) string {
	name := attribute(t, "name")
	switch {
	case t.Data == "details":
		f.details = append(f.details, fold{t, len(f.out)})
	case t.Data == "form":
		f.enter(t)
	case !f.inForm:
	case t.Data == "input":
		return f.input(t, name, raw)
	case t.Data == "textarea" && f.values.Has(name):
		f.inArea = true
		f.unfold(f.values.Get(name) != "")
		return raw + html.EscapeString(f.values.Get(name))
	case t.Data == "select":
		f.list = name
		f.unfold(f.values.Get(name) != "")
	case t.Data == "option" && f.values.Has(f.list):
		return withAttribute(t, "selected", "", slices.Contains(f.values[f.list], attribute(t, "value")))
	}
	return raw
}

// enter begins a form. If it is the one to fill in, whatever folds it away is opened.
func (f *filler) enter(form html.Token) {
	path, _, _ := strings.Cut(attribute(form, "action"), "?")
	if f.inForm = path == f.action && attribute(form, "method") == "post"; !f.inForm {
		return
	}
	f.found = true
	f.unfold(true)
}

// unfold opens the folds around the present token, if it has something to show.
func (f *filler) unfold(shows bool) {
	if !shows {
		return
	}
	for _, d := range f.details {
		f.out[d.at] = withAttribute(d.tag, "open", "", true)
	}
}

func (f *filler) input(t html.Token, name, raw string) string {
	switch kind := attribute(t, "type"); {
	case kind == "file":
		return raw + f.files[name]
	case kind == "radio", kind == "checkbox":
		return withAttribute(t, "checked", "", slices.Contains(f.values[name], attribute(t, "value")))
	case kind == "password", kind == "hidden" && name != "once", !f.values.Has(name):
		return raw
	}
	f.unfold(f.values.Get(name) != attribute(t, "value"))
	return withAttribute(t, "value", f.values.Get(name), true)
}

func (f *filler) end(t html.Token) {
	switch t.Data {
	case "details":
		f.details = f.details[:max(0, len(f.details)-1)]
	case "form":
		f.inForm = false
	case "textarea":
		f.inArea = false
	}
}

func attribute(t html.Token, key string) string {
	for _, a := range t.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}

// withAttribute writes a tag with an attribute, or without it.
func withAttribute(t html.Token, key, value string, present bool) string {
	t.Attr = slices.DeleteFunc(slices.Clone(t.Attr), func(a html.Attribute) bool { return a.Key == key })
	if present {
		t.Attr = append(t.Attr, html.Attribute{Key: key, Val: value})
	}
	return t.String()
}
