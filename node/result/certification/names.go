package certification

import (
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/casework/warnings"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// checkNames compares the persons of an entry with the books, which name more people than the applicants of dossiers.
func (b *Books) checkNames(_ context.Context, s warning.Subject) (out warning.List, err error) {
	if s.Entry == nil {
		return nil, nil
	}
	err = b.Store.View(func(t *store.Tx) error {
		for _, p := range s.Parties {
			if p.Identity == "" || directory.KindOf(p.Identity) == directory.Business {
				continue
			}
			name, err := nameInBooks(t, p.Identity, s.Entry.Chain)
			if err != nil {
				return err
			}
			if name != "" && normalize.Name(name) != normalize.Name(p.Name) {
				out = append(out, warning.New(warnings.TwoNames, p.Identity))
			}
		}
		return nil
	})
	return out, err
}

// nameInBooks is the name that a number has in the last valid entry of another dossier, "" for none.
func nameInBooks(t *store.Tx, identity string, own digest.Digest) (string, error) {
	refs, err := byPerson.List(t, identity+"/", lifecycle.MaxFound)
	for _, r := range slices.Backward(refs) {
		e, err := find(t, r)
		if err != nil && !errors.Is(err, ErrNoEntry) {
			return "", err
		}
		if e.Chain == own || e.Void() != nil {
			continue
		}
		for _, p := range e.Corrected().Everybody() {
			if p.Identity == identity {
				return p.Name, nil
			}
		}
	}
	return "", err
}
