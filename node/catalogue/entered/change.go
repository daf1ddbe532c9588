package entered

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/localterms"
	"motcua/node/store"
	"motcua/node/store/countersign"
)

// changes are by code. They stand beside the entries, because release 0.6 reads those and refuses unknown keys.
const changes store.Book[Change] = "local/changes"

// Change is the last time that an officer has saved or forgotten the entry of a code. Keys are append only.
type Change struct {
	Number  uint64        `cbor:"1,keyasint"` // it rises with each change in the office
	By      dossier.Actor `cbor:"2,keyasint"`
	Version uint32        `cbor:"3,keyasint"` // of the entry that was saved; 0 if it was forgotten
	Fee     Fee           `cbor:"4,keyasint"` // of that entry, so that entering it again hides no change of the fee
}

// Fee is that of an entry.
type Fee struct {
	Amount uint64 `cbor:"1,keyasint,omitempty"`
	ByRule bool   `cbor:"2,keyasint,omitempty"`
}

// FeeOf returns the fee of an entry.
func FeeOf(e *localterms.Entry) Fee { return Fee{e.Fee, e.FeeByRule} }

// In words the fee.
func (f Fee) In(l i18n.Lang) string {
	switch {
	case f.ByRule:
		return l.T("local.fee.by_rule")
	case f.Amount > 0:
		return l.Money(f.Amount)
	}
	return l.T("fee.free")
}

// Seen is what an officer's form was made from.
type Seen struct {
	Code   string // of the office's entry, "" for none
	Change uint64 // the highest [Change.Number] at that time
}

// ErrChanged says that somebody has saved or forgotten the entry since the officer saw it. Nothing was stored.
var ErrChanged = errors.New("the entered procedure was changed meanwhile")

// LastChange returns the last change of a code, zero for none, and the number for a [Seen]. Call it before reading the
// entry: a change in between is then taken as not seen.
func (m *Memory) LastChange(code string) (last Change, highest uint64, err error) {
	err = m.Store.View(func(t *store.Tx) (err error) {
		if last, _, err = changes.Get(t, code); err == nil {
			highest, err = highestChange(t)
		}
		return err
	})
	return last, highest, err
}

func highestChange(t *store.Tx) (highest uint64, _ error) {
	all, err := changes.List(t, "", math.MaxInt)
	for _, c := range all {
		highest = max(highest, c.Number)
	}
	return highest, err
}

// MayChange tells whether an officer may accept the dossiers of a procedure, and so change its entry.
func (m *Memory) MayChange(a directory.Account, code, field string) bool {
	rights := account.Rights{Env: m.Env}
	by := rights.ActOn(a, account.Accepting(directory.Procedure{Code: code, Field: field}))
	return !slices.ContainsFunc(dossier.Allowed(dossier.State{}, dossier.Plan{}, by), func(x dossier.Action) bool {
		return x.Kind == action.Accepted && x.Why != nil
	})
}

// Save stores an entry in the place of the one that the officer has seen, which may have another code. A changed fee
// becomes an open matter of money. Saving what the office already has changes nothing.
func (m *Memory) Save(ctx context.Context, by directory.Account, e localterms.Entry, seen Seen) error {
	err := m.Store.Update(ctx, func(t *store.Tx) error {
		replaced := cmp.Or(seen.Code, e.Code)
		old, has, err := latest.Get(t, replaced)
		if err != nil || has && old.Entry.Version() == e.Version() {
			return err
		}

		if err := m.replace(t, by, replaced, seen, &e); err != nil {
			return err
		}
		all, err := latest.List(t, "", maxRemembered)
		if err != nil {
			return err
		}
		if len(all) == maxRemembered {
			return ErrFull
		}
		return put(t, Remembered{e, m.Today()})
	})
	if err != nil {
		return fmt.Errorf("save entered procedure %s: %w", e.Code, err)
	}
	return nil
}

// Forget drops the entry that the officer has seen. If it has a fee, that becomes an open matter of money.
func (m *Memory) Forget(ctx context.Context, by directory.Account, seen Seen) error {
	err := m.Store.Update(ctx, func(t *store.Tx) error {
		if _, has, err := latest.Get(t, seen.Code); err != nil || !has {
			return err
		}
		return m.replace(t, by, seen.Code, seen, nil)
	})
	if err != nil {
		return fmt.Errorf("forget entered procedure %s: %w", seen.Code, err)
	}
	return nil
}

// replace drops the entry of a code, and records who does so. The caller stores the next entry, which is nil for none.
func (m *Memory) replace(t *store.Tx, by directory.Account, code string, seen Seen, next *localterms.Entry) error {
	old, has, errOld := latest.Get(t, code)
	last, hasChanged, errLast := changes.Get(t, code)
	highest, err := highestChange(t)
	if err := errors.Join(errOld, errLast, err); err != nil {
		return err
	}

	subject := cmp.Or(next, &old.Entry)
	switch {
	case !m.MayChange(by, subject.Code, subject.Field), has && !m.MayChange(by, code, old.Entry.Field):
		return directory.Errorf("change entry", directory.Denied, "only who may accept its dossiers may")
	case last.Number > seen.Change:
		return ErrChanged
	case has:
		last.Fee = FeeOf(&old.Entry)
	}

	change := Change{Number: highest + 1, By: dossier.Actor{Account: by.ID, Name: by.Name}, Fee: last.Fee}
	err = errors.Join(latest.Delete(t, code), changes.Put(t, code, change))
	if next == nil {
		if err != nil || last.Fee == (Fee{}) {
			return err
		}
		return m.report(t, change, subject, func(l i18n.Lang) string { return l.T("money.entry.gone", last.Fee.In(l)) })
	}

	change.Version, change.Fee = next.Version(), FeeOf(next)
	err = errors.Join(err, changes.Put(t, next.Code, change))
	if isFirst := !has && !hasChanged; err != nil || isFirst || change.Fee == last.Fee {
		return err
	}
	return m.report(t, change, subject, func(l i18n.Lang) string {
		return l.T("money.entry.changed", last.Fee.In(l), change.Fee.In(l))
	})
}

// report leaves a change of a fee for a second officer to countersign.
func (m *Memory) report(t *store.Tx, c Change, e *localterms.Entry, what func(i18n.Lang) string) error {
	at := m.Now().UnixMilli()
	return countersign.Countersignatures.Put(t, fmt.Sprint(countersign.EnteredFee, at, "/", c.Number),
		countersign.Countersignature{
			Code: e.Name.VI, What: i18n.BothFrom(what), Account: c.By.Account, By: c.By.Name, At: at,
		})
}
