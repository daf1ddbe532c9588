package dossier

import (
	"slices"

	"motcua/directory"
	"motcua/node/dossier/action"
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

// byKeeper tells whether the keeper of an ended chain may write events of a kind.
func byKeeper(k action.Kind) bool {
	ofResult := k.Amends() || k == action.HandSigned || k.OfPost()
	return ofResult || k.OfFee() || amendsDetails(k) || k == action.AmendmentNoted || k == action.Progressed
}

// amendsDetails tells whether an event changes the persons, answers, scans or account of a dossier.
func amendsDetails(k action.Kind) bool {
	return k.OfPapers() || k == action.Linked || k == action.SlipRenewed
}

// ErrKeeper says that an office has amended an ended chain, and is not known as a successor of its last writer.
var ErrKeeper = chainError("its office is not known to have taken the chain over")

func verifyKeeper(before, e Event, find func(directory.OfficeCode) (directory.Office, bool)) error {
	if e.KeptFor == "" || e.Office == before.Office {
		return nil
	}
	last, _ := find(directory.OfficeCode(before.Office))
	heirs := Successors(last, dayOf(before.At), dayOf(e.At), find)
	if !slices.Contains(heirs, directory.OfficeCode(e.Office)) {
		return ErrKeeper
	}
	return nil
}
