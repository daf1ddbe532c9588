package desk

import (
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/casework/query"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// GroundFields offer the standard reasons of the form that documents an act, if it has any.
func GroundFields(c *site.Request, k action.Kind, v query.Dossier, chosen string) []ui.Field {
	day := c.Date()
	if !v.Accepted.IsZero() {
		day = directory.DateOf(v.Accepted.Time())
	}
	forms, _ := printtemplate.On(c.Lookup.Edition, day) // whole in any case; the press logs the error
	f := ui.Field{
		Name: "standard", Label: c.Lang.T("letter.ground"), Hint: c.Lang.T("letter.ground_hint"), Kind: ui.SelectField,
		Optional: true,
	}
	for _, r := range forms.Forms[letter.Kind(action.Of(k).Letter)].Reasons {
		ui.Offer(&f, r, r, chosen)
	}
	if len(f.Options) == 0 {
		return nil
	}
	return []ui.Field{f}
}

// WithGround is the standard reason that was chosen, followed by the officer's own words. The event keeps the words,
// so a later edition changes no reason that was given.
func WithGround(typed url.Values, own string) string {
	return strings.TrimSpace(input.Line(typed.Get("standard")) + "\n" + own)
}

func actGroundFields(x *ActRequest) []ui.Field {
	return GroundFields(x.Request, x.Entry.Kind, x.Dossier, x.Typed.Get("standard"))
}

// readGround serves forms with a note and forms with a reason: an act takes only one of the two.
func readGround(x *ActRequest) []ui.Problem {
	x.Input.Note, x.Input.Reason = WithGround(x.Typed, x.Input.Note), WithGround(x.Typed, x.Input.Reason)
	return nil
}

func requesterFields(x *ActRequest) []ui.Field {
	return []ui.Field{{
		Name: "requester", Label: x.Lang.T("letter.requester"), Hint: x.Lang.T("letter.requester_hint"), Optional: true,
		Value: x.Typed.Get("requester"), Max: 200, MaxBytes: dossier.MaxName,
	}}
}
