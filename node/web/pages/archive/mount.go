// Package archive is the pages of transfers to the archive: the years of closed dossiers, their hand-overs, and the
// signed records. A command writes the packages.
package archive

import (
	"motcua/directory"
	"motcua/node/records/archive"
	"motcua/node/web/site"
)

const listPath = "/desk/archive"

// Mount mounts the pages of the archive.
func Mount(h *site.Host) {
	o := h.Office
	p := &pages{register: &archive.Register{Env: o.Env, Ledger: &o.Ledger}, long: h.Services.Archive}
	keeper := func(serve func(*site.Request) error) site.DeskHandler {
		return func(c *site.Request, a directory.Account) error {
			if !o.Disposal.MayKeep(a) {
				return directory.Errorf("archive", directory.Denied, "only who leads the office or keeps its records may")
			}
			return serve(c)
		}
	}
	h.Desk("GET "+listPath, keeper(p.years))
	h.Desk("GET "+listPath+"/{number}", keeper(p.one))
	h.Desk("GET "+listPath+"/{number}/record.pdf", keeper(p.sheet))
	h.Desk("GET "+listPath+"/{number}/record.json", keeper(p.signedFile))
	h.Menu.Add(site.Entry{
		Group: site.MenuBooks, Rank: 89, Label: "archive.title", About: "about.archive", Path: listPath, Icon: "disk",
		For: o.Disposal.MayKeep,
	})
}
