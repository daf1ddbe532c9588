package web

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"motcua/crypto/identity"
	"motcua/directory"
	"motcua/node/blob"
	"motcua/node/office"
	"motcua/node/office/officetest"
	"motcua/node/peer"
	"motcua/node/people"
	"motcua/node/session"
	"motcua/node/store"
	"motcua/replication"
	"motcua/replication/bundle"
	"motcua/replication/replicationtest"
	"motcua/replication/spool"
)

// A few offices in one process, each with its pages on the loopback: real stores, offices, sessions and the published
// tables of the province. The line is this file's, the directory that of directory_test.go.

const (
	commune  directory.OfficeCode = "H32.22327"
	district directory.OfficeCode = "H32.568"
	island   directory.OfficeCode = "H32.22736"
)

type province struct {
	offices []directory.Office
	annexes []directory.Annex
	sought  []directory.Sought
	phones  map[directory.OfficeCode]string
	persons officetest.PersonTables

	configure func(*office.Config, officetest.Persons) // may be nil

	*replicationtest.Book
	t     *testing.T
	nodes map[directory.OfficeCode]*node

	mu       sync.Mutex
	now      time.Time
	accounts map[string]directory.Account
	tracks   map[string]directory.Track
	cut      map[directory.OfficeCode]bool
	dead     func(context.Context) error   // if set, it stands for every question to another office
	gone     map[directory.OfficeCode]bool // without a node in the tables
	full     map[directory.OfficeCode]bool // without room on the disk
	free     map[directory.OfficeCode]uint64

	procedures []directory.Procedure // in the place of the embedded ones
	fields     []directory.Field     // likewise

	ends  map[string]directory.Withdrawal               // procedures that are withdrawn
	heirs map[directory.OfficeCode]directory.OfficeCode // of offices that close after lastOpen

	noDirectory bool // its servers are down
	policy      directory.FactorPolicy
	resets      map[string]string // codes for a new password, by login
	log         logged
	months      map[directory.OfficeCode][]directory.MonthFigures
}

// node is an office with its pages.
type node struct {
	*office.Office
	id   *identity.Private
	p    *province
	sp   *spool.Spool
	url  string
	code directory.OfficeCode

	sticks int // taken in
}

func newProvince(t *testing.T) *province {
	return provinceOf(t, allOffices(), commune, district, island)
}

// provinceOf has some offices, and nodes for a few of them.
func provinceOf(t *testing.T, offices []directory.Office, nodes ...directory.OfficeCode) *province {
	p := &province{
		offices: offices,
		Book:    replicationtest.NewBook(), t: t, nodes: map[directory.OfficeCode]*node{},
		now:      time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone),
		accounts: map[string]directory.Account{}, tracks: map[string]directory.Track{}, cut: map[directory.OfficeCode]bool{},
		months: map[directory.OfficeCode][]directory.MonthFigures{}, resets: map[string]string{},
		gone: map[directory.OfficeCode]bool{}, full: map[directory.OfficeCode]bool{},
	}
	p.addNodes(nodes...)
	return p
}

func (p *province) addNodes(codes ...directory.OfficeCode) {
	for _, c := range codes {
		id, err := identity.Generate()
		must(p.t, err)
		p.Book.Add(replication.Name(c), "", id.Public())
		p.nodes[c] = p.open(c, id, p.t.TempDir())
	}
}

