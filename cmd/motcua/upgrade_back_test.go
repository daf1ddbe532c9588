//go:build e2e && long && linux && amd64

package main

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/demo/invariants"
	"motcua/directory"
	raftcommand "motcua/directory/command"
	"motcua/directory/server"
	"motcua/replication/testrun"
)

const oneDay = 24 * time.Hour

// A pilot of 0.6 and its on-site ward are upgraded, work for three days, and go back. After a second upgrade the
// pilot's machine is lost, and 0.6 restores it from what this release has backed up.
func TestAnUpgradedPilotWorksForThreeDaysAndGoesBack(t *testing.T) {
	u := &wayBack{pilotUpgrade: setUpPilotOf(t, sixthRelease), certified: map[*upgradeOffice][]int{}}
	current := testrun.Motcua(t)
	u.workADay()

	u.startDay(current, 1)
	u.wantWeekLeft()
	refused(t, "Going back", "node", "update", "back", "--data", u.early.Dir)
	u.workADay()
	u.publishVersion()

	u.startWardOffline(current, 2)
	u.certify(u.late)
	u.connectWard()
	u.workADay()

	u.startDay(current, 3)
	u.workADay()
	if u.renewsSlip() {
		t.Error("a second slip is given, which release 0.6 cannot read")
	}
	before := u.records()

	u.startDay(u.old, 3)
	u.wantRecords(before)
	u.workADay()
	u.auditAll()

	u.startDay(current, 4)
	u.wantWeekLeft()
	u.workADay()
	before = u.records()

	u.restoreWith(u.old)
	u.wantRecords(before)

	u.startDay(current, 4)
	u.takeOverWith(u.old)
	u.wantRecords(before)

	u.startDay(current, 4)
	u.returnAll()
	u.finishUpgrade()
	u.await("a second slip is given", u.renewsSlip)
	u.noteCertifications()
	u.checkRecords()
	u.earlierReleaseIsRefused()
}

// A wayBack is an upgraded pilot whose machines change their release and their date.
type wayBack struct {
	*pilotUpgrade
	certified map[*upgradeOffice][]int // the numbers of certified copies
}

// aheadOf returns a copy of a program whose clock is ahead, as .ci/laptop makes it.
func aheadOf(t *testing.T, program string, by time.Duration) string {
	code := func(seconds uint32) []byte { // of time.Now, with the constant that it adds to the system's seconds
		const unixToWall, rest = 0x9FE07780, "\x48\x01\xc6\x48\x89\xf7\x48\xc1\xee\x21"
		return append(binary.LittleEndian.AppendUint32([]byte{0xbe}, unixToWall+seconds), rest...)
	}
	b, err := os.ReadFile(program)
	noError(t, err)
	if bytes.Count(b, code(0)) != 1 {
		t.Fatal("this Go compiles time.Now in another way: see .ci/laptop")
	}

	shifted := filepath.Join(t.TempDir(), "motcua")
	noError(t, os.WriteFile(shifted, bytes.Replace(b, code(0), code(uint32(by.Seconds())), 1), 0o700))
	return shifted
}

// install stops both machines, and gives them a program and the date of some days after the setup.
func (u *wayBack) install(program string, day int) {
	u.t.Logf("day %d: %s", day, program)
	u.ward.stop(os.Interrupt)
	u.pilot.stop(os.Interrupt)
	if u.pilot.release != u.old {
		noError(u.t, os.Remove(u.pilot.release))
	}

	u.pilot.ahead = time.Duration(day) * oneDay
	u.ahead = u.pilot.ahead
	u.pilot.release = aheadOf(u.t, program, u.pilot.ahead)
}

func (u *wayBack) startDay(program string, day int) {
	u.install(program, day)
	u.ward.switchOn()
	u.connectWard()
}

func (u *wayBack) startWardOffline(program string, day int) {
	u.install(program, day)
	u.ward.switchOn()
	u.signInAgain(u.late)

	if !u.late.staff.finds("/desk/numbers/check") {
		u.t.Fatal("after an offline start, the desk does not ask about its last numbers")
	}
	u.late.staff.fill("/check", "say", "agrees")
}

// connectWard starts the pilot's machine.
func (u *wayBack) connectWard() {
	u.pilot.servePatiently(u.pilot.restarting()...)
	u.awaitPortals()
	u.signAllInAgain()
}

// workADay leaves dossiers open at each step, some of them paid.
func (u *wayBack) workADay() {
	u.crossDossiers()
	u.certify(u.early)
	u.certify(u.late)
}

