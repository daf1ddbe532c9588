package catalogue

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/fold"
	"motcua/directory/input"
	"motcua/directory/tariff"
)

// TariffSheet names the one sheet of a workbook of tariffs. Each row is a rate or a relief.
const TariffSheet = "Mức thu và miễn giảm"

// The columns of that sheet.
const (
	colProcedures = "Mã thủ tục"
	colFee        = "Tên khoản thu"
	colChannels   = "Cách nộp (trực tiếp, trực tuyến, bưu chính)"
	colFrom       = "Từ ngày"
	colTo         = "Đến ngày"
	colBasis      = "Căn cứ"
	colAmount     = "Mức thu (đồng)"
	colPer        = "Tính theo (hồ sơ, bản, trang, trường hợp)"
	colFromPage   = "Từ trang thứ"
	colLater      = "Mức thu từ trang đó"
	colMost       = "Tối đa một bản"
	colWho        = "Đối tượng miễn, giảm"
	colPercent    = "Giảm (%; 100 là miễn)"
	colWhoEN      = "Đối tượng (tiếng Anh)"
	colID         = "Mã diện (không bắt buộc)"
)

var (
	tariffColumns = []string{
		colProcedures, colFee, colChannels, colFrom, colTo, colBasis, colAmount, colPer, colFromPage, colLater, colMost,
		colWho, colPercent, colWhoEN, colID,
	}
	tariffChannels = map[tariff.Channel]string{
		tariff.Direct: "trực tiếp", tariff.Online: "trực tuyến", tariff.Postal: "bưu chính",
	}
	tariffUnits = map[tariff.Unit]string{
		tariff.Once: "hồ sơ", tariff.PerCopy: "bản", tariff.PerPage: "trang", tariff.PerCase: "trường hợp",
	}
)

// TariffRows writes a book as rows, the headings first.
func TariffRows(b tariff.Book) [][]string {
	rows := [][]string{slices.Clone(tariffColumns)}
	figure := func(n uint64) string { return strings.TrimLeft(strconv.FormatUint(n, 10), "0") }
	for _, r := range b.Rates {
		rows = append(rows, append(scopeCells(r.Scope),
			cmp.Or(figure(r.Amount), "0"), tariffUnits[r.Per], figure(r.FromPage), figure(r.Later), figure(r.Most)))
	}
	for _, r := range b.Reliefs {
		rows = append(rows,
			append(scopeCells(r.Scope), "", "", "", "", "", r.Name.VI, figure(r.Percent), r.Name.EN, r.ID))
	}
	return rows
}

func scopeCells(s tariff.Scope) []string {
	var ways []string
	for _, c := range s.Channels {
		ways = append(ways, tariffChannels[c])
	}
	day := func(d directory.Date) string {
		if d == "" {
			return ""
		}
		return d.Time().Format("02/01/2006")
	}
	return []string{
		strings.Join(s.Procedures, "; "), s.Fee, strings.Join(ways, ", "), day(s.Valid.From), day(s.Valid.To), s.Basis,
	}
}

// IsTariffs tells whether a sheet is that of tariffs, by its name or by its headings.
func IsTariffs(s Sheet) bool {
	has := func(name string) bool {
		return slices.ContainsFunc(s.Rows[0], func(h string) bool { return fold.Fold(h) == fold.Fold(name) })
	}
	return s.Name == TariffSheet || len(s.Rows) > 0 && has(colAmount) && has(colWho)
}