func (p *province) open(c directory.OfficeCode, id *identity.Private, dir string) *node {
	t := p.t
	st, err := store.Open(filepath.Join(dir, "store"), store.Options{Free: func(string) (uint64, error) {
		return p.room(c), nil
	}})
	must(t, err)
	bl, err := blob.Open(filepath.Join(dir, "blob"))
	must(t, err)
	sp, err := spool.Open(filepath.Join(dir, "spool"))
	must(t, err)
	n := &node{id: id, p: p, sp: sp, code: c}
	a := accounts{calls{p, c}}
	servers := people.Servers{Logins: a, Doors: a, Own: a, Factors: a, Grants: a, Access: a}
	cfg := office.Config{
		Code: c, Identity: id, Store: st, Blobs: bl, Spool: sp, Directory: p, Catalogue: p,
		Calls: office.Calls{People: servers, Tracks: a, Reports: a, Numbers: a}, Peers: peers{p, c}, Province: p,
		Passwords: passwords, Now: p.clock,
		Log: slog.New(slog.NewTextHandler(&p.log, &slog.HandlerOptions{Level: slog.LevelDebug})),
	}
	persons := officetest.Persons{
		Tables: &p.persons, From: c, Now: p.clock, Line: func() error { return a.locked(func() error { return nil }) },
	}
	if p.configure != nil {
		p.configure(&cfg, persons)
	}
	n.Office = office.New(cfg)
	n.Whom.Mandates.Servers, n.Whom.Pointers.Servers = persons, persons
	n.Plots.Offices = func() []directory.OfficeCode { return slices.Sorted(maps.Keys(p.nodes)) }
	h, err := p.pagesOf(n)
	must(t, err)
	srv := httptest.NewServer(h)
	n.url = srv.URL
	t.Cleanup(func() {
		srv.Close()
		n.checkAllDeclared(t)
		must(t, errors.Join(st.Close(), bl.Close()))
	})
	return n
}

// logged is what all nodes have logged.
type logged struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *logged) Write(b []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(b)
}

func (l *logged) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func (p *province) clock() time.Time {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.now
}

func (p *province) line(c directory.OfficeCode) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.cut[c] {
		return errors.New("line is cut")
	}
	return nil
}

// room is how much is left on an office's disk, in bytes.
func (p *province) room(c directory.OfficeCode) uint64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.full[c] {
		return 0
	}
	return cmp.Or(p.free[c], 1<<40)
}

// setRoom sets how many bytes the disk of an office has free; 0 for plenty.
func (p *province) setRoom(c directory.OfficeCode, free uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.free = map[directory.OfficeCode]uint64{c: free}
}

func (p *province) setFull(c directory.OfficeCode, full bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.full[c] = full
}

// loseDirectory takes every server of the directory down.
func (p *province) loseDirectory() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.noDirectory = true
}

func (p *province) pagesOf(n *node) (http.Handler, error) {
	return New(n.Office, n.tables(nil))
}

// leave takes an office's node out of the tables.
func (p *province) leave(c directory.OfficeCode) {
	p.Book.Remove(replication.Name(c))
	p.gone[c] = true
}

func (p *province) setLine(c directory.OfficeCode, up bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.cut[c] = !up
}

// staff makes an account with every role in an office.
func (p *province) staff(login string, c directory.OfficeCode) {
	v, err := passwords.Hash(p.t.Context(), password)
	must(p.t, err)
	a := directory.Account{
		ID: directory.AccountID("id-" + login), Login: login, Kind: directory.Staff, Name: "Cán bộ " + login,
		Verifier: v, Version: 1,
	}
	for _, r := range []directory.Role{directory.DeskOfficer, directory.Specialist, directory.Signatory} {
		a.Grants = append(a.Grants, directory.Grant{Office: c, Role: r})
	}
	p.accounts[login] = a
}

const password = "mật khẩu rất dài"

// Session, Issue, Line and Reach make a node of the province.
func (n *node) Session(token string) (session.Session, error) {
	return session.Verify(token, n.p.keys, n.p.clock())
}

func (n *node) Issue(a directory.Account) (string, error) {
	return session.Issue(n.id, n.code, a, n.p.clock())
}

func (n *node) Prove(s session.Session) (string, error) {
	return session.Prove(n.id, s, n.p.clock())
}

func (n *node) Line() bool { return n.p.line(n.code) == nil }

func (n *node) Reach() (up, known int) { return 2, 2 }

func (n *node) Bundle([]string) (string, func(io.Writer) error, error) {
	return "motcua-" + string(n.code) + ".bundle", func(w io.Writer) error {
		_, err := io.WriteString(w, "MOTCUA BUNDLE")
		return err
	}, nil
}

func (n *node) Revoked() bool {
	p, err := n.p.Resolve(replication.Name(n.code))
	return err == nil && !p.Revoked.IsZero()
}

