package replica

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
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

// FetchWith names the function that is called for a retired row which a reader needs and the replica lacks. It returns
// soon, and after [Replica.AddRetired] if it has the row.
func (r *Replica) FetchWith(fetch func(digest.Digest)) { r.fetch.Store(&fetch) }

// AddRetired keeps a retired row, whoever brings it, and tells whether it was lacking. The error wraps ErrNotNamed
// unless the edition proves it.
func (r *Replica) AddRetired(b []byte) (added bool, err error) {
	if _, named := r.now.Load().catalogue.retired.Open(b, r.retiredRow); !named {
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

// keepRetiring keeps what the catalogue in use has and the next one only names, so that no node needs a connection for
// what it had.
func (r *Replica) keepRetiring(now, next *catalogue) error {
	if len(next.retired.Lists) == 0 {
		return nil
	}

	var rows [][]byte
	var errs []error
	now.each(func(row *directory.Procedure) {
		if !next.has(row) {
			b, err := cbor.Marshal(row)
			rows, errs = append(rows, b), append(errs, err)
		}
	})
	for _, list := range next.retired.Lists {
		if b := r.makeEarlier(now.retired.Of(list.Code), list.Earlier); b != nil {
			rows = append(rows, b)
		}
	}

	if err := errors.Join(errs...); err != nil || len(rows) == 0 {
		return err
	}
	return r.retired.write(rows...)
}

// has tells whether the catalogue holds a version of this number, or a table of this day.
func (c *catalogue) has(row *directory.Procedure) bool {
	if table, isTable := edition.AnnexIn(*row); isTable {
		isSame := func(a directory.Annex) bool { return a.Name == table.Name && a.From == table.From }
		return slices.ContainsFunc(c.annexes, isSame)
	}

	isSame := func(p directory.Procedure) bool { return p.Version == row.Version }
	return slices.ContainsFunc(c.procedures[row.Code], isSame)
}

// makeEarlier makes the next earlier part of a list from the list as it is. It returns nil if that part stays,
// or if this node has not had all of it.
func (r *Replica) makeEarlier(list edition.RetiredList, next digest.Digest) []byte {
	if next == list.Earlier {
		return nil
	}

	rows, _ := list.Rows(r.retired.open)
	for n := len(rows); n > 0; n-- {
		if b, err := edition.EarlierRow(list.Code, rows[:n]); err == nil && digest.Of(b) == next {
			return b
		}
	}
	return nil
}

// RetiredBytes returns a retired row for another machine, nil if it is not here.
func (r *Replica) RetiredBytes(id digest.Digest) []byte { return r.retired.read(id) }

// HasRetired tells whether any row has left the editions.
func (r *Replica) HasRetired() bool { return len(r.now.Load().catalogue.retired.Lists) > 0 }

// needed returns the retired rows that a node keeps: all tables, and the versions of its dossiers. The versions before
// those count too, because they fix the columns of exports. It is false while the earlier part of a list is lacking.
func (r *Replica) needed(used []Use) (ids map[digest.Digest]bool, all bool) {
	newest := map[string]uint32{}
	for _, use := range used {
		newest[use.Code] = max(newest[use.Code], use.Version)
	}

	ids, all = map[digest.Digest]bool{}, true
	for _, list := range r.now.Load().catalogue.retired.Lists {
		_, isTable := edition.AnnexIn(directory.Procedure{Code: list.Code})
		if !isTable && newest[list.Code] == 0 {
			continue
		}

		rows, whole := list.Rows(r.retired.open)
		all = all && whole
		if !list.Earlier.IsZero() {
			ids[list.Earlier] = true
		}
		for _, row := range rows {
			if row.Version <= newest[list.Code] {
				ids[row.Digest] = true
			}
		}
	}
	return ids, all
}

// EveryUse stands for the dossiers of a node that cannot read them yet: they may have any version.
func (r *Replica) EveryUse() (all []Use) {
	for _, list := range r.now.Load().catalogue.retired.Lists {
		all = append(all, Use{Code: list.Code, Version: math.MaxUint32})
	}
	return all
}

// Lacking returns the retired rows that are not here, although dossiers use them or a reader has asked for them.
func (r *Replica) Lacking(used []Use) (ids []digest.Digest) {
	needed, _ := r.needed(used)
	for _, f := range r.retired.list() {
		if f.isWish && f.office == "" {
			needed[f.id] = true
		}
	}

	for id := range needed {
		if !r.retired.has(id) {
			ids = append(ids, id)
		}
	}
	return ids
}

// Prune removes the retired rows that no dossier uses, half a year after they came. Wishes last a month.
func (r *Replica) Prune(used []Use, now time.Time) error {
	needed, isKnown := r.needed(used)
	var errs []error
	for _, f := range r.retired.list() {
		age := now.Sub(f.written())
		isUnused := !f.isWish && isKnown && !needed[f.id]
		if f.isWish && age > wishLife || isUnused && age > unusedLife {
			errs = append(errs, r.retired.remove(f))
		}
	}
	return errors.Join(errs...)
}
