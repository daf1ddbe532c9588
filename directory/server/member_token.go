package server

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/datadir"
	"motcua/directory/securitylog"
	"motcua/replication"
	"motcua/replication/transport"
)

const (
	joinProtocol  = "join/1"
	joinTokenLife = time.Hour
	joinTime      = 30 * time.Second
	maxJoinCall   = 32 << 10 // bytes
)

// JoinToken lets one machine join as the directory server of one name, within an hour. It is a secret. It pins the
// province, and the server that has issued it. Only that server knows it.
type JoinToken struct {
	Name    string                `cbor:"1,keyasint" json:"name"`
	Secret  [16]byte              `cbor:"2,keyasint" json:"secret"`
	Genesis digest.Digest         `cbor:"3,keyasint" json:"genesis"`
	Issuer  directory.TokenServer `cbor:"4,keyasint" json:"issuer"`
}

// JoinTokenRequest is what POST /join/token takes. The answer is a [JoinToken], which voids earlier ones of its name.
type JoinTokenRequest struct {
	Name string `json:"name"`
}

type joinCall struct {
	Secret [16]byte `cbor:"1,keyasint"`
	Card   []byte   `cbor:"2,keyasint"`
}

type joinReply struct {
	Failure *directory.Error `cbor:"1,keyasint,omitempty"`
	Welcome []byte           `cbor:"2,keyasint,omitempty"`
}

// issuedToken is what a server stores of a token.
type issuedToken struct {
	Name    string        `json:"name"`
	Hash    digest.Digest `json:"hash"`
	Expires time.Time     `json:"expires"`
	UsedBy  digest.Digest `json:"used_by,omitzero"` // the identity, which alone may repeat its request
}

// joinService issues join tokens, and answers machines that come with one.
type joinService struct {
	member *membership
	admit  func(context.Context, JoinRequest) (JoinAnswer, error)
	log    *slog.Logger
	now    func() time.Time

	mu sync.Mutex // guards the file
}

// edit changes the tokens that have not expired.
func (s *joinService) edit(change func([]issuedToken) ([]issuedToken, error)) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	file := datadir.JSONFile{
		Path: filepath.Join(s.member.dir, "join-tokens.json"), Remedy: "remove it, and issue the tokens again",
	}
	var all []issuedToken
	if err := file.Load(&all); err != nil {
		return err
	}
	all, err := change(slices.DeleteFunc(all, func(t issuedToken) bool { return !s.now().Before(t.Expires) }))
	if err != nil {
		return err
	}
	return file.Save(all)
}

func (s *joinService) issue(_ context.Context, q JoinTokenRequest) (JoinToken, error) {
	self := s.member.self
	named := self
	named.Name = q.Name
	if _, taken := directory.MemberNamed(s.member.members(), q.Name); taken || validCard(named) != nil {
		return JoinToken{}, directory.Errorf("issue token", directory.Invalid,
			"name %.40q: want one that no server has, of a-z, 0-9 and -, as in dir-2", q.Name)
	}
	t := JoinToken{
		Name: q.Name, Genesis: s.member.genesis.Digest(),
		Issuer: directory.TokenServer{Addr: self.Addr, TLSID: self.TLSID()},
	}
	rand.Read(t.Secret[:])
	issued := issuedToken{Name: t.Name, Hash: digest.Of(t.Secret[:]), Expires: s.now().Add(joinTokenLife)}
	return t, s.edit(func(all []issuedToken) ([]issuedToken, error) {
		others := slices.DeleteFunc(all, func(o issuedToken) bool { return o.Name == t.Name })
		return append(others, issued), nil
	})
}

