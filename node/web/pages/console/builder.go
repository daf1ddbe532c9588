package console

import (
	"cmp"
	"errors"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/node/catalogue/formbuilder"
	"motcua/node/catalogue/formprint"
	"motcua/node/dossier/form"
	"motcua/node/office/console"
	"motcua/node/web/pages/printing"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
	"motcua/node/web/ui/formfield"
)

// builderRequest is a request about the form of a draft's procedure.
type builderRequest struct {
	entryRequest
	form *formbuilder.Form
	v    url.Values // what was posted, nil for nothing
}

// withForm opens the form of the address. It answers the repeat of a post that was saved.
func withForm(serve func(builderRequest) error) func(draftRequest) error {
	return withEntry(func(e entryRequest) (err error) {
		b := builderRequest{entryRequest: e}
		if b.form, err = formbuilder.Open(e.entry.Form, e.Lang); err != nil {
			return e.toDraft(e.below + "/take")
		}
		if e.posted() {
			if b.v, err = e.Post(); err != nil {
				return err
			}
			if e.draft.Once == b.Once(b.v) {
				return b.toOutline("")
			}
		}
		return serve(b)
	})
}

// here is the address of a page of the procedure.
func (e entryRequest) here(path string) string { return e.url(e.at + e.below + path) }

// partURL is the address of a part's settings; for "" of the form's own.
func (e entryRequest) partURL(id string) string {
	if id == "" {
		return e.here("/about")
	}
	return e.here("/question/" + id)
}

// toOutline leads to a part in the outline.
func (e entryRequest) toOutline(id string) error {
	path := e.below + "/form"
	if id != "" {
		path += "?at=" + id + "#q-" + id
	}
	return e.toDraft(path)
}

// setForm changes the form of the procedure, and takes away the mark of a default form.
func (e entryRequest) setForm(schema []byte) {
	e.entry.Form = schema
	e.entry.Check = slices.DeleteFunc(e.entry.Check, func(m editing.Mark) bool { return m == editing.MarkForm })
}

func (b builderRequest) save(schema []byte) error {
	b.setForm(schema)
	b.draft.Once = b.Once(b.v)
	return b.saveDraft()
}

// problems words why a change was not saved. An error that the editor cannot mend is returned.
func (b builderRequest) problems(err error) (out []ui.Problem, _ error) {
	switch out, err = site.FieldFaults(b.Request, err); {
	case err == nil:
		return out, nil
	case errors.Is(err, console.ErrChanged):
		return ui.FaultAt(b.Lang, "", "builder.raced"), nil
	case errors.Is(err, console.ErrTooLarge):
		return b.faults(err), nil
	}
	return nil, err
}

// trialPrefix keeps the controls of the preview apart from the settings.
const trialPrefix = "try-"

// page begins a page with the preview of a form, as it was filled in on trial.
func (b builderRequest) page(heading string, shown *formbuilder.Form, problems []ui.Problem) builderPage {
	p, typed := b.entry.Procedure, url.Values{}
	p.Form = shown.Schema()
	f, _ := site.CompileForm(b.Request, p) // it was compiled before; this has the province's own lists
	for name, values := range b.v {
		if id, ok := strings.CutPrefix(name, trialPrefix); ok {
			typed[id] = values
		}
	}
	other := "/" + string(b.Lang.Other()) + strings.TrimPrefix(b.R.URL.RequestURI(), b.Base())
	preview := formPreview{
		Title: cmp.Or(b.In(f.About().Name), b.In(b.entry.Name)), Answer: b.Lang.T("centre.trial"),
		Links: []ui.Link{{Label: b.Lang.T("builder.preview_other"), URL: other}},
	}
	if (b.v.Has("check") || b.v.Has("try")) && !formfield.AddsRow(b.v) {
		answers, wrong := f.On(b.Date()).Decode(typed)
		if problems = append(problems, site.AnswerFaults(b.Request, trialPrefix, wrong)...); wrong == nil {
			preview.Answer, preview.Taken = b.Lang.T("centre.trial_good"), present.AnswerGroups(b.Request, p, answers, "")
		}
	}
	widget := formfield.Widget{Form: f, Prefix: trialPrefix, Values: f.Posted(typed), Posted: b.v}
	preview.Fields = ui.Beside([]ui.Field{site.FormField(b.Request, widget)}, problems)
	return builderPage{
		Form: site.NewForm(problems...), Heading: heading, Preview: preview,
		Over: b.heading("centre.form").Over, Back: b.here("/form"), Action: b.R.URL.RequestURI(),
	}
}

