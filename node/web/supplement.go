package web

import (
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier"
	"motcua/node/form"
	"motcua/node/internal/formpage"
	"motcua/node/letter"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/text"
	"motcua/node/view"
)

// What an applicant is asked for by the desk; how he answers is in reply.go.

// otherPapers is how many papers that the procedure does not know can be asked for at once.
const otherPapers = 2

// wantedOf shows what the applicant is asked for; nil for nothing.
func wantedOf(c *call, v view.Dossier) *page.Asked {
	if v.Ask.ID.IsZero() {
		return nil
	}
	out := &page.Asked{Until: v.Ask.Until.Time(), Items: wantedItems(c, v.Procedure, v.Ask.Wants), Note: v.Ask.Note}
	if !v.Accepted.IsZero() {
		out.Clock = c.l.T("ask.clock", c.l.Time(v.Ask.Since.Time()))
	}
	return out
}

// wantedItems names what is asked for in the words of the procedure.
func wantedItems(c *call, p directory.Procedure, wants []dossier.Want) (out []page.Item) {
	for i, name := range letter.Wanted(p, wants) {
		out = append(out, page.Item{Name: c.in(name), Reason: wants[i].Reason})
	}
	return out
}

func fieldsOf(f *form.Form) []form.Field {
	if f == nil {
		return nil
	}
	return f.Fields()
}

// dueMoves words what has put a due date off.
func dueMoves(l text.Lang, v view.Dossier) (out []string) {
	if v.Earlier != nil && !v.IsChild {
		out = append(out, l.T("earlier.due"))
	}
	if v.Arrived != 0 {
		out = append(out, l.T("due.arrived"))
	}
	for _, m := range v.Moves {
		if m.Outage {
			out = append(out, l.T("due.interrupted", l.Date(m.At), l.Time(m.Was), l.Time(m.Due), m.Reason))
		} else if m.Reopened {
			out = append(out, l.T("due.reopened", l.Date(m.At), l.Time(m.Was), l.Time(m.Due)))
		} else if m.Duty {
			out = append(out, l.T("due.duty", l.Time(m.Since), l.Time(m.Was), l.Time(m.Due)))
		} else if m.Reason != "" {
			out = append(out, l.T("due.extended", l.Date(m.At), l.Time(m.Was), l.Time(m.Due), m.Reason))
		} else {
			out = append(out, l.T("due.paused", l.Time(m.Since), l.Time(m.At), l.Time(m.Was), l.Time(m.Due)))
		}
	}
	return out
}

// dueOf is the due date of a dossier with all that explains it; nil while the clock stands, or where there is none.
func dueOf(c *call, v view.Dossier) *page.Due {
	switch {
	case !v.Ask.ID.IsZero():
		return nil
	case v.Duty.From != 0:
		return &page.Due{Promise: c.l.T("due.stands")}
	case v.Status == dossier.StatusSupplement: // known from elsewhere, without what is asked for
		return dueIn(c, v.Status, v.Due.Time())
	case v.Due == 0 && v.Intake != nil && v.Status == dossier.StatusWaiting:
		return &page.Due{Promise: c.l.T("due.from_arrival", c.l.Limit(v.Procedure.Limit), c.name(v.Holder))}
	}
	first := v.Due.Time()
	if len(v.Moves) > 0 {
		first = v.Moves[0].Was
	}
	return c.due(v.Due.Time(), append(explainDue(c.l, first, v.Explanation), dueMoves(c.l, v)...), !ended(v.Status))
}

