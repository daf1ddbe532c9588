package provision

import (
	"context"
	"errors"
	"fmt"
	"time"

	"motcua/replication"
	"motcua/replication/transport"
)

// Protocol carries one Request of a node and its answer.
const Protocol = "gateway/1"

const (
	maxMessage = 16 << 10
	callTime   = 20 * time.Second
	// MaxHosts bounds the hosts of a request.
	MaxHosts = 16
)

// Request asks for a secret, or claims hosts. With Key it also asks for their certificate.
type Request struct {
	Secret string   `cbor:"1,keyasint,omitempty"` // see settings.Service.Deposit
	Hosts  []string `cbor:"2,keyasint,omitempty"`
	Key    []byte   `cbor:"3,keyasint,omitempty"` // PKCS #10
}

type reply struct {
	Value   []byte `cbor:"1,keyasint,omitempty"`
	Refusal string `cbor:"2,keyasint,omitempty"`
}

// Client is a node's side.
type Client struct {
	Link    *transport.Transport
	Servers func() []replication.Name
}

// Ask asks one server after the other, for one may lag behind. It returns the secret, or the certificate as DER.
func (c Client) Ask(ctx context.Context, q Request) ([]byte, error) {
	failure := errors.New("no server of the directory answers")
	for _, name := range c.Servers() {
		switch r, err := c.askServer(ctx, name, q); {
		case err != nil:
		case r.Refusal != "":
			failure = fmt.Errorf("%s refuses: %s", name, r.Refusal)
		default:
			return r.Value, nil
		}
	}
	return nil, failure
}

func (c Client) askServer(ctx context.Context, name replication.Name, q Request) (r reply, err error) {
	ctx, cancel := context.WithTimeout(ctx, callTime)
	defer cancel()
	s, err := c.Link.Dial(ctx, name, Protocol)
	if err != nil {
		return r, err
	}
	defer s.Close()
	defer context.AfterFunc(ctx, s.Cancel)()
	if err = s.Send(q); err == nil {
		err = s.Receive(&r, maxMessage)
	}
	return r, err
}

// Serve is the transport.Handler of Protocol, for known peers.
func (g *Service) Serve(ctx context.Context, from transport.Caller, s *transport.Stream) {
	var q Request
	s.SetDeadline(time.Now().Add(callTime))
	if s.Receive(&q, maxMessage) != nil {
		return
	}
	value, err := g.answer(ctx, from.Peer.Name, q)
	if err != nil {
		s.Send(reply{Refusal: err.Error()})
		return
	}
	s.Send(reply{Value: value})
}