// certify takes cash for a certified copy. Its number must follow the office's last one.
func (u *wayBack) certify(o *upgradeOffice) {
	const screen, onPaper = "/desk/certify", 7430
	last := slices.Max(append(u.certified[o], onPaper))
	typed := []string{
		"identity", "056080000002", "name", "Lê Văn Ba", "p1-paper", "Học bạ " + itoa(last), "p1-pages", "2",
		"p1-copies", "1",
	}

	given := regexp.MustCompile(`Bản sao: số (\d+)`)
	b := o.staff.get(screen)
	for attempt := 0; !given.MatchString(b.page.Text()); attempt++ {
		if attempt == 4 {
			b.fail("certifies nothing")
		}
		if len(b.page.Addresses("input", "name", "copies-last")) > 0 {
			typed = append(typed, "copies-last", itoa(last))
		}
		b.fill(screen, typed...)
	}

	number, err := strconv.Atoi(given.FindStringSubmatch(b.page.Text())[1])
	noError(u.t, err)
	if number != last+1 {
		u.t.Errorf("number of the copy at %s = %d, want %d", o.Name, number, last+1)
	}
	u.certified[o] = append(u.certified[o], number)
}

// renewsSlip asks for another slip for a certified copy, and tells whether it is given.
func (u *wayBack) renewsSlip() bool {
	b := u.early.staff.get("/desk/certify/books")
	follow := func(part, rest string) {
		links := b.page.Addresses("a", "href", part)
		if len(links) == 0 {
			b.fail("has no link to " + part)
		}
		b.get(strings.TrimPrefix(links[0], "/vi") + rest)
	}
	follow("/certify/entries/", "")
	follow("/desk/dossiers/", "/new_slip")

	f := b.form("/new_slip")
	f.Fill("reason", "Mất giấy")
	b.send(f, "", "")
	return !strings.Contains(b.page.Text(), "hoàn tất nâng cấp") && b.status == http.StatusOK
}

// publishVersion publishes the catalogue of this release, and a version of a procedure with another name.
func (u *wayBack) publishVersion() {
	u.publishCatalogue()
	file := u.data("procedure.json")
	u.pilot.output("catalogue", "export", "--data", u.directory, "--field", "Hộ tịch", "--out", file)
	b, err := os.ReadFile(file)
	noError(u.t, err)

	renamed := bytes.ReplaceAll(b, []byte(`"Thủ tục đăng ký khai sinh"`), []byte(`"Đăng ký khai sinh tại xã"`))
	noError(u.t, os.WriteFile(file, renamed, 0o600))
	u.pilot.output("catalogue", "publish", "--data", u.directory, "--yes", "--author", pilotAdmin, "--decision", "7/QĐ",
		"--accept-marks", file)
	for _, o := range []*upgradeOffice{u.early, u.late} {
		api := u.apiOf(o)
		u.await(o.Name+" has the version", func() bool {
			return bytes.Contains(api.get("/procedures/1.001193"), []byte("khai sinh tại xã"))
		})
	}
}

func (u *wayBack) apiOf(o *upgradeOffice) apiReader {
	return newAPIReader(u.t, o.Dir, u.pilot.httpClient(), o.staff.portal)
}

func (u *wayBack) directoryStatus() (s server.Status) {
	noError(u.t, json.Unmarshal([]byte(u.must("directory", "status", "--json", "--data", u.directory)), &s))
	return s
}

// wantWeekLeft checks that the week has begun with the directory's present start.
func (u *wayBack) wantWeekLeft() {
	s := u.directoryStatus()
	if int(s.Level) != u.from.level || s.WayBackUntil.Before(s.Started.Add(7*oneDay-time.Second)) {
		u.t.Errorf("level %d until %v, want %d for a week from %v", s.Level, s.WayBackUntil, u.from.level, s.Started)
	}

	const line = `way back .*level 10 until \d\d/\d\d/\d{4}.*finish-upgrade`
	firstMatch(u.t, line, u.must("directory", "status", "--data", u.directory))
	found, _ := exec.Command(u.pilot.installed(), "doctor", "--lang", "en", "--data", u.pilot.root).Output() // it warns
	firstMatch(u.t, line, string(found))
}

// records reads each office's dossiers, payments, books and procedures through the API, once all is delivered and
// backed up. The keys are an office, a path and a place in the answer.
func (u *wayBack) records() map[string]any {
	for _, o := range u.all() {
		u.await(o.Name+" has sent everything", func() bool { return u.status(o).Waiting == 0 })
	}

	all := map[string]any{}
	for _, o := range u.all() {
		api := u.apiOf(o)
		read := func(path string) {
			var answer any
			noError(u.t, json.Unmarshal(api.get(path), &answer))
			flatten(all, o.Name+" "+path, answer)
		}

		for _, code := range regexp.MustCompile(`"code": ?"(H32[\d.]+-[\d-]+)"`).FindAllSubmatch(api.get("/dossiers"), -1) {
			read("/dossiers/" + string(code[1]))
		}
		read("/certifications")
		read("/outgoing")
		read("/procedures/1.001193")
	}
	return all
}

func flatten(into map[string]any, place string, value any) {
	switch v := value.(type) {
	case map[string]any:
		for name, member := range v {
			flatten(into, place+"."+name, member)
		}
	case []any:
		into[place+" length"] = len(v)
		for i, item := range v {
			flatten(into, fmt.Sprintf("%s[%d]", place, i), item)
		}
	default:
		into[place] = v
	}
}

