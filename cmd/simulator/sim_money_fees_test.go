package simulator_test

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	webclient "motcua/node/testkit/browser"
)

const bookDay = "02/01/2006" // how the pages write a day

func bookDayOf(at time.Time) string { return at.In(directory.Zone).Format(bookDay) }

// The means of payment as forms name them, and cash as pages name it.
const payLater, payCash, payTransfer = "0", "1", "2"
const inCash = "tiền mặt"

// A billLine is a payment on a dossier's page, or its refund.
type billLine struct {
	receipt string
	sum     int    // đồng; below 0 for a refund
	means   string // in words
	day     string
	page    string // of an electronic receipt
}

// A booking is money that has changed hands.
type booking struct {
	told
	billLine
	dossier  *toldDossier
	cashier  post
	closed   bool
	transfer *toldTransfer // nil for cash
}

// A toldClosing is cash that a cashier has handed over.
type toldClosing struct {
	told
	name, day string
	cash      int
}

func (t *turn) someCashier() post { return oneOf(t, clerk, clerk, second) }

// someMeans is cash or a transfer, as forms name them.
func (t *turn) someMeans() string { return oneOf(t, payCash, payCash, payTransfer) }

// setUpTill gives an office a bank account and electronic receipts. The island writes its receipts on paper.
func (t *turn) setUpTill(code directory.OfficeCode) {
	b := t.desk(code, head).get("/desk/fee-account")
	b.fill("/fee-account", "bank", "970436", "number", bankAccountOf(code), "holder", "UBND").shows()
	if code != islandCommune {
		letters := fmt.Sprintf("A%c", "ABCDEGHKLMNPQRSTUVXY"[slices.Index(t.offices, code)])
		b.get("/desk/receipts/setup").fill("/setup",
			"provider", "own", "tax_code", "0000000000", "address", "Khánh Hòa", "letters", letters, "used", "0").shows()
	}
	if t.ordinary {
		t.enterOwnRate(code)
	}
}

func bankAccountOf(code directory.OfficeCode) string {
	return "10000" + strings.NewReplacer("H32.", "", "H", "").Replace(string(code))
}

// withPad types the next paper receipt into a form that needs one.
func (t *turn) withPad(f webclient.Form) webclient.Form {
	if f.Values.Has("series") && !f.Values.Has("payer") {
		f.Fill(t.nextOfPad("")...)
	}
	return f
}

// nextOfPad is the next paper receipt, as pairs of names and values. The names get a prefix.
func (t *turn) nextOfPad(prefix string) []string {
	return []string{prefix + "series", "BL/26", prefix + "number", fmt.Sprintf("%07d", t.money.pad+1)}
}

var paymentWords = regexp.MustCompile(`^([\d.]+) ₫ (tiền mặt|chuyển khoản), biên lai (\S+ \d+) ` +
	`.*?(\d\d/\d\d/\d{4})(?:.*hoàn trả lúc .*?(\d\d/\d\d/\d{4}))?`)

// bill opens a dossier, and reads its payments and refunds.
func (b *browser) bill(d *toldDossier) (lines []billLine) {
	for item := range b.get(d.page()).page.Main().All("li") {
		found := paymentWords.FindStringSubmatch(item.Text())
		if found == nil {
			continue
		}
		line := billLine{sum: amountIn(found[1]), means: found[2], receipt: found[3], day: found[4]}
		for _, pdf := range item.Addresses("a", "href", "/pdf") {
			line.page = path.Dir(pdf)
		}
		lines = append(lines, line)
		if found[5] != "" {
			line.sum = -line.sum
			line.day = found[5]
			lines = append(lines, line)
		}
	}
	return lines
}

// noteBookings records what a bill has gained. It must add up to the money that has changed hands.
func (t *turn) noteBookings(b *browser, d *toldDossier, before []billLine, handed int) (added []*booking) {
	booked := 0
	for i, line := range b.bill(d) {
		if slices.Contains(before, line) {
			continue
		}
		if line.sum > 0 {
			t.noteNumber(b.office, "receipt", line.receipt)
			t.money.pad++
		}
		x := &booking{told: t.toldAt(b.office), billLine: line, dossier: d, cashier: b.officer}
		x.dice += uint32(i)
		t.money.bookings = append(t.money.bookings, x)
		added = append(added, x)
		booked += line.sum
	}
	t.say("%d đồng for %s", handed, d.code)
	if booked != handed {
		t.fail("%d đồng have changed hands, and %s books %d: %s", handed, d.code, booked, b.text())
	}

	t.noteTransfers(added)
	return added
}

