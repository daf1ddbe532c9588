package results_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/backup"
	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/integration/dataset"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
)

// fee is what each dossier of a [twoDisks] owes, in đồng.
const fee = 4_000

// twoDisks is an office with an unpaid dossier. It asks every book and export for the money since that came.
type twoDisks struct {
	*auditedOffice
	chain digest.Digest
	since time.Time
	lost  digest.Digest // the payment that only the lost disk has

	// A database follows the export of each office.
	cursors   map[*officetest.Node]string
	databases map[*officetest.Node]map[string]exportedRow
}

// exportedRow has the values of a row by column.
type exportedRow map[string]string

func newTwoDisks(t *testing.T) *twoDisks {
	d := &twoDisks{
		auditedOffice: newOffice(t),
		cursors:       map[*officetest.Node]string{},
		databases:     map[*officetest.Node]map[string]exportedRow{},
	}
	d.since = d.Now()
	d.chain = d.receivesUnpaid().Chain
	return d
}

func (d *twoDisks) pays(chain digest.Digest) {
	must(d.t, d.Acts.Pay(d.t.Context(), d.head, chain, dossier.Paid{Amount: fee, Means: dossier.Cash}, ""))
}

// forks changes the dossier without any money.
func (d *twoDisks) forks() {
	must(d.t, d.Acts.Charge(d.t.Context(), d.head, d.chain, d.billAt(d.Node).Items, "Kiểm tra lại", ""))
}

func (d *twoDisks) billAt(n *officetest.Node) dossier.Bill {
	return of(n.Ledger.Load("test", d.chain)).State.Bill
}

func (d *twoDisks) refundsAt(n *officetest.Node) {
	d.Province.Now = d.Province.Now.Add(time.Minute)
	all := d.billAt(n).Payments
	must(d.t, n.Acts.Refund(d.t.Context(), d.Province.Officer(n.Code), d.chain, all[len(all)-1].ID, "Nhầm", ""))
}

// takesBackup brings the database up to date first, so that it has to hear of what the backup adds.
func (d *twoDisks) takesBackup(later backup.Later) (conflicts string) {
	d.follow(d.Node)
	return strings.Join(d.takes(later), "\n")
}

// paidOnTheLostDisk returns the receipt of a payment that the dossier lacks.
func (d *twoDisks) paidOnTheLostDisk() (receipt dossier.Paid) {
	later := d.forgets(func() {
		d.pays(d.chain)
		receipt = d.billAt(d.Node).Payments[0].Paid
		d.lost = d.billAt(d.Node).Payments[0].ID
	})
	d.forks()

	if conflicts := d.takesBackup(later); !strings.Contains(conflicts, "enter receipt "+receipt.Receipt()) {
		d.t.Errorf("conflicts = %q, want the receipt to enter", conflicts)
	}
	return receipt
}

// follow brings a node's database up to date, and returns its rows by table and key.
func (d *twoDisks) follow(n *officetest.Node) map[string]exportedRow {
	source := dataset.Source{Env: n.Env, Ledger: &n.Ledger, Looks: &n.Looks}
	for more := true; more; {
		r := dataset.Request{Purpose: dataset.Statistics, Cursor: d.cursors[n]}
		batch := of(source.Next(d.t.Context(), r))
		if batch.Sweep != nil { // all dossiers fit one batch
			d.databases[n] = map[string]exportedRow{}
		}

		for _, table := range batch.Tables {
			for _, row := range table.Rows {
				values := exportedRow{}
				for i, c := range table.Columns {
					values[c.Name] = row.Value(i)
				}
				d.databases[n][table.Name+"/"+row[0]] = values
			}
		}
		d.cursors[n] = batch.Cursor
		more = batch.More
	}
	return d.databases[n]
}

