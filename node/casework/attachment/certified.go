package attachment

import (
	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/tombstone"
)

// CertifiedCopy stands in the place of a requirement's id where a held paper is a certified electronic copy.
const CertifiedCopy = "certified/copy"

// Certified are the certified electronic copies of one dossier. They are the person's, and no part of the dossier.
type Certified struct {
	Held []Held
	Void []digest.Digest // the plain digests of those that were recalled
}

// books also find the copies of dossiers that are destroyed, or with another office.
type books interface {
	CopiesOf(t *store.Tx, identity string) ([]store.Row, error)
}

// copiesOf lists the copies of a person, who has some dossiers here. After a loss of data none is offered until the
// office knows again which were struck out.
func (h *Holdings) copiesOf(identity string, dossiers []store.Row) (out Certified, _ error) {
	if h.Copies == nil {
		return out, nil
	}
	var inBooks []store.Row
	status, err := tombstone.StatusOf(h.Store)
	if kept, ok := h.Copies.(books); ok && err == nil {
		err = h.Store.View(func(t *store.Tx) error {
			inBooks, err = kept.CopiesOf(t, identity)
			return err
		})
	}
	for _, r := range append(inBooks[:min(len(inBooks), maxDossiers)], dossiers...) { // Offer drops repeats
		some, err := h.Copies.CertifiedIn(r.Chain)
		if err != nil {
			return out, err
		}
		out.Void = append(out.Void, some.Void...)
		if status != tombstone.Waiting {
			out.Held = append(out.Held, some.Held...)
		}
	}
	return out, err
}