// buildForm shows the outline, and moves a part up or down.
func buildForm(b builderRequest) (err error) {
	at := b.Param("at")
	if b.v.Has("move") {
		if at, err = movePart(b); err == nil {
			return b.toOutline(at)
		}
	}
	problems, err := b.problems(err)
	if err != nil {
		return err
	}
	p := b.page(b.Lang.T("builder.title"), b.form, problems)
	p.Back, p.Outline, p.Doubts = b.here(""), outlineOf(b, b.form.Outline(), at), doubtsOf(b.entryRequest, b.form)
	p.Facts = formFacts(b)
	p.Links = []ui.Link{
		{Label: b.Lang.T("builder.add"), URL: b.partURL(newItem)}, {Label: b.Lang.T("builder.about"), URL: b.partURL("")},
		{Label: b.Lang.T("builder.take"), URL: b.here("/take")}, b.link("centre.try", b.at+"/try/"+b.entry.Code),
		b.link("centre.compare", b.at+b.below),
	}
	p.Preview.Links = append(p.Preview.Links, ui.Link{Label: b.Lang.T("builder.blank"), URL: b.here("/blank")})
	if _, ok := formprint.OriginalOf(b.entry.Form); ok {
		word := ui.Link{Label: b.Lang.T("formprint.docx"), URL: b.here("/blank") + printing.AsDOCX}
		p.Preview.Links = append(p.Preview.Links, word)
	}
	return b.Show(p)
}

func movePart(b builderRequest) (id string, _ error) {
	id, place, _ := strings.Cut(b.v.Get("move"), ":")
	if !b.form.Has(id) {
		return "", form.Wrong("", "builder.gone")
	}
	schema, _, err := b.form.Change(id, formbuilder.Edit{Typed: url.Values{"order": {place}}})
	if all, refused := errors.AsType[form.Problems](err); refused {
		words := directory.Text{VI: all.Error(), EN: all.Error()} // in the editor's language already
		return id, form.Problems{{Message: words}}                // this page has no setting to point to
	}
	return id, b.save(schema)
}

func formFacts(b builderRequest) []ui.Row {
	f := b.form.Compiled()
	about := f.About()
	day := present.OptionalDay(b.Lang, about.From)
	return ui.Rows(b.Lang,
		"builder.f.name", b.In(about.Name),
		"builder.f.first_day", day,
		"builder.f.source", about.Source,
		"builder.topic.signers", b.In(f.WhoSigns()))
}

func doubtsOf(e entryRequest, f *formbuilder.Form) (out []builderDoubt) {
	for _, d := range f.Doubts() {
		out = append(out, builderDoubt{Label: d.Label, URL: e.partURL(d.ID), Note: d.Note})
	}
	return out
}

// outlineOf folds the shared blocks, unless the part that was changed last stands in them.
func outlineOf(b builderRequest, items []formbuilder.Item, at string) (out []outlineItem) {
	for i, x := range items {
		item := outlineItem{
			ID: x.ID, Label: x.Label, URL: b.partURL(x.ID), Section: x.Section, Facts: strings.Join(x.Facts, " · "),
			Unsure: x.Unsure != "", Add: b.partURL(newItem) + "?within=" + x.ID, Parts: outlineOf(b, x.Parts, at),
			Open: !x.Shared || strings.HasPrefix(at+".", x.ID+"."),
		}
		if i > 0 {
			item.Up = x.ID + ":" + strconv.Itoa(i)
		}
		if i < len(items)-1 {
			item.Down = x.ID + ":" + strconv.Itoa(i+2)
		}
		out = append(out, item)
	}
	return out
}

