package simulator_test

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/node/backup"
	node "motcua/node/server"
	"motcua/node/store/damage"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// A diskImage is a copy of a running node's data folder.
type diskImage struct {
	told
	dir    string
	target replication.Name // of its backup
}

// freezeDisk copies what a machine's disk holds at this instant, perhaps in the middle of a transfer.
func (s *simulation) freezeDisk(m *machine) (dir string) {
	dir = filepath.Join(s.t.TempDir(), "image")
	synctest.Wait()
	s.fatal(replicationtest.Freeze(m.dir, dir))
	return dir
}

// replaceDisk stops a machine unheard, and gives it another folder. In place, its files do not show that they are
// copies, as after a power cut or the rollback of a virtual machine.
func (s *simulation) replaceDisk(m *machine, dir string, inPlace bool) {
	s.cut(m.name)
	s.off(m)
	s.heal(m.name)
	if inPlace {
		s.fatal(keepIdentity(m.dir, dir))
	}
	s.fatal(os.RemoveAll(m.dir))
	s.fatal(os.Rename(dir, m.dir))
}

func (t *turn) takeImage(code directory.OfficeCode) {
	if t.nodeStatus(code).Keys.Next != "" || t.hasStandby(code) {
		t.pass("an image would have outdated keys, or an outdated standby")
	}
	image := &diskImage{told: t.toldAt(code), dir: t.freezeDisk(t.machines[string(code)])}
	image.target = t.nodeStatus(code).Backup.Guardian
	t.hardware.images = append(t.hardware.images, image)
}

func (t *turn) someImage(code directory.OfficeCode) *diskImage {
	return pick(t, t.hardware.images, func(i *diskImage) bool { return i.office == code })
}

// discardImages forgets an office's images from a time on. Those of other keys or machines are of no use.
func (s *simulation) discardImages(code directory.OfficeCode, since time.Time) {
	s.hardware.images = slices.DeleteFunc(s.hardware.images, func(i *diskImage) bool {
		return i.office == code && !i.at.Before(since)
	})
}

// makeFirstBackup keeps an office's set-up out of every loss.
func (t *turn) makeFirstBackup(code directory.OfficeCode) {
	if t.hardware.shares == nil {
		t.hardware.shares = t.ceremony()
	}
	t.awaitBackup(code)
	t.takeImage(code)
}

// awaitBackup waits until a node says that its backup has all work so far.
func (t *turn) awaitBackup(code directory.OfficeCode) {
	time.Sleep(time.Second) // backups are dated in seconds
	since := time.Now().Truncate(time.Second)
	t.awaitMachines("the office has a backup", func() error {
		if b := t.nodeStatus(code).Backup; b.Files.Before(since) {
			t.machines[string(code)].node.HurryJobs()
			return fmt.Errorf("%s: %+v", code, b)
		}
		return nil
	})
}

const (
	// backupLag is how much work an online office may lose. The manual says "about its last two seconds".
	backupLag = 3 * time.Second
	// catchUpTime is what a backup may take after an outage.
	catchUpTime = 30 * time.Second
)

// backedUpAt returns up to when an office's backup had to be whole at a time. It asks no machine.
func (s *simulation) backedUpAt(code directory.OfficeCode, at time.Time) time.Time {
	until := at.Add(-backupLag)
	for _, o := range slices.Concat(s.hardware.outages, s.hardware.repaired) {
		caughtUp := !o.ended.IsZero() && at.Sub(o.ended) >= catchUpTime
		if o.hits(code) && o.at.Before(at) && !caughtUp {
			until = slices.MinFunc([]time.Time{until, s.backedUpAt(code, o.at)}, time.Time.Compare)
		}
	}
	return until
}

// bringOnline ends all outages, and gives an office's backup the time to catch up.
func (t *turn) bringOnline(code directory.OfficeCode) {
	t.repairAll()
	if time.Since(t.backedUpAt(code, time.Now())) > backupLag {
		t.runJobs()
		time.Sleep(catchUpTime)
	}
}

// startAfterLoss starts an office that may have lost its work from one time until its disk died.
//
// Every loss but [turn.loseOffline] comes after [turn.repairAll]. Only an office that is online before and after it is
// promised that a rollback gives no number twice, and that holds and recalls come back.
func (t *turn) startAfterLoss(code directory.OfficeCode, since, died time.Time) {
	t.losses = append(t.losses, loss{office: code, from: since, to: time.Now(), brief: died.Sub(since) <= backupLag})
	t.say("lost since %s", since.In(directory.Zone).Format(time.DateTime))
	t.bootNode(code)
	time.Sleep(3 * time.Second) // for what comes back from others
	t.checkDerived()
	t.checkCounter(code)
}

// rollBackDisk starts a node on an image, without its backup. That comes back while the node runs.
func (t *turn) rollBackDisk() {
	code := t.someMachine()
	image := t.someImage(code)
	t.bringOnline(code)
	died := time.Now()
	since := t.backedUpAt(code, died)
	if t.nodeStatus(code).Backup.Guardian != image.target {
		since = image.at
	}

	t.putBack(image)
	t.startOffline(t.machines[string(code)])
	time.Sleep(catchUpTime)
	t.startAfterLoss(code, since, died)
}

