package server

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	dirserver "motcua/directory/server"
	"motcua/node/account/session"
	"motcua/node/dossier"
	"motcua/node/server/standby"
	"motcua/node/store"
	"motcua/replication/gossip"
	"motcua/replication/replicationtest"
)

const (
	twoOffice    = directory.OfficeCode("H32.22651")
	twoDirectory = "10.0.0.1:7400"
	headPassword = "mật khẩu của chủ tịch"
)

// twoMachines is a directory server and the machines of one office, in virtual time.
type twoMachines struct {
	t         *testing.T
	network   *replicationtest.Network
	directory http.Handler
	running   []*process
	machines  int

	server   *process // of the directory
	config   dirserver.Config
	recovery *signed.Key
}

// process is a server from its start to its end.
type process struct {
	cancel context.CancelFunc
	ended  chan struct{}
	err    error
}

func (p *process) stop() { p.cancel(); <-p.ended }

func (p *process) hasEnded() bool {
	select {
	case <-p.ended:
		return true
	default:
		return false
	}
}

// machine has a folder and an address. It runs a node or a standby.
type machine struct {
	w         *twoMachines
	host, dir string
	node      *Server
	standby   *Standby
	*process
	sockets []string
	isCut   bool
	mu      sync.Mutex
}

// withOffice runs a test on a province in which one office runs.
func withOffice(t *testing.T, test func(t *testing.T, w *twoMachines, first *machine)) {
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(time.Date(2026, 11, 24, 9, 0, 0, 0, directory.Zone)))
		w := &twoMachines{t: t, network: replicationtest.NewNetwork()}
		defer time.Sleep(gossip.Linger)
		defer func() {
			for _, p := range w.running {
				p.stop()
			}
		}()
		w.found()
		var made dirserver.TokenAnswer
		w.must(w.order(w.directory, "/token", dirserver.TokenRequest{Office: twoOffice, Hours: 1}, &made))
		token, err := directory.ParseToken(made.Token)
		m := w.machine()
		w.must(err, Enrol(t.Context(), Enrolment{
			Dir: m.dir, Conn: w.network.Listen(m.addr()), Token: token, Addr: m.addr(), Portal: "http://office.example",
		}))
		w.must(m.serve())
		w.until("the directory answers", m.node.DirectoryInReach)
		test(t, w, m)
	})
}

func (w *twoMachines) must(errs ...error) {
	w.t.Helper()
	if err := errors.Join(errs...); err != nil {
		w.t.Fatal(err)
	}
}

// until waits for a minute at most.
func (w *twoMachines) until(what string, holds func() bool) {
	w.t.Helper()
	for end := time.Now().Add(time.Minute); !holds(); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			w.t.Fatalf("not within a minute: %s", what)
		}
	}
}

func (w *twoMachines) run(run func(context.Context) error) *process {
	ctx, cancel := context.WithCancel(context.Background())
	p := &process{cancel: cancel, ended: make(chan struct{})}
	go func() { p.err = run(ctx); close(p.ended) }()
	w.running = append(w.running, p)
	return p
}

func (w *twoMachines) order(admin http.Handler, path string, in, out any) error {
	body, _ := json.Marshal(in)
	rec := httptest.NewRecorder()
	if admin.ServeHTTP(rec, httptest.NewRequest("POST", path, bytes.NewReader(body))); rec.Code != http.StatusOK {
		return errors.New(rec.Body.String())
	}
	if out == nil {
		return nil
	}
	return json.Unmarshal(rec.Body.Bytes(), out)
}

func (w *twoMachines) found() {
	id, errID := machinekey.Generate()
	members := []directory.Member{{Name: "dir-1", Identity: id.Public(), Addr: twoDirectory}}
	genesis, errGenesis := dirserver.Found(directory.Text{VI: "tỉnh Khánh Hòa"}, "H32", members, time.Now())
	key, _, err := dirserver.NewRecoveryKey()
	w.must(errID, errGenesis, err)
	genesis.Recovery = key.Public().Bytes()
	w.recovery = key
	w.config = dirserver.Config{Dir: w.t.TempDir(), Genesis: genesis, Identity: id}
	w.startDirectory()
	state := khanhhoa.TwoTiers
	w.must(w.order(w.directory, "/publish", dirserver.Publication{
		Levels: state.Levels(), Offices: state.Offices(), Calendar: new(khanhhoa.Calendar()),
	}, nil))
}

func (w *twoMachines) startDirectory() {
	w.config.Conn = w.network.Listen(twoDirectory)
	s, err := dirserver.New(w.config)
	w.must(err)
	w.server = w.run(s.Run)
	<-s.Ready()
	w.directory = s.Admin()
}

func (w *twoMachines) machine() *machine {
	w.machines++
	return &machine{w: w, host: fmt.Sprintf("10.0.1.%d", w.machines), dir: filepath.Join(w.t.TempDir(), "node")}
}

func (m *machine) addr() string { return m.host + ":7400" }

func (m *machine) listen() (net.PacketConn, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	addr := fmt.Sprintf("%s:%d", m.host, 20000+len(m.sockets))
	if m.sockets = append(m.sockets, addr); m.isCut {
		m.w.network.Cut(addr)
	}
	return m.w.network.Listen(addr), nil
}

// cut pulls the machine's cable, or plugs it in again.
func (m *machine) cut(cut bool) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.isCut = cut
	for _, addr := range append([]string{m.addr()}, m.sockets...) {
		if cut {
			m.w.network.Cut(addr)
		} else {
			m.w.network.Heal(addr)
		}
	}
}

