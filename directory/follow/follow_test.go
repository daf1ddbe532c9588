package follow

import (
	"bytes"
	"context"
	"encoding/binary"
	"errors"
	"io"
	"log/slog"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/golden"
	"motcua/crypto/wire"
	"motcua/directory/directorytest"
	"motcua/directory/edition"
	"motcua/replication"
	"motcua/replication/link"
	"motcua/replication/replicationtest"
)

// shelf is an edition at hand whose bytes say nothing.
type shelf []byte

func (shelf) Number() uint64           { return 2 }
func (s shelf) BytesFor(uint64) []byte { return s }

// piece and pieceTime are those of a line of 256 kbit/s.
const (
	piece     = 32 << 10
	pieceTime = time.Second
)

// distant is a link in a simulated network.
func distant(t *testing.T, net *replicationtest.Network, book *replicationtest.Book, name replication.Name, addr string, key byte) *link.Link {
	t.Helper()
	id := directorytest.Identity(key)
	book.Add(name, addr, id.Public())
	l, err := link.New(link.Config{Name: name, Identity: id, Resolver: book, Conn: net.Listen(addr)})
	if err != nil {
		t.Fatal(err)
	}
	return l
}

// TestASlowLineTakesAnEdition: the edition of a whole province takes minutes to come over a slow line, and comes. A peer that
// stands still is given up.
func TestASlowLineTakesAnEdition(t *testing.T) {
	big := bytes.Repeat([]byte("thủ tục "), 800_000)
	synctest.Test(t, func(t *testing.T) {
		net, book := replicationtest.NewNetwork(), replicationtest.NewBook()
		asking, answering := distant(t, net, book, "H32.1", "10.0.0.1:7400", 100), distant(t, net, book, "H32.2", "10.0.0.2:7400", 110)
		defer answering.Close()
		defer asking.Close()
		stuck := 0
		answering.Handle(editionProtocol, link.Known, func(_ context.Context, _ link.Caller, s *link.Stream) {
			var q editionQuestion
			s.Receive(&q, maxQuestion)
			dribble(t, s, editionAnswer{Edition: big}, stuck)
		})
		start := time.Now()
		got, err := receiveEdition(t.Context(), asking, "H32.2", editionQuestion{Have: 1})
		if err != nil || !bytes.Equal(got, big) || time.Since(start) < 2*time.Minute {
			t.Errorf("%d bytes after %v, error %v", len(got), time.Since(start), err)
		}
		stuck, start = 5, time.Now()
		if got, err := receiveEdition(t.Context(), asking, "H32.2", editionQuestion{Have: 1}); err == nil || time.Since(start) > 2*time.Minute {
			t.Errorf("a peer that stands still: %d bytes after %v, error %v", len(got), time.Since(start), err)
		}
	})
}

// dribble sends a message at the pace of a slow line; it stands still after some pieces, unless that is 0.
func dribble(t *testing.T, s *link.Stream, v any, still int) {
	b, err := wire.Marshal(v)
	if err != nil {
		t.Error(err)
	}
	b = append(binary.BigEndian.AppendUint32(nil, uint32(len(b))), b...)
	for i := 0; len(b) > 0; i++ {
		if still > 0 && i == still {
			time.Sleep(10 * time.Minute)
		}
		n, err := s.Write(b[:min(piece, len(b))])
		if err != nil {
			return
		}
		b = b[n:]
		time.Sleep(pieceTime)
	}
}

// TestASlowLineIsGivenAnEdition is the same seen from the node that has the edition.
func TestASlowLineIsGivenAnEdition(t *testing.T) {
	big := shelf(bytes.Repeat([]byte("thủ tục "), 800_000))
	synctest.Test(t, func(t *testing.T) {
		net, book := replicationtest.NewNetwork(), replicationtest.NewBook()
		asking, answering := distant(t, net, book, "H32.1", "10.0.0.1:7400", 100), distant(t, net, book, "H32.2", "10.0.0.2:7400", 110)
		defer answering.Close()
		defer asking.Close()
		answering.Handle(editionProtocol, link.Known, func(ctx context.Context, _ link.Caller, s *link.Stream) {
			if err := sendEdition(ctx, s, big); err != nil {
				t.Errorf("not sent: %v", err)
			}
		})
		s, err := asking.Dial(t.Context(), "H32.2", editionProtocol)
		if err != nil || s.Send(editionQuestion{Have: 1}) != nil {
			t.Fatal(err)
		}
		total, buf := 0, make([]byte, piece)
		for err == nil {
			var n int
			n, err = io.ReadFull(s, buf)
			total += n
			time.Sleep(pieceTime)
		}
		if total < len(big) {
			t.Errorf("%d bytes of %d: %v", total, len(big), err)
		}
		s.Close()
	})
}

