package query

import (
	"errors"

	"motcua/directory"
	"motcua/node/store"
)

// Counts returns the Total that [Lists.List] has for each filter. It asks the same questions of the same rows, so a
// count equals its list. It reads only memory: a filter that searches, or selects dossiers that have ended, gets -1.
func (ls *Lists) Counts(actor directory.Account, filters ...Filter) ([]int, error) {
	rd, err := ls.read(actor, Filter{})
	if err != nil {
		return nil, err
	}
	open, err := rd.Ledger.InProgress()
	news, errNews := rd.Store.LiveRows(store.ListNews)
	rd.sees, rd.mine, rd.holder = onceInARow(rd.sees), onceInARow(rd.mine), onceInARow(rd.holder)
	out, each := make([]int, len(filters)), make([]reading, len(filters))
	for i, f := range filters {
		each[i] = *rd
		if each[i].narrow(f); !f.inMemory() {
			out[i] = -1
		}
	}
	add := func(rows []*store.Row, areNews bool) {
		for _, r := range rows {
			for i := range each {
				if list := &each[i]; out[i] >= 0 && list.News == areNews && list.listed(r) && list.passes(r) {
					out[i]++
				}
			}
		}
	}
	add(open, false)
	add(news, true)
	return out, errors.Join(err, errNews)
}

// onceInARow remembers the answer about the last row, which all filters ask for in turn.
func onceInARow[T any](ask func(*store.Row) T) func(*store.Row) T {
	var last *store.Row
	var answer T
	return func(r *store.Row) T {
		if r != last {
			last, answer = r, ask(r)
		}
		return answer
	}
}
