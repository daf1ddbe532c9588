package simulator_test

import (
	"fmt"
	"time"

	"motcua/directory"
)

// takeLateBackup starts an office offline on an old disk, and lets it work there. Then its backup target answers.
// The record excuses only the last seconds of the lost disk, so the laws want the work of both disks, and no number
// twice. Half of the time, people also change records that both disks have.
func (t *turn) takeLateBackup() {
	code := t.someMachine()
	if !t.hasCounter(code) {
		t.pass("%s has no counter", code)
	}

	t.bringOnline(code)
	image := t.imageOfSameTarget(code)
	var shared []*sharedRecord
	if t.oneIn(2) {
		shared = t.shareRecords(code)
		t.takeImage(code)
		image = t.hardware.images[len(t.hardware.images)-1]
	}

	earlier := len(t.dossiers)
	t.serveVisitors(code, 0)
	t.changeRecords(code, shared, lostDisk)
	time.Sleep(backupLag + time.Second)
	t.keepPace(code)

	t.hardware.inHaste = t.dice%3 == 0
	defer func() { t.hardware.inHaste = false }()
	t.startCutOff(image)
	t.must(func(t *turn) { // the laws may not meet the old disk alone
		t.serveVisitors(code, 1)
		t.changeRecords(code, shared, oldDisk)
	})
	served := t.dossiers[earlier:]
	if t.opensAtDesk(served[0]) {
		t.fail("%s has %s while it is offline, so its disk is not old", code, served[0].code)
	}

	t.repairAll()
	t.awaitMachines("the office has the work of both disks", func() error {
		for _, d := range served {
			if !t.opensAtDesk(d) {
				return fmt.Errorf("%s lacks %s", code, d.code)
			}
		}
		return nil
	})
	time.Sleep(catchUpTime)
	t.must(func(t *turn) {
		t.checkDerived()
		t.checkConflicts(code, shared)
		t.settleConflicts(code)
	})
	t.serveVisitors(code, 2)
}

// keepPace waits until an office has given no more codes since its last loss than the manual's 120 an hour. An offline
// disk knows only the time, so after two losses in a minute it would begin its codes where the first began.
func (t *turn) keepPace(code directory.OfficeCode) {
	var lost time.Time
	for _, l := range t.losses {
		if l.office == code && directory.DateOf(l.to) == today() {
			lost = l.to
		}
	}
	if lost.IsZero() {
		return
	}

	until := lost.Add(time.Minute)
	for _, d := range t.dossiers {
		if d.accepted.office == code && d.accepted.at.After(lost) {
			until = until.Add(time.Hour / 120)
		}
	}
	time.Sleep(time.Until(until))
}

// opensAtDesk does not ask the API: after a rollback, that takes no key until the directory has answered.
func (t *turn) opensAtDesk(d *toldDossier) bool {
	b := t.desk(d.keeper, head).get(d.page())
	return !b.refused() && b.says(d.code)
}

// imageOfSameTarget chooses an image that knows the office's present backup target. It may be taken just now.
func (t *turn) imageOfSameTarget(code directory.OfficeCode) *diskImage {
	t.takeImage(code)
	target := t.nodeStatus(code).Backup.Guardian
	return pick(t, t.hardware.images, func(i *diskImage) bool { return i.office == code && i.target == target })
}

// startCutOff rolls an office back to an image, and leaves it running without a connection.
func (t *turn) startCutOff(image *diskImage) {
	code := image.office
	since := t.backedUpAt(code, time.Now())
	t.putBack(image)
	t.losses = append(t.losses, loss{office: code, from: since, to: time.Now(), brief: true})
	t.say("image of %s", image.at.In(directory.Zone).Format(time.DateTime))

	t.cut(string(code))
	t.beginOutage(code, "the connection", 1, func(t *turn) { t.heal(string(code)) })
	t.bootNode(code)
}

// serveVisitors takes a number of each series: dossier codes, register entries, receipts and outgoing documents.
func (t *turn) serveVisitors(code directory.OfficeCode, round int) {
	t.checkCounter(code)
	t.try(func() { t.certifyCopy(code, t.somebody(), t.documentTitle(round)) })
	t.try(func() { t.numberLetterAt(code) })
}
