package migrate

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/lazy"
	"motcua/node/dossier/form"
)

// Answer is what the system before holds for one question of a dossier's form.
type Answer struct {
	Place    string
	Question string // its id or label
	Row      int    // of a table of the form, from 1; 0 for none
	Text     string
}

// question is one that a row may name.
type question struct {
	form.Field
	table string           // the id of the table that it stands in
	path  []directory.Text // the labels of its table and groups, and its own
}

func questionsOf(parts []form.Field, outer question) (out []question) {
	for _, p := range parts {
		q := question{p, outer.table, append(slices.Clip(outer.path), p.Label)}
		switch p.Kind {
		case form.Rows:
			q.table = p.ID
			fallthrough
		case form.Group:
			out = append(out, questionsOf(p.Parts, q)...)
		default:
			out = append(out, q)
		}
	}
	return out
}

// id is that of the question in a row of its table. With row 0 it has no number.
func (q question) id(row int) string {
	switch {
	case q.table == "":
		return q.ID
	case row == 0:
		return q.table + "." + q.ID
	}
	return fmt.Sprint(q.table, ".", row, ".", q.ID)
}

// isLabelled tells whether a text is the question's label, after some labels of its groups: "Người mẹ > Quốc tịch".
func (q question) isLabelled(typed string) bool {
	labels := strings.Split(typed, ">")
	for i, label := range slices.Backward(q.path) {
		if len(labels) > 0 && isOneOf(labels[len(labels)-1], label.VI, label.EN) {
			labels = labels[:len(labels)-1]
		} else if i == len(q.path)-1 {
			return false
		}
	}
	return len(labels) == 0
}

var rowInID = lazy.Regexp(`\.[0-9]+\.`)

// find returns the question that an answer is for, and its id.
func (an Answer) find(at spot, procedure string, all []question) (question, string, bool) {
	var found []question
	var ids []string
	for _, q := range all {
		if q.id(0) == rowInID().ReplaceAllString(an.Question, ".") {
			found = []question{q}
			break
		}
		if q.isLabelled(an.Question) {
			found, ids = append(found, q), append(ids, q.id(0))
		}
	}
	switch {
	case len(found) == 0:
		at.fail("question", "movein.no_question", procedure, an.Question)
	case len(found) > 1:
		at.fail("question", "movein.which_question", an.Question, strings.Join(ids, ", "))
	case an.Row == 0 && found[0].table != "" && rowInID().MatchString(an.Question):
		return found[0], an.Question, true
	case (an.Row == 0) != (found[0].table == "") || an.Row > 0 && rowInID().MatchString(an.Question):
		at.fail("row", "movein.row_number")
	default:
		return found[0], found[0].id(an.Row), true
	}
	return question{}, "", false
}

// typed brings a cell to what the form reads: the values of options for their labels, and a spreadsheet's moment to
// its day or its time.
func (q question) typed(text string) string {
	moment, err := time.Parse(time.DateTime, text)
	switch {
	case q.Kind == form.Date && err == nil:
		return moment.Format(time.DateOnly)
	case q.Kind == form.Time && err == nil:
		return moment.Format("15:04")
	case q.Kind == form.Boolean && isWholly(text, "có", "x", "yes", "true"):
		return "true"
	case q.Kind == form.Boolean && isWholly(text, "không", "no", "false"):
		return "false"
	case q.Kind == form.Choice:
		return q.option(text)
	case q.Kind == form.Ticks:
		ticks := strings.Split(text, ";")
		for i := range ticks {
			ticks[i] = q.option(ticks[i])
		}
		return strings.Join(ticks, ",")
	}
	return text
}

// option returns the value of the one option that has this label, or else the text.
func (q question) option(text string) string {
	var values []string
	for _, o := range q.Options {
		if o.Value == text {
			return text
		}
		if isWholly(text, o.Label.VI, o.Label.EN) {
			values = append(values, o.Value)
		}
	}
	if len(values) != 1 {
		return text
	}
	return values[0]
}

// setAnswers fills in the form. Any answer may be missing, as on paper; one that does not fit is an error.
func (a *arrival) setAnswers() {
	if len(a.Answers) == 0 {
		return
	}
	p := a.plan.Procedure
	f, err := a.room.FormOf(p)
	if err != nil {
		a.fail("procedure", "movein.no_form", p.Code)
		return
	}
	all, given, places := questionsOf(f.Parts(), question{}), map[string]string{}, map[string]string{}
	for _, an := range a.Answers {
		at := spot{a.report, an.Place}
		q, id, ok := an.find(at, p.Code, all)
		if ok && places[id] != "" {
			at.fail("question", "movein.answered_twice", places[id])
		} else if ok {
			given[id], places[id] = q.typed(an.Text), an.Place
		}
	}
	answers, problems := f.Take(given, false)
	for _, problem := range problems {
		at := spot{a.report, cmp.Or(places[problem.Field], a.Place)}
		at.find(catalogue.Error, "answer", "answer", problem.Message)
	}
	a.submission.Answers, a.answers = answers, f.Show(answers)
}
