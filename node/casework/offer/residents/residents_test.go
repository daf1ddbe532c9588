package residents

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/xuri/excelize/v2"
	"golang.org/x/text/unicode/norm"

	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/directorytest/sheettest"
)

const today = "2026-12-01"

const clean = `Họ và tên,Ngày sinh,Số định danh cá nhân,Địa chỉ,Điện thoại,Hộ nghèo,Lương hưu,Ngày mất
Lê Thị Nở,27/07/1950,056150000001,Thôn 1,0905000001,x,,
Võ Văn Phú,1948,001048000002,Thôn 2,,,x,05/11/2026
`

const cleanSays = "Lê Thị Nở|056150000001|1950-07-27|female|Thôn 1|0905000001|[poor]|\n" +
	"Võ Văn Phú|001048000002|1948|male|Thôn 2||[insured death]|2026-11-05\n"

// said reads a file with some answers, each as TEXT=MEANING.
func said(file []byte, answers ...string) string {
	known, err := catalogue.Choices{"": {"died", "left", "status"}, "status": Answers("status")}.Parse(answers)
	if err != nil {
		return err.Error()
	}

	l, err := Read(file, today, &catalogue.Meanings{Answers: known})
	if refusal, ok := errors.AsType[*spreadsheet.Refusal](err); ok {
		return refusal.Why.EN
	}
	var out strings.Builder
	for _, r := range l.People {
		fmt.Fprintf(&out, "%s|%s|%s|%s|%s|%s|%v|%s\n",
			r.Name, r.Identity, r.Born, r.Sex, r.Address, r.Phone, r.Facts, r.Died)
	}
	for _, s := range l.Skipped {
		fmt.Fprintf(&out, "row %d %s %s\n", s.Row, s.Column, s.Why)
	}
	return out.String()
}

func changed(pairs ...string) string { return strings.NewReplacer(pairs...).Replace(clean) }

