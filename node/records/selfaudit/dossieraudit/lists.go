package dossieraudit

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/consistency"
	"motcua/node/store/ledger"
)

// checkLists compares chains with their rows, rows with the lists, and the lists with their counts.
func (c Checks) checkLists(_ context.Context, scope consistency.Scope, f *consistency.Findings) error {
	err := c.eachChain(scope, func(t *store.Tx, id digest.Digest) error {
		f.Compared++
		listed, err := c.isListed(t, id)
		if err == nil && !listed {
			f.Add(rowDiffers.of(id, nameOf(t, id)))
		}
		return err
	})
	if err != nil {
		return err
	}
	wrong, err := c.miscounted(scope)
	if len(wrong) > 0 {
		f.Add(countDiffers.of(digest.Digest{}))
	}
	return err
}

func (c Checks) isListed(t *store.Tx, id digest.Digest) (bool, error) {
	r, err := t.Rows().Get(id)
	switch {
	case errors.Is(err, store.ErrDestroyed):
		return true, nil
	case errors.Is(err, store.ErrNotFound):
		return !c.needsRow(t, id), nil
	case err != nil:
		return false, err
	}

	if wrong, err := c.Mislisted(t, r); wrong || err != nil {
		return false, err
	}
	return t.Rows().IsIndexed(r)
}

// needsRow tells whether a chain or submission is this office's work. A child is listed once its request is here.
func (c Checks) needsRow(t *store.Tx, id digest.Digest) bool {
	_, s, err := ledger.ReadChain(t, id)
	if errors.Is(err, store.ErrNotFound) {
		submission, err := ledger.SubmissionOf(t, id)
		return err == nil && submission.Office == string(c.Code)
	}
	return err == nil && s.Holds(string(c.Code)) && firstWriter(t, s) != ""
}

// miscounted names the lists with a wrong count. Those that grow with the years are for a whole audit.
func (c Checks) miscounted(scope consistency.Scope) (wrong []string, err error) {
	var lists []string
	for _, b := range ledger.Buckets() {
		lists = append(lists, string(b))
	}
	if scope.Whole {
		lists = append(lists, store.ListAll, store.ListOwn, store.ListTaken, store.ListNews)
	}
	err = c.Store.View(func(t *store.Tx) error {
		for _, list := range lists {
			right, err := t.Rows().IsCounted(list)
			if err != nil {
				return err
			}
			if !right {
				wrong = append(wrong, list)
			}
		}
		return nil
	})
	return wrong, err
}
