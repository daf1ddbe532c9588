package wordform_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"strings"
	"testing"

	"motcua/node/document/docx"
	"motcua/node/document/wordform"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func opened(body string) *docx.File {
	return must(docx.Open(must(docx.Pack(`<w:document xmlns:w="w"><w:body>`+body+`</w:body></w:document>`, `<styles/>`))))
}

// marked makes a paragraph of each line, with a run for each character if split is set. Each «stretch» is a spot.
func marked(text string, split bool) (body string, spots []docx.Spot) {
	const begin, end = `<w:r><w:rPr><w:i/></w:rPr><w:t xml:space="preserve">`, `</w:t></w:r>`
	for n, line := range strings.Split(text, "¶") {
		body += `<w:p><w:pPr><w:tabs><w:tab w:pos="2000" w:leader="dot"/><w:tab w:pos="8000" w:leader="dot"/></w:tabs>` +
			`</w:pPr>` + begin
		at := 0
		for _, r := range line {
			switch r {
			case '«':
				spots = append(spots, docx.Spot{Paragraph: n, From: at})
			case '»':
				spots[len(spots)-1].To = at
			default:
				body += strings.ReplaceAll(string(r), "\t", `</w:t><w:tab/><w:t xml:space="preserve">`)
				at += len(string(r))
			}
			if split {
				body += end + begin
			}
		}
		body += end + `</w:p>`
	}
	return body, spots
}

func textOf(blocks []docx.Block) string {
	var all []string
	for _, b := range blocks {
		if b.Paragraph != nil {
			all = append(all, b.Paragraph.Text)
		}
		for _, row := range b.Rows {
			var cells []string
			for _, c := range row {
				cells = append(cells, textOf(c.Blocks))
			}
			all = append(all, strings.Join(cells, "|"))
		}
	}
	return strings.Join(all, "¶")
}

// saved is the text of a file that is written and read again.
func saved(f *docx.File) string { return textOf(must(must(docx.Open(must(f.Bytes()))).Outline())) }

func xmlOf(f *docx.File) string {
	b := must(f.Bytes())
	return string(must(fs.ReadFile(must(zip.NewReader(bytes.NewReader(b), int64(len(b)))), "word/document.xml")))
}

func fill(f *docx.File, answer string, ties ...wordform.Tie) error {
	return wordform.Original{Ties: ties}.Fill(f, func(wordform.Tie) string { return answer }, nil)
}

