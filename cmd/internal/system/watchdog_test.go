//go:build unix

package system

import (
	"context"
	"errors"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"motcua/replication/testrun"
)

// manager stands in for systemd.
type manager struct {
	t    *testing.T
	conn net.PacketConn
}

func newManager(t *testing.T) manager {
	path := filepath.Join(testrun.SocketDir(t), "n")
	conn, err := net.ListenPacket("unixgram", path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	t.Setenv("NOTIFY_SOCKET", path)
	t.Setenv("WATCHDOG_USEC", "40000")
	t.Setenv("WATCHDOG_PID", "")
	return manager{t, conn}
}

func (m manager) watch() *Watchdog {
	w := Watch(m.t.Context(), nil)
	m.t.Cleanup(func() { m.conn.Close(); w.Close() })
	return w
}

// until returns the messages before the first that has a word.
func (m manager) until(word string) (before string) {
	m.t.Helper()
	m.conn.SetReadDeadline(time.Now().Add(time.Minute))
	for b := make([]byte, 256); ; {
		n, _, err := m.conn.ReadFrom(b)
		if err != nil {
			m.t.Fatalf("no %s: %v", word, err)
		}
		if strings.Contains(string(b[:n]), word) {
			return before
		}
		before += string(b[:n]) + "\n"
	}
}

func TestAStartGetsMoreTimeAndAServerMustPassItsProbe(t *testing.T) {
	m := newManager(t)
	w := m.watch()
	if said := m.until("EXTEND") + m.until("EXTEND"); said != "" {
		t.Fatalf("during the start: %q", said)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	results := make(chan error, 3)
	w.Ready(ctx, func(context.Context) error { return <-results })
	defer close(results)
	m.until("READY=1")
	results <- errors.New("the store is closed")
	if said := m.until("READY=1"); said != "" {
		t.Errorf("after a failed probe: %q", said)
	}
	results <- nil
	if said := m.until("READY=1"); said != "WATCHDOG=1\n" {
		t.Errorf("after a good probe: %q", said)
	}
	stop() // while a probe hangs
	m.until("EXTEND")
}

func TestAChildSaysNothing(t *testing.T) {
	m := newManager(t)
	t.Setenv("WATCHDOG_PID", strconv.Itoa(os.Getppid()))
	if err := m.watch().send("of the child"); err != nil {
		t.Fatal(err)
	}
	t.Setenv("WATCHDOG_PID", "")
	m.watch()
	if said := m.until("STATUS=starting"); said != "" {
		t.Errorf("the child said %q", said)
	}
	if got := os.Getenv("WATCHDOG_PID"); got != strconv.Itoa(os.Getpid()) {
		t.Errorf("children would find WATCHDOG_PID=%q", got)
	}
}

func TestAnswersNeedsAServerBehindTheSocket(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	ctx, cancel := context.WithTimeout(t.Context(), 50*time.Millisecond)
	defer cancel()
	if Answers(l)(ctx) == nil {
		t.Error("a socket that nobody serves has passed")
	}
	go http.Serve(l, http.NotFoundHandler())
	if err := Answers(l)(t.Context()); err != nil {
		t.Error(err)
	}
}
