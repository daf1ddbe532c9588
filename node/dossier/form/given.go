package form

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/sorting"
)

// Take reads answers that another system gives, as texts by their ids. Unlike [Form.Decode] it passes over nothing: an
// unknown id is a problem, and so is the answer to a question that is not asked. The entry of a list may also come in
// two parts, under its id followed by ".code" and ".name".
//
// Unless whole is set, any answer may be left out. What has a problem is not among the answers. Problems name rows by
// the numbers that were given.
func (f *Form) Take(given map[string]string, whole bool) (answers []byte, problems []Problem) {
	return f.take(url.Values{}, given, whole)
}

// Change is [Form.Take] for some changes to answers. An empty text takes an answer away. A cell changes alone, unless
// the id of its table is given too, with an empty text: then the given rows replace all.
func (f *Form) Change(before []byte, given map[string]string) (answers []byte, problems []Problem) {
	var changed []string
	values, known := url.Values{}, f.members(before)
	for _, q := range f.fields {
		if !q.Among(given) {
			continue
		}
		changed = append(changed, q.ID)
		if _, anew := given[q.ID]; !anew {
			q.set(values, known[q.ID])
		}
	}
	return f.Amending(before, changed).take(values, given, false)
}

// Among tells whether some texts by id name the field, or a part of it.
func (f Field) Among(given map[string]string) bool {
	for id := range given {
		if under(id, f.ID) {
			return true
		}
	}
	return false
}

func (f *Form) take(values url.Values, given map[string]string, whole bool) ([]byte, []Problem) {
	asked, refused := f.enter(values, given)
	out := f.read(values)
	found, err := f.check(out.tree(), out)
	if err != nil {
		return []byte("{}"), []Problem{{Message: tooLarge}}
	}
	kept, renumber := f.asGiven(values, out)
	var problems []Problem
	for _, p := range found {
		p = renumber(p)
		table, _ := f.Field(p.Field)
		all, _ := out[p.Field].(rows)
		_, isGiven := asked[p.Field]
		if whole || isGiven || len(all) >= max(1, table.MinRows) {
			problems = append(problems, p)
		}
	}
	for _, id := range sorting.Keys(asked) {
		if v := asked[id].read(values); answered(v) && markOf(v) != markOf(kept[id]) {
			refused = append(refused, Problem{Field: id, Message: notAsked(asked[id])})
		}
	}
	problems = append(refused, slices.DeleteFunc(problems, func(p Problem) bool {
		return slices.ContainsFunc(refused, func(r Problem) bool { return r.Field == p.Field })
	})...)
	for _, p := range problems {
		values.Del(p.Field)
	}
	out = f.read(values)
	maps.DeleteFunc(out, func(id string, v any) bool { // nobody has said "no"
		return v == false && !whole && !values.Has(id) && !f.isFixed(id)
	})
	answers := encode(out.tree())
	if len(answers) > MaxAnswers {
		return []byte("{}"), []Problem{{Message: tooLarge}}
	}
	return answers, problems
}

func notAsked(q Field) directory.Text {
	return phrase("Bỏ “%s”: với các câu trả lời khác, tờ khai không hỏi mục này",
		"Leave out “%s”: with the other answers, the form does not ask it", q.FullLabel())
}

// enter puts the given texts into values. It returns the questions that they answer, and what it could not enter.
func (f *Form) enter(values url.Values, given map[string]string) (asked map[string]Field, refused []Problem) {
	asked = map[string]Field{}
	for _, key := range sorting.Keys(given) {
		id, text := key, given[key]
		q, ok := f.Field(id)
		paired := true
		if outer, _ := f.Field(strings.TrimSuffix(strings.TrimSuffix(id, ".code"), ".name")); !ok && outer.Kind == Listed {
			q, ok, id = outer, true, outer.ID
			text, paired = q.pair(given[id+".code"], given[id+".name"])
		}
		values.Del(id)
		var wrong directory.Text
		switch word := input.Line(text); {
		case word == "":
			continue
		case !ok || q.ID != id || q.Kind == Group || q.Kind == Rows:
			wrong = unknownAnswer
		case f.pastLastRow(id):
			wrong = phrase("Bảng không có chỗ cho “%s”", "The table has no room for “%s”", q.FullLabel())
		case !paired:
			wrong = phrase("Mã và tên của “%s” không phải của cùng một mục trong danh mục",
				"The code and the name of “%s” are not those of one entry of the list", q.FullLabel())
		case q.Kind == Boolean && !ticked(word) && !slices.Contains([]string{"false", "off", "0"}, word):
			wrong = phrase("“%s” chỉ nhận true hoặc false", "“%s” takes only true or false", q.FullLabel())
		default:
			asked[id] = q
			values.Set(id, text)
			continue
		}
		if p := (Problem{Field: id, Message: wrong}); !slices.Contains(refused, p) {
			refused = append(refused, p)
		}
	}
	return asked, refused
}

// pair returns the text for an entry that is given by code and name, and whether the two agree.
func (f Field) pair(code, name string) (string, bool) {
	if code, name = input.Line(code), input.Line(name); code == "" || name == "" {
		return code + name, true
	}
	return code, f.Entries().Agree(code, name)
}

func (f *Form) pastLastRow(id string) bool {
	return slices.ContainsFunc(f.fields, func(table Field) bool {
		n, _, ok := table.cell(id)
		return ok && n > table.MaxRows
	})
}

// asGiven undoes the numbering of rows. It returns the answers by the ids under which values has them, and a function
// that names the row of a problem so.
func (f *Form) asGiven(values url.Values, answers members) (members, func(Problem) Problem) {
	out, numbers := maps.Clone(answers), map[string][]int{}
	for _, table := range f.fields {
		all, _ := answers[table.ID].(rows)
		if len(all) == 0 || f.isFixed(table.ID) {
			continue
		}
		_, numbers[table.ID] = table.numberedRows(values)
		for i, row := range all {
			for id, v := range row {
				out[cellID(table.ID, numbers[table.ID][i], id)] = v
			}
		}
	}
	return out, func(p Problem) Problem {
		for _, table := range f.fields {
			if n, rest, ok := table.cell(p.Field); ok && n <= len(numbers[table.ID]) {
				given := numbers[table.ID][n-1]
				old, label := table.rowLabel(n), table.rowLabel(given)
				return Problem{Field: cellID(table.ID, given, rest), Message: directory.Text{
					VI: strings.Replace(p.Message.VI, old.VI, label.VI, 1),
					EN: strings.Replace(p.Message.EN, old.EN, label.EN, 1),
				}}
			}
		}
		return p
	}
}
