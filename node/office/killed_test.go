//go:build e2e

package office_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
	"motcua/replication/storage/keyfile"
	"motcua/replication/transfer"
	"motcua/replication/transport"
)

// The environment of a process that is an office: its code, and the folder of both.
const (
	officeCode   = "MOTCUA_TEST_OFFICE"
	officeFolder = "MOTCUA_TEST_FOLDER"
	killedAfter  = 120 // dossiers, sent while both are killed again and again
	kills        = 5   // of each
)

// longestSilence tells an office that is stuck from one on a busy machine.
const longestSilence = 2 * time.Minute

// TestKilledWhileSending runs two offices as processes of their own, which are killed hard at random moments while one
// sends the other many dossiers. What either had said to be done is done, every dossier arrives once, and nothing is
// left to send.
func TestKilledWhileSending(t *testing.T) {
	if dir := os.Getenv(officeFolder); dir != "" {
		beOffice(t, dir, directory.OfficeCode(os.Getenv(officeCode)))
	}
	dir := t.TempDir()
	for _, c := range []directory.OfficeCode{xa, huyen} {
		id, err := machinekey.Generate()
		must(t, err)
		conn, err := net.ListenPacket("udp", "127.0.0.1:0")
		must(t, err)
		must(t, os.MkdirAll(folderOf(dir, c), 0o700), keyfile.Save(id, filepath.Join(dir, string(c)+".identity")),
			os.WriteFile(filepath.Join(dir, string(c)+".addr"), []byte(conn.LocalAddr().String()), 0o600), conn.Close())
	}
	var both sync.WaitGroup
	said := map[directory.OfficeCode]map[digest.Digest]uint64{xa: {}, huyen: {}}
	for c, told := range said {
		both.Go(func() { killAgainAndAgain(t, dir, c, told) })
	}
	both.Wait()
	if !t.Failed() {
		checkKilled(t, dir, said)
	}
}

func folderOf(dir string, c directory.OfficeCode) string { return filepath.Join(dir, string(c)) }

// killAgainAndAgain runs an office, kills it some times, and lets it come to its end. Told are the chains that it said
// to have brought to a length.
func killAgainAndAgain(t *testing.T, dir string, c directory.OfficeCode, told map[digest.Digest]uint64) {
	chance := testenv.Rand(uint64(slices.Index([]directory.OfficeCode{xa, huyen}, c)))
	for n := range kills + 1 {
		cmd := exec.Command(os.Args[0], "-test.run=^TestKilledWhileSending$")
		cmd.Env = append(os.Environ(), officeFolder+"="+dir, officeCode+"="+string(c))
		cmd.Stderr = os.Stderr
		out, err := cmd.StdoutPipe()
		if err == nil {
			err = cmd.Start()
		}
		if err != nil {
			t.Error(err)
			return
		}
		if n < kills {
			defer time.AfterFunc(time.Duration(150+chance.IntN(700))*time.Millisecond, func() {
				cmd.Process.Kill()
			}).Stop()
		}
		stuck := time.AfterFunc(longestSilence, func() { cmd.Process.Kill() })
		ended := listen(out, told, stuck)
		stuck.Stop()
		cmd.Wait() // killed, or at its end
		if n == kills && !ended {
			t.Errorf("%s does not come to its end", c)
		}
	}
}

// listen notes what an office says until it ends, and tells whether it says that nothing is left.
// Each line puts off the timer.
func listen(out io.Reader, told map[digest.Digest]uint64, stuck *time.Timer) (ended bool) {
	for lines := bufio.NewScanner(out); lines.Scan(); {
		stuck.Reset(longestSilence)

		var name string
		var length uint64
		if n, _ := fmt.Sscan(lines.Text(), &name, &length); n == 2 {
			if id, err := digest.Parse(name); err == nil {
				told[id] = max(told[id], length)
			}
		} else {
			fmt.Fprintln(os.Stderr, lines.Text()) // it may say why the office has ended
		}
		ended = ended || lines.Text() == "nothing is left"
	}
	return ended
}

