//go:build e2e

package main

import (
	"regexp"
	"strings"
	"testing"

	"motcua/crypto/testenv"
)

const (
	atNode      = " --data /var/lib/motcua/node"
	atDirectory = " --data /var/lib/motcua/directory"
	byOrder     = " --author NAME --decision DECISION --yes"
	nodeAnswers = "motcua node status" + atNode
	nodeUpdates = "/var/lib/motcua/node/update"
	nodeProgram = "/proc/$(systemctl show -P MainPID motcua-node)/exe"
)

// dialogueOf returns what a page has the reader answer, and what it says that the screen shows.
func dialogueOf(page string) (answers string, screen []string) {
	for line := range strings.Lines(regexp.MustCompile("(?s)```text\n(.*?)```").FindStringSubmatch(page)[1]) {
		if answer, ok := strings.CutPrefix(line, "    >"); ok {
			answers += answer
		} else {
			screen = append(screen, line)
		}
	}
	return answers, screen
}

// signIn fills the desk's form. browser is a command line of curl that ends with the node's address.
func (m machine) signIn(browser, login, password string) {
	m.t.Helper()
	form := browser + "/vi/desk/sign-in"
	once := strings.TrimSpace(m.run(form + ` | grep -Po 'name="once" value="\K[^"]*' | tail -1`))
	m.run(form + " -L -d once=" + once + " -d login=" + login + " -d password=" + password + " | grep 'Đăng xuất'")
}

type province map[string]machine

// walk types the commands of a page, and returns what they have printed.
func (p province) walk(t *testing.T, page string) (printed string) {
	for _, s := range stepsOf(page) {
		switch m := p[s.machine]; {
		case s.machine == "servers":
			for _, name := range []string{"server", "dir-2", "dir-3"} {
				p[name].run(s.line)
			}
		case strings.Contains(s.line, "motcua doctor"):
			m.awaitContent(s.line)
		case strings.Contains(s.line, "motcua setup"):
			answers, screen := dialogueOf(page)
			out, _ := m.try(answers, s.line)
			contains(t, out, screen...)
			printed += out
		case strings.Contains(s.line, "update now"):
			m.await("motcua node update" + atNode + " | grep 'is taken from'")
			fallthrough
		default:
			printed += m.run(s.line)
		}
	}
	return printed
}

func TestTheCeremonyAsWritten(t *testing.T) {
	t.Parallel()
	d := byCeremony(t, "H32.21.13", "H32.229", "H32.212")
	p, office := d.province, d.add("office", "192.168.1.10")
	p["server"].run(`motcua account add --office H32.232 --role admin --name NAME quantri.22672 >password` +
		atDirectory)
	p.enrolsByDialogue(t)

	// With no further step it has HTTPS and a backup that restores.
	const browser = "curl -fsS --cacert /tmp/authority.crt -c /tmp/cookies -b /tmp/cookies https://192.168.1.10"
	office.await("curl -fo /tmp/authority.crt http://192.168.1.10/authority.crt && " + browser + "/vi/")
	password := strings.TrimSpace(office.run("head -1 password"))
	office.signIn(browser, "quantri.22672", password)
	office.await(nodeAnswers + " | grep 'backup  *at dir-'")
	office.run("motcua node restore --verify" + atNode)
	office.run("systemctl start motcua-doctor@node; systemctl is-enabled motcua-node")
	office.run(`changed=$(dpkg --verify motcua); test -z "$changed"`) // dpkg exits with 0 whatever it finds
	office.run("motcua node enrol", "đã được đăng ký", "https://192.168.1.10/vi/desk")

	p.takesAnUpdateAndGoesBack(t)
	office.await(browser + "/vi/")
	p.survivesBadReleases()

	office.run("apt purge -y motcua; test -f /var/lib/motcua/node/identity.pem; ! systemctl is-active motcua-node")
}

// enrolsByDialogue enrols the office by answering the questions of node enrol. The first day's test covers join.
func (p province) enrolsByDialogue(t *testing.T) {
	office := p["office"]
	p["server"].run("motcua office token H32.232 > token.txt")
	office.run("apt install -y ./motcua.deb")

	screen, _ := office.try(" token.txt\n\n\n", "motcua node enrol --lang en")
	contains(t, screen,
		"1/3 Paste the token from the province, or type the name of its file.\n",
		"2/3 Which address do people type into a browser for this office?\n",
		"    Press Enter for https://192.168.1.10\n",
		"3/3 At which address do the machines of other offices find this one?\n",
		"    Press Enter for 192.168.1.10:8600\n",
		"Done. The node of H32.232 runs, and starts with the machine.\n",
		"Staff sign in at https://192.168.1.10/en/desk\n")

	office.run("motcua node doctor || [ $? = 3 ]")
}

func (p province) takesAnUpdateAndGoesBack(t *testing.T) {
	office := p["office"]
	p["laptop"].run("echo v90.0.0 >release/VERSION; echo mark | gzip >>$(ls release/*.gz)")
	contains(t, p.walk(t, read(t, "../../../deploy/manual/province/updates.md")), "v90.0.0 serves", "on probation")
	office.run("systemctl restart motcua-node")
	office.await(nodeAnswers)
	office.run("tail -c 5 "+nodeProgram, "mark")
	office.ends(1, "motcua node serve"+atNode, "root does not run it")

	p["server"].run("motcua release withdraw" + atDirectory + byOrder)
	office.await("motcua node update" + atNode + " | grep 'way back  -'")
	office.run("cmp /usr/bin/motcua " + nodeProgram + "; ! ls " + nodeUpdates + "/aside-*")
}

