package law

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// decree is made up. It has each kind of clause that names another act.
const decree = `CHÍNH PHỦ
Số: 900/2030/NĐ-CP    Hà Nội, ngày 19 tháng 6 năm 2030
NGHỊ ĐỊNH
Quy định về nuôi chim yến
Căn cứ Luật Chăn nuôi số 32/2018/QH14, thay thế Pháp lệnh số 16/2004/PL-UBTVQH11;
Căn cứ Nghị định số 1/2029/NĐ-CP bãi bỏ Nghị định số 2/2020/NĐ-CP;
Điều 1. Phạm vi
Giấy phép cấp theo Nghị định số 3/2020/NĐ-CP được gia hạn khi giấy phép hết
hiệu lực theo Điều 5.
Điều 2. Sửa đổi, bổ sung Điều 6 của Nghị định số 10/2021/NĐ-CP như sau:
“Điều 6. Nhà yến
1. Bãi bỏ Nghị định số 4/2019/NĐ-CP.
2. Nhà yến cách chợ 300 m.”
Điều 3. Hiệu lực thi hành
1. Nghị định này có hiệu lực thi hành kể từ ngày 01 tháng 7 năm 2030.
2. Nghị định số 20/2022/NĐ-CP ngày 30 tháng 12 năm 2022 của Chính phủ về
nhà yến hết hiệu lực kể từ ngày Nghị định này có hiệu lực thi hành.
3. Các quy định sau đây hết hiệu lực từ ngày 01 tháng 01 năm 2031:
a) Điều 11; khoản 1 Điều 12 của Nghị định số 30/2023/NĐ-CP (được sửa đổi
tại Nghị định số 31/2024/NĐ-CP);
b) Các điều của Nghị định số 40/2024/NĐ-CP, bao gồm:
b1) Điều 4;
b2) Phụ lục II.
Điều 4. Quy định chuyển tiếp
1. Hồ sơ đã nộp được giải quyết theo Nghị định số 20/2022/NĐ-CP.
2. Giấy phép cấp theo Nghị định số 50/2015/NĐ-CP hết hiệu lực sau hai năm.`

func summary(r Reading) (out []string) {
	for _, f := range r.Found {
		out = append(out, string(f.How)+" "+f.Line())
	}
	return out
}

func TestADecreeIsReadHoweverItIsPasted(t *testing.T) {
	want := []string{
		"amends 10/2021/NĐ-CP", "repeals 20/2022/NĐ-CP",
		"repeals_part Điều 11; khoản 1 Điều 12: 30/2023/NĐ-CP từ 01/01/2031",
		"repeals_part Các điều; Điều 4; Phụ lục II: 40/2024/NĐ-CP từ 01/01/2031",
	}
	for name, text := range map[string]string{
		"clean": decree, "decomposed": norm.NFD.String(decree), "one line": strings.ReplaceAll(decree, "\n", " "),
		"Windows":   strings.NewReplacer("\n", "\r\n\r\n", " ", "\u00a0", "/NĐ-", "/\u200bNÐ–").Replace(decree),
		"Markdown":  strings.NewReplacer("\nĐiều ", "\n### Điều ", "\na)", "\n**a)**").Replace(decree),
		"from scan": strings.NewReplacer("NĐ-CP", "NĐ- CP", "số 30/", "số 3 0/", "hết", "hêt").Replace(decree),
	} {
		r, err := Read(text)
		if got := summary(r); err != nil || !slices.Equal(got, want) {
			t.Fatalf("%s: %q, %v", name, got, err)
		}
		if r.Number != "900/2030/NĐ-CP" || r.Title != "Quy định về nuôi chim yến" || r.From != "2030-07-01" {
			t.Errorf("%s: number %q, title %q, first day %q", name, r.Number, r.Title, r.From)
		}
		if f := r.Found[2]; f.Place != "Điều 3.3" || !strings.Contains(f.Sentence, "2031: … Điều 11; khoản 1") {
			t.Errorf("%s: found at %q in %q", name, f.Place, f.Sentence)
		}
	}
}

