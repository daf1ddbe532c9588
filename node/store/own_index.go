package store

import (
	"bytes"
	"errors"
	"slices"
)

// ownEntry is one row of an index of the store's own tables.
type ownEntry struct {
	key   key
	value []byte
	// yields tells that another row keeps the entry if it has it.
	yields bool
}

// ownIndexes hold only what [ownEntries] gives. Each write of a row keeps them, and they are never merged.
var ownIndexes = []table{tWaiting, tTrackWaits, tNoticeList, tDraftOwner, tLogin, tAccountWait, tRatingAt}

// ownEntries declares the entries of a row of the store's own tables. A missing or damaged row has none.
func ownEntries(t *Tx, k key) []ownEntry {
	switch table(k[0]) {
	case tOutgoing:
		o, ok, _ := load[Outgoing](t, k)
		return markedIf(ok && o.Waits(), tWaiting.named(string(o.To)).time(o.Created).id(tail(k)))
	case tTrack:
		r, _, _ := load[trackRow](t, k)
		return markedIf(r.Waits, tTrackWaits.named(r.Track.Code))
	case tNotice:
		n, _, _ := load[Notice](t, k)
		return markedIf(n.entry() != nil, n.entry())
	case tDraft:
		d, ok, _ := load[draftRow](t, k)
		return markedIf(ok, draftKey(d.Draft))
	case tRating:
		r, ok, _ := load[Rating](t, k)
		return markedIf(ok, tRatingAt.key().time(r.At).id(r.Chain))
	case tAccount:
		return accountEntries(t, k)
	}
	return nil
}

func accountEntries(t *Tx, k key) []ownEntry {
	r, _, _ := load[accountRow](t, k)
	id := string(r.Account.ID)
	entries := markedIf(r.Waits, tAccountWait.named(id))
	if r.Account.Login == "" {
		return entries
	}

	owner, _ := EncodeBytes(id) // any text can be encoded
	return append(entries, ownEntry{tLogin.named(r.Account.Login), owner, r.Waits || r.Refused})
}

func markedIf(listed bool, k key) []ownEntry {
	if !listed {
		return nil
	}
	return []ownEntry{{key: k, value: mark}}
}

// replaceOwnEntries follows the write of a row. It takes out no other row's entry.
func replaceOwnEntries(t *Tx, old, next []ownEntry) (err error) {
	for _, e := range old {
		stays := slices.ContainsFunc(next, func(n ownEntry) bool { return bytes.Equal(n.key, e.key) })
		if !stays && bytes.Equal(valueOf(t, e.key), e.value) {
			err = errors.Join(err, t.set(e.key, nil))
		}
	}

	for _, e := range next {
		stored := valueOf(t, e.key)
		if stored == nil || !e.yields && !bytes.Equal(stored, e.value) {
			err = errors.Join(err, t.set(e.key, e.value))
		}
	}
	return err
}
