package desk

import (
	"context"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/warnings"
	"motcua/node/dossier/warning"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Warnings are those of a dossier that the actor may see, in words.
func Warnings(c *site.Request, l *ledger.Ledger, a directory.Account, chain digest.Digest) ui.Warnings {
	return ui.WarningsOf(c.Lang, warnings.Of(c.R.Context(), l, a, chain))
}

// ShowWarned is [ActRequest.ShowBeside] for an act that brings a document. Its warnings follow those of the dossier.
func (x *ActRequest) ShowWarned(p ui.Page, ofDocument warning.List) error {
	if len(ofDocument) == 0 {
		return x.ShowBeside(p)
	}
	beside, err := x.pages.dossiers.Page(x.Request, x.Actor, x.Dossier)
	if err != nil {
		return err
	}
	beside.Open = tabBeside(x.Entry)
	x.Around.Within = beside
	list := warnings.Of(x.R.Context(), x.pages.acts.Ledger, x.Actor, x.Dossier.Chain)
	x.Around.Warnings = ui.WarningsOf(x.Lang, append(list, ofDocument.Except(list.IDs())...))
	return x.Show(p)
}

// stepControl is the hidden control with the step for which a form was made.
const stepControl = "step-shown"

// Shown reads which warnings and which step the page of a form showed.
func Shown(form url.Values) warnings.Shown {
	return warnings.Shown{IDs: ui.WarningsShown(form), Told: true, Step: form.Get(stepControl)}
}

// Showing is the context for the action of a form. The action records the warnings, and refuses if one has arrived.
func Showing(c *site.Request, a directory.Account, form url.Values) context.Context {
	return warnings.Showing(c.R.Context(), a, Shown(form))
}

// WithWarned adds the records of a dossier's warnings to its history.
func WithWarned(c *site.Request, l *ledger.Ledger, chain digest.Digest, history []ui.Step) []ui.Step {
	all, err := warnings.Records(l.Store, chain)
	if err != nil { // the dossier is shown without them
		c.Log.Error("records of warnings not read", "chain", chain.Short(), "err", err)
	}
	for _, r := range all {
		var lines []string
		for _, line := range ui.WarningsOf(c.Lang, r.Shown).Lines {
			lines = append(lines, c.Lang.T("warning.record.shown", line))
		}
		for _, line := range ui.WarningsOf(c.Lang, r.NotShown).Lines {
			lines = append(lines, c.Lang.T("warning.record.not_shown", line))
		}
		step := ui.Step{
			Title: c.Lang.T("warning.action." + string(r.Action)), Where: c.Lookup.OfficeName(c, r.Office),
			At: time.UnixMilli(r.At), By: r.Name, Note: strings.Join(lines, "\n"),
		}
		at := slices.IndexFunc(history, func(s ui.Step) bool { return s.At.After(step.At) })
		if at < 0 {
			at = len(history)
		}
		history = slices.Insert(history, at, step)
	}
	return history
}

// leftOut says why a batch passes over a dossier, "" if it has no warning.
func (h *manyPages) leftOut(ctx context.Context, c *site.Request, a directory.Account, chain digest.Digest) string {
	list := warnings.Of(ctx, h.desk.Ledger, a, chain)
	if len(list) == 0 {
		return ""
	}
	return c.Lang.T("warning.batch.left_out", strings.Join(ui.WarningsOf(c.Lang, list).Lines, " "))
}
