package extract_test

import (
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"motcua/node/document/ocr/extract"
	"motcua/node/testkit/ocrtest"
)

func values(s extract.Summary) string {
	var out []string
	for _, f := range s.Facts {
		out = append(out, f.Value)
	}
	return strings.Join(out, "; ")
}

func read(text string) extract.Summary { return extract.Read(ocrtest.Typeset(text)) }

// recorded is what Tesseract 5.3 has read on the photo of a made-up paper.
func recorded(t testing.TB, name string) (p extract.Page) {
	b, err := os.ReadFile("testdata/" + name + ".json")
	if err == nil {
		err = json.Unmarshal(b, &p)
	}
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestRecordedPhotosAreRead(t *testing.T) {
	for name, want := range map[string]string{
		"birth": "Giấy khai sinh; 230/2020; 2020-12-04; Ủy ban nhân dân xã Diên Khánh; " +
			"Huỳnh Bảo Bình; Trần Mỹ Việt; Võ Thanh Lệ; 056128650097; 056134355637; 056127410707",
		"marriage": "Giấy chứng nhận kết hôn; 830/2021; 2021-10-22; Ủy ban nhân dân xã Đại Lãnh; " +
			"Lê Tấn Lệ; Đoàn Bảo An; 056088824802; 056333158039",
		"decision": "Quyết định; Ủy ban nhân dân xã Suối Hiệp; 259/QĐ-UBND; 2024-04-27; Đoàn Đức Yến; 056286808538",
	} {
		if got := extract.Read(recorded(t, name)); values(got) != want || !got.Begins {
			t.Errorf("%s: %q, want %q", name, values(got), want)
		}
	}
}

func TestANumberGoesWithTheNameInItsColumn(t *testing.T) {
	s := extract.Read(recorded(t, "marriage"))
	wife := s.Find(extract.Name)
	if husband := s.Facts[s.Partner(wife+1)]; s.RoleOf(wife) != extract.Wife || husband.Value != "056333158039" {
		t.Errorf("%+v", s.Facts)
	}
}

const head = "UBND TINH LÂM ĐÔNG          CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM\n" +
	"SỞ NỌI VỤ                      Độc lập - Tự do - Hạnh phúc\n"

func TestWhatAPaperCitesIsNotItsOwn(t *testing.T) {
	const dated = "Số: 12 /TTr-SNV              Lâm Đồng, ngày 5 tháng 02 năm 2026\n"
	const cites = "\nCăn cứ Quyết định\nsố 15/QĐ-UBND, ngày 02 tháng 01 năm 2016"
	for text, want := range map[string]string{
		ocrtest.Decision: "Quyết định; Ủy ban nhân dân xã Diên Khánh; 412/QĐ-UBND; 2026-03-09; Lưu Thị Phượng; 056140001234",
		ocrtest.Birth: "Giấy khai sinh; 87/2026; 2026-11-05; Ủy ban nhân dân xã Vạn Ninh; Trần Bảo Ân; Lê Thị Hằng; " +
			"056326000111",
		head + dated + "                       TỜ TRÌNH" + cites:            "Tờ trình; Sở Nội vụ; 12/TTr-SNV; 2026-02-05",
		head + dated + "V/v góp ý" + cites:                                  "Công văn; Sở Nội vụ; 12/TTr-SNV; 2026-02-05",
		"ĐẾN Số: 8672\n" + head + dated:                                     "Sở Nội vụ; 12/TTr-SNV; 2026-02-05",
		head + "                       BIÊN BẢN" + cites:                    "Biên bản; Sở Nội vụ",
		head + strings.NewReplacer("12 ", "...", " 5 ", " ").Replace(dated): "Sở Nội vụ",
		head + strings.Replace(dated, " 5 ", " 30 ", 1):                     "Sở Nội vụ; 12/TTr-SNV",
		"Điều 2. Theo văn bản\n" + dated + "Điện thoại: 058123456789":       "",
	} {
		if got := values(read(text)); got != want {
			t.Errorf("%s\ngives %q, want %q", text, got, want)
		}
	}
}

// reread replaces the further readings of one line of ocrtest.Decision. The last three are plain. A word's confidence
// follows an "@", and is 90 otherwise.
func reread(doubt int, readings ...string) extract.Summary {
	p := ocrtest.Typeset(ocrtest.Decision)
	box := extract.Doubts(p)[doubt].Box
	p.Again = nil
	for i, text := range readings {
		r := extract.Reading{Of: box, Plain: i >= 3}
		for word := range strings.FieldsSeq(text) {
			word, confidence, _ := strings.Cut(word+"@90", "@")
			n, _ := strconv.Atoi(strings.TrimSuffix(confidence, "@90"))
			r.Words = append(r.Words, extract.Word{Text: word, Confidence: n})
		}
		p.Again = append(p.Again, r)
	}
	return extract.Read(p)
}

// The readings are like those of real papers, with the same mistakes.
func TestOnlyWhatTheReadingsAgreeOnIsProposed(t *testing.T) {
	for readings, want := range map[string]string{
		"58/CĐ-VP|5§/CĐÐ-VP|58/CĐ-VP|58/CD-VP|58/CD-VP|58/CB-VP":                     "58/CĐ-VP",
		"I8l /TIr-SNV|18l /TTr-SNV|I8l1 /TTr-SNV|181 /TTr-SNV|181 /TTr-SNV|181 /TTr": "181/TTr-SNV",
		"384 /QĐ-TTg|384 /QĐ-TTg|384 /QĐ-TTg|984 /QD-TTg|984 /QD-TTg|984 /QD-TTg":    "", // handwritten
		"đ{Ế /TTr|4Í /TTr|4Í /TTr|448 /TTr|448 /TTr|448 /TTr":                        "",
		"74@9 /TB|74@20 /TB|74@1 /TB|74@38 /TB|74@30 /TB|74@13 /TB":                  "",
	} {
		all := strings.Split(readings, "|")
		for i := range all {
			all[i] = []string{"Số: ", "Sô:", "Số: ", "$6:", "Sé6: ", "S6: "}[i] + all[i]
		}
		if got := reread(0, all...).Value(extract.Number); got != want {
			t.Errorf("%s gives %q, want %q", readings, got, want)
		}
	}
	for readings, want := range map[string]string{
		"/2|72|12|12|/2|/2":  "2026-03-12",
		"3/|3/|37|3/|3/7|37": "2026-03-31",
		"99|99|099|09|09|09": "2026-03-09",
		"23|2#|28|23|22|23":  "", // handwritten
		"ÖH|ÖH|ÖH|O4|O4|O4":  "",
		"44|44|44|44|44|44":  "",
	} {
		all := strings.Split(readings, "|")
		for i := range all {
			all[i] = "Hà Nội, ngày " + all[i] + " tháng 3 năm 2026"
		}
		if got := reread(1, all...).Value(extract.Date); got != want {
			t.Errorf("%s gives %q, want %q", readings, got, want)
		}
	}
	if got := values(reread(0)); got != "Quyết định; Ủy ban nhân dân xã Diên Khánh" {
		t.Errorf("without further readings: %q", got)
	}
}

func TestAStackIsSplitAtFirstPages(t *testing.T) {
	var pages []extract.Summary
	for _, text := range []string{
		"một trang viết tay", ocrtest.Decision, "QUYẾT ĐỊNH:\nĐiều 1. Trợ cấp", "",
		head + "                       QUY CHẾ\n(Ban hành kèm theo Quyết định số 412/QĐ-UBND)",
		ocrtest.Birth, "GIẤY RA VIỆN\nChẩn đoán: khỏe",
	} {
		pages = append(pages, read(text))
	}
	if got := fmt.Sprint(extract.Split(pages)); got != "[{0 1} {1 5} {5 6} {6 7}]" {
		t.Error(got)
	}
}

func person(name, identity string) extract.Person {
	return extract.Person{Name: name, Identity: identity}
}

func TestDifferencesFromTheDossier(t *testing.T) {
	const name, number = "Lưu Thị Phượng", "056140001234"
	for _, c := range []struct {
		people []extract.Person
		want   string
	}{
		{[]extract.Person{person("LƯU THỊ  PHƯỢNG", number), person("Lưu Thị Phương", "056140001235")}, ""},
		{[]extract.Person{person(name, "")}, ""},
		{[]extract.Person{person(name, "225123456")}, ""},
		{[]extract.Person{person("Lưu Thị Phương", number)}, name + "≠Lưu Thị Phương"},
		{[]extract.Person{person("Lưu Thị Phương", "")}, name + "≠Lưu Thị Phương"},
		{[]extract.Person{person("Võ Văn Tám", number)}, name + "≠Võ Văn Tám"},
		{[]extract.Person{person(name, "056140001243")}, number + "≠056140001243"},
		{[]extract.Person{person("Võ Văn Tám", "056080000001"), {}}, name + "≠"},
	} {
		s, got := read(ocrtest.Decision), ""
		for _, d := range extract.Compare(s, c.people) {
			got += s.Facts[d.Fact].Value + "≠" + d.Dossier
		}
		if got != c.want {
			t.Errorf("%v: %q, want %q", c.people, got, c.want)
		}
	}
	unsure := read(ocrtest.Decision)
	unsure.Facts[unsure.Find(extract.Name)].Sure = false
	if got := extract.Compare(unsure, []extract.Person{person("Lưu Thị Phương", number)}); got != nil {
		t.Errorf("marks that were not read surely differ: %v", got)
	}
}

func TestQuestionsGetTheirOwnAnswers(t *testing.T) {
	s := read(ocrtest.Birth)
	for question, want := range map[string]string{
		"Người được khai sinh|Họ, chữ đệm, tên": "Trần Bảo Ân",
		"|Họ và tên mẹ":                                   "Lê Thị Hằng",
		"Người cha|Họ, chữ đệm, tên":                      "",
		"Người mẹ, Giấy tờ tùy thân|Số định danh cá nhân": "",
		"Đã đăng ký khai sinh tại|Số":                     "87/2026",
		"Đã đăng ký khai sinh tại|Ngày đăng ký":           "2026-11-05",
		"Đã đăng ký khai sinh tại|Quyển số":               "",
		"Giấy chứng nhận kết hôn của cha, mẹ|Số":          "",
	} {
		groups, label, _ := strings.Cut(question, "|")
		got := ""
		for _, i := range s.Answers(extract.QuestionOf(groups, label)) {
			got += s.Facts[i].Value
		}
		if got != want {
			t.Errorf("%s: %q, want %q", question, got, want)
		}
	}
}

// FuzzRead takes any text, and moves and doubts its words by any bytes.
func FuzzRead(f *testing.F) {
	f.Add(ocrtest.Decision, []byte{})
	f.Add(ocrtest.Birth, []byte{0, 9, 200, 3, 77})
	f.Add(head+"Số:\n: Ông:\nHọ tên: ' -\nngày tháng năm", []byte{255, 0})
	f.Fuzz(func(t *testing.T, text string, noise []byte) {
		p := ocrtest.Typeset(strings.ToValidUTF8(text, ""))
		for i, n := range noise[:min(len(noise), len(p.Words))] {
			w := &p.Words[i]
			w.Confidence, w.Box.Bottom = 100-int(n)%101, w.Box.Top+int(n)
		}
		s := extract.Read(p)
		for i, fact := range s.Facts {
			_, err := time.Parse(time.DateOnly, fact.Value)
			again := fact.Person == 0 && s.Find(fact.Field) != i
			if fact.Value == "" || !utf8.ValidString(fact.Value) || fact.Field == extract.Date && err != nil || again {
				t.Errorf("%+v", fact)
			}
		}
		beyond := func(d extract.Difference) bool { return d.Fact >= len(s.Facts) }
		people := []extract.Person{person("Lê Ba", "056140001234")}
		if slices.ContainsFunc(extract.Compare(s, people), beyond) || len(s.Facts) > 16 {
			t.Errorf("%+v", s)
		}
		p.Text()
	})
}

func TestNamesAndPlacesKeepTheirMarks(t *testing.T) {
	for _, name := range []string{"Đàng Thị Lan", "Vừ A Dính", "Hờ Thị Mai", "Lê Thi Ca"} {
		if got := read(strings.Replace(ocrtest.Decision, "Lưu Thị Phượng", name, 1)).Value(extract.Name); got != name {
			t.Errorf("%s is read as %q", name, got)
		}
	}
	for _, place := range []string{"Vĩnh Phương", "Tịnh Hà", "Hội An", "Thạnh Hóa"} {
		page := strings.Replace(ocrtest.Decision, "DIÊN KHÁNH", strings.ToUpper(place), 1)
		if got := read(page).Value(extract.Issuer); got != "Ủy ban nhân dân xã "+place {
			t.Errorf("%s is read as %q", place, got)
		}
	}
}
