//go:build e2e

package web

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httptrace"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	dirserver "motcua/directory/server"
	"motcua/node/account/session"
	nodeserver "motcua/node/server"
	"motcua/replication/gossip"
	"motcua/replication/replicationtest"
)

const (
	wardCode   = directory.OfficeCode("H32.22651")
	wardAddr   = "10.0.1.1:7400" // on a simulated network
	wardFolder = "MOTCUA_TEST_FOLDER"
	wardSigner = "vinh"
)

var wardClerks = []string{"lan", "hoa", "mai"}

func wardAccount(login string) directory.Account {
	role := directory.DeskOfficer
	if login == wardSigner {
		role = directory.Signatory
	}
	return directory.Account{
		ID: directory.AccountID("id-" + login), Login: login, Kind: directory.Staff, Name: "Cán bộ " + login,
		Grants: []directory.Grant{{Office: wardCode, Role: role}},
	}
}

// enrolWard makes the data folder of a commune's node, in a province that exists in virtual time until it returns.
func enrolWard(t *testing.T, dir string, at time.Time) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(at))
		w, network := &entranceWorld{t: t}, replicationtest.NewNetwork()
		defer time.Sleep(gossip.Linger)
		defer w.foundWithWard(network)()
		var answer dirserver.TokenAnswer
		must(t, json.Unmarshal(w.order(w.directory, "/token", dirserver.TokenRequest{Office: wardCode, Hours: 1}), &answer))
		token, err := directory.ParseToken(answer.Token)
		must(t, err, nodeserver.Enrol(t.Context(), nodeserver.Enrolment{
			Dir: dir, Conn: network.Listen(wardAddr), Token: token, Addr: wardAddr, Portal: "http://" + wardAddr,
		}))
		n, err := nodeserver.Open(nodeserver.Config{Dir: dir, Conn: network.Listen(wardAddr)})
		must(t, err)
		defer w.run(n.Run, n.Ready())()
		time.Sleep(10 * time.Second)
		n.Office().Accounts.RefreshStaff(t.Context())
		w.order(n.Admin(), "/receipts", nodeserver.ReceiptChange{
			Issuer: nodeserver.IssuerChange{TaxCode: "0000000001", Address: "Tỉnh Khánh Hòa", Used: new(uint32)},
		})
	})
}

func (w *entranceWorld) foundWithWard(network *replicationtest.Network) (stop func()) {
	id, errID := machinekey.Generate()
	members := []directory.Member{{Name: "dir-1", Identity: id.Public(), Addr: "10.0.0.1:7400"}}
	genesis, errGenesis := dirserver.Found(directory.Text{VI: "tỉnh Khánh Hòa"}, "H32", members, time.Now())
	s, errServer := dirserver.New(dirserver.Config{
		Dir: w.t.TempDir(), Conn: network.Listen(members[0].Addr), Genesis: genesis, Identity: id,
	})
	verifier, err := session.NewPasswords(1).Hash(w.t.Context(), password)
	must(w.t, errID, errGenesis, errServer, err)
	stop, w.directory = w.run(s.Run, s.Ready()), s.Admin()
	state := khanhhoa.TwoTiers
	w.order(w.directory, "/publish", dirserver.Publication{
		Levels: state.Levels(), Offices: state.Offices(), Fields: state.Fields(), Calendar: new(khanhhoa.Calendar()),
		Procedures: slices.DeleteFunc(state.Procedures(), func(p directory.Procedure) bool {
			return p.Field != "authentication"
		}),
	})
	for _, login := range append([]string{wardSigner}, wardClerks...) {
		w.order(w.directory, "/account", dirserver.AccountRequest{Verifier: verifier, Account: wardAccount(login)})
	}
	return stop
}

// openWard runs the node alone on a simulated network: its line is cut.
func openWard(t *testing.T, dir string, now func() time.Time) *realNode {
	w := &entranceWorld{t: t}
	pages, _ := w.tcp(1)
	return w.serve(dir, replicationtest.NewNetwork().Listen(wardAddr), pages, now)
}

// beWard is the node's process. Each line of its input sets its clock, and is answered with the address of its pages.
func beWard(t *testing.T, dir string) {
	var ahead atomic.Int64
	var n *realNode
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		at, err := time.Parse(time.RFC3339Nano, lines.Text())
		must(t, err)
		if ahead.Store(int64(time.Until(at))); n == nil {
			n = openWard(t, dir, func() time.Time { return time.Now().Add(time.Duration(ahead.Load())) })
		}
		fmt.Println(n.url)
	}
}

