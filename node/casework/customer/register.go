package customer

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Register finds persons and organisations in the office's dossiers.
type Register struct {
	*env.Env
	Ledger *ledger.Ledger
	Looks  *ledger.Looks
	Lists  interface {
		Line(store.Row) query.Line
	}
	Rights interface {
		SeesRow(directory.Account, store.Row) bool
	}
}

// Person is what the office knows under an identity number. The zero Person is unknown.
type Person struct {
	dossier.Applicant // without Account
	// Declared tells that no counter has checked the details: they were typed online, or came without their person.
	Declared bool
	// Offered are details that were only declared. Show them to be asked about, and never fill them in.
	Offered dossier.Applicant
	Open    []Open // the newest first
}

// Open is a dossier that has not ended.
type Open struct {
	query.Line
	ProcCode string
}

// The bounds of one search.
const (
	maxRows = 1000 // of one person
	maxOpen = 20
)

// Find returns what is known of a person from the dossiers that the officer may see. A look is recorded at each
// dossier of which something is returned.
func (rg *Register) Find(ctx context.Context, actor directory.Account, identity string) (p Person, err error) {
	if err := rg.RequireStaff("find person", actor); err != nil {
		return p, err
	}
	var looked []digest.Digest
	err = rg.Store.View(func(t *store.Tx) error {
		own, errOwn := ledger.RowsOf(t, identity, maxRows)
		filed, errFiled := ledger.RowsFiledBy(t, identity, maxRows)
		own, filed = rg.visible(actor, own), rg.visible(actor, filed)
		sources, errSource := p.readDetails(t, identity, slices.Concat(own, filed))
		open, errOpen := rg.openHere(t, own)
		looked = sources
		for _, r := range open {
			p.Open = append(p.Open, Open{rg.Lists.Line(r), r.Procedure})
			looked = append(looked, cmp.Or(r.Parent, r.Chain))
		}
		return errors.Join(errOwn, errFiled, errSource, errOpen)
	})
	for _, chain := range looked {
		err = cmp.Or(err, rg.Looks.Record(ctx, chain, actor, rg.Looks.AtDesk(ledger.LookCounter)))
	}
	if err != nil {
		return Person{}, err
	}
	return p, nil
}

// visible keeps the rows that an officer may see, the last received first.
func (rg *Register) visible(actor directory.Account, rows []store.Row) []store.Row {
	rows = slices.DeleteFunc(rows, func(r store.Row) bool { return !rg.Rights.SeesRow(actor, r) })
	sorting.SortStableFunc(rows, func(a, b store.Row) int {
		return cmp.Compare(cmp.Or(b.Accepted, b.Updated), cmp.Or(a.Accepted, a.Updated))
	})
	return rows
}

// openHere lists what has not ended at this office: its own dossiers, and its parts of those of others.
func (rg *Register) openHere(t *store.Tx, rows []store.Row) (out []store.Row, _ error) {
	for _, r := range rows {
		if !rg.Ledger.AnswersFor(r) {
			parts, err := query.SearchCode(t, r.Code, 1)
			if err != nil {
				return nil, err
			}
			if len(parts) == 0 || parts[0].Parent != r.Chain {
				continue
			}
			r = parts[0]
		}
		if !dossier.Status(r.Status).Ended() && len(out) < maxOpen {
			out = append(out, r)
		}
	}
	return out, nil
}

// SameName tells whether two names differ in no more than capitals, marks and blanks.
func SameName(a, b string) bool { return a == b || normalize.Name(a) == normalize.Name(b) }
