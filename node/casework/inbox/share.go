package inbox

import (
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
)

// Share counts all of the province's own procedures, also the listed ones, but not those of vertical agencies. Only
// those that a portal takes count as wholly or partly online, or as not known.
func Share(
	cards summary.Book, full []directory.Procedure, listed []summary.Listed, takes func(code string) bool,
) summary.Share {
	own := slices.Clone(full)
	for i := range listed {
		if l := &listed[i]; l.Agency == "" {
			own = append(own, directory.Procedure{Code: l.Code, Name: l.Name})
		}
	}

	all := len(own)
	share := cards.Share(slices.DeleteFunc(own, func(p directory.Procedure) bool { return !takes(p.Code) }))
	share.Procedures = all
	return share
}
