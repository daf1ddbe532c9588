package replica

import (
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
)

// maxWanted bounds what one office asks for at a time. Its next list has the rest.
const maxWanted = 1000

// NoteWanted notes the retired rows that an office without a connection asks for, in place of its last list.
func (r *Replica) NoteWanted(office directory.OfficeCode, ids []digest.Digest) {
	for _, f := range r.retired.list() {
		if f.isWish && f.office == office {
			r.retired.remove(f) // if it stays, a bundle carries the row once more
		}
	}

	for _, id := range ids[:min(len(ids), maxWanted)] {
		r.retired.want(id, office)
	}
	r.announce()
}

// WantedElsewhere returns the retired rows that other offices have asked for, and that are not here.
func (r *Replica) WantedElsewhere() (ids []digest.Digest) {
	for _, f := range r.retired.list() {
		if f.isWish && f.office != "" && !r.retired.has(f.id) {
			ids = append(ids, f.id)
		}
	}
	return ids
}

// Wanted returns the retired rows that are here, and that an office has asked for. The earlier part of a list is
// followed by what it names: that spares the office a second request.
func (r *Replica) Wanted(office directory.OfficeCode) (ids []digest.Digest) {
	retired := r.now.Load().catalogue.retired
	for _, f := range r.retired.list() {
		if !f.isWish || f.office != office {
			continue
		}
		ids = append(ids, f.id)

		asked, _ := r.retired.open(f.id)
		if list := retired.Of(asked.Code); list.Earlier == f.id {
			rows, _ := list.Rows(r.retired.open)
			for _, row := range rows {
				ids = append(ids, row.Digest)
			}
		}
	}
	return slices.DeleteFunc(ids, func(id digest.Digest) bool { return !r.retired.has(id) })
}

// LatelyRetired returns the versions of dossiers that came here as retired rows within half a year. An office that
// has missed editions may never have had them.
func (r *Replica) LatelyRetired(used []Use, now time.Time) (ids []digest.Digest) {
	retired := r.now.Load().catalogue.retired
	for _, use := range used {
		last, _ := retired.Of(use.Code).Rows(nil)
		for _, row := range last {
			if row.Version == use.Version && now.Sub(r.retired.fileOf(row.Digest).written()) <= unusedLife {
				ids = append(ids, row.Digest)
			}
		}
	}
	return ids
}
