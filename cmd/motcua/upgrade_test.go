//go:build e2e && long

package main

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/ceremony"
	"motcua/cmd/internal/demo/invariants"
	"motcua/cmd/internal/demo/process"
	"motcua/crypto/testenv"
	"motcua/directory"
	raftcommand "motcua/directory/command"
	"motcua/directory/server"
	node "motcua/node/server"
	"motcua/node/server/update"
	"motcua/replication/testrun"
)

// The upgrade follows the manual's order. Dossiers cross after each step, and some are under way during the next.
func TestAProvinceIsUpgradedOneMachineAtATime(t *testing.T) {
	u := foundEarlierProvince(t)
	u.crossDossiers()
	for _, s := range u.servers {
		u.awaitLevel(raftcommand.OldestLevel)
		u.upgradeServer(s)
		u.crossDossiers()
	}
	u.awaitLevel(raftcommand.Level)

	u.signRelease()
	for _, o := range u.offices() {
		u.upgradeOffice(o)
		u.crossDossiers()
	}

	u.publishCatalogue()
	u.awaitEdition()
	u.returnAll()
	u.auditWhenSent(u.offices())
	u.takeCensus(u.data("genesis"), u.offices())
}

const (
	chosenPassword = "mot cau de nho 2026"
	offeredVersion = "v90.0.0"
)

// An upgrade is a province of real processes, and what its people were told.
type upgrade struct {
	*provinceIT
	old     string // the program of the release before
	servers []*process.Process

	directory  string // the data folder of one server
	releaseKey string

	centre, department, early, late *upgradeOffice // the last two are communes

	visited int // offices where people have signed in
	open    []*crossing
	waiting []*crossing // filed at an upgraded portal for an office that is not
	said    invariants.Promises
}

type upgradeOffice struct {
	*process.Process
	staff, citizen     *formFiller
	officer, applicant string // their logins
	card               string // the applicant's identity number
	upgraded           bool
}

func (o *upgradeOffice) code() directory.OfficeCode { return directory.OfficeCode(o.Name) }

// offices are in the order of their upgrade.
func (u *upgrade) offices() []*upgradeOffice {
	return []*upgradeOffice{u.centre, u.department, u.early, u.late}
}

// runOld runs a command of the earlier release.
func (u *upgrade) runOld(line ...string) string {
	u.t.Helper()
	return outputOf(u.t, u.old, line...)
}

func (u *upgrade) await(what string, holds func() bool) {
	u.t.Helper()
	for deadline := time.Now().Add(patience); !holds(); time.Sleep(200 * time.Millisecond) {
		if time.Now().After(deadline) {
			u.t.Fatalf("waited in vain until %s", what)
		}
	}
}

// foundEarlierDirectory starts three servers of the release before.
func foundEarlierDirectory(t *testing.T) *upgrade {
	u := &upgrade{old: testenv.ReleaseBefore(t), provinceIT: newProvinceIT(t)}
	u.directory, u.releaseKey = u.data("dir-1"), u.data("release.key")
	found := []string{"directory", "found", "--out", u.data("genesis"), "--province", "Khánh Hòa", "--prefix", "H32"}
	for _, name := range []string{"dir-1", "dir-2", "dir-3"} {
		u.runOld("directory", "init", "--data", u.data(name), "--name", name, "--addr", u.addr(name))
		found = append(found, filepath.Join(u.data(name), name+".card"))
		u.servers = append(u.servers, u.machine("directory", name, u.addr(name), "--genesis", u.data("genesis")))
	}
	u.runOld(found...)
	for _, s := range u.servers {
		noError(t, s.Launch())
	}
	u.awaitLevel(raftcommand.OldestLevel)
	return u
}

func foundEarlierProvince(t *testing.T) *upgrade {
	u := foundEarlierDirectory(t)
	u.runOld("catalogue", "publish", "--data", u.data("dir-1"), "--state", "2025")
	u.runOld("recovery", "init", "--recovery-key", u.data("genesis.recovery"), "--out", u.data("shares"))
	u.runOld("recovery", "publish", "--data", u.data("dir-1"), u.data("shares/"+ceremony.KeyFile))
	u.runOld("release", "key", "--recovery-key", u.data("genesis.recovery"), "--out", u.releaseKey)
	u.centre = u.openOffice(provincialCentre, u.addr("node-7"))
	u.department = u.openOffice("H32.10", u.addr("node-4"))
	u.early = u.openOffice("H32.22651", u.addr("node-5"))
	u.late = u.openOffice("H32.22366", u.addr("node-6"))
	u.awaitEdition()
	u.said.Accepted = map[string]string{}
	return u
}

// machine has the earlier release installed, and is off.
func (u *upgrade) machine(kind, name, addr string, flags ...string) *process.Process {
	args := append([]string{kind, "serve", "--until-eof", "--data", u.data(name), "--listen", addr}, flags...)
	p := &process.Process{Name: name, Exe: u.old, Dir: u.data(name), Args: args}
	u.t.Cleanup(func() { p.Stop(patience) })
	return p
}

func (u *upgrade) openOffice(code, addr string) *upgradeOffice {
	token := strings.Fields(u.runOld("office", "token", "--data", u.data("dir-1"), code))[0]
	u.runOld("node", "enrol", "--data", u.data(code), "--addr", addr, "--portal", "http://"+addr, token)
	o := &upgradeOffice{
		Process: u.machine("node", code, addr, "--http", addr),
		staff:   newFormFiller(u.t, addr),
		citizen: newFormFiller(u.t, addr),
	}
	noError(u.t, o.Start(patience))
	u.signPeopleIn(o)
	return o
}

