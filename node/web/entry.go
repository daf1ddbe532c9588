package web

import (
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/form"
	"motcua/node/internal/registry"
	"motcua/node/internal/resultkind"
	"motcua/node/page"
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

func (h *entryPages) entryFields(x *actCall) []page.Field {
	get := x.typed.Get
	before, again := ownEntry(x.shown)
	if again && len(x.typed) == 0 {
		get = func(name string) string {
			return map[string]string{"number": before.Number, "volume": before.Volume, "day": x.l.Day(before.Day)}[name]
		}
	}
	out := page.EntryFields(x.l, get)
	if k, err := h.drafts.Case(x.actor, x.shown.Chain); err != nil || k.Origin.Kind != resultkind.Register {
		return slices.DeleteFunc(out, func(f page.Field) bool { return f.Name == "file" }) // the result was given
	}
	if file := page.Named(out, "file"); again {
		file.Optional, file.Hint = true, x.l.T("entry.file_kept")
	}
	return out
}

func readEntry(x *actCall) (faults []page.Problem) {
	x.got.day, faults = typedDay(x.l, x.typed, "day")
	return faults
}

// recordEntry records the entry, and proposes the approval where nothing else is left to check. A crash between the
// two leaves an entry without a proposal, which the draft's page then offers.
func (h *entryPages) recordEntry(ctx context.Context, x *actCall, token string) error {
	in := dossier.Registered{
		Number: typed(x.typed, "number"), Volume: typed(x.typed, "volume"), Day: x.got.day, Note: x.got.note,
	}
	if err := h.registry.Record(ctx, x.actor, x.shown.Chain, in, x.got.file, token); err != nil {
		return err
	}
	if !h.proposesEntry(x) {
		return nil
	}
	err := h.drafts.ProposeEntry(ctx, x.actor, x.shown.Chain, token)
	if errors.As(err, new(form.Problems)) || errors.As(err, new(*dossier.Rule)) {
		return nil // the entry stands, and the dossier's page says what is left to do
	}
	return err
}

// proposesEntry tells whether the register's decision is at hand, or follows the check at hand.
func (h *entryPages) proposesEntry(x *actCall) bool {
	k, err := h.drafts.Case(x.actor, x.shown.Chain)
	return err == nil && k.Origin.Kind == resultkind.Register && k.Checks <= 1 && !k.State.Paused()
}

func (h *entryPages) showEntry(x *actCall, form page.Do) error {
	v, routes := x.shown, h.registry.Routes
	result := routes.ResultKinds(directory.DateOf(v.Accepted.Time())).Of(v.Procedure.Code)
	out := page.Registering{Do: form, System: x.in(result.System.Name), Order: x.l.T("entry.order_form")}
	if result.Order != nil {
		out.Order = x.l.T("entry.order_system")
	}
	var answered bool
	if out.Parts, answered = h.entryParts(x, result); !answered {
		out.Warnings = append(out.Warnings, x.l.T("entry.on_paper"))
	}
	if e, ok := ownEntry(v); ok {
		out.Recorded, out.Warnings = entryRows(x.l, e)[1:], append(out.Warnings, entryWarnings(x.l, v)...)
	}
	if h.proposesEntry(x) {
		out.Text += " " + x.l.T("entry.proposes")
		if why, _ := allowed(v, act.StepDone); why == nil && v.Next != nil {
			out.Text += " " + x.l.T("proposal.finishes", x.in(v.Next.Step.Name))
		}
		out.Links = append(out.Links, page.Link{URL: form.Back + "/draft", Label: x.l.T("origin.otherwise")})
	}
	if at := actURL(x.call, v, act.Rectified); at != "" {
		out.Links = append(out.Links, page.Link{URL: at, Label: x.l.T(act.Of(act.Rectified).Words().Label)})
	}
	out.Links = append(out.Links, page.Link{URL: x.base() + entriesPath, Label: x.l.T("entry.list")})
	return x.show(out)
}

// entryParts are the answers as they are now, and then who has filed. It is false where no question is answered.
func (h *entryPages) entryParts(x *actCall, result resultkind.Result) (out []page.Group, answered bool) {
	v := x.shown
	if f, err := h.registry.FormOf(v.Procedure); err == nil {
		for _, it := range registry.Items(f, v.Answers, result) {
			if title := x.in(it.Section); len(out) == 0 || title != out[len(out)-1].Title {
				out = append(out, page.Group{Title: title})
			}
			last := &out[len(out)-1]
			last.Rows = append(last.Rows, page.Row{Label: x.in(it.Label), Value: it.Value})
			answered = answered || it.Value != ""
		}
	}
	if !answered {
		out = nil
	}
	who := v.Applicant
	rows := applicantRows(x.l, who.Name, who.Identity, who.Phone, who.Email, who.Address)
	for i, r := range rows {
		if r.Value == x.l.Identity(who.Identity) {
			rows[i].Value = who.Identity
		}
	}
	rows = append(rows, page.Row{Label: x.l.T("col.code"), Value: v.Code})
	return append(out, page.Group{Title: x.l.T("counter.subject"), Rows: rows}), answered
}

func entryRows(l text.Lang, e view.Entry) []page.Row {
	return slices.Concat(
		filledRows(l, "entry.system", e.Register), filledRows(l, "entry.number", e.Number),
		filledRows(l, "entry.volume", e.Volume), filledRows(l, "entry.day", l.Day(e.Day)),
		filledRows(l, "entry.file", e.File.Name),
	)
}

// entryGroups show the entries of a dossier on its page.
func entryGroups(c *call, v view.Dossier) (out []page.Group) {
	for _, e := range v.Entries {
		out = append(out, page.Group{
			Title: c.l.T("entry.title"), Change: actURL(c, v, act.Registered), Rows: entryRows(c.l, e),
		})
	}
	return out
}

// entryWarnings say that the register may hold other data than the dossier does.
func entryWarnings(l text.Lang, v view.Dossier) []string {
	changed := false
	for _, e := range slices.Backward(v.History) {
		if e.Kind == act.Registered && changed {
			return []string{l.T("entry.changed")}
		}
		if e.Kind == act.Registered {
			break
		}
		changed = changed || e.Kind == act.Supplemented || e.Kind == act.Rectified
	}
	return nil
}

// entryResultFields take the place of the fields for signing, where a register issues the decision at hand. They are
// nil for any other.
func (h *entryPages) entryResultFields(x *actCall) []page.Field {
	k, err := h.drafts.Case(x.actor, x.shown.Chain)
	if err != nil || x.entry.Kind != act.Decided || k.Origin.Kind != resultkind.Register {
		return nil
	}
	file := page.ResultFileField(x.l)
	if file.Hint = x.l.T("origin.no_imitation", k.Plan.Register.Name); k.Origin.Entered() {
		file.Optional, file.Hint = true, x.l.T("entry.decides", k.Origin.Entry.Reference())
		file.Hint = strings.Join(append(entryWarnings(x.l, x.shown), file.Hint), " ")
	}
	return []page.Field{file}
}

// resultKindWords say where the result of a procedure comes from.
func resultKindWords(c *call, kinds resultkind.Book, p directory.Procedure) string {
	switch r := kinds.Of(p.Code); r.Kind {
	case resultkind.Own:
		return c.l.T("origin.own")
	case resultkind.Register:
		if i := slices.IndexFunc(p.Route, func(s directory.Step) bool { return s.ID == r.Step }); i >= 0 {
			return c.l.T("origin.bundle", c.in(p.Route[i].Name), c.in(r.System.Name))
		}
		return c.l.T("origin.register", c.in(r.System.Name))
	}
	return c.l.T("origin.unknown")
}