func TestAnAnswerTakesThePlaceOfItsDots(t *testing.T) {
	const ward = "Ủy ban nhân dân phường Ba Ngòi"
	const long = "một hai ba bốn năm sáu bảy tám chín"
	for _, c := range []struct {
		text, id     string
		part         wordform.Part
		answer, want string
	}{
		{"Số:«....................»Nơi", "a", "", "1234", "Số: 1234 ..........Nơi"},
		{"Tên:«…»Tuổi", "a", wordform.Capitals, "Lê Ánh", "Tên: LÊ ÁNH Tuổi"},
		{"Tên: «…»; tuổi", "a", "", "", "Tên: …; tuổi"},
		{"Tên: «…(1)…»; tuổi", "a", "", "Lê Ánh", "Tên: Lê Ánh (1); tuổi"},
		{"Tên:«»", "a", "", "Ánh", "Tên: Ánh"},
		{"«»", "a", "", "Ánh", "Ánh"},
		{"Tên«\t»Tuổi\t", "a", "", "Ánh", "Tên Ánh \tTuổi\t"},
		{"Tên«\t»Tuổi\t", "a", "", long, "Tên " + long + " Tuổi\t"},
		{"Vì «…………»¶«……»", "a", "", long, "Vì một hai¶ba bốn năm sáu bảy tám chín"},
		{"Vì «…»¶«…»", "a", "", "một\r\n\nhai\nba", "Vì một¶hai\nba"},
		{"Vì «…»¶«…»", "a", "", "một", "Vì một¶…"},
		{"Ngày «…/…/……».", "a", "", "05/03/2026", "Ngày 05/03/2026."},
		{"Số «… /QĐ-…»", "a", "", "12/QĐ-UBND", "Số 12/QĐ-UBND"},
		{"«[Tên cơ quan]» xin", "a", "", "Sở", "[Tên cơ quan] Sở xin"},
		{"Tại«\t»ngày\t", "@place", "", long, "Tại " + long + " ngày\t"},
		{"ngày«………»tháng", "a", wordform.Day, "05", "ngày 05 tháng"},
		{"năm 20«…»", "a", wordform.Year, "2026", "năm 2026"},
		{"năm 202 «…»tại", "a", wordform.Year, "2026", "năm 2026 tại"},
		{"năm 20«…»", "a", wordform.Year, "1999", "năm 20… (1999)"},
		{"Gửi: Ủy ban nhân dân «……»", "@to", "", "Ủy ban nhân dân xã Vạn Ninh", "Gửi: Ủy ban nhân dân xã Vạn Ninh"},
		{"Gửi: Bảo hiểm xã hội «…»", "@to", "", ward, "Gửi: Bảo hiểm xã hội …"},
		{"Gửi: Bảo hiểm xã hội «…»", "@to", "", "Bảo hiểm xã hội tỉnh A", "Gửi: Bảo hiểm xã hội tỉnh A"},
		{"Gửi: Ủy ban nhân dân xã/phường19«…»", "@to", "", ward, "Gửi: Ủy ban nhân dân xã/phường19 Ba Ngòi"},
		{"Gửi: UBND xã/phường«…»", "@to", "", "UBND đặc khu Trường Sa", "Gửi: UBND xã/phường đặc khu Trường Sa"},
		{"Gửi: Chủ tịch UBND «…»", "@to", "", ward, "Gửi: Chủ tịch UBND phường Ba Ngòi"},
		{"Gửi: Sở Du lịch tỉnh/thành phố«…»", "@to", "", ward, "Gửi: Sở Du lịch tỉnh/thành phố…"},
		{"Gửi: Văn phòng/Chi nhánh «…»", "@to", "", ward, "Gửi: Văn phòng/Chi nhánh …"},
		{"Cơ sở đề nghị «…» cấp", "@to", "", ward, "Cơ sở đề nghị " + ward + " cấp"},
		{"Địa danh«», ngày", "@place", "", "Ba Ngòi", "Ba Ngòi, ngày"},
		{"«(Địa danh)», ngày", "@place", "", "Ba Ngòi", "Ba Ngòi, ngày"},
		{"Địa danh«», ngày", "@place", "", "", "Địa danh, ngày"},
		{"Ngày «\t/\t/……».", "a", "", "16/11/2026", "Ngày 16/11/2026."},
		{"ngày«\t»tháng\t", "a", wordform.Day, "16", "ngày 16 tháng\t"},
		{"□ Nam «□» Nữ", "a", wordform.Tick, "x", "□ Nam ☒ Nữ"},
		{"«[ ]» Nữ", "a", wordform.Tick, "x", "[X] Nữ"},
		{"«□»«□»«□»", "a", wordform.Letters, "12", "12□"},
		{"«»¶«»", "a", wordform.Letters, "123", "1¶23"},
		{"«…»", "a", "", "{{a}} </w:t>&\x00\u202e\ufdd0\tb", "{{a}} </w:t>& b"},
	} {
		for _, split := range []bool{false, true} {
			body, spots := marked(c.text, split)
			f := opened(body)
			if err := fill(f, c.answer, wordform.Tie{At: spots, ID: c.id, Part: c.part}); err != nil {
				t.Fatalf("%q: %v", c.text, err)
			}
			if got := saved(f); got != c.want {
				t.Errorf("%q, split %t: got %q, want %q", c.text, split, got, c.want)
			}
			if xml := xmlOf(f); strings.Count(xml, "<w:r>") != strings.Count(xml, "<w:i/>") {
				t.Errorf("%q: a run has lost the look of the line", c.text)
			}
		}
	}
}

