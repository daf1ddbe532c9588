package ledger

import (
	"slices"

	"motcua/node/dossier"
)

// Issues are the [Tree.Results], with what has become of them.
func (d Tree) Issues() []dossier.Issue {
	out := slices.Clone(d.Root.Issues)
	for _, c := range d.Requests() {
		kid, _ := dossier.Replay(d.Kids[c.ID]) // zero where it is not here
		for _, is := range kid.Issues {
			if branch, _ := ChildOf(d.Root, d.Branch(c.ID)); is.Amended.IsZero() &&
				slices.Contains(branch.Repeated, is.Step) {
				continue // a recalled result that its office corrected, not knowing that the step is done again
			}
			early := slices.Contains(c.Progress.Ready, is.Step) || d.Root.PartsReturned[is.Step] != 0
			if !c.Consults() && (c.Noted || early) {
				out = append(out, is)
			}
		}
	}
	return out
}

// ValidResults are the [Tree.Results] that were neither corrected nor recalled.
func (d Tree) ValidResults() (out []dossier.Attachment) {
	for _, is := range d.Issues() {
		if is.Amended.IsZero() {
			out = append(out, is.Files...)
		}
	}
	return out
}
