package simulator_test

import (
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/integration/dataset"
)

// A bookPage is a month of a book of certification, or a day of the book of fees.
type bookPage struct {
	office directory.OfficeCode
	path   string
}

// checkEntries finds every entry at the keeper of its book, as it was last told.
func (t *turn) checkEntries() {
	months := map[bookPage][]bookRow{}
	for _, e := range t.money.entries {
		if !t.canReadBooks(e.office) {
			continue
		}
		month := bookPage{e.office, fmt.Sprintf("/desk/certify/books/%s?month=%d", e.series(), e.month)}
		if months[month] == nil {
			months[month] = t.readBookMonth(month)
		}
		i := slices.IndexFunc(months[month], func(row bookRow) bool {
			return amountIn(row["Số"]) == e.number && strings.HasPrefix(row["Tên giấy tờ"], e.title)
		})
		if i >= 0 {
			t.checkEntryRow(e, months[month][i])
		} else if !t.mayBeLost(e.told) {
			t.fail("%s of %s is not in its book: %v", e.ref(), e.office, months[month])
		}
	}
}

// readBookMonth returns the rows of a month. They must add up to its total.
func (t *turn) readBookMonth(month bookPage) []bookRow {
	b := t.inBooks(month.office, head, month.path)
	if b.lacksLostBook(month.office) {
		return nil
	}
	rows := b.shows().bookRows("Số")
	for n := 2; len(b.links(fmt.Sprint("page=", n))) > 0; n++ {
		rows = append(rows, b.link(fmt.Sprint("page=", n)).bookRows("Số")...)
	}
	if total := amountIn(b.find(`Tháng \d+: .*?; phí (\S+)`)); total != sumOfColumn(rows, "Phí, lệ phí") {
		t.fail("%v does not add up to %d đồng: %v", month, total, rows)
	}
	return rows
}

func sumOfColumn(rows []bookRow, head string) (sum int) {
	for _, row := range rows {
		sum += amountIn(row[head])
	}
	return sum
}

func (t *turn) checkEntryRow(e *toldEntry, row bookRow) {
	switch {
	case strings.Contains(row["Ghi chú"], "Gạch bỏ ngày") != e.struck:
		t.fail("%s of %s (struck out: %t) reads %v", e.ref(), e.office, e.struck, row)
	case strings.Contains(row["Ghi chú"], "Bản chính giả") != e.recalled:
		t.fail("%s of %s (recalled: %t) reads %v", e.ref(), e.office, e.recalled, row)
	case !e.struck && t.knowsFeesOf(e.visit) && amountIn(row["Phí, lệ phí"]) != e.fee:
		t.fail("%s of %s costs %d đồng, and reads %v", e.ref(), e.office, e.fee, row)
	}
}

// checkNothingToEnter holds that no office asks for an entry while all entries of a dossier hold.
func (t *turn) checkNothingToEnter() {
	for _, e := range t.money.entries {
		isGone := func(x *toldEntry) bool { return x.visit == e.visit && (x.struck || t.mayBeLost(x.told)) }
		if slices.ContainsFunc(t.money.entries, isGone) {
			continue
		}
		if b := t.desk(e.visit.keeper, head).get(e.visit.page()); len(b.offersToEnter()) > 0 {
			t.fail("%s of %s is to be entered again: %v", e.ref(), e.office, b)
		}
	}
}

// receiptYears is how long receipts are kept.
const receiptYears = 10

// mustBeBooked tells whether neither a loss nor the end of its retention may have taken a booking.
func (t *turn) mustBeBooked(x told) bool {
	return !t.mayBeLost(x) && today().Time().Year() <= x.at.Year()+receiptYears
}

// checkMoney finds every booking once in the book of fees, with its receipt, and every closing.
func (t *turn) checkMoney() {
	days := map[bookPage]*browser{}
	open := func(code directory.OfficeCode, day string) *browser {
		page := bookPage{code, "/desk/cash?day=" + day}
		if days[page] == nil {
			days[page] = t.inBooks(code, head, page.path).shows()
		}
		return days[page]
	}
	for _, x := range t.money.bookings {
		if t.canReadBooks(x.office) && t.mustBeBooked(x.told) {
			b := open(x.office, x.day)
			t.checkBooked(b, x)
			t.checkReceipt(b, x)
		}
	}
	for _, b := range days {
		t.checkCash(b)
		t.checkNothingInvented(b)
	}
	for _, c := range t.money.closings {
		if !t.canReadBooks(c.office) || t.mayBeLost(c.told) {
			continue
		}
		rows := open(c.office, c.day).bookRows("Tiền mặt theo sổ")
		if !slices.ContainsFunc(rows, func(row bookRow) bool {
			return strings.Contains(row["Tình trạng"], c.name) && amountIn(row["Tiền mặt theo sổ"]) == c.cash
		}) {
			t.fail("closing %s of %s has %d đồng, and its day reads %v", c.name, c.office, c.cash, rows)
		}
	}
}

const amountColumn = "Số tiền (đồng)"

func (r bookRow) isOfDossier(x *booking) bool {
	return strings.HasSuffix(r["Người nộp"], x.dossier.code)
}

