package ui

// Pager says how many rows a list has and which of them a page shows. The zero value shows nothing.
type Pager struct {
	First, Last, Total int    // rows are counted from 1
	Before, After      string // addresses of the pages beside this one, "" where there is none
}
