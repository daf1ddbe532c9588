package form

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"
)

// SeenField is the hidden field in which a page carries [Form.Seen]. No question has such an id.
const SeenField = "_seen"

// Seen names each of the answers that a page shows, so that [Form.Merge] can tell what was changed on that page.
func (f *Form) Seen(answers []byte) string {
	known := f.members(answers)
	var b strings.Builder
	for _, field := range f.fields {
		b.WriteString(markOf(known[field.ID]))
	}
	return b.String()
}

const markLen = 8

func markOf(answer any) string {
	if answer == nil || answer == false {
		answer = ""
	}
	sum := sha256.Sum256(fmt.Append(nil, answer))
	return hex.EncodeToString(sum[:markLen/2])
}

// Merge joins what was typed on a page with what was saved since that page was shown. An answer that was not touched
// on the page becomes the saved one. Where both were changed, the typed one stands, with a problem that names the
// other. Values without a [SeenField] are returned as they are.
func (f *Form) Merge(typed url.Values, saved []byte) (merged url.Values, clashes []Problem) {
	seen := typed.Get(SeenField)
	if len(seen) != markLen*len(f.fields) {
		return typed, nil
	}
	known, given := f.members(saved), f.read(typed)
	merged = maps.Clone(typed)
	for i, field := range f.fields {
		was, mine, theirs := seen[i*markLen:][:markLen], markOf(given[field.ID]), markOf(known[field.ID])
		switch {
		case f.isFixed(field.ID):
		case field.copies(given): // nobody has typed it here, and the other window may have ended the copying
			field.set(merged, known[field.ID])
		case theirs == was || theirs == mine:
		case mine == was:
			field.set(merged, known[field.ID])
		default:
			clashes = append(clashes, field.clash(known[field.ID]))
		}
	}
	return merged, clashes
}

// set puts an answer in the place of all that was typed for the field.
func (f Field) set(typed url.Values, answer any) {
	maps.DeleteFunc(typed, func(id string, _ []string) bool { return under(id, f.ID) })
	values := map[string]string{}
	putValues(values, f.ID, answer)
	for id, v := range values {
		typed.Set(id, v)
	}
}

func (f Field) clash(saved any) Problem {
	return Problem{Field: f.ID, Clash: true, Message: phrase(
		"Ở cửa sổ khác hoặc trước khi quay lại, “%s” đã được lưu là “%s”. Hãy giữ nội dung đúng rồi lưu lại",
		"In another window, or before you went back, “%s” was saved as “%s”. Keep the right answer and save again",
		f.FullLabel(), f.show(saved))}
}

// Sound returns answers in which each that has a problem is as it was before. One that was left empty stays empty. A
// table keeps its rows, without the cells that have a problem.
func (f *Form) Sound(answers, before []byte, problems []Problem) []byte {
	if _, err := parse(answers); err != nil {
		return before
	}
	out, known := f.members(answers), f.members(before)
	for _, field := range f.fields {
		wrong := slices.ContainsFunc(problems, func(p Problem) bool { return p.Field == field.ID })
		all, isTable := out[field.ID].(rows)
		switch old, had := known[field.ID]; {
		case isTable:
			out.put(field.ID, field.soundRows(all, problems))
		case field.copies(out) && field.appliesTo(out):
			out.put(field.ID, out[field.copy.from])
		case wrong && had && answered(out[field.ID]):
			out[field.ID] = old
		case wrong:
			delete(out, field.ID)
		}
	}
	if b := encode(out.tree()); len(b) <= MaxAnswers && len(f.Values(b))+len(before) > 0 {
		return b
	}
	return before
}

// Fit returns those answers to any version of the form that this version takes. A question of a group takes the answer
// of one that stood alone under the same words: child.name that of child_name.
func (f *Form) Fit(answers []byte) []byte {
	values := url.Values{}
	tree, _ := parse(answers)
	known := f.members(answers)
	for _, field := range f.fields {
		answer, ok := known[field.ID]
		if !ok {
			answer = tree[strings.ReplaceAll(field.ID, ".", "_")]
		}
		field.set(values, answer)
	}
	out, problems := f.Decode(values)
	return f.Sound(out, nil, problems)
}
