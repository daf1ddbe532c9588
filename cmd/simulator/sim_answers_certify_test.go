package simulator_test

import (
	"slices"

	"motcua/cmd/simulator/model"
	"motcua/directory"
)

// noteSigned records that a signer has confirmed some entries of an office's own books.
func (t *turn) noteSigned(code directory.OfficeCode, refs []string) {
	for _, e := range t.money.entries {
		if e.office == code && slices.Contains(refs, e.ref()) {
			e.signed = t.toldAt(code)
		}
	}
}

// entriesOf tells the model the entries of a dossier. It names what keeps the record from knowing them, or is "".
func (t *turn) entriesOf(d *toldDossier, v chainView) (entries []model.Entry, unknown string) {
	for _, e := range t.money.entries {
		if e.visit.toldDossier != d {
			continue
		}
		entries = append(entries, model.Entry{Signed: e.signed.at, Void: e.voided.at})

		keeper, readable := t.booksOf(e.office)
		switch {
		case slices.ContainsFunc([]told{e.told, e.signed, e.voided}, t.mayBeLost):
			unknown = "an entry, its signature or its strike may be lost"
		case keeper != v.at || !readable:
			unknown = "a reform has parted a dossier from its entries"
		case keeper != e.office && !t.mended && directory.DateOf(e.signed.at) == today():
			unknown = "a closed office's signature may be on its way to the keeper"
		}
	}
	return entries, unknown
}
