package archive

import (
	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/custody"
)

// inheritedMarks has the last event of each dossier that a closed office has handed to the archive, by chain.
const inheritedMarks store.Book[digest.Digest] = "archive/inherited"

func packMark(t *store.Tx, row store.Row) ([]digest.Digest, []dossier.Attachment, error) {
	last, known, err := archivedHead(t, row.Chain)
	if !known {
		return nil, nil, err
	}
	return []digest.Digest{last}, nil, err
}

func takeMark(t *store.Tx, chain, last digest.Digest) error {
	return inheritedMarks.Put(t, chain.String(), last)
}

// Inherited lists the hand-overs of the closed offices whose books are kept here.
func (r *Register) Inherited() (out []HandOver, _ error) {
	err := custody.EachBooks(r.Store, func(t *store.Tx) error {
		return handOvers.Each(t, "", "", func(_ string, h HandOver) (bool, error) {
			if h.office = t.InheritedFrom(); h.office != "" {
				out = append(out, h)
			}
			return true, nil
		})
	})
	return out, err
}
