package web

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"

	"motcua/crypto/machinekey"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/directorytest"
	"motcua/directory/health"
	"motcua/node/account/session"
	"motcua/node/catalogue/finder"
	"motcua/node/office"
	"motcua/node/testkit/officetest"
	"motcua/node/web/site"
	"motcua/replication"
	"motcua/replication/bundle"
)

// node is an office with its pages. It implements Signer, Line and Sticks for them.
type node struct {
	*office.Office
	p    *province
	url  string
	code directory.OfficeCode

	pages    func() http.Handler // mounts them at the first call: most tests visit only one node
	sessions session.Verified
	sticks   int // taken in

	findings []health.Finding
}

// addPages serves the pages of an enrolled office until the test ends.
func (p *province) addPages(code directory.OfficeCode) {
	t := p.t
	n := &node{Office: p.Offices[code].Office, p: p, code: code}
	n.Plots.Offices = p.nodeCodes
	p.nodes[code] = n

	n.pages = sync.OnceValue(func() http.Handler { return officetest.MustOf(p.pagesOf(n)) })
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		n.pages().ServeHTTP(w, r)
	}))
	n.url = server.URL
	testenv.Cleanup(t, func() {
		server.Close()
		n.checkAllDeclared(t)
	})
}

func (p *province) pagesOf(n *node) (http.Handler, error) {
	pages, err := New(n.Office, n.tables(nil))
	if !p.confirmsByHand {
		n.SecondOfficer.Set(p.Offices[n.code].ConfirmedAtOnce)
	}
	return pages, err
}

func (n *node) tables(jobs site.JobRunner) site.Node {
	tables := n.p.tables()
	return site.Node{
		Edition: tables, Offices: tables, Procedures: tables, Finder: finder.New(tables, n.Office.Log),
		Signer: n, Line: n, Sticks: n, Jobs: jobs,
	}
}

func (n *node) Session(token string) (session.Session, error) {
	return n.sessions.Verify(token, n.p.keys, n.p.clock())
}

func (n *node) Issue(a directory.Account) (string, error) {
	return session.Issue(n.p.Offices[n.code].Identity, n.code, a, n.p.clock())
}

func (n *node) Prove(s session.Session) (string, error) {
	return session.Prove(n.p.Offices[n.code].Identity, s, n.p.clock())
}

func (n *node) Line() (up bool) {
	n.p.Locked(func() { up = !n.p.Cut[n.code] })
	return up
}

func (n *node) Reach() (up, known int) { return 2, 2 }

func (n *node) Bundle([]string) (string, func(io.Writer) error, error) {
	return "motcua-" + string(n.code) + ".bundle", func(w io.Writer) error {
		_, err := io.WriteString(w, "MOTCUA BUNDLE")
		return err
	}, nil
}

func (n *node) Revoked() bool {
	p, err := n.p.Book.Resolve(replication.Name(n.code))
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

func (n *node) DirectoryInReach() (up bool) {
	n.p.Locked(func() { up = !n.p.full.DirectoryDown })
	return up
}

func (p *province) keys(c directory.OfficeCode) (*machinekey.Keys, error) {
	peer, err := p.Book.Resolve(replication.Name(c))
	return peer.Keys, err
}

// pageTables adds to the province's tables what only pages ask of them.
type pageTables struct {
	officetest.Tables
	p *province
}

func (p *province) tables() pageTables { return pageTables{p.Tables(), p} }

func (d pageTables) Number() uint64 { return d.Tables.Number() + d.p.editions.Load() }

func (d pageTables) Cut() int64 { return d.p.clock().UnixMilli() }

func (pageTables) Genesis() directory.Genesis { return directorytest.Genesis(3) }

func (pageTables) Levels(directory.Date) []directory.Level { return slices.Clone(allLevels()) }

func (pageTables) Formerly(directory.OfficeCode) []directory.Office { return nil }

func (d pageTables) Node(c directory.OfficeCode) (directory.Node, bool) {
	_, err := d.Resolve(replication.Name(c))
	return directory.Node{Office: c, Portal: d.p.portal}, err == nil
}

func (d pageTables) Procedures(directory.Date) []directory.Procedure {
	return slices.Clone(d.p.full.Procedures)
}

func (d pageTables) Last(code string, on directory.Date) (directory.Procedure, directory.Withdrawal, bool) {
	procedure, ok := d.p.full.Procedure(code)
	withdrawal := d.p.full.Withdrawals[code]
	return procedure, withdrawal, ok && withdrawal.Covers(procedure, on)
}

func (d pageTables) Withdrawal(code string) (directory.Withdrawal, bool) {
	withdrawal, ok := d.p.full.Withdrawals[code]
	return withdrawal, ok
}
