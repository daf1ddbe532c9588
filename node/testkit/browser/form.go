package browser

import (
	"net/url"
	"slices"
	"strings"
)

// A Form is a form of a page. Its copies share their values.
type Form struct {
	Action    string
	Posts     bool // the form or one of its buttons has the method POST
	Multipart bool
	Values    url.Values // what is sent
	Choices   url.Values // of its lists, radio buttons and checkboxes

	FileControls []string // the names of the controls that take files
	AfterFile    []string // the names of the controls and buttons that follow the first of those
}

// Forms returns the forms inside that post.
func (e Element) Forms() (all []Form) {
	for form := range e.All("form") {
		if f := form.AsForm(); f.Posts {
			all = append(all, f)
		}
	}
	return all
}

// FindForm returns the first of [Element.Forms] whose action contains a part.
func (e Element) FindForm(part string) (_ Form, found bool) {
	for _, f := range e.Forms() {
		if strings.Contains(f.Action, part) {
			return f, true
		}
	}
	return Form{}, false
}

// AsForm reads a form element, with the values that it sends if nobody types.
func (e Element) AsForm() Form {
	f := Form{
		Action:    e.Get("action"),
		Posts:     e.Get("method") == "post",
		Multipart: e.Get("enctype") == "multipart/form-data",
		Values:    url.Values{},
		Choices:   url.Values{},
	}

	for control := range e.All("input", "select", "textarea", "button") {
		if control.Get("formmethod") == "post" {
			f.Posts = true
		}
		if name := control.Get("name"); name != "" && !control.has("disabled") {
			f.addControl(name, control)
		}
	}
	return f
}

func (f *Form) addControl(name string, control Element) {
	if len(f.FileControls) > 0 {
		f.AfterFile = append(f.AfterFile, name)
	}

	switch tag, kind := control.Tag(), control.Get("type"); {
	case tag == "button": // the caller presses it by filling in its name and value
	case tag == "select":
		f.addList(name, slices.Collect(control.All("option")))
	case tag == "textarea" && control.node.FirstChild != nil:
		f.Values.Add(name, control.node.FirstChild.Data)
	case kind == "file":
		f.FileControls = append(f.FileControls, name)
	case kind == "checkbox" || kind == "radio":
		f.Choices.Add(name, control.Get("value"))
		if control.has("checked") {
			f.Values.Add(name, control.Get("value"))
		}
	default:
		f.Values.Add(name, control.Get("value"))
	}
}

// addList adds a list, which sends its first option unless another is selected.
func (f *Form) addList(name string, options []Element) {
	if len(options) == 0 {
		return
	}

	selected := slices.IndexFunc(options, func(o Element) bool { return o.has("selected") })
	f.Values.Add(name, options[max(selected, 0)].Get("value"))

	for _, option := range options {
		if value := option.Get("value"); value != "" {
			f.Choices.Add(name, value)
		}
	}
}
