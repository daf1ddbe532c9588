package desk

import (
	"errors"
	"net/url"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/office"
	"motcua/node/store/ledger"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// Here the desk asks an applicant for a supplement. Package portal takes the reply.

// otherPapers is how many papers that the procedure does not know can be asked for at once.
const otherPapers = 2

func FieldsOf(f *form.Form) []form.Field {
	if f == nil {
		return nil
	}
	return f.Fields()
}

// askFields are the questions of a form that says what is missing.
func askFields(x *ActRequest) []ui.Field {
	c, v, in := x.Request, x.Dossier, x.Typed
	var papers, answers []ui.Field
	for _, r := range v.Procedure.Requirements {
		f := ui.Field{Name: "paper-" + r.ID, Label: c.In(r.Name), Hint: c.Lang.T("ask.has_not")}
		if document, _ := v.Terms.Document(r.ID); document.Unsorted {
			f.Hint = c.Lang.T("papers.unsorted")
		}

		var names []string
		for _, file := range v.Papers {
			if file.Requirement == r.ID {
				names = append(names, file.Name)
			}
		}
		if h, ok := present.ReceivedPaper(v, r.ID); ok {
			names = append(names, strings.ReplaceAll(present.HandedWords(c.Lang, h), "\n", ", "))
		}
		if len(names) > 0 {
			f.Hint = c.Lang.T("ask.has", strings.Join(names, ", "))
		} else if document, _ := v.Terms.Document(r.ID); document.Typed {
			f.Hint = c.Lang.T("papers.typed")
		}
		papers = append(papers, f)
	}
	if f, err := form.Compile(v.Procedure.Form); err == nil {
		answer := form.Lookup(v.Answers)
		for _, r := range f.Show(v.Answers) {
			q, _ := f.Field(r.ID)
			if v.Intake != nil && answer(r.ID) == "" {
				r.Value = directory.Text{} // an empty box is no "no": the paper may say otherwise
			}
			answers = append(answers, ui.Field{
				Name: "answer-" + r.ID, Label: c.In(q.FullLabel()), Hint: c.Lang.T("ask.stated", present.OrDash(c.In(r.Value))),
			})
		}
	}
	typedOr := func(name string) string {
		if len(in) > 0 {
			return in.Get(name)
		}
		return wished(v.Wished, name)
	}
	return AskFields(c.Lang, papers, answers, otherPapers, typedOr)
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

// TypedWants reads what is missing. A reason counts with or without its tick; a tick without a reason is a fault.
func TypedWants(l i18n.Lang, v query.Dossier, in url.Values) (out []dossier.Want, faults []ui.Problem) {
	for _, tick := range sorting.Keys(in) {
		if name, ok := strings.CutPrefix(tick, boxOf("")); ok && site.Typed(in, name) == "" {
			faults = append(faults, ui.FaultAt(l, name, "fault.want_reason")...)
		}
	}
	for _, r := range v.Procedure.Requirements {
		if why := site.Typed(in, "paper-"+r.ID); why != "" {
			out = append(out, dossier.Want{Requirement: r.ID, Reason: why})
		}
	}
	if f, err := form.Compile(v.Procedure.Form); err == nil {
		out = append(out, markedAnswers(f.Parts(), in)...)
	}
	for i := range otherPapers {
		n := strconv.Itoa(i)
		switch title, why := site.Typed(in, "title-"+n), site.Typed(in, "other-"+n); {
		case title != "" && why != "":
			out = append(out, dossier.Want{Title: title, Reason: why})
		case title != "":
			faults = append(faults, ui.FaultAt(l, "other-"+n, "fault.reason")...)
		case why != "":
			faults = append(faults, ui.FaultAt(l, "title-"+n, "fault.want_title")...)
		}
	}
	return out, faults
}

// markedAnswers are the questions, groups and tables beside which a reason is typed.
func markedAnswers(parts []form.Field, in url.Values) (out []dossier.Want) {
	for _, q := range parts {
		if why := site.Typed(in, "answer-"+q.ID); why != "" {
			out = append(out, dossier.Want{Field: q.ID, Reason: why})
		} else if q.Kind == form.Group {
			out = append(out, markedAnswers(q.Parts, in)...)
		}
	}
	return out
}

// completeFields ask for what the applicant was asked for, the answers first.
func completeFields(x *ActRequest) (out []ui.Field) {
	c, v, in := x.Request, x.Dossier, x.Typed
	var files []ui.Field
	f, err := site.CompileForm(c, v.Procedure)
	if err != nil {
		return nil
	}
	if ids := present.WantedIDs(v.Ask.Wants); len(ids) > 0 {
		w := site.FormWidget(f.Amending(v.Answers, ids), v.Answers, in)
		out = append(out, site.FormField(c, present.OnlyWanted(c, w, v.Ask.Wants)))
	}
	for i, it := range present.WantedItems(c, v.Procedure, v.Ask.Wants) {
		if w := v.Ask.Wants[i]; w.Field == "" {
			out = append(out, onPaperField(x, query.Slot(i, w), it.Name, w))
			files = append(files, ui.Field{
				Name: "file-" + query.Slot(i, w), Label: it.Name, Hint: it.Reason, Kind: ui.FileField, Optional: true,
			})
		}
	}
	if len(v.Ask.Wants) > 1 {
		keep := ui.Field{
			Name: office.KeepRest, Label: c.Lang.T("reply.keep_rest"), Hint: " " + c.Lang.T("reply.keep_rest_hint"),
			Kind: ui.CheckField, Value: in.Get(office.KeepRest),
		}
		if len(in) == 0 {
			keep.Value = "true"
		}
		out = append(out, keep)
	}
	note := ui.NoteField(c.Lang, in.Get("note"))
	note.Hint = c.Lang.T("act.complete_note")
	return append(append(out, note), files...) // files last, as they are read
}

// causeFields ask why a dossier is stopped.
func causeFields(x *ActRequest) []ui.Field {
	if ask := x.Dossier.Ask; ask.ID.IsZero() || x.Now().Before(ask.Until.Time()) {
		return CauseChoice(x, dossier.Withdrawn)
	}
	return CauseChoice(x, dossier.Withdrawn, dossier.Unanswered)
}

// CauseChoice asks for which of some causes a dossier ends.
func CauseChoice(x *ActRequest, causes ...dossier.Cause) []ui.Field {
	f := ui.Field{Name: "cause", Label: x.Lang.T("act.cause"), Kind: ui.RadioField}
	for _, cause := range causes {
		ui.Offer(&f, strconv.Itoa(int(cause)), i18n.Upper(present.CauseWords(x.Lang, cause)), x.Typed.Get("cause"))
	}
	return []ui.Field{f}
}

// completeAtDesk records what was brought to the desk. The office reads the papers one after the other.
func completeAtDesk(x *ActRequest) error {
	c := x.Request
	in, papers, err := c.Uploads()
	if err != nil {
		return err
	}
	if err := x.Load(); err != nil {
		return err
	}
	x.Typed = in
	in.Set("note", site.Multiline(in, "note"))
	faults := ui.Overlong(c.Lang, ui.NoteField(c.Lang, in.Get("note")))
	if faults != nil || formfield.AddsRow(in) {
		c.Unsent.EndUpload(c, true)
		return x.showForm(faults)
	}
	err = x.pages.acts.Complete(c.R.Context(), x.Actor, x.Dossier.Chain, in, papers, c.Token(x.Actor, in))
	c.Unsent.EndUpload(c, err != nil)
	if err == nil {
		return x.seeNext()
	}
	if bad, ok := errors.AsType[form.Problems](err); ok {
		faults = site.AnswerFaults(c, "", bad)
	} else if directory.CodeOf(err) == directory.Invalid {
		faults = ui.FaultAt(c.Lang, "", "reply.nothing")
	} else {
		fault, err := c.FileFault(err, ledger.MaxPaper)
		if err != nil {
			return err
		}
		faults = []ui.Problem{{Text: fault}}
	}
	return x.showForm(faults)
}

// onPaperField asks whether a paper that was asked for was brought on paper. Nothing is chosen in advance.
func onPaperField(x *ActRequest, slot, name string, w dossier.Want) ui.Field {
	f := ui.Field{
		Name: office.OnPaper + slot, Label: x.Lang.T("rectify.on_paper", name), Kind: ui.SelectField, Optional: true,
	}
	kinds := office.PaperKinds(x.Dossier.Procedure, w)
	for _, kind := range append(present.CountNames[:], "shown") {
		ui.Offer(&f, kind, present.HandedWords(x.Lang, kinds[kind]), x.Typed.Get(f.Name))
	}
	return f
}
