package simulator_test

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"motcua/cmd/internal/demo/invariants"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/damage"
	webclient "motcua/node/testkit/browser"
)

// The two disks of a late backup. The lost one's work is in the backup, and the node runs on the old one.
const lostDisk, oldDisk = "LOST", "OLD"

// A sharedRecord is one that both disks have, and that people change on one of them or on both.
type sharedRecord struct {
	page      string
	conflicts []string // how their names begin, once both disks have changed it
	disks     []string // on which it is changed, in the order of time
	shown     string   // what the page must say after the last change

	// write changes it, and returns what its page then says.
	write func(b *browser, disk string) string
	// resolve checks what else must hold once the backup is back, and does what a conflict asks for. It may be nil.
	resolve func()
}

func (r *sharedRecord) isForked() bool { return len(r.disks) > 1 }

// shareRecords gives an office some records, and draws on which disks people will change each.
func (t *turn) shareRecords(code directory.OfficeCode) []*sharedRecord {
	account := t.newShared("/desk/fee-account", "Fee settings")
	account.write = func(b *browser, disk string) string {
		b.fill("/fee-account", "holder", t.valueOn(disk)).shows()
		return t.valueOn(disk)
	}

	address, _ := t.shareDossier(code)
	address.write = func(b *browser, disk string) string {
		b.link("/rectify").fill("/rectify", "address", t.valueOn(disk), "reason", "Ghi nhầm").shows()
		return t.valueOn(disk)
	}
	return []*sharedRecord{account, address, t.shareComplaint(code), t.shareBill(code)}
}

func (t *turn) newShared(page, conflict string) *sharedRecord {
	both := []string{lostDisk, oldDisk}
	disks := oneOf(t, both, both, []string{lostDisk}, []string{oldDisk})
	return &sharedRecord{page: page, conflicts: []string{conflict}, disks: disks}
}

func (t *turn) shareDossier(code directory.OfficeCode) (*sharedRecord, *toldDossier) {
	d := &toldDossier{applicant: t.somebody(), keeper: code, procedure: "1.004873"}
	t.fileAtCounterWith(d, "office", string(code))
	t.dossiers = append(t.dossiers, d)

	r := t.newShared(d.page(), "Dossiers "+d.code)
	if r.isForked() {
		t.hardware.forked = append(t.hardware.forked, d)
	}
	return r, d
}

// shareComplaint has the lost disk answer a complaint, and the old one ask for more. It must be among the open ones
// unless only the answer was given.
func (t *turn) shareComplaint(code directory.OfficeCode) *sharedRecord {
	who, c := t.somebody(), &toldComplaint{}
	c.words = t.uniqueNote()
	b := t.desk(code, clerk).get("/desk/complaints/new").fill("/new", "kind", "feedback", "office", string(code),
		"words", c.words, "name", who.Name, "phone", who.Phone, "address", who.Address).ok()
	c.told = t.toldAt(code)
	c.code = path.Base(b.url.Path)
	t.lives.complaints = append(t.lives.complaints, c)

	r := t.newShared("/desk"+c.page(), "Complaints and feedback")
	r.write = func(b *browser, disk string) string {
		action := map[string]string{lostDisk: "/answer", oldDisk: "/ask"}[disk]
		b.complete(b.link(c.page()+action).form(action), nil, "words", t.valueOn(disk))
		c.answers = []toldText{{t.toldAt(code), t.valueOn(disk)}}
		return t.valueOn(disk)
	}
	r.resolve = func() {
		listed := t.desk(code, head).get("/desk/complaints").shows().says(c.code)
		if listed != slices.Contains(r.disks, oldDisk) {
			t.fail("%s was changed on the disks %v, and is among the open complaints: %t", c.code, r.disks, listed)
		}
	}
	return r
}

// shareBill has each disk take a part of a fee. The bill must end with every receipt that people were given.
func (t *turn) shareBill(code directory.OfficeCode) *sharedRecord {
	parts := map[string]int{lostDisk: 3_000, oldDisk: 5_000}
	r, d := t.shareDossier(code)
	t.setFee(t.desk(code, head).get(d.page()), d, parts[lostDisk]+parts[oldDisk])

	var paid []*booking
	r.write = func(b *browser, disk string) string {
		b.send(t.withPad(b.link("/pay").form("/pay")), nil, "amount", fmt.Sprint(parts[disk]), "means", payCash).shows()
		x := t.notePayment(b, d, nil, parts[disk], payCash)[0]
		paid = append(paid, x)
		if disk == lostDisk {
			r.conflicts = append(r.conflicts, "Only the backup had a payment of 3,000\u00a0₫. Do not collect it again: "+
				"enter receipt "+x.receipt+" on "+d.code)
		}
		return d.code
	}
	r.resolve = func() {
		if r.isForked() {
			t.enterLostReceipt(paid[0])
		}

		bill := t.desk(code, head).bill(d)
		isMissing := func(x *booking) bool { return !slices.Contains(bill, x.billLine) }
		if len(bill) != len(paid) || slices.ContainsFunc(paid, isMissing) {
			t.fail("%s has the payments %v, and people have paid on the disks %v", d.code, bill, r.disks)
		}
	}
	return r
}

// enterLostReceipt tries to collect the money of the lost disk again, and then does what the refusal says.
func (t *turn) enterLostReceipt(lost *booking) {
	d := lost.dossier
	b := t.desk(d.keeper, head)
	form := func() webclient.Form { return b.get(d.page()).link("/pay").form("/pay") }
	amount := fmt.Sprint(lost.sum)
	if !b.send(t.withPad(form()), nil, "amount", amount, "means", payCash).refused() {
		t.fail("%s is paid again, although it has receipt %s", d.code, lost.receipt)
	}

	series, number, _ := strings.Cut(lost.receipt, " ")
	b.send(form(), nil, "amount", amount, "means", payCash, "series", series, "number", number).shows()
	bill := b.bill(d)
	lost.page = bill[len(bill)-1].page // its address names the payment that repeats it
}

// valueOn is what people type on a disk in this step.
func (t *turn) valueOn(disk string) string { return fmt.Sprintf("UBND %s %d", disk, t.dice) }

// changeRecords does the work of one disk.
func (t *turn) changeRecords(code directory.OfficeCode, records []*sharedRecord, disk string) {
	for _, r := range records {
		if slices.Contains(r.disks, disk) {
			r.shown = r.write(t.desk(code, head).get(r.page).shows(), disk)
			t.say("%s changed on the %s disk", r.conflicts[0], strings.ToLower(disk))
		}
	}
}

// checkConflicts wants a conflict for just those records that people have changed on both disks. No job may cause one.
// Each record must have the value of the old disk if that has changed it, and else the value of the lost disk.
func (t *turn) checkConflicts(code directory.OfficeCode, records []*sharedRecord) {
	var changedTwice []string
	for _, r := range records {
		if r.isForked() {
			changedTwice = append(changedTwice, r.conflicts...)
		}
	}
	named := t.openConflicts(code)
	slices.Sort(changedTwice)
	slices.Sort(named)
	if !slices.EqualFunc(named, changedTwice, strings.HasPrefix) {
		t.fail("%s names the conflicts %q, and people have changed %q on both disks", code, named, changedTwice)
	}

	for _, r := range records {
		if b := t.desk(code, head).get(r.page).shows(); !strings.Contains(b.body, r.shown) {
			t.fail("%q was changed on the disks %v, and lacks %q: %v", r.conflicts[0], r.disks, r.shown, b)
		}
		if r.resolve != nil {
			r.resolve()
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
func (t *turn) omitForked(code directory.OfficeCode, h *invariants.Holdings) {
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