// notePayment is [turn.noteBookings] for one payment of today. The means is named as in forms.
func (t *turn) notePayment(b *browser, d *toldDossier, before []billLine, handed int, means string) []*booking {
	added := t.noteBookings(b, d, before, handed)
	for _, x := range added {
		if (x.means == inCash) != (means == payCash) || x.day != bookDayOf(x.at) {
			t.fail("%s has paid today by means %s, and books %v", d.code, means, x.billLine)
		}
	}
	return added
}

// askedFor is the amount in the form for a payment. It must be the model's debt.
func (t *turn) askedFor(d *toldDossier, f webclient.Form) int {
	asked := amountIn(f.Values.Get("amount"))
	known := d.isCasework() && t.chargeOf(d).said && t.whyBillIsUnknown(d) == ""
	if known && asked != t.debtOf(d) {
		t.fail("%s of %s is asked for %d đồng, want %d", d.code, d.procedure, asked, t.debtOf(d))
	}
	return asked
}

func (t *turn) paidFor(d *toldDossier) (sum int) {
	for _, x := range t.money.bookings {
		if x.dossier == d {
			sum += x.sum
		}
	}
	return sum
}

// someBill opens one of a few dossiers whose page offers an action.
func (t *turn) someBill(action string) (*browser, *toldDossier, []billLine) {
	var tried []*toldDossier
	for {
		d := pick(t, t.dossiers, func(d *toldDossier) bool {
			isThere := d.code != "" && d.chain != "" && t.isOn(d.keeper)
			return isThere && t.mayOffer(d, action) && !slices.Contains(tried, d) && len(tried) < 6
		})
		b := t.desk(d.keeper, t.someCashier())
		lines := b.bill(d)
		if len(b.links(d.page()+action)) > 0 {
			return b, d, lines
		}
		tried = append(tried, d)
	}
}

// mayOffer narrows the search among the many dossiers of an ordinary story.
func (t *turn) mayOffer(d *toldDossier, action string) bool {
	switch {
	case !t.ordinary:
		return true
	case action == "/refund":
		return t.paidFor(d) > 0
	}
	return d.isCasework() && t.chargeOf(d).total > t.paidFor(d)
}

func (t *turn) chargeFee() {
	b, d, _ := t.someBill("/charge")
	t.setFee(b, d, oneOf(t, 2_000, 8_000, 60_000))
}

func (t *turn) setFee(b *browser, d *toldDossier, amount int) {
	f := b.link("/charge").form("/charge")
	if !f.Values.Has("fee-0") {
		t.pass("the first fee is that of another case")
	}

	b.send(f, nil, "fee-0", fmt.Sprint(amount), "reason", "Tính lại").ok()
	t.noteTypedFee(d, b.sent)
	t.say("%s costs %d đồng", d.code, amount)
	t.money.repriced = append(t.money.repriced, d.chain)
}

// someDebt is a bill that is not paid. If there is none, the clerk finds that a fee was too low.
func (t *turn) someDebt() (b *browser, d *toldDossier, lines []billLine) {
	if !t.try(func() { b, d, lines = t.someBill("/pay") }) {
		b, d, lines = t.someBill("/charge")
		t.setFee(b, d, t.paidFor(d)+8_000)
	}
	return b.get(d.page()), d, lines
}

// payFee pays what is owed, or half of it. Sometimes the answer is lost, and the form is sent again.
func (t *turn) payFee() {
	b, d, before := t.someDebt()
	f := t.withPad(b.link("/pay").form("/pay"))
	amount := t.askedFor(d, f) / oneOf(t, 1, 1, 2)
	b.send(f, nil, "amount", fmt.Sprint(amount), "means", t.someMeans()).ok()
	if t.oneIn(3) {
		b.send(f, nil)
	}
	t.notePayment(b, d, before, amount, f.Values.Get("means"))
}

// refundFee gives the oldest payment of a dossier back, or a part of it.
func (t *turn) refundFee() {
	b, d, before := t.someBill("/refund")
	f := t.withPad(b.link("/refund").form("/refund"))
	amount := amountIn(b.find(`([\d.]+) ₫, (?:tiền mặt|chuyển khoản),`))
	if t.oneIn(2) {
		t.money.repriced = append(t.money.repriced, d.chain) // the fee falls by that part
		amount /= 2
		f.Values.Set("amount", fmt.Sprint(amount))
	}
	b.send(f, nil, "payment", f.Choices.Get("payment"), "whole", "true", "reason", "Thu nhầm").ok()
	if f.Values.Get("amount") != "" {
		t.lowerFee(d, amount)
	}

	refund := t.noteBookings(b, d, before, -amount)[0]
	isOwedAgain := f.Values.Get("amount") == "" && t.debtOf(d) >= amount && d.ended.IsZero()
	if x := refund.transfer; isOwedAgain && x != nil && x.credit != nil {
		x.credit.reversed += amount
	}
	if t.ordinary {
		time.Sleep(time.Second) // a payment in the same instant would count as its replacement
	}
}

