package ui

import (
	"fmt"
	"strings"
	"time"

	"motcua/node/base/i18n"
)

// Unsent tells of a form that was kept while its owner signed in again.
type Unsent struct {
	Waits bool     // it is filled in on this page, and has to be sent again
	Texts []string // what was typed, where the page has that form no more

	Before *SentBefore // if it was held back instead, because it was sent before with other values
}

// SentBefore tells what the first post of a form has done.
type SentBefore struct {
	At     time.Time
	Notice string
	URL    string // of the page that followed it

	FormGone bool // so it cannot be sent again
}

// KeptFile renders what stands behind the control in which a file was chosen. A page cannot choose a file, so a tick
// stands for it. Its label is the name of the file; its value is "" where the file has to be chosen again.
func (s *Set) KeptFile(l i18n.Lang, tick Field) (string, error) {
	var b strings.Builder
	t, err := s.in(l)
	if err == nil {
		err = t.ExecuteTemplate(&b, "kept-file", tick)
	}
	if err != nil {
		return "", fmt.Errorf("render kept file: %w", err)
	}
	return b.String(), nil
}

// OthersForm is the page for a form that was opened by another account than the one that is signed in.
func OthersForm(l i18n.Lang) Trouble { return Worded(l, "others_form") }
