package console

import (
	"errors"
	"net/url"
	"strings"

	editing "motcua/directory/catalogue"
	"motcua/node/catalogue/formprint"
	"motcua/node/catalogue/wordimport"
	"motcua/node/document/docx"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// noRequirement is the choice to attach a file to no document.
const noRequirement = "-"

// confirmWord says what a checked file replaces, and takes it into the draft once the editor confirms it.
func confirmWord(w wordRequest) error {
	if w.check == nil || w.questions().unsettled() != nil {
		return w.toPage("/check?open")
	}
	t, err := tablesInForce(w.stewardRequest)
	if err != nil {
		return err
	}
	effects, err := w.effects(t)
	if err != nil {
		return w.showCheck(nil, w.wordFaults(err))
	}
	f := draftForm{
		Board: w.heading("word.confirm"), button: w.Lang.T("word.confirm_do"), names: "compared", exact: true,
	}
	f.Back = w.pageURL("/check")
	f.Answer = w.check.File.Name + ". " + w.questions().counts()
	f.Sections = effects
	next := ""
	if w.purpose == wordimport.Application {
		next = w.below + "/form"
		f.names = "attach_to compared"
		f.values = url.Values{"attach_to": {w.check.Requirement}}
		f.lists = optionLists{"attach_to": w.requirementOptions()}
	}
	f.apply = func(v url.Values) (string, error) {
		w.check.Requirement = strings.TrimPrefix(site.Typed(v, "attach_to"), noRequirement)
		return next, w.draft.ConfirmWord(w.entry, w.check, t)
	}
	return w.ask(f)
}

func (w wordRequest) requirementOptions() (out []ui.Option) {
	for _, r := range w.entry.Requirements {
		out = append(out, ui.Option{Value: r.ID, Label: w.In(r.Name)})
	}
	return append(out, ui.Option{Value: noRequirement, Label: w.Lang.T("word.no_requirement")})
}

// effects are what the editor should know before confirming. It fails if the check gives no form or cannot be filled.
func (w wordRequest) effects(t editing.Tables) ([]ui.BoardSection, error) {
	replaced, err := w.replaced(t)
	if err != nil {
		return nil, err
	}
	_, err = w.trial(w.check.Trial().PDF)
	_, words := console.WordRefusal(w.Lang, err)
	if words == "" || errors.Is(err, docx.ErrNoBlank) {
		return []ui.BoardSection{replaced}, err
	}
	return []ui.BoardSection{replaced, {Title: w.Lang.T("word.no_pdf"), Text: words}}, nil
}

func (w wordRequest) replaced(t editing.Tables) (ui.BoardSection, error) {
	if w.purpose == wordimport.Result {
		return ui.BoardSection{Text: w.Lang.T("word.replaces_result")}, nil
	}
	out := ui.BoardSection{Text: w.Lang.T("word.replaces_form"), Heads: w.heads("word.breaks")}
	schema, err := w.check.Draft.Form()
	if err != nil {
		return out, err
	}

	before := w.entry.Procedure
	if file, _ := formprint.OriginalOf(before.Form); file == w.check.File.ID && w.check.Draft.Before != nil {
		before.Form = w.check.Draft.Before // the check has been confirmed once
	}
	for _, f := range w.draft.BrokenBy(before, schema, t) {
		out.Lines = append(out.Lines, lineOfCells(ui.Cell{Text: FindingWords(w.Lang, f), Late: true}))
	}
	return out, nil
}
