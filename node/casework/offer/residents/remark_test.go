package residents

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory/catalogue"
	"motcua/directory/directorytest/sheettest"
)

const (
	heads = "Họ và tên;Ngày sinh;Số định danh"
	mot   = "Lê Văn Một;1945;056045000001"
	hai   = "Trần Văn Hai;1944;056044000002"
	ba    = "Võ Văn Ba;1943;056043000003"
)

func listOf(rows ...string) []byte { return []byte(strings.Join(rows, "\n")) }

func withCell(heading, cell string) []byte { return listOf(heads+";"+heading, mot+";", hai+";"+cell) }

func withName(more string) []byte { return listOf(heads, mot, strings.Replace(hai, ";", more+";", 1)) }

func TestARemarkHoldsItsRowBackUntilItIsExplained(t *testing.T) {
	for _, c := range []struct {
		file         []byte
		answer, want string
	}{
		{withCell("Ghi chú", "Đã cắt khẩu"), "Đã cắt khẩu=moved", "[moved]|"},
		{withCell("Ghi chú", "Đang hưởng lương hưu"), "Đang hưởng lương hưu=insured", "[insured]|"},
		{withCell("Ghi chú", "Chuyển đi, nay đã về"), "Chuyển đi, nay đã về=resident", "[]|"},
		{withCell("Ghi chú", "Thường trú (đã mất)"), "Thường trú (đã mất)=dead", "[death]|"},
		{withCell("Ghi chú", "Mắt"), "Mắt=resident", "[]|"},
		{withCell("Ghi chú", "Đã chết?"), "Ghi chú: Đã chết?=resident", "[]|"},
		{withCell("Ghi chú", "x"), "Ghi chú: x=poor", "[poor]|"},
		{withCell("Ngày tử vong", "25/11/2026"), "Ngày tử vong=died", "[death]|2026-11-25"},
		{withCell("Ngày xóa thường trú", "25/11/2026"), "Ngày xóa thường trú=left", "[moved]|"},
		{withCell("Hội viên", "Không"), "Hội viên=ignore", "[]|"},
		{withCell("Ngày", "25/11/2026"), "Ngày=ignore", "[]|"},
		{withCell("Ngày mất", "vợ mất 2020"), "Ngày mất: vợ mất 2020=resident", "[]|"},
		{withCell("Điện thoại", "đã mất"), "Điện thoại: đã mất=resident", "[]|"},
		{withCell("Địa chỉ", "Thôn 1 (ở Mỹ)"), "Địa chỉ: ở Mỹ=moved", "[moved]|"},
		{withCell("Địa chỉ", "Thôn 2 - tạ thế"), "Địa chỉ: tạ thế=dead", "[death]|"},
		{withCell("Địa chỉ", "thôn 2 quy tiên 20/11/2026"), "Địa chỉ: thôn 2 quy tiên 20/11/2026=dead", "[death]|"},
		{withCell("Địa chỉ", "Định cư ở Mỹ"), "Địa chỉ: Định cư ở Mỹ=moved", "[moved]|"},
		{withCell("STT", "2 cắt khẩu"), "STT: 2 cắt khẩu=moved", "[moved]|"},
		{withCell(";Dân tộc", "x;Kinh"), "D: x=dead", "[death]|"},
		{listOf(heads, mot, hai+";quy tiên"), "D: quy tiên=dead", "[death]|"},
		{withName(" (quy tiên)"), "quy tiên=dead", "Hai|056044000002|1944|male|||[death]|"},
		{withName(" - tổ trưởng"), "tổ trưởng=resident", "Hai|056044000002|1944|male|||[]|"},
		{withName("*"), "Họ và tên: * [U+002A]=dead", "[death]|"},
		{withName(" cắt khẩu"), "Trần Văn Hai cắt khẩu=moved", "[moved]|"},
		{listOf(heads, mot, "Cắt khẩu", hai), "Cắt khẩu=moved", "[moved]|"},
		{listOf(heads, mot, "Thôn 2 (cắt khẩu)", hai), "Thôn 2 (cắt khẩu)=moved", "[moved]|"},
		{listOf(heads, "I. HƯU TRÍ;1 người", "Thôn 1", hai, "II. Thôn 2", mot), "HƯU TRÍ=insured", "[insured]|"},
		{listOf(heads, "Thôn 1", "Chết chưa khai tử", hai, "Thôn 2", mot), "Chết chưa khai tử=dead", "[death]|"},
		{listOf("STT;"+heads, "1;"+mot, "Báo giảm", "2;"+hai), "Báo giảm=moved", "[moved]|"},
		{listOf(heads, mot, hai, "DANH SÁCH CẮT KHẨU", heads+";STT", hai), "DANH SÁCH CẮT KHẨU=moved", "[moved]|"},
		{
			sheettest.XLSX(sheettest.Sheet("A", heads, mot, hai), sheettest.Sheet("Báo giảm", heads, hai)),
			"Báo giảm=dead", "[death]|",
		},
	} {
		words, _, _ := strings.Cut(c.answer, "=")
		m := new(catalogue.Meanings)
		l, err := Read(c.file, today, m)
		if err != nil || len(l.People) != 1 || len(l.Held) != 1 {
			t.Errorf("%s: people %v, held %v, %v; want one of each", words, l.People, l.Held, err)
			continue
		}
		if !strings.Contains(l.Skipped[0].Words, words) {
			t.Errorf("%s: the row shows %+v", words, l.Skipped[0])
		}
		if !slices.ContainsFunc(m.Asked, func(q catalogue.Question) bool { return q.Text == words }) {
			t.Errorf("%s: asked %v", words, m.Asked)
		}

		got := strings.Replace(said(c.file, c.answer), said(listOf(heads, mot)), "", 1)
		if strings.Count(got, "\n") != 1 || !strings.HasSuffix(got, c.want+"\n") {
			t.Errorf("%s: got %q, want %s", c.answer, got, c.want)
		}
	}
}

