package ledger

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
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
			if !c.Consults() && !c.TakenBack() && (c.Noted || early) {
				out = append(out, is)
			}
		}
	}
	return d.AsKnown(out)
}

// AsKnown adds to some results what other chains say: their recall, and the wish for the original.
func (d Tree) AsKnown(issues []dossier.Issue) []dossier.Issue {
	issues = slices.Clone(issues)
	for i, is := range issues {
		issues[i] = d.Root.AsWished(is)
	}
	return d.Recalled.Mark(issues)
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

// AllRecalled tells whether a dossier is approved, and none of the results that were given holds.
func (d Tree) AllRecalled() bool { return status.AllRecalled(&d.Root, &d.Plan, d.Issues()) }

// CheckReturn refuses the return of a dossier whose results are all recalled. The root chain alone cannot tell.
func CheckReturn(l *Ledger, chain digest.Digest) error {
	d, err := l.ReadTree("return", chain)
	if err == nil && d.AllRecalled() {
		return dossier.NothingToReturn()
	}
	return err
}
