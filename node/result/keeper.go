package result

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

// A former successor may recall only the results that it was handed. A recall names no dossier, so the reopened office
// is asked. Only in this case does an office learn which result somebody checks.

// keeperTopic asks a reopened office who keeps the result with a reference. The answer is "" if it does not know.
const keeperTopic = "result/keeper"

// confirm tells whether a former successor's recall counts, and whether that is known. Stored are all recalls of its
// result. One that counts is also stored as the issuer's, for checks without a network.
func (rc *Recalls) confirm(
	ctx context.Context, issuer directory.OfficeCode, r store.Recall, stored []store.Recall,
) (counts, known bool) {
	confirmed := r
	confirmed.Office = string(issuer)
	if slices.Contains(stored, confirmed) {
		return true, true
	}

	keeper, err := rc.askKeeper(ctx, issuer, r.Ref)
	counts = keeper != "" && keeper != string(issuer) && rc.Routes.SpeaksFor(r.Office, keeper)
	if counts {
		err = rc.Store.Update(ctx, func(t *store.Tx) error { return store.RecallsOf(t).Put(confirmed) })
	}
	if err != nil {
		rc.Log.Debug("a former successor's recall is not confirmed", "office", issuer, "err", err)
	}
	return counts, keeper != ""
}

func (rc *Recalls) askKeeper(ctx context.Context, issuer directory.OfficeCode, ref string) (string, error) {
	if asker, ok := rc.Asker.(*peer.Asker); ok && issuer != rc.Code {
		return peer.Call[string](ctx, asker, string(issuer), keeperTopic, ref)
	}
	return rc.serveKeeper(ctx, "", ref)
}

// keeperCache has the keepers of results by reference. Filling it reads every chain, at most once in keepersFresh.
type keeperCache struct {
	mu    sync.Mutex
	read  time.Time
	byRef map[string]string
}

const keepersFresh = time.Hour

func (rc *Recalls) serveKeeper(_ context.Context, _, ref string) (string, error) {
	if here, _ := rc.Directory.Office(rc.Code); rc.Ledger == nil || len(here.FormerSuccessors("")) == 0 {
		return "", nil
	}

	c := &rc.keepers
	c.mu.Lock()
	defer c.mu.Unlock()
	if rc.Now().Sub(c.read).Abs() >= keepersFresh {
		c.byRef = map[string]string{}
		if err := rc.Store.View(func(t *store.Tx) error { return rc.readKeepers(t, c.byRef) }); err != nil {
			return "", fmt.Errorf("find the keepers of results: %w", err)
		}
		c.read = rc.Now()
	}
	return c.byRef[ref], nil
}

func (rc *Recalls) readKeepers(t *store.Tx, byRef map[string]string) error {
	for from := store.Cursor(""); ; {
		rows, next, err := t.Rows().Newest(from, perCommit)
		for _, row := range rows {
			keeper, errKeeper := rc.Ledger.KeeperOf(t, row)
			_, s, errChain := ledger.ReadChain(t, row.Chain)
			err = cmp.Or(err, errKeeper, ledger.UnlessGone(errChain))
			for _, is := range s.Issues {
				byRef[is.Ref] = keeper
			}
		}
		if err != nil || next == "" {
			return err
		}
		from = next
	}
}
