package server

import (
	"bytes"
	"cmp"
	"context"
	"log/slog"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/edition"
	"motcua/directory/securitylog"
	"motcua/directory/server/cluster"
	"motcua/directory/state"
	"motcua/replication/transport"
)

// The times of an enrolment.
const (
	enrolTime = 10 * time.Second // for what a server does, the wait for an edition that knows the node included
	keepTime  = time.Minute      // for the machine to take in and keep what it is given
)

// maxHeld bounds what a machine says of the edition that it has kept, in bytes.
const maxHeld = 64

// enrolService answers machines that come with a token.
type enrolService struct {
	store    *store
	member   *membership
	keyAdmin *keyAdmin
	shelf    *shelf
	log      *slog.Logger
}

// enrol serves whoever holds a token. The machine is given what it will work with, and says that it has verified and
// kept it; only then does it become the office's, and the key of the one before is revoked.
func (s *enrolService) enrol(ctx context.Context, from transport.Caller, st *transport.Stream) {
	defer context.AfterFunc(ctx, st.Cancel)()
	a, err := s.hear(ctx, from, st)
	if err != nil {
		s.refuse(from, st, err)
		return
	}
	st.SetStall(keepTime)
	if err := s.give(ctx, from, st, 0, edition.Held{}); err != nil {
		return
	}
	var held edition.Held
	if err := st.Receive(&held, maxHeld); err != nil {
		s.log.Warn("enrolment broken off: nothing has changed", "office", a.Office, "addr", from.Addr, "err", err)
		return
	}
	s.admit(ctx, from, st, a, held)
}

// retiredEnrolProtocols are those of the releases before 0.7.
var retiredEnrolProtocols = []string{"enrol/1", "enrol/2"}

// turnAway tells the holder of a token that the program is too old. The token stays good.
func (s *enrolService) turnAway(ctx context.Context, from transport.Caller, st *transport.Stream) {
	_, err := s.hear(ctx, from, st)
	s.refuse(from, st, cmp.Or(err, error(errTooOld)))
}

// hear takes an application in and judges it. Nothing changes.
func (s *enrolService) hear(
	ctx context.Context, from transport.Caller, st *transport.Stream,
) (a client.Application, err error) {
	var q client.EnrolRequest
	st.SetDeadline(time.Now().Add(enrolTime))
	if err := st.Receive(&q, client.MaxEnrol); err != nil {
		return a, err
	}
	if a, err = s.checkApplication(from, q); err != nil {
		return a, err
	}
	return a, s.keyAdmin.mayEnrol(ctx, a)
}

// refuse tells the applicant why nothing came of it.
func (s *enrolService) refuse(from transport.Caller, st *transport.Stream, err error) {
	securitylog.Write(securitylog.WithOrigin(context.Background(), "", from.Addr), s.log, "enrol", securitylog.Refused,
		"")
	s.log.Warn("enrolment refused", "addr", from.Addr, "err", err)
	st.SetStall(enrolTime)
	st.Send(client.EnrolResponse{Failure: failure(s.log, client.Request{}, from, err)})
}

// admit makes the applicant the office's machine, and answers with an edition that knows it.
func (s *enrolService) admit(
	ctx context.Context, from transport.Caller, st *transport.Stream, a client.Application, held edition.Held,
) {
	done, err := s.store.change(securitylog.WithOrigin(ctx, a.Office, from.Addr), enrolment(a))
	if err != nil {
		s.refuse(from, st, err)
		return
	}
	s.log.Info("node enrolled", "office", a.Office, "addr", a.Addr)
	s.give(ctx, from, st, done.Index, held)
}

func enrolment(a client.Application) *command.Enrol {
	return &command.Enrol{Hash: a.Token, Identity: a.Identity, Addr: a.Addr, Portal: a.Portal}
}

// give sends the genesis, and an edition of the tables as they were at the index, or later.
func (s *enrolService) give(
	ctx context.Context, from transport.Caller, st *transport.Stream, index uint64, held edition.Held,
) error {
	r, err := s.gift(ctx, index, held)
	if err != nil {
		s.refuse(from, st, err)
		return err
	}
	if err = st.Send(r); err != nil {
		s.log.Debug("answer not sent", "addr", from.Addr, "err", err)
	}
	return err
}

func (s *enrolService) gift(
	ctx context.Context, index uint64, held edition.Held,
) (r client.EnrolResponse, err error) {
	ctx, cancel := context.WithTimeout(ctx, enrolTime)
	defer cancel()
	if err = s.awaitEdition(ctx, index); err != nil {
		return r, err
	}
	if r.Edition, err = s.shelf.Update(held); err == nil && len(r.Edition) == 0 { // it holds the newest
		r.Edition, err = s.shelf.Update(edition.Held{})
	}
	if err == nil {
		r.Genesis, err = s.member.genesis.Bytes()
	}
	return r, err
}

// checkApplication checks that the applicant holds the token, the TLS key of the connection and the signing key.
func (s *enrolService) checkApplication(
	from transport.Caller, q client.EnrolRequest,
) (a client.Application, err error) {
	deny := func(format string, v ...any) error { return directory.Errorf("enrol", directory.Denied, format, v...) }
	if err := cbor.Unmarshal(q.Application.Body, &a); err != nil {
		return a, err
	}
	token := directory.Token{Office: a.Office, Secret: q.Secret}
	switch {
	case a.Version != 1:
		return a, directory.Errorf("enrol", directory.Newer,
			"application of format %d, this server reads 1: upgrade the server", a.Version)
	case a.Genesis != s.member.genesis.Digest():
		return a, deny("this token is of another province")
	case token.Hash() != a.Token:
		return a, deny("the application is not for this token")
	case !bytes.Equal(a.Identity.TLS, from.TLSPoint):
		return a, deny("the connection's key does not match the application")
	}
	keys, err := a.Identity.Keys()
	if err != nil {
		return a, deny("malformed keys")
	}
	if err := q.Application.Verify(keys.Sign, client.EnrolLabel); err != nil {
		return a, deny("the applicant has not shown that it holds its signing key")
	}
	return a, nil
}

// awaitEdition waits for a complete edition of the public tables as they were at the index, or later.
func (s *enrolService) awaitEdition(ctx context.Context, index uint64) error {
	var public uint64
	err := s.store.read(ctx, cluster.AtLeast(index), func(r state.Reader) (err error) {
		public, err = state.PublicIndex(r)
		return err
	})
	for err == nil {
		changed := s.shelf.news.next()
		if h := s.store.complete(); h.Number > 0 && h.Index >= public {
			return nil
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return directory.Errorf("enrol", directory.NoLeader,
				"the next edition is not signed yet: try again with the same token")
		}
	}
	return err
}