func (r bookRow) books(x *booking) bool {
	return r.isOfDossier(x) && strings.HasPrefix(r["Biên lai"], x.receipt) &&
		amountIn(r[amountColumn]) == x.sum && strings.HasSuffix(r[amountColumn], x.means)
}

// checkNothingInvented holds that a dossier has no line besides the money that has changed hands.
func (t *turn) checkNothingInvented(day *browser) {
	for _, row := range day.bookRows("Người thu", amountColumn) {
		if slices.ContainsFunc(t.money.bookings, row.isOfDossier) && !slices.ContainsFunc(t.money.bookings, row.books) {
			t.fail("nobody was told of %v at %s", row, day.office)
		}
	}
}

func (t *turn) checkBooked(day *browser, x *booking) {
	rows := day.bookRows("Người thu", amountColumn)
	found := 0
	for _, row := range rows {
		if row.books(x) {
			found++
		}
	}
	if found != 1 {
		t.fail("%v is %d times in the book of %s at %s: %v", x.billLine, found, x.office, day.office, rows)
	}
}

// checkReceipt holds that an electronic receipt is kept, and is cancelled just if its payment was refunded.
func (t *turn) checkReceipt(day *browser, x *booking) {
	if x.page == "" || x.sum < 0 {
		return
	}
	rows := day.bookRows("Tình trạng", amountColumn)
	rows = slices.DeleteFunc(rows, func(row bookRow) bool { return strings.Contains(row["Tình trạng"], "chỉ ghi số") })
	i := slices.IndexFunc(rows, func(row bookRow) bool { return strings.HasPrefix(row["Biên lai"], x.receipt) })
	if i < 0 || amountIn(rows[i][amountColumn]) != x.sum {
		t.fail("%v is not among the receipts of %s: %v", x.billLine, x.office, rows)
	}
	refund := t.refundOf(x)
	onItsWay := refund != nil && refund.office != day.office && !t.mended
	if strings.HasPrefix(rows[i]["Tình trạng"], "Đã hủy") != (refund != nil) && !onItsWay {
		t.fail("%s of %s (refunded: %t) reads %v", x.receipt, x.office, refund != nil, rows[i])
	}
	if t.mended {
		t.desk(day.office, head).get(x.page).shows(x.receipt, x.dossier.code)
	}
}

// checkCash holds that the lines of a day add up to its total, and their cash to what the cashiers answer for.
func (t *turn) checkCash(day *browser) {
	rows := day.bookRows("Người thu", amountColumn)
	if total := amountIn(day.find(`Tất cả (\S+) ₫`)); total != sumOfColumn(rows, amountColumn) {
		t.fail("%s %s does not add up to %d đồng: %v", day.office, day.url, total, rows)
	}
	rows = slices.DeleteFunc(rows, func(row bookRow) bool { return !strings.HasSuffix(row[amountColumn], inCash) })
	drawers := day.bookRows("Tiền mặt theo sổ")
	if sumOfColumn(drawers, "Tiền mặt theo sổ") != sumOfColumn(rows, amountColumn) {
		t.fail("%s %s: the cashiers have %v, and the book %v", day.office, day.url, drawers, rows)
	}
}

// checkExportedBooks finds every entry and payment in what the open offices export.
func (t *turn) checkExportedBooks() {
	tables := t.exportedRows()
	expect := func(table string, want bookRow) {
		if !slices.ContainsFunc(tables[table], want.isPartOf) {
			t.fail("%s lacks %v", table, want)
		}
	}
	for _, e := range t.money.entries {
		if !t.mayBeLost(e.told) {
			expect("so_chung_thuc", bookRow{
				"id_chung_thuc": e.visit.chain + "-" + e.ref(), "ma_co_quan": string(e.office),
				"con_hieu_luc": fmt.Sprint(!e.struck),
			})
		}
	}
	for _, x := range t.money.bookings {
		if x.sum > 0 && t.mustBeBooked(x.told) {
			expect("thu_phi", bookRow{"bien_lai": x.receipt, "ma_co_quan": string(x.office), "so_tien": fmt.Sprint(x.sum)})
		}
	}
}

func (r bookRow) isPartOf(other bookRow) bool {
	for head, cell := range r {
		if other[head] != cell {
			return false
		}
	}
	return true
}

// exportedRows are those of all open offices, by table.
func (t *turn) exportedRows() map[string][]bookRow {
	tables := map[string][]bookRow{}
	for _, code := range t.running() {
		request := dataset.Request{Purpose: dataset.Statistics, Office: code}
		for more := t.successors[code] == ""; more; {
			batch := askAdmin[dataset.Batch](t.world, string(code), "/export", request)
			for _, table := range batch.Tables {
				tables[table.Name] = append(tables[table.Name], rowsByColumn(table)...)
			}
			request.Cursor = batch.Cursor
			more = batch.More
		}
	}
	return tables
}

func rowsByColumn(table dataset.Table) (rows []bookRow) {
	for _, values := range table.Rows {
		row := bookRow{}
		for i, column := range table.Columns {
			row[column.Name] = values.Value(i)
		}
		rows = append(rows, row)
	}
	return rows
}