// signPeopleIn signs an officer and a citizen in. Their sessions must outlast the upgrade.
func (u *upgrade) signPeopleIn(o *upgradeOffice) {
	u.visited++
	n := itoa(10000 + u.visited) // five digits end a person's numbers
	o.officer, o.applicant = "hoa."+n, "bich."+n
	first := strings.Fields(u.runOld("account", "add", "--data", u.directory, "--office", o.Name,
		"--role", "admin,desk,specialist,signatory", "--name", "Nguyễn Thị Hoa", o.officer))[0]
	u.await(o.Name+" reaches the directory", func() bool { return u.status(o).Directory })

	o.staff.get("/desk/sign-in").fill("/sign-in", "login", o.officer, "password", first)
	o.staff.fill("/password", "old", first, "new", chosenPassword, "again", chosenPassword)
	o.staff.get("/desk/fee-account").fill("/fee-account", "bank", "970436", "number", feeAccount, "holder", "UBND")
	o.staff.get("/desk/receipts/setup").fill("/setup",
		"provider", "own", "tax_code", "0000000000", "address", "Khánh Hòa", "letters", "AA", "used", "0")
	o.card = "0561900" + n
	o.citizen.get("/register").fill("/register", "name", "Trần Thị Bích", "identity", o.card,
		"phone", "09050"+n, "login", o.applicant, "password", chosenPassword)
}

// status asks with the command of the earlier release, which stays installed after an update.
func (u *upgrade) status(o *upgradeOffice) (s node.Status) {
	noError(u.t, json.Unmarshal([]byte(u.runOld("node", "status", "--json", "--data", o.Dir)), &s))
	return s
}

func (u *upgrade) awaitLevel(level int) {
	for _, at := range u.servers {
		u.until(at.Name, "level "+itoa(level), func(s server.Status) bool { return votes(3)(s) && int(s.Level) == level })
	}
}

func (u *upgrade) awaitEdition() {
	latest := u.until("dir-1", "a complete edition", votes(3)).Edition
	for _, o := range u.offices() {
		u.await(o.Name+" has the edition", func() bool { return u.status(o).Edition >= latest })
	}
}

// upgradeServer first hands the lead to the server before it in the ring. So each version leads the other once.
func (u *upgrade) upgradeServer(s *process.Process) {
	u.t.Log("upgrading", s.Name)
	next := u.servers[(slices.Index(u.servers, s)+2)%3].Name
	if leader := u.until(s.Name, "three voters", votes(3)).Leader; leader != next {
		u.runOld("directory", "transfer", "--data", u.data(leader), next)
	}
	s.Stop(patience)
	s.Exe = testrun.Motcua(u.t)
	noError(u.t, s.Start(patience))
	u.until(s.Name, "three voters", votes(3))
}

func (u *upgrade) signRelease() {
	const pack = `mkdir "$0"; gzip -1 <"$1" >"$0/$2.gz"; echo "$3" >"$0/VERSION"`
	outputOf(u.t, "sh", "-ec", pack, u.data("release"), testrun.Motcua(u.t), update.Platform, offeredVersion)
	u.must("release", "sign", "--key", u.releaseKey, u.data("release"))
}

// upgradeOffice holds the later offices back, or they would update themselves if the test runs at night.
func (u *upgrade) upgradeOffice(o *upgradeOffice) {
	u.t.Log("upgrading", o.Name)
	var held []string
	for _, later := range u.offices()[slices.Index(u.offices(), o)+1:] {
		held = append(held, later.Name)
	}
	u.must("release", "offer", "--data", u.directory, "--first", o.Name, "--hold", strings.Join(held, ","),
		"--from", string(comingDay()), "--author", "Bình", "--decision", "14/KH", "--yes", u.data("release"))
	awaitWords(u.t, offeredVersion+" is taken from", "node", "update", "--data", o.Dir)
	if out := u.runOld("node", "update", "now", "--data", o.Dir); !strings.Contains(out, offeredVersion+" serves") {
		u.t.Fatalf("%s is not updated: %s", o.Name, out)
	}
	o.upgraded = true
	u.audit(o) // of what the earlier release has written
}

func (u *upgrade) auditWhenSent(offices []*upgradeOffice) {
	for _, o := range offices {
		u.await(o.Name+" has sent everything", func() bool { return u.status(o).Waiting == 0 })
	}
	for _, o := range offices {
		u.audit(o)
	}
}

func (u *upgrade) audit(o *upgradeOffice) {
	code, out := ran(u.t, "node", "audit", "--data", o.Dir)
	u.t.Log(out)
	if code != 0 {
		u.t.Errorf("the audit of %s: exit = %d, want 0", o.Name, code)
	}
}

func (u *upgrade) publishCatalogue() (out string) {
	u.await("the directory takes the catalogue", func() bool { // on a busy machine it may ask for another try
		var code int
		code, out = ran(u.t, "catalogue", "publish", "--data", u.directory, "--state", "2025", "--lang", "en")
		if code != 0 && !strings.Contains(out, "try again later") {
			u.t.Fatal(out)
		}
		return code == 0
	})
	return out
}

// takeCensus stops the offices, and reads their stores.
func (u *upgrade) takeCensus(genesis string, offices []*upgradeOffice) {
	folders := map[directory.OfficeCode]string{}
	for _, o := range offices {
		o.Stop(patience)
		folders[o.code()] = o.Dir
	}
	c, _, err := invariants.OfFolders(genesis, folders, u.said)
	noError(u.t, err)
	for name, check := range invariants.OfficeChecks() {
		if err := check(c); err != nil {
			u.t.Errorf("%s: %v", name, err)
		}
	}
}
