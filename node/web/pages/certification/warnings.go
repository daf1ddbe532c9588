package certification

import (
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/warning"
	"motcua/node/result/certification"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// showWarnings lists what speaks against the typed entries. A form that has not shown one is shown again.
func (s *screen) showWarnings() {
	if s.Again { // its answer was lost, and it would be warned of itself
		return
	}
	shown := ui.WarningsShown(s.Values)
	var all warning.List
	for i, e := range s.entries {
		s.entries[i].Shown = shown
		all = append(all, s.pages.books.WarningsOf(s.Call.R.Context(), s.actor, e).Except(all.IDs())...)
	}
	s.listed = ui.WarningsOf(s.Lang, all)
	s.Hidden = append(s.Hidden, ui.Row{Label: ui.ShownField, Value: s.listed.IDs})
	s.unseen = s.Posts && len(all.Except(shown)) > 0
}

// review returns the entries that a post of the pile signs. One with a warning needs its own tick, on a page that
// has shown that warning.
func (p *pages) review(
	c *site.Request, a directory.Account, refs []certentry.Ref, in url.Values,
) (_ []certentry.Ref, faults []ui.Problem, err error) {
	ids := ui.WarningsShown(in)
	refs, err = p.books.Review(c.R.Context(), a, refs, func(r certentry.Ref, list warning.List) ([]string, bool) {
		shown := slices.DeleteFunc(list.IDs(), func(id string) bool { return !slices.Contains(ids, r.String()+":"+id) })
		if len(shown) < len(list) {
			why := c.Lang.T("ecopy.left", certentry.Digits(r.Number), c.Lang.T("warning.arrived"))
			faults = append(faults, ui.Problem{Text: why})
			return nil, false
		}
		return shown, len(list) == 0 || slices.Contains(in["entry"], r.String())
	})
	return refs, faults, err
}

// warningsOf words what speaks against signing some entries.
func (p *pages) warningsOf(c *site.Request, a directory.Account, entries ...certentry.Entry) []string {
	var all warning.List
	for _, e := range entries {
		if certification.Waits(e) {
			all = append(all, p.books.WarningsOf(c.R.Context(), a, e).Except(all.IDs())...)
		}
	}
	return ui.WarningsOf(c.Lang, all).Lines
}

// recordedWarnings say what was shown to the clerk and to the signer.
func recordedWarnings(l i18n.Lang, e certentry.Entry) (out []ui.Group) {
	add := func(title string, all []certentry.Warning) {
		g := ui.Group{Title: l.T(title)}
		for _, w := range all {
			label := "certify.not_shown"
			if w.Shown {
				label = "certify.shown"
			}
			words := ui.WarningsOf(l, warning.List{warning.New(warning.Kind(w.Kind), w.Facts...)})
			g.Rows = append(g.Rows, ui.Row{Label: l.T(label), Value: words.Lines[0]})
		}
		if len(all) > 0 {
			out = append(out, g)
		}
	}
	add("certify.clerk_warnings", e.Warnings.Clerk)
	if e.SignedAt != 0 {
		add("certify.signer_warnings", e.Warnings.Signer)
	}
	return out
}

// isOutdated tells whether an entry waits to be signed with a name or number that was corrected.
func isOutdated(e certentry.Entry) bool {
	same := func(a, b certentry.Person) bool { return a.Label() == b.Label() }
	return certification.Waits(e) && !slices.EqualFunc(e.Everybody(), e.Corrected().Everybody(), same)
}
