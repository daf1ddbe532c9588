package exposure

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/breach"
	"motcua/node/casework/customer"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// reason says why a record could be seen, "" if it could not.
type reason func(lifecycle.Readers) string

// byGrants lets be seen what the tables show to staff or a key with some grants.
func (x *inquiry) byGrants(id directory.AccountID, grants []directory.Grant) func(lifecycle.Search) reason {
	today := directory.Account{ID: id, Kind: directory.Staff, Grants: slices.Clone(grants)}
	for i := range today.Grants {
		today.Grants[i].Valid = directory.Period{}
	}
	return func(s lifecycle.Search) reason {
		sight := lifecycle.SeesField
		switch {
		case len(grants) == 0, x.Query.Key != "" && !s.ByKey:
			sight = lifecycle.SeesNone
		case s.Sight != nil:
			sight = s.Sight(today)
		}
		return func(r lifecycle.Readers) string {
			if r.NoStaff || sight == lifecycle.SeesNone {
				return ""
			}
			field := x.fieldOf(r)
			return when(sight == lifecycle.SeesAll || field == "" || worksIn(grants, field), wordingOf(s.Kind).staff)
		}
	}
}

func (x *inquiry) fieldOf(r lifecycle.Readers) string {
	if r.Procedure == "" {
		return r.Field
	}
	p, known := x.o.Catalogue.Procedure(r.Procedure, r.Version)
	if !known {
		p, _ = x.o.Catalogue.Current(r.Procedure, x.o.Today())
	}
	return p.Field
}

// addTable adds the persons of a table. One that cannot be read does not hold up the report.
func (x *inquiry) addTable(ctx context.Context, table lifecycle.Table) {
	if x.table == nil {
		return
	}
	search := table.Persons.Search
	if search.Misses.EN != "" {
		x.CannotKnow(table.Title.EN + ": " + search.Misses.EN)
	}
	if search.All == nil {
		return
	}
	why := x.table(search)
	err := search.All(ctx, x.o.Store, lifecycle.Scan{
		LastDay:    x.lastDay,
		CannotKnow: x.CannotKnow,
		Add:        func(r lifecycle.Record) error { return x.addRecord(search.Kind, r, why(r.Readers)) },
	})
	if err != nil {
		x.CannotKnow(fmt.Sprintf("%s: Not all could be read, so persons may be missing: %v.", table.Title.EN, err))
	}
}

func (x *inquiry) addRecord(kind string, r lifecycle.Record, why string) error {
	if !x.byThen(r.At) {
		return nil
	}
	item, err := x.itemOf(kind, r, why)
	if err != nil {
		return err
	}
	if item.Why == "" {
		if slices.ContainsFunc(r.Persons, x.isOwner) {
			item.Why = "in the account's own data"
			x.AddAccount(x.owner, item)
		}
		return nil
	}
	if _, exists := x.dossiers[r.Readers.Dossier]; exists {
		x.listed = append(x.listed, r.Readers.Dossier)
	}
	if r.Readers.Log != (digest.Digest{}) {
		x.listed = append(x.listed, r.Readers.Log)
	}
	return x.addNamed(r.Persons, item)
}

func (x *inquiry) isOwner(p dossier.Applicant) bool {
	a := x.owner
	byNumber := a.Proved() && p.Identity == a.Identity && customer.SameName(p.Name, a.Name)
	return a.Login != "" && (byNumber || p.Account != "" && a.Is(p.Account))
}

// itemOf has no Why where a record could not be seen.
func (x *inquiry) itemOf(kind string, r lifecycle.Record, why string) (item breach.Item, err error) {
	item.Why = why
	if shownBy := x.dossiers[r.Readers.Dossier]; shownBy != nil {
		item = *shownBy
	}
	item.Kind = breach.Kind(kind)
	item.Code = r.Code
	if r.From != "" { // the office's own book may have the same number
		item.Code = strings.TrimSpace(r.Code + " of " + r.From)
	}
	if x.looked == nil {
		return item, nil
	}
	if l := r.Readers.Access; l != nil && x.looked(*l) && x.within(l.At) {
		item.AddLook(env.Millis(l.At), l.Purpose)
		item.Why = wordingOf(kind).staff
	}
	if r.Readers.Log != (digest.Digest{}) {
		err = x.o.Store.View(func(t *store.Tx) error { return x.addLooks(t, r.Readers.Log, &item) })
	}
	return item, err
}

func (x *inquiry) addNamed(all []dossier.Applicant, item breach.Item) error {
	named := false
	for _, p := range all {
		p, err := x.withAccount(p)
		if err != nil {
			return err
		}
		if p.Name != "" {
			x.Add(p.Identity, contactOf(p), item)
			named = true
		}
	}
	if !named && item.Code != "" {
		x.Unnamed = append(x.Unnamed, item)
	}
	return nil
}

// withAccount takes from a person's account the name or number that a record lacks.
func (x *inquiry) withAccount(p dossier.Applicant) (dossier.Applicant, error) {
	if p.Account == "" || p.Name != "" && p.Identity != "" {
		return p, nil
	}
	var a directory.Account
	err := x.o.Store.View(func(t *store.Tx) (err error) {
		a, _, err = t.Accounts().ByID(p.Account)
		return err
	})
	switch {
	case err != nil || a.Erased():
		return p, ledger.UnlessGone(err)
	case p.Name == "":
		return env.Details(a), nil
	}
	p.Identity = a.Identity
	return p, nil
}
