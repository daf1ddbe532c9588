package env

import (
	"motcua/directory"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/terms"
	"motcua/node/dossier/terms/branch"
	"motcua/node/dossier/wizard"
)

// Define gathers what the tables of a day say of a procedure. Cards and lists are today's.
func (r *Routes) Define(p directory.Procedure, on directory.Date) terms.Definition {
	if localterms.IsVersion(p.Version) { // cases and guides of its code are written for the catalogue's versions
		return terms.Tables{Cards: r.Cards(), Tariffs: r.Tariffs(on), Lists: r.SharedLists()}.Define(p)
	}

	tables := terms.Tables{
		Cases:   r.casesOf(p, on),
		Guides:  readTable(r, &r.guides, wizard.Annex, on, wizard.Builtin, wizard.Read),
		Cards:   r.Cards(),
		Tariffs: r.Tariffs(on),
		Lists:   r.SharedLists(),

		Branches: r.Branches(on),
	}
	return tables.Define(p)
}

// Branches tells which branch serves which communes on a day.
func (r *Routes) Branches(on directory.Date) branch.Map {
	book := readTable(r, &r.branches, directory.BranchesAnnex, on, branch.Builtin, branch.Read)
	return branch.Map{Book: book, On: on, Find: r.Directory.Office}
}

// casesOf returns the cases of a day. A version that has been replaced keeps those of its last day: later ones are
// written for other limits and fees.
func (r *Routes) casesOf(p directory.Procedure, on directory.Date) terms.Book {
	if current, _ := r.Catalogue.Current(p.Code, on); current.Version > p.Version && current.Valid.From != "" {
		on = current.Valid.From.AddDays(-1)
	}

	if _, published := r.Catalogue.Annex(terms.Annex, on); !published {
		return terms.Book{}
	}
	return readTable(r, &r.cases, terms.Annex, on, terms.Builtin, terms.Read)
}

// Terms returns what a version of a procedure demands in a situation. The procedure may be an adjusted one: the
// catalogue's counts.
func (r *Routes) Terms(p directory.Procedure, s terms.Situation) terms.Terms {
	if published, ok := r.Catalogue.Procedure(p.Code, p.Version); ok {
		p = published
	}

	d := r.Define(p, s.Day)
	if s.FeeDay != "" {
		d.Tariffs = r.Tariffs(s.FeeDay)
	}
	return terms.Of(d, s)
}

// readTable returns the published table of a day, or else the built-in one.
func readTable[T any](
	r *Routes, cache *annexCache, name string, on directory.Date, builtin func() []byte, read func([]byte) (T, error),
) T {
	annex, published := r.Catalogue.Annex(name, on)
	return parsed(cache, annex.Body, func() T {
		if published {
			table, err := read(annex.Body)
			if err == nil {
				return table
			}
			r.Log.Error("a published table cannot be read, so the built-in one is used: upgrade this node", "err", err)
		}

		table, _ := read(builtin()) // its package's tests read it
		return table
	})
}
