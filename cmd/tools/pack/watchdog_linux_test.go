//go:build e2e

package main

import (
	"regexp"
	"testing"
)

func TestADirectoryServerUnderItsUnit(t *testing.T) {
	t.Parallel()
	m := boot(t, newStick(t))
	m.run("apt install -y ./motcua.deb")
	m.runsADirectoryServer()
}

func (m machine) runsADirectoryServer() {
	// It is the first of three: it has no majority.
	m.run(`motcua directory init --name dir-1 --addr 127.0.0.1:8600` + atDirectory + `
		for n in 2 3; do motcua directory init --name dir-$n --addr 127.0.0.1:860$n --data /tmp/dir-$n; done
		motcua directory found --out genesis --province P --prefix H32 /var/lib/motcua/directory/*.card /tmp/dir-?/*.card
		install -o motcua genesis /var/lib/motcua/directory/genesis
		! systemctl start motcua-directory`)
	m.await("journalctl -u motcua-directory | grep 'need another disk'")
	m.run(`echo MOTCUA_BACKUPS=/opt/elsewhere >/etc/default/motcua-directory
		systemctl start motcua-directory`)
	m.run("motcua directory status" + atDirectory)
	const doctor = "motcua directory doctor" + atDirectory
	m.await(doctor + " | grep 'read-only.*ReadWritePaths'")

	page := read(m.t, "../../../deploy/manual/province/backup-and-recovery.md")
	m.run(regexp.MustCompile(`(?s)install -d .*?systemctl restart \S+`).FindString(page))
	m.await("motcua directory status" + atDirectory + " | grep '^backup/daily' | grep -v FAILED")
	m.await(doctor + " | grep '^ok .*/srv/backup/dir-1'")

	const pid = "$(systemctl show -P MainPID motcua-directory)"
	m.run(`mkdir /etc/systemd/system/motcua-directory.service.d
		printf '[Service]\nWatchdogSec=8\n' >/etc/systemd/system/motcua-directory.service.d/soon.conf
		systemctl daemon-reload; systemctl restart motcua-directory; echo ` + pid + ` >/tmp/frozen; kill -STOP ` + pid)
	m.await("systemctl is-active motcua-directory && [ " + pid + " != $(cat /tmp/frozen) ]")
	m.run("journalctl -u motcua-directory", "Watchdog timeout")
}