// ReadTariffs reads what [TariffRows] writes, with the columns in any order. Its error names row and column.
// The places are those of the rows, by the paths in the findings of [LintTariffs].
func ReadTariffs(s Sheet) (tariff.Book, map[string]Place, error) {
	b, x := tariff.Book{Rates: []tariff.Rate{}, Reliefs: []tariff.Relief{}}, tariffRow{sheet: s, at: map[string]int{}}
	if len(s.Rows) == 0 || len(s.Merged) > 0 {
		return b, nil, errors.New("want the headings in row 1, and no merged cells")
	}
	for _, name := range tariffColumns {
		x.at[name] = slices.IndexFunc(s.Rows[0], func(h string) bool { return fold.Fold(h) == fold.Fold(name) })
		if x.at[name] < 0 {
			return b, nil, fmt.Errorf(
				"row 1 lacks the column %q; export the configuration table for a workbook that has all", name)
		}
	}
	places, said := map[string]Place{}, map[string]int{}
	for x.row = 1; x.row < len(s.Rows) && x.err == nil; x.row++ {
		isRate, isRelief := x.text(colAmount) != "", x.text(colWho)+x.text(colPercent) != ""
		x.err = x.check(said)
		switch {
		case input.Line(strings.Join(s.Rows[x.row], "")) == "":
		case isRate == isRelief:
			x.fail(colAmount, "either an amount (0 is one) or a relief in a row")
		case isRate:
			places[path("rates", len(b.Rates))] = Place{Sheet: s.Name, Row: x.row + 1}
			b.Rates = append(b.Rates, tariff.Rate{
				Scope: x.scope(), Amount: x.number(colAmount), FromPage: x.number(colFromPage),
				Later: x.number(colLater), Most: x.number(colMost),
				Per: x.unit(),
			})
		default:
			places[path("reliefs", len(b.Reliefs))] = Place{Sheet: s.Name, Row: x.row + 1}
			b.Reliefs = append(b.Reliefs, tariff.Relief{
				Scope: x.scope(),
				ID:    cmp.Or(x.text(colID), digest.Of([]byte(strings.Join(s.Rows[x.row], "|"))).Short()),
				Name:  directory.Text{VI: x.text(colWho), EN: x.text(colWhoEN)}, Percent: x.number(colPercent),
			})
		}
	}
	return b, places, x.err
}

// tariffRow reads the cells of a row, and keeps the first fault.
type tariffRow struct {
	sheet Sheet
	at    map[string]int // by heading
	row   int
	err   error
}

// check refuses a row that is hidden or damaged, and one that says what an earlier one has said.
func (x *tariffRow) check(said map[string]int) error {
	var cells []string
	for _, name := range tariffColumns {
		if f, doubtful := x.sheet.Doubt(Cell{x.row, x.at[name]}); doubtful {
			return fmt.Errorf("row %d, column %q: %s", x.row+1, name, f.Words("en"))
		}
		cells = append(cells, x.text(name))
	}
	key := strings.Join(cells, "\n")
	if first := said[key]; first > 0 && strings.TrimSpace(key) != "" {
		return fmt.Errorf("row %d repeats row %d; delete one", x.row+1, first+1)
	}
	said[key] = x.row
	return nil
}

func (x *tariffRow) text(column string) string {
	if cells := x.sheet.Rows[x.row]; x.at[column] < len(cells) {
		return input.Line(cells[x.at[column]])
	}
	return ""
}

func (x *tariffRow) fail(column, want string) {
	x.err = cmp.Or(x.err, fmt.Errorf("row %d, column %q: %q: want %s", x.row+1, column, excerpt(x.text(column)), want))
}

func (x *tariffRow) number(column string) uint64 {
	s := x.text(column)
	if column == colPercent {
		if s == "1" { // a spreadsheet keeps 100% as 1
			x.fail(column, "100 or 1%, in a cell that is formatted as text")
		}
		s = strings.TrimSuffix(s, "%")
	}
	n, ok := input.Money(s)
	if !ok && s != "" {
		x.fail(column, "a whole number")
	}
	return n
}

// unit may be left out for a rate of 0 alone: else the price of a page would become that of a dossier.
func (x *tariffRow) unit() tariff.Unit {
	if x.text(colPer) == "" && x.number(colAmount) == 0 {
		return tariff.Once
	}
	return oneOf(x, colPer, x.text(colPer), tariffUnits)
}

func (x *tariffRow) date(column string) directory.Date {
	if cell, ok := x.sheet.Dates[Cell{x.row, x.at[column]}]; ok {
		return cell.Date
	}
	d, ok := input.Date(x.text(column))
	if !ok && x.text(column) != "" {
		x.fail(column, "a date such as 31/12/2026")
	}
	return directory.Date(d)
}

func (x *tariffRow) scope() tariff.Scope {
	s := tariff.Scope{
		Procedures: strings.Fields(strings.NewReplacer(";", " ", ",", " ").Replace(x.text(colProcedures))),
		Fee:        x.text(colFee), Basis: x.text(colBasis),
		Valid: directory.Period{From: x.date(colFrom), To: x.date(colTo)},
	}
	for way := range strings.FieldsFuncSeq(x.text(colChannels), func(r rune) bool { return r == ';' || r == ',' }) {
		s.Channels = append(s.Channels, oneOf(x, colChannels, way, tariffChannels))
	}
	return s
}

func oneOf[T ~string](x *tariffRow, column, typed string, words map[T]string) T {
	for value, word := range words {
		if fold.Fold(word) == fold.Fold(typed) {
			return value
		}
	}
	x.fail(column, "one of the words in the heading")
	return ""
}
