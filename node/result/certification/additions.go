package certification

import (
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
)

const (
	additions         = store.Book[certentry.Additions]("certify/additions") // by chain and entry
	preparedAdditions = store.Book[[]certentry.Additions]("certify/added")   // by chain
)

// confirmers are by chain and entry. They stand beside the additions, because release 0.6 refuses unknown keys there.
const confirmers = store.Book[string]("certify/confirmers")

// complete adds to a stored entry its office, its additions, who confirmed it, and its remarks.
func complete(t *store.Tx, e certentry.Entry) (certentry.Entry, error) {
	e.From = directory.OfficeCode(t.InheritedFrom())
	added, found, err := additions.Get(t, ecopyKey(e))
	if err != nil {
		return e, err
	}
	if found {
		e = e.With(added)
	}
	if e.ConfirmedBy, _, err = confirmers.Get(t, ecopyKey(e)); err != nil {
		return e, err
	}
	e.Remarks, err = remarks.List(t, ecopyKey(e)+"#", maxRemarks)
	return e, err
}

func putAdditions(t *store.Tx, e certentry.Entry) error {
	added := e.Additions()
	if added.IsEmpty() {
		return additions.Delete(t, ecopyKey(e))
	}
	return additions.Put(t, ecopyKey(e), added)
}

func deleteAdditions(t *store.Tx, e certentry.Entry) error {
	key := ecopyKey(e)
	err := errors.Join(additions.Delete(t, key), billed.Delete(t, key), confirmers.Delete(t, key))
	for _, r := range e.Remarks {
		err = errors.Join(err, remarks.Delete(t, remarkKey(e, r)))
	}
	return err
}

func additionsOf(entries []certentry.Entry) (out []certentry.Additions) {
	for _, e := range entries {
		out = append(out, e.Additions())
	}
	return out
}

func withAdditions(entries []certentry.Entry, added []certentry.Additions) []certentry.Entry {
	for i := range min(len(entries), len(added)) {
		entries[i] = entries[i].With(added[i])
	}
	return entries
}

func preparedOf(t *store.Tx, chain digest.Digest) ([]certentry.Entry, error) {
	entries, _, errEntries := prepared.Get(t, chain.String())
	added, _, err := preparedAdditions.Get(t, chain.String())
	return withAdditions(entries, added), errors.Join(errEntries, err)
}
