package transport_test

import (
	"net"
	"testing"

	"motcua/replication"
	"motcua/replication/transport"
)

func TestPeersOfOneMachineMeetWithoutItsAddress(t *testing.T) {
	const lost = "127.0.0.77" // nobody listens there
	w := newWorld(t)
	open := func(name replication.Name) *transport.Transport {
		conn, err := net.ListenPacket("udp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		_, port, _ := net.SplitHostPort(conn.LocalAddr().String())
		w.book.Add(name, net.JoinHostPort(lost, port), w.identity(name).Public())

		l, err := transport.New(transport.Config{
			Name: name, Identity: w.identity(name), Resolver: w.book, Conn: conn, Machine: []string{lost},
		})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { l.Close() })
		return l
	}

	open("B").Handle("echo/1", transport.Known, echo)
	if _, err := ask(t.Context(), open("A"), "B", "hello"); err != nil {
		t.Error(err)
	}
}
