// Package reading is the pages of text recognition: proposals beside the fields of a scan and of a dossier's form, the
// differences between papers and dossier, the text of a page, and papers among the results of a search.
package reading

import (
	"motcua/node/internal/feature/correction"
	"motcua/node/internal/feature/desk"
	"motcua/node/internal/feature/scanning"
	"motcua/node/internal/reading/textlayer"
	"motcua/node/internal/site"
	"motcua/node/papers"
	"motcua/node/view"
)

// pages fills the slots of the earlier features.
type pages struct {
	texts *textlayer.Service
	desk  *view.Desk
	kinds *papers.Kinds
	trays *papers.Trays
}

// Mount shows what text recognition has read.
func Mount(h *site.Host, atDesk *desk.Feature, scans *scanning.Feature, corrections *correction.Feature) {
	o := h.Office
	p := &pages{texts: h.Services.Texts, desk: &o.Desk, kinds: o.Holdings.Kinds, trays: &o.Trays}
	h.Desk("GET /desk/dossiers/{chain}/scan/{page}/pieces/{fact}", p.trayPiece)
	h.Desk("GET /desk/view/{chain}/{blob}/pieces/{fact}", p.filePiece)

	scans.Slots.Tray.Add(p.proposeForScan)
	scans.Slots.Viewer.Add(p.addText)
	corrections.Form.Add(p.proposeForForm)
	atDesk.Slots.Dossier.Add(p.addDifferences)
	atDesk.Slots.Search.Add(p.search)
}
