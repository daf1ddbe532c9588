package law

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
)

// provincial reads a made-up act of 10 December 2026.
func provincial(t *testing.T, number, articles string) Reading {
	t.Helper()
	r, err := Read("Số: " + number + "\nKhánh Hòa, ngày 10 tháng 12 năm 2026\nQUYẾT ĐỊNH\nVề chợ\nĐiều 1. " + articles)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestAnActIsItsIssuerNumberAndYear(t *testing.T) {
	r := provincial(t, "815/NQ-HĐND", "Nghị quyết này có hiệu lực từ ngày ký. Bãi bỏ các văn bản sau:\n"+
		"a) Nghị quyết số 815/NQ-HĐND ngày 13/4/2023;\n"+
		"b) Nghị quyết số 05/2021/NQ-HĐND ngày 01/7/2021 của HĐND tỉnh;\n"+
		"c) Nghị quyết số 05/2021/NQ-HĐND ngày 02/8/2021 của Hội đồng nhân dân tỉnh Ninh Thuận Quy định về phí;\n"+
		"d) Nghị quyết số 06/2021/NQ-HĐND của HĐND tỉnh Ninh Thuận;\n"+
		"đ) Nghị quyết số 07/2021/NQ-HĐND của HĐND huyện Cam Lâm Về chợ.")
	want := []string{
		"repeals 815/NQ-HĐND (2023, Khánh Hòa)", "repeals 05/2021/NQ-HĐND (Khánh Hòa)",
		"repeals 05/2021/NQ-HĐND (Ninh Thuận)", "repeals 06/2021/NQ-HĐND (Ninh Thuận)",
		"repeals 07/2021/NQ-HĐND (huyện Cam Lâm)",
	}
	if got := summary(r); !slices.Equal(got, want) {
		t.Fatalf("changes = %q", got)
	}
	a := Act{Number: r.Number, Title: r.Title, From: r.From}
	for _, f := range r.Found {
		typed, _ := ParseChange(f.How, f.Line())
		a = a.With(typed)
	}
	if p := a.Problems(); p != nil {
		t.Fatal(p)
	}
	b := Book{}.With(a).With(Act{Number: "815/NQ-HĐND (2025, Khánh Hòa)"})
	// How many ends an editor is told of, and how many a citizen.
	for basis, want := range map[string][2]int{
		"Nghị quyết 815/NQ-HĐND ngày 13/4/2023": {1, 1}, "815/NQ-HĐND ngày 02/4/2024": {}, "815/NQ-HĐND": {1, 0},
		"05/2021/NQ-HĐND": {2, 1}, "06/2021/NQ-HĐND": {1, 0}, "06/2021/NQ-HĐND của HĐND tỉnh Khánh Hoà": {},
		"06/2021/NQ-HĐND (tỉnh Ninh Thuận cũ)": {1, 1},
	} {
		tables := catalogue.Tables{On: today, Procedures: []directory.Procedure{procedure("1.000001", 1, "", basis)}}
		editor := Watch(b, tables, nil, noOthers).About("815/NQ-HĐND").Pending().Impacts
		if got := [2]int{len(editor), len(b.Index().Ended([]string{basis}, today))}; got != want {
			t.Errorf("%s: %v, want %v", basis, got, want)
		}
	}
}

func TestProvincialWordingOfChanges(t *testing.T) {
	const a, b = "Quyết định số 10/QĐ-UBND ngày 01/02/2020", "Quyết định số 11/QĐ-UBND ngày 03/02/2020"
	for _, x := range [][2]string{
		{"Quyết định có hiệu lực từ ngày ký; đồng thời thay thế " + a + ".", "repeals 10"},
		{"Quyết định này thay thế " + a + " và bãi bỏ " + b + ".", "repeals 10, repeals 11"},
		{"Quyết định này thay thế " + a + " của UBND tỉnh\nKhánh Hòa;\n" + b + ".", "repeals 10, repeals 11"},
		{"Bãi bỏ các Quyết định: số 10/QĐ-UBND về chợ; số 11/1999/QĐ-UB.", "repeals 10, repeals 11"},
		{"Thống nhất bãi bỏ " + a + ".", "repeals 10"},
		{"Chấm dứt hiệu lực của " + a + ".", "repeals 10"},
		{a + " không còn hiệu lực.", "repeals 10"},
		{"Công bố 03 thủ tục mới và bãi bỏ 02 thủ tục hành chính tại " + a + ".", "repeals_part 10"},
		{"Các thủ tục hành chính về chợ công bố tại " + a + " hết hiệu lực.", "repeals_part 10"},
		{"Công bố 03 thủ tục được sửa đổi, đã công bố tại " + a + ".", "amends 10"},
		{"Kéo dài thời gian thực hiện " + a + ".", "amends 10"},
		{"Bãi bỏ " + a + ", trừ thủ tục số 3 Phụ lục I.", "repeals_part 10"},
		{"Hồ sơ đã nộp theo " + a + " tiếp tục thực hiện đến hết ngày 30/6/2027.", ""},
		{"Đính chính " + a + ".", "amends 10"},
		{"Phạm vi\nĐiều 2. Điều khoản chuyển tiếp\nGiữ nguyên.\nĐiều\n3.\nHiệu lực\n1. Bãi bỏ " + a + ".", "repeals 10"},
		{"Công bố 03 thủ tục được sửa đổi theo Nghị định số 10/2020/NĐ-CP.", ""},
		{"Các nội dung khác của " + a + " giữ nguyên.", ""},
	} {
		var got []string
		for _, f := range provincial(t, "912/QĐ-UBND", x[0]).Found {
			got = append(got, string(f.How)+" "+f.Number[:2])
		}
		if strings.Join(got, ", ") != x[1] {
			t.Errorf("%s\n\tgives %q, want %q", x[0], got, x[1])
		}
	}
}

func TestProvincialWordingOfTheFirstDay(t *testing.T) {
	const passed = "Nghị quyết này đã được Hội đồng nhân dân tỉnh khóa VII, kỳ họp thứ 5 thông qua ngày 09/12/2026"
	for sentence, want := range map[string]directory.Date{
		passed + " và có hiệu lực từ ngày 01 tháng 01 năm 2027./.":       "2027-01-01",
		passed + ", có hiệu lực kể từ ngày thông qua.":                   "2026-12-09",
		"Quyết định này có hiệu lực sau 10 (mười) ngày, kể từ ngày ký.":  "2026-12-20",
		"Quyết định này thay thế quy chế cũ và có hiệu lực kể ngày ký.":  "2026-12-10",
		"Các sở chịu trách nhiệm thi hành Quyết định này kể từ ngày ký.": "2026-12-10",
		"Điều 5 của Quyết định này có hiệu lực từ ngày 01/7/2027.":       "",
		"Các sở chịu trách nhiệm thi hành Quyết định này.":               "",
	} {
		if got := provincial(t, "12/2026/NQ-HĐND", sentence).From; got != want {
			t.Errorf("%s gives %q, want %q", sentence, got, want)
		}
	}
}

func TestAnActEndsAfterItsLastDay(t *testing.T) {
	r := provincial(t, "912/QĐ-UBND", "Quyết định này có hiệu lực kể từ ngày ký. "+
		"Quyết định số 815/QĐ-UBND ngày 02/4/2026 tiếp tục áp dụng đến hết ngày 30/6/2027.")
	if len(r.Found) != 1 || r.Found[0].How != Repeals || r.Found[0].From != "2027-07-01" {
		t.Errorf("changes = %+v, want a repeal from 2027-07-01", r.Found)
	}
}
