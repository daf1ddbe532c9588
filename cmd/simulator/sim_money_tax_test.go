package simulator_test

import (
	"encoding/xml"
	"fmt"
	"path"
	"slices"
	"strings"

	"motcua/directory"
)

// A taxLine tells the tax office of a receipt, or of its cancellation. No loss touches what that office has.
type taxLine struct {
	series      string // each office has its own
	number, sum int    // the sum is below 0 for a cancellation
}

func (x *booking) taxLine() taxLine {
	series, number, _ := strings.Cut(x.receipt, " ")
	return taxLine{series, amountIn(number), x.sum}
}

// The statuses of a receipt that replaces a cancelled one, and of one that is cancelled without a replacement.
const replacingStatus, explainedStatus = "3", "4"

// submitSummary has the tax office read a file of form 01/TH-BLĐT.
func (t *turn) submitSummary(file string) {
	var summary struct {
		Signature string `xml:"DSCKS>NNT>Signature>SignatureValue"`
		Lines     []struct {
			Series string `xml:"KHBLai"`
			Number int    `xml:"SBLai"`
			Amount int    `xml:"STien"`
			Status string `xml:"TThai"`

			OldSeries string `xml:"TTBLLQuan>KHBLai"`
			OldNumber int    `xml:"TTBLLQuan>SBLai"`
		} `xml:"DLBTHop>NDBTHDLieu>DSDLieu>DLieu"`
	}
	t.fatal(xml.Unmarshal([]byte(file), &summary))
	if summary.Signature == "" || len(summary.Lines) == 0 {
		t.fail("a summary lacks its signature or its lines: %.1000s", file)
	}

	for _, l := range summary.Lines {
		switch l.Status {
		case replacingStatus:
			t.noteReplaced(fmt.Sprintf("%s %08d", l.OldSeries, l.OldNumber))
		case explainedStatus:
			l.Amount = -l.Amount
			t.checkFirstRefund(taxLine{l.Series, l.Number, l.Amount})
		}
		t.money.taxOffice = append(t.money.taxOffice, taxLine{l.Series, l.Number, l.Amount})
	}
}

// checkFirstRefund holds that the tax office hears of a refund once, also if it was lost and entered again.
func (t *turn) checkFirstRefund(refund taxLine) {
	if slices.Contains(t.money.taxOffice, refund) {
		t.fail("the tax office is told of %v twice", refund)
	}
}

// noteReplaced holds that the tax office is told of a replacement only for a receipt that was taken back.
func (t *turn) noteReplaced(receipt string) {
	isRefund := func(x *booking) bool { return x.receipt == receipt && x.sum < 0 }
	if !slices.ContainsFunc(t.money.bookings, isRefund) {
		t.fail("%s is reported as replaced, and its payment stands", receipt)
	}
	if slices.Contains(t.money.replaced, receipt) && len(t.losses) == 0 {
		t.fail("%s is replaced twice", receipt)
	}
	t.money.replaced = append(t.money.replaced, receipt)
}

// reportReceipts makes the summaries for the tax office, and delivers one by hand.
func (t *turn) reportReceipts() {
	b := t.desk(t.someCommune(), head).get("/desk/receipts").fill("/receipts").ok()
	t.deliverSummary(b, oneOf(t, b.links("/summaries/")...))
}

func (t *turn) reportAllReceipts() {
	x := pick(t, t.money.bookings, func(x *booking) bool { return x.page != "" && !t.isClosed(x.office) })
	t.deliverSummaries(x.office)
}

// deliverSummary takes a summary's file to the tax office. Of a held one, the cashier asks what is missing there.
func (t *turn) deliverSummary(b *browser, page string) (released bool) {
	f := b.get(page).form("")
	f.Fill("reference", fmt.Sprint("TB-", t.dice))
	if !b.says("Tạm giữ") {
		file := b.link("/xml").ok().body
		b.get(page).send(f, nil).ok()
		t.submitSummary(file)
		t.say("delivered %s", path.Base(page))
		return false
	}

	missing := 0
	for box := range f.Choices {
		if !slices.ContainsFunc(t.money.taxOffice, func(l taxLine) bool { return l.hasBox(box) }) {
			f.Fill(box, "true")
			missing++
		}
	}
	t.say("the tax office lacks %d of %d held lines", missing, len(f.Choices))
	if missing == len(f.Choices) {
		f = b.form("") // without a reference
	}
	b.send(f, nil).ok()
	return missing > 0
}

// hasBox tells whether a box in the form of a held summary is about this line.
func (l taxLine) hasBox(name string) bool {
	status, sameReceipt := strings.CutPrefix(name, fmt.Sprintf("missing-%s-%d-", l.series, l.number))
	return sameReceipt && (status == explainedStatus) == (l.sum < 0)
}

// deliverSummaries delivers all that an office has to tell the tax office.
func (t *turn) deliverSummaries(code directory.OfficeCode) {
	b := t.desk(code, head).get("/desk/receipts")
	t.try(func() { b.fill("/receipts") })

	released := false
	for _, page := range b.links("/summaries/") {
		t.try(func() { released = t.deliverSummary(b, page) || released })
	}
	if !released {
		return
	}
	for _, page := range b.get("/desk/receipts").links("/summaries/") {
		t.try(func() { t.deliverSummary(b, page) })
	}
}

func (t *turn) deliverAllSummaries() {
	for _, code := range t.running() {
		hasIssued := slices.ContainsFunc(t.money.bookings, func(x *booking) bool { return x.office == code && x.page != "" })
		if hasIssued && !t.isClosed(code) {
			t.deliverSummaries(code)
		}
	}
}

// checkTaxOffice wants no line there but those of the money that has changed hands, and at rest each of them.
func (t *turn) checkTaxOffice() {
	left := slices.Clone(t.money.taxOffice)
	for _, x := range slices.Backward(t.money.bookings) { // a lost refund may have been made again
		if x.page == "" {
			continue
		}

		i := slices.Index(left, x.taxLine())
		if i >= 0 {
			left = slices.Delete(left, i, i+1)
		}
		if !t.mended {
			continue
		}

		reported := i >= 0 || x.sum < 0 && slices.Contains(t.money.replaced, x.receipt)
		t.reach.noteAnswer("lines at the tax office", reported)
		if !reported && t.mustBeReported(x) {
			t.fail("the tax office lacks %v of %s, and has %v", x.taxLine(), x.office, t.money.taxOffice)
		}
	}

	if len(left) > 0 {
		t.fail("the tax office has %v too often, or with a wrong amount: %v", left, t.money.taxOffice)
	}
}

// mustBeReported is false after a loss or the office's closing, and for the refund of another office's receipt.
func (t *turn) mustBeReported(x *booking) bool {
	paid := t.paymentOf(x)
	kept := t.mustBeBooked(paid.told) && t.mustBeBooked(x.told)
	return kept && paid.office == x.office && !t.isClosed(x.office)
}