// askFields are the questions of a form that says what is missing.
func askFields(x *actCall) []page.Field {
	c, v, in := x.call, x.shown, x.typed
	var papers, answers []page.Field
	for _, r := range v.Procedure.Requirements {
		f := page.Field{Name: "paper-" + r.ID, Label: c.in(r.Name), Hint: c.l.T("ask.has_not")}
		var names []string
		for _, file := range v.Papers {
			if file.Requirement == r.ID {
				names = append(names, file.Name)
			}
		}
		if h, ok := receivedPaper(v, r.ID); ok {
			names = append(names, strings.ReplaceAll(handedWords(c.l, h), "\n", ", "))
		}
		if len(names) > 0 {
			f.Hint = c.l.T("ask.has", strings.Join(names, ", "))
		} else if typedForm(c, v.Procedure, r.ID, v.Answers) {
			f.Hint = c.l.T("papers.typed")
		}
		papers = append(papers, f)
	}
	if f, err := form.Compile(v.Procedure.Form); err == nil {
		for _, r := range f.Show(v.Answers) {
			q, _ := f.Field(r.ID)
			if v.Intake != nil && form.At(v.Answers, r.ID) == "" {
				r.Value = directory.Text{} // an empty box is no "no": the paper may say otherwise
			}
			answers = append(answers, page.Field{
				Name: "answer-" + r.ID, Label: c.in(q.FullLabel()), Hint: c.l.T("ask.stated", orDash(c.in(r.Value))),
			})
		}
	}
	typedOr := func(name string) string {
		if len(in) > 0 {
			return in.Get(name)
		}
		return wished(v.Wished, name)
	}
	return page.AskFields(c.l, papers, answers, otherPapers, typedOr)
}

func orDash(s string) string {
	if s == "" {
		return "–"
	}
	return s
}

// wished is the reason that an asked office gives for a field of the form.
func wished(ws []dossier.Want, name string) string {
	n := 0
	for _, w := range ws {
		switch {
		case w.Requirement != "" && name == "paper-"+w.Requirement, w.Field != "" && name == "answer-"+w.Field:
			return w.Reason
		case w.Title != "" && name == "title-"+strconv.Itoa(n):
			return w.Title
		case w.Title != "" && name == "other-"+strconv.Itoa(n):
			return w.Reason
		case w.Title != "":
			n++
		}
	}
	return ""
}

// typedWants reads what is missing.
func typedWants(l text.Lang, v view.Dossier, in url.Values) (out []dossier.Want, faults []page.Problem) {
	for _, r := range v.Procedure.Requirements {
		if why := typed(in, "paper-"+r.ID); why != "" {
			out = append(out, dossier.Want{Requirement: r.ID, Reason: why})
		}
	}
	if f, err := form.Compile(v.Procedure.Form); err == nil {
		out = append(out, markedAnswers(f.Parts(), in)...)
	}
	for i := range otherPapers {
		n := strconv.Itoa(i)
		switch title, why := typed(in, "title-"+n), typed(in, "other-"+n); {
		case title != "" && why != "":
			out = append(out, dossier.Want{Title: title, Reason: why})
		case title != "":
			faults = append(faults, page.Problem{Field: "other-" + n, Text: l.T("fault.reason")})
		case why != "":
			faults = append(faults, page.Problem{Field: "title-" + n, Text: l.T("fault.want_title")})
		}
	}
	return out, faults
}

// markedAnswers are the questions, groups and tables beside which a reason is typed.
func markedAnswers(parts []form.Field, in url.Values) (out []dossier.Want) {
	for _, q := range parts {
		if why := typed(in, "answer-"+q.ID); why != "" {
			out = append(out, dossier.Want{Field: q.ID, Reason: why})
		} else if q.Kind == form.Group {
			out = append(out, markedAnswers(q.Parts, in)...)
		}
	}
	return out
}

// wantedIDs are the ids of the questions and groups that are asked for.
func wantedIDs(wants []dossier.Want) (ids []string) {
	for _, w := range wants {
		if w.Field != "" {
			ids = append(ids, w.Field)
		}
	}
	return ids
}

// onlyWanted narrows a form to what is asked for, each with its reason.
func onlyWanted(c *call, w formpage.Widget, wants []dossier.Want) formpage.Widget {
	ids := wantedIDs(wants)
	w.Asks = func(id string) bool { return slices.ContainsFunc(ids, form.Field{ID: id}.Under) }
	w.Notes = map[string]string{}
	for _, want := range wants {
		w.Notes[want.Field] = c.l.T("reply.fix", want.Reason)
	}
	return w
}

