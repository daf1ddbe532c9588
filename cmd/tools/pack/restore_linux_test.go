//go:build e2e

package main

import (
	"strings"
	"testing"
)

// The pilot is lost and restored. Then it grows, and loses its host.
func TestAPilotAndItsHostComeBackUnderSystemd(t *testing.T) {
	t.Parallel()
	d := newNetwork(t)
	p, pilot := d.province, d.province["server"]
	pc := d.add("dir-2", "192.168.1.3")
	alone, rest, _ := strings.Cut(read(t, firstDayPage), growth)
	grown, _, _ := strings.Cut(rest, ownMachine)
	p.walk(t, alone)
	pilot.run("cp motcua-kit/authority.crt .")
	certifiesACopy(pilot, pc)
	hasItsBook := func() {
		pc.await("curl -fsS --cacert authority.crt " + pilotPortal + "/vi/")
		pc.run("rm /tmp/thu")
		pc.visit(pilotPortal, "thu", ownPassword).open("/vi/desk/certify/books?q=7431").sees("Lê Văn Ba")
	}
	pilot.awaitBackupsOfWard()

	// The user of the services has another number on a fresh machine.
	pilot.run(`systemctl disable --now motcua-host motcua-directory; chown -R 4321:4321 /srv/backup/*
		rm -r /var/lib/motcua/* /etc/systemd/system/motcua-directory.service.d; systemctl daemon-reload`)
	pilot.run("motcua setup --restore motcua-kit", "H32.212 đã được khôi phục")
	hasItsBook()

	d.add("dir-3", "192.168.1.4")
	p["host"] = d.add("host-1", "192.168.1.5")
	p.walk(t, grown)
	p["host"].await("motcua host doctor | grep 'ok  *backup .*at s3:main'")
	pilot.run("systemctl stop motcua-host; rm -r " + hostFolder)
	pc.await("motcua province status | grep '192.168.1.2: a host is down'")
	pc.await("motcua host replace --reason fire 192.168.1.2")
	pilot.run("motcua restore restore.invitation", "is fetched from s3:main")
	digits := captured(t, `(--machine \w+)`, pc.run("motcua host vouch request"))
	pc.run("motcua recovery open --request request --answer answer " + digits + " motcua-kit/ceremony/share-[145].txt")
	pilot.run("motcua restore answer", "2 of 2 offices run")
	hasItsBook()
	pc.run("! motcua directory doctor | grep 's3:main is down'") // the disk is not this server's
}

// awaitBackupsOfWard waits until the first ward and the directory have backed up all that was done so far.
func (m machine) awaitBackupsOfWard() {
	const ward = " --data " + hostFolder + "/" + firstWard
	done := strings.TrimSpace(m.run("date +%s"))
	times := map[string]string{"node status --json" + ward: "files", "directory status --json": "tried"}
	for status, field := range times {
		m.await(`[ $(date +%s -d "$(motcua ` + status + ` | grep -Po '"` + field + `": *"\K[^"]*')") -gt ` + done + ` ]`)
	}
}
