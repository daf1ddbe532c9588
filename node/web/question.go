package web

import (
	"encoding/json"
	"net/url"

	"motcua/directory"
	"motcua/node/form"
	"motcua/node/internal/formpage"
	"motcua/node/page"
)

// compile reads a procedure's form, with the shared lists of today.
func (c *call) compile(p directory.Procedure) (*form.Form, error) {
	return form.CompileWith(p.Form, c.lists())
}

// formField is a procedure's form as one field, which any page with fields can show. Its handler shows the page again
// for a post that [formpage.AddsRow].
func formField(c *call, w formpage.Widget) page.Field {
	c.asksForm, w.Lang, w.Search = true, c.l, c.base()+"/lists/"
	return w.Field()
}

// formWidget shows what was posted, or without a post the saved answers.
func formWidget(f *form.Form, saved []byte, posted url.Values) formpage.Widget {
	if len(posted) == 0 {
		return formpage.Widget{Form: f, Values: f.Values(saved)}
	}
	return formpage.Widget{Form: f, Values: f.Posted(posted), Posted: posted}
}

// answerFaults are the problems of a form whose controls have a prefix.
func answerFaults(c *call, prefix string, problems []form.Problem) (out []page.Problem) {
	for _, p := range problems {
		if p.Field != "" {
			p.Field = prefix + p.Field
		}
		out = append(out, page.Problem{Field: p.Field, Text: c.in(p.Message)})
	}
	return out
}

// maxSuggested bounds the entries of a list that are suggested at once.
const maxSuggested = 8

// suggest answers the script of a form with the entries of a list that a text may mean. The lists are public.
func suggest(c *call) error {
	list, ok := c.lists().Named(c.r.PathValue("list"))
	if !ok {
		return errNotFound
	}
	type suggestion struct {
		Name   string `json:"name"`
		Former string `json:"former,omitempty"`
	}
	found := []suggestion{}
	for _, m := range list.Search(c.r.URL.Query().Get("q"), maxSuggested) {
		found = append(found, suggestion{c.in(m.Name), m.Former})
	}
	c.w.Header().Set("Content-Type", "application/json")
	return json.NewEncoder(c.w).Encode(found)
}