func (p province) survivesBadReleases() {
	laptop, server, office := p["laptop"], p["server"], p["office"]
	const offer = "motcua release offer --first H32.232 release" + atDirectory + byOrder
	// This program passes its trial, and then never serves.
	laptop.run(`echo v91.0.0 >release/VERSION
		printf '#!/bin/sh\n[ $2 = update ] && exec /usr/bin/motcua "$@"\n' | gzip >$(ls release/*.gz)`)
	server.ends(1, offer, "not the one that was signed")
	laptop.run("motcua release sign --key ~/safe/release.key release")
	server.run(offer)
	office.await("motcua node update" + atNode + " | grep v91")
	office.ends(1, "motcua node update now"+atNode, "ended 3 times", "serves as before")
	server.await("motcua release status" + atDirectory + " | grep 'has failed at H32.232'")
}

const clerksBrowser = "curl -fsSL -c /tmp/cookies -b /tmp/cookies http://127.0.0.1:8080"

// releasedOffice boots an office that runs release 0.7 on the data of 0.1. A clerk is signed in. The stick has
// the package, and that program as "old".
func releasedOffice(t *testing.T) machine {
	testenv.Need(t, "zstd")
	stick := newStick(t)
	accounts := read(t, testenv.Released("f54de65-accounts.txt"))
	sh(t, "", `cp "$1" "$3/old"; zstd -dc "$2" >"$3/data.tar"; chmod a+r "$3"/*`,
		testenv.ReleaseBefore(t), testenv.Released("f54de65-demo.tar.zst"), stick)
	sh(t, "", `git show 5bcd7534d:deploy/systemd/motcua-node.service >"$1/old.service"`, stick)
	m := boot(t, stick)
	m.run(`useradd -r motcua; install old /usr/bin/motcua; cp old.service /etc/systemd/system/motcua-node.service
		tar -xf data.tar --no-same-owner -C /tmp; mkdir /var/lib/motcua; mv /tmp/data/H32.22693 /var/lib/motcua/node
		printf 'MOTCUA_HTTPS=\nMOTCUA_REDIRECT=\n' >/etc/default/motcua-node
		chown -R motcua: /var/lib/motcua; systemctl enable --now motcua-node`)
	m.await(clerksBrowser + "/vi/")
	password := regexp.MustCompile(`(?m)^mc.dien-an +(\S+)`).FindStringSubmatch(accounts)[1]
	m.signIn(clerksBrowser, "mc.dien-an", password)
	m.serves("old")
	return m
}

// serves wants a program to show the released office's dossiers to its clerk.
func (m machine) serves(program string) {
	m.t.Helper()
	m.await(nodeAnswers + " && " + clerksBrowser + "/vi/")
	m.run("cmp " + program + " " + nodeProgram)
	m.run(clerksBrowser+"/vi/desk | grep -o 'H32.22693-[0-9-]*' | sort -u", "261219-0001", "261219-0005")
}

func TestTheReleaseBeforeIsUpgradedAndTakenBack(t *testing.T) {
	t.Parallel()
	m := releasedOffice(t)
	m.run("apt install -y ./motcua.deb", "hides the installed unit")
	m.serves("/usr/bin/motcua")
	// That unit kills for a system call that it does not allow. The server checks its machine after ten seconds.
	m.run("sleep 15; ! journalctl -u motcua-node | grep 31/SYS")
	m.run(`rm /etc/systemd/system/motcua-node.service; systemctl reenable motcua-node; systemctl restart motcua-node`)
	m.serves("/usr/bin/motcua")
	m.ends(7, "curl -k https://127.0.0.1/") // the port stays free for the office's proxy
	m.run("motcua node update back"+atNode, "serves again")
	m.serves("old")

	m.run("dpkg -i motcua.deb")
	m.serves("/usr/bin/motcua")
	// A clerk opens a dossier. Its applicant has a right to know that.
	m.run(clerksBrowser + "$(" + clerksBrowser + "/vi/desk | grep -om1 '/vi/desk/dossiers/[0-9a-f]*') -o /dev/null")
	m.ends(1, "motcua node update back"+atNode, "lacks acknowledged work")
	m.serves("/usr/bin/motcua")
	m.run("motcua node update back --set-aside"+atNode, "serves again")
	m.serves("old")
}

func TestAnInstallationThatBreaksOffLeavesTheOldProgramServing(t *testing.T) {
	t.Parallel()
	m := releasedOffice(t)
	m.run("dpkg --unpack motcua.deb; systemctl restart motcua-node") // as after a power cut
	m.serves("old")
	m.run("mkdir -m 555 " + nodeUpdates) // the old program cannot be kept, as on a full disk
	m.ends(1, "dpkg --configure -a")
	m.serves("old")
	m.run("rmdir " + nodeUpdates + "; dpkg --configure -a")
	m.serves("/usr/bin/motcua")
	m.run("motcua node update back"+atNode, "serves again")
	m.serves("old")
}

func TestAPackageThatFollowsAPurgeHasAWayBack(t *testing.T) {
	t.Parallel()
	m := releasedOffice(t)
	m.run("tar -xf motcua.tar.gz -C /tmp; /tmp/motcua/install /tmp/motcua/motcua")
	m.serves("/tmp/motcua/motcua")
	m.run("dpkg -i motcua.deb; systemctl stop motcua-node; rm -r " + nodeUpdates) // as if enrolled with this version
	m.run("apt purge -y motcua; dpkg -i motcua.deb; echo mark >>/usr/bin/motcua; systemctl start motcua-node")
	m.serves("/usr/bin/motcua")
	m.run("motcua node update back"+atNode, "serves again")
	m.serves("/tmp/motcua/motcua")
}
