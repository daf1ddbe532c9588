package wizard

import (
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// selfQuestion asks whether somebody else applies. A draft is asked for whom it is when it is begun.
const selfQuestion = "self"

// Written returns the check that an editor has written, false if none decides anything for this version.
func (b Book) Written(p directory.Procedure) (Check, bool) {
	c, ok := find(b.Checks, func(c Check) bool { return c.Procedure == p.Code })
	return c, ok && len(c.deciding(p)) > 0
}

// CaseOf returns the written check of a procedure, and those of its questions that choose the documents of a draft.
func (b Book) CaseOf(p directory.Procedure) (Check, []Question) {
	c, _ := b.Written(p)
	c.Stops = nil
	return c, b.Ask(slices.DeleteFunc(c.deciding(p), func(id string) bool { return id == selfQuestion }))
}

// NeedsSomePaper tells that a dossier without documents says nothing, although no single one is required: the form is
// the general one, and each document is for some case.
func NeedsSomePaper(p directory.Procedure) bool {
	required := func(r directory.Requirement) bool { return !r.Optional }
	return len(p.Requirements) > 0 && !slices.ContainsFunc(p.Requirements, required) && !catalogue.HasOwnForm(p)
}
