// Package signinlog records who has signed in at this node, and who has failed to.
//
// It keeps an account's latest successes and its latest failures apart, so that guessing cannot push a success out.
// A name that means no account here is not stored: it may be a password in the wrong field.
package signinlog

import (
	"context"
	"slices"

	"motcua/directory"
	"motcua/directory/securitylog"
	"motcua/node/account"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// The bounds of an account's log.
const (
	Days = 90
	Most = 100 // successes, and as many failures
)

// Way is how somebody signs in. It is stored, and its words are signinlog.way.WAY.
type Way string

// The ways.
const (
	Password     Way = "password"
	Passkey      Way = "passkey"
	National     Way = "national"
	SecondFactor Way = "factor"
	SentCode     Way = "code"
	ResetCode    Way = "reset"
	OtherPortal  Way = "portal" // a session that came through the province's address
)

// Entry is one attempt. It is stored. Keys are append only.
type Entry struct {
	At      int64  `cbor:"1,keyasint"` // Unix seconds
	Way     Way    `cbor:"2,keyasint"`
	Failed  bool   `cbor:"3,keyasint,omitempty"`
	Browser string `cbor:"4,keyasint,omitempty"`
	Address string `cbor:"5,keyasint,omitempty"`
}

const entries = store.Book[[]Entry]("signinlog/entries") // by account, the newest first

// Log is the sign-in log of one node.
type Log struct{ Office *env.Env }

// Succeeded records a sign-in.
func (l Log) Succeeded(ctx context.Context, way Way, from account.Origin, ids ...directory.AccountID) {
	l.toJournal(ctx, way, securitylog.OK, ids)
	l.add(ctx, Entry{Way: way, Browser: from.Agent, Address: from.Place}, ids)
}

// Failed records an attempt at each account that it may have meant.
func (l Log) Failed(ctx context.Context, way Way, from account.Origin, ids ...directory.AccountID) {
	l.toJournal(ctx, way, securitylog.Failed, ids)
	l.add(ctx, Entry{Way: way, Failed: true, Browser: from.Agent, Address: from.Place}, ids)
}

// Throttled writes an attempt to the journal that was not checked, because there were too many.
func (l Log) Throttled(ctx context.Context, way Way, ids ...directory.AccountID) {
	l.toJournal(ctx, way, securitylog.Refused, ids)
}

func (l Log) toJournal(ctx context.Context, way Way, outcome string, ids []directory.AccountID) {
	if len(ids) == 0 {
		ids = []directory.AccountID{""}
	}
	for _, id := range ids {
		securitylog.Write(ctx, l.Office.Log, "sign_in", outcome, id, "way", way)
	}
}

// add only logs an error: a log that cannot be written keeps nobody out.
func (l Log) add(ctx context.Context, e Entry, ids []directory.AccountID) {
	e.At = l.Office.Now().Unix()
	for _, id := range ids {
		err := l.change(context.WithoutCancel(ctx), string(id), func(all []Entry) []Entry { return prepend(e, all) })
		if err != nil {
			l.Office.Log.Error("sign-in not logged", "err", err)
		}
	}
}

func prepend(e Entry, older []Entry) (all []Entry) {
	count := map[bool]int{}
	for _, e := range append([]Entry{e}, older...) {
		count[e.Failed]++
		if count[e.Failed] <= Most {
			all = append(all, e)
		}
	}
	return all
}

func (l Log) change(ctx context.Context, name string, edit func([]Entry) []Entry) error {
	return l.Office.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		all, _, err := entries.Get(t, name)
		if ledger.UnlessDamaged(err) != nil {
			return err
		}
		if all = edit(all); len(all) == 0 {
			return entries.Delete(t, name)
		}
		return entries.Put(t, name, all)
	})
}

// Of returns the log of an account, the newest first.
func (l Log) Of(id directory.AccountID) ([]Entry, error) {
	return lifecycle.Get(l.Office.Store, entries, string(id))
}

func (l Log) sweep(ctx context.Context) error {
	if !l.Office.Clock.MaySweep() {
		return nil
	}
	first := l.Office.Now().AddDate(0, 0, -Days).Unix()
	isOld := func(e Entry) bool { return e.At < first }
	var due []string
	read := func(_ *store.Tx, row store.Stored) error {
		if all, err := store.Decode[[]Entry](row); err != nil || slices.ContainsFunc(all, isOld) {
			due = append(due, row.Name)
		}
		return nil
	}
	return lifecycle.InBatches(ctx, l.Office.Store, lifecycle.Book(entries), read, func() error {
		for _, name := range due {
			if err := l.change(ctx, name, func(all []Entry) []Entry { return slices.DeleteFunc(all, isOld) }); err != nil {
				return err
			}
		}
		due = nil
		return nil
	})
}
