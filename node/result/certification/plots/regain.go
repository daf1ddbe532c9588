package plots

import (
	"context"

	"motcua/directory"
	"motcua/node/casework/reuse"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// depositStop leaves with the directory what a stop notice needs: its pointer, its end and the key of its tags. They
// come back even if no other office has heard of them.
func depositStop(t *store.Tx, p pointer) error {
	about := p.name()
	if p.End != nil {
		about = p.End.Of
	}
	if _, isStop, err := stopped.Get(t, about); err != nil || !isStop && p.Key == nil {
		return err
	}
	return lifecycle.Book(pointers).Deposit(t, p.name(), p.At, p)
}

func restorePointer(t *store.Tx, _ string, p pointer) error { return keep(t, p) }

// regainOwn asks other offices for this office's pointers, once for a loss of data. A lookup cannot wait for the next
// comparison: it would say that a plot has no stop notice.
func (r *Register) regainOwn(ctx context.Context, offices []directory.OfficeCode) {
	loss, err := lifecycle.View(r.Store, ledger.LastLoss)
	r.mu.Lock()
	done := r.regained == loss
	r.mu.Unlock()
	if err != nil || done {
		return
	}
	reuse.EachOffice(offices, func(_ int, office directory.OfficeCode) {
		if err := (source{r, office, true}).fetchOwn(ctx); err != nil {
			r.Log.Debug("own pointers to plots not regained", "peer", office, "err", err)
			return
		}
		r.mu.Lock()
		r.regained = loss
		r.mu.Unlock()
	})
}

// fetchOwn fetches what the source has more of this office's set.
func (s source) fetchOwn(ctx context.Context) error {
	totals, err := ask[[]total](ctx, s, totalsTopic, true)
	for _, has := range totals {
		if has.Office == s.register.Code {
			return s.fetch(ctx, span{Office: s.register.Code}, has.Sum)
		}
	}
	return err
}
