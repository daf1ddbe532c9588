package office

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/replication"
)

// Inbox takes in the transfers that the courier brings, and answers each with a signed receipt.
type Inbox struct{ arrivals *Arrivals }

var _ replication.Inbox = Inbox{}

// Inbox returns the inbox of the office.
func (ar *Arrivals) Inbox() Inbox { return Inbox{ar} }

// Taken returns the receipt that was given for a transfer, and false if none was. It fails for a transfer for which
// this node still has no room.
func (in Inbox) Taken(ctx context.Context, id digest.Digest) (receipt signed.Record, given bool, err error) {
	err = in.arrivals.Store.View(func(t *store.Tx) error {
		receipt, given, err = t.Parcels().Receipt(id)
		return err
	})
	if err != nil {
		return receipt, false, fmt.Errorf("read the receipt of parcel %s: %w", id.Short(), err)
	}

	if !given {
		return receipt, false, in.arrivals.Quota.StillWaits(ctx, id)
	}
	return receipt, true, nil
}

// maxReceiptNote bounds the reason in a receipt, in bytes.
const maxReceiptNote = 500

// attempts bounds how often a transfer is judged again because its chain has grown meanwhile.
const attempts = 5

// Take commits the effect of a transfer once, and returns the signed receipt. Files are stored before the commit. A
// crash in between leaves files that a sweep removes, and the sender sends the transfer again.
func (in Inbox) Take(ctx context.Context, parcel replication.Parcel, body replication.Content) (signed.Record, error) {
	if err := in.arrivals.Clock.Ready(); err != nil { // a receipt is dated; the transfer comes again
		return signed.Record{}, err
	}
	in.arrivals.Regainer.AwaitOffice(ctx, parcel.Manifest.From)
	if r, ok := in.arrivals.Regainer.(interface{ AdmitTransfer(context.Context) error }); ok {
		if err := r.AdmitTransfer(ctx); err != nil {
			return signed.Record{}, err
		}
	}

	for range attempts {
		receipt, err := in.take(ctx, parcel, body)
		if errors.Is(err, store.ErrDestroyed) { // its sender has not read the certificate of destruction yet
			return in.settle(ctx, parcel, "", "", ledger.Change{})
		}
		if !errors.Is(err, store.ErrHeadMoved) {
			return receipt, err
		}
	}
	return signed.Record{}, fmt.Errorf("take parcel %s: its dossier changes too fast; it will be sent again",
		parcel.ID().Short())
}

// take is one attempt of [Inbox.Take].
func (in Inbox) take(ctx context.Context, parcel replication.Parcel, body replication.Content) (signed.Record, error) {
	ar, sender := in.arrivals, parcel.Manifest.From
	change, err := ar.judge(ctx, parcel, body)

	// A node that still recovers lost data refuses nothing for good: the transfer may fit what comes back.
	refusal, refused := errors.AsType[*message.Unwelcome](err)
	if refused && ar.Regainer.IsComplete() {
		ar.Log.Warn("parcel refused", "parcel", parcel.ID().Short(), "from", sender, "refusal", refusal.Why)
		return in.settle(ctx, parcel, refusal.Why, refusal.Note, ledger.Change{Extra: refusal.Evidence})
	}
	if err != nil {
		return signed.Record{}, err
	}

	// If this brings lost events back, the commit below finds that the head has moved.
	if err := ar.Regainer.CatchUp(ctx, change.Chain); err != nil {
		ar.Post.drop(change.Sends)
		return signed.Record{}, err
	}
	receipt, err := in.settle(ctx, parcel, "", "", change)
	if err != nil {
		return receipt, err
	}

	ar.Reach.HeardFrom(sender)
	ar.Log.Info("parcel taken", "trace", ar.Post.traceOf(change.Chain),
		"parcel", parcel.ID().Short(), "from", sender)
	ar.Post.announce(change, false)
	ar.Post.follow(ctx, change)
	return receipt, nil
}

// Refuse stores and returns a signed refusal.
func (in Inbox) Refuse(
	ctx context.Context, parcel replication.Parcel, why replication.Refusal, note string,
) (signed.Record, error) {
	if err := in.arrivals.Clock.Ready(); err != nil {
		return signed.Record{}, err
	}
	return in.settle(ctx, parcel, why, note, ledger.Change{})
}

// settle stores the receipt of a transfer and its effect in one commit, or returns the receipt that was given before.
// Why is "" for a transfer that is taken.
func (in Inbox) settle(
	ctx context.Context, parcel replication.Parcel, why replication.Refusal, note string, change ledger.Change,
) (signed.Record, error) {
	if len(note) > maxReceiptNote {
		note = strings.ToValidUTF8(note[:maxReceiptNote], "")
	}
	receipt, statement, err := in.arrivals.receipt(parcel, why, note, change)
	if err != nil {
		return signed.Record{}, fmt.Errorf("make the receipt of parcel %s: %w", parcel.ID().Short(), err)
	}

	var answer signed.Record
	repeated := false
	err = in.arrivals.Store.UpdateSigned(ctx, statement, func(t *store.Tx, signed signed.Record) error {
		earlier, given, err := t.Parcels().Receipt(parcel.ID())
		if err != nil || given {
			answer, repeated = earlier, given
			return err
		}

		answer = signed
		if err := in.arrivals.Post.Watches.Write(t, change); err != nil {
			return err
		}
		return t.Parcels().PutReceipt(signed, receipt)
	})

	// After a crash behind this commit, the sender asks again and gets the stored receipt.
	withoutEffect := err != nil || repeated
	if withoutEffect && !errors.Is(err, store.ErrUnsure) {
		in.arrivals.Post.drop(change.Sends)
	}
	return answer, err
}

// receipt returns the answer to a transfer, and the statement that is signed of it. The answer names the head of this
// node's log, which binds it to all that the node has signed before.
func (ar *Arrivals) receipt(
	parcel replication.Parcel, why replication.Refusal, note string, change ledger.Change,
) (replication.Receipt, store.Statement, error) {
	head, err := lifecycle.View(ar.Store, func(t *store.Tx) (replication.LogHead, error) { return t.LogHead() })
	if err != nil {
		return replication.Receipt{}, store.Statement{}, err
	}

	receipt := parcel.Answer(why, note, cmp.Or(change.TakenAt, ar.Now().Unix()))
	receipt.Log = &head
	receipt.Outcome = cmp.Or(change.Outcome, receipt.Outcome)

	body, err := receipt.Bytes()
	return receipt, store.Statement{Key: ar.Key(), Label: replication.ReceiptLabel, Body: body}, err
}
