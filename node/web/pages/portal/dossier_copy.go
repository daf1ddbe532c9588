package portal

import (
	"net/url"
	"strings"

	"motcua/node/casework/query"
	"motcua/node/web/site"
)

// whileUnreachable says what waits for an office that does not answer. Another portal leads to the centre's.
func (h *myPages) whileUnreachable(c *site.Request, s DossierSlot) error {
	v, out := s.Dossier, s.Page
	if v.Source == query.FromHolder {
		return nil
	}

	if v.Source != query.FromCentre {
		path := DossierURL(c, v)
		if s.Who.ID.IsGuest() { // a visit holds at one portal
			path = openURL(c, v.Alias)
		}
		if at := centrePortal(c, h.portal); at != "" && h.portal.Copies.Centre() != v.Office.Code {
			out.AtCentre = at + path
		}
		return nil
	}

	out.Waits = c.Lang.T("at_centre.waits")
	out.Evidence = ""
	for i := range out.Results {
		out.Results[i].Worth.Proof, out.Results[i].Reuse = "", ""
		out.Results[i].Worth.Checks = false
	}
	if v.LacksForm() {
		out.Groups, out.Onward.Again = nil, false
	}
	return nil
}

// centrePortal is the address of the centre's portal, "" if there is none or this is the centre.
func centrePortal(c *site.Request, portal *query.Portal) string {
	centre, joined := portal.Copies.OtherCentre()
	if node, _ := c.Lookup.Offices.Node(centre); joined {
		return strings.TrimSuffix(node.Portal, "/")
	}
	return ""
}

// openURL is where a dossier is opened without an account.
func openURL(c *site.Request, code string) string {
	return c.Base() + "/track?code=" + url.QueryEscape(code)
}
