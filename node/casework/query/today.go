package query

import (
	"cmp"
	"context"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/notify"
	"motcua/node/mail"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Today is the desk's first page.
type Today struct {
	Groups []Group
	// InTurn wait for the reader although no step is at hand: for a pen, another result, or the end of a wait.
	InTurn   Group
	Tally    Tally
	News     []Line // the newest few
	Parcels  int    // that wait or were refused
	Alarming bool   // one of them is late or was refused
	Untold   []Line // whose applicants ought to be called
}

// Group is a list with its counts.
type Group struct {
	Bucket         ledger.Bucket
	Count, Overdue int
	Lines          []Line // the first few
}

// Today is the desk's first page: what asks for something that the officer may do, and what waits in his fields of
// work.
func (ls *Lists) Today(ctx context.Context, actor directory.Account) (Today, error) {
	var v Today
	rd, err := ls.read(actor, Filter{})
	if err != nil {
		return v, err
	}
	rows, news, err := rd.live(rd.mine)
	if err != nil {
		return v, err
	}
	v.Tally, v.News = rd.tally(rows, news), rd.firstLines(news, newestFirst)
	for _, b := range ledger.Buckets() {
		in := slices.DeleteFunc(slices.Clone(rows), func(r *store.Row) bool { return r.Bucket != string(b) })
		v.Groups = append(v.Groups, Group{b, len(in), rd.tally(in, nil).Overdue, rd.firstLines(in, soonestFirst)})
	}
	if v.InTurn, err = rd.inTurn(); err != nil {
		return v, err
	}
	if v.Parcels, v.Alarming, err = ls.Sendings.outboxSum(); err != nil {
		return v, err
	}
	v.Untold, err = ls.Untold(actor)
	return v, err
}

func (rd *reading) inTurn() (Group, error) {
	rd.narrow(Filter{ToDo: true})
	rows, err := rd.Ledger.InProgress()
	rows = slices.DeleteFunc(rows, func(r *store.Row) bool { return roleInTurn(r, rd.now) == "" || !rd.listed(r) })
	return Group{Count: len(rows), Lines: rd.firstLines(rows, soonestFirst)}, err
}

// Tally is how long the lists of work in progress are.
type Tally struct {
	Buckets             map[ledger.Bucket]int
	Open, Overdue, News int
	Held                int // by the reader
}

// live returns some of the rows in progress, and of those with news.
func (rd *reading) live(keep func(*store.Row) bool) (rows, news []*store.Row, err error) {
	if rows, err = rd.Ledger.InProgress(); err == nil {
		news, err = rd.Store.LiveRows(store.ListNews)
	}
	drop := func(r *store.Row) bool { return !keep(r) }
	return slices.DeleteFunc(rows, drop), slices.DeleteFunc(news, drop), err
}

func (rd *reading) tally(rows, news []*store.Row) Tally {
	out := Tally{Buckets: map[ledger.Bucket]int{}, Open: len(rows), News: len(news)}
	for _, r := range rows {
		if out.Buckets[ledger.Bucket(r.Bucket)]++; ledger.Late(r, rd.now) {
			out.Overdue++
		}
		if rd.roster.Holds(rd.actor.ID, r) {
			out.Held++
		}
	}
	return out
}

func (rd *reading) firstLines(rows []*store.Row, o Order) (out []Line) {
	all := rd.rank(rows, o)
	slices.SortFunc(all, o.compare)
	for _, r := range all[:min(len(all), someLines)] {
		out = append(out, rd.line(r.row))
	}
	return out
}

// Untold lists the dossiers whose applicants have something to do and were not reached by any channel. Who has waited
// longest comes first.
func (ls *Lists) Untold(actor directory.Account) (out []Line, err error) {
	if err := ls.RequireStaff("untold", actor); err != nil {
		return nil, err
	}
	var rows []store.Row
	err = ls.Store.View(func(t *store.Tx) error {
		var failed []store.Notice
		for _, c := range mail.Channels() {
			some, err := t.Notices().Failed(uint8(c), ls.Notifier.FailuresSince(), math.MaxInt)
			if err != nil {
				return err
			}
			some = slices.DeleteFunc(some, func(n store.Notice) bool { return !notify.Urgent(n) })
			failed = append(failed, some...)
		}
		slices.SortStableFunc(failed, func(a, b store.Notice) int { return cmp.Compare(a.At, b.At) })
		listed := map[digest.Digest]bool{}
		for _, n := range failed {
			row, unheard, err := ls.Notifier.Unheard(t, n)
			if err != nil {
				return err
			}
			if unheard && !listed[row.Chain] && ls.Rights.SeesRow(actor, row) {
				rows, listed[row.Chain] = append(rows, row), true
			}
		}
		return nil
	})
	return ls.lines(rows), err
}
