package ui

import (
	"maps"
	"net/url"
	"slices"
)

// Proposals stand below a field: values that were read on a paper. None is in the field until somebody takes it.
type Proposals struct{ All []Proposal }

// Proposal is one such value, beside the piece of the picture that it came from.
type Proposal struct {
	Value         string
	Piece, Source string // the address of the piece, and its paper and page in words
	Take          string // what its button posts: see [Take]; "" if the field has the value
	Warning       string // how it differs from the dossier
}

// Filling stands above the fields of a form with proposals. Its buttons take several at once; their values are as
// [Proposal.Take].
type Filling struct {
	Note    string
	Buttons []Option
}

// Take puts into a posted form what the pressed button of a proposal says: a query of names and values. It returns one
// of those names, "" if no such button was pressed. The caller then shows the form again, and saves nothing.
func Take(typed url.Values) (field string) {
	taken, _ := url.ParseQuery(typed.Get("take"))
	if len(taken) == 0 {
		return ""
	}
	maps.Copy(typed, taken)
	return slices.Min(slices.Collect(maps.Keys(taken)))
}
