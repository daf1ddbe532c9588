//go:build e2e

package web

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"motcua/crypto/machinekey"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/normalize"
	dirserver "motcua/directory/server"
	"motcua/node/account/entrypoint"
	"motcua/node/account/oidc"
	"motcua/node/catalogue/finder"
	"motcua/node/mail"
	"motcua/node/office"
	nodeserver "motcua/node/server"
	"motcua/node/testkit/mock/identitymock"
	"motcua/node/testkit/mock/mailbox"
	"motcua/node/web/site"
)

// entranceWorld is a real directory server, two real nodes, the province's door and the national identity. Each site
// has a loopback address of its own, so that none gets another's cookies.
//
// Its tests do not run in parallel: the desk of a real node waits only env.DeskGlance for another machine.
type entranceWorld struct {
	t             *testing.T
	directory     http.Handler
	stopDirectory func()
	a, b          *realNode
	door, nation  string
	doorOff, dark atomic.Bool
	letters       chan mailbox.Message
	told          chan mailbox.Message // of actions in a person's name, which a job sends
	notices       mail.Settings
}

type realNode struct {
	*nodeserver.Server
	url       string
	stop      func()
	dir, addr string
	letters   chan mailbox.Message
}

const (
	deskIdentity = "056080000001"
	ownerName    = "Trần Thị Bích Ngọc"
)

func (w *entranceWorld) tcp(host int) (net.Listener, string) {
	l, err := net.Listen("tcp", fmt.Sprintf("127.0.0.%d:0", host))
	must(w.t, err)
	testenv.Cleanup(w.t, func() { l.Close() })
	return l, "http://" + l.Addr().String()
}

func (w *entranceWorld) udp() net.PacketConn {
	c, err := net.ListenPacket("udp", "127.0.0.1:0")
	must(w.t, err)
	return c
}

func (w *entranceWorld) run(run func(context.Context) error, ready <-chan struct{}) (stop func()) {
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan error, 1)
	go func() { done <- run(ctx) }()
	select {
	case <-ready:
	case err := <-done:
		w.t.Error(err)
		close(done)
	}
	stop = sync.OnceFunc(func() { cancel(); <-done })
	testenv.Cleanup(w.t, stop)
	return stop
}

func (w *entranceWorld) order(admin http.Handler, path string, in any) []byte {
	w.t.Helper()
	body, err := json.Marshal(in)
	must(w.t, err)
	rec := httptest.NewRecorder()
	if admin.ServeHTTP(rec, httptest.NewRequest("POST", path, bytes.NewReader(body))); rec.Code != http.StatusOK {
		w.t.Fatalf("%s: %s", path, rec.Body)
	}
	return rec.Body.Bytes()
}

func serveUnless(off *atomic.Bool, l net.Listener, h http.Handler) {
	go http.Serve(l, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if off.Load() {
			http.Error(w, "down", http.StatusBadGateway)
		} else {
			h.ServeHTTP(w, r)
		}
	}))
}

func newEntranceWorld(t *testing.T) *entranceWorld {
	w := &entranceWorld{t: t, letters: make(chan mailbox.Message, 100), told: make(chan mailbox.Message, 100)}
	doorListener, doorURL := w.tcp(2)
	w.door = doorURL
	w.found()
	box := &mailbox.Box{Take: func(m mailbox.Message) error {
		if strings.Contains(normalize.Plain(m.Text), "nhan danh") {
			w.told <- m
		} else {
			w.letters <- m
		}
		return nil
	}}
	sms, smsURL := w.tcp(1)
	smtpListener, _ := w.tcp(1)
	go http.Serve(sms, box)
	go box.Serve(smtpListener)
	w.notices = mail.Settings{
		SMS:  &mail.Gateway{URL: smsURL},
		Mail: &mail.MailServer{Server: "smtp://" + smtpListener.Addr().String(), From: "office@example.vn"},
	}
	w.a, w.b = w.node(commune, 3), w.node(district, 4)
	door, err := entrypoint.NewDoor([]string{w.b.url}, time.Now, slog.New(slog.DiscardHandler))
	must(t, err)
	serveUnless(&w.doorOff, doorListener, door)
	w.openNation()
	return w
}

func (w *entranceWorld) found() {
	id, errID := machinekey.Generate()
	conn := w.udp()
	members := []directory.Member{{Name: "dir-1", Identity: id.Public(), Addr: conn.LocalAddr().String()}}
	genesis, errGenesis := dirserver.Found(directory.Text{VI: "tỉnh Khánh Hòa"}, "H32", members, time.Now())
	s, errServer := dirserver.New(dirserver.Config{
		Dir: w.t.TempDir(), Conn: conn, Genesis: genesis, Identity: id, Tokens: oidc.CheckToken,
	})
	verifier, err := passwords.Hash(w.t.Context(), password)
	must(w.t, errID, errGenesis, errServer, err)
	w.stopDirectory = w.run(s.Run, s.Ready())
	w.directory = s.Admin()
	w.order(w.directory, "/publish", dirserver.Publication{
		Levels: khanhhoa.Levels(), Offices: khanhhoa.Offices(), Calendar: new(khanhhoa.Calendar()),
		Annexes: []directory.Annex{{Name: entrypoint.Annex, Body: []byte(`{"address": "` + w.door + `"}`)}},
	})
	for i, role := range []directory.Role{directory.DeskOfficer, directory.Admin, directory.Signatory} {
		w.order(w.directory, "/account", dirserver.AccountRequest{Verifier: verifier, Account: directory.Account{
			ID: directory.AccountID(role), Login: string(role), Kind: directory.Staff, Name: "Cán bộ " + string(role),
			Identity: fmt.Sprint(deskIdentity[:11], i+1), Grants: []directory.Grant{{Office: commune, Role: role}},
		}})
	}
}

