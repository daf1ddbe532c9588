package handover

import (
	"cmp"
	"context"
	"fmt"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// An office that a plan has closed needs no order: each chain goes to the successor that the plan's rules name.
//
// It asks that successor first. A chain that is handed over has no writer until it arrives, so an office whose line is
// cut keeps its dossiers and works on. And a node that has missed the taking back of a plan gives nothing away.

// ReadyTopic names the question whether an office takes over from the one that asks.
const ReadyTopic = "handover/ready"

// Ready answers ReadyTopic with the number of this node's edition. It answers only while the directory does, because
// two offices that were cut off together may both have missed a decision.
func (tk *Taker) Ready(ctx context.Context, from string, _ bool) (uint64, error) {
	if err := tk.takesOverFrom(from); err != nil {
		return 0, directory.Errorf("hand over", directory.Conflict, "%v", err)
	}
	if err := tk.Reach.Consult(ctx, tk.AskDirectory); err != nil {
		return 0, err
	}
	return tk.Directory.Number(), tk.Store.Update(ctx, tk.showKeptBooks)
}

// planned tells whether a plan closes this office.
func (g *Giver) planned() bool { return g.Routes.Heirs().Closed[g.Code] != "" }

// round is one pass through what is to be handed over.
type round struct {
	*Giver
	order order
	asked map[directory.OfficeCode]error // what each successor has answered
}

// give hands over one chain: to the office of an admin's order, or else by the plan.
func (r round) give(ctx context.Context, row store.Row) (err error) {
	to := r.order.To
	if to == "" {
		if to, err = r.heirOf(row); err != nil {
			return err
		}
	}
	closing, err := r.closingFor(ctx, to)
	if err != nil {
		return err
	}
	return r.giveOne(ctx, r.order, closing, row)
}

func (r round) heirOf(row store.Row) (directory.OfficeCode, error) {
	s, err := lifecycle.View(r.Store, func(t *store.Tx) (dossier.Submission, error) {
		return ledger.HandedIn(t, cmp.Or(row.Parent, row.Chain))
	})
	root := ""
	if row.Kind == store.RowChild {
		root = cmp.Or(s.ForAnother(), row.Root)
	}
	return directory.OfficeCode(r.Routes.HeirFor(string(r.Code), s, root)), err
}

func (r round) closingFor(ctx context.Context, to directory.OfficeCode) (dossier.Closing, error) {
	closing, err := r.mayHandOver(to)
	if err != nil || r.order.To != "" {
		return closing, err
	}
	if _, asked := r.asked[to]; !asked {
		r.asked[to] = r.askReady(ctx, to)
	}
	return closing, r.asked[to]
}

func (r round) askReady(ctx context.Context, to directory.OfficeCode) error {
	own := r.Directory.Number()
	edition, err := peer.Call[uint64](ctx, r.Asker, string(to), ReadyTopic, true)
	switch {
	case err != nil:
		return fmt.Errorf("office %s has not confirmed that it takes over, so its dossiers stay here: %w; "+
			"check its connection and version, or order it with motcua node hand-over --to", to, err)
	case edition > own:
		return fmt.Errorf("office %s has edition %d, which may change the plan: waiting for it", to, edition)
	}
	return nil
}

// anyReady spares an office whose line is cut the reading of all its dossiers, minute after minute.
func (r round) anyReady(ctx context.Context, heirs []directory.OfficeCode) (err error) {
	for _, to := range heirs {
		if _, err = r.closingFor(ctx, to); err == nil {
			break
		}
	}
	return err
}
