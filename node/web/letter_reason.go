package web

import (
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/formset"
	"motcua/node/letter"
	"motcua/node/page"
	"motcua/node/view"
)

// groundFields offer the standard reasons of the form that documents an act, if it has any.
func groundFields(c *call, k act.Kind, v view.Dossier, chosen string) []page.Field {
	day := c.date()
	if !v.Accepted.IsZero() {
		day = directory.DateOf(v.Accepted.Time())
	}
	forms, _ := formset.On(c.lookup.edition, day) // whole in any case; the press logs the error
	f := page.Field{
		Name: "standard", Label: c.l.T("letter.ground"), Hint: c.l.T("letter.ground_hint"), Kind: page.SelectField,
		Optional: true,
	}
	for _, r := range forms.Forms[letter.Kind(act.Of(k).Letter)].Reasons {
		f.Options = append(f.Options, page.Option{Value: r, Label: r, Chosen: r == chosen})
	}
	if len(f.Options) == 0 {
		return nil
	}
	return []page.Field{f}
}

// withGround is the standard reason that was chosen, followed by the officer's own words. The event keeps the words,
// so a later edition changes no reason that was given.
func withGround(typed url.Values, own string) string {
	return strings.TrimSpace(input.Line(typed.Get("standard")) + "\n" + own)
}

func actGroundFields(x *actCall) []page.Field {
	return groundFields(x.call, x.entry.Kind, x.shown, x.typed.Get("standard"))
}

// readGround serves forms with a note and forms with a reason: an act takes only one of the two.
func readGround(x *actCall) []page.Problem {
	x.got.note, x.got.reason = withGround(x.typed, x.got.note), withGround(x.typed, x.got.reason)
	return nil
}

func requesterFields(x *actCall) []page.Field {
	return []page.Field{{
		Name: "requester", Label: x.l.T("letter.requester"), Hint: x.l.T("letter.requester_hint"), Optional: true,
		Value: x.typed.Get("requester"), Max: 200, MaxBytes: dossier.MaxName,
	}}
}
