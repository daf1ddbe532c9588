package province_test

import (
	"fmt"
	"slices"
	"strings"

	"motcua/cmd/bench/census"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/damage"
	"motcua/node/store"
)

// The two disks of a late backup. The lost one's work is in the backup, and the node runs on the old one.
const lostDisk, oldDisk = "LOST", "OLD"

// A sharedRecord is one that both disks have, and that people change on one of them or on both.
type sharedRecord struct {
	name  string // in a conflict
	page  string // shows its value
	write func(b *browser, value string)
	disks []string // on which it is changed, in the order of time
}

// shareRecords gives an office some records, and draws on which disks people will change each.
func (t *turn) shareRecords(code directory.OfficeCode) []sharedRecord {
	d := &toldDossier{applicant: t.somebody(), keeper: code, procedure: "1.004873"}
	t.fileAtCounterWith(d, "office", string(code))
	t.dossiers = append(t.dossiers, d)

	rectify := func(b *browser, value string) {
		b.link("/rectify").fill("/rectify", "address", value, "reason", "Ghi nhầm").shows()
	}
	renameHolder := func(b *browser, value string) { b.fill("/fee-account", "holder", value).shows() }
	records := []sharedRecord{
		{name: "Dossiers " + d.code, page: d.page(), write: rectify},
		{name: "Fee settings", page: "/desk/fee-account", write: renameHolder},
	}

	both := []string{lostDisk, oldDisk}
	for i := range records {
		records[i].disks = oneOf(t, both, both, []string{lostDisk}, []string{oldDisk})
	}
	if len(records[0].disks) > 1 {
		t.hardware.forked = append(t.hardware.forked, d)
	}
	return records
}

// valueOn is what people type on a disk in this step.
func (t *turn) valueOn(disk string) string { return fmt.Sprintf("UBND %s %d", disk, t.dice) }

// changeRecords does the work of one disk.
func (t *turn) changeRecords(code directory.OfficeCode, records []sharedRecord, disk string) {
	for _, r := range records {
		if slices.Contains(r.disks, disk) {
			r.write(t.desk(code, head).get(r.page).shows(), t.valueOn(disk))
			t.say("%s changed on the %s disk", r.name, strings.ToLower(disk))
		}
	}
}

// checkConflicts wants a conflict for just those records that people have changed on both disks. No job may cause one.
// Each record must have the value of the old disk if that has changed it, and else the value of the lost disk.
func (t *turn) checkConflicts(code directory.OfficeCode, records []sharedRecord) {
	var changedTwice []string
	for _, r := range records {
		if len(r.disks) > 1 {
			changedTwice = append(changedTwice, r.name)
		}
	}
	named := t.openConflicts(code)
	slices.Sort(changedTwice)
	slices.Sort(named)
	if !slices.Equal(named, changedTwice) {
		t.fail("%s names the conflicts %q, and people have changed %q on both disks", code, named, changedTwice)
	}

	for _, r := range records {
		want := t.valueOn(r.disks[len(r.disks)-1])
		if b := t.desk(code, head).get(r.page).shows(); !strings.Contains(b.body, want) {
			t.fail("%q was changed on the disks %v, and lacks %q: %v", r.name, r.disks, want, b)
		}
	}
}

// openConflicts are the English names of the records that an office reports.
func (s *simulation) openConflicts(code directory.OfficeCode) (names []string) {
	for _, g := range s.stored(code).Damage {
		if g.Kind != damage.Conflict || g.State != damage.Open {
			continue
		}
		for _, record := range g.Records {
			names = append(names, record.EN)
		}
	}
	return names
}

// settleConflicts has the head end their alarm, and keeps that out of a later loss.
func (t *turn) settleConflicts(code directory.OfficeCode) {
	if len(t.openConflicts(code)) == 0 {
		return
	}

	t.desk(code, head).get("/desk/data").link("/conflict").fill("", "reason", "Đã đối chiếu với giấy tờ.").shows()
	t.awaitBackup(code)
}

// omitForked lets an office keep the one action of the lost disk by which people have forked a dossier.
func (t *turn) omitForked(code directory.OfficeCode, h *census.Holdings) {
	for _, d := range t.hardware.forked {
		chain, err := digest.Parse(d.chain)
		t.fatal(err)
		t.fatal(t.node(code).Store.View(func(tx *store.Tx) error {
			forks, err := tx.Forks(chain, 1)
			h.Forks -= len(forks)
			return err
		}))
	}
}