// TestAPlaceIsToldAtAPace: what the directory says wrongly is told at once, again when telling failed, and at most once a
// minute however often somebody says the contrary.
func TestAPlaceIsToldAtAPace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithTimeout(t.Context(), 10*time.Minute)
		defer stop()
		said, start := []time.Duration{}, time.Now()
		moved := make(chan struct{})
		close(moved)
		flapping := func() (bool, <-chan struct{}) { return true, moved }
		keepTold(ctx, flapping, func(context.Context) error {
			said = append(said, time.Since(start))
			if len(said) < 3 {
				return errors.New("no line")
			}
			return nil
		}, slog.New(slog.DiscardHandler))
		if len(said) < 5 || said[0] != 0 || said[1] > announcePause || len(said) > 13 {
			t.Errorf("told %d times, first at %v", len(said), said[:min(5, len(said))])
		}
		for i := 3; i < len(said); i++ {
			if said[i]-said[i-1] < announcePause {
				t.Fatalf("told at %v and %v", said[i-1], said[i])
			}
		}
	})
}

// TestTheDirectoryIsTriedAtAPace: while it is out of reach it is tried ever less often, at once when one of its servers is seen,
// and at the first pace again after it has answered.
func TestTheDirectoryIsTriedAtAPace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithCancel(t.Context())
		defer stop()
		tries, answers := make(chan time.Duration, 100), make(chan bool, 1)
		start, sighted := time.Now(), make(chan struct{}, 1)
		go keepTrying(ctx, func(context.Context) error {
			tries <- time.Since(start)
			select {
			case <-answers:
				return nil
			default:
				return errors.New("no line")
			}
		}, sighted, slog.New(slog.DiscardHandler))
		time.Sleep(30 * time.Minute)
		synctest.Wait()
		if n := len(tries); n < 30 || n > 45 {
			t.Fatalf("tried %d times in half an hour", n)
		}
		for last := <-tries; len(tries) > 0; {
			at := <-tries
			if pause := at - last; pause > longestRetry || last == 0 && pause > editionRetry {
				t.Errorf("after %v a pause of %v", last, pause)
			}
			last = at
		}
		now := time.Since(start)
		answers <- true
		sighted <- struct{}{}
		synctest.Wait()
		if len(tries) != 2 || <-tries != now || <-tries != now {
			t.Fatalf("seen at %v, and not tried then", now)
		}
		time.Sleep(editionRetry)
		synctest.Wait()
		if len(tries) != 1 {
			t.Errorf("after an answer it was tried %d times in %v", len(tries), editionRetry)
		}
	})
}

// TestEditionMessages holds the bytes that nodes of two versions exchange.
func TestEditionMessages(t *testing.T) {
	for name, v := range map[string]any{
		"edition-question": editionQuestion{Have: 7},
		"edition-answer":   editionAnswer{Edition: []byte("edition")},
	} {
		b, err := wire.Marshal(v)
		if err != nil {
			t.Fatal(err)
		}
		golden.Check(t, name, b)
	}
}

// FuzzEditionAnswer: whatever a peer answers, it is refused or passed over, and what is at hand stays.
func FuzzEditionAnswer(f *testing.F) {
	f.Add([]byte{0xa1, 0x01, 0x40})
	f.Fuzz(func(t *testing.T, b []byte) {
		var a editionAnswer
		if wire.Unmarshal(b, &a) != nil {
			return
		}
		if s, err := edition.Read(a.Edition); err == nil {
			if _, err := s.Verify(edition.Trust{}); err == nil {
				t.Fatal("an edition that nobody signed is believed")
			}
		}
	})
}
