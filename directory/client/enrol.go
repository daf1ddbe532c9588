package client

import (
	"context"
	"errors"
	"fmt"

	"motcua/crypto/cbor"
	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/replication/transport"
)

// Applicant is the machine that wants to be an office's node.
type Applicant struct {
	Identity *machinekey.Private // the one the link was opened with
	Addr     string              // UDP host:port at which peers reach it
	Portal   string              // base URL that people use; "" for none
	// Keep stores what the machine is to work with, before the directory makes it the office's: where it fails,
	// nothing changes there. It may be nil.
	Keep func(Welcome) error
}

// Welcome is what a node has once it is enrolled: keep both, the genesis where only the node's owner reads.
type Welcome struct {
	Genesis directory.Genesis
	Edition []byte // verified; install it in the replica
}

// Enrol makes the applicant the node of the token's office. It tries the token's servers in turn. Nothing is believed
// that the token does not vouch for: the servers by their keys, the genesis by its digest, the edition by the members
// in it. The directory makes the machine the office's only once it has judged and kept all that; until then nothing
// changes for the machine that the office has. Done again after a lost answer it returns the same.
func Enrol(ctx context.Context, l *transport.Transport, t directory.Token, a Applicant) (Welcome, error) {
	q, err := application(t, a)
	if err != nil {
		return Welcome{}, fmt.Errorf("enrol %s: %w", t.Office, err)
	}
	var errs []error
	for _, at := range t.Servers {
		w, err := joining{l, t, at, a.Keep}.run(ctx, q)
		if err == nil {
			return w, nil
		}
		if _, ok := errors.AsType[*elsewhere](err); !ok {
			return Welcome{}, fmt.Errorf("enrol %s: %w", t.Office, err)
		}
		if errors.Is(err, transport.ErrImpostor) {
			err = transport.ErrImpostor // without the details of TLS
		}
		errs = append(errs, fmt.Errorf("%s: %w", at.Addr, err))
	}
	err = errors.Join(errs...)
	if errors.Is(err, transport.ErrImpostor) {
		return Welcome{}, fmt.Errorf("enrol %s: %w; if the directory was restored or that server replaced, "+
			"delete this token or invitation, and get another", t.Office, err)
	}
	return Welcome{}, fmt.Errorf("enrol %s: no server of the directory answered: %w; check the connection and try "+
		"again, the token stays good unless the directory was restored", t.Office, err)
}

func application(t directory.Token, a Applicant) (EnrolRequest, error) {
	b, err := cbor.Marshal(Application{
		Version: 1, Genesis: t.Genesis, Token: t.Hash(), Office: t.Office,
		Identity: a.Identity.Public(), Addr: a.Addr, Portal: a.Portal,
	})
	if err != nil {
		return EnrolRequest{}, err
	}
	r, err := signed.SignOne(a.Identity.Sign, EnrolLabel, b)
	return EnrolRequest{Application: r, Secret: t.Secret}, err
}

// elsewhere is an error of one server: another may do better.
type elsewhere struct{ error }

func (e *elsewhere) Unwrap() error { return e.error }

// joining is the conversation with one server.
type joining struct {
	l     *transport.Transport
	token directory.Token
	at    directory.TokenServer
	keep  func(Welcome) error
}

// run has the server give what the machine needs, judges and keeps it, and then has the server make the machine the
// office's.
func (j joining) run(ctx context.Context, q EnrolRequest) (Welcome, error) {
	s, err := j.dial(ctx, EnrolProtocol)
	if err != nil {
		return Welcome{}, err
	}
	defer s.Close()
	first, err := j.ask(ctx, s, q, given{})
	if err == nil && j.keep != nil {
		err = j.keep(first.Welcome)
	}
	if err != nil {
		return Welcome{}, err
	}
	last, err := j.ask(ctx, s, first.held, first)
	return last.Welcome, err
}

func (j joining) dial(ctx context.Context, proto string) (*transport.Stream, error) {
	s, err := j.l.DialPinned(ctx, j.at.Addr, j.at.TLSID, proto)
	if err != nil {
		return nil, &elsewhere{err}
	}
	s.SetStall(patience)
	return s, nil
}

// ask sends a message and judges the answer. Before is what the server has given already.
func (j joining) ask(ctx context.Context, s *transport.Stream, q any, before given) (given, error) {
	defer context.AfterFunc(ctx, s.Cancel)()
	var r EnrolResponse
	if err := s.Send(q); err != nil {
		return given{}, &elsewhere{err}
	}
	err := s.Receive(&r, MaxResponse+directory.MaxGenesis)
	switch {
	case err != nil:
		return given{}, &elsewhere{err}
	case r.Failure != nil && r.Failure.Code == directory.NoLeader:
		return given{}, &elsewhere{r.Failure}
	case r.Failure != nil:
		return given{}, r.Failure
	}
	return r.verify(j.token, before)
}

// given is what a server has given, verified.
type given struct {
	Welcome
	held edition.Held
	body []byte // of the edition
}

// verify checks the answer against the token.
func (r EnrolResponse) verify(t directory.Token, before given) (out given, err error) {
	if out.Genesis, err = directory.ReadGenesis(r.Genesis); err != nil {
		return out, err
	}
	if out.Genesis.Digest() != t.Genesis {
		return out, errors.New("the server's genesis does not match the token: do not trust it, and tell the province")
	}
	s, err := edition.Receive(r.Edition, before.held, func() ([]byte, error) { return before.body, nil })
	if err != nil {
		return out, err
	}
	e, err := s.Verify(edition.TrustOf(out.Genesis))
	if err != nil {
		return out, err
	}
	out.held, out.body = edition.Held{Number: e.Number, Body: s.Digest()}, s.Body
	out.Edition, err = s.Encode()
	return out, err
}
