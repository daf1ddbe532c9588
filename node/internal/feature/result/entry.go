package result

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/form"
	"motcua/node/internal/casework/registry"
	"motcua/node/internal/casework/resultkind"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/formpage"
	"motcua/node/internal/ui/present"
	"motcua/node/proposal"
	"motcua/node/text"
	"motcua/node/view"
)

// The page on which a dossier is entered in a ministry's register.

// entryPages are that page, and the list of what is not entered yet.
type entryPages struct {
	registry *registry.Registry
	drafts   *proposal.Drafts
	outages  latestOutages
}

// ownEntry is the entry that a dossier has, false for none.
func ownEntry(v view.Dossier) (view.Entry, bool) {
	if len(v.Entries) == 0 {
		return view.Entry{}, false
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
		return slices.DeleteFunc(out, func(f ui.Field) bool { return f.Name == "file" }) // the result was given
	}
	if file := ui.Named(out, "file"); again {
		file.Optional, file.Hint = true, x.Lang.T("entry.file_kept")
	}
	return out
}

func readEntry(x *desk.ActRequest) (faults []ui.Problem) {
	x.Input.Day, faults = site.TypedDay(x.Lang, x.Typed, "day")
	return faults
}

// recordEntry records the entry, and proposes the approval where nothing else is left to check. A crash between the
// two leaves an entry without a proposal, which the draft's page then offers.
func (h *entryPages) recordEntry(ctx context.Context, x *desk.ActRequest, token string) error {
	in := dossier.Registered{
		Number: site.Typed(x.Typed, "number"), Volume: site.Typed(x.Typed, "volume"), Day: x.Input.Day, Note: x.Input.Note,
	}
	if err := h.registry.Record(ctx, x.Actor, x.Dossier.Chain, in, x.Input.File, token); err != nil {
		return err
	}
	if !h.proposesEntry(x) {
		return nil
	}
	err := h.drafts.ProposeEntry(x.R.Context(), x.Actor, x.Dossier.Chain, token) // the entry has recorded the warnings
	if errors.As(err, new(form.Problems)) || errors.As(err, new(*dossier.Rule)) {
		return nil // the entry stands, and the dossier's page says what is left to do
	}
	return err
}

// proposesEntry tells whether the register's decision is at hand, or follows the check at hand.
func (h *entryPages) proposesEntry(x *desk.ActRequest) bool {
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
		out.Recorded = entryRows(x.Lang, e)[1:]
	}
	if h.proposesEntry(x) {
		out.Text += " " + x.Lang.T("entry.proposes")
		if why, _ := desk.Allowed(v, act.StepDone); why == nil && v.Next != nil {
			out.Text += " " + x.Lang.T("proposal.finishes", x.In(v.Next.Step.Name))
		}
		out.Links = append(out.Links, ui.Link{URL: form.Back + "/draft", Label: x.Lang.T("origin.otherwise")})
	}
	if at := desk.ActURL(x.Request, v, act.Rectified); at != "" {
		out.Links = append(out.Links, ui.Link{URL: at, Label: x.Lang.T(act.Of(act.Rectified).Words().Label)})
	}
	entered := x.Base() + "/desk/ministries/entered/" + v.Chain.String()
	out.Links = append(out.Links, ui.Link{URL: entered, Label: x.Lang.T("entered.title")})
	out.Links = append(out.Links, ui.Link{URL: x.Base() + EntriesPath, Label: x.Lang.T("entry.list")})
	return x.ShowBeside(out)
}

// entryParts are the answers as they are now, and then who has filed. It is false where the form is on paper.
func (h *entryPages) entryParts(x *desk.ActRequest, result resultkind.Result) (out []ui.Group, answered bool) {
	v := x.Dossier
	if f, err := h.registry.FormOf(v.Procedure); err == nil {
		answered = !formpage.OnlyIdentifies(f, f.Values(v.Answers))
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
	rows := present.ApplicantRows(x.Lang, who.Name, who.Identity, who.Phone, who.Email, who.Address)
	for i, r := range rows {
		if r.Value == x.Lang.Identity(who.Identity) {
			rows[i].Value = who.Identity
		}
	}
	rows = append(rows, ui.Row{Label: x.Lang.T("col.code"), Value: v.Code})
	return append(out, ui.Group{Title: x.Lang.T("counter.subject"), Rows: rows}), answered
}

func entryRows(l text.Lang, e view.Entry) []ui.Row {
	return slices.Concat(
		present.FilledRows(l, "entry.system", e.Register), present.FilledRows(l, "entry.number", e.Number),
		present.FilledRows(l, "entry.volume", e.Volume), present.FilledRows(l, "entry.day", l.Day(e.Day)),
		present.FilledRows(l, "entry.file", e.File.Name),
	)
}

// entryGroups show the entries of a dossier on its page.
func entryGroups(c *site.Request, v view.Dossier) (out []ui.Group) {
	for _, e := range v.Entries {
		out = append(out, ui.Group{
			Title: c.Lang.T("entry.title"), Change: desk.ActURL(c, v, act.Registered), Rows: entryRows(c.Lang, e),
		})
	}
	return out
}

// entryResultFields take the place of the fields for signing, where a register issues the decision at hand. They are
// nil for any other.
func (h *entryPages) entryResultFields(x *desk.ActRequest) []ui.Field {
	k, err := h.drafts.Case(x.Actor, x.Dossier.Chain)
	if err != nil || x.Entry.Kind != act.Decided || k.Origin.Kind != resultkind.Register {
		return nil
	}
	file := ResultFileField(x.Lang)
	if file.Hint = x.Lang.T("origin.no_imitation", k.Plan.Register.Name); k.Origin.Entered() {
		file.Optional, file.Hint = true, x.Lang.T("entry.decides", k.Origin.Entry.Reference())
	}
	return []ui.Field{file}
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
