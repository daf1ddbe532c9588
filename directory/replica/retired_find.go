package replica

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
)

// place says where a retired row is. The zero value means that what was sought has not retired.
type place struct {
	row digest.Digest // zero if only the earlier part of its list can tell, which is not here
	// earlier is the earlier part of its list, where the edition does not name the row itself.
	earlier digest.Digest
}

func (p place) isNone() bool { return p == place{} }

// open returns the row at a place, false if it is not here.
func (r *Replica) open(p place) (directory.Procedure, bool) {
	if p.row.IsZero() {
		return directory.Procedure{}, false
	}
	return r.retiredRow(p.row)
}

// retiredRow returns a retired row. One that is not here is fetched if that is possible at once, and else wished for.
func (r *Replica) retiredRow(id digest.Digest) (directory.Procedure, bool) {
	if row, ok := r.retired.open(id); ok {
		return row, true
	}

	if fetch := r.fetch.Load(); fetch != nil {
		(*fetch)(id)
	}
	row, ok := r.retired.open(id)
	if !ok && r.retired.want(id, "") {
		r.announce()
	}
	return row, ok
}

// placeIn returns the place of one of a list's rows.
func placeIn(list edition.RetiredList, row edition.RetiredRow) place {
	if last, _ := list.Rows(nil); slices.Contains(last, row) {
		return place{row: row.Digest}
	}
	return place{row: row.Digest, earlier: list.Earlier}
}

// versionsFrom returns the retired versions of a list, at least those from a number on. It is false if some of those
// cannot be told.
func (r *Replica) versionsFrom(list edition.RetiredList, version uint32) ([]edition.RetiredRow, bool) {
	if list.UpTo < version {
		last, _ := list.Rows(nil)
		return last, true
	}
	return list.Rows(r.retiredRow)
}

// findVersion finds a version that the edition does not hold.
func (r *Replica) findVersion(c *catalogue, use Use) place {
	if use.Version == 0 {
		return place{}
	}

	list := c.retired.Of(use.Code)
	rows, whole := r.versionsFrom(list, use.Version)
	if i := slices.IndexFunc(rows, func(row edition.RetiredRow) bool { return row.Version == use.Version }); i >= 0 {
		return placeIn(list, rows[i])
	}
	if !whole {
		return place{earlier: list.Earlier}
	}
	return place{}
}

// findValid returns the newest version that is valid on a date, zero if none is. Of a retired one it returns code,
// number and place alone.
func (r *Replica) findValid(c *catalogue, code string, on directory.Date) (p directory.Procedure, retired place) {
	p = c.validOn(code, on)
	list := c.retired.Of(code)
	consider := func(rows []edition.RetiredRow) {
		for _, row := range rows {
			if row.Version > p.Version && row.Valid.Contains(on) {
				p, retired = directory.Procedure{Code: code, Version: row.Version}, place{row: row.Digest}
			}
		}
	}

	last, _ := list.Rows(nil)
	consider(last)
	rows, whole := r.versionsFrom(list, p.Version+1)
	if !whole {
		return directory.Procedure{}, place{earlier: list.Earlier}
	}
	consider(rows)
	return p, retired
}

// findTable finds the table of a name that holds on a date, if that one has retired.
func (r *Replica) findTable(c *catalogue, name string, on directory.Date) place {
	if on >= c.retired.Day {
		return place{}
	}
	present, isPresent := directory.AnnexOn(c.annexes, name, on)
	if present.From != "" {
		return place{}
	}

	list := c.retired.Of(edition.AnnexRow(directory.Annex{Name: name}).Code)
	rows, whole := list.Rows(r.retiredRow)
	var best *edition.RetiredRow
	for i, row := range rows {
		holds := row.Valid.From <= on && (!isPresent || row.Valid.From != "")
		if holds && (best == nil || row.Valid.From >= best.Valid.From) { // one that was published again comes later
			best = &rows[i]
		}
	}

	switch {
	case best != nil:
		return placeIn(list, *best)
	case !whole:
		return place{earlier: list.Earlier}
	}
	return place{}
}

// Proofs returns what evidence of a dossier needs beside the edition in use: its versions, and the named tables
// of its day, as far as they have retired. The error says that one is not here.
func (r *Replica) Proofs(of []Use, on directory.Date, tables ...string) (rows [][]byte, err error) {
	c := r.now.Load().catalogue
	var places []place
	for _, use := range slices.Compact(slices.Clone(of)) {
		isUsed := func(p directory.Procedure) bool { return p.Version == use.Version }
		if !slices.ContainsFunc(c.procedures[use.Code], isUsed) {
			places = append(places, r.findVersion(c, use))
		}
	}
	for _, name := range tables {
		places = append(places, r.findTable(c, name, on))
	}

	for _, p := range slices.DeleteFunc(places, place.isNone) {
		r.open(p) // fetches it
		needed := [][]byte{r.retired.read(p.row)}
		if !p.earlier.IsZero() {
			needed = append(needed, r.retired.read(p.earlier))
		}
		if slices.ContainsFunc(needed, func(b []byte) bool { return b == nil }) {
			return nil, directory.Errorf("evidence", directory.NoLeader,
				"the dossier's version of its procedure is not on this node yet: connect the node, "+
					"or exchange a USB drive with another office")
		}
		rows = append(rows, needed...)
	}
	return rows, nil
}