// addExport adds the sums of a node's database.
func (d *twoDisks) addExport(n *officetest.Node, sums map[string]int64) {
	isRecent := func(moment string) bool { return !of(time.Parse(time.RFC3339, moment)).Before(d.since) }
	for key, row := range d.follow(n) {
		switch {
		case strings.HasPrefix(key, "thu_phi/") && isRecent(row["ngay_thu"]) && row["ngay_hoan"] == "":
			sums["thu_phi of "+row["ma_co_quan"]] += of(strconv.ParseInt(row["so_tien"], 10, 64))
			sums["thu_phi"] += of(strconv.ParseInt(row["so_tien"], 10, 64))
		case strings.HasPrefix(key, "ho_so/") && isRecent(row["ngay_tiep_nhan"]):
			sums["phi_da_thu"] += of(strconv.ParseInt(row["phi_da_thu"], 10, 64))
		}
	}
}

// addDay adds the sums of one day, in the books that an office has written.
func (d *twoDisks) addDay(n *officetest.Node, office directory.OfficeCode, day directory.Date, sums map[string]int64) {
	books, officer := n.Till.Books(office), d.Province.Officer(n.Code)

	takings, _, err := books.Takings(officer, day, day)
	must(d.t, err)
	for _, x := range takings {
		sums["takings"] += x.Sum
	}

	closed, open, err := books.CashOf(officer, day)
	must(d.t, err)
	for _, c := range slices.Concat(closed, open) {
		sums["cash"] += c.Sum(dossier.Cash)
	}

	receipts, _, err := books.ReceiptsOf(officer, day)
	must(d.t, err)
	for _, r := range receipts {
		if r.CancelledAt == 0 {
			sums["receipts"] += int64(r.Amount)
		}
	}

	for _, r := range of(books.Reports(officer, day)) {
		for _, line := range r.Summary.Lines {
			switch {
			case r.Summary.Day != day:
			case line.Status == receipt.Explained:
				sums["summaries"] -= int64(line.Amount)
			default:
				sums["summaries"] += int64(line.Amount)
			}
		}
	}
}

// sumsAt asks all books and exports of a node, in đồng.
func (d *twoDisks) sumsAt(n *officetest.Node) map[string]int64 {
	must(d.t, n.Reporter.ReportNow(d.t.Context(), d.Province.Officer(n.Code)))

	sums := map[string]int64{}
	for day := directory.DateOf(d.since); day <= n.Today(); day = day.AddDays(1) {
		for _, office := range slices.Compact([]directory.OfficeCode{d.Code, n.Code}) {
			d.addDay(n, office, day, sums)
		}
	}
	d.addExport(n, sums)

	for _, r := range heldAt(n, withCard(connect(d.Province), "056150000123", "Trần Thị Sáu")).Records {
		isValid := !strings.Contains(r.What.EN, i18n.EN.T("bl.void"))
		if r.Kind == "receipt" && int64(r.At) >= d.since.UnixMilli() && isValid {
			sums["the payer's data"] += fee
		}
	}
	return sums
}

// The books of money, and those of receipts.
var (
	moneyBooks   = []string{"takings", "cash", "thu_phi", "phi_da_thu"}
	receiptBooks = []string{"receipts", "summaries", "the payer's data"}
	allBooks     = slices.Concat(moneyBooks, receiptBooks)
)

func (d *twoDisks) counts(when string, n *officetest.Node, want int64, books ...string) {
	d.t.Helper()
	sums := d.sumsAt(n)
	for _, book := range books {
		if sums[book] != want {
			d.t.Errorf("%s: %s = %d, want %d", when, book, sums[book], want)
		}
	}

	for _, index := range n.LifeCycles.Indexes() {
		if wrong, _, err := index.Compare(d.t.Context(), n.Store); len(wrong) > 0 || err != nil {
			d.t.Errorf("%s: wrong entries = %v, error = %v", when, wrong, err)
		}
	}
}

