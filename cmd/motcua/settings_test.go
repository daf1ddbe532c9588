//go:build e2e

package main

import (
	"bytes"
	"context"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands"
	"motcua/cmd/internal/commands/directorycmd"
	"motcua/cmd/internal/doctor"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/health"
	"motcua/node/testkit/mock/acmetest"
)

// awaitWords repeats a command until it says something, whatever its exit code.
func awaitWords(t *testing.T, want string, line ...string) {
	t.Helper()
	for deadline := time.Now().Add(patience); ; <-time.After(200 * time.Millisecond) {
		var out bytes.Buffer
		if commands.Run(t.Context(), cli.Stdio{Out: &out, Err: &out}, line); strings.Contains(out.String(), want) {
			return
		}
		if time.Now().After(deadline) {
			t.Fatalf("motcua %s never says %q:\n%s", strings.Join(line, " "), want, &out)
		}
	}
}

// keptProvince is a server that passes browsers on at port 1, and an office with HTTPS at 3 and plain HTTP at 4.
type keptProvince struct {
	dir, data, node string
	base            int
}

const keptPortal = "https://dien-an.motcua.test"

func (p keptProvince) at(i int) string { return "127.0.0.1:" + itoa(p.base+i) }

func (p keptProvince) set(flags ...string) []string {
	return slices.Concat([]string{"settings", "set", "--data", p.data, "--author", "IT", "--decision", "12/KH"}, flags)
}

func (p keptProvince) onNode(line ...string) []string { return append(line, "--data", p.node) }

