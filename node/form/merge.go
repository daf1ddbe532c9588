package form

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"net/url"
	"strings"

	"motcua/directory"
)

// SeenField is the hidden field in which a page carries [Form.Seen]. No question has such an id.
const SeenField = "_seen"

// Seen names each of the answers that a page shows, so that [Form.Merge] can tell what was changed on that page.
func (f *Form) Seen(answers []byte) string {
	known, _ := parse(answers)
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
	known, _ := parse(saved)
	values := f.Values(saved)
	merged = maps.Clone(typed)
	for i, field := range f.fields {
		was, mine, theirs := seen[i*markLen:][:markLen], markOf(field.read(typed)), markOf(known[field.ID])
		switch {
		case theirs == was || theirs == mine || f.isFixed(field.ID):
		case mine == was:
			merged.Set(field.ID, values[field.ID])
		default:
			clashes = append(clashes, f.clash(field, saved))
		}
	}
	return merged, clashes
}

func (f *Form) clash(field Field, saved []byte) Problem {
	other := directory.Text{VI: "–", EN: "–"}
	for _, row := range f.Show(saved) {
		if row.ID == field.ID {
			other = row.Value
		}
	}
	return Problem{Field: field.ID, Clash: true, Message: phrase(
		"Ở cửa sổ khác, “%s” vừa được lưu là “%s”. Hãy giữ nội dung đúng rồi lưu lại",
		"In another window “%s” was saved as “%s”. Keep the right answer and save again", field.Label, other)}
}

// Sound returns answers in which each that has a problem is as it was before. One that was left empty stays empty.
func (f *Form) Sound(answers, before []byte, problems []Problem) []byte {
	out, err := parse(answers)
	if err != nil {
		return before
	}
	known, _ := parse(before)
	for _, p := range problems {
		if old, ok := known[p.Field]; ok && answered(out[p.Field]) {
			out[p.Field] = old
		} else {
			delete(out, p.Field)
		}
	}
	if b := encode(out); len(b) <= MaxAnswers && len(f.Values(b))+len(before) > 0 {
		return b
	}
	return before
}

// Fit returns those answers to any version of the form that this version takes.
func (f *Form) Fit(answers []byte) []byte {
	values := url.Values{}
	for id, v := range f.Values(answers) {
		values.Set(id, v)
	}
	out, problems := f.Decode(values)
	return f.Sound(out, nil, problems)
}
