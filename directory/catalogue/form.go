package catalogue

import (
	"encoding/json"
	"slices"

	"motcua/directory"
)

// completeForm copies in the shared blocks that a form refers to. One that is no JSON stays as it is, for [Lint] to
// name.
func completeForm(form json.RawMessage) json.RawMessage {
	if whole, err := directory.WithBlocks(form); err == nil {
		return whole
	}
	return form
}

var theForm = directory.Text{VI: "biểu mẫu", EN: "the form"}

// WordForms says what changes inside each form, in place of the members of its JSON. The caller brings the comparison.
// Where that says nothing, the members stay.
func (p *Plan) WordForms(t Tables, compare func(old, now []byte) []directory.Text) {
	lives, said := t.lives(), map[[2]string][]Difference{}
	for i := range p.Changes {
		c := &p.Changes[i]
		at := slices.IndexFunc(c.Differs, func(d Difference) bool { return d.What == DiffForm })
		if at < 0 {
			continue
		}
		old := lives[c.Code].on(c.From).Form
		pair := [2]string{string(old), string(c.next.Form)} // many procedures share a form
		if _, known := said[pair]; !known {
			said[pair] = nil
			for _, words := range compare(old, c.next.Form) {
				said[pair] = append(said[pair], Difference{What: DiffInForm, New: words})
			}
		}
		if len(said[pair]) > 0 {
			c.Differs = slices.DeleteFunc(slices.Insert(slices.Clone(c.Differs), at+1, said[pair]...),
				func(d Difference) bool { return d.What == DiffInFull && d.Item == theForm })
		}
	}
}
