package signing

import (
	"errors"
	"maps"
	"net/url"

	"motcua/node/base/formtoken"
	"motcua/node/base/i18n"
	"motcua/node/signing"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// KeyField is the field for a PIN. For a key that is elsewhere it only says what will happen.
func KeyField(l i18n.Lang, place signing.Place, pin ui.Field) ui.Field {
	if place == signing.AtNode {
		return pin
	}
	return ui.Field{Name: pin.Name, Kind: ui.InfoField, Label: l.T("round.how." + string(place)), Error: pin.Error}
}

// Await leads to the page of a round if err is a [signing.Awaited], and then reports that it has answered. That page
// sends the form again with these values. Back is the address of the form's page. Any other error is returned as it
// is, and so is one from beginning the round.
func Await(c *site.Request, err error, back string, form url.Values) (answered bool, _ error) {
	awaited, ok := errors.AsType[*signing.Awaited](err)
	if !ok {
		return false, err
	}
	resume := signing.Resume{
		Action: c.R.URL.RequestURI(), Back: back, Values: maps.Clone(form), Multipart: c.Parts.Values != nil,
	}
	resume.Values.Del(site.PINControl)
	resume.Values.Set("once", formtoken.Date(site.NewOnce(), c.Now()))
	id, err := awaited.Begin(c.R.Context(), resume)
	if err != nil {
		return false, err
	}
	c.NotDone()
	return true, c.Redirect(roundPath + id)
}
