package server_test

import (
	"bytes"
	"context"
	"net/http"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/replica"
	"motcua/directory/replica/follow"
	"motcua/directory/server"
	"motcua/replication"
	"motcua/replication/gossip"
	"motcua/replication/job"
)

type noPeers struct{}

func (noPeers) Members() []gossip.Member      { return nil }
func (noPeers) Answering() []replication.Name { return nil }

func TestARevokedKeyStaysRevokedAfterARestore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		fine := func(err error) {
			t.Helper()
			if err != nil {
				t.Fatal(err)
			}
		}
		w := found(t, 3)
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
		w.join(other, 2)
		n := w.join(commune, 1)
		backup, err := checked(w.backup("dir-1"))
		fine(err)
		must[server.NodeStatus](w, "dir-1", http.MethodPost, "/revoke",
			server.RevokeRequest{Office: other, Reason: "stolen"})
		time.Sleep(10 * time.Second)
		lost := w.edition("dir-1", n.replica.Number(), 0)
		fine(n.replica.Install(lost))
		first, _ := n.replica.Node(other)
		if first.Revoked == 0 {
			t.Fatal("the key is not revoked")
		}
		revoked := func(where string, r *replica.Replica, want int64) {
			t.Helper()
			if got, _ := r.Node(other); got.Revoked != want {
				t.Errorf("%s: revoked at %d, want %d", where, got.Revoked, want)
			}
		}
		for _, name := range names {
			w.stop(name)
		}
		m := w.card("dir-7")
		fine(server.Restore(w.recovery("dir-7", recoveryKey), m, backup))
		w.startWith("dir-7", nil)
		w.ready("dir-7")
		restored := w.edition("dir-7", n.replica.Number(), 1)
		fine(n.replica.Install(restored))
		revoked("at the node", n.replica, first.Revoked)

		dir := t.TempDir()
		restart := func(edition []byte, proofs int) {
			t.Helper()
			r, err := replica.Open(dir, w.genesis)
			fine(err)
			fine(r.Install(edition))
			r, err = replica.Open(dir, w.genesis)
			fine(err)
			revoked("after a restart", r, first.Revoked)
			if kept, _ := filepath.Glob(filepath.Join(dir, "*.lost")); len(kept) != proofs {
				t.Errorf("proofs = %d, want %d", len(kept), proofs)
			}
		}
		restart(lost, 0)
		restart(restored, 1)

		altered := bytes.Replace(lost, []byte("stolen"), []byte("broken"), 1)
		if err := n.ShowLostEdition(t.Context(), altered); directory.CodeOf(err) != directory.Invalid {
			t.Errorf("an altered edition: %v", err)
		}
		time.Sleep(10 * time.Second)
		revoked("at the directory, without a proof", w.reader("dir-7"), 0)

		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		f := follow.New(follow.Config{
			Replica: n.replica, Link: n.link, Client: n.Client, Dir: t.TempDir(), Log: testLog("node"),
			Installed: func() error { return nil }, Answered: func() {},
		})
		job.Run(ctx, testLog("node"), f.Jobs(noPeers{})...)
		revoked("at the directory", w.reader("dir-7"), first.Revoked)
		restart(n.replica.Bytes(), 0)
	})
}