// When a [wardMachine] loses its process.
const (
	whileItStores = "a form has reached it"
	onceItStored  = "it has stored a form, and its answer is on the way"
)

// wardMachine runs the node as a process. Browsers reach it through a proxy, which knows how far each post has come.
type wardMachine struct {
	t        *testing.T
	dir, url string

	mu     sync.Mutex
	ahead  time.Duration // of its clock
	cmd    *exec.Cmd     // nil while it is down
	in     *os.File
	out    *bufio.Reader
	pages  *url.URL
	kills  int
	killAt string // "" for never
	killOn string // a part of that post's path
}

func newWardMachine(t *testing.T, at time.Time) *wardMachine {
	m := &wardMachine{t: t, dir: filepath.Join(t.TempDir(), "node")}
	enrolWard(t, m.dir, at.Add(-time.Hour))
	m.ahead = time.Until(at)
	proxy := httptest.NewServer(&httputil.ReverseProxy{
		Rewrite: m.forward, ModifyResponse: m.answered, Transport: &http.Transport{DisableKeepAlives: true},
		ErrorHandler: func(http.ResponseWriter, *http.Request, error) { panic(http.ErrAbortHandler) },
	})
	proxy.Config.SetKeepAlivesEnabled(false) // else Chromium sends a post again by itself
	m.url = proxy.URL
	t.Cleanup(func() { m.kill(); proxy.Close() })
	m.start(t)
	return m
}

func (m *wardMachine) now() time.Time { return time.Now().Add(m.ahead).In(directory.Zone) }

// start starts the process unless it runs.
func (m *wardMachine) start(t *testing.T) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.cmd != nil {
		return
	}
	cmd := exec.Command(os.Args[0], "-test.run=^"+m.t.Name()+"$")
	stdin, in, errIn := os.Pipe()
	out, err := cmd.StdoutPipe()
	cmd.Env, cmd.Stdin, cmd.Stderr = append(os.Environ(), wardFolder+"="+m.dir), stdin, os.Stderr
	must(t, errIn, err, cmd.Start(), stdin.Close())
	m.cmd, m.in, m.out = cmd, in, bufio.NewReader(out)
	m.tellTime(t)
}

func (m *wardMachine) tellTime(t *testing.T) {
	fmt.Fprintln(m.in, m.now().Format(time.RFC3339Nano))
	line, _ := m.out.ReadString('\n')
	if !strings.HasPrefix(line, "http://") {
		rest, _ := m.out.ReadString(0)
		t.Fatalf("the node says: %s%s", line, rest)
	}
	m.pages = &url.URL{Scheme: "http", Host: strings.TrimSpace(line[len("http://"):])}
}

// advanceTo lets time pass while the node runs.
func (m *wardMachine) advanceTo(at time.Time) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.ahead = time.Until(at)
	m.tellTime(m.t)
}

// kill sends SIGKILL.
func (m *wardMachine) kill() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.killLocked()
}

func (m *wardMachine) killLocked() {
	if m.cmd != nil {
		m.cmd.Process.Kill()
		m.cmd.Wait()
		m.in.Close()
		m.cmd, m.pages, m.killAt, m.kills = nil, nil, "", m.kills+1
	}
}

// killWhen has the process killed at a moment of the next post that stores a form at a path.
func (m *wardMachine) killWhen(moment, path string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.killAt, m.killOn = moment, path
}

// reach tells whether a request has come to the moment for which the kill waits, and kills.
func (m *wardMachine) reach(moment string, r *http.Request) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	due := m.killAt == moment && r.Method == http.MethodPost && r.URL.Path == m.killOn && r.URL.Query().Has(storing)
	if due {
		m.killLocked()
	}
	return due
}

// storing is a parameter by which a clerk tells the proxy that she has seen the sums. The node ignores it.
const storing = "storing"

func (m *wardMachine) forward(r *httputil.ProxyRequest) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.pages != nil { // else the request fails for want of an address
		r.SetURL(m.pages)
	}
	r.Out.Host = r.In.Host
	r.Out = r.Out.WithContext(httptrace.WithClientTrace(r.Out.Context(), &httptrace.ClientTrace{
		WroteRequest: func(httptrace.WroteRequestInfo) {
			time.AfterFunc(2*time.Millisecond, func() { m.reach(whileItStores, r.In) })
		},
	}))
}

func (m *wardMachine) answered(r *http.Response) error {
	if m.reach(whileItStores, r.Request) || r.StatusCode == http.StatusSeeOther && m.reach(onceItStored, r.Request) {
		return context.Canceled
	}
	return nil
}
