package site

import (
	"net/url"
	"strings"

	"motcua/node/dossier/form"
)

// ownSaves remembers which answers each page of a draft has saved. Back shows a page with the marks ([form.Form.Seen])
// of before that save, so its own answers would pass for those of another window.
type ownSaves struct {
	prefix string   // of the tokens since this node has started
	marks  *Repeats // by token; noMark for each answer that the page has not changed
}

// noMark has the length of an answer's mark, and equals none.
const noMark = "--------"

// AnswersOnce returns the token for a page of a draft's answers. A page that comes again with a mistake keeps its
// token: it is the same window.
func (c *Request) AnswersOnce() string {
	once := NewOnce()
	if posted := c.R.PostForm.Get("once"); strings.HasPrefix(posted, c.saves.prefix) && len(posted) >= len(once) {
		return posted[:len(once)]
	}
	return c.saves.prefix + once[len(c.saves.prefix):]
}

// SeeOwnSaves makes a post count as seen what its own page has saved before. Before are the marks of the stored
// answers. Call saved with their marks after the save.
func (c *Request) SeeOwnSaves(posted url.Values, before string) (saved func(after string)) {
	c.NotDone() // the marks tell a repeat from a correction that another window has overtaken
	once, seen := posted.Get("once"), []byte(posted.Get(form.SeenField))
	if _, stamped := c.Unsent.Stamps.OwnerOf(once); !stamped || len(seen) != len(before) {
		return func(string) {}
	}

	key := c.postKey(once)
	own, _ := c.saves.marks.Get(key)
	if len(own) != len(before) {
		own = strings.Repeat(noMark, len(before)/len(noMark))
	}

	// After a restart nobody knows who has changed an answer. Then noMark has the person asked which one is right.
	forgotten := !strings.HasPrefix(once, c.saves.prefix)
	for _, at := range changedMarks(string(seen), before) {
		if mark := own[at:][:len(noMark)]; mark != noMark || forgotten {
			copy(seen[at:], mark)
		}
	}
	posted.Set(form.SeenField, string(seen))

	return func(after string) {
		marks := []byte(own)
		for _, at := range changedMarks(before, after) {
			copy(marks[at:], after[at:][:len(noMark)])
		}
		c.saves.marks.Put(key, string(marks))
	}
}

// changedMarks returns the offsets of the marks that differ.
func changedMarks(a, b string) (offsets []int) {
	for at := 0; at+len(noMark) <= min(len(a), len(b)); at += len(noMark) {
		if a[at:][:len(noMark)] != b[at:][:len(noMark)] {
			offsets = append(offsets, at)
		}
	}
	return offsets
}
