//go:build e2e

package web

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	dirserver "motcua/directory/server"
	"motcua/node/account/session"
	"motcua/node/catalogue/finder"
	"motcua/node/office"
	nodeserver "motcua/node/server"
	"motcua/node/store"
	"motcua/node/web/site"
	"motcua/replication/gossip"
	"motcua/replication/replicationtest"
)

// silentWorld is a real directory server and two real nodes with their pages, on a simulated network and in virtual
// time. A line that is cut there drops every packet, and tells nobody.
type silentWorld struct {
	*entranceWorld
	net        *replicationtest.Network
	here, away *silentNode
	stops      []func()
}

type silentNode struct {
	*nodeserver.Server
	addr, dir string
	host      *site.Host
	pages     http.Handler
	stop      func()
	requests  int
}

func inSilentWorld(t *testing.T, f func(*silentWorld)) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone)))
		w := &silentWorld{entranceWorld: &entranceWorld{t: t}, net: replicationtest.NewNetwork()}
		defer func() {
			for _, stop := range slices.Backward(w.stops) {
				stop()
			}
			time.Sleep(gossip.Linger)
		}()
		w.weather(2 * time.Millisecond)
		w.foundSilent()
		w.here, w.away = w.enrol(commune, "10.0.1.1:7400"), w.enrol(district, "10.0.1.2:7400")
		time.Sleep(10 * time.Second)
		f(w)
	})
}

func (w *silentWorld) weather(latency time.Duration) {
	w.net.SetWeather(replicationtest.Weather{Latency: latency})
}

func (w *silentWorld) foundSilent() {
	const addr = "10.0.0.1:7400"
	id, errID := machinekey.Generate()
	members := []directory.Member{{Name: "dir-1", Identity: id.Public(), Addr: addr}}
	genesis, errGenesis := dirserver.Found(directory.Text{VI: "tỉnh Khánh Hòa"}, "H32", members, time.Now())
	s, errServer := dirserver.New(dirserver.Config{
		Dir: w.t.TempDir(), Conn: w.net.Listen(addr), Genesis: genesis, Identity: id,
	})
	verifier, err := session.NewPasswords(1).Hash(w.t.Context(), password)
	must(w.t, errID, errGenesis, errServer, err)
	w.stops, w.directory = append(w.stops, w.run(s.Run, s.Ready())), s.Admin()
	others := func(p directory.Procedure) bool { return p.Code != funeral }
	w.order(w.directory, "/publish", dirserver.Publication{
		Levels: khanhhoa.Levels(), Offices: khanhhoa.Offices(), Calendar: new(khanhhoa.Calendar()),
		Fields: khanhhoa.Fields(), Procedures: slices.DeleteFunc(slices.Clone(allProcedures()), others),
	})
	var all []directory.Grant
	for _, role := range site.AllRoles() {
		all = append(all, directory.Grant{Office: commune, Role: role})
		w.order(w.directory, "/account", dirserver.AccountRequest{Verifier: verifier, Account: directory.Account{
			ID: directory.AccountID(role), Login: string(role), Kind: directory.Staff, Name: "Cán bộ " + string(role),
			Grants: []directory.Grant{{Office: commune, Role: role}},
		}})
	}
	w.order(w.directory, "/account", dirserver.AccountRequest{Verifier: verifier, Account: directory.Account{
		ID: "all", Login: "all", Kind: directory.Staff, Name: "Cán bộ kiêm nhiệm", Grants: all,
	}})
}

func (w *silentWorld) enrol(code directory.OfficeCode, addr string) *silentNode {
	var answer dirserver.TokenAnswer
	must(w.t, json.Unmarshal(w.order(w.directory, "/token", dirserver.TokenRequest{Office: code, Hours: 1}), &answer))
	token, err := directory.ParseToken(answer.Token)
	n := &silentNode{addr: addr, dir: filepath.Join(w.t.TempDir(), "node")}
	must(w.t, err, nodeserver.Enrol(w.t.Context(), nodeserver.Enrolment{
		Dir: n.dir, Conn: w.net.Listen(addr), Token: token, Addr: addr, Portal: "http://office.test",
	}))
	w.start(n)
	return n
}

func (w *silentWorld) start(n *silentNode) {
	var err error
	n.Server, err = nodeserver.Open(nodeserver.Config{
		Dir: n.dir, Conn: w.net.Listen(n.addr), HTTP: newIdleListener(), Store: store.Options{NoMerging: true},
		Pages: func(o *office.Office, s *nodeserver.Server) (_ http.Handler, err error) {
			r := s.Replica()
			n.host, err = site.NewHost(o, site.Node{
				Edition: r, Offices: r, Procedures: r, Finder: finder.New(r, o.Log), Signer: s, Line: s, Sticks: s,
			})
			if err != nil {
				return nil, err
			}
			err = MountFeatures(n.host)
			s.AddJobs(n.host.Office.FeatureJobs()...)
			n.pages = n.host.Handler()
			return n.pages, err
		},
	})
	must(w.t, err)
	n.stop = w.run(n.Run, n.Ready())
	w.stops = append(w.stops, n.stop)
}

// RoundTrip serves a request without a socket. Each comes from another address, so that no rate limit answers it.
func (n *silentNode) RoundTrip(r *http.Request) (*http.Response, error) {
	n.requests++
	ctx, cancel := context.WithTimeout(r.Context(), time.Minute)
	defer cancel()
	in, out := httptest.NewRequestWithContext(ctx, r.Method, r.URL.String(), r.Body), httptest.NewRecorder()
	in.Header, in.RemoteAddr = r.Header, fmt.Sprintf("10.9.%d.%d:1", n.requests/250%250, 1+n.requests%250)
	in.ContentLength = r.ContentLength
	n.pages.ServeHTTP(out, in)
	res := out.Result()
	res.Request = r
	return res, nil
}

func (n *silentNode) browser(t *testing.T) *browser {
	b := (&node{url: "http://office.test"}).browser(t)
	b.client.Transport = n
	return b
}

func (n *silentNode) staff(t *testing.T, role directory.Role) *browser {
	return n.browser(t).get("/vi/desk/sign-in").fill("/sign-in", "login", string(role), "password", password).sees()
}

func (n *silentNode) citizen(t *testing.T) *browser {
	return n.browser(t).get("/vi/sign-in").fill("/sign-in", "login", "hai", "password", password).sees()
}

func (n *silentNode) registers(t *testing.T) *browser {
	return n.browser(t).get("/vi/register").fill("/register", "name", "Nguyễn Văn Hải", "identity", haiNumber,
		"phone", haiPhone, "login", "hai", "password", password).sees("Đã tạo tài khoản")
}

// idleListener is where no browser connects.
type idleListener struct {
	closed chan struct{}
	once   sync.Once
}

func newIdleListener() *idleListener { return &idleListener{closed: make(chan struct{})} }

func (l *idleListener) Accept() (net.Conn, error) {
	<-l.closed
	return nil, net.ErrClosed
}

func (l *idleListener) Close() error {
	l.once.Do(func() { close(l.closed) })
	return nil
}

func (l *idleListener) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 80} }
