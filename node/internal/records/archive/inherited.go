package archive

import (
	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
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
