package form

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/normalize"
)

// Holder is a person with a personal number or the number of a passport.
type Holder struct{ Name, Number string }

// WithHolders returns the form that refuses one number under two names: within the answers, or between the answers
// and the known holders.
func (f *Form) WithHolders(known ...Holder) *Form {
	out := *f
	out.checksHolders = true
	out.holders = known
	return &out
}

// numberIDs end the ids of a person's number. The id of the name has "name" in their place.
var numberIDs = []string{"paper.number", "paper.passport", "identity", "number", "id"}

// holderProblems blames each number that a known holder or an earlier answer has under another name.
func (f *Form) holderProblems(answers members) (out []Problem) {
	if !f.checksHolders {
		return nil
	}
	values := map[string]string{}
	for id, answer := range answers {
		putValues(values, id, answer)
	}
	seen := slices.Clone(f.holders)
	for _, q := range f.questionsAndCells(answers) {
		h, ok := holderAt(q.ID, values)
		if !ok || q.copies(answers) {
			continue
		}
		i := slices.IndexFunc(seen, func(other Holder) bool { return other.Number == h.Number })
		if i < 0 {
			seen = append(seen, h)
		} else if !SameName(seen[i].Name, h.Name) && !f.isFixed(q.ID) {
			out = append(out, Problem{Field: q.ID, Message: phrase(
				"Số này đã được ghi cho %s. Hãy nhập số của %s, hoặc sửa họ tên trong tờ khai hay tài khoản",
				"This number is already given for %s. Enter the number of %s, or correct the name in the form or account",
				both(seen[i].Name), both(h.Name))})
		}
	}
	return out
}

// questionsAndCells lists the questions in order, each table followed by the cells of its answered rows.
func (f *Form) questionsAndCells(answers members) (out []Field) {
	for _, q := range f.fields {
		out = append(out, q)
		all, _ := answers[q.ID].(rows)
		for n := range min(len(all), q.MaxRows) {
			for _, cell := range q.Row(n + 1) {
				out = appendQuestions(out, cell, nil)
			}
		}
	}
	return out
}

// holderAt returns the person whose number is the answer to a question.
func holderAt(id string, values map[string]string) (Holder, bool) {
	number := values[id]
	personal := directory.ValidIdentity(number) && directory.KindOf(number) == directory.Citizen
	if number == "" || !personal && !strings.HasSuffix(id, ".passport") {
		return Holder{}, false
	}
	for _, end := range numberIDs {
		if person, ok := strings.CutSuffix(id, end); ok && values[person+"name"] != "" {
			return Holder{values[person+"name"], number}, true
		}
	}
	return Holder{}, false
}

// SameName tells whether two names may be one person's. Relatives often differ by a mark alone, as Hùng and Hưng do.
// So marks count, unless one name is typed without any.
func SameName(a, b string) bool {
	if normalize.Plain(a) == a || normalize.Plain(b) == b {
		return normalize.Name(a) == normalize.Name(b)
	}
	return normalize.Key(a) == normalize.Key(b)
}
