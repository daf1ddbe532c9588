// Package certification is the pages of certification: the counter's screens, what waits for a signature, and
// the four books.
package certification

import (
	"motcua/directory"
	"motcua/node/casework/attachment"
	"motcua/node/casework/query"
	"motcua/node/payment"
	"motcua/node/result/certification"
	"motcua/node/web/pages/counter"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/oversight"
	paymentpages "motcua/node/web/pages/payment"
	"motcua/node/web/pages/plots"
	"motcua/node/web/pages/result"
	"motcua/node/web/pages/scan"
	"motcua/node/web/site"
)

// The paths below the language.
const (
	visitPath    = "/desk/certify"
	deedPath     = visitPath + "/deed"
	pilePath     = visitPath + "/pile"
	booksPath    = visitPath + "/books"
	entriesPath  = visitPath + "/entries"
	settingsPath = visitPath + "/settings"
	printPath    = visitPath + "/print"
	choosePath   = printPath + "/choose"
	postingPath  = visitPath + "/posting"
)

// pages serve all of the feature.
type pages struct {
	books     *certification.Books
	desk      *query.Desk
	till      *payment.Service
	receipts  *payment.Receipts
	downloads *site.Downloads
	land      *plots.Feature
	scans     *scan.Feature
	kinds     *attachment.Kinds
	pen       *result.Pen
	open      func(*site.Request, directory.Account) (*counter.Form, error)
}

// Mount mounts certification.
func Mount(
	h *site.Host, atDesk *desk.Feature, atCounter *counter.Feature, onLand *plots.Feature, leaders *oversight.Feature,
	scans *scan.Feature, fees *paymentpages.Feature, pen *result.Pen,
) {
	o := h.Office
	p := &pages{
		books: o.Certification, desk: &o.Desk, till: &o.Till, downloads: h.Downloads, land: onLand, open: atCounter.Open,
		receipts: &o.Receipts, scans: scans, kinds: &o.Whom.Kinds, pen: pen,
	}
	route := func(pattern string, serve site.DeskHandler) { h.Desk(pattern, p.witnessed(serve)) }
	route("GET POST "+visitPath, p.visit)
	route("GET POST "+deedPath, p.deed)
	pen.Certifications = p
	route("GET POST "+pilePath, pen.Serve)
	route("POST "+pilePath+"/take", p.takeOver)
	route("GET POST "+booksPath, p.inBooks((*pages).book))
	route("GET "+booksPath+"/{series}", p.inBooks((*pages).book))
	route("GET POST "+booksPath+"/{series}/last", p.goOn)
	route("GET POST "+booksPath+"/{series}/close", p.close)
	route("GET "+entriesPath+"/{entry}", p.inBooks((*pages).entry))
	route("GET POST "+entriesPath+"/{entry}/strike", p.inBooks((*pages).strike))
	route("GET POST "+entriesPath+"/{entry}/signer", p.reassign)
	route("GET POST "+entriesPath+"/{entry}/recall", p.inBooks((*pages).recall))
	route("GET "+entriesPath+"/{entry}/refusal", p.inBooks((*pages).printRefusal))
	route("GET POST "+entriesPath+"/{entry}/refuse", p.refuse)
	route("POST "+entriesPath+"/{entry}/checked", p.checkDoubled)
	route("GET POST "+entriesPath+"/{entry}/scan", p.scan)
	route("GET "+entriesPath+"/{entry}/scan/{page}", p.trayPicture)
	route("GET "+entriesPath+"/{entry}/page", p.scanPicture)
	route("GET "+entriesPath+"/{entry}/draft", p.draft)
	route("GET POST "+settlePath+"{chain}", p.settle)
	route("GET "+slipPath, p.slip)
	route("GET "+settingsPath, p.settings)
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 35, Label: "certify.settings", Path: settingsPath, Icon: "stamp",
		About: "about.certify_settings", For: p.books.MayRead,
	})
	route("GET POST "+settingsPath+"/signers/{account}", p.signer)
	route("GET POST "+settingsPath+"/translator", p.translator)

	route("GET POST "+settingsPath+"/layouts", p.usualLayouts)
	route("GET "+printPath, p.inBooks((*pages).printFormulas))
	route("GET POST "+choosePath, p.inBooks((*pages).chooseLayout))
	route("GET "+postingPath+"/{chain}", p.printPosting)
	route("GET "+booksPath+"/{series}/pdf", p.inBooks((*pages).printMonth))
	route("GET "+booksPath+"/{series}/cover", p.inBooks((*pages).printCover))
	route("GET "+booksPath+"/{series}/closing", p.inBooks((*pages).printClosing))

	h.Menu.Add(site.Entry{
		Group: site.MenuCounter, Rank: 20, Label: "certify.title", Path: visitPath, Icon: "stamp",
		About: "about.certify", For: p.certifiesAtCounter, Daily: site.Roles(directory.DeskOfficer),
	})
	h.Menu.Add(site.Entry{
		Group: site.MenuBooks, Rank: 30, Label: "certify.books", Path: booksPath, Icon: "book",
		About: "about.certify_books", For: p.books.MayRead, Daily: site.Roles(directory.DeskOfficer), TabOf: "/desk/cash",
	})
	h.Menu.Attend(15, p.counts)
	h.Menu.Attend(16, p.countUnscanned)
	atDesk.Slots.Search.Add(p.findEntries)
	fees.Closing.Add(p.onClosing)
	atDesk.Slots.Dossier.Add(p.onBill)
	p.mountReport(h, leaders)
	atDesk.Slots.Dossier.Add(p.onDossier)
	atDesk.Slots.Act.Add(p.onDecision)
}
