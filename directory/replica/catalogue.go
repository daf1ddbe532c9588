package replica

import (
	"bytes"
	"cmp"
	"maps"
	"slices"
	"sync"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
)

// catalogue is the procedures and tables of an edition. It does not change.
type catalogue struct {
	procedures map[string][]directory.Procedure // by code, newest version first
	annexes    []directory.Annex
	retired    edition.Retired
	files      func() []digest.Digest // that its rows name
}

func newCatalogue(all []directory.Procedure) (*catalogue, error) {
	retired, rows, err := edition.CutRetired(all)
	if err != nil {
		return nil, err
	}

	c := &catalogue{procedures: map[string][]directory.Procedure{}, retired: retired}
	for _, row := range rows {
		if table, ok := edition.AnnexIn(row); ok {
			c.annexes = append(c.annexes, table)
			continue
		}
		c.procedures[row.Code] = append(c.procedures[row.Code], row)
	}
	for _, versions := range c.procedures {
		slices.SortFunc(versions, func(a, b directory.Procedure) int { return cmp.Compare(b.Version, a.Version) })
	}

	c.files = sync.OnceValue(func() (ids []digest.Digest) {
		c.each(func(row *directory.Procedure) { ids = append(ids, edition.FilesIn(row.Form)...) })
		return ids
	})
	return c, nil
}

// each calls f with every row that has not retired.
func (c *catalogue) each(f func(*directory.Procedure)) {
	for _, versions := range c.procedures {
		for i := range versions {
			f(&versions[i])
		}
	}
	for _, table := range c.annexes {
		f(new(edition.AnnexRow(table)))
	}
}

// Files are those that the edition's procedures and tables name, and the retired ones that are here; each once.
func (r *Replica) Files() []digest.Digest {
	ids := slices.Concat(r.now.Load().catalogue.files(), r.retired.namedFiles())
	slices.SortFunc(ids, func(a, b digest.Digest) int { return bytes.Compare(a[:], b[:]) })
	return slices.Compact(ids)
}

// Procedures returns the version of each procedure that is in force on a date, in the order of their codes.
func (r *Replica) Procedures(on directory.Date) []directory.Procedure {
	v := r.now.Load()
	codes := slices.Collect(maps.Keys(v.catalogue.procedures))
	if on < v.catalogue.retired.Day {
		for _, list := range v.catalogue.retired.Lists {
			codes = append(codes, list.Code)
		}
	}
	slices.Sort(codes)

	out := make([]directory.Procedure, 0, len(v.catalogue.procedures))
	for _, code := range slices.Compact(codes) {
		if p, ok := r.inForce(v, code, on); ok {
			out = append(out, p)
		}
	}
	return out
}

// Procedure returns one version of a procedure, in force or not. A retired one that is not here is fetched, which may
// take a moment. If that fails it is false, with code and number, and with today's name and field.
func (r *Replica) Procedure(code string, version uint32) (directory.Procedure, bool) {
	c := r.now.Load().catalogue
	versions := c.procedures[code]
	for i := range versions {
		if versions[i].Version == version {
			return versions[i], true
		}
	}

	found := r.findVersion(c, Use{code, version})
	if found.isNone() {
		return directory.Procedure{}, false
	}
	if p, ok := r.open(found); ok {
		return p, true
	}

	lacking := directory.Procedure{Code: code, Version: version}
	if len(versions) > 0 {
		lacking.Name, lacking.Field = versions[0].Name, versions[0].Field
	}
	return lacking, false
}

// Current returns the version of a procedure that is in force on a date.
func (r *Replica) Current(code string, on directory.Date) (directory.Procedure, bool) {
	return r.inForce(r.now.Load(), code, on)
}

// inForce returns the newest of the versions that are valid on a date, unless it is withdrawn.
func (r *Replica) inForce(v *view, code string, on directory.Date) (directory.Procedure, bool) {
	p, retired := v.catalogue.validOn(code, on), place{}
	if on < v.catalogue.retired.Day {
		p, retired = r.findValid(v.catalogue, code, on)
	}
	if _, withdrawn := v.withdrawal(p, on); withdrawn || p.Code == "" {
		return p, false
	}

	if retired.isNone() {
		return p, true
	}
	return r.open(retired)
}

// validOn returns the newest version that is valid on a date and has not retired, zero if there is none.
func (c *catalogue) validOn(code string, on directory.Date) directory.Procedure {
	versions := c.procedures[code]
	for i := range versions {
		if versions[i].Valid.Contains(on) {
			return versions[i]
		}
	}
	return directory.Procedure{}
}

func (v *view) withdrawal(p directory.Procedure, on directory.Date) (directory.Withdrawal, bool) {
	for _, w := range v.withdrawn[p.Code] {
		if w.Covers(p, on) {
			return w, true
		}
	}
	return directory.Withdrawal{}, false
}

// Last returns a procedure that was withdrawn by a date, as it stood, with its withdrawal: to be read, not begun. It
// is false for one that is in force, or that was never there.
func (r *Replica) Last(code string, on directory.Date) (directory.Procedure, directory.Withdrawal, bool) {
	v := r.now.Load()
	if len(v.withdrawn[code]) == 0 {
		return directory.Procedure{}, directory.Withdrawal{}, false
	}

	p, retired := r.findValid(v.catalogue, code, on)
	w, withdrawn := v.withdrawal(p, on)
	if !withdrawn || retired.isNone() {
		return p, w, withdrawn
	}

	p, ok := r.open(retired)
	return p, w, ok
}

// Withdrawal returns when and why a procedure is to end, also while that is still to come; false if it goes on.
func (r *Replica) Withdrawal(code string) (directory.Withdrawal, bool) {
	v := r.now.Load()
	if len(v.withdrawn[code]) == 0 {
		return directory.Withdrawal{}, false
	}

	list := v.catalogue.retired.Of(code)
	newest := directory.Procedure{Code: code, Version: list.UpTo}
	if versions := v.catalogue.procedures[code]; len(versions) > 0 {
		newest.Version = max(newest.Version, versions[0].Version)
	}
	last, _ := list.Rows(nil)
	for _, row := range last {
		newest.Version = max(newest.Version, row.Version)
	}
	return v.withdrawal(newest, "9999-12-31")
}

// Annex returns the annex of a name that holds on a date, false if none is published. Its body must not be changed.
// Until a retired one has been fetched, the one that holds today stands in for it.
func (r *Replica) Annex(name string, on directory.Date) (directory.Annex, bool) {
	c := r.now.Load().catalogue
	retired := r.findTable(c, name, on)
	if retired.isNone() {
		return directory.AnnexOn(c.annexes, name, on)
	}

	if row, here := r.open(retired); here {
		return edition.AnnexIn(row)
	}
	return directory.AnnexOn(c.annexes, name, c.retired.Day)
}
