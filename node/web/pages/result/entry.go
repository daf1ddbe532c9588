package result

import (
	"cmp"
	"context"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/casework/warnings"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/form"
	"motcua/node/dossier/resultkind"
	"motcua/node/dossier/warning"
	"motcua/node/office"
	"motcua/node/result/approval"
	"motcua/node/result/registry"
	"motcua/node/web/pages/desk"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// The page on which a dossier is entered in a ministry's register.

// entryPages are that page, and the list of what is not entered yet.
type entryPages struct {
	registry *registry.Registry
	drafts   *approval.Drafts
	outages  latestOutages
}

// ownEntry is the entry that a dossier has, false for none.
func ownEntry(v query.Dossier) (query.Entry, bool) {
	if len(v.Entries) == 0 {
		return query.Entry{}, false
	}
	return v.Entries[0], true
}

func (h *entryPages) entryFields(x *desk.ActRequest) []ui.Field {
	get := x.Typed.Get
	before, again := ownEntry(x.Dossier)
	if len(x.Typed) == 0 {
		day := x.Lang.Day(cmp.Or(before.Day, x.Date()))
		get = func(name string) string {
			return map[string]string{"number": before.Number, "volume": before.Volume, "day": day}[name]
		}
	}
	out := entryPageFields(x.Lang, get)
	if k, err := h.drafts.Case(x.Actor, x.Dossier.Chain); err != nil || k.Origin.Kind != resultkind.Register {
		return ui.Without(out, "file") // the result was given
	}
	if again {
		ui.Named(out, "file").Hint = x.Lang.T("entry.file_kept")
	}
	return out
}

func readEntry(x *desk.ActRequest) (faults []ui.Problem) {
	x.Input.Day, faults = site.TypedDay(x.Lang, x.Typed, "day")
	return faults
}

// recordEntry records what the register has issued, and so gives the result.
func (h *entryPages) recordEntry(ctx context.Context, x *desk.ActRequest, token string) error {
	chain, file := x.Dossier.Chain, x.Input.File
	in := dossier.Registered{
		Number: site.Typed(x.Typed, "number"), Volume: site.Typed(x.Typed, "volume"), Day: x.Input.Day, Note: x.Input.Note,
	}
	ctx, err := h.check(ctx, x, in)
	if err != nil {
		return err
	}

	return h.registry.Issue(ctx, x.Actor, chain, in, file, token)
}

// check refuses a doubtful entry, or a file that names nobody of the dossier, until the page has warned of it.
func (h *entryPages) check(ctx context.Context, x *desk.ActRequest, in dossier.Registered) (context.Context, error) {
	k, err := h.drafts.Case(x.Actor, x.Dossier.Chain)
	if err != nil { // without a decision ahead, the entry takes no file, and the dossier's page warns
		return ctx, nil
	}
	in.Register = k.Plan.Register.Name
	found, err := registry.Check(h.registry.Env, &k.Root, x.Dossier.Chain, in)
	if err != nil {
		return ctx, err
	}

	if x.Input.File != nil {
		file, err := x.Parts.Files[0].Peek(office.MaxResult)
		if err != nil {
			return ctx, err
		}
		other, err := h.drafts.NamesNobody(ctx, file, k.Root)
		if err != nil {
			return ctx, err
		}
		if other {
			found = append(found, warning.New(entryOfOther))
		}
	}
	if found == nil {
		return ctx, nil
	}
	entered(x).warnings = found
	return warnings.WithDocument(ctx, found)
}

// entryOfOther warns of such a file.
const entryOfOther warning.Kind = "entry_person"

// givesResult tells whether the register's decision is at hand, or follows the check at hand.
func (h *entryPages) givesResult(x *desk.ActRequest) bool {
	k, err := h.drafts.Case(x.Actor, x.Dossier.Chain)
	return err == nil && k.Origin.Kind == resultkind.Register && k.Checks <= 1 && !k.State.Paused()
}

func (h *entryPages) showEntry(x *desk.ActRequest, form desk.Do) error {
	v, routes := x.Dossier, h.registry.Routes
	result := routes.ResultKinds(directory.DateOf(v.Accepted.Time())).Of(v.Procedure.Code)
	out := registeringPage{Do: form, System: x.In(result.System.Name), Order: x.Lang.T("entry.order_form")}
	if result.Order != nil {
		out.Order = x.Lang.T("entry.order_system")
	}
	var answered bool
	if out.Parts, answered = h.entryParts(x, result); !answered {
		out.Warnings = append(out.Warnings, x.Lang.T("entry.on_paper"))
	}
	if e, ok := ownEntry(v); ok {
		out.Recorded = append(entryRows(x.Lang, e)[1:], ui.Rows(x.Lang, "entry.file", e.File.Name)...)
	}
	if h.givesResult(x) {
		out.Text += " " + x.Lang.T("entry.gives")
		out.Links = append(out.Links, ui.Link{URL: form.Back + "/draft", Label: x.Lang.T("origin.otherwise")})
	}
	if at := desk.ActURL(x.Request, v, action.Rectified); at != "" {
		out.Links = append(out.Links, ui.Link{URL: at, Label: x.Lang.T(action.Of(action.Rectified).Words().Label)})
	}
	elsewhere := x.Base() + "/desk/ministries/entered/" + v.Chain.String()
	out.Links = append(out.Links, ui.Link{URL: elsewhere, Label: x.Lang.T("entered.title")})
	out.Links = append(out.Links, x.Link(EntriesPath, "entry.list"))
	return x.ShowWarned(out, entered(x).warnings)
}

// entryParts are the answers as they are now, and then who has filed. It is false where the form is on paper.
func (h *entryPages) entryParts(x *desk.ActRequest, result resultkind.Result) (out []ui.Group, answered bool) {
	v := x.Dossier
	if f, err := h.registry.FormOf(v.Procedure); err == nil {
		answered = !form.OnlyIdentifies(f, f.Values(v.Answers))
		for _, it := range registry.Items(f, v.Answers, result) {
			if !answered && it.Value == "" {
				continue
			}
			if title := x.In(it.Section); len(out) == 0 || title != out[len(out)-1].Title {
				out = append(out, ui.Group{Title: title})
			}
			last := &out[len(out)-1]
			last.Rows = append(last.Rows, ui.Row{Label: x.In(it.Label), Value: it.Value})
		}
	}

	who := v.Applicant
	rows := present.PersonRows(x.Lang, who)
	for i, r := range rows {
		if r.Value == x.Lang.Identity(who.Identity) {
			rows[i].Value = who.Identity
		}
	}
	rows = append(rows, ui.Rows(x.Lang, "col.code", v.Code)...)
	return append(out, ui.Group{Title: x.Lang.T("counter.subject"), Rows: rows}), answered
}

func entryRows(l i18n.Lang, e query.Entry) []ui.Row {
	return present.FilledRows(l,
		"entry.system", e.Register, "entry.number", e.Number, "entry.volume", e.Volume, "entry.day", l.Day(e.Day),
	)
}

// entryGroups show the entries of a dossier on its page.
func entryGroups(c *site.Request, v query.Dossier) (out []ui.Group) {
	for _, e := range v.Entries {
		out = append(out, ui.Group{
			Title: c.Lang.T("entry.title"), Change: desk.ActURL(c, v, action.Registered), Rows: entryRows(c.Lang, e),
		})
	}
	return out
}

// ResultKindWords say where the result of a procedure comes from.
func ResultKindWords(c *site.Request, kinds resultkind.Book, p directory.Procedure) string {
	switch r := kinds.Of(p.Code); r.Kind {
	case resultkind.Own:
		return c.Lang.T("origin.own")
	case resultkind.Register:
		if i := slices.IndexFunc(p.Route, func(s directory.Step) bool { return s.ID == r.Step }); i >= 0 {
			return c.Lang.T("origin.bundle", c.In(p.Route[i].Name), c.In(r.System.Name))
		}
		return c.Lang.T("origin.register", c.In(r.System.Name))
	}
	return c.Lang.T("origin.unknown")
}
