package ledger

import (
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/message"
)

// KeeperOf is the office that has the chain of a row, as far as this node knows. A chain that this office has handed
// over is the successor's, also before the receipt and after an undo.
func (l *Ledger) KeeperOf(t *store.Tx, r store.Row) (string, error) {
	keeper := keeperIn(&r)
	if keeper != string(l.Code) {
		return keeper, nil
	}
	for _, kind := range []message.Kind{message.KindEnded, message.KindHandOver} {
		out, sent, err := LastSent(t, kind, r.Chain)
		if err != nil || sent && out.Waits() {
			return string(out.To), err
		}
	}
	return keeper, nil
}

// keeperIn is the office that has the chain of a row, by that row alone.
func keeperIn(r *store.Row) string {
	if r.Kind == store.RowChild {
		return r.Holder
	}
	return r.Root
}

// WithKeeper sets the keeper of an ended chain that this office has handed over, or was handed. No event records that.
func (l *Ledger) WithKeeper(s dossier.State) (dossier.State, error) {
	if !s.Ended() {
		return s, nil
	}
	var keeper string
	err := l.Store.View(func(t *store.Tx) error {
		row, err := t.Rows().Get(s.Chain)
		if err == nil {
			keeper, err = l.KeeperOf(t, row)
		}
		return err
	})
	if here := string(l.Code); err == nil && (keeper == here) != (s.Answers() == here) {
		s.Keeper = keeper
	}
	return s, UnlessNotFound(err)
}
