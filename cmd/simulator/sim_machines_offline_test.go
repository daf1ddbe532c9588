package simulator_test

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
)

// loseOffline lets an office's disk die while it works offline. After the restore, the staff enter a certification
// and a payment from their papers. The laws want all earlier work, and no number twice.
func (t *turn) loseOffline() {
	code := t.someMachine()
	if !t.hasCounter(code) || t.hasStandby(code) {
		t.pass("%s has no counter, or would fail over", code)
	}

	const debt = 8_000
	t.bringOnline(code)
	debtor := t.certifyCopy(code, t.somebody(), t.documentTitle(0)).visit.toldDossier
	t.setFee(t.desk(code, clerk).get(debtor.page()), debtor, t.paidFor(debtor)+debt)
	time.Sleep(backupLag + time.Millisecond)

	t.cut(string(code))
	t.beginOutage(code, "the connection", 1, func(t *turn) { t.heal(string(code)) })
	t.checkCounter(code)
	payment := t.payInCash(debtor, debt)
	entry := t.certifyCopy(code, t.somebody(), t.documentTitle(1))
	fee := t.lastBooking()
	t.numberLetterAt(code)
	time.Sleep(2 * backupLag) // so only the outage excuses the loss

	t.replaceMachine(code, time.Time{})
	if _, found := t.chainAt(code, entry.visit.chain); found {
		t.fail("%s has survived, so %s was not offline", entry.visit.code, code)
	}
	t.desk(code, head).get("/desk/data").shows("Những gì không tự trở lại", "mất kết nối ngay trước khi mất dữ liệu")

	tasks := []func(*turn){
		func(t *turn) { t.certifyCopy(code, t.somebody(), t.documentTitle(2)) },
		func(t *turn) { t.numberLetterAt(code) },
		func(t *turn) { t.enterLostEntry(entry, fee) },
		func(t *turn) { t.enterLostPayment(payment) },
	}
	for _, i := range t.Perm(len(tasks)) {
		t.must(tasks[i])
	}
}

func (t *turn) lastBooking() *booking { return t.money.bookings[len(t.money.bookings)-1] }

// askForCopy begins the form that certifies one copy of a page.
func (b *browser) askForCopy(p *person, title string) *browser {
	return b.get("/desk/certify").fill("/certify",
		"identity", p.Identity, "name", p.Name, "p1-paper", title, "p1-pages", "1", "p1-copies", "1")
}

// certifyCopy certifies it for cash.
func (t *turn) certifyCopy(code directory.OfficeCode, p *person, title string, typed ...string) *toldEntry {
	return t.certifyVisit(t.desk(code, clerk).askForCopy(p, title), p, "copies", append(typed, "transfer", "")...)[0]
}

func (t *turn) payInCash(d *toldDossier, amount int, typed ...string) *booking {
	b := t.desk(d.keeper, clerk)
	before := b.bill(d)
	f := t.withPad(b.link("/pay").form("/pay"))
	b.send(f, nil, append(typed, "amount", fmt.Sprint(amount), "means", "1")...).ok()

	return t.notePayment(b, d, before, amount, "1")[0]
}

// readLostReceipt returns what a clerk types from a receipt. It takes the booking from the record, to be noted again.
func (t *turn) readLostReceipt(lost *booking) (typed []string) {
	t.money.bookings = slices.DeleteFunc(t.money.bookings, func(x *booking) bool { return x == lost })
	t.forgetNumber(lost.office, "receipt", lost.receipt)

	series, number, _ := strings.Cut(lost.receipt, " ")
	return []string{"series", series, "number", number, "lost-day", lost.day}
}

// forgetNumber undoes [turn.noteNumber].
func (t *turn) forgetNumber(code directory.OfficeCode, kind, number string) {
	name := fmt.Sprintf("%s %s of %s", kind, number, code)
	t.money.numbers = slices.DeleteFunc(t.money.numbers, func(given string) bool { return given == name })
}

func (t *turn) enterLostPayment(lost *booking) {
	t.checkSameReceipt(lost, t.payInCash(lost.dossier, lost.sum, t.readLostReceipt(lost)...))
}

func (t *turn) enterLostEntry(lost *toldEntry, fee *booking) {
	typed := append(t.readLostReceipt(fee), "p1-lost", fmt.Sprint(lost.number))
	t.forgetNumber(lost.office, "entry", lost.ref())

	again := t.certifyCopy(lost.office, lost.visit.applicant, lost.title, typed...)
	t.money.entries = slices.DeleteFunc(t.money.entries, func(e *toldEntry) bool { return e == lost })
	again.signed = again.told // it has left the office with its stamp

	if again.ref() != lost.ref() {
		t.fail("the stamp says %s, and the entry is %s", lost.ref(), again.ref())
	}
	t.checkSameReceipt(fee, t.lastBooking())
}

func (t *turn) checkSameReceipt(lost, again *booking) {
	sameKind := (again.page == "") == (lost.page == "") // on paper, or electronic
	if again.receipt != lost.receipt || !sameKind {
		t.fail("the print says %v, and the payment is %v", lost.billLine, again.billLine)
	}
}
