package desk

import (
	"slices"

	"motcua/node/internal/ui"
	"motcua/node/text"
)

// Wish is what an asked office misses: From names it.
type Wish struct {
	From  string
	Items []ui.Item
}

// fewAnswers is how many answers stand below each other. More stand in columns.
const fewAnswers = 12

// AskFields ask what is missing: a reason beside each paper and answer, and other papers by their title. Reasons are
// those typed or wished for, by the name of the field.
func AskFields(l text.Lang, papers, answers []ui.Field, others int, typed func(name string) string) (out []ui.Field) {
	for i, group := range [][]ui.Field{papers, answers} {
		for j, f := range group {
			if f.Kind, f.Max, f.Value = ui.TextField, 1000, typed(f.Name); j == 0 {
				f.Section = l.T([]string{"ask.papers", "ask.answers"}[i])
			}
			out = append(out, f)
		}
	}
	if at := len(papers); len(answers) > fewAnswers {
		columns := ui.Field{Kind: ui.WhenField, Nest: &ui.Nest{Class: "dense reasons", Parts: slices.Clone(out[at:])}}
		columns.Section, columns.Nest.Parts[0].Section = out[at].Section, ""
		out = append(out[:at], columns)
	}
	for i := range others {
		n := string(rune('0' + i))
		title := ui.Field{
			Name: "title-" + n, Label: l.T("ask.other"), Kind: ui.TextField, Max: 200, Value: typed("title-" + n),
			Optional: true,
		}
		if i == 0 {
			title.Section = l.T("ask.others")
		}
		out = append(out, title, ui.Field{
			Name: "other-" + n, Label: l.T("ask.other_why"), Kind: ui.TextField, Max: 1000, Value: typed("other-" + n),
			Optional: true,
		})
	}
	return out
}

// ReplyDayField asks until when the applicant may reply.
func ReplyDayField(l text.Lang, value string) ui.Field {
	f := ui.DayField(l, "until", "act.until", value)
	f.Section = l.T("ask.rest")
	return f
}
