package server_test

import (
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/translog"
	"motcua/directory"
	"motcua/directory/server"
)

// ledger is a log of a node, as the node proves it.
type ledger []digest.Digest

func (l ledger) root(level int, n uint64) (digest.Digest, error) {
	if level == 0 {
		return translog.Leaf([16]byte{}, l[n]), nil
	}
	a, _ := l.root(level-1, 2*n)
	b, _ := l.root(level-1, 2*n+1)
	return translog.Node(a, b), nil
}

// grown is a log of two or four entries.
func (l ledger) grown(from uint64) (translog.Head, []digest.Digest, error) {
	root, _ := l.root(len(l)/2, 0)
	head := translog.Head{Size: uint64(len(l)), Root: root}
	if from > head.Size {
		return head, nil, nil
	}
	growth, err := translog.Subtree(l.root).Growth(from, head.Size)
	return head, growth, err
}

func entry(words string) digest.Digest { return digest.Of([]byte(words)) }

// TestAServerSeesALogGrow and gives its word for it, also while no other is up; after it was started anew it still
// knows a log that was rewritten, and tells the province since when it is another.
func TestAServerSeesALogGrow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, addrOf)
		w.startAll()
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
		n := w.join(commune, 1)
		w.stop("dir-1")
		w.stop("dir-2")
		see := func(l ledger) directory.Seen {
			t.Helper()
			word, err := n.See(t.Context(), l.grown)
			if err != nil {
				t.Fatal(err)
			}
			s, err := directory.ReadSeen(word)
			head, _, _ := l.grown(0)
			if err != nil || s.Log != head || s.Office != commune || s.Genesis != n.replica.Genesis().Digest() ||
				time.Since(time.UnixMilli(s.At)) > time.Minute {
				t.Errorf("%+v %v", s, err)
			}
			p, ok := n.replica.Signer(word.Signer)
			if !ok || p.Name != "dir-3" || word.Verify(p.Keys.Sign, directory.SeenLabel) != nil {
				t.Errorf("signed by %s, %t", p.Name, ok)
			}
			time.Sleep(time.Minute)
			return s
		}
		anew := func() int64 {
			for _, n := range must[server.Status](w, "dir-3", http.MethodGet, "/status", nil).Nodes {
				if n.LogAnew != nil {
					return n.LogAnew.UnixMilli()
				}
			}
			return 0
		}
		two := ledger{entry("a"), entry("b")}
		see(two)
		see(append(two, entry("c"), entry("d")))
		w.stop("dir-3")
		w.start("dir-3", w.net.Listen(addrOf("dir-3")))
		see(append(two, entry("c"), entry("d")))
		if anew() != 0 {
			t.Errorf("a log that grows is another since %d", anew())
		}
		if other := see(ledger{entry("a"), entry("b"), entry("c"), entry("rewritten")}); anew() != other.At {
			t.Errorf("rewritten at %d, the province is told %d", other.At, anew())
		}
		if short := see(two); anew() != short.At {
			t.Errorf("cut short at %d, the province is told %d", short.At, anew())
		}
		if _, err := n.See(t.Context(), func(uint64) (h translog.Head, g []digest.Digest,
			err error) {
			return
		}); directory.CodeOf(err) != directory.Invalid {
			t.Errorf("an empty log: %v", err)
		}

		w.start("dir-1", w.net.Listen(addrOf("dir-1")))
		w.start("dir-2", w.net.Listen(addrOf("dir-2")))
		time.Sleep(time.Minute)
		must[server.NodeStatus](w, "dir-3", http.MethodPost, "/revoke",
			server.RevokeRequest{Office: commune, Reason: "broken"})
		n = w.join(commune, 2)
		w.stop("dir-1")
		w.stop("dir-2")
		if see(ledger{entry("new"), entry("machine")}); anew() != 0 {
			t.Errorf("the log of a new machine is taken for the old one's, since %d", anew())
		}
	})
}
