package result

import (
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/casework/warnings"
	"motcua/node/dossier/warning"
	"motcua/node/result/approval"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// ticking says whether a line of a queue is ticked.
type ticking func(it approval.Item, choice string, warnings warning.List) bool

// asAsked ticks what the reader has agreed to, and for "all" every line without a warning.
func asAsked(query url.Values) ticking {
	return func(it approval.Item, _ string, warnings warning.List) bool {
		return !query.Has("none") && (it.Ticked || query.Has("all") && len(warnings) == 0)
	}
}

// asPosted keeps the ticks of a form, except where a warning has arrived.
func asPosted(form url.Values) ticking {
	shown := desk.Shown(form)
	return func(it approval.Item, choice string, warnings warning.List) bool {
		return slices.Contains(form["pick"], choice) && len(shown.Lacks(it.State.Chain, warnings)) == 0
	}
}

// addWarnings writes the warnings of a case into its line, and returns them.
func (h *signingPages) addWarnings(
	c *site.Request, a directory.Account, k *approval.Case, line *QueueLine,
) warning.List {
	list := warnings.OfHeld(c.R.Context(), h.queue.Drafts.Ledger, a, k.Held)
	line.Warnings = append(line.Warnings, ui.WarningsOf(c.Lang, list).Lines...)
	return list
}

// addReady adds a line that can be ticked.
func (p *SignQueue) addReady(line QueueLine, it approval.Item, shown warning.List, ticked ticking) {
	line.Ticked = ticked(it, line.Choice, shown)
	p.Ready = append(p.Ready, line)
	if len(shown) == 0 {
		return
	}
	p.Shown.IDs += " " + strings.Join(warnings.LineIDs(it.State.Chain, shown), " ")
	if !line.Ticked {
		p.LeftOut++
	}
}
