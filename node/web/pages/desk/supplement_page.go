package desk

import (
	"strconv"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// Wish is what an asked office misses: From names it.
type Wish struct {
	From  string
	Items []ui.Item
}

// AskFields ask what is missing: papers and answers to tick, each with its reason, and other papers by their title.
// Reasons are those typed or wished for, by the name of the field. Only the papers are unfolded from the start.
func AskFields(l i18n.Lang, papers, answers []ui.Field, others int, typed func(name string) string) (out []ui.Field) {
	var more []ui.Field
	for i := range others {
		for _, f := range []ui.Field{
			{Name: "title-" + strconv.Itoa(i), Label: l.T("ask.other"), Max: 200},
			{Name: "other-" + strconv.Itoa(i), Label: l.T("ask.other_why"), Max: 1000},
		} {
			f.Kind, f.Optional = ui.TextField, true
			more = append(more, f)
		}
	}
	for i, label := range []string{"ask.papers", "ask.answers", "ask.others"} {
		name := strings.TrimPrefix(label, "ask.")
		nest := &ui.Nest{Folded: len(out) > 0}
		for _, f := range [][]ui.Field{papers, answers, more}[i] {
			if f.Value = typed(f.Name); name != "others" {
				f.Kind, f.Max = ui.WantField, 1000
			}
			nest.Parts = append(nest.Parts, f)
			nest.Folded = nest.Folded && f.Value == "" && typed(boxOf(f.Name)) == ""
		}
		if len(nest.Parts) > 0 {
			out = append(out, ui.Field{Name: "want-" + name, Label: l.T(label), Kind: ui.GroupField, Nest: nest})
		}
	}
	return out
}

// boxOf names the box that stands before the reason with a name.
func boxOf(reason string) string { return "tick-" + reason }

// ReplyDayField asks until when the applicant may reply.
func ReplyDayField(l i18n.Lang, value string) ui.Field {
	return ui.DayField(l, "until", "act.until", value)
}
