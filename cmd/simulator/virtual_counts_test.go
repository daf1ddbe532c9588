//go:build e2e && long

package simulator_test

import (
	"bytes"
	"context"
	"io"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime/metrics"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"motcua/cmd/bench/workday"
	"motcua/cmd/internal/builtin"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/node/account/session"
	node "motcua/node/server"
	"motcua/node/server/handler"
	"motcua/node/store"
	"motcua/replication/replicationtest"
	"motcua/replication/storage/disk"
)

const (
	countedDossiers = 20
	idleMinutes     = 10

	// pauseAfterForm is long enough for all that follows an action. So no two actions share a backup round, as in a
	// commune, and unlike in a benchmark.
	pauseAfterForm = 2500 * time.Millisecond
	// settling lets the work end that waits for a minute.
	settling = 2 * time.Minute
)

// TestCountsOfAProvince counts what a dossier and an idle minute cost. .ci/weigh runs it, and holds its lines against
// the budgets. A dossier's counts include the half minute of background work that passes meanwhile. Some counts are
// the whole process's, so the test is not parallel.
func TestCountsOfAProvince(t *testing.T) {
	inWorld(t, "2026-11-24", func(w *world) {
		p := foundCounted(w)
		defer p.watchDisks()()
		p.work(0, 2) // the first dossiers parse templates and open connections

		time.Sleep(settling)
		morning := p.read()
		time.Sleep(idleMinutes * time.Minute)
		rested := p.read()
		p.work(2, countedDossiers)
		p.pause(settling)
		evening := p.read()

		report := func(name string, count int64, per float64) { t.Logf("count %s %.1f", name, float64(count)/per) }
		nodeMinutes := float64(idleMinutes * len(w.offices))
		report("idle-node-packets", rested.nodePackets-morning.nodePackets, nodeMinutes)
		report("idle-node-syncs", rested.syncs-morning.syncs, nodeMinutes)
		report("idle-server-packets", rested.serverPackets-morning.serverPackets, float64(idleMinutes*len(servers)))

		report("dossier-signatures", evening.signatures-rested.signatures, countedDossiers)
		report("dossier-verifications", evening.verifications-rested.verifications, countedDossiers)
		report("dossier-commits", evening.commits-rested.commits, countedDossiers)
		report("dossier-syncs", evening.syncs-rested.syncs, countedDossiers)
		report("dossier-replays", evening.replays-rested.replays, countedDossiers)
		report("dossier-kb-allocated", evening.allocated-rested.allocated, countedDossiers*1000)
		report("dossier-kb-stored", evening.stored-rested.stored, countedDossiers*1000)
		report("dossier-kb-sent", evening.sent-rested.sent, countedDossiers*1000)
		report("dossier-packets", evening.nodePackets-rested.nodePackets, countedDossiers)
	})
}

// countedProvince is the centre, a district and two communes, whose people work as in "motcua bench province".
type countedProvince struct {
	*world
	lan *replicationtest.Network
	day workday.Day

	packets, nodePackets atomic.Int64
	commits, otherSyncs  atomic.Int64
	allocated            int64 // bytes, while no browser reads a page
}

// spent are the sums since the founding.
type spent struct {
	signatures, verifications, commits, syncs, replays int64
	nodePackets, serverPackets                         int64
	allocated, stored, sent                            int64 // bytes
}

func foundCounted(w *world) *countedProvince {
	p := &countedProvince{world: w, lan: replicationtest.NewNetwork()}
	w.offices = []directory.OfficeCode{centre, dienKhanh, dienAn, suoiHiep}
	w.net.Watch(func([]byte) { p.packets.Add(1) })
	w.configure = func(m *machine, c *node.Config) {
		c.Conn = countingConn{c.Conn, &p.nodePackets}
		c.HTTP = p.lan.ListenTCP(m.addr)
		c.Pages = handler.WithoutReading()
	}

	w.foundDirectory()
	published := builtin.Tables()
	published.Procedures = slices.DeleteFunc(published.Procedures, func(q directory.Procedure) bool {
		return q.Code != funeral && q.Code != "1.004837"
	})
	askAdmin[server.Published](w, "dir-1", "/publish", published)
	w.ceremony()

	verifier, err := session.NewPasswords(1).Hash(w.t.Context(), password)
	w.fatal(err)
	for i, code := range w.offices {
		o := p.addOffice(code, i, verifier)
		switch code {
		case dienKhanh:
			p.day.Districts = append(p.day.Districts, o)
		case dienAn, suoiHiep:
			p.day.Communes = append(p.day.Communes, o)
		}
	}
	w.everybodyKnowsEverybody()
	return p
}

