package admin

import (
	"context"
	"encoding/base64"
	"errors"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/replication/transport"
)

// Protocol has four messages: a Call, a Reply that admits it, the body as bytes, and the Reply to that.
const Protocol = "steward/1"

// Bounds, in bytes.
const (
	MaxCall = 4 << 10
	MaxBody = 64 << 20

	// maxReply holds the catalogue with a century of its corrections.
	maxReply = 512 << 20
)

const (
	dialTime  = 5 * time.Second  // to reach one server
	stallTime = 90 * time.Second // for which an answer may keep one waiting
)

// Tool asks the directory in JSON, in somebody's name.
type Tool interface {
	Get(ctx context.Context, path string, out any) error
	Post(ctx context.Context, path string, in, out any) error
}

// Call is the head of a request. A node names who has signed in; a machine is known by its key.
type Call struct {
	Method  string              `cbor:"1,keyasint"`
	Path    string              `cbor:"2,keyasint"`
	Account directory.AccountID `cbor:"3,keyasint,omitempty"`
	Proof   string              `cbor:"4,keyasint,omitempty"` // see command.By
	Voucher string              `cbor:"450,keyasint,omitempty"`
}

// Reply is a server's answer.
type Reply struct {
	Failure *directory.Error `cbor:"1,keyasint,omitempty"`
	Body    []byte           `cbor:"2,keyasint,omitempty"`
	Servers Servers          `cbor:"3,keyasint,omitempty"`
}

// Servers tell a machine where the directory is and which keys it has. They are no secret.
type Servers []directory.TokenServer

const serversPrefix = "motcua-servers1."

func (s Servers) String() string {
	b, _ := cbor.Marshal(s) // strings and byte arrays always encode
	return serversPrefix + base64.RawURLEncoding.EncodeToString(b)
}

// ParseServers reads what String returns, whatever white space was added.
func ParseServers(text string) (s Servers, _ error) {
	text, ok := strings.CutPrefix(strings.Join(strings.Fields(text), ""), serversPrefix)
	b, err := base64.RawURLEncoding.DecodeString(text)
	if !ok || err != nil || cbor.Unmarshal(b, &s) != nil || len(s) == 0 {
		return nil, errors.New("this is no list of servers: copy it whole, from " + serversPrefix + " to its end")
	}
	return s, nil
}

// Ask puts a request to the first of the servers that admits it. Once the body is sent no other is asked, so a change
// is never made twice.
func Ask[S any](
	ctx context.Context, servers []S, dial func(context.Context, S) (*transport.Stream, error), c Call, body []byte,
) (Reply, error) {
	var last error
	for _, server := range servers {
		soon, cancel := context.WithTimeout(ctx, dialTime)
		s, err := dial(soon, server)
		cancel()
		if last = err; err != nil {
			continue
		}
		r, final, err := converse(ctx, s, c, body)
		if last = err; final {
			return r, err
		}
	}
	return Reply{}, directory.Errorf("ask the directory", directory.NoLeader,
		"no server takes the request (%v): check the connection, and that the servers are upgraded", last)
}

func converse(ctx context.Context, s *transport.Stream, c Call, body []byte) (_ Reply, final bool, _ error) {
	defer s.Close()
	defer context.AfterFunc(ctx, s.Cancel)()
	s.SetStall(3 * dialTime)
	if r, err := exchange(s, c); err != nil {
		return r, r.Failure != nil && r.Failure.Code != directory.NoLeader, err
	}
	s.SetStall(stallTime)
	r, err := exchange(s, append([]byte{}, body...))
	if err != nil && r.Failure == nil {
		err = directory.Errorf("ask the directory", directory.NoLeader,
			"the answer was lost (%v): check whether it was done before you repeat it", err)
	}
	return r, true, err
}

func exchange(s *transport.Stream, v any) (r Reply, err error) {
	if err = s.Send(v); err == nil {
		err = s.Receive(&r, maxReply)
	}
	if err == nil && r.Failure != nil {
		err = r.Failure
	}
	return r, err
}
