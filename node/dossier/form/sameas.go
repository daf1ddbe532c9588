package form

import (
	"maps"
	"net/url"
	"slices"
	"strings"
)

// This file decides when one answer of a draft follows another.
//
// An answer follows only by the ticked box of a [Shortcut], or because the form says that two persons are one. Answers
// that merely are equal have no link.

// SameAsTicks returns the ids of the shortcuts that a post has ticked, and that hold with the answers saved from it. A
// tick that leaves one of its questions wrong does not hold, for it would hide that question.
func SameAsTicks(f *Form, posted url.Values, answers []byte) (ids []string) {
	for _, s := range f.Shortcuts() {
		if !slices.Contains([]string{"true", "on", "1"}, posted.Get(s.ID)) {
			continue
		}

		values := f.Values(answers)
		ticked := AsPosted(values)
		ticked.Set(s.ID, "true")
		_, problems := f.Decode(ticked)

		wrong := slices.ContainsFunc(problems, func(p Problem) bool { return fills(s, p.Field) })
		applies := allHold(s.Shown, values) && Field{ID: s.Fills[0]}.Among(values)
		if applies && !wrong {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// UntickSameAs takes out of a post the ticks of other pages, where this page has typed over one of their answers.
func UntickSameAs(f *Form, whole url.Values, saved map[string]string, asked []string) {
	for _, s := range f.Shortcuts() {
		if !whole.Has(s.ID) || slices.ContainsFunc(asked, Field{ID: s.ID}.Under) {
			continue
		}

		unticked := maps.Clone(whole)
		unticked.Del(s.ID)
		typed := f.Posted(unticked)
		if slices.ContainsFunc(asked, func(id string) bool { return fills(s, id) && typed[id] != saved[id] }) {
			whole.Del(s.ID)
		}
	}
}

// Replaced returns the ids of typed answers whose place a copy has taken, as when the requester becomes the mother.
func Replaced(f *Form, before, after map[string]string) (ids []string) {
	for _, q := range f.Fields() {
		wasTyped := before[q.ID] != "" && allHold(q.Shown, before)
		isCopy := q.Copies() && after[q.ID] != "" && !allHold(q.Shown, after)
		if wasTyped && isCopy && before[q.ID] != after[q.ID] {
			ids = append(ids, q.ID)
		}
	}
	return ids
}

// ForgetReplaced takes out of a post what was saved about a person whom the post replaces by another. Otherwise one
// person's name would stand beside the other's year of birth.
func ForgetReplaced(f *Form, posted url.Values, saved []byte) {
	before, after := f.Values(saved), f.Posted(posted)
	for _, id := range Replaced(f, before, after) {
		person, isName := strings.CutSuffix(id, ".name")
		if !isName || SameName(before[id], after[id]) {
			continue
		}

		for _, q := range f.Fields() {
			if q.Under(person) && before[q.ID] == after[q.ID] {
				maps.DeleteFunc(posted, func(name string, _ []string) bool { return Field{ID: name}.Under(q.ID) })
			}
		}
	}
}

func fills(s Shortcut, id string) bool {
	return slices.ContainsFunc(s.Fills, Field{ID: id}.Under)
}

func allHold(conditions []Condition, values map[string]string) bool {
	return !slices.ContainsFunc(conditions, func(c Condition) bool { return !c.Holds(values) })
}
