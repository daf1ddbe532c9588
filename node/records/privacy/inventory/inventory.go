// Package inventory lists the personal data that an office holds, from the life cycles that its tables declare.
// It counts rows by their keys, and names no person.
package inventory

import (
	"cmp"
	"context"
	"slices"
	"time"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/retention"
)

// Inventory is that of one office, in one language. Its JSON members are promised to programs.
type Inventory struct {
	Office   directory.OfficeCode `json:"office"`
	Name     string               `json:"name"`
	At       time.Time            `json:"at"`
	Kinds    []Kind               `json:"kinds"`
	Schedule []Line               `json:"schedule"` // today's classes of retention
	// Undeclared counts the rows that have no life cycle, by their place. They may be personal data.
	Undeclared map[string]int `json:"undeclared"`
}

// Kind is the tables of one title that name somebody. The main one answers for term, merger and loss.
type Kind struct {
	Title  string   `json:"title"`
	Tables []string `json:"tables"`
	Rows   int      `json:"rows"` // with inherited ones, without indexes
	Data   []string `json:"data"`
	Kept   []string `json:"kept"`
	Merger []string `json:"merger"`
	Loss   []string `json:"loss"`
	Misses []string `json:"not_searched,omitempty"`

	isRebuilt bool // by the answer in Loss
}

// Take makes the inventory of an office.
func Take(ctx context.Context, here *env.Env, l i18n.Lang) (Inventory, error) {
	schedule := retention.On(here.Catalogue, here.Today())
	v := Inventory{
		Office: here.Code, Name: here.Ref(string(here.Code), here.Today()).Name.In(string(l)),
		At: here.Now().In(directory.Zone).Truncate(time.Second), Undeclared: map[string]int{},
	}
	for _, class := range schedule.Classes {
		v.Schedule = append(v.Schedule, Line{class.Name.In(string(l)), classWords(l, class)})
	}
	err := here.Store.View(func(t *store.Tx) error {
		for _, table := range mainFirst(here.LifeCycles.All()) {
			if table.Persons.Kind == lifecycle.PersonsNone {
				continue
			}
			rows, err := count(t, table.Place)
			if err = cmp.Or(err, ctx.Err()); err != nil {
				return err
			}
			kind := v.kind(table.Title.In(string(l)))
			kind.Rows += rows
			kind.describe(l, table, schedule)
		}
		undeclared, err := here.LifeCycles.Undeclared(t)
		for i := 0; err == nil && i < len(undeclared); i++ {
			v.Undeclared[undeclared[i].String()], err = count(t, undeclared[i])
		}
		return err
	})
	sorting.SortFunc(v.Kinds, func(a, b Kind) int {
		return cmp.Compare(normalize.Fold(a.Title), normalize.Fold(b.Title))
	})
	return v, err
}

// mainFirst puts the main table of each title first. It names the public, and holds somebody's work.
func mainFirst(tables []lifecycle.Table) []lifecycle.Table {
	persons := []lifecycle.PersonsKind{lifecycle.PersonsPublic, lifecycle.PersonsDossier, lifecycle.PersonsStaff}
	loss := []lifecycle.LossKind{
		lifecycle.LossDeposited, lifecycle.LossLost, lifecycle.LossRegained, lifecycle.LossRebuilt,
	}
	return sorting.SortedFunc(tables, func(a, b lifecycle.Table) int {
		return cmp.Or(
			slices.Index(persons, a.Persons.Kind)-slices.Index(persons, b.Persons.Kind),
			slices.Index(loss, a.Loss.Kind)-slices.Index(loss, b.Loss.Kind),
		)
	})
}

// kind finds or adds the kind of a title.
func (v *Inventory) kind(title string) *Kind {
	i := slices.IndexFunc(v.Kinds, func(k Kind) bool { return k.Title == title })
	if i < 0 {
		i = len(v.Kinds)
		v.Kinds = append(v.Kinds, Kind{Title: title})
	}
	return &v.Kinds[i]
}

func count(t *store.Tx, place store.Place) (total int, _ error) {
	books, err := t.WithInherited()
	for _, t := range books {
		n, err := place.Count(t)
		if err != nil {
			return 0, err
		}
		total += n
	}
	return total, err
}
