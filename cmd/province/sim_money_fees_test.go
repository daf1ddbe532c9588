package province_test

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	webclient "motcua/node/testdata/browser"
	"motcua/node/till"
)

const bookDay = "02/01/2006" // how the pages write a day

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
	dossier *toldDossier
}

// A toldClosing is cash that a cashier has handed over.
type toldClosing struct {
	told
	name, day string
	cash      int
}

func (t *turn) someCashier() post { return oneOf(t, clerk, clerk, second) }

// someMeans is cash or a transfer, as forms name them.
func (t *turn) someMeans() string { return oneOf(t, "1", "1", "2") }

// setUpTill gives an office a bank account and electronic receipts. The island writes its receipts on paper.
func (t *turn) setUpTill(code directory.OfficeCode) {
	b := t.desk(code, head).get("/desk/fee-account")
	b.fill("/fee-account", "bank", "970436", "number", bankAccountOf(code), "holder", "UBND").shows()
	if code != islandCommune {
		letters := fmt.Sprintf("A%c", "ABCDEGHKLMNPQRSTUVXY"[slices.Index(t.offices, code)])
		b.get("/desk/receipts/setup").fill("/setup",
			"provider", "own", "tax_code", "0000000000", "address", "Khánh Hòa", "letters", letters, "used", "0").shows()
	}
}

func bankAccountOf(code directory.OfficeCode) string {
	return "10000" + strings.NewReplacer("H32.", "", "H", "").Replace(string(code))
}

// withPad types the next paper receipt into a form that needs one.
func (t *turn) withPad(f webclient.Form) webclient.Form {
	if f.Values.Has("series") && !f.Values.Has("payer") {
		f.Values.Set("series", "BL/26")
		f.Values.Set("number", fmt.Sprintf("%07d", t.money.pad+1))
	}
	return f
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
func (t *turn) noteBookings(b *browser, d *toldDossier, before []billLine, handed int) {
	booked := 0
	for i, line := range b.bill(d) {
		if slices.Contains(before, line) {
			continue
		}
		if line.sum > 0 {
			t.noteNumber(b.office, "receipt", line.receipt)
			t.money.pad++
		}
		x := &booking{told: t.toldAt(b.office), billLine: line, dossier: d}
		x.dice += uint32(i)
		t.money.bookings = append(t.money.bookings, x)
		booked += line.sum
	}
	t.say("%d đồng for %s", handed, d.code)
	if booked != handed {
		t.fail("%d đồng have changed hands, and %s books %d: %s", handed, d.code, booked, b.text())
	}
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
			return d.code != "" && d.chain != "" && t.isOn(d.keeper) && !slices.Contains(tried, d) && len(tried) < 6
		})
		b := t.desk(d.keeper, t.someCashier())
		lines := b.bill(d)
		if len(b.links(d.page()+action)) > 0 {
			return b, d, lines
		}
		tried = append(tried, d)
	}
}

func (t *turn) chargeFee() {
	b, d, _ := t.someBill("/charge")
	t.setFee(b, d, oneOf(t, 2_000, 8_000, 60_000))
}

func (t *turn) setFee(b *browser, d *toldDossier, amount int) {
	b.link("/charge").fill("/charge", "fee-0", fmt.Sprint(amount), "reason", "Tính lại").ok()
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
	amount := amountIn(f.Values.Get("amount")) / oneOf(t, 1, 1, 2)
	b.send(f, nil, "amount", fmt.Sprint(amount), "means", t.someMeans()).ok()
	if t.oneIn(3) {
		b.send(f, nil)
	}
	t.noteBookings(b, d, before, amount)
}

// payByBank transfers what is owed. The clerk uploads the bank's statement twice, and assigns what still waits.
func (t *turn) payByBank() {
	b, d, before := t.someDebt()
	f := b.link("/pay").form("/pay")
	if !f.Values.Has("payer") {
		t.pass("%s writes its receipts by hand", b.office)
	}
	if t.lookUp(d).Status == dossier.StatusStopped {
		t.pass("nobody is asked to pay for a stopped dossier")
	}
	amount := amountIn(f.Values.Get("amount"))
	if slices.ContainsFunc(before, func(l billLine) bool { return l.sum == amount && l.means != "tiền mặt" }) {
		t.pass("the office would take it for the transfer that it has recorded")
	}
	const layout = "Số tài khoản: %s\nNgày giao dịch;Số tham chiếu;Ghi nợ;Ghi có;Nội dung\n%s;FT%d;;%d;%s\n"
	words := till.PurposeOf(d.code)
	statement := fmt.Appendf(nil, layout, bankAccountOf(b.office), today().Time().Format(bookDay), t.dice, amount, words)
	for range 2 {
		b.send(b.get("/desk/statement").form("/statement"), upload("file", "sao-ke.csv", statement)).ok()
		for _, confirmation := range b.page.Main().Forms() {
			b.send(confirmation, nil, "checked", "true").ok()
		}
	}
	time.Sleep(time.Second)
	for link := range b.get("/desk/credits").page.Main().All("a") {
		if link.Text() == fmt.Sprint("FT", t.dice) && isUnbooked(b.get(link.Get("href"))) {
			b.fill("", "code", d.code).shows()
		}
	}
	t.noteBookings(b, d, before, amount)
}

func isUnbooked(credit *browser) bool {
	return strings.Contains(credit.page.Main().Text(), "Chưa ghi thu")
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
	b.send(f, nil, "payment", f.Choices.Get("payment"), "reason", "Thu nhầm").ok()
	t.noteBookings(b, d, before, -amount)
}

// replaceReceipt corrects the payer and the means of a receipt. No money changes hands.
func (t *turn) replaceReceipt() {
	x := pick(t, t.money.bookings, func(x *booking) bool { return x.page != "" && t.refundOf(x) == nil })
	b := t.desk(x.dossier.keeper, t.someCashier())
	before := b.bill(x.dossier)
	b.get(x.page).link("/replace")
	b.fill("/replace", "payer", "Công ty Yến Sào", "means", t.someMeans(), "reason", "Sai người nộp").ok()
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

// closeCash has the cashiers of a day hand their cash over, perhaps years later.
func (t *turn) closeCash() {
	x := pick(t, t.money.bookings, func(*booking) bool { return true })
	earlier := len(t.money.closings)
	for _, cashier := range posts {
		b := t.desk(x.office, cashier).get("/desk/cash?day=" + x.day)
		if !strings.Contains(b.body, `name="counted"`) {
			continue
		}
		cash := amountIn(b.find(`Tiền mặt theo sổ (\S+)`))
		counted := fmt.Sprint(max(cash, 0))
		b.fill("/cash", "counted", counted, "to", "Thủ quỹ").ok()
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

// reportReceipts makes the summaries for the tax office, and delivers one by hand.
func (t *turn) reportReceipts() {
	b := t.desk(t.someCommune(), head).get("/desk/receipts").fill("/receipts").ok()
	b.get(oneOf(t, b.links("/summaries/")...)).fill("", "reference", fmt.Sprint("TB-", t.dice)).ok()
}