func TestWhatIsNoRemarkHoldsNobodyBack(t *testing.T) {
	for name, file := range map[string][]byte{
		"an empty column": withCell("Biến động", "-"),
		"a known word":    withCell("Ghi chú", "Thường trú"),
		"counted rows":    listOf(";"+heads, "1;"+mot, "2;"+hai),
		"hamlets":         listOf(heads, "I. Tổ dân phố 3 (1 người)", mot, "THÔN AN NINH", hai),
		"a name alone":    listOf(heads, mot, "Võ Văn Ba", hai),
		"a title":         listOf("UBND XÃ", "Danh sách người cao tuổi xã Diên Khánh", heads, mot, hai),
		"signatures":      listOf(heads, mot, hai, "Người lập biểu", "(Ký, ghi rõ họ tên)", "(Đã ký)"),
	} {
		if l, err := Read(file, today, nil); len(l.People) != 2 {
			t.Errorf("%s: skipped %v, %v", name, l.Skipped, err)
		}
	}
}

func TestAnAnswerReachesNoFurtherThanItsGroup(t *testing.T) {
	got := said(listOf(heads, mot, "Đã chết", hai, "Thôn 2", ba), "Đã chết=dead")
	if !strings.HasSuffix(got, "1944|male|||[death]|\nrow 6  unexplained\n") {
		t.Error(got)
	}
}

func TestAFootnoteHoldsItsTableBack(t *testing.T) {
	for _, note := range []string{"Ghi chú: số 2 cắt khẩu", "Ông Hai đã mất"} {
		file := listOf(heads, mot, hai, note)
		key := catalogue.Question{Column: footnote, Text: note}.Key()
		for answer, want := range map[string]int{"": 0, LivesHere: 2} {
			l, _ := Read(file, today, &catalogue.Meanings{Answers: map[string]string{key: answer}})
			if len(l.People) != want {
				t.Errorf("%s=%s: people = %d, want %d", note, answer, len(l.People), want)
			}
		}
	}
}

func TestADeathBesideARemarkCountsWithoutItsDay(t *testing.T) {
	got := said(withCell("Ngày mất;Ghi chú", "25/11/2026;Đã nhận mai táng phí"))
	if !strings.HasSuffix(got, "[death]|\nrow 3  unexplained\n") {
		t.Error(got)
	}
}

func TestAnAddressIsNoRemark(t *testing.T) {
	for _, address := range []string{
		"Tổ dân phố 3, phường Tây Nha Trang, tỉnh Khánh Hòa", "12/3 đường 23/10, khu đô thị Vĩnh Điềm Trung",
		"Số nhà 5, thôn Phú Lộc, thị trấn Diên Khánh", "12 trần phú, nha trang", "THÔN PHÚ LỘC", "Ra glai",
	} {
		if got := beyondValue(Address, address); got != "" {
			t.Errorf("%q has the remark %q", address, got)
		}
	}
}
