package officematch_test

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/normalize"
	"motcua/node/base/officematch"
)

// dienKhanh is the chart of a commune that was renamed, and has taken over one office and a part of another.
func dienKhanh() *officematch.Chart {
	p := officematch.Province{Day: "2026-12-01", Own: "H32.900", Offices: khanhhoa.Offices2025()}
	past := directory.Period{To: "2025-06-30"}
	named := func(place string) []directory.Named {
		return []directory.Named{{Text: directory.Text{VI: "UBND " + place}, Valid: past}}
	}
	all := map[directory.OfficeCode]directory.Office{
		"H32.901": {Code: "H32.901", Names: named("xã Diên An"), Valid: past, Successors: []directory.OfficeCode{p.Own}},
		"H32.902": {
			Code: "H32.902", Names: named("xã Chia Đôi"), Valid: past, Successors: []directory.OfficeCode{p.Own, "H32"},
		},
	}
	for i := range p.Offices {
		o := &p.Offices[i]
		if o.Place.VI == "xã Diên Khánh" {
			o.Code = p.Own
			o.Names = append(named("thị trấn Diên Khánh"), o.Names...)
			o.Acts = []directory.OfficeAct{{Others: []directory.OfficeCode{"H32.901", "H32.902"}}}
		}
		all[o.Code] = *o
	}
	return officematch.NewChart(p.WithFormer(func(code directory.OfficeCode) (directory.Office, bool) {
		o, known := all[code]
		return o, known
	}))
}

// verdicts has a sign for each record: + ours, - theirs, ? a text is asked about, ! a heading is. In the file,
// # stands for the headings, * for a record, and | ends a row.
func verdicts(c *officematch.Chart, name, file string, m *catalogue.Meanings) (out string) {
	s := catalogue.Sheet{Name: name}
	file = strings.NewReplacer("#", "STT;code;name;due", "*", "1;A-01;Lê An;20/11/2026").Replace(file)
	for line := range strings.SplitSeq(file, "|") {
		s.Rows = append(s.Rows, strings.Split(line, ";"))
	}
	columns := map[string]string{"code": "code", "name": "name", "due": "due", "office": "office"}
	tables, left := catalogue.FindAsking(m, s, nil, catalogue.Layout[string]{
		Column: func(heading string) string { return columns[heading] }, Required: []string{"code", "name", "due"},
	})

	all := officematch.Sort(c, tables, &left, officematch.Options{Meanings: m, Parts: name == "staff"})
	for _, t := range tables {
		for _, row := range t.Records {
			switch v := all[row]; {
			case v.Elsewhere:
				out += "-"
			case v.Text != "":
				out += "?"
			case v.Heading != "":
				out += "!"
			default:
				out += "+"
			}
		}
	}
	return out
}

