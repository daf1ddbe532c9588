package wordimport

import (
	"errors"
	"fmt"
	"html"
	"strings"
	"testing"

	"golang.org/x/text/unicode/norm"

	"motcua/node/document/docx"
)

// typedFile makes a document. A line that begins with "|" is a ruled row. "→" is a leader, and "«»" hide text.
func typedFile(t testing.TB, text string) []byte {
	t.Helper()
	const table = `<tbl><tblPr><tblBorders><top/><left/><insideH/><insideV/></tblBorders></tblPr>`
	signs := strings.NewReplacer("→", "</t><tab/><t>", "↵", "</t><br/><t>",
		"«", "</t></r><r><rPr><vanish/></rPr><t>", "»", "</t></r><r><t>")
	paragraph := func(s string) string {
		return `<p><pPr><tabs><tab pos="9000" leader="dot"/></tabs></pPr><r><t>` +
			signs.Replace(html.EscapeString(s)) + `</t></r></p>`
	}
	var body strings.Builder
	for line := range strings.SplitSeq(text, "\n") {
		row, isRow := strings.CutPrefix(line, "|")
		if !isRow {
			body.WriteString(paragraph(line))
			continue
		}
		body.WriteString(table + "<tr>")
		for cell := range strings.SplitSeq(row, "|") {
			body.WriteString("<tc>" + paragraph(cell) + "</tc>")
		}
		body.WriteString("</tr></tbl>")
	}
	joined := strings.ReplaceAll(body.String(), "</tbl>"+table, "")
	file, err := docx.Pack("<document><body>"+joined+"</body></document>", "<styles/>")
	if err != nil {
		t.Fatal(err)
	}
	return file
}

func typedDraft(t *testing.T, text string, p Purpose) Draft {
	t.Helper()
	d, err := Read(typedFile(t, text), p)
	if err != nil {
		t.Fatal(err)
	}
	return d
}

// inBrief words each question as "Section>Label=kind[option]{hint}!about?doubt", or why it is left out.
func inBrief(d Draft) string {
	var all []string
	for _, q := range d.Questions {
		s := join(">", q.Section, join(">", q.Table, q.Label))
		if q.Kind != Line {
			s += "=" + string(q.Kind)
		}
		for _, o := range q.Options {
			s += "[" + o.Label + "]"
		}
		if q.Hint != "" {
			s += "{" + q.Hint + "}"
		}
		s = join("?", join("!", s, q.About), string(q.Why))
		if q.Mark == LeftOut {
			s = "-" + string(q.Why)
		} else if !q.isAsked() {
			s = q.ID
		}
		all = append(all, s)
	}
	return strings.Join(all, "; ")
}

const (
	typedMotto = "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"
	typedGrid  = "|Thứ|Sáng|Tối\n|Hai||\n|Ba||"
	typedEnd   = "\n(Ký, ghi rõ họ tên)\n"
)