// TakeBundle takes what Bundle writes, once.
func (n *node) TakeBundle(_ context.Context, r io.Reader) (int, error) {
	b, err := io.ReadAll(r)
	switch {
	case err != nil:
		return 0, err
	case string(b) == "for others":
		return 0, fmt.Errorf("read bundle: %w", bundle.ErrForeign)
	case string(b) != "MOTCUA BUNDLE":
		return 0, bundle.ErrNotBundle
	}
	n.sticks++
	return max(0, 2-n.sticks), nil
}

func (n *node) DirectoryInReach() bool {
	n.p.mu.Lock()
	defer n.p.mu.Unlock()
	return !n.p.noDirectory
}

func (p *province) keys(c directory.OfficeCode) (*identity.Keys, error) {
	peer, err := p.Resolve(replication.Name(c))
	return peer.Keys, err
}

// The tables: those of the province, with these three nodes.

// peers carry questions between offices.
type peers struct {
	p    *province
	from directory.OfficeCode
}

func (s peers) Ask(ctx context.Context, to replication.Name, q peer.Question) (peer.Answer, io.ReadCloser, error) {
	if s.p.dead != nil {
		return peer.Answer{}, nil, s.p.dead(ctx)
	}
	n, ok := s.p.nodes[directory.OfficeCode(to)]
	if err := errors.Join(s.p.line(s.from), s.p.line(directory.OfficeCode(to))); err != nil || !ok {
		return peer.Answer{}, nil, errors.Join(err, replication.ErrUnknown)
	}
	a, r := n.Answers.Serve(ctx, replication.Name(s.from), q)
	return a, r, nil
}

// carry takes every waiting parcel to its office where both lines are up, reports tracks, and returns how many
// arrived.
func (p *province) carry() (arrived int) {
	p.t.Helper()
	for from, n := range p.nodes {
		names, err := n.Post.Outbox().Peers(p.t.Context())
		must(p.t, err)
		for _, to := range names {
			if p.line(from) != nil || p.line(directory.OfficeCode(to)) != nil {
				continue
			}
			for _, parcel := range replicationtest.Waiting(p.t, n.Post.Outbox(), to, 100) {
				p.deliver(n, p.nodes[directory.OfficeCode(to)], parcel)
				arrived++
			}
		}
	}
	for c, n := range p.nodes {
		p.report(c, n)
	}
	p.mu.Lock()
	p.now = p.now.Add(time.Second)
	p.mu.Unlock()
	return arrived
}

// report does once what the office does in the background: it tells the directory where dossiers are.
func (p *province) report(c directory.OfficeCode, n *node) {
	p.t.Helper()
	var batch []directory.Track
	must(p.t, n.Store.View(func(t *store.Tx) (err error) { batch, err = t.Tracks().Pending("", 100); return err }))
	if (calls{p, c}).Report(p.t.Context(), batch) == nil {
		must(p.t, n.Store.Update(p.t.Context(), func(t *store.Tx) error { return t.Tracks().Sent(batch) }))
	}
}

func (p *province) deliver(from, to *node, parcel replication.Parcel) {
	p.t.Helper()
	ctx := p.t.Context()
	in, err := to.sp.Receive(parcel)
	must(p.t, err)
	for i := range parcel.Manifest.Chunks {
		b, err := from.sp.Chunk(parcel.ID(), i)
		must(p.t, err)
		must(p.t, in.Put(i, b))
	}
	key, err := spool.OpenKey(parcel, to.id.Seal)
	must(p.t, err)
	c, err := to.sp.Unpack(parcel, key)
	must(p.t, err)
	rec, err := to.Arrivals.Inbox().Take(ctx, parcel, c)
	if errors.Is(err, spool.ErrNoRoom) && p.room(to.code) < 1<<40 {
		must(p.t, to.sp.Drop(parcel.ID()))
		return
	}
	must(p.t, err)
	peer, err := p.Resolve(parcel.Manifest.To)
	must(p.t, err)
	receipt, err := replication.VerifyReceipt(parcel, rec, peer)
	must(p.t, err)
	must(p.t, from.Post.Outbox().Settle(ctx, parcel, rec, receipt))
}
