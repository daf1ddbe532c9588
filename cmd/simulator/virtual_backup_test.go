package simulator_test

import (
	"errors"
	"net"
	"os"
	"path/filepath"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/escrow"
	"motcua/directory"
	"motcua/directory/server"
	node "motcua/node/server"
	"motcua/node/store"
)

// ceremony makes the province's key for backups and publishes it at one server.
func (w *world) ceremony() []escrow.Share { return w.ceremonyAt("dir-2") }

func (w *world) ceremonyAt(name string) []escrow.Share {
	w.t.Helper()
	r, shares, err := escrow.NewKey(1, 5, 3, time.Now(), w.recovery)
	w.fatal(err)
	b, err := cbor.Marshal(r)
	w.fatal(err)
	if a := askAdmin[server.BackupKeyAnswer](w, name, "/backup-key", server.BackupKeyRequest{Record: b}); !a.Newer {
		w.t.Error("the key is not new")
	}
	return shares
}

// burn puts a new machine in the place of an office's, which is no more.
func (w *world) burn(code directory.OfficeCode) {
	m := w.machines[string(code)]
	w.cut(m.name)
	w.off(m)
	w.fatal(os.RemoveAll(m.dir))
	w.heal(m.name)
	m.dir = filepath.Join(w.t.TempDir(), "node")
}

// replacement revokes the key of an office's lost machine, and gives the next one its token.
func (w *world) replacement(code directory.OfficeCode) node.Restoration {
	w.t.Helper()
	m := w.machines[string(code)]
	askAdmin[server.NodeStatus](w, "dir-1", "/revoke", server.RevokeRequest{Office: code, Reason: "burnt down"})
	answer := askAdmin[server.TokenAnswer](w, "dir-1", "/token", server.TokenRequest{Office: code, Hours: 1})
	token, err := directory.ParseToken(answer.Token)
	w.fatal(err)
	return node.Restoration{
		Dir: m.dir, Token: token, Addr: m.addr, Portal: "http://" + m.addr,
		Listen: func() (net.PacketConn, error) { return w.net.Listen(m.addr), nil },
	}
}

// finishRestore has three officials open a backup that was fetched.
func (w *world) finishRestore(dir string, request []byte, shares []escrow.Share) node.Restored {
	w.t.Helper()
	q, err := escrow.ReadRequest(request)
	w.fatal(err)
	key, err := escrow.Combine(shares[:3])
	w.fatal(err)
	answer, err := q.Answer(key)
	w.fatal(err)
	out, err := node.FinishRestore(w.t.Context(), dir, answer, store.Options{NoMerging: true})
	w.fatal(err)
	return out
}

// startOffline starts a node that cannot ask its backup target in time. So it goes on with an old disk as it is.
func (w *world) startOffline(m *machine) {
	w.cut(m.name)
	w.start(m)
	w.heal(m.name)
}

// keepIdentity moves the file by which a node tells its folder from a copy, and removes the rest. The file gets the
// copy's content, for a store that was fetched from the backup since has another key.
func keepIdentity(from, to string) error {
	key := filepath.Join("store", "store.key")
	secret, err := os.ReadFile(filepath.Join(to, key))
	if err != nil {
		return err
	}
	return errors.Join(os.WriteFile(filepath.Join(from, key), secret, 0o600),
		os.Rename(filepath.Join(from, key), filepath.Join(to, key)), os.RemoveAll(from))
}
