package ui

// Matter is something that another authority does.
type Matter struct{ Name, Whose string }