func TestOfficesAreRecognisedAsPeopleWriteThem(t *testing.T) {
	c := dienKhanh()
	for want, names := range map[string]string{
		"+": "Uỷ ban nhân dân xã Diên Khánh|Xã Diên Khánh|X. Diên Khánh|Diên Khánh|DienKhanh|UBND Diên Khánh|h32.900|" +
			"H32.900 - UBND xã Diên Khánh|UBND xã Diên Khánh (H32.900)|UBND xã Diên Khánh, Khánh Hoà|UBND xã Diên An (cũ)|" +
			"Trung tâm Phục vụ hành chính công xã Diên Khánh|TT PVHCC xã Diên Khánh - Tỉnh Khánh Hòa|TT. Diên Khánh|" +
			"Phòng Văn hóa - Xã hội xã Diên Khánh|Văn phòng HĐND và UBND xã Diên Khánh|UBND xã Diên Khánh / Phòng Kinh tế|" +
			"Bộ phận Tiếp nhận và Trả kết quả - UBND xã Diên Khánh|Tỉnh Khánh Hòa > Xã Diên Khánh|H32.901",
		"-": "P. Nha Trang|UBND P.Nha Trang|Nha Trang|Phường Bắc Nha Trang|ĐK Trường Sa|TTPVHCC phường Nha Trang|" +
			"Phòng Kinh tế, Hạ tầng và Đô thị phường Nha Trang",
		"?": "Hoa Lư|Gia Viễn, Ninh Bình|" +
			"UBND xã Diên Khánh - Tỉnh Ninh Bình|Xã Diên Khánh, Ninh Bình|Xã Diên Khánh Đông|Xã Tây Diên Khánh|" +
			"UBND huyện Diên Khánh|Công an xã Diên Khánh|UBND phường Hoa Lư|H42.12|H42.12 - UBND xã Diên Khánh|" +
			"Xã Diên Khánh và phường Nha Trang|Xã Chia Đôi|Chi nhánh Văn phòng đăng ký đất đai Diên Khánh|" +
			"Văn phòng đăng ký đất đai chi nhánh Diên Khánh|Phòng Tư pháp huyện Diên Khánh|P. Hoa Lư|Sở Ngoại thương",
	} {
		for name := range strings.SplitSeq(names, "|") {
			for _, typed := range []string{name, strings.ToUpper(name), normalize.Plain(name)} {
				for where, got := range map[string]string{
					"column": verdicts(c, "", "#;office|*;"+typed, nil),
					"staff":  verdicts(c, "staff", "#;office|*;"+typed, nil),
					"bare":   verdicts(c, "", "#|"+typed+"|*", nil),
					"group":  verdicts(c, "", "#|II. "+typed+" (12 hồ sơ)|*", nil),
					"cells":  verdicts(c, "", "#|II;"+typed+";12|*", nil),
					"title":  verdicts(c, "", "UBND TỈNH KHÁNH HÒA|Đơn vị: "+typed+"|#|*", nil),
					"sheet":  verdicts(c, typed, "#|*", nil),
				} {
					if got != want {
						t.Errorf("%q as %s = %s, want %s", typed, where, got, want)
					}
				}
			}
		}
	}
}

func TestEveryOfficeIsFoundAsTheNationalPortalWritesIt(t *testing.T) {
	c := dienKhanh()
	for _, o := range c.Offices {
		name := strings.TrimSuffix(o.NameOn(c.Day).VI, " tỉnh Khánh Hòa") + " - Tỉnh Khánh Hòa"
		if got := c.Find(name); got != o.Code && o.Valid.Contains(c.Day) {
			t.Errorf("%s = %q, want %s", name, got, o.Code)
		}
	}
}

func TestACentreNamedWithoutItsProvinceIsNotEveryCentre(t *testing.T) {
	c := dienKhanh()
	centre := c.Find("TTPVHCC tỉnh Khánh Hòa")
	at := slices.IndexFunc(c.Offices, func(o directory.Office) bool { return o.Code == centre })
	c.Offices[at].Names = []directory.Named{{Text: directory.Text{VI: "Trung tâm Phục vụ hành chính công"}}}

	const file = "#;office|*;TTPVHCC xã Diên Khánh|*;TTPVHCC|*;TTPVHCC tỉnh Khánh Hòa"
	if got := verdicts(officematch.NewChart(c.Province), "", file, nil); got != "+?-" {
		t.Errorf("verdicts = %s, want +?-", got)
	}
}

