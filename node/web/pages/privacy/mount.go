// Package privacy is the pages of a person's rights over their data, at the portal and at the desk: what is held and
// why, the download of all of it, its correction, and the closing of the account.
//
// The download leaves out other people's data: a filer's number, contacts and proof of relationship, the other
// parties of a certification, the other party's number in a mandate, and the content of a dossier that the person
// handed in for somebody else at a counter. It also leaves out the text recognised in scans, and the code of an
// offer. Holds are not shown.
package privacy

import (
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/casework/query"
	"motcua/node/records/privacy"
	accountpages "motcua/node/web/pages/account"
	"motcua/node/web/site"
)

const (
	ownPath       = "/account/data"
	closePath     = "/account/close"
	deskPath      = "/desk/personal"
	inventoryPath = "/desk/inventory"
)

type pages struct {
	behalf   *accountpages.BehalfPages
	accounts *account.Accounts
	cards    *site.Repeats // those that clerks have seen, by clerk and visit
	history  func(*site.Request, directory.Account) ([]accountpages.HistoryLine, error)
	limiter  *session.Limiter
	service  *privacy.Service
	sheets   *query.Sheets
}

// Mount mounts the rights of who is signed in, and of who shows a card at the desk.
func Mount(h *site.Host, accounts *accountpages.Feature) {
	o := h.Office
	p := &pages{
		accounts: &o.Accounts, cards: site.NewRepeats(), history: accounts.History, limiter: h.Limiter,
		service: &o.Personal, sheets: &o.Sheets, behalf: accounts.Behalf,
	}
	h.Portal("GET "+ownPath, h.Auth.Self(site.StageNone, own(p.show)))
	h.Portal("POST "+ownPath, h.Auth.Self(site.StageNone, own(p.download)))
	h.Portal("GET POST "+closePath, h.Auth.Self(site.StageNone, accountpages.WithPassword(own(p.closeOwn))))
	h.Desk("GET POST "+deskPath, p.askCard)
	h.Desk("GET "+deskPath+"/{visit}", p.visiting(privacy.View, p.show))
	h.Desk("POST "+deskPath+"/{visit}", p.visiting(privacy.Download, p.download))
	h.Desk("GET "+deskPath+"/{visit}/close", p.visiting(privacy.View, p.askCloseAtDesk))
	h.Desk("POST "+deskPath+"/{visit}/close", p.closeAtDesk)
	h.Desk("GET "+inventoryPath, p.showInventory)
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 95, Label: "inventory.title", Path: inventoryPath, Icon: "person",
		About: "about.inventory", For: o.Rights.Leads,
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuCounter, Rank: 85, Label: "rights.desk", Path: deskPath, Icon: "person",
		About: "about.rights", For: o.Personal.Serves,
	})
}
