//go:build e2e

package main

import (
	"html"
	"net/url"
	"regexp"
	"strings"
	"testing"
)

const (
	growth      = "\n## Grow to three servers and a host"
	pilotPortal = "https://192.168.1.2"
	firstWard   = "H32.212" // Nha Trang
	ownPassword = "một mật khẩu rất dài 2026"
)

// visitor is a person at a PC that trusts the province's authority.
type visitor struct {
	pc                  machine
	portal, login, page string
}

func (v *visitor) request(path, flags string) *visitor {
	v.pc.t.Helper()
	page, code := v.pc.try("", "curl -sSL --fail-with-body --cacert authority.crt -c /tmp/"+v.login+" -b /tmp/"+v.login+
		" '"+v.portal+path+"' "+flags)
	if code != 0 {
		v.pc.t.Fatalf("%s: %s", path, page)
	}
	v.page = page
	return v
}

func (v *visitor) open(path string) *visitor { v.pc.t.Helper(); return v.request(path, "") }

// send posts some fields, with the hidden ones of the page.
func (v *visitor) send(path string, typed ...string) *visitor {
	v.pc.t.Helper()
	form := url.Values{}
	_, main, _ := strings.Cut(v.page, "<main")
	for _, m := range regexp.MustCompile(`type="hidden" name="(.*?)" value="(.*?)"`).FindAllStringSubmatch(main, -1) {
		form.Set(m[1], html.UnescapeString(m[2]))
	}
	for i := 0; i < len(typed); i += 2 {
		form.Set(typed[i], typed[i+1])
	}
	return v.request(path, "-d '"+form.Encode()+"'")
}

func (v *visitor) sees(words ...string) *visitor {
	v.pc.t.Helper()
	contains(v.pc.t, v.page, words...)
	return v
}

func (m machine) visit(portal, login, password string) *visitor {
	m.t.Helper()
	const form = "/vi/desk/sign-in"
	v := &visitor{pc: m, portal: portal, login: login}
	return v.open(form).send(form, "login", login, "password", password).sees("Đăng xuất")
}

func (m machine) firstVisit(portal, login, password string) *visitor {
	m.t.Helper()
	v := m.visit(portal, login, password)
	return v.send("/vi/desk/account/password", "old", password, "new", ownPassword, "again", ownPassword)
}

func captured(t *testing.T, pattern, text string) string {
	t.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if m == nil {
		t.Fatalf("no %s in:\n%s", pattern, text)
	}
	return m[1]
}

func TestTheFirstDayAsWritten(t *testing.T) {
	t.Parallel()
	d := newNetwork(t)
	p, pilot, pc := d.province, d.province["server"], d.add("office", "192.168.1.10")
	alone, rest, _ := strings.Cut(read(t, firstDayPage), growth)
	grown, ofOffice, _ := strings.Cut(rest, ownMachine)
	password := captured(t, `First password: +(\S+)`, p.walk(t, alone))
	pilot.run("cp motcua-kit/authority.crt .; systemctl is-enabled motcua-host; systemctl is-enabled motcua-directory")
	pc.run("curl -fsS http://192.168.1.2/authority.crt | cmp - authority.crt")

	admin := pc.firstVisit(pilotPortal, "quantri", password).open("/vi/desk").sees("/vi/desk/go-live")
	admin.open("/vi/desk/go-live").sees("Chưa ai có vai trò", "Chưa khôi phục thử")
	pc.visit(pilotPortal+":9002", "quantri", ownPassword).sees("Diên Khánh")
	clerk := certifiesACopy(pilot, pc)
	pilot.run("motcua node restore --verify --data " + hostFolder + "/H32.212")
	if strings.Contains(admin.open("/vi/desk/go-live").page, "Chưa khôi phục thử") {
		t.Error("the drill is still left to do")
	}
	pilot.ends(3, "motcua host doctor", "one machine", "fire, theft", "recovery kit")
	pc.run("mv motcua-kit /root")
	pilot.run("motcua setup --lang en", pilotPortal+"/en/desk", "motcua account reset quantri")

	d.add("dir-2", "192.168.1.3")
	d.add("dir-3", "192.168.1.4")
	p["host"] = d.add("host-1", "192.168.1.5")
	printed := p.walk(t, grown)
	contains(t, printed, "The directory has 3 servers", "https://192.168.1.5:9002")
	p["dir-2"].run("motcua join --lang en dir-2.token", "dir-2 has joined")
	p["host"].ends(1, "motcua join --lang en --data /srv/other dir-3.token", "another machine has used the token")
	pilot.run("motcua directory doctor >/tmp/said || [ $? = 3 ]; cat /tmp/said; ! grep 'one machine\\|kit' /tmp/said")
	pilot.run("grep 'fire, theft' /tmp/said") // the backups have not moved
	pc.visit("https://192.168.1.5", captured(t, `signs in as (\S+)\.`, printed), captured(t, `once: (\S+)`, printed))
	contains(t, p.walk(t, ofOffice), "Staff sign in at https://192.168.1.10/en/desk")
	pilot.run(`motcua host token --admin "Võ Lan" H32.16 | motcua join -`, pilotPortal+":9003")
	clerk.open("/vi/desk/certify/books").sees("Số tiếp theo: 7432")

	pilot.run("systemctl stop motcua-directory")
	p["dir-3"].await("motcua office token H32.11")
}

// certifiesACopy gives the pilot's first ward its staff, and returns the clerk.
func certifiesACopy(pilot, pc machine) *visitor {
	const add, screen = "motcua account add --office H32.212 2>/dev/null ", "/vi/desk/certify"
	signer := strings.Fields(pilot.run(add + `--role signatory --name "Phạm Minh" minh`))[0]
	password := strings.Fields(pilot.run(add + `--role desk --name "Đỗ Thu" thu`))[0]
	pc.visit(pilotPortal, "minh", signer)
	clerk := pc.firstVisit(pilotPortal, "thu", password).open(screen)
	typed := []string{
		"identity", "056080000002", "name", "Lê Văn Ba", "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "1",
		"copies-last", "7430", "series", "AA/26", "number", "1",
	}
	return clerk.send(screen, typed...).send(screen, typed...).sees("Bản sao: số 7431")
}
