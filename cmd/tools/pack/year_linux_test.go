//go:build e2e && long

package main

import (
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"motcua/replication/testrun"
)

const (
	debian13   = "debian-13.tar"
	secondDisk = "mount -t tmpfs -o size=16g,mode=755 second /srv/backup"
	atWard     = " --data " + hostFolder + "/" + firstWard
	wardName   = "phuong-nha-trang.motcua.example.vn"
)

// year is a pilot on Debian 13, with an admin and a clerk at another PC.
type year struct {
	*hostedProvince
	pilot, pc    machine
	admin, clerk *visitor
	served       []string // the applicants so far
	number       int      // the last in the register
	restored     bool     // the register asks for its last number
}

func TestAPilotSurvivesItsFirstYear(t *testing.T) {
	y := beginYear(t)
	for _, trouble := range []struct {
		happens   func()
		applicant string // who comes afterwards
	}{
		{y.getsAnotherRouter, "Trần Thị An"},
		{y.getsANameBehindAProxy, "Võ Văn Bốn"},
		{y.losesItsBackupDisk, "Hồ Thị Cúc"},
		{y.fillsItsDataDisk, "Mai Văn Dũng"},
		{y.returnsToAnOldImage, "Lý Thị Em"},
		{y.getsItsBackupDiskLate, "Ngô Thị Phúc"},
		{y.takesAnUpdate, "Tạ Văn Giang"},
	} {
		trouble.happens()
		y.awaitDesk()
		y.serve(trouble.applicant)
		y.awaitBackups()
		y.adminWaitsFor("no error", func(page string) bool { return !strings.Contains(page, "The server has errors") })
	}

	y.clerk.open("/vi/desk/certify/books").sees(y.served...).sees("Số tiếp theo: " + strconv.Itoa(y.number+1))
	y.pilot.run("motcua node audit --lang en"+atWard, "The records agree")
	y.pilot.run("motcua restore --verify --all-papers")
}

func beginYear(t *testing.T) *year {
	d := newNetworkOf(t, debian13)
	y := &year{hostedProvince: d, pilot: d.province["server"], pc: d.add("office", "192.168.1.10")}
	y.pilot.run("mount --make-rshared /") // as on a real machine, whose services see disks come and go
	y.pilot.run("umount /srv/backup; mkdir /var/lib/motcua; mount -t tmpfs -o size=16g data /var/lib/motcua")
	y.pilot.run(secondDisk)

	alone, _, _ := strings.Cut(read(t, firstDayPage), growth)
	password := captured(t, `First password: +(\S+)`, d.walk(t, alone))
	y.pilot.run("cp motcua-kit/authority.crt .")
	y.pc.run("mv motcua-kit /root") // the safe

	y.admin = y.pc.firstVisit(pilotPortal, "quantri", password)
	y.clerk = certifiesACopy(y.pilot, y.pc)
	y.served = []string{"Lê Văn Ba"}
	y.number = 7431
	return y
}

// follow types the command of a page of the installed manual that begins with some words.
func (y *year) follow(page, start string) {
	y.t.Helper()
	y.pilot.run(y.pilot.run("grep -m1 '^    *" + start + "' /usr/share/doc/motcua/manual/" + page))
}

func (y *year) awaitDesk() {
	y.t.Helper()
	y.pc.await("curl -fs --cacert authority.crt " + y.admin.portal + "/readyz")
}

func (y *year) signInAt(portal string) {
	y.t.Helper()
	y.pc.run("rm /tmp/quantri /tmp/thu")
	y.admin.portal = portal
	y.awaitDesk()
	y.admin = y.pc.visit(portal, "quantri", ownPassword)
	y.clerk = y.pc.visit(portal, "thu", ownPassword)
}

// serve certifies a copy, which must get the register's next number.
func (y *year) serve(applicant string) {
	y.t.Helper()
	const screen = "/vi/desk/certify"
	y.served = append(y.served, applicant)
	typed := []string{
		"identity", "05608000" + strconv.Itoa(y.number), "name", applicant, "p1-paper", "Học bạ", "p1-pages", "2",
		"p1-copies", "1", "series", "AA/26", "number", strconv.Itoa(len(y.served)),
	}
	if y.restored {
		typed = append(typed, "copies-last", strconv.Itoa(y.number))
		y.restored = false
	}

	y.number++
	given := "Bản sao: số " + strconv.Itoa(y.number)
	if !strings.Contains(y.clerk.open(screen).send(screen, typed...).page, given) { // the clerk is asked to confirm
		y.clerk.send(screen, typed...).sees(given)
	}
}

