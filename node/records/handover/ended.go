package handover

import (
	"context"
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
)

// What has ended at an office that closes goes to its successor too, behind all that is unfinished: people ask for an
// old result where their office is now. No event records this hand-over. The successor answers for the chain, gives
// out what is in it, corrects or recalls its result, and hands it on when it closes itself.

// endedShare of the window is for them: a fifth.
const endedShare = 5

// endedHere tells whether a row is of a chain that has ended and that this office keeps: its own, or that of one which
// closed before.
func (g *Giver) endedHere(r store.Row) bool {
	keeper := r.Root
	if r.Kind == store.RowChild {
		keeper = r.Holder
	}
	return dossier.Status(r.Status).Ended() && keeper == string(g.Code)
}

// endedToken keeps what has ended from being handed over twice.
func endedToken(here *env.Env, chain digest.Digest) string {
	return closingToken(here, here.Code, "ended", chain.String())
}

// listEnded puts what ended before the office closed into the list of what is to be handed over, once. What ends
// afterwards stands there by itself.
func (g *Giver) listEnded(ctx context.Context) error {
	for done := !g.HasClosed(); !done; {
		err := g.Store.Update(ctx, func(t *store.Tx) (err error) { done, err = g.listSomeEnded(t); return err })
		if err != nil {
			return err
		}
		// A crash here leaves the rest to the next start.
	}
	return nil
}

func (g *Giver) listSomeEnded(t *store.Tx) (done bool, err error) {
	v, err := readOrder(t)
	if err != nil || v.Listed {
		return true, err
	}
	rows, next, err := t.Rows().Newest(store.Cursor(v.After), query.MaxPage)
	for _, r := range rows {
		_, sent, errSent := t.Once(endedToken(g.Env, r.Chain))
		keeper, errKeeper := g.Ledger.KeeperOf(t, r) // it may be under way since an earlier closing
		err = errors.Join(err, errSent, errKeeper)
		if err == nil && !sent && g.endedHere(r) && keeper == string(g.Code) {
			err = g.Ledger.Relist(t, r.Chain, func(r *store.Row) { r.Bucket = string(ledger.BucketEnded) })
		}
	}
	v.After, v.Listed = string(next), next == ""
	return v.Listed, errors.Join(err, lifecycle.PutSetting(t, orderName, v))
}

// keepEnded takes back [Giver.listEnded] at an office that is open after all. So unpaid fees are asked for again.
func (g *Giver) keepEnded(ctx context.Context) (err error) {
	for done := g.HasClosed(); !done && err == nil; {
		err = g.Store.Update(ctx, func(t *store.Tx) (err error) { done, err = g.keepSomeEnded(t); return err })
	}
	return err
}

func (g *Giver) keepSomeEnded(t *store.Tx) (done bool, err error) {
	rows, next, err := t.Rows().ByBucket(string(ledger.BucketEnded), "", query.MaxPage)
	for _, r := range rows {
		unlist := func(r *store.Row) { r.Bucket = string(ledger.BucketNone) }
		err = errors.Join(err, g.Ledger.Relist(t, r.Chain, unlist))
	}
	return next == "", err
}

// giveEnded hands over a chain that has ended. Its row changes now, so that the successor hears of it when it asks
// what it has lost.
func (g *Giver) giveEnded(ctx context.Context, to string, row store.Row) error {
	out, err := g.EndedParcel(ctx, to, row.Chain)
	if err != nil {
		return fmt.Errorf("hand over ended chain %s: %w", row.Chain.Short(), err)
	}
	c := ledger.Change{Token: endedToken(g.Env, row.Chain), Sends: []ledger.Outgoing{out},
		Extra: func(t *store.Tx) error {
			err := g.Ledger.Relist(t, row.Chain, func(r *store.Row) {
				r.Bucket = string(ledger.BucketNone)
				r.Updated = g.Now().UnixMilli()
			})
			return errors.Join(err, countSent(t, row.Chain, func(v *order) { v.Ended++ }))
		}}
	if err = g.sendBelongings(ctx, &c, to, row); err == nil {
		_, err = g.Post.Commit(ctx, c)
	}
	return err
}

// EndedParcel carries a chain that has ended, with the rest of its dossier. A file that was lost does not keep the
// others here.
func (g *Giver) EndedParcel(ctx context.Context, to string, id digest.Digest) (ledger.Outgoing, error) {
	chain, s, err := g.Ledger.ChainHere(id)
	if err != nil {
		return ledger.Outgoing{}, env.AsNotFound("hand over", err)
	}
	body, files, err := g.withItsDossier(s, chain)
	if err != nil {
		return ledger.Outgoing{}, err
	}
	if files, err = g.present(ctx, files); err != nil {
		return ledger.Outgoing{}, err
	}
	return g.Post.Pack(ctx, to, id, message.KindEnded, body, files)
}

// present returns those files that are here, or can be fetched again.
func (g *Giver) present(ctx context.Context, files []dossier.Attachment) (here []dossier.Attachment, _ error) {
	for _, f := range files {
		held, err := g.Blobs.Has(ctx, f.Blob)
		if err == nil && !held {
			if err := g.Mender.Mend(ctx, f.Blob); err != nil {
				g.Log.Warn("a record is handed over without a lost file", "file", f.Blob.Short(), "err", err)
			}
			held, err = g.Blobs.Has(ctx, f.Blob)
		}
		if err != nil {
			return nil, err
		}
		if held {
			here = append(here, f)
		}
	}
	return here, nil
}
