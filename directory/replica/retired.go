package replica

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/wire"
	"motcua/directory"
	"motcua/directory/edition"
)

// Use is a version of a procedure that a node's dossiers have.
type Use struct {
	Code    string
	Version uint32
}

// ErrNotNamed refuses bytes that are no retired row of the edition in use.
var ErrNotNamed = errors.New("the edition in use names no such retired version")

// retiredRow returns a retired row. One that is not here is noted as wanted, and fetched if that is possible at once.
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

// FetchWith names the function that is called for a retired row which a reader needs and the replica lacks. It returns
// soon, and after [Replica.AddRetired] if it has the row.
func (r *Replica) FetchWith(fetch func(digest.Digest)) { r.fetch.Store(&fetch) }

// AddRetired keeps a retired row, whoever brings it, and tells whether it was lacking. The error wraps ErrNotNamed
// unless the edition proves it.
func (r *Replica) AddRetired(b []byte) (added bool, err error) {
	if _, named := r.now.Load().catalogue.retired.Open(b); !named {
		return false, fmt.Errorf("add retired version: %w", ErrNotNamed)
	}
	if r.retired.read(digest.Of(b)) != nil {
		return false, nil
	}

	if err := r.retired.write(b); err != nil {
		return false, fmt.Errorf("add retired version: %w", err)
	}
	r.announce() // it may name files
	return true, nil
}

// keepRetiring keeps the rows of the catalogue in use that the next one has retired, so that no node needs a
// connection for what it had.
func (r *Replica) keepRetiring(now, next *catalogue) error {
	var rows [][]byte
	var errs []error
	now.each(func(row *directory.Procedure) {
		isRow := func(retired edition.RetiredRow) bool { return retired.Is(row) }
		stays := func(p directory.Procedure) bool { return p.Version == row.Version }
		if slices.ContainsFunc(next.procedures[row.Code], stays) || !slices.ContainsFunc(next.retired.Of(row.Code), isRow) {
			return
		}

		b, err := wire.Marshal(row)
		rows, errs = append(rows, b), append(errs, err)
	})

	if err := errors.Join(errs...); err != nil || len(rows) == 0 {
		return err
	}
	return r.retired.write(rows...)
}

// RetiredBytes returns a retired row for another machine, nil if it is not here.
func (r *Replica) RetiredBytes(id digest.Digest) []byte { return r.retired.read(id) }

// Proofs returns what evidence of a dossier needs beside the edition in use: its version, and the tables of some names
// on its day, as far as they have retired. The error says that one is not here.
func (r *Replica) Proofs(of []Use, on directory.Date, tables ...string) (rows [][]byte, err error) {
	c := r.now.Load().catalogue
	var ids []digest.Digest
	for _, use := range of {
		if id, retired := c.retiredVersion(use); retired && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	for _, name := range tables {
		if id, retired := c.retiredTable(name, on); retired {
			ids = append(ids, id)
		}
	}

	for _, id := range ids {
		r.retiredRow(id) // fetches it
		b := r.retired.read(id)
		if b == nil {
			return nil, directory.Errorf("evidence", directory.NoLeader,
				"the dossier's version of its procedure is not on this node yet: connect the node, "+
					"or exchange a USB drive with another office")
		}
		rows = append(rows, b)
	}
	return rows, nil
}

// needed returns the retired rows that a node keeps: all tables, and the versions of its dossiers. The versions before
// those count too, because they fix the columns of exports.
func (c *catalogue) needed(used []Use) map[digest.Digest]bool {
	newest := map[string]uint32{}
	for _, use := range used {
		newest[use.Code] = max(newest[use.Code], use.Version)
	}

	ids := map[digest.Digest]bool{}
	for _, list := range c.retired.Lists {
		_, isTable := edition.AnnexIn(directory.Procedure{Code: list.Code})
		if !isTable && newest[list.Code] == 0 {
			continue
		}
		for _, row := range c.retired.Of(list.Code) {
			if row.Version <= newest[list.Code] {
				ids[row.Digest] = true
			}
		}
	}
	return ids
}

// HasRetired tells whether any row has left the editions.
func (r *Replica) HasRetired() bool { return len(r.now.Load().catalogue.retired.Lists) > 0 }

// Lacking returns the retired rows that are not here, although dossiers use them or somebody has asked for them.
func (r *Replica) Lacking(used []Use) (ids []digest.Digest) {
	needed := r.now.Load().catalogue.needed(used)
	for _, f := range r.retired.list() {
		needed[f.id] = needed[f.id] || f.isWish
	}

	for id, isNeeded := range needed {
		if isNeeded && !r.retired.has(id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// Prune removes the retired rows that no dossier uses, half a year after they came. Wishes last a month.
func (r *Replica) Prune(used []Use, now time.Time) error {
	needed := r.now.Load().catalogue.needed(used)
	var errs []error
	for _, f := range r.retired.list() {
		age := now.Sub(f.written())
		if f.isWish && age > wishLife || !f.isWish && !needed[f.id] && age > unusedLife {
			errs = append(errs, r.retired.remove(f))
		}
	}
	return errors.Join(errs...)
}

// NoteWanted notes the retired rows that an office without a connection asks for, in place of its last list. This
// node then fetches them too.
func (r *Replica) NoteWanted(office directory.OfficeCode, ids []digest.Digest) {
	asked := map[digest.Digest]bool{}
	for _, id := range ids {
		asked[id] = true
	}

	for _, f := range r.retired.list() {
		if f.isWish && f.office == office && !asked[f.id] {
			r.retired.remove(f) // if it stays, a bundle carries the row once more
		}
	}

	retired := r.now.Load().catalogue.retired
	for _, list := range retired.Lists {
		for _, row := range retired.Of(list.Code) {
			if asked[row.Digest] {
				r.retired.want(row.Digest, office)
			}
		}
	}
	r.announce()
}

// Wanted returns the retired rows that are here, and that an office has asked for.
func (r *Replica) Wanted(office directory.OfficeCode) (ids []digest.Digest) {
	for _, f := range r.retired.list() {
		if f.isWish && f.office == office && r.retired.has(f.id) {
			ids = append(ids, f.id)
		}
	}
	return ids
}

// LatelyRetired returns the versions of dossiers that came here as retired rows within half a year. An office that
// has missed editions may never have had them.
func (r *Replica) LatelyRetired(used []Use, now time.Time) (ids []digest.Digest) {
	c := r.now.Load().catalogue
	for _, use := range used {
		id, retired := c.retiredVersion(use)
		if retired && now.Sub(r.retired.fileOf(id).written()) <= unusedLife {
			ids = append(ids, id)
		}
	}
	return ids
}
