package printing

import (
	"context"
	"strconv"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier/letter"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Found is a letter with the row of its dossier.
type Found struct {
	Letter letter.Letter
	Row    store.Row
}

// FindMoneyLetters returns the confirmations of a payment or refund that have a number such as "01/XNH-TTPVHCC", and
// that a member of staff may see. Numbers have no index, so it reads the payments of this year and the last.
func (p *Printer) FindMoneyLetters(ctx context.Context, actor directory.Account, typed string) (all []Found, _ error) {
	kind, n := p.moneyNumber(typed)
	if n == 0 {
		return nil, nil
	}
	from := time.Date(p.Today().Time().Year()-1, 1, 1, 0, 0, 0, 0, directory.Zone)
	rows := map[digest.Digest]store.Row{} // by the events that have the number, in any series
	var events []digest.Digest
	err := p.Store.View(func(t *store.Tx) error {
		chains, err := t.Rows().MoneyOf(string(p.Code), from.UnixMilli(), from.AddDate(2, 0, 0).UnixMilli())
		for _, chain := range chains {
			if err := ctx.Err(); err != nil {
				return err
			}
			ids, err := numberedEvents(t, chain, n)
			if err != nil {
				return err
			}
			for _, id := range ids {
				if row, err := t.Rows().Get(chain); err == nil && p.Rights.SeesRow(actor, row) {
					rows[id] = row
					events = append(events, id)
				}
			}
		}
		return err
	})
	for _, id := range events {
		tree, err := p.Ledger.ReadTree(op, rows[id].Chain)
		if err != nil {
			continue // a dossier that is destroyed or damaged prints no letter
		}
		for _, l := range letter.All(tree.Chain, nil) {
			if l.Event == id && l.Kind == kind {
				all = append(all, Found{l, rows[id]})
			}
		}
	}
	return all, err
}

// moneyNumber reads the whole number of such a letter. It returns 0 for any other text.
func (p *Printer) moneyNumber(typed string) (letter.Kind, uint32) {
	digits, _, hasSign := strings.Cut(strings.TrimSpace(typed), "/")
	n, err := strconv.ParseUint(digits, 10, 32)
	if err != nil || !hasSign {
		return "", 0
	}
	forms := p.Forms(p.Today())
	for _, kind := range []letter.Kind{letter.Paid, letter.Refunded} {
		printed := forms.Fill(kind, letter.Head{}, p.Now(), printtemplate.Values{"n": digits}, nil).Number
		if normalize.Fold(printed) == normalize.Fold(i18n.VI.T("sheet.number", typed)) {
			return kind, uint32(n)
		}
	}
	return "", 0
}

// numberedEvents are the events of a chain whose letters have a number.
func numberedEvents(t *store.Tx, chain digest.Digest, number uint32) (out []digest.Digest, _ error) {
	ids, err := t.EventIDs(chain)
	for _, id := range ids {
		n, err := t.Prints().NumberOf(id)
		if ledger.UnlessDamaged(err) != nil {
			return nil, err
		}
		if n == number {
			out = append(out, id)
		}
	}
	return out, err
}
