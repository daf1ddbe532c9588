// Package ocr is the pages of text recognition: proposals beside the fields of a scan and of a dossier's form, the
// differences between papers and dossier, the text of a page, and papers among the results of a search.
package ocr

import (
	"motcua/node/casework/attachment"
	"motcua/node/casework/attachment/textlayer"
	"motcua/node/casework/query"
	"motcua/node/web/pages/correction"
	"motcua/node/web/pages/desk"
	"motcua/node/web/pages/scan"
	"motcua/node/web/site"
)

// pages fills the slots of the earlier features.
type pages struct {
	texts *textlayer.Service
	desk  *query.Desk
	kinds *attachment.Kinds
	trays *attachment.Trays
}

// Mount shows what text recognition has read.
func Mount(h *site.Host, atDesk *desk.Feature, scans *scan.Feature, corrections *correction.Feature) {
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
