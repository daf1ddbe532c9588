//go:build e2e

package main

import (
	"html"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"motcua/crypto/testenv"
	"motcua/replication/testrun"
)

// platform runs an office's program in one way. The first three fields are scripts for sh.
type platform struct {
	motcua string // runs the program with the arguments "$@"
	serve  string // has the node serve until stop
	stop   string
	data   string // the node's folder, as the program sees it
	// https and redirect are the node's ports, as ":8443". "" is the usual one.
	https, redirect string
	// enrol has the further flags of the enrolment, and enrolled what that says at its end.
	enrol    []string
	enrolled string
}

const officeAddress = "192.168.1.10"

// isolate gives the test's thread, and all that it starts, a network with nothing but loopback. So an office may take
// its real ports. The thread gets its network back, and must not end: the machines that other tests have booted from
// it would be killed.
func isolate(t *testing.T) {
	testenv.Root(t)
	testenv.Need(t, "ip", "curl")
	runtime.LockOSThread()
	outside, err := os.Open("/proc/thread-self/ns/net")
	check(t, err)
	t.Cleanup(func() {
		check(t, unix.Setns(int(outside.Fd()), unix.CLONE_NEWNET), outside.Close())
		runtime.UnlockOSThread()
	})
	check(t, unix.Unshare(unix.CLONE_NEWNET))
	sh(t, "", `ip link set lo up; ip address add "$1/32" dev lo`, officeAddress)
}

