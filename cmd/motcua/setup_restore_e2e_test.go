//go:build e2e && linux

package main

import (
	"encoding/json"
	"html"
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/commands/directorycmd"
	node "motcua/node/server"
	"motcua/replication/testrun"
)

// lostPilot is a pilot that has worked, and is about to be lost.
type lostPilot struct {
	*plainPilot
	key, dossier string
}

func newLostPilot(t *testing.T, flags ...string) *lostPilot {
	p := &lostPilot{plainPilot: newPilot(t, nhaTrang, dienKhanh)}
	p.serve(p.settingUp(flags...)...)

	p.key = firstMatch(t, `motcua_[0-9a-f_]+`, fine(t, "node", "program-key", "--data", p.nodeData(nhaTrang),
		"--name", "t", "--purpose", "t", "--fields", "all", "--roles", "desk", "--personal", "all"))
	p.dossier = firstMatch(t, nhaTrang+`-[0-9-]+`, p.pc("127.0.0.1").ask("/api/v1/dossiers",
		`{"procedure":"1.004873","channel":"in_person","applicant":{"name":"Trần Văn Bình"}}`))
	return p
}

// awaitBackupOf waits until the backup of a folder has all that was done so far.
func awaitBackupOf(t *testing.T, dir string) {
	t.Helper()
	var s node.Status
	for begun := time.Now(); !s.Backup.Files.After(begun); <-time.After(time.Second) {
		noError(t, json.Unmarshal([]byte(fine(t, "node", "status", "--json", "--data", dir)), &s))
		if time.Since(begun) > 5*time.Minute {
			t.Fatalf("no backup: %+v", s.Backup)
		}
	}
}

// pilotPC is a browser that trusts the kit's authority.
type pilotPC struct {
	*lostPilot
	client       *http.Client
	portal, page string
}

// pc waits until the ward has its certificate.
func (p *lostPilot) pc(address string) *pilotPC {
	p.t.Helper()
	c := &pilotPC{lostPilot: p, client: p.httpClient(), portal: "https://" + address + ":" + itoa(p.base+1)}
	c.client.Jar, _ = cookiejar.New(nil)
	p.awaitPortal(c.portal)
	return c
}

func (c *pilotPC) ask(route, body string) string {
	c.t.Helper()
	method := map[bool]string{true: "GET", false: "POST"}[body == ""]
	q, err := http.NewRequest(method, c.portal+route, strings.NewReader(body))
	noError(c.t, err)
	q.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if strings.HasPrefix(route, "/api/") {
		q.Header = http.Header{"Authorization": {"Bearer " + c.key}, "Idempotency-Key": {"1"}}
	}
	a, err := c.client.Do(q)
	noError(c.t, err)
	defer a.Body.Close()
	b, err := io.ReadAll(a.Body)
	noError(c.t, err)
	c.page = string(b)
	return c.page
}

// send posts some fields, with the hidden ones of the page.
func (c *pilotPC) send(route string, typed ...string) string {
	form := url.Values{}
	_, main, _ := strings.Cut(c.page, "<main")
	for _, m := range regexp.MustCompile(`type="hidden" name="(.*?)" value="(.*?)"`).FindAllStringSubmatch(main, -1) {
		form.Set(m[1], html.UnescapeString(m[2]))
	}
	for pair := range slices.Chunk(typed, 2) {
		form.Set(pair[0], pair[1])
	}
	return c.ask(route, form.Encode())
}

func (c *pilotPC) signIn(login, password string) *pilotPC {
	c.t.Helper()
	c.ask("/vi/desk/sign-in", "")
	firstMatch(c.t, "Đăng xuất", c.send("/vi/desk/sign-in", "login", login, "password", password))
	return c
}

func (p *lostPilot) hire(login, role string) (password string) {
	return p.appoint(nhaTrang, role, "Đỗ Thu", login)
}

func (p *lostPilot) hasItsDossier(address string) {
	p.t.Helper()
	firstMatch(p.t, `"`+p.dossier+`"`, p.pc(address).ask("/api/v1/dossiers/"+p.dossier+"/state", ""))
}

func (p *lostPilot) doctor() string {
	_, said := ran(p.t, "directory", "doctor", "--data", p.directoryData())
	return said
}

func (p *lostPilot) burn() {
	p.stop(os.Interrupt)
	noError(p.t, os.RemoveAll(p.root))
}

