package catalogue

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/node/casework/inbox"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/terms"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Obstacle is why this portal does not take a procedure, "" if it does.
type Obstacle string

// The obstacles.
const (
	ByAgency  Obstacle = "agency"     // a vertical agency receives it
	Elsewhere Obstacle = "elsewhere"  // the province sends it to a ministry's system
	NotOnline Obstacle = "not_online" // it is withdrawn, or listed in a province that takes none of those online
	NoOffice  Obstacle = "no_office"  // no office in charge can be reached
)

// Obstacle tells whether this portal takes a procedure or a listed entry, or why not.
func (h *ProcedurePages) Obstacle(c *site.Request, code string) Obstacle {
	if p, inForce := h.procedures.Current(code, c.Date()); inForce {
		return h.way(c, p).Obstacle
	}
	if l, ok := h.Catalogue.At(c.Date()).listed(code); ok {
		return h.wayOfListed(c, &l).Obstacle
	}
	return NotOnline
}

// Share counts the province's procedures by how much of them is done online at this portal.
func (h *ProcedurePages) Share(c *site.Request) summary.Share {
	ix := h.Catalogue.At(c.Date())
	return inbox.Share(ix.Cards, ix.Procedures, ix.Listed, func(code string) bool { return h.Obstacle(c, code) == "" })
}

// Way is how to file a procedure. A page recommends one: the other system while that works, else this portal, else
// the desk.
type Way struct {
	Obstacle  Obstacle
	Elsewhere ui.Link // the system that handles it, if that is not the province's
	Start     string  // where a draft is begun
	NoOffice  bool    // none can be begun, not even as a second way
}

func (h *ProcedurePages) way(c *site.Request, p directory.Procedure) Way {
	takes := func(o directory.Office) bool { return h.takes(c, p, o.Code) }
	_, named := c.Routes.Heirs().InCharge(p)
	isTaken := h.takes(c, p, cmp.Or(named, c.Here)) || slices.ContainsFunc(h.offices.Offices(c.Date()), takes)

	way := Way{
		Elsewhere: h.slots.Elsewhere(c, p.Code), Start: c.Base() + "/procedures/" + p.Code + "/start", NoOffice: !isTaken,
	}
	if way.Elsewhere.URL != "" {
		way.Obstacle = Elsewhere
	} else if way.NoOffice {
		way.Obstacle = NoOffice
	}
	return way
}

func (h *ProcedurePages) wayOfListed(c *site.Request, l *summary.Listed) Way {
	if l.Agency != "" {
		return Way{Obstacle: ByAgency}
	}

	way := h.way(c, localterms.Named(l).Procedure())
	withdrawn, _ := h.drafts.Catalogue.Current(l.Code, c.Date())
	if withdrawn.Code == l.Code || !inbox.TakesAll(h.drafts.Env) {
		way.NoOffice = true
		if way.Obstacle != Elsewhere {
			way.Obstacle = NotOnline
		}
	}
	return way
}

// Offered is the procedure of the address, as it is filed online today.
func (h *ProcedurePages) Offered(c *site.Request) (directory.Procedure, error) {
	p, ok := inbox.Offered(h.drafts.Env, c.R.PathValue("code"))
	if ok && p.Version == localterms.Unentered { // a procedure may have taken its place under another code
		_, ok = h.Catalogue.At(c.Date()).listed(p.Code)
	}
	if !ok {
		return p, site.ErrNotFound
	}
	return p, nil
}

// takes tells whether an office may be handed a procedure, and an online filing gets there.
func (h *ProcedurePages) takes(c *site.Request, p directory.Procedure, office directory.OfficeCode) bool {
	n, _ := h.offices.Node(office)
	isRevoked := n.Revoked != 0 && office != c.Here
	return !isRevoked && h.drafts.InCharge(p, office) && inbox.Reaches(h.drafts.Env, p, string(office))
}

// hasQuestions tells whether "Is this for me?" says more than the page of the procedure.
func (h *ProcedurePages) hasQuestions(c *site.Request, d terms.Definition) bool {
	_, written := h.Catalogue.At(c.Date()).Guides.Written(d.Procedure)
	return written || len(d.Questions)+len(feeQuestions(c, d.Tariffs, d.Procedure)) > 0
}

// mayBeAbolished tells that the conditions of a procedure say so, in Vietnamese.
func mayBeAbolished(p directory.Procedure) bool {
	return strings.Contains(p.Conditions.VI, "có thể đã bị bãi bỏ")
}