var readings = []struct{ name, text, want string }{
	{"dots, lines, leaders", "1. Nghề: ..... 2. Hạng:____\nb) Màu sơn→", "Nghề; Hạng; Màu sơn"},
	{"NFD", norm.NFD.String("Điện thoại: ……"), "Điện thoại=phone"},
	{"hidden text", "Nghề: ....«Hạng: ....»....", "Nghề"},
	{"further lines", "Mục đích: ....\n......\n→", "Mục đích=lines"},
	{"colons", "1. Tàu:\n- Hô hiệu:      Màu sơn:\nTôi cam kết:", "Tàu>Hô hiệu; Tàu>Màu sơn"},
	{"and so on", "Vật nuôi (gà, vịt...): ....", "Vật nuôi (gà, vịt...)"},
	{"dates", "Sinh ngày … tháng … năm 19…\nHạ thủy: …/…/…", "Ngày sinh=date; Hạ thủy=date"},
	{"in words", "Ngày sinh: .... ghi bằng chữ: ....\n....", "Ngày sinh=date"},
	{"a label behind boxes", "□ Nam □ Nữ Nghề: ....", "Giới tính=choice[Nam][Nữ]; Nghề"},
	{"yes and no in cells", "|Điều kiện|Có|Không\n|Kho||", "Kho=choice[Có][Không]"},
	{"a date on its own line", "Thẻ số: ....\nNgày … tháng … năm …\nNghề ....", "Số Thẻ; Ngày (Thẻ)=date; Nghề"},
	{"kind and number", "CCCD/Hộ chiếu: .... Số: ....", "Loại giấy tờ (CCCD/Hộ chiếu); Số CCCD/Hộ chiếu=identity"},
	{"a note amid the body", "(*)\n1. Nghề: ....\n(*): Ghi tên tỉnh .....\n2. Hạng: ....", "Nghề; -note; Hạng"},
	{"unit", "Diện tích: ..... ha", "Diện tích (ha)=number"},
	{
		"document", "Giấy phép số …/GP-… do … cấp ngày …",
		"Số Giấy phép; Cơ quan cấp (Giấy phép); Ngày cấp (Giấy phép)=date",
	},
	{"boxes before", "Vật nuôi:\n☐ Gà\n☐ Vịt", "Vật nuôi=ticks[Gà][Vịt]"},
	{"boxes behind", "Cần bản sao: Có □, Không □", "Cần bản sao=choice[Có][Không]"},
	{"boxes in cells", "Vật nuôi:\n|Gà|□\n|Vịt|□", "Vật nuôi=ticks[Gà][Vịt]"},
	{"a box without words", "Vật nuôi: Gà □ Vịt □ □", "Vật nuôi=ticks[Gà][Vịt]?loose_boxes"},
	{
		"notes that name items", "1. Nghề: ....\n2. Hạng: ....\n3. Loài: ...." + typedEnd +
			"Ghi chú:\n1. Thông tin số (2), (3): ghi theo thẻ.",
		"Nghề; Hạng{Ghi theo thẻ}; Loài{Ghi theo thẻ}",
	},
	{"one box", "□ Nộp lần đầu", "Nộp lần đầu=box"},
	{"sex", "Nghề: .... Nam/Nữ", "Nghề; Giới tính=choice[Nam][Nữ]?in_sentence"},
	{"digits", "Mã hộ: □□□□□□", "Mã hộ"},
	{"cells", "|Nghề|\n|Hạng|", "Nghề; Hạng"},
	{"rows", "Đàn:\n|STT|Loài|Tuổi\n|1||\n|2||\n||Tổng|", "Đàn>Loài; Đàn>Tuổi; -table"},
	{"named rows", "|Loài|Đực|Cái\n|Bò||", "Bò – Đực; Bò – Cái"},
	{"brackets", "Xin cấp cho … (tên tàu) một giấy, để … (tên tàu) ra khơi.", "Tên tàu"},
	{"sentence", "Tôi mua của ..... một con bò.", "Tôi mua của … một con bò?in_sentence"},
	{
		"notes", "Nghề (1): ....\n…(2)… xin cam đoan." + typedEnd + "Ghi chú:\n(1) Nghề chính.\n(2) Tên chủ tàu.",
		"Nghề{Nghề chính}; Tên chủ tàu",
	},
	{
		"two people", "Họ và tên: ....\nSố CCCD: ....\nHọ và tên vợ: ....\nĐiện thoại: ....",
		"Họ và tên=name!subject; Số CCCD=identity!subject; Họ và tên vợ=name; Điện thoại=phone",
	},
	{
		"a card's day", "Họ tên: ....\nSố CCCD: .... Nơi cấp: .... Ngày cấp: ....",
		"Họ tên=name!subject; Số CCCD=identity!subject; Nơi cấp (CCCD); Ngày cấp (CCCD)=date!subject",
	},
	{
		"another document's day", "Họ tên: ....\nSố CCCD: ....\nGiấy phép số .... cấp ngày ....",
		"Họ tên=name!subject; Số CCCD=identity!subject; Số Giấy phép; Ngày cấp (Giấy phép)=date",
	},
	{"an address in parts", "Trú quán tại thôn .... xã (phường) .... huyện (quận) .... tỉnh ....", "Trú quán=address"},
	{"two addresses", "Nơi ở: ....\nQuê quán: Xã: .... Tỉnh: ....", "Nơi ở=address; Quê quán=address"},
	{"requester", "Họ tên người yêu cầu: ....", "Họ tên người yêu cầu=name!filer"},
	{"another person first", "1. Người chết\nHọ tên: ....", "Người chết>Họ tên=name"},
	{
		"an agent's part", "Họ tên người đề nghị: ....\nHọ tên người giám hộ: ....",
		"Họ tên người đề nghị=name!subject; Họ tên người giám hộ=name",
	},
	{"a row of ticks", "|Việc|Làm được|Không rõ|Ghi chú\n|1. Đi|||", "Đi=choice[Làm được][Không rõ]; Đi – Ghi chú"},
	{"an order to tick", "1. Ca (đánh dấu x)\n|Thứ|Sáng|Tối\n|Hai||", "Ca>Hai=choice[Sáng][Tối]"},
	{"perhaps ticks", typedGrid, "Hai – Sáng?table; Hai – Tối?table; Ba – Sáng?table; Ba – Tối?table"},
	{
		"the officer's part", "Nghề: ....\nII. Phần kiểm tra xác định của cơ quan hải quan\nCăn cứ: ....\nIII. Hạng: ....",
		"Nghề; -officer; Hạng",
	},
	{"behind the officer's part", "C. Ý KIẾN CỦA CƠ QUAN\n....\nTôi cam đoan.\nNghề: ....", "-officer; Nghề"},
	{"a count", "Nghề: ....\nNghề: ....", "Nghề; Nghề (thứ 2)?guessed"},
	{
		"an owner from another item", "Fax: ....\n1. Tên đại lý: ....\n2. Fax: ....",
		"Fax; Tên đại lý; Fax (đại lý)?guessed",
	},
	{"an entry", "Đã đăng ký tại: ....\nngày …/…/… số ....", "Đã đăng ký tại; Ngày (đăng ký)=date; Số đăng ký"},
	{"a school year", "Năm học: 20…-20…", "Năm học"},
	{"a table's unit", "Thuế:\nĐơn vị tiền: đồng\n|STT|Loại|Kỳ\n|1||", "Thuế>Loại; Thuế>Kỳ"},
	{"the addressee's cell", "|Kính gửi:|Xã ....↵Tỉnh ....\nNghề: ....", "@to; -letterhead; Nghề"},
	{"a firm first", "Tên công ty: ....\nHọ tên: ....", "Tên công ty; Họ tên=name"},
	{
		"zones", "|Số: ....|" + typedMotto + "\nĐƠN XIN\nKính gửi: ....\nNghề: ....\nHạng: ....\n…, ngày … tháng … năm …" +
			typedEnd + "......\nXÁC NHẬN CỦA XÃ\nÝ kiến: ....\n" + typedMotto + "\nLoài: ....",
		"-letterhead; @to; Nghề; Hạng; @place; @day; -signature; -officer; -other_form",
	},
}