func TestALostPilotComesBackFromItsDisk(t *testing.T) {
	t.Parallel()
	const screen, password = "/vi/desk/certify", "một mật khẩu rất dài 2026"
	p := newLostPilot(t)
	data, disk := p.directoryData(), p.backups
	p.pc("127.0.0.1").signIn("minh", p.hire("minh", "signatory"))
	first := p.hire("thu", "desk")
	clerk := p.pc("127.0.0.1").signIn("thu", first)
	clerk.send("/vi/desk/account/password", "old", first, "new", password, "again", password)
	entry := []string{
		"identity", "056080000002", "name", "Lê Văn Ba", "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "1",
		"copies-last", "7430", "series", "AA/26", "number", "1",
	}
	clerk.ask(screen, "")
	clerk.send(screen, entry...)
	firstMatch(t, "số 7431", clerk.send(screen, entry...))
	late := p.hire("lan", "desk")                                  // only the directory knows her
	for begun := time.Now(); time.Since(begun) < 45*time.Second; { // longer than the directory's round
		awaitBackupOf(t, p.nodeData(nhaTrang))
	}
	firstMatch(t, "s3:main has the backups of 2 offices", fine(t, "guardian", "list", "--data", data))
	refused(t, "has data already", p.restoring()...)
	refused(t, "still answers", p.restoring("--data", p.dir+"/second")...)

	awaitWords(t, "s3:main has the directory", "directory", "doctor", "--data", data)
	firstMatch(t, `(?m)^ok +backup `, p.doctor())
	refused(t, "give --data "+p.hostData(), "host", "doctor", "--data", p.root)
	noError(t, os.Rename(disk, disk+".away"))
	fine(t, "host", "stop", "--data", p.hostData(), nhaTrang) // so that it tries its target at once
	fine(t, "host", "start", "--data", p.hostData(), nhaTrang)
	awaitWords(t, "backups do not reach s3:main", "host", "doctor", "--data", p.hostData())
	awaitWords(t, "s3:main is down", "directory", "doctor", "--data", data)
	awaitWords(t, "the directory: s3:main is down", "host", "doctor", "--data", p.hostData())
	daily := (&directorycmd.DailyBackup{Data: data, Folder: disk}).Job()
	noError(t, daily.Start(t.Context()))
	failure := daily.Do(t.Context())
	if _, err := os.Stat(disk); err == nil || failure == nil {
		t.Errorf("the daily backup without its disk: %v; its folder: %v", failure, err)
	}
	firstMatch(t, `^ok\n$`, p.pc("127.0.0.1").ask("/readyz", "")) // the office works without its backup
	firstMatch(t, `(?m)^[^o]\S+ +backup `, p.doctor())
	awaitWords(t, "s3:main: backups do not reach", "province", "status", "--data", data)
	p.burn()
	refused(t, "mount the disk", p.restoring()...)
	refused(t, "put them there", p.restoring("--backups", disk+".away")...)
	refused(t, "not a whole recovery kit", p.restoring("--restore", p.dir)...)
	noError(t, os.RemoveAll(disk), os.Rename(disk+".away", disk))

	for _, words := range []string{"backup is of", "[3/3]", "is fetched", "is back as of"} {
		_, stop := p.runUntil(words, p.restoring("--address", "127.0.0.2")...)
		stop(os.Kill)
	}
	for _, flags := range [][]string{{"--address", "127.0.0.2"}, nil} { // then it is lost again
		said := p.serve(p.restoring(flags...)...)
		t.Log(said)
		firstMatch(t, "H32.22651 is back as of", said)
		p.hasItsDossier("127.0.0.2")
		p.pc("127.0.0.2").signIn("lan", late)
		firstMatch(t, "Lê Văn Ba", p.pc("127.0.0.2").signIn("thu", password).ask("/api/v1/certifications?q=7431", ""))
		p.burn()
	}
}

// A host outlives the pilot. The restored pilot then gets a second server, and is lost at once.
func TestALostPilotComesBackFromItsBucket(t *testing.T) {
	t.Parallel()
	_, store := startS3(t, freePorts(t))
	keys := writeText(t, shortTemp(t), "keys", storeID+"\n"+storeSecret+"\n")
	p := newLostPilot(t, "--backups", store+"/backups/pilot", "--keys", keys)
	data := p.directoryData()
	hostToken := func(offices ...string) string {
		said := fine(t, append([]string{"host", "token", "--data", data, "--admin", "Lê Mai"}, offices...)...)
		return firstMatch(t, `motcua-join1\S+`, said)
	}
	p.runUntil(pilotServes, p.joining("h2", "--address", "127.0.0.2", hostToken("H32.22672", "Suối Hiệp"))...)
	outdated := hostToken("Diên Lạc")
	awaitBackupOf(t, p.nodeData(nhaTrang))
	awaitWords(t, "at s3:main, up to", "node", "status", "--data", p.dir+"/h2/host/H32.22672")
	p.burn()
	noError(t, os.Remove(keys))
	said := p.serve(p.restoring()...)
	p.hasItsDossier("127.0.0.1")
	firstMatch(t, "recovery kit +it is still in", p.doctor())
	refused(t, "delete this token or invitation", p.joining("h2", outdated)...)

	firstMatch(t, `do not know the restored directory yet: 127.0.0.2\.`, said)
	awaitWords(t, "since the directory was restored: 127.0.0.2", "directory", "doctor", "--data", data)
	if found := p.doctor(); strings.Contains(found, "down, with all offices") {
		t.Errorf("a host that runs is called down:\n%s", found)
	}
	fine(t, "directory", "edition", "--data", data, p.dir+"/edition")
	fine(t, "node", "edition", "install", "--data", p.dir+"/h2/host/H32.22672", p.dir+"/edition")
	awaitWords(t, "4 of 4 connected", "directory", "doctor", "--data", data)

	issue := exec.Command(testrun.Motcua(t), "directory", "token", "--data", data, "dir-2")
	issue.Dir = p.dir
	noError(t, issue.Run())
	p.runUntil("has joined", p.joining("d2", "--address", "127.0.0.3", p.dir+"/dir-2.token")...)
	p.burn()
	refused(t, "the province has 2 servers", p.restoring()...)
}