func printBlank(b builderRequest) error {
	files := func(id digest.Digest) ([]byte, error) { return b.centre.ReadFile(b.ctx, b.who, id) }
	return printing.SendForm(b.Request, files, formprint.Filing{Procedure: b.entry.Procedure})
}

// takeForm puts the form of another procedure in the place of this one's.
func takeForm(e entryRequest) error {
	t, err := tablesInForce(e.stewardRequest)
	if err != nil {
		return err
	}
	forms := map[string][]byte{}
	all := slices.Clone(e.draft.Catalogue.Entries) // as the draft has them, before those in force
	for _, p := range t.Current(t.On) {
		all = append(all, editing.Entry{Procedure: p})
	}
	f := draftForm{Board: e.heading("builder.take"), names: "procedure", lists: optionLists{}, exact: true}
	for _, p := range all {
		if p.Code != e.entry.Code && forms[p.Code] == nil {
			forms[p.Code] = p.Form
			o := ui.Option{Value: p.Code, Label: p.Code + " " + e.Short(p.Procedure)}
			f.lists["procedure"] = append(f.lists["procedure"], o)
		}
	}
	f.Answer = e.Lang.T("builder.take_text")
	if _, err := formbuilder.Open(e.entry.Form, e.Lang); err != nil {
		f.Answer = e.Lang.T("builder.unreadable")
	}
	f.apply = func(v url.Values) (string, error) {
		e.setForm(forms[site.Typed(v, "procedure")])
		return e.below + "/form", nil
	}
	return e.ask(f)
}

// mergeEntry takes in what somebody else has published of the procedure since it came into the draft.
func mergeEntry(e entryRequest) error {
	t, err := tablesInForce(e.stewardRequest)
	if err != nil {
		return err
	}
	newer := console.Newer(*e.entry, t, e.draft.Terms.From)
	if newer.Code == "" {
		return e.toDraft("")
	}
	f := draftForm{Board: e.heading("builder.merge"), button: e.Lang.T("builder.merge")}
	f.Answer = e.Lang.T("builder.newer", newer.Version)
	f.apply = func(url.Values) (string, error) {
		if !console.Merge(e.entry, newer, t) {
			return "", e.fault("", "builder.merge_clash")
		}
		return e.below, nil
	}
	return e.ask(f)
}

// formsInDoubt lists the marks of the forms in force. Procedures that share a form stand together.
func formsInDoubt(s stewardRequest) error {
	t, err := tablesInForce(s)
	if err != nil {
		return err
	}
	var forms []string
	codes := map[string][]string{}
	for _, p := range t.Current(t.On) {
		if codes[string(p.Form)] == nil && !formbuilder.Flat(p.Form) {
			forms = append(forms, string(p.Form))
		}
		codes[string(p.Form)] = append(codes[string(p.Form)], p.Code)
	}
	b := ui.Board{
		Heading: s.Lang.T("builder.doubts_tab"), Answer: s.Lang.T("centre.none"),
	}
	for _, schema := range forms {
		f, err := formbuilder.Open([]byte(schema), s.Lang)
		if err != nil || f.Doubts() == nil {
			continue
		}
		section := ui.BoardSection{
			Title: cmp.Or(s.In(f.Compiled().About().Name), codes[schema][0]),
			Text:  s.Lang.T("builder.doubts_in", strings.Join(codes[schema], ", ")),
		}
		for _, d := range f.Doubts() {
			section.Rows = append(section.Rows, ui.Row{Label: d.Label, Value: d.Note})
		}
		b.Answer, b.Sections = s.Lang.T("builder.doubts_text"), append(b.Sections, section)
	}
	return s.board(b, "catalogue export | lint", nil)
}
