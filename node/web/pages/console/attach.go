package console

import (
	"cmp"
	"errors"
	"maps"
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/formfile"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const attachCommand = "catalogue attach"

// attachRequest is a request about the prescribed forms of one procedure, as a draft leaves them.
type attachRequest struct {
	draftRequest
	procedure directory.Procedure
	files     map[string]formfile.File // by the id of the document; zero where the draft removes one
	below     string                   // the path of their list below the draft
}

func attachPath(code string) string { return "/attached/" + code }

func withAttached(serve func(attachRequest) error) func(draftRequest) error {
	return func(d draftRequest) error {
		t, err := tablesInForce(d.stewardRequest)
		if err != nil {
			return err
		}
		code := d.R.PathValue("procedure")
		day := max(t.On, d.draft.Terms.From)
		a := attachRequest{d, publishedOn(t, code, day), map[string]formfile.File{}, attachPath(code)}
		if e := d.draft.Entry(code); e != nil {
			a.procedure = e.Procedure
		}
		if a.procedure.Code == "" || d.draft.Role != directory.Editor {
			return site.ErrNotFound
		}
		maps.Copy(a.files, console.AttachedIn(slices.Concat(t.Annexes, d.draft.Annexes), code, day))
		for _, edit := range d.draft.Edits.Files {
			if edit.Procedure == code {
				a.files[edit.Requirement] = edit.File
			}
		}
		return serve(a)
	}
}

func (a attachRequest) heading(key string) ui.Board {
	over := a.procedure.Code + " " + a.Short(a.procedure)
	return ui.Board{Over: over, Heading: a.Lang.T(key), Back: a.url(a.at + a.below)}
}

// listAttached shows each required document with its file, and the files of documents that were dropped.
func listAttached(a attachRequest) error {
	list := ui.BoardSection{
		Heads: a.heads("formfile.document", "centre.f.file", "centre.do"), Empty: a.Lang.T("procedure.no_papers"),
	}
	add := func(id, name, act, path string) {
		do := ui.Cell{Text: a.Lang.T(act), URL: a.url(a.at + a.below + "/" + id + path)}
		list.Lines = append(list.Lines, lineOfCells(ui.Cell{Text: name}, attachedCell(a.stewardRequest, a.files[id]), do))
	}
	for _, r := range a.procedure.Requirements {
		act := "formfile.change"
		if a.files[r.ID].ID.IsZero() {
			act = "formfile.attach"
		}
		add(r.ID, a.In(r.Name), act, "")
	}
	for _, id := range sorting.Keys(a.files) {
		if formfile.DocumentName(a.procedure, id).VI == "" && !a.files[id].ID.IsZero() {
			add(id, a.Lang.T("formfile.dropped"), "formfile.remove", "/remove")
		}
	}
	b := a.heading("centre.act.attach")
	b.Back = a.url(a.at)
	b.Terms = []ui.View{{Label: a.Lang.T("centre.compare"), URL: b.Back}}
	b.Sections = []ui.BoardSection{list}
	return a.board(b, attachCommand, nil)
}

func attachFile(a attachRequest) (err error) {
	id := a.R.PathValue("requirement")
	name := a.In(formfile.DocumentName(a.procedure, id))
	if name == "" {
		return site.ErrNotFound
	}
	if a.posted() {
		if err = takeAttached(a, id); err == nil {
			return a.toDraft(a.below)
		}
		a.Drain()
	}
	b := a.heading("formfile.attach")
	hint := a.Lang.T("formfile.hint", formfile.MaxSize>>20)
	b.Sections = []ui.BoardSection{a.uploadForm(a.action(), "centre.save", hint)}
	b.Sections[0].Title = name
	if f := a.files[id]; !f.ID.IsZero() {
		b.Sections[0].Text = a.Lang.T("formfile.replaces", f.Name)
		b.Links = []ui.Link{a.link("formfile.remove", a.at+a.below+"/"+id+"/remove")}
	}
	return a.board(b, attachCommand, a.faults(attachFault(a.stewardRequest, err)))
}

func takeAttached(a attachRequest, requirement string) error {
	name, b, err := uploadedFile(a.draftRequest)
	if err != nil {
		return err
	}
	f, err := a.centre.StoreFile(a.ctx, a.who, name, b)
	if err != nil {
		return err
	}
	a.draft.Attach(a.procedure.Code, requirement, f)
	return a.saveDraft()
}

// attachFault words why a file was not stored.
func attachFault(s stewardRequest, err error) error {
	switch {
	case errors.Is(err, formfile.ErrTooLarge):
		return s.fault(site.FileControl, "formfile.too_large", formfile.MaxSize>>20)
	case errors.Is(err, formfile.ErrKind):
		return s.fault(site.FileControl, "formfile.other_kind")
	case errors.Is(err, formfile.ErrUnfit):
		return s.fault(site.FileControl, "formfile.unfit")
	}
	return err
}

func detachFile(a attachRequest) error {
	id := a.R.PathValue("requirement")
	f, ok := a.files[id]
	if !ok {
		return site.ErrNotFound
	}
	b := a.heading("formfile.remove")
	b.Answer = f.Name
	return a.ask(draftForm{Board: b, apply: func(url.Values) (string, error) {
		a.draft.Attach(a.procedure.Code, id, formfile.File{})
		return a.below, nil
	}})
}

// attachedItem names an attachment among the contents of a draft.
func attachedItem(s stewardRequest, a formfile.Attachment) string {
	return codeAndName(s, a.Procedure) + ": " + cmp.Or(a.Name, s.Lang.T("formfile.remove"))
}
