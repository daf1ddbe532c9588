package ui

import "time"

// Count is a number that links to the list behind it.
type Count struct {
	Label, URL string
	N          int
	Alarm      bool // shown in red while N is not 0
}

// View is one queue of the desk.
type View struct {
	Label, URL string
	N          int // -1 where nobody counts
	Here       bool
	Alarm      bool // shown in red while N is above 0
}

// Bar tells which dossier a page is about.
type Bar struct {
	Heading, Code, Procedure, Applicant, Detail string
	Tag                                         Tag
	Due                                         time.Time
	Left                                        string
	Late                                        bool
	English                                     bool // the applicant reads English
}

// Told is what the applicant was told by e-mail and SMS, and what did not reach him.
type Told struct{ Lines, Failed []string }

// Act is something that may be done, or the reason why it may not: then URL is "".
type Act struct {
	Label, URL, Why string
	Main            bool
	Rare            bool // it is folded away
}