func TestADirtyListReadsAsTheCleanOne(t *testing.T) {
	for name, file := range map[string]string{
		"clean":                clean,
		"semicolons, BOM":      "\ufeff" + changed(",", ";", "\n", "\r\n"),
		"decomposed":           norm.NFD.String(clean),
		"title, sum and signs": "UBND XÃ\nDANH SÁCH HỌ VÀ TÊN\n\n" + clean + "\nTổng cộng,2\nNgười lập biểu\n",
		"numbered columns":     changed("Ngày mất\n", "Ngày mất\n(1),(2),(3),(4),(5),(6),(7),(8)\n"),
		"twice":                clean + clean,
		"zeros lost":           changed("056150", "56150", "001048", "1048", "0905", "905"),
		"kept as text":         changed("056150000001", "'056 150 000 001", "001048000002", `"=""001048000002"""`),
		"other dates":          changed("27/07/1950", "1950-07-27 00:00:00", "05/11/2026", "5.11.2026"),
		"short year, serial":   changed("27/07/1950", "27/7/50", "1948,", "00/00/1948,"),
		"count of days":        changed("27/07/1950", "18471", "05/11/2026", "46331"),
		"names of months":      changed("27/07/1950", "27-Jul-1950", "05/11/2026", "5 November 2026"),
		"words for ticks":      changed(",x,,\n", ",Cận nghèo,Không,-\n", ",,,x,", ",N/A,0,\"2.350.000\","),
		"other headings":       changed("Họ và tên", "HoTen", "Số định danh cá nhân", "SỐ CCCD", "Ngày sinh", "Năm sinh"),
		"split name":           changed("Họ và tên", "Họ đệm,Tên", "Thị Nở", "Thị,Nở", "Văn Phú", "Văn,Phú"),
		"the household's head": changed("Họ và tên", "Họ và tên chủ hộ,Họ và tên", "\nLê", "\nA,Lê", "\nVõ", "\nB,Võ"),
		"a hamlet's name":      changed("\nVõ", "\nThôn 2\nVõ"),
		"alive":                changed(",x,,\n", ",x,,còn sống\n"),
		"a birth in three":     changed("Ngày sinh", "Ngày sinh,Tháng sinh,Năm sinh", "27/07/", "27,7,", "1948,", ",,1948,"),
		"a birth in three, below one": changed("Ngày sinh", "Ngày sinh,,", "Ngày mất\n", "Ngày mất\n,Ngày,Tháng,Năm\n",
			"27/07/", "27,7,", "1948,", ",,1948,"),
		"kinds of households": changed("Hộ nghèo", "Diện hộ,,", "Ngày mất\n", "Ngày mất\n,,,,,Nghèo,Cận nghèo,Khá\n",
			",x,,\n", ",,x,,,\n", ",,,x,", ",,,,x,x,"),
		"headings that mean otherwise": changed("Ngày mất\n", "Ngày mất,Mất sức,Chưa có lương hưu\n",
			",x,,\n", ",x,,,x,x\n"),
		"further words": changed("Họ và tên", "Họ và tên NCT", "Ngày sinh", "Ngày sinh dd/mm/yyyy",
			"Số định danh cá nhân", "Số CCCD/Hộ chiếu", "Địa chỉ", "Địa chỉ sau sáp nhập",
			"Hộ nghèo", "Hộ nghèo theo chuẩn đa chiều", "Ngày mất", "Ngày mất theo giấy chứng tử"),
		"three rows of headings": changed("Hộ nghèo,Lương hưu", "Chế độ,",
			"Ngày mất\n", "Ngày mất\n,,,,,Hằng tháng\n,,,,,Hộ nghèo,Lương hưu\n"),
		"two addresses": changed("Địa chỉ", "Thường trú,Địa chỉ hiện nay", "Thôn 1", "Thôn 1,Huế", "Thôn 2", ",Thôn 2"),
		"a table of the poor": changed("Hộ nghèo", "Đảng viên") +
			"Họ tên,Ngày sinh,CCCD,Hộ nghèo\nLê Thị Nở,27/07/1950,056150000001,x",
		"a date of zeros": changed(",x,,\n", ",x,,00/00/0000\n"),
		"day zero":        changed(",x,,\n", ",x,,00/01/1900\n"),
		"a table of deaths": changed("05/11/2026", "") +
			"Họ tên,CCCD,Ngày mất\nVõ Văn Phú,001048000002,05/11/2026",
		"a column for each sex": changed("Ngày sinh,", "Năm sinh,,", "Ngày mất\n", "Ngày mất\n,Nam,Nữ\n",
			"27/07/1950", ",27/07/1950", "1948,", "1948,,"),
	} {
		got := said([]byte(file), "Họ và tên chủ hộ=ignore", "Diện hộ Khá=ignore", "Mất sức=ignore",
			"Chưa có lương hưu=ignore", "Đảng viên=ignore")
		if got != cleanSays {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}

func TestNothingIsGuessed(t *testing.T) {
	for want, file := range map[string]string{
		"row 2 number unclear":    changed("056150000001", "5.615E+10"),
		"row 2 number missing":    changed("056150000001", ""),
		"row 2 number other_year": changed("27/07/1950", "27/07/1940"),
		"row 2 born unclear":      changed("27/07/1950", "31/02/1950"),
		"row 2  shifted":          changed("Thôn 1", "Số 5, Thôn 1", ",x,,\n", ",x,,0\n"),
		"row 4 number twice":      clean + "Lê Thị Sen,01/01/1950,056150000001\n",
		"row 3 number missing":    changed("Lê Thị Nở,27/07/1950,056150000001", "\nLê Thị Nở,,"),
		"changed places":          changed("27/07/1950", "07/27/1950"),
		"mean the same":           changed("Địa chỉ", "CCCD"),
		"“Ngày sinh” is missing":  changed("Ngày sinh", "Tuổi"),
		"“Họ và tên” is missing":  changed("Họ và tên", "Ai"),
		"no row of headings":      changed("Ngày sinh", "Tuổi"),
	} {
		if got := said([]byte(file)); !strings.Contains(got, want) || strings.Contains(got, "Nở|") {
			t.Errorf("want %s:\n%s", want, got)
		}
	}
}

func TestWhoMayBeGoneIsNotDue(t *testing.T) {
	for name, file := range map[string]string{
		"an unknown word":   changed("Điện thoại", "Trạng thái cư trú", "0905000001", "Tạm vắng"),
		"an unknown column": changed("Điện thoại", "Biến động", "0905000001", "Đã mất"),
		"words for a tick":  changed(",x,,\n", ",đang xét,,\n"),
		"words for a date":  changed(",x,,\n", ",x,,đi vắng\n"),
		"another's death":   changed("Ngày mất", "Ghi chú", ",x,,\n", ",x,,chồng đã mất\n"),
		"a title":           "DANH SÁCH CHUYỂN ĐI\n" + clean,
	} {
		if got := said([]byte(file)); strings.Contains(got, "Nở|") || !strings.Contains(got, "unexplained") {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}

func TestADeathIsNeverLost(t *testing.T) {
	for name, file := range map[string]string{
		"no number":  changed("001048000002", ""),
		"no date":    changed("05/11/2026", "không rõ ngày", "1948,", ","),
		"as a note":  changed("Ngày mất", "Tình trạng", "05/11/2026", "Đã chết 11/2026"),
		"second row": changed("05/11/2026", "") + "Võ Văn Phú,1948,001048000002,,,,,x\n",
	} {
		if got := said([]byte(file)); strings.Count(got, "Phú|") != 1 || !strings.Contains(got, "death]") {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}

func TestADeathWhoseDayCannotBeReadIsNamed(t *testing.T) {
	if got := said([]byte(changed("05/11/2026", "31/11/2026"))); !strings.HasSuffix(got, "death]|\nrow 3 died no_day\n") {
		t.Error(got)
	}
}

func TestAWorkbookWithOldDatesAndHiddenRows(t *testing.T) {
	f := excelize.NewFile()
	at := func(y, m, d int) time.Time { return time.Date(y, time.Month(m), d, 0, 0, 0, 0, time.UTC) }
	var errs []error
	for i, row := range [][]any{
		{"Họ và tên", "Ngày sinh", "CCCD", "Ngày mất"},
		{"Lê Thị Nở", at(1950, 7, 27), 56150000001},
		{"Hồ Thị Sen", at(1956, 3, 14), 56156000003},
		{"Võ Văn Phú", 1948, 1048000002, at(2026, 11, 5)},
		{"Cao Văn An", 1949, 1049000004},
	} {
		errs = append(errs, f.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row), f.SetRowVisible("Sheet1", i+1, i < 3))
	}
	var file bytes.Buffer
	if err := errors.Join(append(errs, f.Write(&file))...); err != nil {
		t.Fatal(err)
	}
	want := "Lê Thị Nở|056150000001|1950-07-27|female|||[]|\nHồ Thị Sen|056156000003|1956-03-14|female|||[]|\n" +
		"Võ Văn Phú|001048000002|1948|male|||[death]|2026-11-05\nrow 5  hidden\n"
	if got := said(file.Bytes()); got != want {
		t.Error(got)
	}
}

func TestSwappedBirthdaysAreRefusedAtAnyAge(t *testing.T) {
	for _, year := range []int{1921, 1951, 1961} {
		for day, refused := range map[int]bool{6: true, 16: false} {
			file, err := spreadsheet.Table("A", []string{"Họ tên", "Ngày sinh", "CCCD"}, nil, [][]any{
				{"Lê An", time.Date(year, 1, day, 0, 0, 0, 0, time.UTC), ""}, {"Lê Ba", fmt.Sprint("27/07/", year), ""},
			})
			if got := said(file); err != nil || strings.Contains(got, "changed places") != refused {
				t.Errorf("day %d of %d: %s (%v)", day, year, got, err)
			}
		}
	}
}

func TestWhoIsListedAmongTheDeadIsNotDue(t *testing.T) {
	const (
		head  = "Họ và tên,Ngày sinh,Số định danh"
		alive = "Lê Thị Nở,1950,056150000001"
		dead  = "Võ Văn Phú,1948,001048000002"
	)
	lines := func(all ...string) string { return strings.Join(all, "\n") }
	tab := func(name string, all ...string) catalogue.Sheet {
		return sheettest.Sheet(name, strings.Split(strings.ReplaceAll(lines(all...), ",", ";"), "\n")...)
	}
	for name, file := range map[string][]byte{
		"a section": []byte(lines(head, "I. Đã chết", "Thôn 1", dead, "II. Đang cư trú", alive)),
		"a sheet":   sheettest.XLSX(tab("A", head, alive, dead), tab("Đã chết", head, dead)),
		"a title":   sheettest.XLSX(tab("A", "Trừ người đã chết", head, alive), tab("B", "NGƯỜI ĐÃ CHẾT", head, dead)),
		"a dummy":   []byte(lines(head+",Ngày chết", alive, dead+",01/01/1900")),
	} {
		got := said(file, "Trừ người đã chết=resident")
		if !strings.Contains(got, "Nở|") || strings.Contains(got, "Phú|") || !strings.Contains(got, "unexplained") {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}

func TestTheOnlySheetMayBeOfTheDead(t *testing.T) {
	for name, dead := range map[string]bool{"Thôn 1": false, "Đã chết": true} {
		got := said(sheettest.XLSX(sheettest.Sheet(name, "Họ và tên;Ngày sinh;Số định danh", "Võ Phú;1948;001048000002")))
		if strings.Contains(got, "Phú|") == dead || strings.Contains(got, "unexplained") != dead {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add([]byte(clean))
	f.Add([]byte(changed("Nở", "Nở (vắng)", "\nVõ", "\nII. Cắt khẩu\nThôn 2\nVõ") + "Ghi chú: hết"))
	f.Fuzz(func(t *testing.T, file []byte) {
		l, _ := Read(file, today, nil)
		for _, r := range l.People {
			if r.Name == "" || !r.Dead() && (len(r.Identity) != 12 || r.Born == "") {
				t.Errorf("%+v", r)
			}
		}
	})
}
