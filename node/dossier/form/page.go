package form

import (
	"encoding/json"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
)

// Picked follows the id of a list's question. It names the entry that was picked among those that a page has offered,
// and takes the place of the typed text.
const Picked = "._picked"

// Posted is what a page shows after a post: the [Form.Values] of what [Form.Decode] reads, however long it is.
// What was typed in a hidden question stays, so that a slip in a choice loses nothing. It goes only where it would
// show or hide another question.
func (f *Form) Posted(values url.Values) map[string]string {
	out, read := map[string]string{}, f.read(values)
	for _, field := range f.fields {
		answer := read[field.ID]
		hides := func(other Field) bool { return other.appliesTo(read) && other.DependsOn(field.ID) }
		if !field.appliesTo(read) && !f.isFixed(field.ID) && !slices.ContainsFunc(f.fields, hides) {
			answer = field.read(values)
		}
		putValues(out, field.ID, answer)
	}
	return out
}

// AsPosted turns what [Form.Values] gives into what [Form.Decode] takes.
func AsPosted(values map[string]string) url.Values {
	out := url.Values{}
	for id, value := range values {
		out.Set(id, value)
	}
	return out
}

// RowsPosted counts the rows of a table that a page has posted, with the empty ones and without the dropped ones.
func (f Field) RowsPosted(values url.Values) (count int) {
	seen := map[int]bool{}
	for id := range values {
		if n, _, ok := f.cell(id); ok && !ticked(values.Get(cellID(f.ID, n, DropRow))) {
			seen[n] = true
		}
	}
	return len(seen)
}

// Copies tells whether a question, or one in a group, may take its answer from another.
func (f Field) Copies() bool { return f.copy != nil || slices.ContainsFunc(f.Parts, Field.Copies) }

// HintsAtFormat tells that the hint of a question only says how such an answer is written.
func (f Field) HintsAtFormat() bool {
	return f.Hint == wholeHint || f.Hint == decimalHint || f.Kind == Listed
}

// At returns the JSON of the answer to a question, group or cell, and "" if there is none.
func At(answers []byte, id string) string { return Lookup(answers)(id) }

// Lookup is [At] for many ids. It reads the answers once.
func Lookup(answers []byte) func(id string) string {
	tree, _ := parse(answers)
	return func(id string) string { return below(tree, id) }
}

func below(at any, id string) string {
	for name := range strings.SplitSeq(id, ".") {
		object, _ := at.(map[string]any)
		list, _ := at.([]any)
		if n, err := strconv.Atoi(name); err == nil && n > 0 && n <= len(list) {
			at = list[n-1]
		} else if at = object[name]; at == nil {
			return ""
		}
	}
	b, _ := json.Marshal(at) // it was JSON a moment ago
	return string(b)
}

// OnlyTicked drops the "no" that [Form.Decode] makes of each box that nobody has ticked. Where answers are copied in
// part from a paper, the paper may say otherwise.
func OnlyTicked(answers []byte) []byte {
	tree, err := parse(answers)
	if err != nil {
		return answers
	}
	maps.DeleteFunc(tree, func(_ string, value any) bool { return value == false })
	return encode(tree)
}

// Tie is a question or group that must be open to change because another is.
type Tie struct{ ID, To string }

// Ties are what changes with the answers to some questions or groups: what these call for, their copies, and what they
// are copied from. A group stands for its parts where all of them are tied.
func (f *Form) Ties(answers []byte, ids []string) []Tie {
	known, cause := f.members(answers), map[string]string{}
	for _, q := range f.fields {
		if i := slices.IndexFunc(ids, q.Under); i >= 0 {
			cause[q.ID] = ids[i]
		}
	}
	for count := 0; count < len(cause); {
		count = len(cause)
		for _, q := range f.fields {
			for _, other := range f.fields {
				if cause[q.ID] == "" && cause[other.ID] != "" && q.followsChange(other, known, cause) {
					cause[q.ID] = cause[other.ID]
				}
			}
		}
	}
	return tiesIn(f.parts, ids, cause)
}

// followsChange tells whether a question must be open because another is. Open has the ids of all that are.
func (f Field) followsChange(other Field, answers members, open map[string]string) bool {
	switch {
	case f.DependsOn(other.ID):
		return true
	case f.copy != nil && f.copy.from == other.ID:
		return f.copies(answers)
	}
	return other.copies(answers) && other.copy.from == f.ID && open[other.copy.when.Field] == ""
}

func tiesIn(parts []Field, ids []string, cause map[string]string) (out []Tie) {
	for _, p := range parts {
		questions := appendQuestions(nil, p, nil)
		apart := func(q Field) bool { return cause[q.ID] == "" || slices.ContainsFunc(ids, q.Under) }
		if !slices.ContainsFunc(questions, apart) {
			out = append(out, Tie{p.ID, cause[questions[0].ID]})
		} else if p.Kind == Group {
			out = append(out, tiesIn(p.Parts, ids, cause)...)
		}
	}
	return out
}

// WhoSigns words who must sign, before there are answers. It is empty for a form that does not say.
func (f *Form) WhoSigns() directory.Text {
	var all []directory.Text
	for _, s := range f.signs {
		if s.Each != "" {
			s.Label = phrase("%s (từng người)", "%s (each of them)", s.Label)
		}
		all = append(all, s.Label)
	}
	return joined("; ", all...)
}