// replaceReceipt corrects the payer and the means of a receipt. No money changes hands.
func (t *turn) replaceReceipt() {
	x := pick(t, t.money.bookings, func(x *booking) bool { return x.page != "" && t.refundOf(x) == nil })
	b := t.desk(x.dossier.keeper, t.someCashier())
	before := b.bill(x.dossier)

	f := b.get(x.page).link("/replace").form("/replace")
	if f.Values.Has("series") { // a successor that writes its receipts on paper
		f.Fill(t.nextOfPad("")...)
	}
	b.send(f, nil, "payer", "Công ty Yến Sào", "means", t.someMeans(), "reason", "Sai người nộp").ok()
	t.noteBookings(b, x.dossier, before, 0)
}

// refundOf is the last refund of a payment, or nil.
func (t *turn) refundOf(paid *booking) *booking {
	for _, x := range slices.Backward(t.money.bookings) {
		if x.sum < 0 && x.dossier == paid.dossier && x.receipt == paid.receipt {
			return x
		}
	}
	return nil
}

// paymentOf is the payment that a booking makes or refunds.
func (t *turn) paymentOf(x *booking) *booking {
	for _, paid := range slices.Backward(t.money.bookings) {
		if paid.sum > 0 && paid.dossier == x.dossier && paid.receipt == x.receipt {
			return paid
		}
	}
	t.fail("nobody has paid %v", x.billLine)
	return nil
}

// emptyDrawer holds the cash of a closing against what the cashier has taken on that day since her last one.
func (t *turn) emptyDrawer(code directory.OfficeCode, cashier post, day string, cash int) {
	want := 0
	known := true
	for _, x := range t.money.bookings {
		if x.office != code || x.day != day {
			continue
		}
		known = known && t.mustBeBooked(x.told) && !t.lossSince(x.at)
		if x.closed || x.cashier != cashier {
			continue
		}

		x.closed = true
		if x.means == inCash {
			want += x.sum
		}
	}

	if cash != 0 || want != 0 {
		t.reach.noteAnswer("cash closings", known)
	}
	if known && cash != want {
		t.fail("the %s of %s closes %s with %d đồng, and has taken %d", cashier, code, day, cash, want)
	}
}

// closeCash has the cashiers of a day hand their cash over, perhaps years later.
func (t *turn) closeCash() {
	x := pick(t, t.money.bookings, func(x *booking) bool { return !t.ordinary || !x.closed })
	t.closeDayOf(x, posts...)
}

// closeAllCash leaves no cash in any drawer.
func (t *turn) closeAllCash() {
	for _, x := range t.money.bookings {
		if x.means == inCash && !x.closed {
			t.closeDayOf(x, x.cashier)
		}
	}
}

// closeDayOf has some cashiers close the day of a booking.
func (t *turn) closeDayOf(x *booking, cashiers ...post) {
	earlier := len(t.money.closings)
	for _, cashier := range cashiers {
		b := t.desk(x.office, cashier).get("/desk/cash?day=" + x.day)
		if !strings.Contains(b.body, `name="counted"`) {
			if t.ordinary { // nobody has closed it on paper
				t.emptyDrawer(x.office, cashier, x.day, 0)
			}
			continue
		}
		cash := amountIn(b.find(`Tiền mặt theo sổ (\S+)`))
		counted := fmt.Sprint(max(cash, 0))
		b.fill("/cash", "counted", counted, "to", "Thủ quỹ").ok()
		t.emptyDrawer(x.office, cashier, x.day, cash)
		c := &toldClosing{told: t.toldAt(x.office), name: path.Base(b.url.Path), day: x.day, cash: cash}
		t.noteNumber(x.office, "closing", c.name)
		t.money.closings = append(t.money.closings, c)
		if t.isClosed(x.office) { // the closing follows the books
			t.handingOver[x.office] = true
		}
		if cashier != head && t.oneIn(2) {
			t.desk(x.office, head).get(b.url.Path).fill("", "counted", counted).ok()
		}
	}
	if len(t.money.closings) == earlier {
		t.pass("%s has no open cash of %s", x.office, x.day)
	}
}