var sheets = map[string]string{
	"#|*": "+",
	"#|Phường Nha Trang|Văn hóa|*|Hộ tịch|*|Trang 2|*":                                   "---",
	"#|I. Xã Diên Khánh|*|II. Phường Nha Trang|1. Hộ tịch|*|III. Hoa Lư|*":               "+-?",
	"#|Phường Nha Trang (0)|Xã Diên Khánh|Bảo trợ xã hội|*|Cộng xã Diên Khánh|Sở Y tế|*": "+-",
	"#|;Phường Nha Trang;Đúng hạn: 5|*":                                                  "--",
	"#|Tỉnh Ninh Bình|Xã Diên Khánh|*|Tỉnh Khánh Hòa|Xã Diên Khánh|*":                    "?+",
	"#|Lĩnh vực hộ tịch - UBND phường Nha Trang|*":                                       "-",
	"#|Thủ tục đăng ký hợp tác xã nông nghiệp|*":                                         "+",

	"Phường Nha Trang|#|*|Xã Diên Khánh|#|*":                              "-+",
	"Sở Tư pháp|#|Phường Nha Trang|*|Sở Tư pháp|#|*":                      "--",
	"ỦY BAN NHÂN DÂN;CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM|P. NHA TRANG|#|*": "-",
	"DANH SÁCH HỒ SƠ CỦA UBND PHƯỜNG NHA TRANG THÁNG 11/2026|#|*":         "-",
	"Tình hình hồ sơ xã Diên Khánh tính đến ngày 25/11/2026|#|*":          "+",
	"BỘ TƯ PHÁP|SỔ THEO DÕI HỒ SƠ CẤP XÃ NĂM 2026|Số: 12/BC-UBND|#|*":     "+",
	"UBND TỈNH KHÁNH HÒA|Nha Trang, ngày 2 tháng 11 năm 2026|#|*":         "+",
	"Kính gửi:;Sở Nội vụ|Địa chỉ: 1 Trần Phú, phường Nha Trang|#|*":       "+",
	"HỆ THỐNG MỘT CỬA ĐIỆN TỬ TỈNH KHÁNH HÒA|#|*":                         "+",
	"SỞ TƯ PHÁP|UBND xã Diên Khánh|#|*":                                   "+",
	"SỞ TƯ PHÁP|#;office|*;|*;Xã Diên Khánh":                              "?+",
	"Hồ sơ của tỉnh Ninh Bình|#;office|*;Xã Diên Khánh":                   "?",
	"#|I. Hoa Lư|*|II. Xã Diên Khánh|*":                                   "?+",
	"(Kèm theo Báo cáo số 5/BC-UBND ngày 2/11 của UBND P. Nha Trang)|#|*": "-",
	"Người xuất: Lê Ba - UBND phường Nha Trang|#|*":                       "-",
	"Người lập: Lê Khánh Sơn|#|*":                                         "+",
	"UBND TỈNH NINH BÌNH|#;office|*;Xã Diên Khánh":                        "?",
	"UBND phường Nha Trang|#;office|*;Xã Diên Khánh":                      "?",
	"UBND xã Diên Khánh|#;office|*;Phòng Kinh tế|*;P. Nha Trang":          "+-",
	"Đơn vị báo cáo: Hoa Lư|#|*":                                          "?",
	"Đơn vị:;Hoa Lư|#|*":                                                  "?",
	"Đơn vị tính: hồ sơ|Đơn vị: Tất cả|#;office|*;Diên Khánh":             "+",

	"#;office|*;Xã Diên Khánh|*;|*;Phường Nha Trang|*;":             "++-?",
	"#;office|*;Trung tâm Phục vụ hành chính công":                  "?",
	"#;Ở đâu|*;DK|*;Phường Nha Trang":                               "!!",
	"#;Ở đâu;Tỉnh|*;Xã Diên Khánh;Khánh Hòa":                        "+",
	"#;Đơn vị tiếp nhận|*;NT01":                                     "!",
	"#;;Khác|*;Phường Nha Trang":                                    "?",
	"#;office;Khác|*;Diên Khánh;Sở Y tế|*;Diên Khánh;":              "!+",
	"#;Nơi cư trú;Khác|*;P. Nha Trang;1 Lê Lợi, P. Nha Trang":       "+",
	"#;Cán bộ;Cấp;Mã cũ|*;Phương Anh;UBND cấp xã;H32.5-261101-0001": "+",
}

func TestARowsOfficeIsNeverAssumed(t *testing.T) {
	c := dienKhanh()
	for file, want := range sheets {
		if got := verdicts(c, "Sheet1", file, nil); got != want {
			t.Errorf("%s = %s, want %s", file, got, want)
		}
	}
}

// Whatever holds a row back can be answered.
func FuzzSort(f *testing.F) {
	for file := range sheets {
		f.Add(file)
	}
	c := dienKhanh()
	f.Fuzz(func(t *testing.T, file string) {
		answers := map[string]string{}
		for {
			m := &catalogue.Meanings{Answers: answers}
			got := verdicts(c, "", file, m)
			if !strings.ContainsAny(got, "?!") {
				return
			}

			before := len(answers)
			for _, q := range m.Asked {
				answers[q.Key()] = map[string]string{"": catalogue.Ignored, officematch.Column: officematch.Ours}[q.Column]
			}
			if len(answers) == before {
				t.Fatalf("verdicts = %s, and nothing is left to answer", got)
			}
		}
	})
}
