package result

import (
	"time"

	"motcua/node/result/outgoing"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// findOutgoing adds to the desk's search the documents that have an outgoing number.
func findOutgoing(register *outgoing.Register) func(*site.Request, desk.SearchSlot) error {
	return func(c *site.Request, s desk.SearchSlot) error {
		all, err := register.Find(s.Actor, s.Words)
		for _, f := range all {
			at := shownSeries{Series: f.Series, from: f.From}.numberURL(c, OutgoingPath, f.Number)
			where := c.Lang.T("outgoing.found", f.Of.Number, c.Lang.Date(time.UnixMilli(f.At)))
			if f.Row.Chain.IsZero() {
				s.Add(desk.PaperHit{Name: f.Of.Title, About: f.Of.Recipient, URL: at, Page: ui.Link{URL: at, Label: where}})
			} else {
				s.AddDossier(c, f.Row, where, at)
			}
		}
		return err
	}
}
