package office

import "motcua/node/movein"

// wireMover makes the room for the dossiers of the system before.
func (o *Office) wireMover(c Config) {
	o.Mover = movein.Mover{
		Premises: o.Premises, Ledger: &o.Ledger, Offices: c.OpenOffices, InCharge: o.Drafts.InCharge, Tracks: c.Tracks,
		CodeFor: o.Auditor.CodeFor, Add: o.Acts.Add, Commit: o.Post.Commit, Expect: o.Links.Expect,
	}
}