func (w *entranceWorld) node(code directory.OfficeCode, host int) *realNode {
	var answer dirserver.TokenAnswer
	must(w.t, json.Unmarshal(w.order(w.directory, "/token", dirserver.TokenRequest{Office: code, Hours: 1}), &answer))
	token, err := directory.ParseToken(answer.Token)
	pages, portal := w.tcp(host)
	conn, dir := w.udp(), filepath.Join(w.t.TempDir(), "node")
	must(w.t, err, nodeserver.Enrol(w.t.Context(), nodeserver.Enrolment{
		Dir: dir, Conn: w.udp(), Token: token, Addr: conn.LocalAddr().String(), Portal: portal,
	}), nodeserver.KeepNotices(dir, w.notices))
	n := w.serve(dir, conn, pages, nil)
	n.Office().Accounts.RefreshStaff(w.t.Context())
	return n
}

// serve runs an enrolled node. Now is its machine's clock, nil for this one's.
func (w *entranceWorld) serve(dir string, conn net.PacketConn, pages net.Listener, now func() time.Time) *realNode {
	n, err := nodeserver.Open(nodeserver.Config{
		Now: now, Dir: dir, Conn: conn, HTTP: pages,
		Pages: func(o *office.Office, n *nodeserver.Server) (http.Handler, error) {
			r := n.Replica()
			return New(o, site.Node{
				Edition: r, Offices: r, Procedures: r, Finder: finder.New(r, o.Log), Signer: n, Line: n, Sticks: n,
			})
		},
	})
	must(w.t, err)
	return &realNode{
		n, "http://" + pages.Addr().String(), w.run(n.Run, n.Ready()), dir, conn.LocalAddr().String(), w.letters,
	}
}

func (w *entranceWorld) openNation() {
	l, at := w.tcp(5)
	w.nation = at + "/identity"
	h, err := identitymock.New(w.nation, "secret", nil)
	secret := filepath.Join(w.t.TempDir(), "secret")
	must(w.t, err, os.WriteFile(secret, []byte("secret\n"), 0o600))
	serveUnless(&w.dark, l, h)
	// One office has the national preset, and the other finds a standard service by discovery.
	var services []oidc.Service
	for n, s := range map[*realNode]oidc.Service{w.a: oidc.National(w.nation), w.b: {Issuer: w.nation}} {
		s.Client, s.Secret, s.Levels = identitymock.Client, secret, []string{identitymock.Level}
		w.order(n.Admin(), "/identity", nodeserver.IdentityChange{Service: &s})
		services = append(services, s)
	}
	w.order(w.directory, "/publish", dirserver.Publication{Annexes: []directory.Annex{oidc.Annex(services...)}})

	hasServices := func(n *realNode) bool {
		_, ok := n.Replica().Annex(oidc.Annex().Name, n.Office().Today())
		return ok
	}
	for _, n := range []*realNode{w.a, w.b} {
		for next := n.Replica().Watch(); !hasServices(n); next = n.Replica().Watch() {
			select {
			case <-next:
			case <-time.After(time.Minute):
				w.t.Fatal("the edition does not arrive")
			}
		}
	}
}

// asBrowser asks for pages as browsers do.
type asBrowser struct{}

func (asBrowser) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set("Accept", "text/html")
	return http.DefaultTransport.RoundTrip(r)
}

func (n *realNode) browser(t *testing.T) *browser {
	b := (&node{url: n.url}).browser(t)
	b.client.Transport = asBrowser{}
	return b
}

func (b *browser) atSite(address string) *browser { return b.at(&node{url: address}) }

// register makes an account, and leaves the confirmation of its phone for later.
func (n *realNode) register(t *testing.T, name, number, phone string, more ...string) *browser {
	t.Helper()
	b := n.browser(t).get("/en/register").fill("/register", append([]string{
		"name", name, "identity", number, "phone", phone, "password", password,
	}, more...)...).sees("Your account is ready")
	if strings.Contains(b.path, "/confirm/phone/") {
		<-n.letters
		b.link("/en/dossiers")
	}
	return b
}

func (n *realNode) signIn(t *testing.T, name, password string) *browser {
	t.Helper()
	return n.browser(t).get("/en/sign-in").fill("/sign-in", "login", name, "password", password)
}

func (n *realNode) desk(t *testing.T, name string) *browser {
	t.Helper()
	return n.browser(t).get("/en/desk/sign-in").fill("/sign-in", "login", name, "password", password).sees()
}

// seconded has the signatory confirm what a page of the desk asks for.
func (w *entranceWorld) seconded(b *browser) *browser {
	b.t.Helper()
	return b.confirmedBy(w.a.desk(b.t, "signatory"))
}

// submit sends the form that has a field.
func (b *browser) submit(typed ...string) *browser {
	b.t.Helper()
	i := slices.IndexFunc(b.forms, func(f formSeen) bool { return f.values.Has(typed[0]) })
	if i < 0 {
		b.t.Fatalf("%s has no field %s: %s", b.path, typed[0], b.text())
	}
	if base := b.base; strings.HasPrefix(b.forms[i].action, "http") {
		b.base = ""
		defer func() { b.base = base }()
	}
	return b.send(b.forms[i], "", nil, typed...)
}

// code is that of the one message that was sent.
func (w *entranceWorld) code(t *testing.T, to string) string {
	t.Helper()
	if len(w.letters) != 1 {
		t.Fatalf("%d messages were sent, want 1", len(w.letters))
	}
	m := <-w.letters
	if m.To != to {
		t.Fatalf("the code went to %s, want %s", m.To, to)
	}
	return regexp.MustCompile(`\d{8}`).FindString(m.Text)
}