// awaitBackups waits until the ward's backup has all of its work.
func (y *year) awaitBackups() {
	y.t.Helper()
	y.pilot.await("motcua node doctor" + atWard + " | grep '^ok  *backup  '")
}

// adminWaitsFor reloads the admin's first page. Nobody runs a doctor for that.
func (y *year) adminWaitsFor(what string, shows func(page string) bool) {
	y.t.Helper()
	for end := time.Now().Add(3 * patience); !shows(y.admin.open("/en/desk").page); time.Sleep(3 * time.Second) {
		if time.Now().After(end) {
			found, _ := y.pilot.try("", "motcua doctor")
			y.t.Fatalf("the admin's first page does not show %s; the doctor says:\n%s", what, found)
		}
	}
}

// adminIsTold wants a check named on the first page, and some words on the page that this leads to.
func (y *year) adminIsTold(check string, words ...string) {
	y.t.Helper()
	y.adminWaitsFor(check, func(page string) bool {
		named := slices.ContainsFunc(strings.Split(page, "The server has ")[1:], func(rest string) bool {
			line, _, _ := strings.Cut(rest, "<")
			return strings.Contains(line, check)
		})
		details := y.admin.open("/en/desk/server").page
		return named && !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(details, w) })
	})
}

func (y *year) getsAnotherRouter() {
	const portal = "https://192.168.5.2"
	y.pilot.run("ip address flush dev switch; ip address add 192.168.5.2/24 dev switch")
	y.pc.run("ip address flush dev eth0; ip address add 192.168.5.10/24 dev eth0")

	y.pc.run("echo insecure >~/.curlrc") // the admin passes the browser's warning
	y.signInAt(portal)
	y.adminIsTold("Address", "motcua setup --address 192.168.5.2")
	y.pc.run("rm ~/.curlrc")

	y.follow("start/first-day.md", "motcua setup --address")
}

func (y *year) getsANameBehindAProxy() {
	proxy := y.add("proxy", "192.168.5.9")
	y.pilot.run("cp /usr/share/doc/motcua/nginx/motcua.conf .")
	proxy.run(`mkdir /etc/motcua; cp motcua.conf /etc/nginx/conf.d
		openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=public -keyout /etc/motcua/key.pem \
			-addext 'subjectAltName=DNS:motcua.example.vn,DNS:*.motcua.example.vn' -out /etc/motcua/certificate.pem
		cat /etc/motcua/certificate.pem >>authority.crt; systemctl start nginx`)
	y.pc.run("echo 192.168.5.9 motcua.example.vn " + wardName + " >>/etc/hosts")

	y.follow("province/data-centre.md", "motcua setup --domain")
	for _, address := range []string{y.admin.portal, "https://motcua.example.vn"} {
		y.pc.run("curl -fsSL --cacert authority.crt -o /dev/null -w '%{url_effective}' "+address+"/vi/", wardName)
	}

	// The journal has the PC's address, whatever its browser claims, through the proxy or past it.
	for _, route := range []string{"192.168.5.2", "192.168.5.9"} {
		y.pc.run(`printf 'header X-Forwarded-For:203.0.113.7\nconnect-to ::` + route + `:\ninsecure\n' >~/.curlrc`)
		since := captured(y.t, `cursor: (\S+)`, y.pilot.run("journalctl -n0 --show-cursor"))
		y.signInAt("https://" + wardName)
		y.pilot.await("journalctl -u motcua-host --after-cursor '" + since + "' | grep -F 192.168.5.10")
	}
	y.pc.run("rm ~/.curlrc")
	y.pilot.ends(1, "journalctl -u motcua-host | grep -F 203.0.113.7")
}

func (y *year) losesItsBackupDisk() {
	y.pilot.run("umount -l /srv/backup")
	y.serve("Đinh Thị Hà")
	y.adminIsTold("Backup", "3:main is down", "setup --backups")

	y.pilot.run(secondDisk)
	y.follow("start/first-day.md", "motcua setup --backups")
}