// background starts a script in dir, and ends its process with the test. The result waits for its end.
func background(t *testing.T, dir, script string, args ...string) (wait func()) {
	log, err := os.CreateTemp(dir, "log-")
	check(t, err)
	cmd := exec.Command("sh", append([]string{"-ec", script, "sh"}, args...)...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = dir, log, log
	check(t, cmd.Start(), log.Close())
	t.Cleanup(func() {
		cmd.Process.Kill()
		cmd.Wait()
		if t.Failed() {
			t.Logf("# %s\n%s", script, read(t, log.Name()))
		}
	})
	return func() { check(t, cmd.Wait()) }
}

// eventually repeats a script until it succeeds.
func eventually(t *testing.T, dir, script string, args ...string) {
	t.Helper()
	for limit := time.Now().Add(patience); ; time.Sleep(300 * time.Millisecond) {
		cmd := exec.Command("sh", append([]string{"-ec", script, "sh"}, args...)...)
		cmd.Dir = dir
		if out, err := cmd.CombinedOutput(); err == nil {
			return
		} else if time.Now().After(limit) {
			t.Fatalf("%s: %v\n%s", script, err, out)
		}
	}
}

// foundProvince starts a directory with this machine's program. It leaves token.txt in dir, and returns the first
// password of the clerk hoa.thu.
func foundProvince(t *testing.T, dir string) string {
	native := testrun.Motcua(t)
	sh(t, dir, `"$1" directory init --data directory --name dir-1 --addr 127.0.0.1:8700
		"$1" directory found --out genesis --province "Khánh Hòa" --prefix H32 directory/dir-1.card`, native)
	background(t, dir, `exec "$1" directory serve --data directory --listen 127.0.0.1:8700 --genesis genesis`, native)
	eventually(t, dir, "grep -q ^ready log-*")
	sh(t, dir, `"$1" catalogue publish --data directory --state 2019 --yes
		"$1" settings set --data directory --authority motcua.example.vn --author NAME --decision DECISION
		"$1" office token --data directory H32.22693 >token.txt
		"$1" account add --data directory --office H32.22693 --role desk --name "Nguyễn Thị Hoa" hoa.thu >password`,
		native)
	return strings.Fields(read(t, filepath.Join(dir, "password")))[0]
}

// clerk is a browser that trusts the province's authority.
type clerk struct {
	t           *testing.T
	dir, portal string
	at, page    string // where it is, and what it shows
}

const curl = `curl -sS -m 120 --noproxy '*' -L --cacert authority.crt -b cookies -c cookies -o page `

var (
	inputTag  = regexp.MustCompile(`<input [^>]*`)
	keptInput = regexp.MustCompile(`type="(hidden|text)"|checked`)
	nameValue = regexp.MustCompile(`(?s) name="([^"]*)".* value="([^"]*)"`)
)

// open gets a page, or posts a form to it.
func (c *clerk) open(path string, form url.Values) {
	c.t.Helper()
	args := []string{c.portal + path}
	if form != nil {
		args = append(args, "-d", form.Encode())
	}
	c.at = sh(c.t, c.dir, curl+`-w '%{url_effective}' "$@"`, args...)
	c.page = read(c.t, filepath.Join(c.dir, "page"))
}

// send posts what the page's inputs hold, and pairs of a name and a typed value.
func (c *clerk) send(path string, typed ...string) {
	c.t.Helper()
	form := url.Values{}
	for _, tag := range inputTag.FindAllString(c.page, -1) {
		if m := nameValue.FindStringSubmatch(tag); m != nil && keptInput.MatchString(tag) {
			form.Add(m[1], html.UnescapeString(m[2]))
		}
	}
	for ; len(typed) > 0; typed = typed[2:] {
		form.Set(typed[0], typed[1])
	}
	c.open(path, form)
}

func (c *clerk) signIn(password string) {
	c.t.Helper()
	check(c.t, os.RemoveAll(filepath.Join(c.dir, "cookies")))
	c.open("/en/desk/sign-in", nil)
	c.send("/en/desk/sign-in", "login", "hoa.thu", "password", password)
	if strings.Contains(c.at, "sign-in") {
		c.t.Fatalf("the clerk is not signed in:\n%s", c.page)
	}
}

// receive accepts a dossier at the counter, and returns its code.
func (c *clerk) receive(applicant string) string {
	c.open("/en/desk/counter", nil)
	c.send("/en/desk/counter", "identity", "056190123456", "name", applicant, "q", "1.004873", "for", "self")
	for i := 0; i < 3 && !strings.Contains(c.at, "done="); i++ { // the counter asks to confirm papers and person
		c.send("/en/desk/counter", "confirm", "store")
	}
	code := regexp.MustCompile(`H32\.22693-\d{6}-\d+`).FindString(c.page)
	if code == "" || !strings.Contains(c.at, "done=") {
		c.t.Fatalf("no dossier was accepted; %s shows\n%s", c.at, c.page)
	}
	return code
}

// takesADossier enrols an office on a platform, has a clerk accept a dossier, and wants it back after a restart.
// Call isolate first. The scripts run in dir.
func (p platform) takesADossier(t *testing.T, dir string) {
	const applicant, password = "Trần Thị Ngọc Diễm", "một câu dễ nhớ 2026"
	first := foundProvince(t, dir)
	c := &clerk{t: t, dir: dir, portal: "https://" + officeAddress + p.https}

	sh(t, dir, `{ cat token.txt; printf '%s\n' "$@"; } >answers`, c.portal, officeAddress)
	said := sh(t, dir, "exec <answers; "+p.motcua, append([]string{"node", "enrol", "--lang", "en"}, p.enrol...)...)
	contains(t, said, p.enrolled)

	serve := func() (wait func()) {
		wait = background(t, dir, p.serve)
		t.Cleanup(func() { exec.Command("sh", "-c", `cd "$1"; `+p.stop, "sh", dir).Run() })
		eventually(t, dir, `curl -fsS -m 120 --noproxy '*' -o authority.crt "http://$2/authority.crt"
			`+curl+`-f "$1/en/desk/sign-in"`, c.portal, officeAddress+p.redirect)
		return wait
	}
	wait := serve()
	eventually(t, dir, "{ "+p.motcua+"; } | grep 'backup  *at dir-1'", "node", "status", "--data", p.data)
	c.signIn(first)
	c.send("/en/desk/account/password", "old", first, "new", password, "again", password)
	code := c.receive(applicant)

	sh(t, dir, p.stop)
	wait()
	eventually(t, dir, "{ "+p.motcua+"; } 2>&1 | grep 'no server is running'", "node", "status", "--data", p.data)
	serve()
	c.signIn(password)
	c.open("/en/desk/list", nil)
	contains(t, c.page, code, applicant)
	t.Log(sh(t, dir, "{ "+p.motcua+"; } || [ $? = 3 ]", "node", "doctor", "--data", p.data)) // 3: only warnings
}

func TestTheImageTakesADossier(t *testing.T) {
	t.Parallel()
	testenv.Need(t, "umoci", "runc", "jq")
	image, dir := filepath.Join(packed(t), here, "motcua.oci.tar"), shortFolder(t)
	isolate(t)
	// The container is as an engine would make it, on the test's network. Its root is read-only, its volume a folder.
	sh(t, dir, `mkdir layout; tar -xf "$1" -C layout; umoci unpack --image layout:localhost/motcua:latest image
		cp -a image/rootfs/var/lib/motcua volume
		jq --arg dir "$PWD" '.root = {path: "\($dir)/image/rootfs", readonly: true} | .process.terminal = false
			| .linux.namespaces |= map(select(.type != "network")) | del(.process.rlimits)
			| .mounts |= map(if .destination == "/var/lib/motcua"
				then {destination, type: "bind", source: "\($dir)/volume", options: ["rbind"]} else . end)
			' image/config.json >config.json`, image)
	const runc = `runc --root "$PWD/runc" `
	name := filepath.Base(dir)
	platform{
		motcua: `mkdir -p once; words=$(printf '%s\n' "$@" | jq -R . | jq -s .)
			jq --argjson words "$words" '.process.args = .process.args[:1] + $words' config.json >once/config.json
			` + runc + "run --bundle once " + name + "-once",
		serve: "exec " + runc + "run " + name,
		stop:  runc + "kill " + name + " TERM; while " + runc + "state " + name + " | grep -q running; do sleep 0.1; done",
		data:  "/var/lib/motcua/node", https: ":8443", redirect: ":8000",

		enrolled: "Start the container",
	}.takesADossier(t, dir)
}

// shortFolder is a temporary folder whose path leaves room for the name of a socket.
func shortFolder(t *testing.T) string {
	dir, err := os.MkdirTemp(scratch, "motcua-")
	check(t, err)
	return dir
}