// kill ends the machine's program so that nobody hears a goodbye.
func (m *machine) kill() {
	m.cut(true)
	m.stop()
	m.cut(false)
}

func (m *machine) serve() error {
	n, err := Open(Config{Dir: m.dir, Conn: m.w.network.Listen(m.addr())})
	if err == nil {
		m.node, m.process = n, m.w.run(n.Run)
	}
	return err
}

func (m *machine) invite(move bool) standby.Invitation {
	m.w.t.Helper()
	var made struct{ Invitation string }
	m.w.must(m.w.order(m.node.Admin(), "/standby/invite", map[string]bool{"move": move}, &made))
	v, err := ParseInvitation(made.Invitation)
	m.w.must(err)
	return v
}

func (m *machine) join(v standby.Invitation) error {
	return StandbyConfig{Dir: m.dir, Listen: m.listen}.Join(m.w.t.Context(), v, m.addr(), "")
}

// follow starts the machine as the second one. Step may be nil.
func (m *machine) follow(step func(string) error) {
	m.w.t.Helper()
	s, err := OpenStandby(StandbyConfig{Dir: m.dir, Listen: m.listen, step: step})
	m.w.must(err)
	m.standby, m.process = s, m.w.run(s.Run)
}

// standbyOf makes a standby, and waits for its first copy.
func (w *twoMachines) standbyOf(first *machine) *machine {
	w.t.Helper()
	m := w.machine()
	w.must(m.join(first.invite(false)))
	m.follow(nil)
	m.catchUp()
	return m
}

func (m *machine) catchUp() {
	m.w.t.Helper()
	now := time.Now()
	m.w.until("the standby has everything", func() bool { return m.standby.Status().Standby.Until.After(now) })
	time.Sleep(2 * time.Second) // for a heartbeat
}

func (m *machine) takeOver(force bool) error {
	return m.w.order(m.standby.Admin(), "/take-over", map[string]bool{"force": force}, nil)
}

// arrive waits until the machine has taken the office over, and starts its node.
func (m *machine) arrive() {
	m.w.t.Helper()
	m.w.until("the office has arrived", m.hasEnded)
	if m.w.must(m.err); StandsBy(m.dir) {
		m.w.t.Fatalf("it is still a standby: %+v", m.standby.Status().Standby)
	}
	m.w.must(m.serve())
}

// awaitFarewell checks that the machine's node ends, and never starts again.
func (m *machine) awaitFarewell() {
	m.w.t.Helper()
	m.w.until("the old node has ended", m.hasEnded)
	if !errors.Is(m.err, directory.ErrFinal) {
		m.w.t.Fatalf("it ended with %v", m.err)
	}
	if m.serve() == nil { // it has lost its seat, and has yet to learn why
		if _, err := act(m.node, "too late"); err == nil {
			m.w.t.Fatal("the old machine stores an act")
		}
		m.w.until("the old node has ended again", m.hasEnded)
	}
	if err := m.serve(); !errors.Is(err, directory.ErrFinal) {
		m.w.t.Fatalf("its next start: %v", err)
	}
}

// acts are a book in which each row holds a paper that repeats its name.
const acts = store.Book[dossier.Attachment]("test/acts")

func act(n *Server, name string) (dossier.Attachment, error) {
	paper, err := n.blobs.Put(context.Background(), strings.NewReader(name), 1<<20)
	if err != nil {
		return paper, err
	}
	return paper, n.store.Update(context.Background(), func(t *store.Tx) error {
		return errors.Join(acts.Put(t, name, paper), t.HoldBlob(paper.Blob, name))
	})
}

func (m *machine) mustHave(names ...string) {
	m.w.t.Helper()
	for _, name := range names {
		var paper dossier.Attachment
		var found bool
		m.w.must(m.node.store.View(func(t *store.Tx) (err error) { paper, found, err = acts.Get(t, name); return err }))
		if !found {
			m.w.t.Fatalf("%s was acknowledged, and is lost", name)
		}
		r, err := m.node.blobs.Open(m.w.t.Context(), paper.Blob, paper.Key)
		m.w.must(err)
		text, err := io.ReadAll(r)
		if m.w.must(err, r.Close()); string(text) != name {
			m.w.t.Fatalf("the paper of %s reads %q", name, text)
		}
	}
}

// clerk acts at a node again and again, and remembers what was acknowledged.
type clerk struct {
	*process
	done []string
	last time.Time
}

func (w *twoMachines) clerk(m *machine, pause time.Duration) *clerk {
	c, n, id := &clerk{}, m.node, len(w.running)
	c.process = w.run(func(ctx context.Context) error {
		for i := 0; ctx.Err() == nil; i++ {
			name := fmt.Sprint("act ", id, "/", i)
			if _, err := act(n, name); err == nil {
				c.done, c.last = append(c.done, name), time.Now()
			}
			time.Sleep(pause)
		}
		return nil
	})
	return c
}

func (m *machine) addStaff(login string, role directory.Role, secret []byte) {
	verifier, err := session.NewPasswords(1).Hash(m.w.t.Context(), headPassword)
	a := directory.Account{
		ID: directory.AccountID("id-" + login), Login: login, Kind: directory.Staff, Name: login, Verifier: verifier,
		Grants:  []directory.Grant{{Office: twoOffice, Role: role}},
		Factors: []directory.Factor{{ID: login, Kind: directory.TOTP, Secret: secret}},
	}
	m.w.must(err, m.node.store.Update(m.w.t.Context(), func(t *store.Tx) error { return t.Accounts().Put(a) }))
}
