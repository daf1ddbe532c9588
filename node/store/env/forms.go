package env

import (
	"sync"

	"motcua/directory"
	"motcua/node/base/codelist"
	"motcua/node/dossier/form"
)

// FormOf is the form of a procedure as it is filled in today.
func (pr *Env) FormOf(p directory.Procedure) (*form.Form, error) {
	f, err := form.CompileWith(p.Form, pr.Routes.SharedLists())
	if err != nil {
		return nil, err
	}
	return f.On(pr.Today()), nil
}

// builtinLists hold while no annex is published.
var builtinLists = sync.OnceValue(func() *codelist.Set {
	set, _ := codelist.Read(codelist.Builtin()) // a test reads it
	return set
})

// SharedLists are the lists of communes and the like, as they hold today.
func (r *Routes) SharedLists() *codelist.Set {
	a, published := r.Catalogue.Annex(codelist.Annex, r.Today())
	if !published {
		return builtinLists()
	}
	return parsed(&r.lists, a.Body, func() *codelist.Set {
		set, err := codelist.Read(a.Body)
		if err != nil {
			r.Log.Error("a part of the published annex lists cannot be read, and does not hold", "err", err)
		}
		return set
	})
}
