package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// An office that closes hands over what is unfinished there to the one that takes its work over, and then what has
// ended: see ended.go. An admin orders it once the office is closed; from then on the node does it by itself, also for
// what arrives later. A plan needs no order: see plan.go.
//
// Each chain goes by itself: the event that ends this office's part and the parcel for the
// successor are one commit, and until the successor's receipt the chain is under way and nobody writes it.

// Giver hands over the dossiers of an office that has closed.
type Giver struct {
	*env.Env
	Ledger *ledger.Ledger
	Looks  *ledger.Looks
	Mender interface {
		Mend(context.Context, digest.Digest) error
	}
	Post interface {
		Commit(context.Context, ledger.Change) (string, error)
		Pack(context.Context, string, digest.Digest, message.Kind, any, []dossier.Attachment) (ledger.Outgoing, error)
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
	}
	Rights interface {
		RequireAdmin(op string, a directory.Account) error
	}
	Asker      *peer.Asker
	Belongings map[string]Belonging // beside those that the tables declare

	extracted time.Time            // guarded by giving
	giving    sync.Mutex           // one round at a time
	wake      job.Signal           // there may be something to hand over
	hindered  atom.Pointer[string] // why not all could be handed over, the last time
	window    int                  // chains under way at once; zero for handOverWindow
}

// handOverWindow is how many chains are under way at once: what they carry stands in the spool beside the files
// themselves, and nobody can act on them.
const handOverWindow = 500

// Jobs hand over at the start, when it is ordered, and now and then.
func (g *Giver) Jobs() []job.Job {
	return []job.Job{{Name: "dossiers/handover", Do: g.giveNow, Every: env.RefreshEvery, Wake: g.wake.Sent}}
}

// Wake makes the job look for what is to be handed over.
func (g *Giver) Wake() { g.wake.Send() }

// giveNow hands over what it can, and keeps what was in the way to be seen.
func (g *Giver) giveNow(ctx context.Context) error {
	err := g.GiveAll(ctx)
	switch {
	case err == nil:
		atom.Store(&g.hindered, nil)
	case ctx.Err() == nil:
		why := err.Error()
		atom.Store(&g.hindered, &why)
	}
	return err
}

// handedOn are the lists of what is unfinished.
func handedOn() []ledger.Bucket {
	return []ledger.Bucket{
		ledger.BucketNew, ledger.BucketArrived, ledger.BucketWork, ledger.BucketAsked, ledger.BucketWait,
		ledger.BucketReturn,
	}
}

// GiveAll hands over what order or plan says, the unfinished first, as long as not too much is under way. What fails
// is tried again the next time, and does not hold up the rest.
func (g *Giver) GiveAll(ctx context.Context) error {
	g.giving.Lock()
	defer g.giving.Unlock()
	return errors.Join(g.returnBooks(ctx), g.askFormerSuccessors(ctx), g.giveIfClosed(ctx))
}

func (g *Giver) giveIfClosed(ctx context.Context) error {
	if err := g.listEnded(ctx); err != nil {
		return err
	}
	v, err := g.ordered()
	f, _ := g.Directory.Office(g.Code)
	// An old edition may have told of a closing that was cancelled.
	if listed := v.After != "" || v.Listed; listed && !g.HasClosed() || v.To != "" && reopened(f, g.Today()) {
		if err := g.keepEnded(ctx); err != nil {
			return err
		}
		return dropOrder(ctx, g.Store, reopened(f, g.Today()))
	}
	if err != nil || !g.HasClosed() {
		return err
	}
	r, heirs := round{g, v, map[directory.OfficeCode]error{}}, g.heirs(f)
	switch {
	case slices.Contains(heirs, v.To):
		heirs = []directory.OfficeCode{v.To}
	case g.planned() && len(heirs) > 0:
		r.order = order{}
	case v.To != "" || v.Sent+v.Ended > 0: // the successor has closed too, or dossiers go by their codes
		return r.giveRecords(ctx)
	default:
		return nil
	}
	// The outbox sends the pages before the dossiers that have ended.
	fault := r.giveAll(ctx, heirs)
	err = r.giveRecords(ctx)
	return cmp.Or(fault, err)
}

func (r round) giveAll(ctx context.Context, heirs []directory.OfficeCode) (fault error) {
	for _, to := range heirs {
		if r.Routes.Receives(string(to)) {
			fault = cmp.Or(fault, r.giveCommon(ctx, to))
		}
	}
	if c, _, err := r.Closure(); err != nil || c.Left+c.Ended == 0 {
		return cmp.Or(err, fault)
	}
	if err := r.anyReady(ctx, heirs); err != nil {
		return err
	}
	for _, b := range append(handedOn(), ledger.BucketEnded) {
		full, err := r.giveList(ctx, b, r.give)
		if fault == nil {
			fault = err
		}
		if full {
			break // the next receipt goes on
		}
	}
	return fault
}

