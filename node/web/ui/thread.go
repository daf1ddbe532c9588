package ui

import "time"

// Thread is the messages of a dossier. The template "thread" draws it.
type Thread struct {
	Earlier  Link // to the messages that are left out; zero where all are there
	Messages []Message
	Notes    []string // below the last one
}

// IsLast tells whether the message at an index is the last.
func (t Thread) IsLast(i int) bool { return i == len(t.Messages)-1 }

// Message is one of them. Own ones are of the reader's side.
type Message struct {
	By, Where, Text string
	At              time.Time
	Own             bool
	Files           []Download
	State           Tag    // zero where there is nothing to say
	Why             string // it was not delivered
}
