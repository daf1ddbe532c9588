package migrate

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/directorytest/sheettest"
	"motcua/node/account/staff"
	"motcua/node/casework/offer/residents"
	"motcua/node/payment/statement"
)

// This package stands above all other importers, so the files that each must read are tried here.

// outcome is what an importer makes of a file.
type outcome struct {
	records []string
	told    string // all that it says of what it leaves out
	warned  bool   // of a record that is left out, or the file is refused
}

// importer has a clean table of two records. The first column is a text, and both records share the second.
type importer struct {
	head, one, two string
	person         bool // the first column is a person's name
	most           int  // rows
	read           func(file []byte) outcome
}

func importers() map[string]importer {
	fees := catalogue.TariffRows(tariff.Book{})[0]
	fees[0], fees[1] = fees[1], fees[0]
	fees[12] = "Giảm"
	return map[string]importer{
		"residents": {"Họ và tên;Địa chỉ;Ngày sinh;Số định danh", "Lê Văn Một;Thôn 1;15/03/1945;056045000001",
			"Tống Văn Hai;Thôn 1;13/01/1944;056044000002", true, residents.MaxRows, readResidents},
		"statements": {"Nội dung;Ngày giao dịch;Ghi có;Số tham chiếu", "Lê Văn Một;24/11/2026;8000;FT1",
			"Tống Văn Hai;24/11/2026;9000;FT2", false, spreadsheet.Upload().Rows, readStatement},
		"fees": {strings.Join(fees, ";"), "Lệ phí;1.004873;;15/01/2027;;Mẫu;8000;hồ sơ;;;;;;;",
			"Tổng hợp hồ sơ;1.004873;;15/01/2027;;Mẫu;9000;bản;;;;;;;", false, spreadsheet.Upload().Rows, readFees},
		"staff": {"Họ và tên;Vai trò;Lĩnh vực;Thư điện tử", "Lê Văn Một;Một cửa;Hộ tịch;",
			"Tống Văn Hai;Một cửa;Đất đai;", true, staff.MaxRows, readStaff},
		"accounts": {"Họ và tên;Cơ quan;Vai trò;Lĩnh vực", "Lê Văn Một;H32.02;Một cửa;Hộ tịch",
			"Tống Văn Hai;H32.02;Một cửa;Đất đai", true, catalogue.MaxRows, OfAccounts.readAll},
		"offices": {"Tên cơ quan;Cấp;Mã cơ quan;Địa chỉ", "Sở Một;tỉnh;H32.91;Trần Phú",
			"Tổng đội Hai;tỉnh;H32.92;Lê Lợi", false, catalogue.MaxRows, OfOffices.readAll},
		"dossiers": {"Họ và tên;Mã thủ tục;Mã hồ sơ;Ngày tiếp nhận;Ngày hẹn trả",
			"Lê Văn Một;1.001776;A-001;16/11/2026;30/11/2026", "Tống Văn Hai;1.001776;A-002;16/11/2026;30/11/2026",
			true, catalogue.MaxRows, OfDossiers.readAll},
	}
}

func printed[T any](all []T) (out []string) {
	for _, v := range all {
		out = append(out, fmt.Sprint(v))
	}
	return out
}

func readResidents(file []byte) outcome {
	l, err := residents.Read(file, "2026-11-25", nil)
	return outcome{printed(l.People), fmt.Sprint(l.LeftOut.In("en"), l.Skipped, err), err != nil || l.Skipped != nil}
}

func readStatement(file []byte) outcome {
	s, err := statement.Read(file, time.Date(2026, 11, 25, 9, 0, 0, 0, directory.Zone), nil)
	for i := range s.Lines {
		s.Lines[i].Row = 0
	}
	return outcome{printed(s.Lines), fmt.Sprint(s.LeftOut.In("en"), s.Doubts, err), err != nil || s.Doubts != nil}
}

func readFees(file []byte) outcome {
	if !spreadsheet.HasTariffs(file) {
		return outcome{told: "taken for procedures"}
	}
	_, t, err := spreadsheet.ReadTariffTable("a", file)
	if err != nil {
		return outcome{nil, err.Error(), true}
	}
	return outcome{printed(t.Book.Rates), fmt.Sprint(t.LeftOut.In("en")), false}
}

