package scanning

import (
	"motcua/crypto/digest"
	"motcua/node/internal/site"
	"motcua/node/papers"
	"motcua/node/view"
)

// Slots are the places on the pages of scanning that later features fill.
type Slots struct {
	Tray   site.Slot[TraySlot] // of a dossier; a loose tray has none
	Viewer site.Slot[ViewerSlot]
}

// TraySlot is what a filler gets of the page of a tray.
type TraySlot struct {
	Dossier view.Dossier
	Tray    *papers.Tray
	Pages   []papers.Page // in the order of Page.Pages
	Page    *Scan
}

// ViewerSlot is what a filler gets of the viewer. The look at the file is recorded.
type ViewerSlot struct {
	Dossier view.Dossier
	File    digest.Digest
	Number  int // of the page, from 0
	Page    *Viewer
}