func (p *countedProvince) addOffice(code directory.OfficeCode, place int, verifier string) *workday.Office {
	slug := directory.NormalLogin(string(code))
	for prefix, roles := range map[string][]directory.Role{
		"mc.": {directory.DeskOfficer}, "cv.": {directory.Specialist, directory.Signatory},
	} {
		a := directory.Account{ID: session.NewAccountID(), Login: prefix + slug, Kind: directory.Staff, Name: "Lê Văn Nam"}
		for _, role := range roles {
			a.Grants = append(a.Grants, directory.Grant{Office: code, Role: role})
		}
		askAdmin[directory.Account](p.world, "dir-1", "/account", server.AccountRequest{Account: a, Verifier: verifier})
	}

	m := p.addMachine(code, place)
	p.enrol(code)
	p.start(m)

	dial := p.lan.DialTCP("10.1.0.1:1")
	transport := &http.Transport{
		DialContext:       func(ctx context.Context, _, to string) (net.Conn, error) { return dial(ctx, to) },
		DisableKeepAlives: true,
	}
	return &workday.Office{Code: code, Slug: slug, Portal: "http://" + m.addr, Transport: unhurried{p, transport}}
}

// work files some dossiers one after another, and takes each to its return.
func (p *countedProvince) work(first, n int) {
	ctx, all := p.t.Context(), slices.Concat(p.day.Communes, p.day.Districts)
	if first == 0 {
		for _, o := range all {
			p.fatal(p.day.SignIn(ctx, o, password))
		}
	}

	for i := first; i < first+n; i++ {
		p.fatal(p.day.File(ctx, p.day.Communes[i%len(p.day.Communes)], i))
		for turn := 0; p.day.Open() > 0; turn++ {
			if turn == 5 {
				p.t.Fatalf("dossier %d is not returned", i)
			}
			for _, o := range all {
				p.fatal(p.day.Work(ctx, o))
			}
		}
	}
}

// unhurried is the transport of a browser whose user waits after each form.
type unhurried struct {
	p    *countedProvince
	next http.RoundTripper
}

func (u unhurried) RoundTrip(r *http.Request) (*http.Response, error) {
	before := allocatedBytes()
	answer, err := u.next.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(answer.Body)
	u.p.allocated += allocatedBytes() - before

	if r.Method == http.MethodPost {
		u.p.pause(pauseAfterForm)
	}
	whole := *answer
	whole.Body = io.NopCloser(bytes.NewReader(body))
	return &whole, err
}

func (p *countedProvince) pause(d time.Duration) {
	before := allocatedBytes()
	time.Sleep(d)
	p.allocated += allocatedBytes() - before
}

func allocatedBytes() int64 {
	sample := []metrics.Sample{{Name: "/gc/heap/allocs:bytes"}}
	metrics.Read(sample)
	return int64(sample[0].Value.Uint64())
}

type countingConn struct {
	net.PacketConn
	packets *atomic.Int64
}

func (c countingConn) WriteTo(b []byte, to net.Addr) (int, error) {
	c.packets.Add(1)
	return c.PacketConn.WriteTo(b, to)
}

// watchDisks counts the syncs of nodes and of backup targets. Raft's own are not among them.
func (p *countedProvince) watchDisks() (stop func()) {
	var stops []func()
	for _, m := range p.machines {
		stops = append(stops, disk.Watch(m.dir, func(path string, err error) error {
			if m.node != nil && path == filepath.Join(m.dir, "store") {
				p.commits.Add(1)
			} else {
				p.otherSyncs.Add(1)
			}
			return err
		}))
	}
	return func() {
		for _, stop := range stops {
			stop()
		}
	}
}

func (p *countedProvince) read() spent {
	const syncsOfACommit = 2 // Badger syncs its log and its value log
	c := spent{commits: p.commits.Load(), nodePackets: p.nodePackets.Load(), allocated: p.allocated}
	c.signatures, c.verifications = testenv.Signatures()
	c.syncs = syncsOfACommit*c.commits + p.otherSyncs.Load()
	c.serverPackets = p.packets.Load() - c.nodePackets

	for _, m := range p.machines {
		c.stored += p.storedIn(m.dir)
		if m.node != nil {
			c.sent += p.net.Sent(m.addr)
			c.replays += int64(store.Replays(m.node.Office().Store))
		}
	}
	return c
}

// storedIn counts as "motcua bench province" does: no reserve, and no empty ends of logs.
func (p *countedProvince) storedIn(dir string) (sum int64) {
	p.fatal(filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil || !e.Type().IsRegular() || e.Name() == "ballast" {
			return err
		}
		size, err := writtenBytes(path)
		sum += size
		return err
	}))
	return sum
}

// writtenBytes reads a file up to its first long run of zeros.
func writtenBytes(path string) (size int64, err error) {
	f, err := os.Open(path)
	if err != nil {
		return 0, err
	}
	defer f.Close()

	block := make([]byte, 64<<10)
	for start := int64(0); ; start += int64(len(block)) {
		n, err := f.ReadAt(block, start)
		if err != nil && err != io.EOF {
			return 0, err
		}

		used := len(bytes.TrimRight(block[:n], "\x00"))
		if used == 0 {
			return size, nil
		}
		size = start + int64(used)
	}
}