// giveList hands over what stands in a list, until too much is under way.
func (g *Giver) giveList(
	ctx context.Context, b ledger.Bucket, give func(context.Context, store.Row) error,
) (full bool, fault error) {
	for from := store.Cursor(""); ctx.Err() == nil; {
		var rows []store.Row
		err := g.Store.View(func(t *store.Tx) (err error) {
			rows, from, err = t.Rows().ByBucket(string(b), from, query.MaxPage)
			return err
		})
		for _, r := range rows {
			if g.isOnItsWay(r) {
				continue // the receipt that sets its date comes here
			}
			if full, errNow := g.isFull(b); full || errNow != nil {
				return true, errors.Join(fault, err, errNow)
			}
			err = cmp.Or(err, give(ctx, r))
		}
		if fault == nil {
			fault = err
		}
		if from == "" {
			return false, fault
		}
	}
	return true, fault
}

// isOnItsWay tells whether a dossier has not reached the office in charge. A row also lacks its due date while the
// clock stands.
func (g *Giver) isOnItsWay(r store.Row) bool {
	if ledger.Bucket(r.Bucket) != ledger.BucketWait || r.Code == "" || r.Due != 0 {
		return false
	}
	_, s, err := g.Ledger.ChainHere(r.Chain)
	return err == nil && s.OnItsWay()
}

// isFull tells whether as much of a list is under way as may be.
func (g *Giver) isFull(b ledger.Bucket) (bool, error) {
	v, err := g.ordered()
	if b == ledger.BucketEnded {
		return v.Ended-v.EndedTaken >= cmp.Or(g.window, handOverWindow)/endedShare, err
	}
	return v.Sent-v.Taken >= cmp.Or(g.window, handOverWindow), err
}

// maxHandedOver bounds the dossiers that are named to be handed over at once.
const maxHandedOver = 500

// Give hands over what this office has of some dossiers, by their codes and by an admin: where several offices take
// over, each gets its own. Nothing is handed over where a code is not of a dossier that this office has.
func (g *Giver) Give(ctx context.Context, actor directory.Account, to directory.OfficeCode, codes []string) error {
	if err := g.Rights.RequireAdmin("hand over", actor); err != nil {
		return err
	}
	return g.giveSome(ctx, order{To: to, Account: actor.ID, Name: actor.Name}, codes)
}

// GiveHere is Give for the tools of this machine.
func (g *Giver) GiveHere(ctx context.Context, to directory.OfficeCode, codes []string) error {
	return g.giveSome(ctx, order{To: to}, codes)
}

func (g *Giver) giveSome(ctx context.Context, v order, codes []string) error {
	closing, err := g.mayHandOver(v.To)
	if err != nil {
		return err
	}
	rows, err := g.handedOnBy(codes)
	for _, r := range rows {
		if err == nil {
			err = g.giveOne(ctx, v, closing, r)
		}
	}
	return err
}

// handedOnBy are the rows of what this office has of dossiers with these codes.
func (g *Giver) handedOnBy(codes []string) (out []store.Row, err error) {
	if len(codes) > maxHandedOver {
		return nil, directory.Errorf("hand over", directory.Invalid, "%d codes, at most %d at once",
			len(codes), maxHandedOver)
	}
	err = g.Store.View(func(t *store.Tx) error {
		for _, typed := range codes {
			code, ok := dossier.NormalCode(typed)
			if !ok {
				return directory.Errorf("hand over", directory.Invalid, "%.40q is no dossier code", typed)
			}
			rows, err := query.SearchCode(t, code, ledger.MaxShared)
			if err != nil {
				return err
			}
			rows = slices.DeleteFunc(rows, func(r store.Row) bool {
				return !slices.Contains(handedOn(), ledger.Bucket(r.Bucket)) && !g.endedHere(r)
			})
			if len(rows) == 0 {
				return directory.Errorf("hand over", directory.Invalid,
					"dossier %s is not here, or was handed over", code)
			}
			out = append(out, rows...)
		}
		return nil
	})
	return out, err
}

// giveOne hands one chain over. A crash before the commit leaves a parcel that a sweep removes; after it the courier
// finds the parcel in the outbox.
func (g *Giver) giveOne(ctx context.Context, v order, closing dossier.Closing, row store.Row) error {
	if g.endedHere(row) {
		return g.giveEnded(ctx, closing.To, row)
	}
	act := g.System()
	if v.Account != "" {
		act.Account, act.Name, act.Roles = v.Account, v.Name, []directory.Role{directory.Admin}
	}
	h, begun, err := g.begun(act, closing, row)
	if err != nil {
		return fmt.Errorf("hand over chain %s: %w", row.Chain.Short(), err)
	}
	e, err := dossier.HandOver(h.State, act, closing)
	if err != nil {
		return fmt.Errorf("hand over chain %s: %w", row.Chain.Short(), err)
	}
	signed, next, err := g.Ledger.Sign(h.State, e)
	if err != nil {
		return err
	}
	c := ledger.Change{
		Chain: next.Chain, Events: append(begun, signed),
		Extra: func(t *store.Tx) error { return countSent(t, row.Chain, func(v *order) { v.Sent++ }) },
	}
	if len(begun) == 0 {
		c.Expect = h.State.Head
	}
	out, err := g.Parcel(ctx, next, append(h.Chain[:len(h.Chain):len(h.Chain)], signed))
	if err != nil {
		return err
	}
	c.Sends = []ledger.Outgoing{out}
	g.Ledger.Lists(&c)
	if err = g.sendBelongings(ctx, &c, closing.To, row); err == nil {
		_, err = g.Post.Commit(ctx, c)
	}
	return err
}
