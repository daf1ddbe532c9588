package office

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/record"
	"motcua/node/content"
	"motcua/node/ledger"
	"motcua/node/store"
	"motcua/replication"
)

// Inbox takes parcels in; it is the courier's replication.Inbox.
type Inbox struct{ arrivals *Arrivals }

var _ replication.Inbox = Inbox{}

// Inbox returns the inbox of the office.
func (ar *Arrivals) Inbox() Inbox { return Inbox{ar} }

// Taken returns the receipt given for a parcel, false if none was. It fails for one that still has no room here.
func (in Inbox) Taken(ctx context.Context, id digest.Digest) (r record.Record, ok bool, err error) {
	err = in.arrivals.Store.View(func(t *store.Tx) error { r, ok, err = t.Parcels().Receipt(id); return err })
	if err == nil && !ok {
		err = in.arrivals.Quota.StillWaits(ctx, id)
	}
	return r, ok, err
}

// maxReceiptNote bounds the reason in a receipt, in bytes.
const maxReceiptNote = 500

// attempts bounds how often a content is decided anew because the chain it touches has grown meanwhile.
const attempts = 5

// Take commits the effect of a parcel once and returns the signed receipt. Files are stored before the commit: a crash
// in between leaves files that a sweep removes, and the parcel is sent again.
func (in Inbox) Take(ctx context.Context, p replication.Parcel, c replication.Content) (record.Record, error) {
	if err := in.arrivals.Clock.Ready(); err != nil { // a receipt is dated; the parcel comes again
		return record.Record{}, err
	}
	in.arrivals.Regainer.AwaitOffice(ctx, p.Manifest.From)
	for range attempts {
		r, err := in.take(ctx, p, c)
		if errors.Is(err, store.ErrDestroyed) { // its sender has not read the certificate yet
			return in.settle(ctx, p, "", "", ledger.Change{})
		}
		if !errors.Is(err, store.ErrHeadMoved) {
			return r, err
		}
	}
	return record.Record{}, fmt.Errorf("take parcel %s: its dossier changes too fast; it will be sent again",
		p.ID().Short())
}

func (in Inbox) take(ctx context.Context, p replication.Parcel, c replication.Content) (record.Record, error) {
	ch, err := in.arrivals.judge(ctx, p, c)
	if u, ok := errors.AsType[*content.Unwelcome](err); ok && in.arrivals.Regainer.IsComplete() {
		in.arrivals.Log.Warn("parcel refused", "parcel", p.ID().Short(), "from", p.Manifest.From, "refusal", u.Why)
		return in.settle(ctx, p, u.Why, u.Note, ledger.Change{Extra: u.Evidence})
	}
	if err != nil {
		return record.Record{}, err
	}
	if err := in.arrivals.Regainer.CatchUp(ctx, ch.Chain); err != nil { // nobody waits for a parcel: it comes again
		in.arrivals.Post.drop(ch.Sends)
		return record.Record{}, err
	}
	// If the chain has just come back, its head has moved.
	r, err := in.settle(ctx, p, "", "", ch)
	if err == nil {
		in.arrivals.Reach.HeardFrom(p.Manifest.From)
		in.arrivals.Log.Info("parcel taken", "trace", in.arrivals.Post.traceOf(ch.Chain, ch.Rows...),
			"parcel", p.ID().Short(), "from", p.Manifest.From)
		in.arrivals.Post.announce(ch, false)
		in.arrivals.Post.Watches.Follow(ctx, ch)
	}
	return r, err
}

// Refuse stores and returns a signed refusal.
func (in Inbox) Refuse(
	ctx context.Context, p replication.Parcel, why replication.Refusal, note string,
) (record.Record, error) {
	if err := in.arrivals.Clock.Ready(); err != nil {
		return record.Record{}, err
	}
	return in.settle(ctx, p, why, note, ledger.Change{})
}

// settle stores the receipt of a parcel with its effect, or returns the receipt given before.
func (in Inbox) settle(
	ctx context.Context, p replication.Parcel, why replication.Refusal, note string, ch ledger.Change,
) (record.Record, error) {
	if len(note) > maxReceiptNote {
		note = strings.ToValidUTF8(note[:maxReceiptNote], "")
	}
	receipt, st, err := in.arrivals.receipt(p, why, note, ch)
	if err != nil {
		return record.Record{}, err
	}
	var out record.Record
	repeated := false
	err = in.arrivals.Store.UpdateSigned(ctx, st, func(t *store.Tx, signed record.Record) error {
		old, given, err := t.Parcels().Receipt(p.ID())
		if err != nil || given {
			out, repeated = old, given
			return err
		}
		out = signed
		if err := in.arrivals.Post.Watches.Write(t, ch); err != nil {
			return err
		}
		return t.Parcels().PutReceipt(signed, receipt)
	})
	// A crash after this commit: the sender asks again and gets the receipt that is stored.
	if (err != nil || repeated) && !errors.Is(err, store.ErrUnsure) {
		in.arrivals.Post.drop(ch.Sends)
	}
	return out, err
}

// receipt is the answer to a parcel, bound to all that this node has signed before, and what is to be signed of it.
func (ar *Arrivals) receipt(
	p replication.Parcel, why replication.Refusal, note string, ch ledger.Change,
) (v replication.Receipt, st store.Statement, err error) {
	var head replication.LogHead
	if err = ar.Store.View(func(t *store.Tx) (err error) { head, err = t.LogHead(); return err }); err != nil {
		return v, st, err
	}
	v = p.Answer(why, note, cmp.Or(ch.TakenAt, ar.Now().Unix()))
	v.Log, v.Outcome = &head, cmp.Or(ch.Outcome, v.Outcome)
	b, err := v.Bytes()
	return v, store.Statement{Key: ar.Key(), Label: replication.ReceiptLabel, Body: b}, err
}
