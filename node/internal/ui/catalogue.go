package ui

// Service is a procedure in a list.
type Service struct {
	Code, Name        string
	Level, Limit      string // who decides, how long it takes
	Free, Interlinked bool
}

// Fee is one charge.
type Fee struct {
	Name, Note string
	Amount     uint64 // đồng
	ByRule     bool
}

// Matter is something that another authority does.
type Matter struct{ Name, Whose string }
