// Package incharge tells which office answers for a dossier, wherever it was handed in. It is pure.
//
// The root chain stays with the counter that received the dossier. The office in charge works on child chains: one
// for the first request, and one more after each supplement or reopening.
package incharge

import (
	"slices"

	"motcua/node/dossier"
)

// Office returns the office that answers for a dossier. Where a counter received it for another office, that one may
// have closed since: premises.Routes.AddresseeOfPart finds its successor.
func Office(root dossier.State) string {
	named := root.Submission.ForAnother()
	if named == "" || named == root.Office || slices.Contains(root.Former, named) {
		return root.Answers()
	}
	return named
}

// Holds tells whether a chain is the own work of the office in charge, or of an office that has taken its place.
// The chain is the root, or a child that has begun.
func Holds(root, chain dossier.State) bool {
	named := root.Submission.ForAnother()
	switch {
	case !chain.IsChild:
		return chain.Chain == root.Chain && Office(root) == root.Answers()
	case named == "" || chain.Root != root.Chain || chain.Question != "":
		return false
	case chain.Origin == named:
		return true
	}

	// A successor is asked for the rest of what the counter first sent on.
	first := slices.IndexFunc(root.Children, func(c dossier.Child) bool { return !c.Consults() })
	return first >= 0 && chain.Asker == root.Chain && chain.Last == root.Children[first].Last
}
