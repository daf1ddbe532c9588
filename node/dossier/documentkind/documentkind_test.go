package documentkind

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
)

func book(t testing.TB) *Book {
	b, err := Read(Builtin())
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestLint(t *testing.T) {
	if found := Lint(Builtin(), catalogue.Tables{}); len(found) > 0 {
		t.Errorf("the built-in annex: %+v", found)
	}
	for right, wrong := range map[string]string{
		`"related"`: `"friend"`, `"by_birth"`: `"birth"`, `"passport"`: `"card"`, `"months"`: `"month"`,
	} {
		body := bytes.Replace(Builtin(), []byte(right), []byte(wrong), 1)
		if found := Lint(body, catalogue.Tables{}); len(found) != 1 {
			t.Errorf("%s for %s: %+v", wrong, right, found)
		}
	}
}

func TestFit(t *testing.T) {
	const card = "Thẻ căn cước hoặc hộ chiếu của người yêu cầu"
	b := book(t)
	for _, c := range []struct {
		want, held string
		own        bool
		fit        Fit
	}{
		{card, "Căn cước công dân", true, Sure},
		{card, card, false, None},
		{card, "Hộ chiếu của người nước ngoài", true, Maybe},
		{"Hộ chiếu còn hạn", card, true, Maybe},
		{"- 01 (một) bản sao có chứng thực Phiếu lí lịch tư pháp;", "Phiếu lý lịch tư pháp", true, Sure},
		{"Giấy chứng tử hoặc trích lục khai tử", "Trích lục khai tử", true, Maybe},
		{"Giấy khai sinh của con", "Giấy khai sinh; Trích lục đăng ký nhận cha, mẹ, con", false, Maybe},
		{"Đơn đề nghị cấp lại Giấy xác nhận khuyết tật", "Giấy xác nhận khuyết tật", true, None},
		{"Tờ khai theo mẫu", "Tờ khai theo mẫu", true, None},
		{"Giấy khai sinh", "Giấy chứng sinh", true, None},
		{"Chứng chỉ ngoại ngữ", "Bản sao chứng chỉ ngoại ngữ", true, Maybe},
	} {
		if got := b.Name(c.want).Fit(b.Name(c.held), c.own); got != c.fit {
			t.Errorf("%q for %q: %d, want %d", c.held, c.want, got, c.fit)
		}
	}
	then := time.Unix(1_790_000_000, 0)
	for name, old := range map[string]bool{
		card: false, "Giấy chứng nhận sức khỏe": true, "Giấy chứng nhận sức khỏe không quá 12 tháng": false,
		"Kết quả phân tích không quá 06 (sáu) tháng": true,
	} {
		if b.Name(name).TooOld(then, then.AddDate(0, 7, 0)) != old {
			t.Errorf("%q after 7 months: want too old %v", name, old)
		}
	}
}

func TestTheRelationDecidesThePapers(t *testing.T) {
	b, all := book(t), khanhhoa.Procedures()
	for _, c := range []struct {
		procedure, relation string
		proved              bool
		want                string
	}{
		{"2.000635", "child", false, "identity by_birth by_identity"},
		{"2.000635", "authorised", true, "identity by_authorisation"},
		{"1.001193", "child", true, "birth_notice identity"},
		{"1.014027", "grandparent", true, "identity by_kinship"},
		{"1.014027", "representative", true, ""},
		{"1.000894", "authorised", true, ""},
	} {
		p := all[slices.IndexFunc(all, func(p directory.Procedure) bool { return p.Code == c.procedure })]
		var got []string
		for _, r := range b.RelationsFor(p) {
			for _, paper := range new(b.Filer(r, p, c.proved)).Adjust(p).Requirements {
				if r.ID == c.relation && (!paper.Optional || paper.ID == "authorisation") {
					got = append(got, paper.ID)
				}
			}
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v: %v", c, got)
		}
	}
}

func FuzzName(f *testing.F) {
	b := book(f)
	f.Add("a) 01 bản sao hộ chiếu hoặc; của chủ hộ không quá 6 tháng")
	f.Fuzz(func(t *testing.T, s string) {
		if n := b.Name(s); (n.Fit(n, true) == None) != n.anew {
			t.Errorf("%q against itself", s)
		}
	})
}
