//go:build e2e && long

package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"motcua/cmd/bench/workday"
	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/invariants"
	"motcua/directory"
	"motcua/node/account/session"
)

const (
	centre  directory.OfficeCode = "H32.21.13"
	leaver  directory.OfficeCode = "H32.229"
	stayer  directory.OfficeCode = "H32.212"
	spareAt                      = "192.168.1.11"
)

func TestThreeHostedOfficesLoseNothing(t *testing.T) {
	byCeremony(t, centre, leaver, stayer).losesNothing()
}

func TestAllOfficesOf2025StartOnOneServerAndLoseNothing(t *testing.T) { byCeremony(t).losesNothing() }

// desk is the people of one office. Their browsers stand beside the machine that has the office at the time.
type desk struct {
	*workday.Office
	at atomic.Pointer[machine]
}

func (k *desk) dial(ctx context.Context, _, _ string) (conn net.Conn, err error) {
	done := make(chan struct{})
	go func() {
		defer close(done)
		runtime.LockOSThread() // the thread ends with the goroutine, and so serves no other in that network
		var network *os.File
		if network, err = os.Open("/proc/" + k.at.Load().pid + "/ns/net"); err != nil {
			return
		}
		defer network.Close()
		if err = unix.Setns(int(network.Fd()), unix.CLONE_NEWNET); err == nil {
			conn, err = new(net.Dialer).DialContext(ctx, "tcp4", "127.0.0.1:443")
		}
	}()
	<-done
	return conn, err
}

// story is what happens to a hosted province after its first day.
type story struct {
	*hostedProvince
	host, spare machine
	day         workday.Day
	desks       map[directory.OfficeCode]*desk
}

// losesNothing moves an office out and back, kills the centre's machine, and counts the dossiers.
func (d *hostedProvince) losesNothing() {
	s := &story{hostedProvince: d, host: d.province["host"], spare: d.add("spare", spareAt)}
	s.spare.run("apt install -y ./motcua.deb")
	s.signIn()
	s.movesOutAndBack()
	s.failsOver()
	s.count()
}

func (s *story) signIn() {
	roots, password := x509.NewCertPool(), session.FirstPassword()
	roots.AppendCertsFromPEM([]byte(read(s.t, s.stick+"/authority.crt")))
	s.desks = map[directory.OfficeCode]*desk{}
	for _, code := range []directory.OfficeCode{centre, leaver, stayer} { // each files for the next
		o := s.offices[slices.IndexFunc(s.offices, func(o demo.HostedOffice) bool { return o.Code == code })]
		o.Commune = true // so that the centre gets staff too
		dir := "/proc/" + s.province["server"].pid + "/root/var/lib/motcua/directory"
		check(s.t, demo.StaffCommunes(s.t.Context(), dir, []demo.HostedOffice{o}, password))
		k := &desk{Office: &workday.Office{Code: code, Slug: o.Slug, Portal: o.Portal}}
		k.at.Store(&s.host)
		k.Transport = &http.Transport{
			DialContext: k.dial, TLSClientConfig: &tls.Config{RootCAs: roots}, DisableKeepAlives: true,
		}
		s.desks[code], s.day.Communes = k, append(s.day.Communes, k.Office)
		check(s.t, s.day.SignIn(s.t.Context(), k.Office, password))
	}
}

// file files two dossiers at each of some portals: one for that office, and one for the next. The centre decides none.
func (s *story) file(portals ...directory.OfficeCode) {
	s.t.Helper()
	const own, forNext = 0, 3 // the lots of a day of three offices
	for _, code := range portals {
		if code != centre {
			check(s.t, s.day.File(s.t.Context(), s.desks[code].Office, own))
		}
		if code != stayer {
			check(s.t, s.day.File(s.t.Context(), s.desks[code].Office, forNext))
		}
	}
}

// finish has the desks return every dossier.
func (s *story) finish() {
	s.t.Helper()
	for end := time.Now().Add(patience); s.day.Open() > 0; time.Sleep(300 * time.Millisecond) {
		for _, k := range s.desks {
			check(s.t, s.day.Work(s.t.Context(), k.Office))
		}
		if time.Now().After(end) {
			s.t.Fatalf("%d dossiers stay open", s.day.Open())
		}
	}
}

func hosted(code directory.OfficeCode) string { return " --data " + hostFolder + "/" + string(code) }

func (s *story) awaitState(code directory.OfficeCode, state string) {
	s.t.Helper()
	s.host.await("motcua host status" + atHost + " | grep '^" + string(code) + "  *" + state + "'")
}

