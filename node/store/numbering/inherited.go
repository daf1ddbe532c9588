package numbering

import (
	"cmp"
	"slices"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// ErrNotInherited says that no such book of an office is kept here.
var ErrNotInherited error = directory.Errorf("inherited books", directory.NotFound,
	"this office keeps no such book of that office")

// Inherited lists the closed offices whose book of this name is kept here.
func (b Book[T]) Inherited(here *env.Env) (offices []directory.OfficeCode, err error) {
	err = here.Store.View(func(t *store.Tx) error {
		all, err := t.WithInherited()
		for _, books := range all {
			series, err := b.counts().List(books, "", 1)
			if err != nil {
				return err
			}
			if len(series) > 0 && books.InheritedFrom() != "" {
				offices = append(offices, directory.OfficeCode(books.InheritedFrom()))
			}
		}
		return err
	})
	return offices, err
}

// Choose checks the office whose book somebody asks for. It returns "" for this one, and fails with [ErrNotInherited].
func (b Book[T]) Choose(here *env.Env, office directory.OfficeCode) (directory.OfficeCode, error) {
	if office == "" || office == here.Code {
		return "", nil
	}
	all, err := b.Inherited(here)
	if err == nil && !slices.Contains(all, office) {
		err = ErrNotInherited
	}
	return office, err
}

// IsWhole tells whether all of the books of an office have arrived. Those of "" are this office's own.
func IsWhole(here *env.Env, office directory.OfficeCode) (whole bool, err error) {
	return lifecycle.View(here.Store, func(t *store.Tx) (bool, error) {
		return custody.IsWhole(here, t, cmp.Or(office, here.Code))
	})
}
