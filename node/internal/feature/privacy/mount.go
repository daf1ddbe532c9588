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
	"motcua/node/internal/feature/account"
	"motcua/node/internal/records/personal"
	"motcua/node/internal/site"
	"motcua/node/people"
	"motcua/node/session"
	"motcua/node/view"
)

const (
	ownPath       = "/account/data"
	closePath     = "/account/close"
	deskPath      = "/desk/personal"
	inventoryPath = "/desk/inventory"
)

type pages struct {
	behalf   *account.BehalfPages
	accounts *people.Accounts
	cards    *site.Repeats // those that clerks have seen, by clerk and visit
	history  func(*site.Request, directory.Account) ([]account.HistoryLine, error)
	limiter  *session.Limiter
	service  *personal.Service
	sheets   *view.Sheets
}

// Mount mounts the rights of who is signed in, and of who shows a card at the desk.
func Mount(h *site.Host, accounts *account.Feature) {
	o := h.Office
	p := &pages{
		accounts: &o.Accounts, cards: site.NewRepeats(), history: accounts.History, limiter: h.Limiter,
		service: &o.Personal, sheets: &o.Sheets, behalf: accounts.Behalf,
	}
	h.Portal("GET "+ownPath, h.Auth.Self(site.StageNone, own(p.show)))
	h.Portal("POST "+ownPath, h.Auth.Self(site.StageNone, own(p.download)))
	h.Portal("GET POST "+closePath, h.Auth.Self(site.StageNone, account.WithPassword(own(p.closeOwn))))
	h.Desk("GET POST "+deskPath, p.askCard)
	h.Desk("GET "+deskPath+"/{visit}", p.visiting(personal.View, p.show))
	h.Desk("POST "+deskPath+"/{visit}", p.visiting(personal.Download, p.download))
	h.Desk("GET "+deskPath+"/{visit}/close", p.visiting(personal.View, p.askCloseAtDesk))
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
