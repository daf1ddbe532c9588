package simulator_test

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"motcua/cmd/simulator/model"
	"motcua/directory"
)

// moneyRecord is what people hold on paper: certified documents, receipts, closings and stop notices.
type moneyRecord struct {
	visits   []*certifiedVisit
	entries  []*toldEntry
	bookings []*booking
	closings []*toldClosing
	stops    []*toldStop
	repriced []string // the chains in which an officer has set a fee of her own
	numbers  []string // every legal number, with its office and its kind
	pad      int      // the last number on the pads of paper receipts

	tariffs      *model.Tariffs
	typedCharges map[*toldDossier]charge
	transfers    []*toldTransfer
	credits      []*bankCredit
	taxOffice    []taxLine
	replaced     []string // the receipts of whose replacement the tax office knows
}

// moneyTheme certifies documents, and takes and refunds fees.
func moneyTheme() theme {
	return theme{
		actions: []move{
			{name: "certify", weight: 10, basic: true, do: (*turn).certifyPapers},
			{name: "certify-contract", weight: 3, do: (*turn).certifyContract},
			{name: "certify-electronic", weight: 5, do: (*turn).certifyElectronically},
			{name: "sign-entries", weight: 3, do: (*turn).signEntries},
			{name: "correct-entry", weight: 2, do: (*turn).correctEntry},
			{name: "strike-out", weight: 6, do: (*turn).strikeOut},
			{name: "enter-again", weight: 3, do: (*turn).enterAgain},
			{name: "settle-fee", weight: 2, do: (*turn).settleFee},
			{name: "close-book", weight: 3, do: (*turn).closeBook},
			{name: "stop-notice", weight: 2, do: (*turn).enterStop},
			{name: "lift-stop", weight: 1, do: (*turn).liftStop},
			{name: "charge", weight: 2, do: (*turn).chargeFee},
			{name: "pay", weight: 3, do: (*turn).payFee},
			{name: "bank-statement", weight: 2, do: func(t *turn) { t.payByBank(false) }},
			{name: "careless-transfer", weight: 1, do: func(t *turn) { t.payByBank(true) }},
			{name: "refund", weight: 3, do: (*turn).refundFee},
			{name: "replace-receipt", weight: 2, do: (*turn).replaceReceipt},
			{name: "close-cash", weight: 5, do: (*turn).closeCash},
			{name: "report-receipts", weight: 1, do: (*turn).reportReceipts},
			{name: "report-all-receipts", weight: 3, do: (*turn).reportAllReceipts},
		},
		ordinary: []move{
			{name: "pay-at-filing", weight: 10, do: func(t *turn) { t.payAtFiling(t.someMeans(), pricedProcedures...) }},
			{name: "pay-at-return", weight: 2, do: (*turn).payAtReturn},
			{name: "correct-paid-case", weight: 2, do: (*turn).correctPaidCase},
			{name: "change-paid-procedure", weight: 1, do: (*turn).changePaidProcedure},
			{name: "record-transfer", weight: 3, do: (*turn).recordTransfer},
		},
		laws: []law{
			{name: "the books have every entry", check: (*turn).checkEntries},
			{name: "a document has one number", atRest: true, check: (*turn).checkNothingToEnter},
			{name: "a copy holds until it is recalled", check: (*turn).checkElectronicCopies},
			{name: "a stop notice holds until it is lifted", check: (*turn).checkStops},
			{name: "the books have all money", check: (*turn).checkMoney},
			{name: "the books agree with the bank", check: (*turn).checkBank},
			{name: "the tax office has each receipt once", check: (*turn).checkTaxOffice},
			{name: "the export equals the books", atRest: true, check: (*turn).checkExportedBooks},
		},
		setUp:    (*turn).setUpTill,
		mend:     (*turn).mendMoney,
		explains: (*turn).explainsMoney,
	}
}

func (t *turn) mendMoney() {
	t.settleAllFees()
	if t.ordinary {
		t.closeAllCash()
	}
	t.deliverAllSummaries()
}

// explainsMoney knows of fees that nobody has settled yet, and of refunds that a loss has taken from their dossiers.
func (t *turn) explainsMoney(code directory.OfficeCode, d difference) bool {
	i := slices.IndexFunc(t.money.visits, func(v *certifiedVisit) bool { return v.chain == d.Chain })
	switch {
	case d.Kind == "refund_missing":
		return slices.ContainsFunc(t.money.bookings, func(x *booking) bool {
			return slices.Contains(d.Records, x.receipt) && x.sum < 0 && t.mayBeLost(x.told)
		})
	case d.Kind == "receipt_not_cancelled": // until the cancellation has come from the office that has refunded
		return !t.mended && slices.ContainsFunc(t.money.bookings, func(x *booking) bool {
			return slices.Contains(d.Records, x.receipt) && x.sum < 0 && x.office != code
		})
	case d.Kind != "fee_unsettled" && d.Kind != "fee_differs":
		return false
	case i < 0:
		return slices.Contains(t.money.repriced, d.Chain) || t.isOverpaid(d.Chain)
	}
	v := t.money.visits[i]
	keeper, _ := t.booksOf(v.office)
	hasBook := t.isEntered(v) && keeper == code // an undo or a split may part a dossier from its book
	return !t.mended && t.mayBeUnsettled(v) || !hasBook && slices.Contains(t.money.repriced, d.Chain)
}

// noteNumber fails the story if an office has given a number before.
func (t *turn) noteNumber(code directory.OfficeCode, kind, number string) {
	name := fmt.Sprintf("%s %s of %s", kind, number, code)
	if slices.Contains(t.money.numbers, name) {
		t.fail("%s is given twice", name)
	}
	t.money.numbers = append(t.money.numbers, name)
	t.say("%s", name)
}

// inBooks opens a page of an office's books, at whoever keeps them.
func (t *turn) inBooks(code directory.OfficeCode, p post, path string) *browser {
	keeper, _ := t.booksOf(code)
	switch {
	case keeper == code:
	case strings.Contains(path, "?"):
		path += "&office=" + string(code)
	default:
		path += "?office=" + string(code)
	}
	return t.desk(keeper, p).get(path)
}

func (t *turn) canReadBooks(code directory.OfficeCode) bool {
	_, readable := t.booksOf(code)
	return readable
}

// A bookRow has the cells of a table's row, by the heads of their columns.
type bookRow map[string]string

// bookRows are those of the page's tables that have all of some columns.
func (b *browser) bookRows(heads ...string) (rows []bookRow) {
	for tr := range b.page.Main().All("tr") {
		row := bookRow{}
		var found []string
		for td := range tr.All("td") {
			row[td.Get("data-label")] = td.Text()
			found = append(found, td.Get("data-label"))
		}
		if !slices.ContainsFunc(heads, func(h string) bool { return !slices.Contains(found, h) }) {
			rows = append(rows, row)
		}
	}
	return rows
}

var firstAmount = regexp.MustCompile(`[-−]?\d[\d.]*`)

// amountIn reads the first number of a text such as "−8.000 ₫". It is 0 if there is none.
func amountIn(text string) int {
	n, _ := strconv.Atoi(strings.NewReplacer(".", "", "−", "-").Replace(firstAmount.FindString(text)))
	return n
}
