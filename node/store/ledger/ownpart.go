package ledger

import "motcua/node/dossier"

// OwnPart is work that this office was asked for, and that its copy of the root chain still waits for. Nobody tells
// an asked office how the dossier went on, so its own chain is the last that it knows.
type OwnPart struct {
	Asked  dossier.Child
	Branch dossier.Child // the root's request that it is, or lies below
	State  dossier.State // zero until it is taken in hand
}

// Serial tells whether all later steps of the dossier wait for the part.
func (p OwnPart) Serial() bool {
	return !p.Asked.Consults() && !p.Asked.Parallel && !p.Branch.Consults() && !p.Branch.Parallel
}

// OwnParts are in the order of their requests. The office that answers for the dossier has none.
func (l *Ledger) OwnParts(d Tree) (out []OwnPart) {
	if d.Root.Answers() == string(l.Code) {
		return nil
	}
	for _, c := range d.Requests() {
		branch, _ := ChildOf(d.Root, d.Branch(c.ID))
		part, _ := dossier.Replay(d.Kids[c.ID])
		if !branch.Noted && (l.isOrSucceeds(c.To) || part.Office == string(l.Code)) {
			out = append(out, OwnPart{c, branch, part})
		}
	}
	return out
}
