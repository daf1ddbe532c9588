package web

import (
	"errors"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/account"
	"motcua/node/office"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

const (
	commune  = officetest.Commune
	district = officetest.District
	island   = officetest.Island

	lastOpen = officetest.LastOpen
	password = "mật khẩu rất dài"
)

// The embedded tables are parsed once. All tests share them, so a test changes only a clone.
var (
	allLevels     = sync.OnceValue(khanhhoa.Levels)
	allOffices    = sync.OnceValue(khanhhoa.Offices)
	allProcedures = sync.OnceValue(khanhhoa.Procedures)
	allFields     = sync.OnceValue(khanhhoa.Fields)
	theCalendar   = sync.OnceValue(khanhhoa.Calendar)

	procedures2025 = sync.OnceValue(khanhhoa.TwoTiers.Procedures)
	annexes2025    = sync.OnceValue(khanhhoa.TwoTiers.Annexes)
)

// province is a full province of package officetest in which every node serves its pages on the loopback.
type province struct {
	*officetest.Province
	full  *officetest.FullSetup
	t     *testing.T
	nodes map[directory.OfficeCode]*node
	log   logged

	editions atomic.Uint64 // since the first

	configure func(*office.Config) // applies to the nodes that are added later; may be nil

	portal         string // the address of every node, by the directory
	confirmsByHand bool   // otherwise a colleague confirms at once what takes two officers
}

// byDefault leaves the province without a policy, and confirmations to the test. Call it before any page is opened.
func (p *province) byDefault() *province {
	p.full.Policy.Rules = nil
	p.confirmsByHand = true
	return p
}

// successors lists the offices that close after lastOpen, each with those that take over.
type successors = map[directory.OfficeCode][]directory.OfficeCode

func newProvince(t *testing.T) *province {
	return provinceOf(t, allOffices(), commune, district, island)
}

// provinceOf has some offices, and nodes for a few of them.
func provinceOf(t *testing.T, offices []directory.Office, nodes ...directory.OfficeCode) *province {
	p := &province{t: t, nodes: map[directory.OfficeCode]*node{}}
	p.full = &officetest.FullSetup{
		Offices: offices, Fields: allFields(), Procedures: allProcedures(), Calendar: theCalendar(),
		Configure: p.configureOffice,
	}
	// Tests let days pass between two clicks. Those of the safeguards call [province.byDefault].
	p.full.Policy.Rules = &directory.SecurityRules{
		IdleMinutes: 720, AdminIdleMinutes: 720, DormantDays: 730, OfflineDays: 365,
	}
	p.Province = officetest.NewFullProvince(t, p.full)

	p.addNodes(nodes...)
	return p
}

func (p *province) configureOffice(cfg *office.Config) {
	cfg.Passwords = passwords
	cfg.Portal = ""
	cfg.Log = slog.New(slog.NewTextHandler(&p.log, &slog.HandlerOptions{Level: slog.LevelDebug}))

	if p.configure != nil {
		p.configure(cfg)
	}
}

// connectProofs lets an office find accounts by identity number, prove them and erase them.
func connectProofs(servers *account.Servers) { servers.Proofs = servers.Logins.(account.ProofKeeper) }

func (p *province) addNodes(codes ...directory.OfficeCode) {
	for _, code := range codes {
		p.Enrol(code)
		p.addPages(code)
	}
}

func (p *province) nodeCodes() []directory.OfficeCode { return slices.Sorted(maps.Keys(p.nodes)) }

func (p *province) clock() (now time.Time) {
	p.Locked(func() { now = p.Now })
	return now
}

func (p *province) setClock(now time.Time) { p.Locked(func() { p.Now = now }) }

func (p *province) later(d time.Duration) { p.Locked(func() { p.Now = p.Now.Add(d) }) }

// publish changes the tables in a further edition. Without one, the public's pages show no change for a minute.
func (p *province) publish(change func()) {
	change()
	p.editions.Add(1)
}

func (p *province) setLine(c directory.OfficeCode, up bool) { p.Locked(func() { p.Cut[c] = !up }) }

// setRoom sets how many bytes the disk of one office has free, until freeDisks.
func (p *province) setRoom(c directory.OfficeCode, free uint64) {
	p.Locked(func() { p.full.FreeBytes = map[directory.OfficeCode]uint64{c: free} })
}

func (p *province) freeDisks() { p.Locked(func() { p.full.FreeBytes = nil }) }

// loseDirectory takes every server of the directory down.
func (p *province) loseDirectory() { p.Locked(func() { p.full.DirectoryDown = true }) }

// leave takes an office's node out of the tables.
func (p *province) leave(c directory.OfficeCode) { p.Book.Remove(replication.Name(c)) }

func (p *province) putAccount(a directory.Account) { p.Locked(func() { p.Accounts[a.Login] = a }) }

// staff makes an account that may do all work on dossiers in an office.
func (p *province) staff(login string, c directory.OfficeCode) {
	verifier, err := passwords.Hash(p.t.Context(), password)
	must(p.t, err)

	a := p.Staff(login, c, directory.DeskOfficer, directory.Specialist, directory.Signatory)
	a.Verifier = verifier
	p.putAccount(a)
}

// carry delivers the waiting transfers between offices that are online, reports tracks, and lets a second pass. It
// returns the number of transfers.
func (p *province) carry() (arrived int) {
	p.t.Helper()
	for code := range p.nodes {
		arrived += p.CarryFrom(code)
	}

	for _, n := range p.nodes {
		p.reportTracks(n)
	}

	p.later(time.Second)
	return arrived
}

// reportTracks tells the directory where an office's dossiers are. Unlike the office's own job, it does not change
// what the pages know about the connection.
func (p *province) reportTracks(n *node) {
	p.t.Helper()
	var batch []directory.Track
	must(p.t, n.Store.View(func(tx *store.Tx) (err error) {
		batch, err = tx.Tracks().Pending("", 100)
		return err
	}))

	err := p.Calls(n.code).Report(p.t.Context(), batch)
	if errors.Is(err, officetest.ErrLine) {
		return
	}
	must(p.t, err)
	must(p.t, n.Store.Update(p.t.Context(), func(tx *store.Tx) error { return tx.Tracks().Sent(batch) }))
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
