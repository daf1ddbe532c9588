package console

import (
	"errors"

	"motcua/node/catalogue/formfile"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/catalogue/wordimport"
	"motcua/node/catalogue/wordimport/resultdraft"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

var wordPurposes = []wordimport.Purpose{wordimport.Application, wordimport.Result}

// wordRequest is a request about the Word file of a procedure's form or result.
type wordRequest struct {
	entryRequest
	purpose wordimport.Purpose
	check   *console.WordCheck // nil until a file is chosen
}

// wordPath is below that of a draft's procedure.
func wordPath(purpose wordimport.Purpose) string { return "/word/" + string(purpose) }

func withWord(purpose wordimport.Purpose, serve func(wordRequest) error) func(draftRequest) error {
	return withEntry(func(e entryRequest) error {
		return serve(wordRequest{e, purpose, e.draft.Word(e.entry.Code, purpose)})
	})
}

func (w wordRequest) pageURL(path string) string { return w.here(wordPath(w.purpose) + path) }

func (w wordRequest) toPage(path string) error {
	return w.toDraft(w.below + wordPath(w.purpose) + path)
}

// wordFaults is [stewardRequest.faults] with the refusals of a Word file.
func (w wordRequest) wordFaults(err error) []ui.Problem {
	if errors.Is(err, console.ErrChanged) {
		return ui.FaultAt(w.Lang, "", "builder.raced")
	}
	if _, words := console.WordRefusal(w.Lang, err); words != "" {
		return []ui.Problem{{Text: words}}
	}
	return w.faults(attachFault(w.stewardRequest, err))
}

// withFile gives the file of the check to a job in the worker pool.
func (w wordRequest) withFile(job func(file []byte) error) error {
	file, err := w.centre.ReadFile(w.ctx, w.who, w.check.File.ID)
	if err != nil {
		return err
	}
	return site.InPool(w.Request, func() error { return job(file) })
}

// wordLinks lead from a procedure to its Word files.
func wordLinks(e entryRequest) (out []ui.Link) {
	for _, purpose := range wordPurposes {
		link := ui.Link{Label: e.Lang.T("word.title." + string(purpose)), URL: e.here(wordPath(purpose))}
		if e.draft.Word(e.entry.Code, purpose) != nil {
			link.URL += "/check"
		}
		out = append(out, link)
	}
	return out
}

// unconfirmedWords lists the checks that would not be proposed with the draft.
func unconfirmedWords(d draftRequest) (out []ui.Link) {
	for _, w := range d.draft.Words {
		if !w.Confirmed && d.draft.Entry(w.Procedure) != nil {
			out = append(out, ui.Link{
				Label: d.Lang.T("word.unconfirmed", w.Procedure, w.File.Name),
				URL:   d.url(d.at + "/procedures/" + w.Procedure + wordPath(w.Purpose) + "/check"),
			})
		}
	}
	return out
}

// chooseWord takes an upload, a file that is attached to a required document, or that of the published result.
func chooseWord(w wordRequest) error {
	var published resulttemplate.Template
	if w.purpose == wordimport.Result {
		t, err := tablesInForce(w.stewardRequest)
		if err != nil {
			return err
		}
		published = w.draft.PublishedResult(w.entry.Code, t)
	}
	return withAttached(func(a attachRequest) error { return w.choose(a.files, published) })(w.draftRequest)
}

func (w wordRequest) choose(attached map[string]formfile.File, published resulttemplate.Template) (err error) {
	if w.posted() {
		if err = w.begin(attached, published); err == nil {
			return w.toPage("/check")
		}
		w.Drain()
	}
	b := w.heading("word.title." + string(w.purpose))
	if w.check != nil {
		b.Answer = w.Lang.T("word.begun", w.check.File.Name)
		b.Back = w.pageURL("/check")
	}
	if !published.Original.File.IsZero() {
		b.Sections = append(b.Sections, ui.BoardSection{
			Text: published.Title, Action: w.pageURL("?published"), Button: w.Lang.T("word.reopen"),
		})
	}
	for _, r := range w.entry.Requirements {
		if f := attached[r.ID]; f.Format() == "DOCX" {
			b.Sections = append(b.Sections, ui.BoardSection{
				Text: w.In(r.Name), Action: w.pageURL("?attached=" + r.ID), Button: w.Lang.T("word.use", f.Name),
			})
		}
	}
	control := ui.Field{
		Name: site.FileControl, Kind: ui.FileField, Label: w.Lang.T("word.file"),
		Hint: w.Lang.T("word.file_hint", w.Lang.Size(formfile.MaxSize)),
	}
	if w.purpose == wordimport.Result {
		control.Hint += " " + w.Lang.T("word.result_wording")
	}
	b.Sections = append(b.Sections, ui.BoardSection{
		Text: w.Lang.T("word.lead"), Action: w.pageURL(""), Button: w.Lang.T("word.read"), Fields: []ui.Field{control},
	})
	return w.board(b, "catalogue form", w.wordFaults(err))
}

func (w wordRequest) begin(attached map[string]formfile.File, published resulttemplate.Template) error {
	requirement := w.Param("attached")
	stored := attached[requirement]
	if w.HasParam("published") {
		stored = formfile.File{ID: published.Original.File, Name: "ket-qua-" + w.entry.Code}
	}
	name, file, err := w.chosenFile(stored)
	if err != nil {
		return err
	}
	var check *console.WordCheck
	err = site.InPool(w.Request, func() (err error) {
		check, err = console.ReadWord(name, file, w.purpose)
		return err
	})
	if err != nil {
		return err
	}
	if _, err := w.centre.StoreFile(w.ctx, w.who, name, file); err != nil {
		return err
	}
	// A crash here leaves a stored file that nothing names.
	check.Requirement = requirement
	if check.File.ID == published.Original.File {
		check.Sources = resultdraft.Reopen(&check.Draft, published)
	}
	w.draft.BeginWord(w.entry.Procedure, check)
	return w.saveDraft()
}

// chosenFile is the stored file that the address names, or else the upload.
func (w wordRequest) chosenFile(f formfile.File) (string, []byte, error) {
	if query := w.R.URL.Query(); !query.Has("attached") && !query.Has("published") {
		return uploadedFile(w.draftRequest)
	}
	if _, err := w.Post(); err != nil {
		return "", nil, err
	}
	if f.ID.IsZero() {
		return "", nil, w.missing(site.FileControl, "word.file")
	}
	file, err := w.centre.ReadFile(w.ctx, w.who, f.ID)
	return f.Name, file, err
}