func TestAPaymentOfTheLostDiskIsInEveryBookOnce(t *testing.T) {
	t.Parallel()
	d := newTwoDisks(t)
	receipt := d.paidOnTheLostDisk()
	d.counts("after the backup", d.Node, fee, append(allBooks, "thu_phi of "+string(d.Code))...)
	d.finds("after the backup", "")

	must(t, d.Acts.Pay(t.Context(), d.head, d.chain, receipt, ""))
	d.counts("entered on the dossier", d.Node, fee, allBooks...)
	d.finds("entered on the dossier", "")

	d.refundsAt(d.Node)
	d.counts("refunded", d.Node, 0, allBooks...)
	d.finds("refunded", "")
}

func TestNobodyIsAskedAgainForAPaymentOfTheLostDisk(t *testing.T) {
	t.Parallel()
	d := newTwoDisks(t)
	d.paidOnTheLostDisk()
	account := vietqr.Account{Bank: "970436", Number: "1000022651", Holder: "UBND"}
	must(t, d.Till.SetFeeAccount(t.Context(), d.Province.Admin(d.Code), account))

	own := of(d.Portal.OwnSheet(of(d.Ledger.Load("test", d.chain)).Row))
	equal(t, "owed on the applicant's page", own.Bill.Owed(), 0)
	equal(t, "a result waits for the fee", unpaid.OfChain(&d.Ledger, d.chain).Holds(), false)

	atDesk := of(d.Desk.Dossier(t.Context(), d.head, d.chain))
	equal(t, "to enter at the desk", atDesk.Bill.Owed(), fee)
	equal(t, "a slip asks for a transfer", atDesk.Giro != nil, false)
}

func TestARefundRecallsTheReceiptThatTheLostDiskHasPrinted(t *testing.T) {
	t.Parallel()
	d := newTwoDisks(t)
	must(t, d.Acts.Pay(t.Context(), d.head, d.chain, d.paidOnTheLostDisk(), ""))
	d.refundsAt(d.Node)

	printed := dossier.RefAfter(payment.FileID(d.lost, "ref"))
	isPrinted := func(r signedqr.Recall) bool { return r.Ref == printed }
	equal(t, "recalled", slices.ContainsFunc(of(d.Recalls.ForStamps()), isPrinted), true)
}

func TestAPaymentOfTheLostDiskStaysInEveryBookWithoutItsDossier(t *testing.T) {
	t.Parallel()
	for _, entered := range []bool{false, true} {
		d := newTwoDisks(t)
		receipt := d.paidOnTheLostDisk()
		if entered {
			must(t, d.Acts.Pay(t.Context(), d.head, d.chain, receipt, ""))
		}

		d.update(func(tx *store.Tx) error { return d.Till.KeepExtracts(tx, of(tx.Rows().Get(d.chain))) })
		destroy(d.Node, officetest.Marked{Chain: d.chain, Code: of(d.Ledger.Load("test", d.chain)).State.Code})
		d.Erase()
		when := "entered " + strconv.FormatBool(entered)
		d.counts(when, d.Node, fee, append(receiptBooks, "takings", "cash", "thu_phi")...)
		d.finds(when, "")
	}
}

func TestASuccessorCountsAPaymentOfTheLostDiskOnce(t *testing.T) {
	t.Parallel()
	d := newTwoDisks(t)
	receipt := d.paidOnTheLostDisk()
	d.counts("before the merger", d.Node, fee, allBooks...)

	d.Province.Merge(commune, successor)
	next, officer := d.Province.Offices[successor], d.Province.Officer(successor)
	books := append(allBooks, "thu_phi of "+string(d.Code))
	d.counts("after the merger", next, fee, books...)

	again := dossier.Paid{Amount: fee, Means: dossier.Cash, Series: "AA/26P", Number: "7"}
	if next.Acts.Pay(t.Context(), officer, d.chain, again, "") == nil {
		t.Fatal("the successor collects the fee again")
	}
	must(t, next.Acts.Pay(t.Context(), officer, d.chain, receipt, ""))
	d.Province.Carry()
	d.counts("entered on the dossier", next, fee, books...)
	d.finds("entered on the dossier", "")

	d.refundsAt(next)
	d.Province.Carry()
	d.counts("refunded", next, 0, append(moneyBooks, "receipts", "the payer's data")...)
}

