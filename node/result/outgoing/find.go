package outgoing

import (
	"errors"
	"strings"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/numbering"
)

// Found is a document that has the number which was sought.
type Found struct {
	numbering.Entry[Document]
	Series numbering.Series
	From   directory.OfficeCode // the closed office, "" for this one
	Row    store.Row            // of its dossier, zero where that is not here
}

// searchedYears is how far a search looks back.
const searchedYears = 20

// Find returns the documents with a number and sign, such as "33/GXN-UBND", that a member of staff may see.
func (r *Register) Find(actor directory.Account, typed string) (all []Found, err error) {
	if !strings.Contains(typed, "/") {
		return nil, nil
	}
	clerk, thisYear := r.IsClerk(actor), r.Today().Time().Year()
	err = r.Store.View(func(t *store.Tx) error {
		registers, err := t.WithInherited()
		settings, errSettings := r.settings(t)
		if err = errors.Join(err, errSettings); err != nil {
			return err
		}
		place := PlaceOf(typed, "", settings.Office)
		for back := range searchedYears {
			series := numbering.Series{Year: thisYear - back, Kind: place.Kind}
			for _, register := range registers {
				e, entered, err := book.Find(register, series, place.Number, place.Label)
				if err != nil {
					return err
				}
				p, ofDossier := r.Catalogue.Procedure(e.Of.Procedure, e.Of.ProcVersion)
				if !entered || ofDossier && !clerk && !r.rights.Sees(actor, p) {
					continue
				}
				found := Found{Entry: e, Series: series, From: directory.OfficeCode(register.InheritedFrom())}
				if row, err := t.Rows().Get(e.Of.Chain); err == nil && r.rights.SeesRow(actor, row) {
					found.Row = row
				}
				all = append(all, found)
			}
		}
		return nil
	})
	return all, err
}
