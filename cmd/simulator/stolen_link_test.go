package simulator_test

import (
	"errors"
	"fmt"
	"os"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/client"
	"motcua/directory/provision"
	"motcua/directory/server"
	"motcua/node/store/peer"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/transport"
)

// fields is a message by its CBOR keys, where its type is not exported. It needs every key without omitempty.
type fields map[int]any

func (th *theft) connect(name string, keys *machinekey.Private, addr string) {
	if th.link != nil {
		th.link.Close()
	}

	edition := th.machines[string(th.office)].node.Replica()
	l, err := transport.New(transport.Config{
		Name: replication.Name(name), Identity: keys, Resolver: edition, Conn: th.net.Listen(addr),
	})
	th.fatal(err)
	l.Handle(peer.Protocol, transport.Known, th.answerCentre)
	th.link = l
}

// exchange sends one message to a machine, and reads its first reply.
func (th *theft) exchange(to, protocol string, request, reply any) error {
	s, err := th.link.Dial(th.t.Context(), replication.Name(to), protocol)
	if err != nil {
		return err
	}
	defer s.Cancel()

	s.SetDeadline(time.Now().Add(5 * time.Second))
	errSend := s.Send(request) // a machine may reply without reading
	if err := s.Receive(reply, 8<<20); err != nil {
		return errors.Join(errSend, err)
	}
	return nil
}

// speak tries a protocol at a directory server and the other offices. It is refused if the stream ends,
// or if the reply has the key of its refusals; 0 is no such key.
func (th *theft) speak(protocol string, request any, refusalKey int) {
	for _, to := range append(th.others(), dienKhanh, "dir-1") {
		var reply cbor.Raw
		err := th.exchange(string(to), protocol, request, &reply)
		if errors.Is(err, os.ErrDeadlineExceeded) {
			err = nil // it waits for more
		}

		var keys map[int]cbor.Raw
		if cbor.Unmarshal(reply, &keys) == nil && keys[refusalKey] != nil {
			err = fmt.Errorf("the reply refuses: %q", []byte(keys[refusalKey]))
		}
		th.note(protocol, reply, err)
	}
}

// tryProtocols tries all but those that carry the directory's operations, questions and transfers.
func (th *theft) tryProtocols() {
	th.speak("accounts/1", uint64(1), 0)
	th.speak("catalogue-file/1", th.victim.file, 0)
	th.speak("directory/2", client.Calls{Calls: []client.Call{
		{Number: 1, Request: th.encode(client.Request{Op: client.OpVersion, Body: th.encode(th.victim.ID)})},
	}}, 0)
	th.speak("edition/2", client.EditionQuestion{}, 0)
	th.speak("gateway/1", provision.Request{Secret: th.mailSecret}, 2)
	th.speak("lost-edition/1", []byte{}, 1)
	th.speak("receipts/1", fields{1: []any{}}, 0)
	th.speak("relay/1", fields{2: true}, 4)
	th.speak("release/1", fields{1: digest.Digest{}, 2: 0, 3: "1.0.0"}, 0)
	th.speak("seat/1", fields{1: time.Now().UnixMilli()}, 0)
	th.speak("time/1", nil, 0)

	th.speak("guardian/1", backupserver.Request{Heads: true}, 1)
	th.speak("guardian-forget/1", backupserver.Order{Office: replication.Name(th.office), Tidy: true}, 1)
	th.speak("guardian-store/1", fields{1: backupStore, 2: backupserver.Protocol}, 1)
	th.as("of another office", func() {
		th.speak("guardian-forget/1", backupserver.Order{Office: replication.Name(victimsOffice), Tidy: true}, 1)
	})

	for _, protocol := range []string{"gossip/1", "joint/1", "packet/1", "splice/1"} {
		th.openStream(protocol)
	}
	th.tryServersProtocols()
	th.tryOtherRoles()
}

// checkBackupIsKept drops a stream of the ward. The target hides it, and still serves it to a restore.
func (th *theft) checkBackupIsKept() {
	ctx, ward := th.t.Context(), replication.Name(th.office)
	start := backupserver.Start{Version: 1, Office: ward, Stream: backupserver.StreamID{1}}
	signed := th.sign(backupserver.StartLabel, start)
	th.fatal(th.exchange("dir-1", backupserver.Protocol, backupserver.Request{Start: &signed}, new(backupserver.Reply)))

	order := backupserver.Order{Office: ward, Streams: []backupserver.Head{start.Head(signed.ID())}, Tidy: true}
	left, err := order.Send(ctx, th.link, "dir-1")
	th.fatal(err)

	c, err := backupserver.Dial(ctx, th.link, "dir-1")
	th.fatal(err)
	defer c.Close()
	kept, err := c.WithDropped()
	th.fatal(err)
	if len(kept) != len(left.Heads)+1 {
		th.t.Errorf("the target keeps %d streams and lists %d, want the dropped one kept", len(kept), len(left.Heads))
	}
}

// openStream tries a protocol that has no reply: it announces a version, or carries the bytes of another.
func (th *theft) openStream(protocol string) {
	err := th.exchange(string(victimsOffice), protocol, nil, new(cbor.Raw))
	if _, refused := errors.AsType[*transport.Refused](err); !refused && !errors.Is(err, transport.ErrUnreachable) {
		err = nil
	}
	th.note(protocol, nil, err)
}

// tryServersProtocols poses as a directory server.
func (th *theft) tryServersProtocols() {
	const linearizable, wholeTables = 3, 5
	genesis := th.genesis.Digest()
	th.speak("raft/1", fields{1: genesis}, 0)
	th.speak("cluster/1", fields{2: [16]byte{}, 4: wholeTables}, 0)
	th.speak("cluster/2", fields{1: []fields{{1: 1, 2: fields{2: [16]byte{}, 4: linearizable}}}}, 0)
	th.speak("members/1", fields{1: 1, 2: genesis, 3: digest.Digest{}, 4: 0, 5: 0, 6: 0, 7: "", 8: true}, 0)
	th.speak("health/1", nil, 0)
	th.speak("pages/1", thiefsAddr, 0)
}

// checkServersAreAnswered shows that those requests are well formed, for their refusals give no reason.
func (th *theft) checkServersAreAnswered() {
	th.off(th.machines["dir-3"])
	th.connect("dir-3", th.ids["dir-3"], "10.0.9.2:7400")

	clear(th.got)
	th.tryServersProtocols()
	for name, got := range th.got {
		if got[th.column] == gainRefused {
			th.t.Errorf("%s is refused to a directory server too", name)
		}
	}
}

// tryOtherRoles poses as a standby, province IT and a machine that joins.
func (th *theft) tryOtherRoles() {
	th.speak("standby/1", fields{1: 1, 2: []byte("a guess")}, 1)
	th.speak("steward/1", admin.Call{
		Method: "GET", Path: "/status", Account: th.officer.ID, Proof: th.officer.Verifier, Voucher: th.vouchers[0],
	}, 1)

	card, err := server.WriteCard(directory.Member{Name: "dir-4", Identity: th.keys.Public(), Addr: thiefsAddr})
	th.fatal(err)
	th.speak("join/1", fields{1: [16]byte{}, 2: card}, 1)

	enrol := client.EnrolRequest{Application: th.sign(client.EnrolLabel, client.Application{
		Version: 1, Genesis: th.genesis.Digest(), Token: digest.Of(make([]byte, 16)), Office: victimsOffice,
		Identity: th.keys.Public(), Addr: thiefsAddr,
	})}
	th.speak("enrol/1", enrol, 1)
	th.speak("enrol/2", enrol, 1)
	th.speak("enrol/3", enrol, 1)
}
