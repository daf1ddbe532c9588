package ledger

import (
	"motcua/node/content"
	"motcua/node/store"
)

// KeeperOf is the office that has the chain of a row, as far as this node knows. A chain that this office has handed
// over is the successor's, also before the receipt and after an undo.
func (l *Ledger) KeeperOf(t *store.Tx, r store.Row) (string, error) {
	keeper := r.Root
	if r.Kind == store.RowChild {
		keeper = r.Holder
	}
	if keeper != string(l.Code) {
		return keeper, nil
	}
	for _, kind := range []content.Kind{content.KindEnded, content.KindHandOver} {
		out, sent, err := LastSent(t, kind, r.Chain)
		if err != nil || sent && out.Waits() {
			return string(out.To), err
		}
	}
	return keeper, nil
}