func (y *year) fillsItsDataDisk() {
	y.pilot.run(`used=$(df -m --output=used /var/lib/motcua | tail -1)
		mount --options-mode ignore -o remount,size=$((used + 64))m /var/lib/motcua; ! cat /dev/zero >/var/lib/motcua/film`)
	y.adminIsTold("Disk", ">0.0 GiB left")

	y.pilot.run("rm /var/lib/motcua/film; mount --options-mode ignore -o remount,size=16g /var/lib/motcua")
	y.pilot.await("motcua directory wait && motcua node doctor" + atWard + " | grep '^ok  *disk '")
}

func (y *year) returnsToAnOldImage() {
	const (
		off = "systemctl stop motcua-host; systemctl stop motcua-directory; "
		on  = "; systemctl start motcua-directory motcua-host"
	)
	// At this start, the backup disk is mounted after the services.
	y.pilot.run(off + "cp -a /var/lib/motcua /root/image; mount --bind /srv/backup /mnt; umount /srv/backup" + on)
	y.pilot.run("mount --bind /mnt /srv/backup; motcua directory wait")
	y.awaitDesk()
	y.awaitBackups() // until the disk has answered, the register asks for its last number

	y.serve("Cao Văn Khoa")
	y.pilot.run(`motcua account add --office "Nha Trang" --role desk --name "Bùi Lan" lan`)
	y.pilot.awaitBackupsOfWard()

	y.pilot.run(off + "rm -r /var/lib/motcua/*; cp -a /root/image/. /var/lib/motcua" + on)
	y.awaitDesk()
	y.adminIsTold("(directory)", "motcua restore")
	y.clerk.open("/vi/desk/certify/books").sees("Cao Văn Khoa")

	y.pc.run("cp -r /root/motcua-kit .") // as it was on the first day
	y.follow("province/restore.md", "motcua restore")
	y.pilot.run(`rm -r motcua-kit /var/lib/motcua/set-aside-*; motcua account list --office "Nha Trang"`, "Bùi Lan")
	y.pilot.run("systemctl show -P Environment motcua-host", "192.168.5.9")
	y.signInAt(y.admin.portal)
	y.pc.run("curl -fsSL --cacert authority.crt -o /dev/null -w '%{url_effective}' https://192.168.5.2/vi/", wardName)
	y.restored = true
	y.awaitBackups()
	y.pilot.ends(1, "motcua doctor | grep '^wrong  *stored data'") // nothing is missing
	y.pilot.run(`for office in ` + hostFolder + `/H32.*; do
		motcua node settle --data $office --kind old-copy --reason "Compared with the slips."; done`)
}

// takesAnUpdate installs this program again, with a mark at its end and under a higher number.
func (y *year) takesAnUpdate() {
	o := testOptions(y.t)
	o.out = y.t.TempDir()
	o.version = "v1.3.0"
	o.ready = []string{filepath.Join(y.t.TempDir(), "motcua")}
	sh(y.t, "", `cp "$1" "$2"; echo mark >>"$2"`, testrun.Motcua(y.t), o.ready[0])
	_, err := pack(o)
	check(y.t, err)
	sh(y.t, y.stick, `cp "$1/motcua.deb" .`, filepath.Join(o.out, here))

	y.follow("province/updates.md", "apt install")
	y.follow("province/updates.md", "systemctl restart")
	y.awaitDesk()
	y.pilot.run(`for pid in $(cat /sys/fs/cgroup/system.slice/motcua-[hd]*.service/cgroup.procs); do
		[ ! -e /proc/$pid ] || tail -c 5 /proc/$pid/exe | grep mark; done`, "mark")
}

func TestDebian13AdmitsTheSignerAndStaysAwake(t *testing.T) {
	m := bootFrom(t, newStick(t), debian13)
	m.run("apt install -y ./motcua.deb; systemctl start pcscd.socket")

	// There is no reader. pcscd says so only to those whom polkit admits.
	const readers = "systemd-run -q --pipe --wait -E OPENSC_DEBUG=3 --uid "
	m.run(readers+"motcua-signer opensc-tool -l 2>&1 | grep SCard", "SCardListReaders")
	m.run(readers+"motcua opensc-tool -l 2>&1 | grep SCard", "SCardEstablishContext failed")
	const card = " -- sh -c 'pkcheck --action-id org.debian.pcsc-lite.access_card --process $$'"
	m.run("setpriv --reuid motcua-signer" + card)
	m.ends(1, "setpriv --reuid motcua"+card)

	const awake = "systemd-inhibit --list | grep 'motcua .*sleep.*block'"
	m.run("systemctl start motcua-host")
	m.await(awake)
	m.run("systemctl stop motcua-host")
	m.await("! " + awake)
}
