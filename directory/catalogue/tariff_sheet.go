package catalogue

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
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

// TariffChoices are the answers about a table of tariffs: its own headings and words.
func TariffChoices() Choices {
	return Choices{
		"":        slices.Clone(tariffColumns),
		"channel": slices.Sorted(maps.Values(tariffChannels)),
		"unit":    slices.Sorted(maps.Values(tariffUnits)),
	}
}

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

// maxTariffs bounds the rows of a table of tariffs. No more would fit into [directory.MaxAnnex].
const maxTariffs = 5000

// tariffLayout takes a heading with its remark or without one. Another remark may name another unit.
func tariffLayout() Layout[string] {
	known := map[string]string{}
	for _, name := range tariffColumns {
		known[normalize.Fold(name)] = name
		if name != colWhoEN {
			known[BareHeading(name)] = name
		}
	}
	return Layout[string]{
		Column:   func(heading string) string { return known[normalize.Fold(heading)] },
		Required: tariffColumns,
		Ditto:    []string{colProcedures, colFee, colChannels, colFrom, colTo, colBasis, colPer},
	}
}

// IsTariffs tells whether a sheet is that of tariffs, by its name or by its headings.
func IsTariffs(s Sheet) bool {
	l := tariffLayout()
	exact := l.Column
	l.Column = func(heading string) string { return cmp.Or(exact(heading), exact(BareHeading(heading))) }
	find := func(required ...string) (*Table[string], bool) {
		l.Required = required
		t := finder[string]{s, mergesOf(s), []Layout[string]{l}}.first()
		return t, t != nil && t.Whole()
	}
	l.Instead = map[string][]string{colPer: {colPercent}}
	t, found := find(colAmount, colWho, colPer)
	hasMost := t != nil && 2*len(t.at) > len(tariffColumns)
	if found || hasMost || s.Name == TariffSheet {
		return true
	}
	// Rates alone. A catalogue may have these columns too: beside the names of procedures, or on its sheet of fees.
	t, found = find(colAmount, colFee, colFrom)
	if !found { // as a council's resolution has them
		t, found = find(colAmount, colProcedures)
		found = found && slices.ContainsFunc(t.Unread(), func(h string) bool { return normalize.Fold(h) == "don vi tinh" })
	}
	ofCatalogue := func(name string) bool { return catalogueName().MatchString(normalize.Fold(name)) }
	return found && !ofCatalogue(s.Name) && !slices.ContainsFunc(t.Unread(), ofCatalogue)
}

var catalogueName = lazy.Regexp(`^(ten|name)\b|^(phi|le phi|phi le phi|fees?)$`)

// TariffTable is what a sheet of tariffs says.
type TariffTable struct {
	Book    tariff.Book
	Places  map[string]Place // of the rows, by the paths in the findings of [LintTariffs]
	LeftOut Omissions
	Unread  []Finding // a warning for each column that is not read
}

// ReadTariffs is [ReadTariffTable] for those who need not know what is left out.
func ReadTariffs(s Sheet) (tariff.Book, map[string]Place, error) {
	t, err := ReadTariffTable(s)
	return t.Book, t.Places, err
}

// ReadTariffTable reads what [TariffRows] writes, in any shape that [Find] knows. Tariffs are one whole, so a row that
// may be one and cannot be taken is an error. The error names row and column.
func ReadTariffTable(s Sheet) (TariffTable, error) { return ReadTariffsAsking(s, nil) }

// ReadTariffsAsking is [ReadTariffTable] with answers out of [TariffChoices].
func ReadTariffsAsking(s Sheet, m *Meanings) (TariffTable, error) {
	tables, left := FindAsking(m, s, nil, tariffLayout())
	out := TariffTable{tariff.Book{Rates: []tariff.Rate{}, Reliefs: []tariff.Relief{}}, map[string]Place{}, left, nil}
	if err := checkTariffTables(tables, left); err != nil {
		return out, err
	}

	var first error // the rows after it are read too, so that all words are asked about at once
	said := map[string]int{}
	for _, t := range tables {
		for _, heading := range t.Unread() {
			if m.Heading(heading) == Ignored {
				continue
			}
			at := Place{Sheet: s.Name, Row: t.Top + 1}
			out.Unread = append(out.Unread, at.finding(UnknownColumn, heading))
		}
		for _, row := range slices.Concat(t.HiddenRecords, t.Records) {
			x := &tariffRow{table: t, row: row, meanings: m}
			x.err = x.check(said)
			out.add(x)
			first = cmp.Or(first, x.err)
		}
	}
	return out, first
}