// checkKilled opens what the processes left.
func checkKilled(t *testing.T, dir string, said map[directory.OfficeCode]map[digest.Digest]uint64) {
	p := knownOffices(t, dir)
	for c, n := range p.Offices {
		n.Dir, n.Province = folderOf(dir, c), p
		n.Open(c)
		t.Cleanup(n.Close)
		for chain, length := range said[c] {
			if held, forks := n.LengthAt(chain); held < length || forks > 0 {
				t.Errorf("%s said that chain %s has %d events, it has %d, and %d forks",
					c, chain.Short(), length, held, forks)
			}
		}
		if waiting, err := n.Store.Waiting(); err != nil || waiting > 0 {
			t.Errorf("%d parcels wait at %s: %v", waiting, c, err)
		}
	}
	forwarded := 0
	for _, row := range p.Offices[xa].Rows() {
		p.SameEverywhere(row.Chain)
		_, s, err := p.Offices[xa].Ledger.ChainHere(row.Chain)
		if err != nil {
			continue // a submission
		}
		forwarded += len(s.Children)
		for _, k := range s.Children {
			if length, _ := p.Offices[huyen].LengthAt(k.ID); length == 0 {
				t.Errorf("child %s was not received", k.ID.Short())
			}
		}
	}
	received := 0
	for _, row := range p.Offices[huyen].Rows() {
		if row.Kind == store.RowChild {
			received++
		}
	}
	if forwarded < killedAfter || received != forwarded {
		t.Errorf("%d dossiers were forwarded, %d received", forwarded, received)
	}
}

// knownOffices are the offices of a folder, not opened.
func knownOffices(t *testing.T, dir string) *officetest.Province {
	p := &officetest.Province{
		T: t, Book: replicationtest.NewBook(), Offices: map[directory.OfficeCode]*officetest.Node{}, Version: 1,
		Accounts: map[string]directory.Account{}, Now: time.Now(),
	}
	for _, c := range []directory.OfficeCode{xa, huyen} {
		id, err := keyfile.Load(filepath.Join(dir, string(c)+".identity"))
		must(t, err)
		addr, err := os.ReadFile(filepath.Join(dir, string(c)+".addr"))
		must(t, err)
		p.Book.Add(replication.Name(c), string(addr), id.Public())
		p.Offices[c] = &officetest.Node{Identity: id, Province: p}
	}
	return p
}

// beOffice is the process: it works until it is killed, or nothing is left.
func beOffice(t *testing.T, dir string, c directory.OfficeCode) {
	p := knownOffices(t, dir)
	n := p.Offices[c]
	n.Dir = folderOf(dir, c)
	n.Open(c)
	n.Now = time.Now
	useCalls(n, deaf{})
	self, err := p.Book.Resolve(replication.Name(c))
	must(t, err)
	conn, err := net.ListenPacket("udp", self.Addr)
	must(t, err)
	l, err := transport.New(transport.Config{Name: replication.Name(c), Identity: n.Identity, Resolver: p.Book,
		Conn: conn})
	must(t, err)
	post := transfer.New(transfer.Config{
		Self: replication.Name(c), Identity: n.Identity, Link: l, Spool: n.Spool, Outbox: n.Post.Outbox(),
		Inbox: n.Arrivals.Inbox(), Resolver: p.Book,
	})
	n.Post.Wake = func(to replication.Name) { post.Wake(to) }
	go post.Run(context.Background())
	workUntilKilled(p, n)
	os.Exit(0)
}

// workUntilKilled has the commune send dossiers and the district receive them, and say so after each act.
func workUntilKilled(p *officetest.Province, n *officetest.Node) {
	ctx, officer := context.Background(), p.Officer(n.Code)
	for quiet := 0; quiet < 25; time.Sleep(20 * time.Millisecond) {
		did := false
		if n.Code == xa && len(n.Rows()) < killedAfter {
			must(p.T, handIn(ctx, n.Office, officetest.Applicant, officetest.PDF))
			did = true
		}
		for _, b := range []ledger.Bucket{ledger.BucketNew, ledger.BucketArrived, ledger.BucketWork} {
			did = workOne(n, ctx, officer, b) || did
		}
		if waiting, err := n.Store.Waiting(); did || waiting > 0 || err != nil ||
			n.Code == huyen && len(n.Rows()) < 2*killedAfter {
			quiet = 0
			continue
		}
		quiet++
	}
	fmt.Println("nothing is left")
}

// workOne does the next thing with what a list shows, but what the district was asked to decide.
func workOne(n *officetest.Node, ctx context.Context, officer directory.Account, b ledger.Bucket) (did bool) {
	page, err := n.Lists.List(ctx, officer, query.Filter{Bucket: b})
	must(n.Province.T, err)
	for _, l := range page.Lines {
		if n.Code == huyen && b == ledger.BucketWork {
			continue
		}
		err := actOn(ctx, n.Office, officer, b, l, "")
		if rule, ok := errors.AsType[*dossier.Rule](err); ok {
			n.Province.T.Log(rule)
			continue
		}
		must(n.Province.T, err)
		length, _ := n.LengthAt(l.Chain)
		fmt.Println(l.Chain, length)
		did = true
	}
	return did
}
