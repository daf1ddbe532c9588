package scan

import (
	"motcua/crypto/digest"
	"motcua/node/casework/attachment"
	"motcua/node/casework/query"
	"motcua/node/web/site"
)

// Slots are the places on the pages of scanning that later features fill.
type Slots struct {
	Tray   site.Slot[TraySlot] // of a dossier; a loose tray has none
	Viewer site.Slot[ViewerSlot]
}

// TraySlot is what a filler gets of the page of a tray.
type TraySlot struct {
	Dossier query.Dossier
	Tray    *attachment.Tray
	Pages   []attachment.Page // in the order of Page.Pages
	Page    *Scan
}

// ViewerSlot is what a filler gets of the viewer. The look at the file is recorded.
type ViewerSlot struct {
	Dossier query.Dossier
	File    digest.Digest
	Number  int // of the page, from 0
	Page    *Viewer
}