func checkTariffTables(tables []*Table[string], left Omissions) error {
	const advice = "export the configuration table for a workbook that has all"
	if len(tables) == 0 {
		return errors.New("no row has the headings; " + advice)
	}
	rows := 0
	for _, t := range tables {
		rows += len(t.Records)
		otherUnit := cmp.Or(t.OtherUnit(colAmount), t.OtherUnit(colLater), t.OtherUnit(colMost))
		switch {
		case !t.Whole():
			return fmt.Errorf("tariffs: row %d lacks the column %q; %s", t.Top+1, t.Lacking()[0], advice)
		case t.Twice() != nil:
			return fmt.Errorf("row %d has the column %q twice; keep one", t.Top+1, t.Columns[t.Twice()[0]])
		case otherUnit != "":
			return fmt.Errorf("%q names another unit; write all amounts in đồng", otherUnit)
		case rows > maxTariffs:
			return fmt.Errorf("more than %d rows; name the procedures of one rate in one row", maxTariffs)
		case t.CountDates(colFrom, colTo).Swapped():
			return errors.New("day and month seem to have changed places; write all dates as text, such as 31/12/2026")
		}
	}
	if rows := left.Rows(NoHeadings); rows != nil {
		return fmt.Errorf("row %d stands above the headings; move it below them, or delete it", rows[0]+1)
	}
	return nil
}

func (t *TariffTable) add(x *tariffRow) {
	b, at := &t.Book, Place{Sheet: x.table.Name, Row: x.row + 1}
	switch isRate, isRelief := x.text(colAmount) != "", x.text(colWho)+x.text(colPercent) != ""; {
	case isRate == isRelief:
		x.fail(colAmount, "either an amount (0 is one) or a relief in a row")
	case isRate:
		t.Places[path("rates", len(b.Rates))] = at
		b.Rates = append(b.Rates, tariff.Rate{
			Scope: x.scope(), Amount: x.number(colAmount), FromPage: x.number(colFromPage),
			Later: x.number(colLater), Most: x.number(colMost),
			Per: x.unit(),
		})
	default:
		t.Places[path("reliefs", len(b.Reliefs))] = at
		b.Reliefs = append(b.Reliefs, tariff.Relief{
			Scope: x.scope(),
			ID:    cmp.Or(x.text(colID), digest.Of([]byte(strings.Join(x.table.Rows[x.row], "|"))).Short()),
			Name:  directory.Text{VI: x.text(colWho), EN: x.text(colWhoEN)}, Percent: x.number(colPercent),
		})
	}
}

// tariffRow reads the cells of a row, and keeps the first fault.
type tariffRow struct {
	table    *Table[string]
	row      int
	err      error
	meanings *Meanings
}

// check refuses a row that is hidden or damaged, and one that says what an earlier one has said.
func (x *tariffRow) check(said map[string]int) error {
	var cells []string
	for _, name := range tariffColumns {
		if f, doubtful := x.table.Doubt(Cell{x.row, x.table.At(name)[0]}); doubtful {
			return fmt.Errorf("row %d, column %q: %s", x.row+1, name, f.Words("en"))
		}
		cells = append(cells, x.text(name))
	}
	key := strings.Join(cells, "\n")
	if first := said[key]; first > 0 {
		return fmt.Errorf("row %d repeats row %d; delete one", x.row+1, first+1)
	}
	said[key] = x.row
	return nil
}

func (x *tariffRow) text(column string) string {
	return input.Line(x.table.Typed(x.row, x.table.At(column)[0]))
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
	return oneOf(x, colPer, "unit", x.text(colPer), tariffUnits)
}

func (x *tariffRow) date(column string) directory.Date {
	if at, ok := x.table.Moment(x.row, x.table.At(column)[0]); ok {
		return directory.DateOf(at)
	}
	if x.text(column) != "" {
		x.fail(column, "a date such as 31/12/2026")
	}
	return ""
}

func (x *tariffRow) scope() tariff.Scope {
	s := tariff.Scope{
		Procedures: strings.Fields(strings.NewReplacer(";", " ", ",", " ").Replace(x.text(colProcedures))),
		Fee:        x.text(colFee), Basis: x.text(colBasis),
		Valid: directory.Period{From: x.date(colFrom), To: x.date(colTo)},
	}
	for way := range strings.FieldsFuncSeq(x.text(colChannels), func(r rune) bool { return r == ';' || r == ',' }) {
		s.Channels = append(s.Channels, oneOf(x, colChannels, "channel", way, tariffChannels))
	}
	return s
}

// oneOf reads a word of a column. It asks about an unknown one under a key of [TariffChoices].
func oneOf[T ~string](x *tariffRow, column, key, typed string, words map[T]string) T {
	for value, word := range words {
		if normalize.Fold(word) == normalize.Fold(typed) {
			return value
		}
	}

	if !NamesOtherUnit(typed) { // no answer makes thousands into đồng
		answer := x.meanings.Ask(key, input.Line(typed))
		for value, word := range words {
			if word == answer {
				return value
			}
		}
	}
	x.fail(column, "one of the words in the heading")
	return ""
}
