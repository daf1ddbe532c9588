package simulator_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/payment"
)

// A bankCredit is money that has arrived in an office's account. No loss touches the bank's list of them.
type bankCredit struct {
	told
	reference, words string
	amount           int
	reversed         int // đồng whose payment was taken back as a mistake, so that they wait again
}

// A toldTransfer is what an office has booked as a transfer. It stays the same when its receipt is replaced.
type toldTransfer struct {
	told
	dossier  *toldDossier
	standing int         // đồng that were not taken back
	credit   *bankCredit // nil unless that money has arrived
}

// noteTransfers follows the bookings of one action, whose refunds come first. Only the first may leave a rest.
func (t *turn) noteTransfers(added []*booking) {
	var replaced *booking
	for _, x := range added {
		switch {
		case x.means == inCash:
			continue
		case x.sum < 0:
			x.transfer = t.paymentOf(x).transfer
			replaced = cmp.Or(replaced, x)
		case replaced != nil && x.sum <= -replaced.sum:
			x.transfer = replaced.transfer
		default:
			x.transfer = &toldTransfer{told: x.told, dossier: x.dossier}
			t.money.transfers = append(t.money.transfers, x.transfer)
		}
		x.transfer.standing += x.sum
	}
}

// transferTo pays into the account of a clerk's office. She uploads the statement twice, and opens the credit's page.
func (t *turn) transferTo(b *browser, amount int, words string) *bankCredit {
	b.get("/desk/statement").ok()
	c := &bankCredit{told: t.toldAt(b.office), reference: fmt.Sprint("FT", t.dice), words: words, amount: amount}
	credits := append(slices.Clone(t.money.credits), c)
	for range 2 {
		file := upload("file", "sao-ke.csv", statementOf(b.office, credits))
		b.send(b.get("/desk/statement").form("/statement"), file).ok()
		for _, confirmation := range b.page.Main().Forms() {
			b.send(confirmation, nil, "checked", "true").ok()
		}
	}
	t.money.credits = credits
	t.say("%d đồng arrive", amount)
	time.Sleep(time.Second) // for the node to book it

	for link := range b.get("/desk/credits").page.Main().All("a") {
		if link.Text() == c.reference {
			b.get(link.Get("href")).shows()
			return c
		}
	}
	t.fail("%s is not among the credits: %v", c.reference, b)
	return nil
}

// statementOf has an account's last 30 days, so statements overlap.
func statementOf(code directory.OfficeCode, credits []*bankCredit) []byte {
	const heads = "Số tài khoản: %s\nNgày giao dịch;Số tham chiếu;Ghi nợ;Ghi có;Nội dung\n"
	file := fmt.Appendf(nil, heads, bankAccountOf(code))
	for _, c := range credits {
		if c.office == code && directory.DateOf(c.at) > today().AddDays(-30) {
			file = fmt.Appendf(file, "%s;%s;;%d;%s\n", bookDayOf(c.at), c.reference, c.amount, c.words)
		}
	}
	return file
}

// These find the parts of a credit in the words of its state.
var (
	bookedPart   = regexp.MustCompile(`Đã thu \S+`)
	refundedPart = regexp.MustCompile(`Sau đó đã hoàn \S+`)
	waitingPart  = regexp.MustCompile(`Chưa ghi thu \d\S*`)
)

// explainRest holds that just so much of the open credit is not booked, and takes that off the list.
func (b *browser) explainRest(want int) {
	if got := amountIn(waitingPart.FindString(b.text())); got != want {
		b.t.fail("%d đồng are not booked, want %d: %s", got, want, b.text())
	}
	if want > 0 {
		b.fill("", "reason", "Đã chuyển trả người nộp").shows()
	}
}

// payByBank transfers what is owed. A careless payer sends less or more, and may leave the reference out.
func (t *turn) payByBank(careless bool) {
	b, d, before := t.someDebt()
	f := b.link("/pay").form("/pay")
	if !f.Values.Has("payer") {
		t.pass("%s writes its receipts by hand", b.office)
	}
	if t.lookUp(d).Status == dossier.StatusStopped {
		t.pass("nobody is asked to pay for a stopped dossier")
	}

	owed := t.askedFor(d, f)
	amount := owed
	if careless {
		amount = oneOf(t, (owed+1)/2, owed+5_000)
	}
	if slices.ContainsFunc(before, func(l billLine) bool { return l.sum == amount && l.means != inCash }) {
		t.pass("the office would take it for the transfer that it has recorded")
	}

	named := !careless || !t.oneIn(3)
	words := "Nop le phi"
	if named {
		words = payment.PurposeOf(d.code)
	}
	c := t.transferTo(b, amount, words)

	booked := bookedPart.MatchString(b.text())
	if plain := t.ordinary && len(before) == 0; plain && booked != named {
		t.fail("booked by itself: %t, want %t: %s", booked, named, b.text())
	}
	if !booked {
		b.fill("", "code", d.code).shows()
	}
	b.explainRest(max(amount-owed, 0))
	t.notePayment(b, d, before, min(amount, owed), payTransfer)[0].transfer.credit = c
}

