package erasure

import (
	"slices"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// announced has the dossiers whose destruction is in the feed, with [store.Tx.Repairs] at that time. After a repair
// the feed may start over, and all certificates are read again.
const announced store.Book[uint64] = "erasure/announced"

// announce enters a buried dossier in the feed once, if this office had a part in it.
func (e *Eraser) announce(t *store.Tx, root digest.Digest) error {
	row, err := t.Rows().Get(root)
	if row.Grave == nil {
		return ledger.UnlessGone(err)
	}
	askedHere := func(child digest.Digest) bool {
		_, buried, _ := t.Grave(child)
		return buried
	}
	wasOwn := row.Root == string(e.Code) || row.Status != "" && !row.Copy
	if !wasOwn && !slices.ContainsFunc(row.Grave.Below, askedHere) {
		return nil
	}
	repairs, err := t.Repairs()
	if err != nil {
		return err
	}
	if at, done, _ := announced.Get(t, root.String()); done && at == repairs {
		return nil
	}
	t.Feed().AddDestroyed(root)
	return announced.Put(t, root.String(), repairs)
}