func (p keptProvince) file(t *testing.T, text string) string {
	path := filepath.Join(t.TempDir(), "file")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func (p keptProvince) office(t *testing.T, code string, port int) string {
	dir := filepath.Join(p.dir, code)
	token, _, _ := strings.Cut(fine(t, "office", "token", "--data", p.data, code), "\n")
	fine(t, "node", "enrol", "--data", dir, "--addr", p.at(port), "--portal", keptPortal, token)
	background(t, "node", "serve", "--data", dir, "--listen", p.at(port), "--http", p.at(port),
		"--https", p.at(port+1), "--redirect", p.at(port+2))
	return dir
}

// browse fetches a page twice on one connection to a port, with each version of HTTP.
func (p keptProvince) browse(t *testing.T, url string, port int, roots string) {
	t.Helper()
	for _, version := range []int{1, 2} {
		dials := 0
		c := http.Client{Transport: &http.Transport{
			TLSClientConfig: acmetest.Trusting(roots), ForceAttemptHTTP2: version == 2,
			DialContext: func(_ context.Context, _, addr string) (net.Conn, error) {
				if strings.HasSuffix(addr, ":80") {
					return net.Dial("tcp", p.at(4))
				}
				dials++
				return net.Dial("tcp", p.at(port))
			},
		}}
		for range 2 {
			r, err := c.Get(url)
			if err != nil {
				t.Fatal(err)
			}
			page, _ := io.ReadAll(r.Body)
			if r.Body.Close(); !bytes.Contains(page, []byte("</html>")) || r.ProtoMajor != version || dials != 1 ||
				r.StatusCode != http.StatusOK || r.Header.Get("Strict-Transport-Security") == "" {
				t.Errorf("%s at port %d: %s %s after %d connections", url, port, r.Proto, r.Status, dials)
			}
		}
		c.CloseIdleConnections()
	}
}

func newKeptProvince(t *testing.T) keptProvince {
	p := keptProvince{dir: shortTemp(t), base: freePorts(t)}
	p.data = filepath.Join(p.dir, "directory")
	genesis := filepath.Join(p.dir, "genesis")
	fine(t, "directory", "init", "--data", p.data, "--name", "dir-1", "--addr", p.at(0))
	fine(t, "directory", "found", "--out", genesis, "--province", "Khánh Hòa", "--prefix", "H32", p.data+"/dir-1.card")
	background(t, "directory", "serve", "--data", p.data, "--listen", p.at(0), "--genesis", genesis, "--https", p.at(1))
	fine(t, "catalogue", "publish", "--state", "2019", "--data", p.data)
	p.node = p.office(t, "H32.22736", 2)
	return p
}

func TestWhatTheProvinceSetsOnceEachOfficeTakes(t *testing.T) {
	t.Parallel()
	p := newKeptProvince(t)
	t.Run("authority", p.authority)
	t.Run("ACME through the province", p.acme)
	t.Run("mail, SMS and limits", p.notices)
	t.Run("two editors", p.editors)
	t.Run("line cut", p.lineCut)
	t.Run("daily backups", p.dailyBackups)
	t.Run("history", p.history)
	t.Run("packed edition", p.packedEdition)
}

func (p keptProvince) authority(t *testing.T) {
	awaitWords(t, "has no certificate yet", p.onNode("node", "doctor")...)
	awaitWords(t, "NoHTTPS", "province", "status", "--data", p.data, "--json")
	refused(t, "for the offices alone", p.set("--authority", "vn")...)
	fine(t, p.set("--authority", "Motcua.test")...)
	awaitWords(t, "Nothing has changed", p.set("--authority", "motcua.test")...)
	refused(t, "every PC", p.set("--authority", "other.test")...)
	awaitWords(t, "from the province's authority", p.onNode("node", "doctor")...)
	root := fine(t, "settings", "show", "--data", p.data, "--authority")
	p.browse(t, "http://dien-an.motcua.test/vi/", 3, root)
	awaitWords(t, "is the portal of H32.22736", "node", "doctor", "--data", p.office(t, "H32.22327", 5))
	p.browse(t, keptPortal+"/vi/", 1, root)
}

func (p keptProvince) acme(t *testing.T) {
	pebble := acmetest.Start(t, p.base+1)
	fine(t, p.set("--acme", pebble.URL, "--acme-roots", p.file(t, pebble.Roots))...)
	awaitWords(t, "from ACME", p.onNode("node", "doctor")...)
	p.browse(t, keptPortal+"/vi/", 1, pebble.Issuer)
}

func (p keptProvince) notices(t *testing.T) {
	const secret = "mật-khẩu-của-tỉnh"
	gateway := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if (r.Header.Get("Authorization") == "Bearer "+secret) != (r.URL.Path == "/province") {
			w.WriteHeader(http.StatusUnauthorized)
		}
	}))
	defer gateway.Close()
	try := []string{"node", "notices", "try", "--data", p.node, "0901234567"}
	fine(t, p.set("--sms", gateway.URL+"/province", "--sms-secret", p.file(t, "\ufeff"+secret+"\r\n"),
		"--mail", "smtp://"+p.at(5), "--from", "{office}@example.vn", "--rate", "2000")...)
	awaitWords(t, "has taken it", try...)
	if annex := fine(t, "settings", "show", "--data", p.data, "--json"); strings.Contains(annex, secret) {
		t.Errorf("the secret is public: %s", annex)
	}
	awaitWords(t, "give it again", p.set("--sms", gateway.URL+"/other")...)
	awaitWords(t, "a folder cannot", p.set("--mail", "file://"+p.dir)...)
	awaitWords(t, "no key among them", p.set("--roots", filepath.Join(p.node, "https", "self.pem"))...)
	awaitWords(t, "h32.22736@example.vn", p.onNode("node", "notices")...)
	awaitWords(t, "2000 kbit/s", p.onNode("node", "limits")...)
	awaitWords(t, "Sổ chứng thực", p.onNode("node", "inventory", "--lang", "vi")...)
	awaitWords(t, "The records agree", p.onNode("node", "audit")...)
	awaitWords(t, `"undeclared": {}`, p.onNode("node", "inventory", "--json")...)

	fine(t, p.onNode("node", "notices", "--from", "xa@example.vn", "--sms", gateway.URL+"/own")...)
	fine(t, p.onNode("node", "limits", "--rate", "500")...)
	fine(t, try...)
	fine(t, p.set("--mail", "smtp://"+p.at(6), "--rate", "3000")...)
	awaitWords(t, p.at(6)+", from xa@example.vn", p.onNode("node", "notices")...)
	awaitWords(t, "/own", p.onNode("node", "notices")...)
	awaitWords(t, "500 kbit/s", p.onNode("node", "limits")...)
	awaitWords(t, "3000 kbit/s", p.onNode("node", "limits", "--province")...)
	fine(t, p.onNode("node", "notices", "--sms", "province", "--mail", "none")...)
	awaitWords(t, "the province's: sms, limits; the office's own: mail", p.onNode("node", "doctor")...)
	fine(t, try...)
	p.provider(t, try)
}

// provider has the province choose VNPT for all offices.
func (p keptProvince) provider(t *testing.T, try []string) {
	vnpt := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b, _ := io.ReadAll(r.Body)
		code := map[bool]string{true: "0", false: "1"}[strings.Contains(string(b), `"APIPASS":"mat-khau"`)]
		io.WriteString(w, `{"RPLY": {"ERROR": "`+code+`", "TEMPLATEDETAIL": {"TEMPLATEID": 5, "TOTALPARAM": 2}}}`)
	}))
	defer vnpt.Close()
	account := []string{
		"--sms-provider", "vnpt", "--sms", vnpt.URL, "--sms-account", "agent=1,contract=2,label=3,api_user=a,user=b",
	}
	awaitWords(t, "give it again", p.set(account...)...)
	awaitWords(t, "one node alone", p.set("--sms-provider", "zalo", "--sms", vnpt.URL, "--sms-account", "app_id=1",
		"--sms-secret", p.file(t, "a:b"))...)
	fine(t, p.set(append(account, "--sms-secret", p.file(t, "mat-khau"))...)...)
	awaitWords(t, "no template trial", try...)
	fine(t, p.set("--sms-templates", "trial=5")...) // the secret need not be given again
	awaitWords(t, "has taken it", try...)
	awaitWords(t, "trial (office, code), registered as 5", p.onNode("node", "notices", "templates")...)
	awaitWords(t, "are not sent: accepted", p.onNode("node", "notices")...)
	awaitWords(t, "differs  templates: no id is named for accepted", p.onNode("node", "connections")...)
	awaitWords(t, "no secret for VNPT", p.onNode("node", "notices", "--sms-account", "label=4")...)
}