// arrives waits until an office shows its pages on a machine, and sends its people there.
func (s *story) arrives(code directory.OfficeCode, m *machine) {
	s.t.Helper()
	m.await("curl -fs --cacert authority.crt --connect-to ::127.0.0.1: " + s.desks[code].Portal + "/vi/")
	s.desks[code].at.Store(m)
}

func (s *story) line(state string) {
	sh(s.t, "", `nsenter -t $1 -n ip link set spare $2`, s.province["server"].pid, state)
}

func (s *story) movesOutAndBack() {
	s.file(centre, leaver, stayer) // these are open during the move
	s.host.run("motcua node move" + hosted(leaver) + " >invitation")
	s.spare.run("motcua node move" + atNode + " --addr " + spareAt + ":8600 - <invitation")
	s.arrives(leaver, &s.spare)
	s.awaitState(leaver, "moved")
	s.finish()

	s.line("down")
	s.file(centre, leaver)
	check(s.t, s.day.Work(s.t.Context(), s.desks[leaver].Office))
	if open := s.day.Open(); open != 2 {
		s.t.Fatalf("with the line cut %d dossiers are open; want the two that have to cross it", open)
	}
	s.line("up")
	s.finish()

	s.file(centre, leaver)
	s.host.run("motcua node wipe" + hosted(leaver))
	s.spare.run("motcua node move" + atNode + " >invitation")
	s.host.run("motcua node move" + hosted(leaver) + " --addr host-1.example.vn:8601 - <invitation")
	s.arrives(leaver, &s.host)
	s.finish()
	s.spare.await("! systemctl is-active motcua-node")
	s.spare.run("motcua node wipe" + atNode)
}

func (s *story) failsOver() {
	s.host.run("motcua node standby" + hosted(centre) + " >invitation")
	s.spare.run("motcua node standby" + atNode + " --addr " + spareAt + ":8600 - <invitation")
	s.file(centre, leaver, stayer)
	filed := strings.TrimSpace(s.spare.run("date +%s"))
	s.spare.await(nodeAnswers + ` --json | grep -A9 '"standby"' | grep -Po '"until": "\K[^"]*' | date -f - +%s |
		{ read until; [ "$until" -gt ` + filed + ` ]; }`)

	// All processes of the centre's machine end at once, and none starts again.
	s.host.run(`systemctl mask --runtime motcua-host; systemctl kill --signal KILL motcua-host
		systemctl stop motcua-host`)
	s.spare.run("motcua node take-over --force" + atNode)
	s.arrives(centre, &s.spare)
	s.file(centre)

	s.host.run("systemctl unmask --runtime motcua-host; systemctl start motcua-host")
	s.awaitState(centre, `\(moved\|halted\)`) // it may find its seat taken before it learns why
	s.arrives(leaver, &s.host)
	s.arrives(stayer, &s.host)
	s.finish()
}

// count stops the three offices, and holds their stores against all that people were told.
func (s *story) count() {
	const nothingWaits = " --json | grep '^  \"waiting\": 0'"
	s.spare.await(nodeAnswers + nothingWaits)
	s.host.await("motcua node status" + hosted(leaver) + nothingWaits)
	s.host.await("motcua node status" + hosted(stayer) + nothingWaits)
	s.spare.run("systemctl stop motcua-node")
	s.host.run("systemctl stop motcua-host")
	copies := s.t.TempDir()
	take := func(m machine, path string) string {
		sh(s.t, "", `cp -r "/proc/$1/root$2" "$3"`, m.pid, path, copies)
		return filepath.Join(copies, filepath.Base(path))
	}
	c, _, err := invariants.OfFolders(take(s.province["laptop"], "/root/safe/genesis"), map[directory.OfficeCode]string{
		centre: take(s.spare, "/var/lib/motcua/node"),
		leaver: take(s.host, hostFolder+"/"+string(leaver)), stayer: take(s.host, hostFolder+"/"+string(stayer)),
	}, s.day.Said)
	check(s.t, err)
	for law, holds := range invariants.OfficeChecks() {
		if err := holds(c); err != nil {
			s.t.Errorf("the law %q is broken: %v", law, err)
		}
	}
	if said := s.day.Said; len(said.Handed) == 0 || len(said.Accepted) != len(said.Handed) {
		s.t.Errorf("%d dossiers were filed, and %d accepted", len(said.Handed), len(said.Accepted))
	}
}
