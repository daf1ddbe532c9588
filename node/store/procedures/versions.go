// Package procedures keeps the versions of procedures in an office's store, by code and number: each that the
// office has entered, and each of a dossier that it holds, be it entered or published. A row outlives its dossiers,
// because their statistics and payments do.
package procedures

import (
	"errors"
	"fmt"
	"math"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/cache"
	"motcua/node/dossier"
	"motcua/node/dossier/localterms"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

const versions store.Book[localterms.Entry] = "local/versions" // by nameOf

func nameOf(code string, version uint32) string { return fmt.Sprint(code, "/", version) }

// Keep stores an entry. A version that is there already stays as it is.
func Keep(t *store.Tx, e *localterms.Entry) error {
	if err := e.Validate(); err != nil {
		return err
	}
	return putOnce(t, versions, nameOf(e.Code, e.Version()), e)
}

// putOnce replaces only a damaged value.
func putOnce[T any](t *store.Tx, b store.Book[T], name string, v *T) error {
	_, known, err := b.Get(t, name)
	if known || err != nil && !errors.Is(err, store.ErrDamaged) {
		return err
	}
	return b.Put(t, name, *v)
}

// KeepOf stores the entry with which a chain begins, if it has one. Call it for a chain that comes from elsewhere.
func KeepOf(t *store.Tx, chain []dossier.Signed) error {
	signed, begins := dossier.SubmissionOf(chain[0])
	if !begins {
		return nil
	}

	s, err := dossier.ReadSubmission(signed)
	if err != nil || s.Local == nil {
		return err
	}
	if s.Local.NoTerms { // they come with the acceptance
		root, err := dossier.Replay(chain)
		if s = root.Submission; err != nil || s.Local == nil || s.Local.NoTerms {
			return err
		}
	}
	return Keep(t, s.Local)
}

// Table is the life cycle of the versions.
func Table(title directory.Text) lifecycle.Table {
	pack := func(t *store.Tx, row store.Row) ([]localterms.Entry, []dossier.Attachment, error) {
		if !row.Chain.IsZero() {
			return nil, nil, nil
		}
		all, err := versions.List(t, "", math.MaxInt)
		return all, nil, err
	}
	take := func(t *store.Tx, _ digest.Digest, e localterms.Entry) error { return Keep(t, &e) }

	return lifecycle.Table{
		Place: lifecycle.Book(versions), Title: title, Owner: lifecycle.Office, Persons: lifecycle.Nobody,
		Parts: []store.Place{lifecycle.Book(keptVersions), lifecycle.Book(keptTables)},
		Kept:  lifecycle.Permanent, Merger: lifecycle.Joined("local/versions", pack, take), Loss: lifecycle.Regained,
	}
}

// maxCached bounds the procedures in memory.
const maxCached = 256

// Index reads the versions through a cache. It is safe for concurrent use.
type Index struct {
	store  *store.Store
	cached cache.LRU[string, *directory.Procedure]
}

// NewIndex makes the index of a store. It reads nothing yet.
func NewIndex(s *store.Store) *Index {
	return &Index{store: s, cached: cache.NewLRU[string, *directory.Procedure](maxCached)}
}

// Learn returns the procedure of an entry, and lets the index find it before its dossier is stored.
func (ix *Index) Learn(e *localterms.Entry) directory.Procedure {
	p := e.Procedure()
	if _, known, _ := ix.Find(p.Code, p.Version); !known {
		ix.cached.Add(nameOf(p.Code, p.Version), &p)
	}
	return p
}

// Find returns a version, false if the node does not have it.
func (ix *Index) Find(code string, version uint32) (p directory.Procedure, known bool, err error) {
	name := nameOf(code, version)
	if cached, ok := ix.cached.Get(name); ok {
		return *cached, true, nil
	}

	var e localterms.Entry
	err = ix.store.View(func(t *store.Tx) (err error) {
		e, known, err = versions.Get(t, name)
		return err
	})
	if err != nil || !known {
		return p, false, err
	}

	found := e.Procedure()
	ix.cached.Add(name, &found)
	return found, true, nil
}