func (p keptProvince) editors(t *testing.T) {
	root := terminal{t: t, dir: p.data}
	first, second := root.appoints("hoa", "editor"), root.appoints("nam", "editor")
	id := first.proposes("settings set --decision 13/KH --rate 4000 --user motcua --secret " + p.file(t, "bi-mat"))
	root.says(0, "3000 kbit/s", "settings show")
	if shown := second.says(0, "deposit:", "proposal show "+id); strings.Contains(shown, "bi-mat") {
		t.Error(shown)
	}
	second.says(0, "", "proposal approve --yes "+id)
	awaitWords(t, "4000 kbit/s", p.onNode("node", "limits")...)
}

func (p keptProvince) lineCut(t *testing.T) {
	tool, err := adminsocket.NewClient(p.node)
	if err == nil {
		err = tool.Post(t.Context(), "/line", map[string]bool{"up": false}, nil)
	}
	if err != nil {
		t.Fatal(err)
	}
	r, err := http.Get("http://" + p.at(4) + "/authority.crt")
	if err != nil {
		t.Fatal(err)
	}
	defer r.Body.Close()
	root, _ := io.ReadAll(r.Body)
	p.browse(t, "http://127.0.0.1/vi/", 3, string(root))
}

func (p keptProvince) dailyBackups(t *testing.T) {
	folder, today := filepath.Dir(p.file(t, "somebody's")), directory.Date("2027-01-20")
	of := func(days int) string { return filepath.Join(folder, "daily-"+string(today.AddDays(days))+".backup") }
	for i := range directorycmd.DailyBackups {
		os.WriteFile(of(-1-i), nil, 0o600)
	}
	err := directorycmd.BackUpDay(t.Context(), p.data, folder, today)
	if left, _ := filepath.Glob(folder + "/*"); err != nil || len(left) != directorycmd.DailyBackups+1 ||
		left[0] != of(-13) {
		t.Fatalf("%v: %v", left, err)
	}
	verify := []string{"directory", "restore", "--verify", "--recovery-key", p.dir + "/genesis.recovery", "--from"}
	fine(t, append(verify, of(0))...)
	refused(t, "verify backup", append(verify, of(-1))...)
	if info, err := os.Stat(of(0)); err != nil || info.Size() > 500<<10 {
		t.Errorf("the backup is not compressed: %v, %v", info, err)
	}

	daily := &directorycmd.DailyBackup{Data: p.data, Folder: filepath.Join(t.TempDir(), "mount")}
	grade := func(after time.Duration) health.Grade {
		return doctor.DirectoryBackup(daily.Status(), time.Now().Add(after)).Grade
	}
	os.WriteFile(daily.Folder, nil, 0o600)
	if daily.Job().Do(t.Context()) == nil || grade(0) != health.Doubt {
		t.Errorf("without its folder: %+v", daily.Status())
	}
	os.Remove(daily.Folder)
	err = daily.Job().Do(t.Context())
	if err != nil || grade(0) != health.Fine || grade(8*24*time.Hour) != health.Wrong {
		t.Errorf("with its folder: %v, %+v", err, daily.Status())
	}
	awaitWords(t, "writes no daily backup", "directory", "doctor", "--data", p.data)
	awaitWords(t, "NoServerBackup", "province", "status", "--data", p.data, "--json")
}

func (p keptProvince) history(t *testing.T) {
	token, _, _ := strings.Cut(fine(t, "office", "token", "--data", p.data, "H32.22672"), "\n")
	said := fine(t, "province", "history", "--data", p.data)
	user := regexp.QuoteMeta(adminsocket.OwnShell().User)
	line := regexp.MustCompile(`by ` + user + ` on dir-1.*: issue token H32.22672\n`)
	if len(line.FindAllString(said, -1)) != 1 || strings.Contains(said, token) {
		t.Error(said)
	}
}

func (p keptProvince) packedEdition(t *testing.T) {
	path := filepath.Join(t.TempDir(), "edition")
	fine(t, "directory", "edition", "--data", p.data, path)
	b, _ := os.ReadFile(path)
	if s, err := edition.Receive(b, edition.Held{}, nil); err != nil || len(b) > len(s.Body)/3 {
		t.Errorf("%d bytes for a body of %d: %v", len(b), len(s.Body), err)
	}
}
