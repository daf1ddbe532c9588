package store

import (
	"bytes"
	"errors"
	"fmt"
	"slices"

	"github.com/dgraph-io/badger/v4"
)

// Nothing ever leaves the value log, and drafts are rewritten and deleted. So a long draft is stored in parts of
// draftPart bytes, which stay in the tables, where merging drops the deleted ones.
const draftPart = threshold - 512

// Draft is a submission not yet handed in. Body is the caller's own.
type Draft struct {
	ID      string `cbor:"1,keyasint"`
	Account string `cbor:"2,keyasint"`
	Updated int64  `cbor:"3,keyasint"` // Unix milliseconds
	Body    []byte `cbor:"4,keyasint"`
}

// draftRow is a draft with the beginning of its body. Release 0.1 stored the whole body there.
type draftRow struct {
	Draft
	Parts uint64 `cbor:"5,keyasint,omitempty"` // that follow in tDraftPart
}

// Put stores a draft.
func (ds Drafts) Put(d Draft) error {
	if err := dropDraftParts(ds.tx, d.ID); err != nil {
		return ds.tx.fail(err)
	}
	if len(d.Body) > MaxDraft {
		return ds.tx.fail(fmt.Errorf("draft of %d KiB, at most %d: %w", len(d.Body)>>10, MaxDraft>>10, ErrTooLarge))
	}
	r := draftRow{Draft: d}
	r.Body = d.Body[:min(len(d.Body), draftPart)]
	for part := range slices.Chunk(d.Body[len(r.Body):], draftPart) {
		if err := ds.tx.put(tDraftPart.named(d.ID).number(r.Parts), part); err != nil {
			return err
		}
		r.Parts++
	}
	return ds.tx.put(tDraft.named(d.ID), r)
}

func draftKey(d Draft) key { return tDraftOwner.named(d.Account).late(d.Updated).text(d.ID) }

// dropDraftParts removes the further parts of a draft.
func dropDraftParts(t *Tx, id string) error {
	old, _, err := load[draftRow](t, tDraft.named(id))
	for n := range old.Parts {
		err = errors.Join(err, t.set(tDraftPart.named(id).number(n), nil))
	}
	return err
}

// Get returns a draft, ErrNotFound if there is none.
func (ds Drafts) Get(id string) (Draft, error) {
	r, err := found[draftRow](ds.tx, tDraft.named(id), "draft")
	for n := range r.Parts {
		part, ok, err := load[[]byte](ds.tx, tDraftPart.named(id).number(n))
		if !ok {
			return Draft{}, errors.Join(fmt.Errorf("part %d of a draft: %w", n, ErrDamaged), err)
		}
		r.Body = append(r.Body, part...)
	}
	return r.Draft, err
}

// Of returns at most n drafts of an account, newest first.
func (ds Drafts) Of(account string, n int) ([]Draft, error) {
	prefix := tDraftOwner.named(account)
	var out []Draft
	err := ds.tx.scan(prefix, nil, func(k key) (bool, error) {
		if len(out) >= n {
			return false, nil
		}
		id := string(k[len(prefix)+8 : len(k)-1])
		d, err := ds.Get(id)
		if errors.Is(err, ErrNotFound) || errors.Is(err, ErrDamaged) {
			return true, nil
		}
		if err == nil && string(draftKey(d)) == string(k) {
			out = append(out, d)
		}
		return true, err
	})
	return out, err
}

// Old returns the ids and accounts of at most n drafts that were not changed since a time, Unix milliseconds. It reads
// the index alone.
func (ds Drafts) Old(before int64, n int) ([]Draft, error) {
	var out []Draft
	err := ds.tx.scan(tDraftOwner.key(), nil, func(k key) (bool, error) {
		d, ok := draftOf(k)
		if ok && d.Updated < before {
			out = append(out, d)
		}
		return len(out) < n, nil
	})
	return out, err
}

// draftOf reads a key of the index by owner.
func draftOf(k key) (d Draft, ok bool) {
	account, rest, found := bytes.Cut(k[1:], []byte{0})
	if !found || len(rest) < 10 {
		return d, false
	}
	return Draft{ID: string(rest[8 : len(rest)-1]), Account: string(account), Updated: lateIn(rest)}, true
}

// Delete removes a draft; one that is not there is no error.
func (ds Drafts) Delete(id string) error {
	if err := dropDraftParts(ds.tx, id); err != nil {
		return ds.tx.fail(err)
	}
	return ds.tx.set(tDraft.named(id), nil)
}

// deadDraft tells whether a version of a key is a draft that was deleted or rewritten since.
func (c Care) deadDraft(k []byte, version uint64) (dead bool) {
	if table(k[0]) != tDraft {
		return false
	}
	err := c.view(func(t *Tx) error {
		item, err := txnOf(t).Get(k)
		dead = errors.Is(err, badger.ErrKeyNotFound) || err == nil && item.Version() > version
		return nil
	})
	return err == nil && dead
}
