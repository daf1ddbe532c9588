//go:build unix

package server_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/server"
	"motcua/directory/server/s3"
	"motcua/replication"
	"motcua/replication/backupserver"
	"motcua/replication/transport"
)

// pilot is one server that keeps the directory's backup on a disk.
type pilot struct {
	*world
	disk    string
	backups s3.Backups
}

func newPilot(t *testing.T) pilot {
	p := pilot{world: found(t, 1), disk: t.TempDir()}
	p.backups = s3.Backups{Store: s3.Folder(p.disk), Genesis: p.genesis.Digest()}
	p.check(s3.Folder(p.disk).Mark())
	store := backuppolicy.Store{Name: "s3:main", Server: p.disk, Directory: true}
	body, err := json.Marshal(backuppolicy.Policy{Stores: []backuppolicy.Store{store}})
	p.check(err)
	tables := publication()
	tables.Annexes = []directory.Annex{{Name: backuppolicy.Annex, Body: body}}
	must[server.Published](p.world, "dir-1", http.MethodPost, "/publish", tables)
	must[struct{}](p.world, "dir-1", http.MethodPost, "/guardian/directory", struct{}{})
	return p
}

func (p pilot) check(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

func (p pilot) wantServers(want int) {
	p.t.Helper()
	origin, err := p.backups.Origin(p.t.Context())
	p.check(err)
	if len(origin.Servers) != want {
		p.t.Fatalf("the store names the servers %v, want %d", origin.Servers, want)
	}
}

func (p pilot) newest() s3.Backup {
	all, err := p.backups.List(p.t.Context())
	p.check(err)
	return all[0]
}

// restore starts a server from the newest backup on the disk.
func (p pilot) restore(name string) server.Status {
	b, err := os.ReadFile(filepath.Join(p.disk, p.backups.Key(p.newest())))
	p.check(err)
	p.restoreAs(name, b)
	return p.statusOf(name)
}

func (p pilot) statusOf(name string) server.Status {
	s, err := p.up[name].Status()
	p.check(err)
	return s
}

func (n *node) reachStore(via ...replication.Name) error {
	route := backupserver.Route{Link: n.link, Via: func(replication.Name) []replication.Name { return via }}
	s, err := route.Dial(n.w.t.Context(), "s3:main")
	if err == nil {
		s.Close()
	}
	return err
}

func TestAnOldImageLeavesItsLaterBackupAlone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPilot(t)
		all, err := p.backups.List(t.Context())
		p.check(err)
		later := all[0]
		later.Index++
		p.check(p.backups.Add(t.Context(), later, s3.Origin{}, strings.NewReader("later"), 5))

		for range 3 { // the log grows past that backup
			q := server.TokenRequest{Office: publication().Offices[0].Code, Hours: 1}
			must[server.TokenAnswer](p.world, "dir-1", http.MethodPost, "/token", q)
		}
		time.Sleep(time.Minute)

		if stores := p.statusOf("dir-1").Stores; !stores[0].Superseded {
			t.Errorf("stores = %+v, want one with a later directory", stores)
		}
		refusesChanges := func(when string) {
			_, _, said := askAdmin[server.Published](p.world, "dir-1", http.MethodPost, "/publish", publication())
			if !strings.Contains(said, "motcua restore") {
				t.Errorf("a publication %s: %.200q, want a refusal with the remedy", when, said)
			}
		}
		refusesChanges("with the disk")
		p.check(os.Rename(p.disk, p.disk+".away"))
		time.Sleep(time.Minute)
		refusesChanges("without the disk")
		p.check(os.Rename(p.disk+".away", p.disk))

		all, err = p.backups.List(t.Context())
		p.check(err)
		if all[0] != later {
			t.Errorf("newest backup = %v, want %v", all[0], later)
		}
	})
}

// The store keeps the origin of its later backup, so it would not name the second server.
func TestNoServerJoinsAnOldImage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPilot(t)
		all, err := p.backups.List(t.Context())
		p.check(err)
		later := all[0]
		later.Index += 100
		p.check(p.backups.Add(t.Context(), later, s3.Origin{}, strings.NewReader("later"), 5))

		card, err := server.WriteCard(p.card("dir-2"))
		p.check(err)
		_, _, said := askAdmin[server.JoinAnswer](p.world, "dir-1", http.MethodPost, "/join", server.JoinRequest{Card: card})
		if !strings.Contains(said, "the backup of a later directory") {
			t.Errorf("the answer is %.200q, want a refusal", said)
		}
	})
}

