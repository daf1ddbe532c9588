package present

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier"
	"motcua/node/web/site"
)

// TranslateReasons puts the standard reasons of a dossier into the reader's language. The desk records such a reason
// as the first line of its text. Only a line that equals one is replaced, so an officer's own words stay.
func TranslateReasons(c *site.Request, v *query.Dossier) {
	hasReasons := v.Reason != "" || v.Ask.Note != "" || len(v.Moves) > 0
	if c.Lang == i18n.VI || !hasReasons {
		return
	}

	forms, _ := printtemplate.On(c.Lookup.Edition, c.Date()) // whole in any case; the press logs the error
	translate := func(given string) string {
		firstLine, _, _ := strings.Cut(given, "\n")
		if english := forms.English[firstLine]; english != "" {
			return english + given[len(firstLine):]
		}
		return given
	}

	v.Reason = translate(v.Reason)
	v.Ask.Note = translate(v.Ask.Note)
	v.Moves = slices.Clone(v.Moves)
	for i, move := range v.Moves {
		v.Moves[i].Reason = translate(move.Reason)
	}
}

// NotBrought is the reason that the counter proposes for a required document that was not handed in.
func NotBrought(l i18n.Lang, r directory.Requirement) string {
	return l.T("counter.not_brought", CopiesWords(l, r))
}

// wantReason translates the reason that the counter has proposed. Any other stays as the officer has typed it.
func wantReason(l i18n.Lang, p directory.Procedure, w dossier.Want) string {
	for _, r := range p.Requirements {
		if r.ID == w.Requirement && w.Reason == NotBrought(i18n.VI, r) {
			return NotBrought(l, r)
		}
	}
	return w.Reason
}
