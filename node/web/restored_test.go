//go:build e2e

package web

import (
	"errors"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/account/apikey"
)

// whileDown stops a node, does something to its folder, and starts it at the same addresses.
func (w *entranceWorld) whileDown(n *realNode, do func(dir string)) {
	n.stop()
	do(n.dir)
	pages, errPages := net.Listen("tcp", strings.TrimPrefix(n.url, "http://"))
	conn, err := net.ListenPacket("udp", n.addr)
	must(w.t, errPages, err)
	connections.CloseIdleConnections()
	*n = *w.serve(n.dir, conn, pages, nil)
	n.Office().Accounts.RefreshStaff(w.t.Context())
}

// putBack gives a store the files of a copy. Its key stays the same file, as on a disk that is put back: so the node
// cannot tell by itself.
func putBack(t *testing.T, store string, copied map[string][]byte) {
	for path := range filesOf(t, store) {
		if _, kept := copied[path]; !kept {
			must(t, os.Remove(path))
		}
	}
	for path, b := range copied {
		must(t, os.WriteFile(path, b, 0o600))
	}
}

func filesOf(t *testing.T, dir string) map[string][]byte {
	all := map[string][]byte{}
	must(t, filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err == nil && d.Type().IsRegular() {
			all[path], err = os.ReadFile(path)
		}
		return err
	}))
	return all
}

// A real node and a real directory: each kind of credential is revoked after the copy is made.
func TestAnOldDiskRevivesNoCredential(t *testing.T) {
	w := newEntranceWorld(t)
	n, ctx := w.a, t.Context()
	admin := directory.Account{ID: "admin", Grants: []directory.Grant{{Office: commune, Role: directory.Admin}}}
	terms := apikey.Terms{
		Name: "Sổ", Purpose: "ghi sổ", Personal: apikey.PersonalNone, Until: n.Office().Today().AddDays(9),
	}
	makeKey := func() (apikey.Key, string) {
		if _, _, err := n.Office().Keys.Make(ctx, admin, terms); err == nil {
			t.Fatal("a key needs no signatory")
		}
		n.desk(t, "signatory").get(confirmationsPage).fill(confirmationsPage).sees()
		key, secret, err := n.Office().Keys.Make(ctx, admin, terms)
		must(t, err)
		return key, secret
	}
	key, revoked := makeKey()
	_, kept := makeKey()
	tool, keptTool := w.tool(t, "staff"), w.tool(t, "staff")
	kiosk := n.desk(t, "desk").get("/en/desk/hall").fill("/hall/kiosk").isAt("/en/hall/take")
	officer := n.desk(t, "desk")
	guest := n.browser(t).get("/en/guest").fill("/guest", "name", ownerName, "identity", haiNumber, "phone", haiPhone)
	guest.fill("/guest", "no_code", "true")
	stolen := map[string]*browser{"/en/desk": copyOf(t, n, officer), "/en/dossiers": copyOf(t, n, guest)}

	var copied map[string][]byte
	w.whileDown(n, func(dir string) { copied = filesOf(t, filepath.Join(dir, "store")) })
	for path, b := range stolen {
		b.get(path).sees().omits(`name="password"`)
	}
	must(t, n.Office().Keys.Revoke(ctx, admin, key.ID), n.Office().Lobby.CloseKiosks(ctx, admin))
	tool.admin.get("/en/desk/tools").link("/remove/" + tool.ClientID).fill(tool.ClientID).sees("is removed")
	officer.get("/en/desk").fill("/sign-out")
	guest.get("/en/dossiers").fill("/sign-out")
	must(t, n.Office().ReportTracks(ctx))

	w.whileDown(n, func(dir string) { putBack(t, filepath.Join(dir, "store"), copied) })
	if _, err := n.Office().Keys.Check(ctx, revoked); !errors.Is(err, apikey.ErrRevoked) {
		t.Errorf("the revoked key answers %v", err)
	}
	if _, err := n.Office().Keys.Check(ctx, kept); err != nil {
		t.Errorf("the other key answers %v", err)
	}
	tool.open(n.browser(t), "").says("invalid_client")
	keptTool.open(n.browser(t), "").isAt("/en/desk/sign-in")
	stolen["/en/desk"].get("/en/desk").isAt("/en/desk/sign-in")
	must(t, n.Office().ReportTracks(ctx))
	stolen["/en/dossiers"].get("/en/dossiers").isAt("/en/sign-in")
	if kiosk.get("/en/hall/take").path != "/en/hall" {
		t.Error("the kiosk gives numbers again")
	}
}

// copyOf is another browser with the cookies that one has at this moment.
func copyOf(t *testing.T, n *realNode, b *browser) *browser {
	r, err := http.NewRequest("GET", n.url, nil)
	must(t, err)
	out := n.browser(t)
	out.client.Jar.SetCookies(r.URL, b.client.Jar.Cookies(r.URL))
	return out
}
