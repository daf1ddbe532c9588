//go:build e2e && linux

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/testkit/chromium"
)

// pilotPassword is the password that everybody chooses.
const pilotPassword = "mưa Nha Trang tháng mười một"

// A person is a made-up user of a pilot.
type person struct {
	name, login     string
	office          string // where an officer works, or whose portal a citizen opens
	roles           string // of an officer, with commas between them
	identity, phone string // of a citizen
}

// A device is a browser with cookies of its own, in which scripts are on: a Chromium or a Firefox.
// The methods of [browser] say what each of these does.
type device interface {
	open(url string)
	reloadUntil(url, phrase string)
	Back() (cached bool)
	text() string
	sees(phrases ...string)
	judge(name string, s screen)

	fill(label, value string)
	choose(label string)
	attach(label, path string)
	click(words string)
	press(words string)
	download(words, section string) string

	eval(script string) string
	Await(expression string)
	Click(chromium.Element)
}

// A user is a person at a device.
type user struct {
	device
	t      *testing.T
	screen screen
	pilot  *plainPilot
	who    person
	portal string
}

// seat puts a person in front of a device.
func (p *plainPilot) seat(who person, d device, s screen) user {
	p.t.Helper()
	return user{device: d, t: p.t, screen: s, pilot: p, who: who, portal: p.portalOf(who.office)}
}

// inChromium is for the steps that Firefox's driver cannot take, such as most of an officer's.
func (u user) inChromium() *browser {
	u.t.Helper()
	b, ok := u.device.(*browser)
	if !ok {
		u.t.Fatalf("%s needs Chromium for this step", u.who.name)
	}
	return b
}

func (u user) act(words string)                { u.inChromium().act(words) }
func (u user) setValue(selector, value string) { u.inChromium().setValue(selector, value) }

// fetchLink downloads what the link with some words leads to.
func (u user) fetchLink(words string) string {
	u.t.Helper()
	b := u.inChromium()
	return b.fetch(b.EvalOn(chromium.Saying(words), "e.href"))
}

// atDevice gives a person a Chromium with the back/forward cache on. Nobody is signed in there.
func (p *plainPilot) atDevice(who person, s screen) user {
	p.t.Helper()
	if p.chromium == nil {
		p.chromium = newBrowser(p.t, chromium.Home(p.homeWithAuthority()))
		p.chromium.scripted = true
		p.chromium.downloads = p.httpClient()
	}

	b := p.chromium.person()
	b.screen = s
	b.resize(s)
	return p.seat(who, b, s)
}

// homeWithAuthority returns a home folder in which the pilot's authority is installed for Chromium.
func (p *plainPilot) homeWithAuthority() string {
	p.t.Helper()
	home := p.t.TempDir()
	store := filepath.Join(home, ".pki", "nssdb")
	noError(p.t, os.MkdirAll(store, 0o700))

	p.installAuthority(store)
	return home
}

// installAuthority makes a browser's store of certificates in a folder. It trusts the pilot's authority.
func (p *plainPilot) installAuthority(store string) {
	p.t.Helper()
	certutil := testenv.Program(p.t, "certutil")
	outputOf(p.t, certutil, "-d", "sql:"+store, "-N", "--empty-password")
	outputOf(p.t, certutil, "-d", "sql:"+store, "-A", "-n", "pilot", "-t", "C,,", "-i", p.authority())
}

// firstAdmin is the account that setup has made, signed in at one of its offices.
func (p *plainPilot) firstAdmin(office string) user {
	p.t.Helper()
	who := person{name: pilotAdmin, login: "quantri", office: office}
	return p.firstSignIn(who, firstMatch(p.t, `First password: +(\S+)`, p.printed))
}

// officer appoints a person, who signs in.
func (p *plainPilot) officer(who person) user {
	p.t.Helper()
	u := p.firstSignIn(who, p.appoint(who.office, who.roles, who.name, who.login))
	if strings.Contains(who.roles, "signatory") {
		u.visit("/desk/title")
		u.fill("Chức vụ ghi trên chữ ký", "Chủ tịch")
		u.press("Lưu")
	}
	return u
}

// firstSignIn has an officer sign in at a PC, and replace the first password.
func (p *plainPilot) firstSignIn(who person, first string) user {
	p.t.Helper()
	u := p.atDevice(who, desktopScreen)
	u.visit("/desk")
	u.fill("Tên đăng nhập", who.login)
	u.fill("Mật khẩu", first)
	u.press("Đăng nhập")

	u.fill("Mật khẩu hiện tại", first)
	u.fill("Mật khẩu mới", pilotPassword)
	u.fill("Nhập lại", pilotPassword)
	u.press("Đổi mật khẩu")
	u.sees("Đã đổi mật khẩu", who.name)
	return u
}

// citizen has a person register on a phone.
func (p *plainPilot) citizen(who person) user {
	p.t.Helper()
	u := p.atDevice(who, touchScreen)
	u.registers()
	return u
}

// visit opens a Vietnamese page of the user's office, such as "/desk".
func (u user) visit(path string) {
	u.t.Helper()
	u.open(u.portal + "/vi" + path)
}

// awaits visits a page until it says a phrase.
func (u user) awaits(path, phrase string) {
	u.t.Helper()
	u.reloadUntil(u.portal+"/vi"+path, phrase)
}

// reads returns what the page says at a pattern's last group.
func (u user) reads(pattern string) string {
	u.t.Helper()
	return firstMatch(u.t, pattern, u.text())
}

// checksPage judges the page on the user's own screen. Its pictures are numbered in the order of the story.
func (u user) checksPage(name string) {
	u.t.Helper()
	u.pilot.pagesChecked++
	u.judge(fmt.Sprintf("pilot-%02d-%s", u.pilot.pagesChecked, name), u.screen)
}
