package dossier

import (
	"slices"

	"motcua/directory"
)

// Successors lists the offices to which a dossier of an office may have passed by a day, also through others. Had is
// a day on which the dossier existed and had not left the office, "" for any: a closing that was undone before it
// does not count.
func Successors(
	f directory.Office, had, by directory.Date, find func(directory.OfficeCode) (directory.Office, bool),
) (all []directory.OfficeCode) {
	for todo := []directory.Office{f}; len(todo) > 0; todo = todo[1:] {
		heirs := todo[0].FormerSuccessors(had)
		if last := todo[0].Valid.To; last != "" && last < by {
			heirs = append(heirs, todo[0].Successors...)
		}
		for _, code := range heirs {
			if !slices.Contains(all, code) {
				next, _ := find(code)
				all = append(all, code)
				todo = append(todo, next)
			}
		}
	}
	return all
}
