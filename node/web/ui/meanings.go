package ui

// Meanings is the step of an import that asks what columns and words mean.
type Meanings struct {
	Action, Once string
	Upload       string // names the file that the server holds
	Fields       []Field
	Open         int // how many have no answer
}