// wantRecords compares what release 0.6 shows with what this one has shown, and opens its pages.
func (u *wayBack) wantRecords(want map[string]any) {
	// The time of the answer, and the numbers that every restore skips.
	differs := regexp.MustCompile(`\.as_of$|/outgoing\.missing`)

	got := u.records()
	for place, value := range want {
		shown, ok := got[place]
		toldSince := value == "sent" && shown == "current" // the department tells its step some minutes late
		if shown != value && !toldSince && !differs.MatchString(place) {
			u.t.Errorf("%s = %v (%t), want %v", place, shown, ok, value)
		}
	}
	u.t.Logf("%d values compared", len(want))

	for _, d := range u.open {
		d.office.staff.awaitWords(d.pages[d.office], d.code)
		d.portal.citizen.awaitWords("/dossiers/"+d.code, d.code)
	}
	for _, o := range u.all() {
		for page := range strings.FieldsSeq("list cash receipts outgoing outbox certify/books staff") {
			o.staff.get("/desk").get("/desk/" + page)
		}
	}
	u.auditAll()
}

func (u *wayBack) auditAll() {
	for _, o := range u.all() {
		u.pilot.output("node", "audit", "--data", o.Dir)
	}
}

// restoreWith loses the pilot's machine, and brings it back with a program.
func (u *wayBack) restoreWith(program string) {
	p := u.pilot
	begun := time.Now().Add(u.ahead)
	for _, o := range u.hosted() {
		u.await(o.Name+" is backed up", func() bool { return u.status(o).Backup.Files.After(begun) })
	}
	firstMatch(u.t, "lacks +no dossier", p.output("restore", "--verify", "--data", u.early.Dir))
	tool, err := adminsocket.NewClient(u.directory)
	noError(u.t, err)
	noError(u.t, tool.Post(u.t.Context(), "/guardian/directory", struct{}{}, nil))

	u.install(program, int(u.ahead/oneDay))
	noError(u.t, os.RemoveAll(p.root))
	u.ward.switchOn()
	u.restoreFromKit()
}

// takeOverWith gives the on-site ward a standby, which takes over once all machines run another program.
func (u *wayBack) takeOverWith(program string) {
	p, ward := u.pilot, u.ward
	data, addr := p.dir+"/standby", "127.0.0.3:"+itoa(p.base)
	invitation := strings.Fields(p.output("node", "standby", "--data", ward.data))[0]
	p.output("node", "standby", "--data", data, "--addr", addr, invitation)

	serve := []string{"node", "serve", "--data", data, "--listen", addr, "--http", addr}
	_, stop := p.runUntil("ready", serve...)
	awaitWords(u.t, "a takeover loses nothing", "node", "status", "--data", data)
	stop(os.Interrupt)

	u.startDay(program, int(u.ahead/oneDay))
	_, stop = p.runUntil("ready", serve...)
	awaitWords(u.t, "a takeover loses nothing", "node", "status", "--data", data)
	p.output("node", "take-over", "--data", data)
	ward.stop(os.Interrupt)

	*ward = onSiteOffice{pilot: p, data: data, portal: "http://" + addr, serving: serve, ready: "ready", stop: stop}
	u.late.Dir = data
	p.onSite[dienKhanh] = ward.portal
	u.signAllInAgain()
}

func (u *wayBack) finishUpgrade() {
	u.must("directory", "finish-upgrade", "--data", u.directory)
	if s := u.directoryStatus(); s.Level != raftcommand.Level || !s.WayBackUntil.IsZero() {
		u.t.Errorf("level = %d with a way back until %v, want %d and none", s.Level, s.WayBackUntil, raftcommand.Level)
	}
}

// noteCertifications tells the census of the dossiers that were not filed online: one for each certified copy.
func (u *wayBack) noteCertifications() {
	filed := len(u.said.Handed)
	all := u.records()
	for place, value := range all {
		dossier, isAlias := strings.CutSuffix(place, ".submission_code")
		if alias, _ := value.(string); isAlias && u.said.Accepted[alias] == "" {
			office := directory.OfficeCode(strings.Fields(place)[0])
			u.said.Handed = append(u.said.Handed, invariants.Handed{Alias: alias, Portal: office, Office: office})
			u.said.Accepted[alias] = path.Base(dossier)
		}
	}

	if got, want := len(u.said.Handed)-filed, len(u.certified[u.early])+len(u.certified[u.late]); got != want {
		u.t.Errorf("dossiers of certifications = %d, want %d", got, want)
	}
}

func (u *wayBack) earlierReleaseIsRefused() {
	u.pilot.release = u.old
	u.pilot.runUntil("upgrade this server", "directory", "serve", "--data", u.directory, "--listen", u.addr("dir-1"))
}
