package office

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
)

// followTakeBack stops sending a request that an event takes back, and the scans that would wait for it for ever.
// The outbox does not tell which request a scan is for, so that office's other parts get theirs again.
func (ps *Post) followTakeBack(ctx context.Context, c *ledger.Change, asker dossier.State, e dossier.Event) error {
	if e.Kind != action.Lapsed {
		return nil
	}
	b, err := dossier.BodyOf[dossier.Lapsed](e)
	if err != nil || !b.TakenBack {
		return err
	}
	scans, err := ps.waitingScans(b.To, dossier.RootOf(asker))
	c.Also(func(t *store.Tx) error {
		err := ledger.StopSending(t, message.KindRequest, b.Of)
		for _, id := range scans {
			err = errors.Join(err, t.Parcels().Supersede(id, id))
		}
		return err
	})
	if err != nil || len(scans) == 0 {
		return err
	}
	return ps.repeatScans(ctx, c, asker, b.To)
}

// waitingScans are the parcels with scans of a dossier that wait for an office or its successors.
func (ps *Post) waitingScans(office string, root digest.Digest) (ids []digest.Digest, err error) {
	collect := func(w store.Waiting) bool {
		if w.Kind == message.KindScans.String() && w.About == root {
			ids = append(ids, w.ID)
		}
		return true
	}
	err = ps.Store.View(func(t *store.Tx) (err error) {
		for _, to := range ps.Routes.Holders(office, "") {
			err = errors.Join(err, t.Parcels().EachWaiting(replication.Name(to), collect))
		}
		return err
	})
	return ids, err
}

// repeatScans sends a dossier's papers for each part that an office or its successors were asked for.
func (ps *Post) repeatScans(ctx context.Context, c *ledger.Change, asker dossier.State, office string) error {
	chain, root, err := ps.Ledger.ChainHere(dossier.RootOf(asker))
	if err != nil {
		return err
	}
	kids, err := chainsBelow(ps, root)
	for _, asked := range asker.Children {
		if err == nil && !asked.TakenBack() && ps.Routes.MayHold(asked.To, office, root.Code) {
			err = ps.sendScan(ctx, c, asked, chain, kids)
		}
	}
	return err
}
