package ui

import (
	"strings"
	"unicode/utf8"
)

// Shell surrounds the pages of staff who are signed in. The zero value has no rail and no box.
type Shell struct {
	Rail     []RailGroup
	Foot     []RailLink // below the rail: the settings
	Filters  []View     // of the work list, on its pages
	Tabs     Chips      // the pages that share one entry of the rail, on each of them
	Finds    bool       // the box that finds dossiers is shown
	Typed    string     // what stands in that box
	TextSize string     // one of [TextSizes]
}

// IdleLock is what the script that covers an idle desk needs.
type IdleLock struct {
	Script  string
	Seconds int
	Owner   string // stands for the account to which the page is shown
}

// TextSizes are the sizes of the desk's text, the usual one first.
var TextSizes = []string{"usual", "large", "largest"}

// RailGroup is the links of the rail, or a headed part of a list of pages.
type RailGroup struct {
	Title string
	Links []RailLink
}

// RailLink leads to a page of the desk. Its count is shown unless it is 0.
type RailLink struct {
	Count
	Icon, About string
	Here        bool
}

// Initials are the first letters of the last two words of who is signed in: people go by their last word.
func (f Frame) Initials() (out string) {
	words := strings.Fields(f.User)
	for _, w := range words[max(0, len(words)-2):] {
		r, _ := utf8.DecodeRuneInString(w)
		out += strings.ToUpper(string(r))
	}
	return out
}

// ShellScript is the address of the script that all pages in the shell have.
func (Shell) ShellScript() string { return ScriptNamed("desk").Path }
