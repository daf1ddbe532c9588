package ui

// Chips is a row of links that choose what a page shows. The template "chips" draws it.
type Chips struct {
	Label string // for screen readers
	Views []View
}

// Pop is a menu that opens below its button, without script. The template "pop" draws it.
type Pop struct {
	Label, Icon string
	Chip        bool // the button looks like a chip
	Set         bool // the chip's filter is in use
	Items       []PopItem
}

// PopItem is a link, a button of a form, or something that cannot be done, with the reason.
type PopItem struct {
	Label, URL        string
	Form, Name, Value string // the id of the form that it sends, and what it adds to that
	Note              string // small print, or the reason
	Key               string // access key
	N                 int    // the length of the list that it leads to; 0 is not shown
	Here, NewTab      bool
	Apart             bool // a line stands above it
}