func TestATieThatFitsNoBlankIsRefused(t *testing.T) {
	body, _ := marked("Ten: ……", false)
	for name, spots := range map[string][]docx.Spot{
		"no spot":            nil,
		"wording":            {{To: 11}},
		"inside a character": {{From: 6, To: 11}},
		"past the end":       {{From: 5, To: 12}},
		"backwards":          {{From: 8, To: 5}},
		"negative":           {{From: -1, To: 0}},
		"no paragraph":       {{Paragraph: 1}},
		"overlap":            {{From: 5, To: 11}, {From: 8, To: 11}},
	} {
		for _, id := range []string{"a", "rows.1.a"} {
			err := fill(opened(body), "x", wordform.Tie{At: spots, ID: id})
			if err == nil || spots != nil && !errors.Is(err, docx.ErrNoBlank) {
				t.Errorf("%s, %s: error = %v, want no blank", name, id, err)
			}
		}
	}
}

func TestEveryKindOfBoxIsTicked(t *testing.T) {
	const drawn = `<drawing><inline><extent cx="150000" cy="150000"/><graphic><graphicData><wsp><spPr>` +
		`<prstGeom prst="rect"/></spPr><bodyPr/></wsp></graphicData></graphic></inline></drawing>`
	for box, want := range map[string]string{
		`<r><sym font="Wingdings" char="F06F"/></r>`:                                           "☒",
		`<r><fldChar fldCharType="begin"><ffData><checkBox/></ffData></fldChar><fldChar/></r>`: "<checked/>",
		`<sdt><sdtPr><checkbox/></sdtPr><sdtContent><r><t>☐</t></r></sdtContent></sdt>`:        `<checked val="1"/>`,
		`<r><pict><rect style="width:12pt;height:12pt"/></pict></r>`:                           "X</t></r></p></txbxContent></textbox>",
		`<r>` + drawn + `</r>`: "X</t></r></p></txbxContent></txbx><bodyPr",
	} {
		for _, answer := range []string{"", "x"} {
			f := opened("<p>" + box + "</p>")
			if err := fill(f, answer, wordform.Tie{At: []docx.Spot{{To: 3}}, Part: wordform.Tick}); err != nil {
				t.Fatal(err)
			}
			if got := xmlOf(f); strings.Contains(got, want) != (answer != "") {
				t.Errorf("answer %q gives %s", answer, got)
			}
			must(must(f.Layout()).PDF())
		}
	}
}

func TestATableGetsTheRowsThatItLacks(t *testing.T) {
	row := func(a, b string) string {
		return "<tr><tc><p><r><t>" + a + "</t></r></p></tc><tc><p><r><t>" + b + "</t></r></p></tc></tr>"
	}
	for _, label := range []string{"1", "…", ""} {
		f := opened("<tbl>" + row("STT", "Tên") + row(label, "") + row("Tổng", "") + "</tbl>")
		o := wordform.Original{Ties: []wordform.Tie{
			{At: []docx.Spot{{Paragraph: 3}}, ID: "t.1.a"}, {At: []docx.Spot{{Paragraph: 5}}, ID: "sum"},
		}}
		if err := o.Fill(f, func(t wordform.Tie) string { return t.ID }, func(string) int { return 3 }); err != nil {
			t.Fatal(err)
		}
		if got, want := saved(f), "STT|Tên¶1|t.1.a¶2|t.2.a¶3|t.3.a¶Tổng|sum"; got != want {
			t.Errorf("row %q: got %q, want %q", label, got, want)
		}
	}
}

func TestTheAnswerReplacesThePromptOfAControl(t *testing.T) {
	f := opened(`<p><sdt><sdtPr><showingPlcHdr/></sdtPr><sdtContent><r><t>Type</t></r></sdtContent></sdt></p>`)
	if err := fill(f, "Ánh", wordform.Tie{At: []docx.Spot{{To: 4}}}); err != nil {
		t.Fatal(err)
	}
	if got := saved(f); got != "Ánh" {
		t.Errorf("got %q, want the answer alone", got)
	}
}

func TestTheStopOfATabInADateGoesWithIt(t *testing.T) {
	for day, want := range map[string]int{"": 2, "16": 1} {
		body, spots := marked("Ngày«\t»/11 tại\t", false)
		f := opened(body)
		if err := fill(f, day, wordform.Tie{At: spots, Part: wordform.Day}); err != nil {
			t.Fatal(err)
		}
		if got := strings.Count(xmlOf(f), "leader"); got != want {
			t.Errorf("day %q: stops = %d, want %d", day, got, want)
		}
	}
}
