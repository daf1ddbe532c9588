package api

import (
	"slices"
	"strings"
	"unicode"

	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/casework/query"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// maxOfPerson bounds the dossiers that a search by personal number goes through.
const maxOfPerson = 1000

// rowsOfNumber finds by personal number, tax code or passport, or else by phone. Other words find nothing.
func rowsOfNumber(t *store.Tx, typed string) ([]store.Row, error) {
	if identity := directory.NormalIdentity(typed); directory.ValidIdentity(identity) {
		if rows, err := ledger.RowsOf(t, identity, maxOfPerson); err != nil || len(rows) > 0 {
			return rows, err
		}
	}
	if strings.ContainsFunc(typed, unicode.IsLetter) {
		return nil, nil
	}
	return ledger.RowsOfPhone(t, typed, maxOfPerson)
}

// ofPerson searches by a number. That ties dossiers to one person, so each look is recorded, as at the counter. The
// cursor is the id of a page's last dossier.
func (s *service) ofPerson(c *call, q dossierQuery) (page query.Page, err error) {
	o := s.office
	if q.Search == "" || !c.key.Sees(apikey.PersonalAll) {
		return page, nil
	}
	rows, err := lifecycle.View(o.Store, func(t *store.Tx) ([]store.Row, error) {
		return rowsOfNumber(t, q.Search)
	})
	if err != nil || len(rows) == 0 {
		return page, err
	}
	reader := s.reader(c)
	page.Over = len(rows) == maxOfPerson
	rows = slices.DeleteFunc(rows, func(r store.Row) bool {
		return !o.Rights.SeesRow(reader, r) || s.requirePart(r) != nil
	})
	shown, next, err := pageOf(rows, q.paging, func(r store.Row) string { return r.Chain.String() })
	if err != nil {
		return page, err
	}

	page.Total = len(rows)
	page.Next = store.Cursor(next)
	for _, r := range shown {
		if err := o.Looks.Record(c.ctx, r.Chain, reader, o.Looks.AtDesk(ledger.LookWork)); err != nil {
			return page, err
		}
		page.Lines = append(page.Lines, o.Lists.Line(r))
	}
	return page, nil
}