// rollBackOnline loses only the last seconds: the node fetches its backup.
func (t *turn) rollBackOnline() {
	code := t.someMachine()
	image := t.someImage(code)
	t.bringOnline(code)
	if t.nodeStatus(code).Backup.Guardian != image.target {
		t.restoreOffice(code, time.Time{}) // the image would ask its former target
		return
	}

	died := time.Now()
	t.putBack(image)
	t.startAfterLoss(code, t.backedUpAt(code, died), died)
}

// putBack leaves a machine off, with one of its images.
func (t *turn) putBack(image *diskImage) {
	code := image.office
	inPlace := t.oneIn(2)
	t.say("in place: %v", inPlace)
	t.replaceDisk(t.machines[string(code)], image.dir, inPlace)
	t.discardImages(code, image.at)
}

// restoreLatest replaces a lost machine. Sometimes the replacement is lost too.
func (t *turn) restoreLatest() {
	code := t.someMachine()
	for range oneOf(t, 1, 1, 2) {
		t.restoreOffice(code, time.Time{})
	}
}

func (t *turn) restoreEarlier() {
	code := t.someMachine()
	t.restoreOffice(code, t.someImage(code).at)
}

// restoreOffice restores an office to a time. For zero, or if its backups are all later, it takes the latest.
func (t *turn) restoreOffice(code directory.OfficeCode, at time.Time) {
	t.bringOnline(code)
	t.replaceMachine(code, at)
}

// replaceMachine is [turn.restoreOffice] for a machine that dies at this instant.
func (t *turn) replaceMachine(code directory.OfficeCode, at time.Time) {
	died := time.Now()
	promised := t.nodeStatus(code).Backup.Until
	t.wipeStandby(code)
	t.discardImages(code, time.Time{})
	t.burn(code)
	t.endOutages(func(o *outage) bool { return o.hits(code) })

	r := t.replacement(code)
	r.Attempts = 3
	if t.oneIn(2) {
		t.enrolByMistake(r)
	}
	r.At = at
	found, err := r.Fetch(t.t.Context())
	if errors.Is(err, backup.ErrTooEarly) {
		r.At = time.Time{}
		found, err = r.Fetch(t.t.Context())
	}
	t.fatal(err)
	until := t.finishRestore(r.Dir, found.Request, t.hardware.shares).Until
	if r.At.IsZero() && until.Before(promised) {
		t.fail("restored until %v, but the node had said that its backup reaches %v", until, promised)
	}
	if !r.At.IsZero() && until.After(r.At) {
		t.fail("restored until %v, want %v at most", until, r.At)
	}

	t.startAfterLoss(code, t.backedUpAt(code, cmp.Or(r.At, died)), died)
}

func (t *turn) enrolByMistake(r node.Restoration) {
	err := r.EnrolEmpty(t.t.Context(), false)
	if _, refused := errors.AsType[*node.BackupError](err); !refused {
		t.fail("enrolling an office that has a backup: %v, want a refusal that names it", err)
	}
}

func (s *simulation) reportsLoss(code directory.OfficeCode) bool {
	isOpen := func(g damage.Group) bool { return g.Kind == damage.OldCopy && g.State == damage.Open }
	return slices.ContainsFunc(s.stored(code).Damage, isOpen)
}

// settleLoss has the head end the alarm about lost work.
func (t *turn) settleLoss(code directory.OfficeCode) {
	if !t.reportsLoss(code) {
		t.pass("no loss is reported")
	}
	if !t.hasLostWork(code) {
		t.fail("%s reports a loss, and has had none", code)
	}
	t.desk(code, head).get("/desk/data").link("/old-copy").fill("", "reason", "Đã đối chiếu với giấy tiếp nhận.").ok()
}

// explainsByLoss lets the audit name lost dossiers until the head has settled the loss, and forked ones always.
func (t *turn) explainsByLoss(code directory.OfficeCode, d difference) bool {
	if d.Kind == "chain_forked" {
		isNamed := func(forked *toldDossier) bool { return slices.Contains(d.Records, forked.code) }
		return slices.ContainsFunc(t.hardware.forked, isNamed)
	}
	return (d.Kind == "code_lost" || d.Kind == "actions_lost") && t.hasLostWork(code) && !t.mended
}

func (n *notebook) hasLostWork(code directory.OfficeCode) bool {
	return slices.ContainsFunc(n.losses, func(l loss) bool { return l.office == code })
}

// isRegaining tells whether an office may still have to ask a second time for what it has lost: its old edition can
// have an outdated address.
func (n *notebook) isRegaining(code directory.OfficeCode) bool {
	return slices.ContainsFunc(n.losses, func(l loss) bool { return l.office == code && time.Since(l.to) < time.Minute })
}