// recordTransfer has a clerk believe the payer's phone. The money arrives, or a part of it, or nothing.
func (t *turn) recordTransfer() {
	d := t.receivePriced(pricedProcedures, payLater)
	b := t.desk(d.keeper, t.someCashier()).get(d.page())
	f := t.withPad(b.link("/pay").form("/pay"))
	owed := t.askedFor(d, f)
	b.send(f, nil, "means", payTransfer).shows()
	x := t.notePayment(b, d, nil, owed, payTransfer)[0]

	switch amount := oneOf(t, owed, owed/10, 0); amount {
	case 0:
		t.say("nothing arrives")
	case owed:
		x.transfer.credit = t.transferTo(b, amount, payment.PurposeOf(d.code))
		b.explainRest(0)
	default:
		t.transferTo(b, amount, payment.PurposeOf(d.code))
		b.explainRest(amount)
	}
	t.noteBookings(b, d, []billLine{x.billLine}, 0)
}

// isUndisturbed tells whether no loss, reform or destruction has touched the money of an office.
func (t *turn) isUndisturbed(code directory.OfficeCode) bool {
	isDoomed := func(d *toldDossier) bool { return d.doomed }
	return !t.hasLostWork(code) && len(t.reforms.plans) == 0 && !slices.ContainsFunc(t.dossiers, isDoomed)
}

// checkBank holds each office's credits, and the transfers that it misses, against the bank's list.
func (t *turn) checkBank() {
	for _, c := range t.money.credits {
		if !t.canReadBooks(c.office) {
			continue
		}
		known := t.mustBeBooked(c.told)
		t.reach.noteAnswer("bank credits", known)
		if known {
			t.checkCredit(c)
		}
	}

	for _, code := range t.running() {
		t.checkMissedTransfers(code)
	}
}

func (t *turn) checkCredit(c *bankCredit) {
	b := t.inBooks(c.office, head, "/desk/credits?day="+bookDayOf(c.at)).shows()
	isOther := func(row bookRow) bool { return !strings.HasPrefix(row["Giao dịch"], c.reference+" ") }
	rows := slices.DeleteFunc(b.bookRows("Giao dịch"), isOther)
	if len(rows) > 0 && waitingPart.MatchString(rows[0]["Tình trạng"]) { // the list of open credits has it too
		rows = rows[1:]
	}
	if len(rows) != 1 || amountIn(rows[0][amountColumn]) != c.amount {
		t.fail("%s has brought %d đồng once, and %s has: %s", c.reference, c.amount, c.office, b.text())
	}
	if !t.isUndisturbed(c.office) {
		return
	}

	standing := 0
	for _, x := range t.money.transfers {
		if x.credit == c {
			standing += x.standing
		}
	}
	part := func(words *regexp.Regexp) int { return amountIn(words.FindString(rows[0]["Tình trạng"])) }
	if part(bookedPart)-part(refundedPart) != standing || part(waitingPart) < c.reversed {
		t.fail("%s pays %d đồng of fees, %d were reversed, and it reads %v", c.reference, standing, c.reversed, rows[0])
	}
}

// checkMissedTransfers wants just those listed that the bank lacks: after ten days, or once it reports a later day.
func (t *turn) checkMissedTransfers(code directory.OfficeCode) {
	var got, want, known []string
	for _, x := range t.money.transfers {
		if x.office != code || !t.reach.canAnswer("transfers", t.whyTransferIsUnknown(x)) {
			continue
		}
		known = append(known, x.dossier.code)

		day := directory.DateOf(x.at)
		isLater := func(c *bankCredit) bool { return c.office == code && directory.DateOf(c.at) > day }
		overdue := today() > day.AddDays(10) || slices.ContainsFunc(t.money.credits, isLater)
		if missing := x.credit == nil && x.standing > 0; missing && overdue {
			want = append(want, fmt.Sprint(x.dossier.code, ": ", x.standing))
		}
	}
	if len(known) == 0 {
		return
	}

	for _, row := range t.desk(code, head).get("/desk/credits").shows().bookRows("Mã, số") {
		if slices.Contains(known, row["Mã, số"]) || t.isUndisturbed(code) {
			got = append(got, fmt.Sprint(row["Mã, số"], ": ", amountIn(row[amountColumn])))
		}
	}
	slices.Sort(got)
	slices.Sort(want)
	if !slices.Equal(got, want) {
		t.fail("%s misses the transfers %q, want %q", code, got, want)
	}
}

// whyTransferIsUnknown names what keeps the record from telling whether a transfer is listed, or is "". It is the same
// for all transfers of a dossier at one office.
func (t *turn) whyTransferIsUnknown(x *toldTransfer) string {
	d := x.dossier
	isLostCredit := func(c *bankCredit) bool { return c.office == x.office && t.mayBeLost(c.told) }
	switch {
	case !t.hasTime(x.office):
		return "the office doubts its clock"
	case d.doomed || !t.mustBeBooked(d.told):
		return "the dossier may be lost or destroyed"
	case t.wasReformed(d) || d.accepted.office != x.office:
		return "a reform may have parted a transfer from its dossier"
	case slices.ContainsFunc(t.money.credits, isLostCredit):
		return "a bank statement may be lost"
	}
	return t.whyBillIsUnknown(d)
}
