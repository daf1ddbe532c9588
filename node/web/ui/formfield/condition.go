package formfield

import (
	"slices"
	"strings"

	"motcua/node/dossier/form"
	"motcua/node/web/ui"
)

// numbered are the conditions that the style sheet follows, in a form or in a row.
type numbered struct {
	first int // the number of the first
	all   []form.Condition
}

// alike tells whether the same boxes and options decide two conditions.
func alike(a, b form.Condition) bool { return a.Field == b.Field && slices.Equal(a.Is, b.Is) }

// number gives numbers to the conditions of some parts, as far as there are any. Rows have their own.
func (b *builder) number(parts []form.Field, first, most int) numbered {
	out := numbered{first: first}
	var walk func([]form.Field)
	walk = func(parts []form.Field) {
		for _, q := range parts {
			for _, c := range q.Shown {
				if _, has := out.of(c); !has && len(out.all) < most {
					out.all = append(out.all, c)
				}
			}
			if q.Kind == form.Group {
				walk(q.Parts)
			}
		}
	}
	walk(parts)
	return out
}

func (n numbered) of(c form.Condition) (int, bool) {
	i := slices.IndexFunc(n.all, func(d form.Condition) bool { return alike(c, d) })
	return n.first + i, i >= 0
}

// metBy is the class of a box, or of one option of a question.
func (n numbered) metBy(id, option string) string {
	var classes []string
	for i, c := range n.all {
		if c.Field == id && (len(c.Is) == 0 || slices.Contains(c.Is, option)) {
			classes = append(classes, ui.Meets(n.first+i))
		}
	}
	return strings.Join(classes, " ")
}

func (b *builder) elsewhere(c form.Condition) bool { return b.Elsewhere != nil && b.Elsewhere(c.Field) }

// settled tells whether a condition names an answer that cannot be changed on this page.
func (b *builder) settled(c form.Condition, at place) bool {
	return !at.inRow && b.Asks != nil && !b.Asks(c.Field) && !b.elsewhere(c)
}

// when wraps the field of a part in those of its conditions that the page can still change.
func (b *builder) when(conditions []form.Condition, q form.Field, at place, f ui.Field) ui.Field {
	var words, classes []string
	for _, c := range conditions {
		if b.settled(c, at) {
			continue
		}
		words = append(words, b.in(b.Form.SayWhen(c)))
		decider, _ := b.Form.Field(c.Field)
		switch n, has := at.conditions.of(c); {
		case !has, b.elsewhere(c), decider.Copies() && !q.Copies(): // the control of a copy does not show its answer
		case c.Not:
			classes = append(classes, ui.HiddenBy(n))
		default:
			classes = append(classes, ui.ShownBy(n))
		}
	}
	if len(words) == 0 {
		return f
	}
	return ui.Field{
		Kind: ui.WhenField, Hint: b.Lang.T("form.when", strings.Join(words, " "+b.Lang.T("form.and")+" ")),
		Nest: &ui.Nest{Parts: []ui.Field{f}, Class: strings.Join(classes, " "), Followed: len(classes) == len(words)},
	}
}