func (s *joinService) serve(ctx context.Context, from transport.Caller, st *transport.Stream) {
	var q joinCall
	st.SetDeadline(time.Now().Add(requestTime))
	if st.Receive(&q, maxJoinCall) != nil {
		return
	}
	st.SetDeadline(time.Now().Add(joinTime))
	ctx = securitylog.WithOrigin(ctx, "", from.Addr)
	a, err := s.redeem(ctx, from, q)
	if err != nil {
		securitylog.Write(ctx, s.log, "admit_server", securitylog.Refused, "")
		s.log.Warn("a server was refused", "addr", from.Addr, "err", err)
		st.Send(joinReply{Failure: failure(s.log, client.Request{}, from, err)})
		return
	}
	s.log.Info("a server joins with a token", "addr", from.Addr)
	st.Send(joinReply{Welcome: a.Welcome})
}

func (s *joinService) redeem(ctx context.Context, from transport.Caller, q joinCall) (JoinAnswer, error) {
	deny := func(why string) error {
		return directory.Errorf("join", directory.Denied, "%s; get another with motcua directory token", why)
	}
	m, err := ReadCard(q.Card)
	if err != nil || !slices.Equal(m.Identity.TLS, from.TLSPoint) {
		return JoinAnswer{}, directory.Errorf("join", directory.Denied, "the card is not that of the machine that asks")
	}
	hash := digest.Of(q.Secret[:])
	err = s.edit(func(all []issuedToken) ([]issuedToken, error) {
		i := slices.IndexFunc(all, func(t issuedToken) bool { return t.Hash == hash && t.Name == m.Name })
		if i < 0 {
			return nil, deny("the token has expired, or was replaced")
		}
		if by := all[i].UsedBy; !by.IsZero() && by != m.Identity.ID() {
			return nil, deny("another machine has used the token")
		}
		all[i].UsedBy = m.Identity.ID()
		return all, nil
	})
	if err != nil {
		return JoinAnswer{}, err
	}
	// A crash here leaves a token that only this machine can use.
	return s.admit(ctx, JoinRequest{Card: q.Card})
}

// Redeem asks to join as the server at addr, and returns the text of its welcome. It closes conn. After a lost answer
// it can be repeated with the same identity and address.
func (t JoinToken) Redeem(
	ctx context.Context, conn net.PacketConn, id *machinekey.Private, addr string,
) ([]byte, error) {
	defer conn.Close()
	card, err := WriteCard(directory.Member{Name: t.Name, Identity: id.Public(), Addr: addr})
	if err != nil {
		return nil, err
	}
	nobody, err := newRoster(nil)
	if err != nil {
		return nil, err
	}
	l, err := transport.New(transport.Config{Name: replication.Name(t.Name), Identity: id, Resolver: nobody, Conn: conn})
	if err != nil {
		return nil, err
	}
	defer l.Close()
	r, err := t.ask(ctx, l, card)
	if errors.Is(err, transport.ErrImpostor) {
		return nil, fmt.Errorf("join: %s: %w; if the directory was restored or that server replaced, get another token",
			t.Issuer.Addr, transport.ErrImpostor)
	}
	if err != nil {
		return nil, fmt.Errorf("join: %s does not answer: %w; check the connection, and try again", t.Issuer.Addr, err)
	}
	if r.Failure != nil {
		return nil, r.Failure
	}
	g, _, err := ReadWelcome(r.Welcome)
	if err != nil {
		return nil, err
	}
	if g.Digest() != t.Genesis {
		return nil, errors.New("join: the server is of another province than the token; do not trust it")
	}
	return r.Welcome, nil
}

func (t JoinToken) ask(ctx context.Context, l *transport.Transport, card []byte) (r joinReply, err error) {
	ctx, cancel := context.WithTimeout(ctx, joinTime)
	defer cancel()
	st, err := l.DialPinned(ctx, t.Issuer.Addr, t.Issuer.TLSID, joinProtocol)
	if err != nil {
		return r, err
	}
	defer st.Close()
	defer context.AfterFunc(ctx, st.Cancel)()
	if err := st.Send(joinCall{Secret: t.Secret, Card: card}); err != nil {
		return r, err
	}
	err = st.Receive(&r, 2*maxWelcome) // it comes as text
	return r, err
}