func TestARefundOfTheLostDiskIsInEveryBookAndNamed(t *testing.T) {
	t.Parallel()
	d := newTwoDisks(t)
	d.pays(d.chain)
	later := d.forgets(func() { d.refundsAt(d.Node) })
	d.forks()

	d.takesBackup(later)
	d.counts("after the backup", d.Node, 0, allBooks...)
	d.finds("after the backup", "receipts/refund_missing")

	d.refundsAt(d.Node)
	d.counts("entered on the dossier", d.Node, 0, allBooks...)
	d.finds("entered on the dossier", "")
}

func TestAPaymentOfTheOldDiskIsInEveryBook(t *testing.T) {
	t.Parallel()
	d := newTwoDisks(t)
	later := d.forgets(d.forks)
	d.pays(d.chain)

	d.takesBackup(later)
	d.counts("after the backup", d.Node, fee, allBooks...)
	d.finds("after the backup", "")
}

func TestAFeeThatBothDisksHaveRecordedCountsOnceForEachNumber(t *testing.T) {
	t.Parallel()
	for _, numbers := range []int64{1, 2} {
		d := newTwoDisks(t)
		later := d.forgets(func() { d.pays(d.chain) })
		if numbers > 1 {
			must(t, d.Auditor.BeginDoubt(t.Context()))
		}
		d.pays(d.chain)

		if conflicts := d.takesBackup(later); !strings.Contains(conflicts, "00000004") {
			t.Errorf("conflicts = %q, want the backup's receipt", conflicts)
		}
		d.counts("after the backup", d.Node, numbers*fee, allBooks...)
		d.finds("after the backup", "")
	}
}

func TestTheTakingsKeepTheProvidersNumberOfAPaymentThatIsEnteredAgain(t *testing.T) {
	t.Parallel()
	d := newTwoDisks(t)
	typed := receipt.Typed
	issuer := of(d.Reporter.Standing()).Setup.Issuer
	must(t, d.Till.SetUpAs(t.Context(), "IT", payment.Change{Issuer: issuer, Provider: &typed}))

	receipt := dossier.Paid{Amount: fee, Means: dossier.Cash, Series: "26TBB", Number: "00000007"}
	pays := func() { must(t, d.Acts.Pay(t.Context(), d.head, d.chain, receipt, "")) }
	later := d.forgets(pays)
	d.forks()
	d.takesBackup(later)
	pays()

	all, _, err := d.Till.Takings(d.head, d.Today(), d.Today())
	if err != nil || len(all) != 1 || all[0].Paid != receipt {
		t.Errorf("takings = %+v, error = %v; want one of %v", all, err, receipt)
	}
	d.counts("entered on the dossier", d.Node, fee, append(moneyBooks, "receipts")...)
	d.finds("entered on the dossier", "")
}

func TestANumberThatBothDisksGaveHasOneReceiptAndIsNamed(t *testing.T) {
	t.Parallel()
	d := newTwoDisks(t)
	other := d.receivesUnpaid()
	later := d.forgets(func() { d.pays(other.Chain) })
	d.Province.Now = d.Province.Now.AddDate(0, 0, 1)
	d.pays(d.chain)

	want := d.billAt(d.Node).Payments[0].Receipt() + " (" + other.Code + ")"
	if conflicts := d.takesBackup(later); !strings.Contains(conflicts, want) {
		t.Errorf("conflicts = %q, want %q", conflicts, want)
	}
	d.counts("after the backup", d.Node, 2*fee, moneyBooks...)
	d.counts("after the backup", d.Node, fee, receiptBooks...)
	d.finds("after the backup", "receipts/number_twice")
}
