package wordimport

import (
	"cmp"
	"slices"
	"strings"

	"motcua/node/document/wordform"
	"motcua/node/dossier/form"
)

// boxesLead tells whether the run of boxes that begins at a blank stands before its words.
func (l *line) boxesLead(first int) bool {
	before, after := l.before(first), l.before(first+1)
	if !hasLetters(before) {
		return true
	}
	if endsInColon(before) {
		return hasLetters(after) && (!endsInColon(after) || l.label != "")
	}
	end := first
	for end < len(l.blanks) && l.blanks[end].shape == boxed {
		end++
	}
	return end > first+1 && end == len(l.blanks) && hasLetters(withoutBrackets(l.before(end)))
}

// splitOption divides the text before a box into the question and the box's own words.
func splitOption(s string) (question, option string) {
	const longest = 8 // words
	s = strings.TrimRight(s, " \t:")
	at := strings.LastIndexAny(s, ":?")
	if at < 0 || wordCount(s[at+1:]) > longest || strings.Count(s[:at], "(") > strings.Count(s[:at], ")") {
		return "", s
	}
	return s[:at+1], s[at+1:]
}

// onlyOptions tells whether a line has boxes, and no question of its own for them.
func (l *line) onlyOptions() bool {
	if len(l.blanks) == 0 || l.blanks[0].shape != boxed {
		return false
	}
	question, _ := splitOption(l.before(0))
	return l.bare() || question == "" && !l.boxesLead(0)
}

// askBox makes a box an option of the choice before it, or of a further one.
func (a *asker) askBox(l *line, i int) {
	begins := i == 0 || a.choice == nil || a.choice.line != l
	if begins {
		a.boxesLead = l.boxesLead(i)
	}
	question, option := splitOption(l.ownWords(i))
	if a.boxesLead {
		question, option = "", l.before(i+1)
		if begins || endsInColon(l.before(i)) {
			question = l.ownWords(i)
		}
		if !begins {
			_, question = cutAtGap(question)
		}
		option, _ = cutAtGap(option)
		if at := strings.LastIndex(option, "("); at > strings.LastIndex(option, ")") {
			option = option[:at]
		}
	}
	if a.choice == nil || hasLetters(question) || !l.goesOnFrom(a.choice.line) {
		a.beginChoice(l, i, question)
	}
	q, w := a.choice, wordingOf(option)
	if q.Mark == Taken && (l.guessed || w.label == "") {
		q.Mark, q.Why = Doubtful, UnclearBoxes
	}
	q.line = l
	q.Loose = q.Loose || a.loose[l.blanks[i].ties[0].At[0]]
	q.Hint = joinHints(q.Hint, a.optionHint(w))
	q.Options = append(q.Options, Option{Label: cmp.Or(clip(capitalise(w.label), maxHint), unnamed)})
	q.Ties = append(q.Ties, tie(wordform.Tick, l.blanks[i].ties[0].At...))
}

// optionBefore is the label of the box whose details a blank asks for, "" for none.
func (a *asker) optionBefore(l *line, i int) string {
	if a.choice == nil || a.choice.line != l {
		return ""
	}

	option := a.choice.Options[len(a.choice.Options)-1].Label
	_, ownLabel := cutAtGap(l.before(i))
	var belongs bool
	switch {
	case l.blanks[i-1].shape != boxed:
		belongs = a.last().behind == a.choice && !openOptions.end(withoutBrackets(balanced(l.before(i))))
	case a.boxesLead:
		belongs = !hasLetters(ownLabel) && !no.begin(option) && !sexWord.begin(option)
	default:
		belongs = openOptions.end(option) && (!hasLetters(l.before(i)) || dependents.begin(l.before(i)))
	}

	if !belongs {
		return ""
	}
	return option
}

// condition is that the box before a question is ticked. It is nil for a question behind no box.
func (q *item) condition() *form.Condition {
	if q.behind == nil {
		return nil
	}

	for _, t := range q.behind.Ties {
		if t.At[0] == q.box && t.Option == "" {
			return &form.Condition{Field: q.behind.ID}
		} else if t.At[0] == q.box {
			return &form.Condition{Field: q.behind.ID, Is: []string{t.Option}}
		}
	}
	return nil
}