// typedDay reads a day.
func typedDay(l text.Lang, in url.Values, name string) (directory.Date, []page.Problem) {
	day, ok := input.Date(in.Get(name))
	if !ok {
		return "", []page.Problem{{Field: name, Text: l.T("fault.date")}}
	}
	return directory.Date(day), nil
}

// completeFields ask for what the applicant was asked for, the answers first.
func completeFields(x *actCall) (out []page.Field) {
	c, v, in := x.call, x.shown, x.typed
	var files []page.Field
	f, err := compileForm(c, v.Procedure)
	if err != nil {
		return nil
	}
	if ids := wantedIDs(v.Ask.Wants); len(ids) > 0 {
		w := formWidget(f.Amending(v.Answers, ids), v.Answers, in)
		out = append(out, formField(c, onlyWanted(c, w, v.Ask.Wants)))
	}
	for i, it := range wantedItems(c, v.Procedure, v.Ask.Wants) {
		if w := v.Ask.Wants[i]; w.Field == "" {
			out = append(out, onPaperField(x, view.Slot(i, w), it.Name, w))
			files = append(files, page.Field{
				Name: "file-" + view.Slot(i, w), Label: it.Name, Hint: it.Reason, Kind: page.FileField, Optional: true,
			})
		}
	}
	if len(v.Ask.Wants) > 1 {
		keep := page.Field{
			Name: office.KeepRest, Label: c.l.T("reply.keep_rest"), Hint: " " + c.l.T("reply.keep_rest_hint"),
			Kind: page.CheckField, Value: in.Get(office.KeepRest),
		}
		if len(in) == 0 {
			keep.Value = "true"
		}
		out = append(out, keep)
	}
	note := page.NoteField(c.l, in.Get("note"))
	note.Hint = c.l.T("act.complete_note")
	return append(append(out, note), files...) // files last, as they are read
}

// causeFields ask why a dossier is stopped.
func causeFields(x *actCall) []page.Field {
	c, v, in := x.call, x.shown, x.typed
	f := page.Field{Name: "cause", Label: c.l.T("act.cause"), Kind: page.RadioField}
	for _, k := range []dossier.Cause{dossier.Withdrawn, dossier.Unanswered} {
		if k == dossier.Unanswered && (v.Ask.ID.IsZero() || c.now().Before(v.Ask.Until.Time())) {
			continue
		}
		n := strconv.Itoa(int(k))
		f.Options = append(f.Options, page.Option{
			Value: n, Label: text.Upper(c.l.T("act.cause_" + n)), Chosen: in.Get("cause") == n,
		})
	}
	return []page.Field{f}
}

// completeAtDesk records what was brought to the desk. The office reads the papers one after the other.
func completeAtDesk(x *actCall) error {
	c := x.call
	in, papers, err := c.uploads()
	if err != nil {
		return err
	}
	if err := x.load(); err != nil {
		return err
	}
	x.typed = in
	in.Set("note", multiline(in, "note"))
	faults := page.Overlong(c.l, page.NoteField(c.l, in.Get("note")))
	if faults != nil || formpage.AddsRow(in) {
		c.kept.endUpload(c, true)
		return x.showForm(faults)
	}
	err = x.pages.acts.Complete(c.r.Context(), x.actor, x.shown.Chain, in, papers, c.token(x.actor, in))
	c.kept.endUpload(c, err != nil)
	if err == nil {
		return x.seeNext()
	}
	if bad, ok := errors.AsType[form.Problems](err); ok {
		faults = answerFaults(c, "", bad)
	} else if directory.CodeOf(err) == directory.Invalid {
		faults = []page.Problem{{Text: c.l.T("reply.nothing")}}
	} else {
		fault, err := c.fileFault(err, office.MaxPaper)
		if err != nil {
			return err
		}
		faults = []page.Problem{{Text: fault}}
	}
	return x.showForm(faults)
}
