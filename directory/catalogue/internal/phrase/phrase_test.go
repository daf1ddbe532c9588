package phrase

import (
	"fmt"
	"strings"
	"testing"
	"unicode/utf8"

	"motcua/directory"
)

func mended(names ...string) string {
	var rows []directory.Requirement
	for _, name := range names {
		rows = append(rows, directory.Requirement{Name: directory.Text{VI: name}, Originals: 1})
	}
	var out []string
	for _, p := range Mend(rows) {
		s := p.Name.VI
		if p.Note.VI != "" {
			s += fmt.Sprintf(" [%s]", p.Note.VI)
		}
		if p.Optional {
			s += "?"
		}
		out = append(out, s)
	}
	return strings.Join(out, " | ")
}

func TestMend(t *testing.T) {
	long := strings.TrimSpace(strings.Repeat("người nộp hồ sơ ", 14))
	for _, c := range []struct {
		rows []string
		want string
	}{
		{[]string{"Phiếu yêu cầu (0", ") (Điều 33).Mau so 03a_Xoa dang ky.docx"}, "Phiếu yêu cầu (01 bản chính) (Điều 33)."},
		{[]string{"Hợp đồng (0", "hoặc 01 bản sao)", "Ảnh"}, "Hợp đồng (01 bản chính hoặc 01 bản sao) | Ảnh"},
		{[]string{"- 0", "văn bản đăng ký"}, "01 bản chính văn bản đăng ký"},
		{[]string{"Hóa đơn: 0", ";", "Vận đơn: 0", "b) Ảnh"}, "Hóa đơn: 01 bản chính | Vận đơn | Ảnh"},
		{[]string{"Hộ chiếu;", "Hoặc thẻ căn cước"}, "Hộ chiếu hoặc thẻ căn cước"},
		{[]string{"Giấy phép.", "(nếu có)"}, "Giấy phép (nếu có)?"},
		{[]string{"(i) Đơn", "; c) Thông báo", "+) Ảnh", "- Đơn"}, "Đơn | Thông báo | Ảnh"},
		{[]string{"Đơn", "Trường hợp ủy quyền:", "Giấy ủy quyền"}, "Đơn | Giấy ủy quyền [Trường hợp ủy quyền]?"},
		{[]string{"Không có."}, ""},
		{[]string{"Đề án bao gồm các nội dung sau:", "Tờ khai hải quan...", "Ảnh (nếu có"},
			"Đề án | Tờ khai hải quan | Ảnh (nếu có)?"},
		{[]string{"Đơn theo Nghị định số 33/2026/NĐ-CPMẫu số 37.docxMẫu số 38.doc"}, "Đơn theo Nghị định số 33/2026/NĐ-CP"},
		{[]string{"Văn bản đề nghị cấp phép (Mẫu số 02 của Thông tư"}, "Văn bản đề nghị cấp phép [(Mẫu số 02 của Thông tư]"},
		{[]string{"Bản vẽ thiết kế xây dựng, gồm: " + long}, "Bản vẽ thiết kế xây dựng [Gồm: " + long + "]"},
		{[]string{"Văn bản đồng ý xóa đăng ký trong trường hợp " + long},
			"Văn bản đồng ý xóa đăng ký [Trong trường hợp " + long + "]?"},
		{[]string{"Trường hợp " + long + " thì nộp giấy ủy quyền"}, "Giấy ủy quyền [Trường hợp " + long + "]?"},
		{[]string{"Trường hợp có nhiều bên, " + long}, "Trường hợp có nhiều bên, " + long + "?"},
		{[]string{"hoặc bản sao"}, "hoặc bản sao"}, // for lint to refuse
	} {
		if got := mended(c.rows...); got != c.want {
			t.Errorf("%q\n got %s\nwant %s", c.rows, got, c.want)
		}
	}
}

func TestAConditionCountsWhereverItStands(t *testing.T) {
	type reading struct{ optional, unclear bool }
	required, optional, asked := reading{}, reading{optional: true}, reading{true, true}

	for name, want := range map[string]reading{
		"Mảnh trích đo đối với trường hợp có nhu cầu đo đạc":                  optional,
		"Mẫu số 25. Báo cáo rà soát (trường hợp là tổ chức)":                  optional,
		"Văn bản góp ý đối với nơi có tổ chức đại diện":                       optional,
		"Sơ đồ nhà ở, trừ trường hợp đã nộp":                                  optional,
		"Văn bản ủy quyền theo quy định":                                      optional,
		"Đơn tách thửa; bản vẽ đối với trường hợp phải tách thửa":             asked,
		"Giấy chứng nhận. Trường hợp bị mất thì không phải nộp":               asked,
		"Công dân đã ly hôn ở nước ngoài phải nộp trích lục":                  optional,
		"Tờ khai trong trường hợp là cá nhân hoặc văn bản của tổ chức":        asked,
		"Bản sao các giấy tờ nêu trên":                                        required,
		"Giấy tờ chuyển quyền đối với phần diện tích tăng thêm":               required,
		"Giấy chứng sinh; trường hợp không có thì nộp giấy cam đoan":          required,
		"Tờ khai theo mẫu (nếu nộp hồ sơ theo hình thức trực tiếp)":           required,
		"Tờ khai thuế; hóa đơn đối với trường hợp tổ chức chuyển nhượng":      required,
		"Văn bản đề nghị chấp thuận; - Giấy tờ về đất đai; - Bản vẽ thiết kế": {unclear: true},
	} {
		p := Mend([]directory.Requirement{{Name: directory.Text{VI: name}}})[0]
		if got := (reading{p.Optional, p.Unclear}); got != want {
			t.Errorf("%s: %+v, want %+v", name, got, want)
		}
	}
}

func FuzzMend(f *testing.F) {
	f.Add("Phiếu (0|) (Điều 33).Mau so 03a.docx|Hồ sơ gồm:|Hoặc ảnh…|a) .doc")
	f.Add(strings.Repeat("Trường hợp a, đơn xin ", 12))
	f.Fuzz(func(t *testing.T, text string) {
		if got := mended(strings.Split(text, "|")...); utf8.ValidString(text) && !utf8.ValidString(got) {
			t.Errorf("a letter is cut in two: %q", got)
		}
	})
}
