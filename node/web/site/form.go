package site

import (
	"maps"
	"net/http"
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/dossier/form"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// CompileForm reads a procedure's form, with the shared lists of today.
func CompileForm(c *Request, p directory.Procedure) (*form.Form, error) {
	return form.CompileWith(p.Form, c.Lists())
}

// FormField is a procedure's form as one field, which any page with fields can show. Its handler shows the page again
// for a post that [formfield.AddsRow].
func FormField(c *Request, w formfield.Widget) ui.Field {
	c.AsksForm, w.Lang, w.Search = true, c.Lang, c.Base()+"/lists/"
	if kept := keptValues(c); len(kept) > 0 { // they are put into the finished page, which must have all their rows
		w.Posted = maps.Clone(kept)
		maps.DeleteFunc(w.Posted, func(name string, _ []string) bool { return strings.HasSuffix(name, form.DropRow) })
	}
	return w.Field()
}

// keptValues are what was typed on this page before a sign-in, or sent with files that stay chosen.
func keptValues(c *Request) url.Values {
	if c.R.Method != http.MethodGet || c.Session.Account == "" || c.showsResent() {
		return c.again.Values
	}
	kept, _ := c.Unsent.Forms.Show(c.owner(), PathOf(c), c.Now())
	return kept.Values
}

// FormWidget shows what was posted, or without a post the saved answers.
func FormWidget(f *form.Form, saved []byte, posted url.Values) formfield.Widget {
	if len(posted) == 0 {
		return formfield.Widget{Form: f, Values: f.Values(saved)}
	}
	values := f.Posted(posted)
	for _, q := range f.Fields() { // a date or number stands as it was typed, so that its writer sees the slip
		spelled := q.Kind == form.Date || q.Kind == form.Integer || q.Kind == form.Number
		if spelled && !q.Copies() && Typed(posted, q.ID) != "" {
			values[q.ID] = Typed(posted, q.ID)
		}
	}
	return formfield.Widget{Form: f, Values: values, Posted: posted}
}

// maxSuggested bounds the entries of a list that are suggested at once.
const maxSuggested = 8

// suggest answers the script of a form with the entries of a list that a text may mean. The lists are public.
func suggest(c *Request) error {
	list, ok := c.Lists().Named(c.R.PathValue("list"))
	if !ok {
		return ErrNotFound
	}
	type suggestion struct {
		Name   string `json:"name"`
		Former string `json:"former,omitempty"`
		Meant  bool   `json:"meant,omitempty"` // the text can mean no other
	}
	found := []suggestion{}
	typed := c.Param("q")
	meant, _ := list.Complete(typed)
	for _, m := range list.Search(typed, maxSuggested) {
		found = append(found, suggestion{c.In(m.Name), m.Former, m.Entry == meant})
	}
	return SendJSON(c, found)
}
