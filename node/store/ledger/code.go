package ledger

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/env"
)

// MaxShared bounds the rows looked at under one submission code.
const MaxShared = 64

// RowByCode is the row of a code that fits what is asked for, the first if several do. A submission code is whatever
// the node of its portal said: one that sends on the code of somebody else's submission does not hide it.
func (l *Ledger) RowByCode(op, code string, fits func(store.Row) bool) (store.Row, error) {
	normal, ok := dossier.NormalCode(code)
	if !ok {
		return store.Row{}, directory.Errorf(op, directory.Invalid, "this is no dossier code or submission code")
	}
	var rows []store.Row
	err := l.Store.View(func(t *store.Tx) (err error) {
		if rows, err = t.Rows().AllByCode(normal, MaxShared); errors.Is(err, store.ErrDestroyed) {
			return destroyedHere(t, normal)
		}
		return err
	})
	if err != nil {
		return store.Row{}, env.AsNotFound(op, err)
	}
	if i := slices.IndexFunc(rows, fits); i >= 0 {
		return rows[i], nil
	}
	return store.Row{}, env.AsNotFound(op, store.ErrNotFound)
}

// CodeOf is the code that people know a chain by, "" if none.
func CodeOf(t *store.Tx, chain digest.Digest) string {
	row, err := t.Rows().Get(chain)
	if err != nil {
		return ""
	}
	return LineCode(row)
}

// LineCode is the code that lists show for a row: that of its dossier, else that of its submission.
func LineCode(r store.Row) string {
	x, _ := extraOf(r)
	switch {
	case r.Code != "":
		return r.Code
	case x.SharesCode:
		return twinCode(r)
	case r.Kind == store.RowChild:
		return x.Asked
	}
	return r.Alias
}

// twinSign divides the code of a twin from the beginning of its chain.
const twinSign = "~"

func twinCode(r store.Row) string { return r.Alias + twinSign + r.Chain.String()[:16] }

// deskRow finds a row by its code at the desk.
func deskRow(t *store.Tx, code string) (store.Row, error) {
	alias, _, isTwin := strings.Cut(code, twinSign)
	if !isTwin {
		return t.Rows().ByCode(code)
	}
	rows, err := t.Rows().AllByCode(alias, MaxShared)
	if err != nil {
		return store.Row{}, err
	}
	for _, r := range rows {
		if twinCode(r) == code {
			return r, nil
		}
	}
	return store.Row{}, store.ErrNotFound
}

// NoteDoubled notes that two submissions were given one dossier code.
func NoteDoubled(t *store.Tx, code, one, other string, now time.Time) error {
	detail := fmt.Sprintf("given to the submissions %s and %s", min(one, other), max(one, other))
	return t.NoteDamage(damage.Damage{Kind: damage.Code, Key: code, Code: code, Since: now, Detail: detail})
}

// shareCode lets a verified chain keep its dossier code where another chain has it too. People hold receipts for both,
// so both go on.
func shareCode(t *store.Tx, chain []dossier.Signed, now time.Time) error {
	i := slices.IndexFunc(chain, func(e dossier.Signed) bool { return e.Event.Kind == action.Accepted })
	if i < 0 {
		return nil
	}
	b, err := dossier.BodyOf[dossier.Accepted](chain[i].Event)
	if err != nil {
		return err
	}
	if doubled, err := t.Rows().ShareCode(b.Code, chain[i].Event.Chain); err != nil || !doubled {
		return err
	}
	first, err := t.Rows().ByCode(b.Code)
	if err != nil {
		return err
	}
	s, err := dossier.ReadSubmission(b.Submission)
	if err != nil {
		return err
	}
	return NoteDoubled(t, b.Code, first.Alias, s.Code, now)
}
