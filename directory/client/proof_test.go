package client

import (
	"context"
	"testing"
	"testing/synctest"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/replication/transport"
)

func TestPeopleSignInAtServersThatKnowNoProofs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		node, server, _ := pairOf(t)
		defer server.Close()
		defer node.Close()
		server.Handle(Protocol, transport.Known, func(_ context.Context, _ transport.Caller, s *transport.Stream) {
			var q Request
			var entry struct {
				SignIn SignIn `cbor:"1,keyasint"`
			}
			switch s.Receive(&q, MaxRequest); {
			case q.Op == OpParams:
				s.Send(Response{Body: marshal(t, "params")})
			case q.Op == OpEnter && cbor.Unmarshal(q.Body, &entry) == nil:
				s.Send(Response{Body: marshal(t, directory.Account{Login: entry.SignIn.Login})})
			default:
				s.Send(Response{Failure: directory.Errorf("answer", directory.Newer, "upgrade this server")})
			}
		})
		derive := func(context.Context, string) (string, error) { return "verifier", nil }
		a, err := New(node, members{directorytest.Member(1)}).SignIn(t.Context(), "0905000123", derive)
		if err != nil || a.Login != "0905000123" {
			t.Errorf("a login that looks like a telephone number: %q, %v", a.Login, err)
		}
	})
}