// The host is first started empty by mistake, and then restored to the time before that.
func TestALostHostComesBackWithOneAnswer(t *testing.T) {
	t.Parallel()
	p := newLostPilot(t)
	data, request, answer := p.directoryData(), p.dir+"/request", p.dir+"/answer"
	replace := func(lost, by string) []string {
		return []string{"host", "replace", "--data", data, "--reason", "fire", "--out", p.dir + "/" + by, "--by", by, lost}
	}
	serve := func(t *testing.T, dir, ip string) {
		background(t, "host", "serve", "--data", dir, "--listen", ip+":"+itoa(p.base+2), "--https", ip+":"+itoa(p.base+1))
	}
	refused(t, "still runs", replace("127.0.0.1", "127.0.0.2")...)
	refused(t, "no office is at", replace("127.0.0.9", "127.0.0.2")...)
	awaitBackupOf(t, p.nodeData(nhaTrang))
	p.stop(os.Interrupt)
	noError(t, os.RemoveAll(p.hostData()))
	lostAt := time.Now().Format(time.RFC3339)
	p.serve(p.restarting()...)
	fine(t, "directory", "wait", "--data", data)
	awaitWords(t, "127.0.0.1: a host is down", "province", "status", "--data", data)
	awaitWords(t, "down, with all offices: 127.0.0.1", "directory", "doctor", "--data", data)

	fine(t, replace("127.0.0.1", "127.0.0.2")...)
	t.Run("empty", func(t *testing.T) {
		dir, invitation := p.dir+"/h2", p.dir+"/127.0.0.2"
		serve(t, dir, "127.0.0.2")
		refused(t, "has a backup at s3:main", "host", "enrol", "--data", dir, invitation)
		firstMatch(t, "0 of 2 offices run", fine(t, "host", "status", "--data", dir))
		noError(t, os.Remove(invitation)) // the next one revokes the keys that wait here
		awaitWords(t, "tokens of 2 offices", replace("127.0.0.2", "127.0.0.2")...)
		fine(t, "host", "enrol", "--data", dir, "--empty", invitation)
		awaitWords(t, "at s3:main, up to", "node", "status", "--data", dir+"/"+nhaTrang)
		refused(t, "has begun to work here", "host", "restore", "--data", dir, "--request", request, invitation)
	})

	awaitWords(t, "tokens of 2 offices", replace("127.0.0.2", "127.0.0.3")...)
	invitation := p.dir + "/127.0.0.3"
	refused(t, "take it there", p.joining("h3", "--address", "127.0.0.4", invitation)...)
	said, stopHost := p.runUntil(pilotServes, p.joining("h3", invitation)...)
	hostData := firstMatch(t, `motcua restore --data "(.*)"`, said)
	restore := func(args ...string) []string {
		return append([]string{"restore", "--data", hostData, "--request", request}, args...)
	}
	refused(t, "of a machine that began empty", restore(invitation)...)
	fine(t, restore("--newest", invitation)...)
	firstMatch(t, nhaTrang+": passed over the backup at s3:main", fine(t, restore("--at", lostAt, invitation)...))
	fine(t, replace("127.0.0.2", "127.0.0.3")...) // it revokes nothing more
	refused(t, "neither an invitation nor", restore(request)...)
	digits := firstMatch(t, `--machine (\w+)`, fine(t, "host", "vouch", "--data", data, request))
	shares, _ := filepath.Glob(p.kit + "/ceremony/share-[135].txt")
	open := func(digits string) []string {
		return append([]string{"recovery", "open", "--request", request, "--answer", answer, "--machine", digits}, shares...)
	}
	refused(t, "do not open it for somebody else", open("00000000000000000000")...)
	fine(t, open(digits)...)
	for range 2 {
		said := fine(t, restore(answer)...)
		t.Log(said)
		firstMatch(t, "(?s)"+nhaTrang+" is back as of.*2 of 2 offices run", said)
	}
	p.hasItsDossier("127.0.0.3")
	stopHost(os.Interrupt)
	p.runUntil(pilotServes, "setup", "serve", "--lang", "en", "--data", p.dir+"/h3")
	p.hasItsDossier("127.0.0.3")
	fine(t, "key", "revoke", "--data", data, "--reason", "theft", nhaTrang)
	refused(t, "do not answer", "host", "vouch", "--data", data, request)
}