func TestBlanksBecomeQuestions(t *testing.T) {
	for _, c := range readings {
		t.Run(c.name, func(t *testing.T) {
			if got := inBrief(typedDraft(t, c.text, Application)); got != c.want {
				t.Errorf("questions = %s, want %s", got, c.want)
			}
		})
	}
}

const typedResult = "Mẫu số 04\n|ỦY BAN NHÂN DÂN ....↵SỞ ....|" + typedMotto +
	"\n|Số: …/GP-…|…, ngày … tháng … năm …" +
	"\nGIẤY PHÉP\nHọ tên: ...." + typedEnd + "Họ và tên"

func TestAResultTiesWhatTheOfficeKnows(t *testing.T) {
	d := typedDraft(t, typedResult, Result)
	if got, want := inBrief(d), "@above; @issuer; @number; @place; @day; Họ tên=name; @signatory"; got != want {
		t.Errorf("questions = %s, want %s", got, want)
	}
	if got, want := d.Source+": "+d.Title, "Mẫu số 04: Giấy phép"; got != want {
		t.Errorf("source and title = %s, want %s", got, want)
	}
}

func typedItems(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "Mục %d: ....\n", i)
	}
	return b.String()
}

func TestFilesThatGiveNoDraft(t *testing.T) {
	for name, c := range map[string]struct {
		file []byte
		want error
	}{
		"DOC":       {[]byte("\xd0\xcf\x11\xe0\xa1\xb1"), ErrOldWord},
		"RTF":       {[]byte(`{\rtf1`), ErrOldWord},
		"PDF":       {[]byte("%PDF-1.7"), docx.ErrMalformed},
		"prose":     {typedFile(t, "Không có gì để điền."), ErrNoBlanks},
		"questions": {typedFile(t, typedItems(401)), ErrTooMany},
		"blanks":    {typedFile(t, strings.Repeat("a…a…a…a…\n", maxBlanks/2)), ErrTooMany},
		"text":      {typedFile(t, strings.Repeat("a", maxFileText+1)), docx.ErrTooLarge},
	} {
		if _, err := Read(c.file, Application); !errors.Is(err, c.want) {
			t.Errorf("%s: error = %v, want %v", name, err, c.want)
		}
	}
}

func TestDrawnBoxesAreInTheOrderOfReading(t *testing.T) {
	boxes := []floatingBox{{x: 10, y: 30}, {x: 90, y: 14}, {x: 50, y: 16}}
	sortAsRead(boxes)
	if got := fmt.Sprint(boxes[0].x, boxes[1].x, boxes[2].x); got != "50 90 10" {
		t.Errorf("boxes stand at %s, want 50 90 10", got)
	}
}
