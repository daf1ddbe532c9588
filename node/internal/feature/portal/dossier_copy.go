package portal

import (
	"strings"

	"motcua/node/internal/site"
	"motcua/node/view"
)

// whileUnreachable says what waits for an office that does not answer. Another portal leads to the centre's.
func (h *myPages) whileUnreachable(c *site.Request, s DossierSlot) error {
	v, out := s.Dossier, s.Page
	if v.Source == view.FromHolder || s.Who.ID.IsGuest() {
		return nil
	}

	if v.Source != view.FromCentre {
		centre, joined := h.portal.Copies.OtherCentre()
		if n, _ := h.offices.Node(centre); joined && centre != v.Office.Code && n.Portal != "" {
			out.AtCentre = strings.TrimSuffix(n.Portal, "/") + DossierURL(c, v)
		}
		return nil
	}

	out.Waits = c.Lang.T("at_centre.waits")
	out.Evidence = ""
	for i := range out.Results {
		out.Results[i].Worth.Proof, out.Results[i].Reuse = "", ""
	}
	if v.LacksForm() {
		out.Groups, out.Onward.Again = nil, false
	}
	return nil
}
