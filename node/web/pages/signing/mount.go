// Package signing is the pages of signing with a key that is not at the node: on the official's PC, or by a
// confirmation on the phone. It also has the admin's page that binds certificates to accounts.
//
// A later feature that signs shows [KeyField] in the place of its PIN, and hands the error of its act to [Await].
package signing

import "motcua/node/web/site"

// The paths. Those of the program on a PC have no language.
const (
	roundPath   = "/desk/sign/"
	holdersPath = "/desk/signatures"
	titlePath   = "/desk/title"
	programPath = "/signing/"
)

// Mount mounts the pages, and the addresses for the program on a PC.
func Mount(h *site.Host) {
	o := h.Office
	rounds, holders := roundPages{&o.Signing}, holderPages{&o.Signing, &o.Staff}
	h.Desk("GET "+roundPath+"{round}", rounds.show)
	h.Desk("POST "+roundPath+"{round}/files", rounds.upload)
	h.Desk("POST "+roundPath+"{round}/cancel", rounds.cancel)
	h.ProgramRoutes().HandleFunc("GET "+programPath+"{token}/{name}", rounds.fetch)
	h.ProgramRoutes().HandleFunc("POST "+programPath+"{token}", rounds.receive)
	h.Desk("GET POST "+titlePath, holders.ownTitle)
	h.Desk("GET "+holdersPath, holders.list)
	h.Desk("GET POST "+holdersPath+"/{account}", site.Reauthenticated(holders.edit))
	h.Menu.Add(site.Entry{
		Group: site.MenuOffice, Rank: 32, Label: "holder.title", Path: holdersPath, Icon: "pen",
		About: "about.holder", For: o.Rights.IsAdmin,
	})
}
