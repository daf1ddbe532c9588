package server

import (
	"context"
	"sync/atomic"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/edition"
	"motcua/directory/state"
	"motcua/replication/transport"
)

// maxLostEditions bounds those in memory. The rate of showing keeps one office below it.
const maxLostEditions = 4

// lostEditions revokes keys again by the editions that a recovery has lost. It trusts their signatures, never the
// node that shows them.
type lostEditions struct {
	nodes   *nodeService
	reading atomic.Int32
}

func (s *lostEditions) serve(ctx context.Context, from transport.Caller, st *transport.Stream) {
	st.SetDeadline(time.Now().Add(client.LostEditionTime))
	var r client.Response
	if err := s.take(ctx, from, st); err != nil {
		r.Failure = failure(s.nodes.log, client.Request{}, from, err)
	}
	if err := st.Send(r); err != nil {
		s.nodes.log.Debug("answer not sent", "peer", from.Peer.Name, "err", err)
	}
}

func (s *lostEditions) take(ctx context.Context, from transport.Caller, st *transport.Stream) error {
	const op = "revoke again"
	defer s.reading.Add(-1)
	if s.reading.Add(1) > maxLostEditions || !s.nodes.limits.take(showing, string(from.Peer.Name)) {
		return directory.Errorf(op, directory.Exhausted, "too many editions are shown: wait five minutes")
	}
	trust, err := readFresh(ctx, s.nodes.store, func(r state.Reader) (edition.Trust, error) {
		trust, taken, err := state.LostTrust(r, s.nodes.now().Unix())
		if err == nil && !taken {
			err = directory.Errorf(op, directory.Denied, "no recovery of the last 30 days is on record")
		}
		return trust, err
	})
	if err != nil {
		return err
	}
	e, err := receiveEdition(st, trust)
	if err != nil {
		return directory.Errorf(op, directory.Invalid, "%v", err)
	}
	return s.revoke(ctx, e)
}

func receiveEdition(st *transport.Stream, trust edition.Trust) (*edition.Edition, error) {
	var packed []byte
	if err := st.Receive(&packed, edition.MaxSigned); err != nil {
		return nil, err
	}
	signed, err := edition.Receive(packed, edition.Held{}, func() ([]byte, error) { return nil, edition.ErrBase })
	if err != nil {
		return nil, err
	}
	return signed.Verify(trust)
}

// revoke may miss a key that is taken meanwhile. The node then shows its edition again.
func (s *lostEditions) revoke(ctx context.Context, lost *edition.Edition) error {
	present, err := readFresh(ctx, s.nodes.store, state.Nodes)
	if err != nil {
		return err
	}
	for _, n := range edition.Revived(lost.Nodes, present) {
		s.nodes.log.Warn("a lost edition shows a key as revoked", "office", n.Office, "edition", lost.Number)
		revoke := command.Revoke{Office: n.Office, Key: n.Identity.ID(), Reason: n.Reason}
		if _, err := s.nodes.store.change(ctx, &command.RevokeAgain{Revoke: revoke, At: n.Revoked}); err != nil {
			return err
		}
	}
	return nil
}
