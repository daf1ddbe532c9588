package cli

import "fmt"

// message is an error that keeps its format and arguments, so that [Lang.Translate] can word it again.
type message struct {
	english error
	format  string
	args    []any
}

func (m *message) Error() string { return m.english.Error() }
func (m *message) Unwrap() error { return m.english }

// Errorf is [fmt.Errorf] for commands that have --lang. The format needs an entry in vietnamese.txt.
func Errorf(format string, a ...any) error { return &message{fmt.Errorf(format, a...), format, a} }

// UsageError is a wrong command line. The exit code is 2.
type UsageError struct{ error }

// Usagef returns a [UsageError], worded as by [Errorf].
func Usagef(format string, a ...any) error { return &UsageError{Errorf(format, a...)} }

// Warning ends a check that found no error, but something to review. The exit code is 3.
type Warning struct{ error }

// Warningf returns a [Warning], worded as by [Errorf].
func Warningf(format string, a ...any) error { return &Warning{Errorf(format, a...)} }