func readStaff(file []byte) outcome {
	l, err := staff.ReadList(file)
	for i := range l.Rows {
		l.Rows[i].Place = ""
	}
	lost := slices.ContainsFunc(l.LeftOut, func(o catalogue.Omission) bool { return o.Why.LosesRecords() })
	return outcome{printed(l.Rows), fmt.Sprint(l.LeftOut.In("en"), err), err != nil || lost}
}

func (k Kind) readAll(file []byte) outcome {
	b := Book{Kind: k}
	err := b.Read("a", file)
	out := outcome{told: fmt.Sprintf("%#v %v %v", b.LeftOut, b.Findings, err), warned: err != nil || b.Findings != nil}
	for _, r := range b.tables[string(k)] {
		out.records = append(out.records, fmt.Sprint(r.cells))
	}
	return out
}

func csvOf(lines ...string) []byte { return []byte(strings.Join(lines, "\n")) }

func mergedBook(areas []catalogue.Area, lines ...string) []byte {
	s := sheettest.Sheet("A", lines...)
	s.Merged = areas
	return sheettest.XLSX(s)
}

func withCell(line string, j int, text string) string {
	cells := strings.Split(line, ";")
	cells[j] = text
	return strings.Join(cells, ";")
}

func reversed(line string) string {
	cells := strings.Split(line, ";")
	slices.Reverse(cells)
	return strings.Join(cells, ";")
}

type awkward struct {
	file []byte
	told string
}

// shapes say the same as the clean table.
func (m importer) shapes() map[string]awkward {
	heads := strings.Split(m.head, ";")
	upper := withCell(withCell(m.head, 1, "Chi tiết"), 2, "")
	lower := ";" + heads[1] + ";" + heads[2]
	if heads[2] == "Ghi có" { // below any other heading, it may be that of another account
		upper = withCell(upper, 2, "Số phát sinh")
	}
	all := map[string]awkward{
		"a title":          {csvOf("UBND XÃ", "DANH SÁCH;;;", "", m.head, m.one, m.two), "Rows 1–2: a title"},
		"a line sep=":      {csvOf("sep=;", m.head, m.one, m.two), "Row 1: a title"},
		"another order":    {csvOf(reversed(m.head), reversed(m.one), reversed(m.two)), ""},
		"capitals":         {csvOf(strings.ToUpper(m.head), m.one, m.two), ""},
		"a margin":         {csvOf("", ";"+m.head, ";"+m.one, ";;", ";"+m.two), ""},
		"numbered rows":    {csvOf("STT;"+m.head, "1;"+m.one, "2;"+m.two), ""},
		"numbered columns": {csvOf(m.head, "A;B;(1);(2)", m.one, m.two), "Rows 1–2: headings"},
		"two pages":        {csvOf(m.head, m.one, m.head, m.two), "Rows 1, 3: headings"},
		"a second table":   {csvOf(m.head, m.one, "", reversed(m.head), reversed(m.two)), "Rows 1, 4: headings"},
		"a total":          {csvOf(m.head, m.one, m.two, "Tổng cộng;;17.000"), "Row 4: a total"},
		"signatures":       {csvOf(m.head, m.one, m.two, "", "Người lập biểu", "Võ Văn Ba"), "Rows 5–6: a section"},
		"two rows":         {csvOf(upper, lower, m.one, m.two), "Rows 1–2: headings"},
		"merged headings":  {mergedBook([]catalogue.Area{{Bottom: 1}}, upper, lower, m.one, m.two), "Rows 1–2"},
		"a merged cell": {
			mergedBook([]catalogue.Area{{Top: 1, Left: 1, Bottom: 2, Right: 1}}, m.head, m.one, withCell(m.two, 1, "")), "",
		},
	}
	if !m.person {
		return all
	}
	split := func(head, middle string) []string {
		r := strings.NewReplacer("Họ và tên", head, " Văn ", middle)
		return []string{r.Replace(m.head), r.Replace(m.one), r.Replace(m.two)}
	}
	all["a ditto mark"] = awkward{file: csvOf(m.head, m.one, withCell(m.two, 1, "-nt-"))}
	all["a merged name"] = awkward{file: mergedBook([]catalogue.Area{{Right: 1}}, split("Họ và tên;", ";Văn ")...)}
	all["a given name without heading"] = awkward{file: csvOf(split("Họ và tên;", " Văn;")...)}
	all["a given name apart"] = awkward{file: csvOf(split("Họ và tên;Tên", " Văn;")...)}
	all["a given name again"] = awkward{file: csvOf(m.head+";Tên", m.one+";Một", m.two+";Hai")}
	all["a name in three"] = awkward{file: csvOf(split("Họ;Tên đệm;Tên", ";Văn;")...)}
	all["a name in two rows"] = awkward{file: csvOf(slices.Insert(split("Họ và tên;", " Văn;"), 1, "Họ đệm;Tên")...)}
	return all
}

