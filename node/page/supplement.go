package page

import (
	"slices"
	"time"

	"motcua/node/dossier"
	"motcua/node/text"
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
}

// Wish is what an asked office misses: From names it.
type Wish struct {
	From  string
	Items []Item
}

// fewAnswers is how many answers stand below each other. More stand in columns.
const fewAnswers = 12

// AskFields ask what is missing: a reason beside each paper and answer, and other papers by their title. Reasons are
// those typed or wished for, by the name of the field.
func AskFields(l text.Lang, papers, answers []Field, others int, typed func(name string) string) (out []Field) {
	for i, group := range [][]Field{papers, answers} {
		for j, f := range group {
			if f.Kind, f.Max, f.Value = TextField, 1000, typed(f.Name); j == 0 {
				f.Section = l.T([]string{"ask.papers", "ask.answers"}[i])
			}
			out = append(out, f)
		}
	}
	if at := len(papers); len(answers) > fewAnswers {
		columns := Field{Kind: WhenField, Nest: &Nest{Class: "dense reasons", Parts: slices.Clone(out[at:])}}
		columns.Section, columns.Nest.Parts[0].Section = out[at].Section, ""
		out = append(out[:at], columns)
	}
	for i := range others {
		n := string(rune('0' + i))
		title := Field{
			Name: "title-" + n, Label: l.T("ask.other"), Kind: TextField, Max: 200, Value: typed("title-" + n), Optional: true,
		}
		if i == 0 {
			title.Section = l.T("ask.others")
		}
		out = append(out, title, Field{
			Name: "other-" + n, Label: l.T("ask.other_why"), Kind: TextField, Max: 1000, Value: typed("other-" + n),
			Optional: true,
		})
	}
	return out
}

// ReplyDayField asks until when the applicant may reply.
func ReplyDayField(l text.Lang, value string) Field {
	f := DayField(l, "until", "act.until", value)
	f.Section = l.T("ask.rest")
	return f
}

// DayField asks for a day.
func DayField(l text.Lang, name, label, value string) Field {
	return Field{Name: name, Label: l.T(label), Hint: l.T("date.hint"), Kind: DateField, Value: value, Width: "s"}
}

// WhyField asks for the reason that the applicant reads.
func WhyField(l text.Lang, value string, optional bool) Field {
	return Field{Name: "reason", Label: l.T("act.why"), Hint: l.T("act.why_hint"), Kind: AreaField,
		Value: value, Max: 4000,
		MaxBytes: dossier.MaxNote, Optional: optional}
}
