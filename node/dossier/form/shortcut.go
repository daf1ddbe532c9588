package form

import (
	"net/url"
	"slices"

	"motcua/directory"
)

// Shortcut is a box that answers several questions from earlier ones: "same as the mother". It is no answer itself.
// [Form.Decode] gives the same answers as if they had been typed, and they can be changed one by one afterwards.
type Shortcut struct {
	ID    string // of the box; it is under the id of the first question that it answers
	Label directory.Text
	Fills []string    // the ids of questions and places; the box stands before the first
	Shown []Condition // it is offered only while all hold

	from  []string          // the source of each of Fills, "" for one in texts
	texts map[string]string // constant answers, by id
}

// shortcuts are offered by every form that has their questions. x-same cannot say them: it gives a group one source,
// and copies the name too.
var shortcuts = []Shortcut{
	{
		Label: directory.Text{
			VI: "Cùng dân tộc, quốc tịch với trẻ và cùng nơi cư trú với người yêu cầu",
			EN: "Same ethnic group and nationality as the child, and same residence as the requester",
		},
		Fills: []string{"mother.ethnicity", "mother.nationality", "mother.residence"},
		from:  []string{"child.ethnicity", "child.nationality", "requester.residence"},
	},
	{
		Label: directory.Text{
			VI: "Cùng dân tộc, quốc tịch và nơi cư trú với người mẹ",
			EN: "Same ethnic group, nationality and residence as the mother",
		},
		Fills: []string{"father.ethnicity", "father.nationality", "father.residence"},
		from:  []string{"mother.ethnicity", "mother.nationality", "mother.residence"},
		Shown: []Condition{{Field: "parents", Is: []string{"both"}}},
	},
	{
		Label: directory.Text{
			VI: "Tôi là chủ hộ và đăng ký cho con tại nơi cư trú của tôi",
			EN: "I am the head of the household, and register my child at my residence",
		},
		Fills: []string{"residence.place", "residence.head_name", "residence.head_identity", "residence.head_relation"},
		from:  []string{"requester.residence", "requester.name", "requester.paper.number", ""},
		texts: map[string]string{"residence.head_relation": "Con"},
	},
	{
		Label: directory.Text{VI: "Cùng nơi cư trú với người yêu cầu", EN: "Same residence as the requester"},
		Fills: []string{"deceased.residence"},
		from:  []string{"requester.residence"},
	},
	{
		Label: directory.Text{VI: "Chết tại nơi cư trú cuối cùng", EN: "Died at the last residence"},
		Fills: []string{"death.place"},
		from:  []string{"deceased.residence"},
	},
}

// Shortcuts are those that a page may offer. The caller must not change them.
func (f *Form) Shortcuts() []Shortcut { return f.shortcuts }

func (f *Form) findShortcuts() (out []Shortcut) {
	for _, s := range shortcuts {
		if f.suits(s) {
			s.ID = f.fields[f.firstUnder(s.Fills[0])].ID + "._same"
			out = append(out, s)
		}
	}
	return out
}

// firstUnder is the index of the first question at or below an id, -1 for none.
func (f *Form) firstUnder(id string) int {
	return slices.IndexFunc(f.fields, func(q Field) bool { return q.Under(id) })
}

// suits tells whether the form has all questions of a shortcut, each after a source of its own kind.
func (f *Form) suits(s Shortcut) bool {
	lacks := func(id string) bool { return f.firstUnder(id) < 0 }
	undecided := func(c Condition) bool { return lacks(c.Field) }
	if slices.ContainsFunc(s.Fills, lacks) || slices.ContainsFunc(s.Shown, undecided) {
		return false
	}
	for i, q := range f.fields {
		id, fills := s.source(q.ID)
		if !fills || id == "" && q.Kind == Text {
			continue
		}
		isSource := func(from Field) bool { return from.ID == id && from.Kind == q.Kind && from.List == q.List }
		if !slices.ContainsFunc(f.fields[:i], isSource) {
			return false
		}
	}
	return true
}

// source returns the id of the question that answers another, and whether the shortcut fills that other one.
func (s Shortcut) source(id string) (string, bool) {
	for i, outer := range s.Fills {
		if under(id, outer) {
			return s.from[i] + id[len(outer):], true
		}
	}
	return "", false
}

// given is the answer to a question: that of a ticked shortcut, or else the typed one.
func (f *Form) given(q Field, values url.Values, earlier members) any {
	for _, s := range f.shortcuts {
		id, fills := s.source(q.ID)
		hides := func(c Condition) bool { return !c.holds(earlier) }
		if !fills || !ticked(values.Get(s.ID)) || slices.ContainsFunc(s.Shown, hides) {
			continue
		}
		if text, ok := s.texts[q.ID]; ok {
			return text
		}
		return earlier[id]
	}
	return q.read(values)
}