func TestEveryImporterReadsEveryShape(t *testing.T) {
	for name, m := range importers() {
		want := m.read(csvOf(m.head, m.one, m.two))
		if len(want.records) != 2 || want.warned {
			t.Fatalf("%s, the clean table: %+v", name, want)
		}
		for shape, c := range m.shapes() {
			got := m.read(c.file)
			if !slices.Equal(got.records, want.records) {
				t.Errorf("%s, %s: records = %q, want %q", name, shape, got.records, want.records)
			}
			if got.warned || !strings.Contains(got.told, c.told) {
				t.Errorf("%s, %s: told %s, want %q and no warning", name, shape, got.told, c.told)
			}
		}
	}
}

func TestNoImporterLosesARecordInSilence(t *testing.T) {
	for name, m := range importers() {
		first := sheettest.Sheet("A", m.head, m.one)
		for shape, file := range map[string][]byte{
			"a hidden row":             sheettest.XLSX(sheettest.Sheet("A", m.head, m.one, "~"+m.two)),
			"a hidden sheet":           sheettest.XLSX(first, sheettest.Sheet("~B", m.head, m.two)),
			"a sheet without headings": sheettest.XLSX(first, sheettest.Sheet("B", m.two)),
			"a sheet that lacks one":   sheettest.XLSX(first, sheettest.Sheet("B", withCell(m.head, 0, "?"), m.two)),
			"a row above the headings": csvOf(m.two, m.head, m.one),
			"a table that lacks one":   csvOf(m.head, m.one, reversed(withCell(m.head, 0, "?")), reversed(m.two)),
		} {
			if got := m.read(file); !got.warned || len(got.records) > 1 {
				t.Errorf("%s, %s: %+v, want a warning, and not the second record", name, shape, got)
			}
		}
	}
}

func TestEveryImporterRefusesPastItsLimit(t *testing.T) {
	for name, m := range importers() {
		got := m.read(csvOf(m.head, m.one, strings.Repeat("Lê Văn Một;x\n", m.most)))
		if !got.warned || got.records != nil || len(got.told) > 500 {
			t.Errorf("%s: %d records and %.200s, want one refusal", name, len(got.records), got.told)
		}
	}
}

func TestWhatWouldBeMigratedWronglyIsNamed(t *testing.T) {
	m := importers()["dossiers"]
	merged := func(heading, value, second string) []byte {
		area := catalogue.Area{Top: 1, Left: 5, Bottom: 2, Right: 5}
		return mergedBook([]catalogue.Area{area}, m.head+";"+heading, m.one+";"+value, second)
	}
	for i, c := range []awkward{
		{csvOf(m.head+";Phí còn phải thu (nghìn đồng)", m.one+";1.500"), "other_unit"},
		{csvOf("ĐVT: 1.000đ", m.head+";owed", m.one+";1.500"), "other_unit"},
		{csvOf("ĐVT: đồng", m.head+";owed", m.one+";1.500"), ""},
		{merged("owed", "30000", m.two), "merged_cell"},
		{merged("CCCD", "056045000001", m.two), "merged_cell"},
		{merged("CCCD", "056045000001", withCell(m.two, 0, "Lê Văn Một")), ""},
		{csvOf(withCell(m.head, 0, "Họ tên;"), withCell(m.one, 0, "Võ Thị Thu;Hà")), "guessed_name"},
	} {
		got := m.read(c.file)
		if got.warned != (c.told != "") || !strings.Contains(got.told, c.told) || strings.Contains(got.told, "%!") {
			t.Errorf("file %d: told %s, want %q", i, got.told, c.told)
		}
	}
}

func TestFieldsAreHeadedAsAtTheDesk(t *testing.T) {
	m := importers()["accounts"]
	got := m.read(csvOf(m.head+" được phân công", m.one))
	if want := m.read(csvOf(m.head, m.one)); !slices.Equal(got.records, want.records) {
		t.Errorf("records = %q, want %q", got.records, want.records)
	}
}
