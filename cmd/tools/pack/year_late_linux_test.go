//go:build e2e && long

package main

import "strings"

// getsItsBackupDiskLate starts the offices on an old image, and serves an applicant before the backup disk is back.
func (y *year) getsItsBackupDiskLate() {
	const (
		off = "systemctl stop motcua-host; "
		on  = "; systemctl start motcua-host"
	)
	y.pilot.run(off + "cp -a " + hostFolder + " /root/offices" + on)
	y.awaitDesk()
	y.serve("Lâm Văn Minh")
	y.pilot.awaitBackupsOfWard()

	y.pilot.run(off + "mkdir /late; mount --bind /srv/backup /late; umount -l /srv/backup")
	y.pilot.run("rm -r " + hostFolder + "/*; cp -a /root/offices/. " + hostFolder + on)
	y.signInAt(y.admin.portal)
	y.restored = true
	y.serve("Phan Thị Nga")
	if strings.Contains(y.clerk.open("/vi/desk/certify/books").page, "Lâm Văn Minh") {
		y.t.Fatal("the later work is back without the backup disk")
	}

	y.pilot.run("mount --bind /late /srv/backup")
	y.pilot.await("motcua node doctor" + atWard + " | grep 'the backup is replayed'")
	y.clerk.open("/vi/desk/certify/books").sees("Lâm Văn Minh", "Phan Thị Nga")

	y.restored = strings.Contains(y.clerk.open("/vi/desk/certify").page, `name="copies-last"`)
	y.pilot.run(`motcua node settle --kind old-copy --reason "Compared with the slips."` + atWard)
}
