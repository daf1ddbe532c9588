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
// have closed since: env.Routes.AddresseeOfPart finds its successor.
func Office(root dossier.State) string {
	named := Named(root)
	if named == "" || named == root.Office || slices.Contains(root.Former, named) {
		return root.Answers()
	}
	return named
}

// Named returns the office for which a counter has received a dossier, "" for the counter's own. A corrected plot
// names another office, once the former has sent the dossier back.
func Named(root dossier.State) string {
	named := root.Submission.ForAnother()
	requests := slices.DeleteFunc(slices.Clone(root.Children), dossier.Child.Consults)
	if len(requests) == 0 || requests[0].To != named {
		return named
	}

	selected := root.Case.OfficeOf(requests[0].First)
	for _, c := range requests {
		switch {
		case selected == "" || root.Case.OfficeOf(c.First) != selected:
		case c.Unfinished:
			named = string(selected)
		default:
			named = c.To
		}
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
