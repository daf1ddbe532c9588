package officetest

import (
	"bytes"
	"context"
	"errors"
	"io"
	"testing"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/replication"
	"motcua/replication/replicationtest"
	"motcua/replication/spool"
)

// Peers carry questions, through the wire encoding.
type Peers struct {
	p    *Province
	from directory.OfficeCode
}

// Ask has another office answer, unless the line of either is cut.
func (s Peers) Ask(
	ctx context.Context, to replication.Name, q peer.Question,
) (a peer.Answer, r io.ReadCloser, err error) {
	n, ok := s.p.Offices[directory.OfficeCode(to)]
	if !ok || s.p.isCut(s.from) || s.p.isCut(n.Code) {
		return a, nil, ErrLine
	}
	if s.p.Line != nil {
		long, err := s.p.Line(q)
		if env.Wait(ctx, long); err != nil || ctx.Err() != nil {
			return a, nil, errors.Join(err, ctx.Err())
		}
	}
	a, r = n.Answers.Serve(ctx, replication.Name(s.from), OverWire(s.p.T, q, peer.MaxQuestion))
	return OverWire(s.p.T, a, peer.MaxAnswer), r, nil
}

func (p *Province) isCut(code directory.OfficeCode) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.Cut[code]
}

// Peers returns the other offices as one office reaches them.
func (p *Province) Peers(from directory.OfficeCode) Peers { return Peers{p, from} }

// OverWire encodes and decodes a value, which must fit in limit bytes.
func OverWire[T any](t *testing.T, v T, limit int) (out T) {
	b, err := cbor.Marshal(v)
	if err == nil {
		err = cbor.Unmarshal(b, &out)
	}
	if err != nil || len(b) > limit {
		t.Errorf("%T of %d bytes does not cross the wire: %v", v, len(b), err)
	}
	return out
}

// Carry takes every waiting parcel between two offices whose lines are up to its recipient, and returns how many
// arrived.
func (p *Province) Carry() (arrived int) {
	p.T.Helper()
	for _, from := range []directory.OfficeCode{Island, District, Commune, Successor, Labour, Land} {
		if p.Offices[from] != nil {
			arrived += p.CarryFrom(from)
		}
	}
	return arrived
}

// CarryFrom is Carry for the parcels of one office.
func (p *Province) CarryFrom(from directory.OfficeCode) (arrived int) {
	p.T.Helper()
	n := p.Offices[from]
	names, err := n.Post.Outbox().Peers(p.T.Context())
	Must(p.T, err)
	for _, to := range names {
		if p.isCut(from) || p.isCut(directory.OfficeCode(to)) {
			continue
		}
		for _, parcel := range replicationtest.Waiting(p.T, n.Post.Outbox(), to, 100) {
			p.Deliver(n, p.Offices[directory.OfficeCode(to)], parcel)
			arrived++
		}
	}
	return arrived
}

// Deliver brings a parcel twice, checks that both get the same receipt, and settles it at its sender.
func (p *Province) Deliver(from, to *Node, parcel replication.Parcel) {
	p.T.Helper()
	ctx := p.T.Context()
	c := p.unpack(from, to, parcel)
	first, err := to.Arrivals.Inbox().Take(ctx, parcel, c)
	if errors.Is(err, spool.ErrNoRoom) && p.freeBytes(to.Code) < plentyOfSpace {
		Must(p.T, to.Spool.Drop(parcel.ID())) // the sender keeps the parcel until the test frees the disk
		return
	}
	if err != nil && p.Patient {
		return
	}
	if err != nil {
		p.T.Fatalf("%s takes a parcel of %s: %v", to.Code, from.Code, err)
	}
	again, err := to.Arrivals.Inbox().Take(ctx, parcel, c) // every parcel comes twice
	if err != nil || again.ID() != first.ID() || !bytes.Equal(again.Signature, first.Signature) {
		p.T.Fatalf("a repeat gets another receipt: %v", err)
	}
	to.Spool.Drop(parcel.ID())
	if from.ReceiptsToLose > 0 {
		from.ReceiptsToLose--
		return
	}
	peer, _ := p.Book.Resolve(parcel.Manifest.To)
	v, err := replication.VerifyReceipt(parcel, first, peer)
	Must(p.T, err)
	for range 2 {
		if err := from.Post.Outbox().Settle(ctx, parcel, first, v); err != nil &&
			directory.CodeOf(err) != directory.Conflict {
			p.T.Fatal(err)
		}
	}
}

func (p *Province) copyChunks(from, to *Node, parcel replication.Parcel) {
	p.T.Helper()
	if from == to { // a successor reports to itself while the asking chain is on its way
		return
	}
	in, err := to.Spool.Receive(parcel)
	Must(p.T, err)
	for i := range parcel.Manifest.Chunks {
		b, err := from.Spool.Chunk(parcel.ID(), i)
		Must(p.T, err)
		Must(p.T, in.Put(i, b))
	}
}

// Send packs a content at one office for another and has it taken.
func (p *Province) Send(
	from, to directory.OfficeCode, k message.Kind, body any, files ...dossier.Attachment,
) (replication.Receipt, error) {
	p.T.Helper()
	out, err := p.Offices[from].Post.Pack(p.T.Context(), string(to), digest.Digest{}, k, body, files)
	Must(p.T, err)
	return p.Take(from, to, out.Parcel)
}

// Take has a parcel taken and returns the receipt, of which the sender hears nothing.
func (p *Province) Take(from, to directory.OfficeCode, parcel replication.Parcel) (replication.Receipt, error) {
	p.T.Helper()
	n := p.Offices[to]
	c := p.unpack(p.Offices[from], n, parcel)
	r, err := n.Arrivals.Inbox().Take(p.T.Context(), parcel, c)
	if err != nil {
		return replication.Receipt{}, err
	}
	return replication.ReadReceipt(r)
}

// Report does what Background does, once.
func (p *Province) Report() {
	p.T.Helper()
	for _, n := range p.Offices {
		if err := errors.Join(n.ReportTracks(p.T.Context()), n.Auditor.Deposits.Sync(p.T.Context()),
			n.Accounts.ConfirmProvisional(p.T.Context())); err != nil && !errors.Is(err, ErrLine) {
			p.T.Fatal(err)
		}
		n.Accounts.RefreshStaff(p.T.Context())
	}
}

// unpack brings a parcel to a node, and opens it there.
func (p *Province) unpack(from, to *Node, parcel replication.Parcel) replication.Content {
	p.T.Helper()
	p.copyChunks(from, to, parcel)
	key, err := spool.OpenKey(parcel, to.Identity.Seal)
	Must(p.T, err)
	c, err := to.Spool.Unpack(parcel, key)
	Must(p.T, err)
	return c
}