// goesOnFrom tells whether the boxes of a line may belong to those of an earlier one.
func (l *line) goesOnFrom(earlier *line) bool {
	below := l.rank() > earlier.rank() && !earlier.onlyOptions()
	return l.zone == earlier.zone && (l.number == "" || l.rank() == earlier.rank() || below)
}

func (a *asker) optionHint(w wording) string {
	for _, mark := range w.notes {
		w.hint = join(". ", w.hint, a.notes[mark])
	}
	if wordCount(w.hint) < 4 {
		return ""
	}
	return join(": ", capitalise(clip(w.label, maxLabel/4)), w.hint)
}

// cutAtGap divides an option from the label that follows it on its line.
func cutAtGap(s string) (option, label string) {
	s = strings.TrimSpace(s)
	if !endsInColon(s) {
		return s, ""
	}
	at := gap().FindStringIndex(s)[0]
	word := firstWords(s, 1)
	if shortOptions.are(word) && !beginsLower(s[len(word):]) && hasLetters(withoutBrackets(s[len(word):])) {
		at = len(word)
	}
	return s[:at], s[at:]
}

func (a *asker) beginChoice(l *line, i int, question string) {
	w := wordingOf(join(" ", l.label, question))
	borrowed := false // from the blank above
	if w.label == "" && i == 0 {
		w = a.top().wording
		if a.lead.label != "" && !a.previous.onlyOptions() {
			w = a.lead
			if a.above().label == "" {
				w, borrowed = wordingOf(a.previous.before(0)), true
			}
		}
		a.takeHeading(w.label)
	}
	if sentences.are(w.label) && !requests.are(w.label) {
		w.label = ""
	}
	if wordCount(w.label) > 40 && !l.namedRow {
		w.label = lastClause(w.label)
	}
	a.choice = a.add(l, w, "")
	a.choice.Kind = Ticks
	a.choice.oneOnly = oneOnly.in(w.label+" "+w.hint) && !borrowed
}

// markLoose drops the boxes of a choice that have no words, and tells the editor of boxes that are not ticked.
// A result has no added sheet, so it leaves them out.
func (p *paper) markLoose(items []*item) {
	for _, q := range items {
		if len(q.Options) > 1 && slices.Contains(q.Options, Option{Label: unnamed}) {
			q.Loose = true
			q.dropUnnamed()
		}
		if !q.Loose || q.Mark == LeftOut {
			continue
		}
		q.Mark, q.Why = Doubtful, LooseBoxes
		if p.purpose == Result {
			q.Mark = LeftOut
		}
	}
}

// dropUnnamed keeps the options that have words. If no choice remains, the answer is typed.
func (q *item) dropUnnamed() {
	var options []Option
	var ties []wordform.Tie
	for i, o := range q.Options {
		if o.Label != unnamed {
			options = append(options, o)
			ties = append(ties, q.Ties[i])
		}
	}
	if len(options) > 1 {
		q.Options, q.Ties = options, ties
		return
	}
	if len(options) == 1 {
		q.Hint = joinHints(options[0].Label, q.Hint)
	}
	q.Kind, q.Options = Line, nil
}

// settleChoices tells a single box and a choice of one from a choice of several.
func settleChoices(items []*item) {
	for _, q := range items {
		excludes := slices.ContainsFunc(q.Options, func(o Option) bool {
			return no.are(o.Label) || opposites.begin(o.Label)
		})
		switch {
		case len(q.Options) == 0:
			continue
		case len(q.Options) == 1:
			q.Kind = Box
			if label := q.Options[0].Label; label != unnamed {
				q.relabel(label)
			}
			q.Options = nil
		case len(q.Options) == 2 && sexes.are(q.Options[0].Label+" "+q.Options[1].Label):
			q.Kind, q.Block = Choice, "sex"
			q.relabel(sexLabel)
		case excludes && len(q.Options) <= 4 || q.oneOnly:
			q.Kind = Choice
		}
		if q.Label == unnamed {
			q.Label = unnamedChoice
		}
		ids := idSet{}
		for i := range q.Options {
			id := ids.next(q.Options[i].Label)
			if q.Block == "sex" {
				id = map[string]string{"nam": "male", "nu": "female"}[id]
			}
			q.Options[i].ID, q.Ties[i].Option = id, id
		}
	}
}

func (q *item) relabel(label string) {
	q.Label = label
	if q.Why == NoLabel && !q.line.guessed {
		q.Mark, q.Why = Taken, ""
	}
}
