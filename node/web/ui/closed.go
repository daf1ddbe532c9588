package ui

import "motcua/directory"

// Closed says that an office has closed, and where people go instead.
type Closed struct {
	Name       string
	Since      directory.Date // the first day without it
	Successors []Successor
}

// Successor is an office that has taken over. Portal is the address of its home page, "" where it has none.
type Successor struct{ Name, Address, Phone, Portal string }
