package ui

import (
	"time"

	"motcua/node/base/i18n"
)

// Item is one thing that an applicant is asked for, with what is wrong about it.
type Item struct{ Name, Reason string }

// Asked is what an applicant is asked for. Begin is where the form that starts the reply goes, with its Once; Sent
// says that the reply is on its way. Both are "" where neither is offered.
type Asked struct {
	Once, Begin, Sent string
	Until             time.Time
	Items             []Item
	Note, Clock       string // Clock says since when the time limit stands still
	Passed            bool   // Until has
}

// DayField asks for a day.
func DayField(l i18n.Lang, name, label, value string) Field {
	return Field{Name: name, Label: l.T(label), Hint: l.T("date.order"), Kind: DateField, Value: value, Width: "s"}
}

// WhyField asks for the reason that the applicant reads.
func WhyField(l i18n.Lang, value string, optional bool) Field {
	return noteField("reason", l.T("act.why"), l.T("act.why_hint"), value, optional)
}