func TestASecondServerJoinsOnlyOnceTheStoreNamesIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPilot(t)
		card, err := server.WriteCard(p.card("dir-2"))
		p.check(err)
		q := server.JoinRequest{Card: card}
		p.check(os.Rename(p.disk, p.disk+".away"))
		_, _, said := askAdmin[server.JoinAnswer](p.world, "dir-1", http.MethodPost, "/join", q)
		if !strings.Contains(said, "cannot be backed up to s3:main") {
			t.Errorf("without the disk: %.200s", said)
		}
		p.check(os.Rename(p.disk+".away", p.disk))
		p.wantServers(1)
		must[server.JoinAnswer](p.world, "dir-1", http.MethodPost, "/join", q)
		p.wantServers(2)

		if p.statusOf("dir-1").Stores[0].Superseded {
			t.Error("the server is superseded before a restore")
		}
		p.restore("dir-7")
		time.Sleep(2 * time.Minute)
		p.wantServers(1)
		if s := p.statusOf("dir-1").Stores[0]; !s.Superseded {
			t.Errorf("beside a restored directory: %+v", s)
		}
	})
}

func TestTheDirectorysBackupHasAMachineBeforeThatReachesTheStore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPilot(t)
		n := p.join(commune, 1)
		if s := p.restore("dir-7"); len(s.Nodes) != 0 {
			t.Fatalf("machines before = %d, want 0", len(s.Nodes))
		}
		p.stop("dir-7")
		p.check(n.reachStore("dir-1"))
		p.stop("dir-1")
		if s := p.restore("dir-8"); len(s.Nodes) != 1 {
			t.Errorf("machines after = %d, want 1", len(s.Nodes))
		}
	})
}

func TestAMissingDiskIsBlamedOnTheServerThatHadIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPilot(t)
		p.grow("dir-1", "dir-2")
		p.check(os.Rename(p.disk, p.disk+".away"))
		p.grow("dir-1", "dir-3") // a third server needs no backup
		err := p.join(commune, 1).reachStore("dir-2", "dir-1", "dir-3")
		if !strings.Contains(fmt.Sprint(err), "the log of dir-1") {
			t.Errorf("got %v, want the log of dir-1", err)
		}
	})
}

// A former directory may write its origin at the same moment as the restored one.
func TestAnotherDirectorysOriginIsReplaced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPilot(t)
		former := s3.Origin{Servers: []string{"10.0.0.8:7400", "10.0.0.9:7400"}}
		p.check(p.backups.Add(t.Context(), p.newest(), former, strings.NewReader(""), 0))
		p.wantServers(2)

		time.Sleep(time.Minute)
		p.wantServers(1)
	})
}

func TestDossiersAreBackedUpHourlyAndAllElseAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPilot(t)
		n := p.join(commune, 1)
		time.Sleep(2 * time.Minute)
		morning := p.newest()

		for i := range 20 {
			p.check(n.Report(t.Context(), []directory.Track{{
				Code: fmt.Sprintf("%s-261124-%04d", commune, i+1), Alias: fmt.Sprintf("AAAA-%05d", i), Root: commune,
				Holder: commune, State: "accepted", AsOf: time.Now().UnixMilli(), Applicant: "a1",
			}}))
			time.Sleep(time.Minute)
		}
		if newest := p.newest(); newest != morning {
			t.Errorf("after 20 minutes of dossiers the newest backup is %v, want %v", newest, morning)
		}

		wantAll := func(after string) {
			t.Helper()
			if newest, applied := p.newest(), p.statusOf("dir-1").Applied; newest.Index != applied {
				t.Errorf("after %s the newest backup is %v, and the log has %d entries", after, newest, applied)
			}
		}
		time.Sleep(41 * time.Minute)
		wantAll("an hour")

		citizen := directory.Account{ID: "a2", Login: "binh", Kind: directory.Citizen, Name: "Trần Văn Bình"}
		q := server.AccountRequest{Account: citizen, Verifier: verifierOf(goodSum)}
		must[directory.Account](p.world, "dir-1", http.MethodPost, "/account", q)
		time.Sleep(time.Minute)
		wantAll("an account")

		p.join(other, 2)
		time.Sleep(time.Minute)
		wantAll("a machine")

		tables := publication()
		tables.Fields[0].Name.VI = "đất đai, nhà ở"
		must[server.Published](p.world, "dir-1", http.MethodPost, "/publish", tables)
		time.Sleep(time.Minute)
		wantAll("a publication")
	})
}

func TestTheDirectorysBackupHasAKeyBeforeThatSignsInTheStore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newPilot(t)
		n := p.join(commune, 1)
		time.Sleep(time.Hour + time.Second)

		next := newIdentity(t)
		rotation, err := directory.SignRotation(p.genesis.Digest(), commune, n.id, next)
		p.check(err)
		_, err = n.Rotate(t.Context(), rotation)
		p.check(err)
		before := p.newest()

		n.link.Close()
		n.link, err = transport.New(transport.Config{
			Name: replication.Name(commune), Identity: next, Resolver: n.replica, Conn: p.net.Listen("10.0.1.9:7400"),
		})
		p.check(err)
		time.Sleep(3 * time.Second) // for the edition with that key
		p.check(n.reachStore("dir-1"))
		if p.newest() == before {
			t.Errorf("the newest backup is %v, as before the key", before)
		}
	})
}
