package follow

import (
	"context"
	"errors"

	"motcua/directory/client"
	"motcua/directory/edition"
	"motcua/replication"
	"motcua/replication/link"
)

// editionProtocol is how nodes of an earlier version hand on editions: whole. See client.EditionProtocol.
const editionProtocol = "edition/1"

type editionQuestion struct {
	Have uint64 `cbor:"1,keyasint"`
	// Epoch is that of the members whom the asker trusts: see replica.Replica.BytesFor.
	Epoch uint64 `cbor:"2,keyasint,omitempty"`
}

type editionAnswer struct {
	Edition []byte `cbor:"1,keyasint"` // empty: none that is newer
}

// handOut answers a peer that asks for an edition.
func (f *Follower) handOut(ctx context.Context, from link.Caller, s *link.Stream) {
	if err := f.editions.Serve(ctx, from, s); err != nil {
		f.cfg.Log.Debug("edition not handed out", "peer", from.Peer.Name, "err", err)
	}
}

// serveEdition hands the edition at hand to a peer of an earlier version.
func (f *Follower) serveEdition(ctx context.Context, from link.Caller, s *link.Stream) {
	if err := sendEdition(ctx, s, f.cfg.Replica); err != nil {
		f.cfg.Log.Debug("edition not sent", "peer", from.Peer.Name, "err", err)
	}
}

// editions is where the edition at hand comes from.
type editions interface {
	Number() uint64
	BytesFor(epoch uint64) []byte
}

// sendEdition answers one question for an edition.
func sendEdition(ctx context.Context, s *link.Stream, at editions) error {
	ctx, cancel := context.WithTimeout(ctx, editionTime)
	defer cancel()
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(editionStall)
	var q editionQuestion
	if err := s.Receive(&q, maxQuestion); err != nil {
		return err
	}
	var a editionAnswer
	if at.Number() > q.Have {
		a.Edition = at.BytesFor(q.Epoch)
	}
	return s.Send(a)
}

// askEdition takes the edition of a peer if it is newer. Coming is called once it begins to come.
func (f *Follower) askEdition(ctx context.Context, from replication.Name, coming func()) error {
	return f.takeFrom(func(held edition.Held) ([]byte, error) {
		b, err := client.AskEdition(ctx, f.cfg.Link, from, held, 0, coming)
		if r, ok := errors.AsType[*link.Refused](err); ok && r.Why == link.UnknownProtocol {
			return receiveEdition(ctx, f.cfg.Link, from, editionQuestion{held.Number, held.Epoch})
		}
		return b, err
	})
}

// receiveEdition asks a peer for an edition newer than the one at hand; nothing: it has none.
func receiveEdition(ctx context.Context, l *link.Link, from replication.Name, q editionQuestion) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, editionTime)
	defer cancel()
	s, err := l.Dial(ctx, from, editionProtocol)
	if err != nil {
		return nil, err
	}
	defer s.Cancel()
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(editionStall)
	if err := s.Send(q); err != nil {
		return nil, err
	}
	var a editionAnswer
	err = s.Receive(&a, edition.MaxSigned+1024)
	return a.Edition, err
}