func TestSentencesThatChangeActsAndThoseThatDoNot(t *testing.T) {
	const a, b, c = "Nghị định số 10/2020/NĐ-CP", "Nghị định số 11/2020/NĐ-CP", "Nghị định số 12/2022/NĐ-CP"
	for _, x := range [][2]string{
		{"Nghị định này thay thế " + a + " về chợ.", "repeals 10"},
		{"Nghị định này có hiệu lực từ ngày 01/7/2030 và thay thế " + a + " và " + b + ".", "repeals 10, repeals 11"},
		{"Bãi bỏ Điều 3, khoản 4 Điều 18 " + a + ", Điều 5 " + b + ".", "repeals_part 10, repeals_part 11"},
		{"Bãi bỏ một số điều của " + a + " và " + b + ".", "repeals_part 10, repeals_part 11"},
		{"Bãi bỏ các quy định về phí tại " + a + ".", "repeals_part 10"},
		{a + " hết hiệu lực, trừ Điều 12.", "repeals_part 10"},
		{a + " hết hiệu lực, trừ quy định tại Điều 9 Nghị định này.", "repeals 10"},
		{"Bãi bỏ cụm từ “cấp huyện” tại Điều 2 " + a + ".", "amends 10"},
		{"Thay thế Phụ lục II ban hành kèm theo " + a + ".", "amends 10"},
		{"Khoản 1 Điều 3 " + a + " được sửa đổi như sau:", "amends 10"},
		{"Điều 1. Sửa đổi " + a + "\n1. Bãi bỏ cụm từ “xã”.\n2. Bãi bỏ khoản 3 Điều 4.", "repeals_part 10"},
		{"Các văn bản sau hết hiệu lực: " + a + "; " + b + ".", "repeals 10, repeals 11"},
		// Titles and amending acts are no items.
		{c + " sửa đổi " + a + " và " + b + " hết hiệu lực.", "repeals 12"},
		{a + " đã được sửa đổi theo " + b + " và " + c + " hết hiệu lực.", "repeals 10"},
		{"Thông tư số 5/2023/TT-BTC hướng dẫn Luật Giá, " + c + " hết hiệu lực.", "repeals 05"},
		{a + " hướng dẫn Luật Giá số 11/2012/QH13 và " + b + " hết hiệu lực.", "repeals 10, repeals 11"},
		// These change nothing.
		{"Giấy phép cấp theo " + a + " hết hiệu lực sau hai năm.", ""},
		{"Căn cứ " + c + " bãi bỏ " + a + " đã hết hiệu lực;", ""},
		{"Trường hợp " + a + " hết hiệu lực thì áp dụng văn bản mới.", ""},
		{"Các xã tiếp tục áp dụng " + a + " cho đến khi văn bản đó hết hiệu lực.", ""},
		{"Điều 9. Điều khoản chuyển tiếp\n1. Bãi bỏ các giấy phép cấp theo " + a + ".", ""},
		{"Xem " + a + " (nhiều điều đã hết hiệu lực).", ""},
	} {
		r, err := Read(x[0])
		var got []string
		for _, f := range r.Found {
			got = append(got, string(f.How)+" "+f.Number[:2])
		}
		if err != nil || strings.Join(got, ", ") != x[1] {
			t.Errorf("%s\n\tgives %q, %v; want %q", x[0], got, err, x[1])
		}
	}
}

func TestAnActMayHoldFromItsSigning(t *testing.T) {
	r, _ := Read(strings.Replace(decree, "ngày 01 tháng 7 năm 2030", "ngày ký ban hành", 1))
	if r.From != "2030-06-19" {
		t.Errorf("first day %q", r.From)
	}
}

func TestTheFinalArticlesAloneGiveNoNumber(t *testing.T) {
	_, end, _ := strings.Cut(decree, "Điều 3. Hiệu lực thi hành\n")
	if r, _ := Read(end); r.Number != "" || r.From != "2030-07-01" || len(r.Found) != 3 {
		t.Errorf("%+v", r)
	}
}

func TestTextsAreBounded(t *testing.T) {
	if _, err := Read(strings.Repeat("a", MaxText+1)); !errors.Is(err, ErrTooLong) {
		t.Errorf("too long: %v", err)
	}
	list := "Bãi bỏ các văn bản sau: "
	for i := range MaxFound {
		list += fmt.Sprintf("Nghị định %d/2020/NĐ-CP; ", i+1)
	}
	r, err := Read(list)
	if err != nil || len(r.Found) != MaxFound || !strings.Contains(r.Found[149].Sentence, " 150/2020/") {
		t.Errorf("%d found, %v", len(r.Found), err)
	}
	if _, err := Read(list + "Nghị định 1/2021/NĐ-CP."); !errors.Is(err, ErrTooMany) {
		t.Errorf("too many: %v", err)
	}
}

// FuzzRead: whatever is found can be confirmed as it is, and typed again.
func FuzzRead(f *testing.F) {
	f.Add(decree)
	f.Add("Bãi bỏ QĐ 815/QĐ-UBND ngày 1/2/2023 của UBND xã Diên An; NQ 5/2021/NQ-HĐND (Ninh Thuận).")
	f.Add("NĐ 1/2020 hết hiệu lực từ 1/2/2030, trừ Điều 3 được sửa đổi tại NĐ 2/2021.")
	f.Add("Bãi bỏ Điều 1 Thông tư 04/2020/TT-BLÐTBXH, Luật Hộ tịch số 60/2014/QH13; QĐ 766/QD-TTg.")
	f.Fuzz(func(t *testing.T, text string) {
		r, err := Read(text)
		if err != nil {
			return
		}
		for _, x := range r.Found {
			a := Act{Number: "99999/2099/NĐ-CP", Title: "x", From: "2099-01-01", Changes: []Change{x.Change}}
			if p := a.Problems(); p != nil && !Same(a.Number, x.Number) {
				t.Errorf("%+v: %v", x, p)
			}
			if c, ok := ParseChange(x.How, x.Line()); !ok || !Same(c.Number, x.Number) || c.From != x.From {
				t.Errorf("%q comes back as %+v", x.Line(), c)
			}
			if !utf8.ValidString(x.Sentence) || utf8.RuneCountInString(x.Sentence) > maxSentence+10 {
				t.Errorf("sentence %q", x.Sentence)
			}
		}
	})
}
