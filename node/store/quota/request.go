package quota

import (
	"context"
	"sync"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store/blob"
)

// request is one request of an applicant, with what it has been charged.
type request struct {
	quota *Quota
	payer Payer

	mu      sync.Mutex
	charges []*charge
}

type requestKey struct{}

// Begin returns a context under which all that is stored is charged to a payer. Call end when the request is done: it
// stores the charges, and removes the files that nothing has come to name.
func (q *Quota) Begin(ctx context.Context, p Payer) (_ context.Context, end func()) {
	r := &request{quota: q, payer: p}
	metered := blob.Metered(context.WithValue(ctx, requestKey{}, r), func(to blob.Pending) blob.Pending {
		return &meteredFile{Pending: to, ctx: ctx, request: r}
	})
	return metered, func() {
		r.mu.Lock()
		defer r.mu.Unlock()
		q.settle(context.WithoutCancel(ctx), r.charges, true)
		q.mu.Lock()
		defer q.mu.Unlock()
		for _, c := range r.charges {
			c.busy = false
		}
	}
}

func (r *request) enter(c charge) {
	c.Payer, c.At, c.busy = r.payer, r.quota.here.Now().UnixMilli(), true
	if r.quota.enter(&c) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.charges = append(r.charges, &c)
	}
}

// chargeIfRoom charges the request of a context, if it has one. The error is a *Refusal where there is no room.
func chargeIfRoom(ctx context.Context, n need, c charge) error {
	r, ok := ctx.Value(requestKey{}).(*request)
	if !ok {
		return nil
	}
	n.Payer, n.bytes = r.payer, c.Bytes
	if err := r.quota.reserve(ctx, n); err != nil {
		return err
	}
	r.enter(c)
	r.quota.release(r.payer, n.bytes)
	return nil
}

// Draft charges a draft that is about to be stored, or refuses it. Like the functions below, it does nothing under a
// context that is not of [Quota.Begin].
func Draft(ctx context.Context, id string) error {
	return chargeIfRoom(ctx, need{text: true}, charge{Kind: draft, ID: id, Bytes: draftCost})
}

// Complaint charges a complaint that is about to be stored, or refuses it. It counts for [EndedLife].
func Complaint(ctx context.Context, token string) error {
	return chargeIfRoom(ctx, need{text: true}, charge{Kind: complaint, ID: token, Bytes: recordCost})
}

// Record charges a submission or reply that is about to be stored. It never refuses: its draft had room.
func Record(ctx context.Context, chain, id digest.Digest) {
	if r, ok := ctx.Value(requestKey{}).(*request); ok {
		r.enter(charge{Kind: record, ID: id.String(), Of: chain, Bytes: recordCost})
	}
}

// Parcel charges the copy of some files that is about to be packed for another office, or refuses it.
func Parcel(ctx context.Context, chain, id digest.Digest, files []dossier.Attachment) error {
	if len(files) == 0 {
		return nil
	}
	c := charge{Kind: parcel, ID: id.String(), Of: chain}
	for _, f := range files {
		c.Bytes += f.Sealed
	}
	return chargeIfRoom(ctx, need{parcel: true}, c)
}

// meteredFile counts a file while it comes, so that many at once do not pass the bounds either.
type meteredFile struct {
	blob.Pending
	ctx      context.Context
	request  *request
	reserved int64
}

func (f *meteredFile) Write(b []byte) (int, error) {
	n := need{Payer: f.request.payer, bytes: int64(len(b))}
	if f.reserved == 0 {
		n.bytes += fileCost
	}
	if err := f.request.quota.reserve(f.ctx, n); err != nil {
		return 0, err
	}
	f.reserved += n.bytes
	return f.Pending.Write(b)
}

func (f *meteredFile) Keep(name digest.Digest) error {
	f.request.enter(charge{Kind: file, ID: name.String(), Of: name, Bytes: f.reserved})
	return f.Pending.Keep(name)
}

func (f *meteredFile) Drop() {
	f.Pending.Drop()
	f.request.quota.release(f.request.payer, f.reserved)
	f.reserved = 0
}
