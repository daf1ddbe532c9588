package handover

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// No event records the hand-over of an ended chain. So a reopened office that loses data may take such chains for its
// own again. It asks its former successors which of them they keep.

// askFormerSuccessors asks each once for a loss. Every chain that comes back renews the time of the loss.
func (g *Giver) askFormerSuccessors(ctx context.Context) (fault error) {
	if f, _ := g.Directory.Office(g.Code); !reopened(f, g.Today()) {
		return nil
	}
	loss, err := lifecycle.View(g.Store, ledger.LastLoss)
	if err != nil || loss == 0 || g.Now().Sub(time.UnixMilli(loss)).Abs() < time.Second { // its time is in seconds
		return err
	}
	for _, office := range g.Routes.Holders(string(g.Code), "") {
		if office == g.Code || !g.Routes.Receives(string(office)) {
			continue
		}
		asked := ledger.Change{Token: ledger.ActToken("kept-by", fmt.Sprint(office, "/", loss))}
		_, err := g.Ledger.OnlyOnce(asked.Token, func() (string, error) {
			if err := g.askWhatIsKept(ctx, string(office)); err != nil {
				return "", fmt.Errorf("ask office %s which dossiers it keeps: %w", office, err)
			}
			return g.Post.Commit(ctx, asked)
		})
		fault = errors.Join(fault, err)
	}
	return fault
}

func (g *Giver) askWhatIsKept(ctx context.Context, office string) error {
	for from := store.Cursor(""); ; {
		var rows []store.Row
		err := g.Store.View(func(t *store.Tx) (err error) {
			rows, from, err = t.Rows().Newest(from, query.MaxPage)
			return err
		})
		if err != nil {
			return err
		}
		if err := g.yieldKept(ctx, office, rows); err != nil || from == "" {
			return err
		}
	}
}

// yieldKept gives up those of some rows that an office may have been handed, and says that it keeps.
func (g *Giver) yieldKept(ctx context.Context, office string, rows []store.Row) error {
	var doubtful []digest.Digest
	for _, r := range rows {
		if g.endedHere(r) && g.Routes.MayHold(office, string(g.Code), r.Code) {
			doubtful = append(doubtful, r.Chain)
		}
	}
	if len(doubtful) == 0 {
		return nil
	}
	kept, err := peer.Call[[]digest.Digest](ctx, g.Asker, office, custody.ClaimsTopic, doubtful)
	if err != nil {
		return err
	}
	for _, r := range rows {
		if slices.Contains(doubtful, r.Chain) && slices.Contains(kept, r.Chain) {
			err = errors.Join(err, g.yield(ctx, office, r))
		}
	}
	return err
}

// yield also repeats the hand-over. Without a note of that transfer, a keeper that loses its data in turn would not
// be sent the chain again.
func (g *Giver) yield(ctx context.Context, office string, r store.Row) error {
	if f, _ := g.Directory.Office(g.Code); slices.Contains(f.FormerSuccessors(""), directory.OfficeCode(office)) {
		if err := g.giveEnded(ctx, office, r); err != nil {
			return err
		}
	}
	return g.Store.Update(ctx, func(t *store.Tx) error { return RelistKept(g.Ledger, t, r.Chain, office) })
}
