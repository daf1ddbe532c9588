//go:build e2e

package main

import (
	"fmt"
	"strings"
	"time"

	"motcua/cmd/internal/demo/tour"
	"motcua/node/document/docx"
)

// wordProcedure has a result that names answers of its form.
const wordProcedure = "1.011607"

// bringsAWordForm takes a Word file to a published form and result, and the citizen's answers back into that file.
func (v visitor) bringsAWordForm() {
	v.does(tour.Playing(tour.Editor).Name)
	v.press("Soạn bản nháp")
	draft := v.eval("location.href")
	v.press("Sửa thủ tục")
	v.enters(saveDraft, "Thủ tục", wordProcedure)
	entry := v.eval("location.href")
	v.uploadsAWordForm()
	v.open(draft)
	v.sees("chưa xác nhận nên chưa được gửi duyệt")
	v.open(entry + "/word/application/confirm")
	v.sees("hãy chọn Lấy hoặc Không lấy")
	v.checksAWordForm()
	v.confirmsAWordForm()
	v.open(entry)
	v.tiesAWordResult()

	stewardJourney{v.journey}.proposes(v.browser, "Văn bản mẫu số 05")
	proposal := v.eval("location.href")
	v.does("Vào vai người duyệt")
	v.open(proposal)
	v.readsTheProposedFiles()
	v.enters("Duyệt và công bố")
	v.sees("Đã công bố")
	v.printsAWordForm(v.filesAWordForm())
	v.reopensAWordResult()
}

func (v visitor) reopensAWordResult() {
	v.does(tour.Playing(tour.Editor).Name)
	v.press("Soạn bản nháp")
	v.press("Sửa thủ tục")
	v.enters(saveDraft, "Thủ tục", wordProcedure)
	v.press("Mẫu kết quả từ tệp Word")
	v.enters("Sửa mẫu đã công bố")
	source := v.eval(`document.querySelector('[name^=from-]').selectedOptions[0].text`)
	if !strings.Contains(source, "Việc đang làm") {
		v.t.Errorf("the first blank is filled by %q", source)
	}
}

func (v visitor) uploadsAWordForm() {
	v.press("Tờ khai từ tệp Word")
	v.attach("Tệp Word", oldWordFile(v.t))
	v.enters("Đọc tệp")
	v.sees("dạng cũ", "lưu thành DOCX")
	v.attach("Tệp Word", wordFile(v.t, "GIẤY ĐỀ NGHỊ",
		"Nghề nghiệp: ....................",
		"Số fax: ....................",
		"Gia đình tôi đã sinh sống ổn định và nay xin được .............. theo quy định của pháp luật.",
		"Tôi xin nêu nguyện vọng của hộ.",
	))
	v.enters("Đọc tệp")
	v.sees("Đã lấy: 2", "Chưa chắc: 1")
}

// sets changes a control of the question with a number.
func (v visitor) sets(number int, control, change string) {
	v.t.Helper()
	v.eval(fmt.Sprintf(`String(document.querySelector('#q-%d %s').%s)`, number, control, change))
}

func (v visitor) checksAWordForm() {
	if n := v.eval(`String(document.querySelectorAll('#q-3 [type=radio]:checked').length)`); n != "0" {
		v.t.Error("a doubtful blank is decided in advance")
	}
	v.shot("310-word-check")
	v.sets(1, "[name^=label]", "value = 'Việc đang làm'")
	v.sets(1, "[name^=must]", "checked = true")
	v.sets(2, "[value=left_out]", "checked = true")
	v.sets(3, "[value=taken]", "checked = true")
	v.sets(3, "[name^=label]", "value = 'Điều đề nghị'")
	v.unfolds()
	v.enters("Thêm và lưu", "Câu hỏi bị sót", "Nguyện vọng")
	v.sees("Có nội dung cần sửa") // no line is selected; all that was typed must stay
	v.eval(`String(document.querySelector('[name=paragraph][value="4"]').checked = true)`)
	v.enters("Thêm và lưu")
	v.sees("Đã lấy: 3", "Chưa chắc: 0", "Không lấy: 1")
	trial := v.eval(`(() => { const x = new XMLHttpRequest(), f = document.querySelector('form.word');
		x.open('POST', f.action, false); x.send(new URLSearchParams([...new FormData(f), ['trial', 'pdf']]));
		return x.responseText.slice(0, 4) })()`)
	if trial != "%PDF" {
		v.t.Errorf("the trial print begins with %q", trial)
	}
}

func (v visitor) confirmsAWordForm() {
	v.enters("Lưu và tiếp tục")
	v.sees("còn dùng câu hỏi")
	v.enters("Xác nhận và đưa", "Tệp này là mẫu", "Giấy đề nghị")
	v.sees("Có nội dung cần sửa")
	v.choose("Tôi đã đối chiếu")
	v.enters("Xác nhận và đưa")
	v.sees("Dàn ý", "Việc đang làm", "Điều đề nghị", "Nguyện vọng")
	if strings.Contains(v.text(), "fax") {
		v.t.Error("a blank that was left out is asked")
	}
}

func (v visitor) tiesAWordResult() {
	v.press("Mẫu kết quả từ tệp Word")
	v.enters("Dùng tệp đã đính kèm: mau.docx")
	v.sees("Gia đình tôi")
	v.press("Chọn tệp khác")
	v.attach("Tệp Word", wordFile(v.t, "GIẤY XÁC NHẬN", "Làm nghề: ..............", "Kết luận: .............."))
	v.enters("Đọc tệp")
	v.enters("Lưu và tiếp tục", "Điền bằng", "Việc đang làm")
	v.choose("Tôi đã đối chiếu")
	v.enters("Xác nhận và đưa")
	v.sees("Làm nghề", "Kết luận")
}

func (v visitor) readsTheProposedFiles() {
	for link, want := range map[string]string{"name=to-khai-": "PK", "name=ket-qua-": "PK", "/result/": "%PDF"} {
		address := v.eval(`document.querySelector('main a[href*="` + link + `"]').href`)
		if got := v.fetch(address); !strings.HasPrefix(got, want) {
			v.t.Errorf("%s begins with %.20q, want %q", address, got, want)
		}
	}
}

func (v visitor) filesAWordForm() (submission string) {
	v.does(tour.Playing(tour.Citizen).Name)
	page := v.portals[tour.Home] + "/vi/procedures/" + wordProcedure
	v.journey.again(v.browser, page, "DOCX")
	v.open(page + "/start?q=dien+khanh")
	v.choose("xã Diên Khánh")
	v.press("Tiếp tục")
	draft := v.eval(`location.href.match(/.*\/drafts\/[^/?#]+/)[0]`)
	v.open(draft + "/form")
	v.enters("Lưu và tiếp tục", "Điều đề nghị", "rà soát lại", "Nguyện vọng", "Vay vốn <ưu đãi>")
	v.sees("Có nội dung cần sửa")
	v.enters("Lưu và tiếp tục", "Việc đang làm", "Thợ may")
	v.open(draft + "/check")
	v.press("Nộp hồ sơ")
	v.sees("Đã nộp hồ sơ")
	return submissionCode.FindString(v.text())
}

func (v visitor) printsAWordForm(submission string) {
	v.does("Hồ sơ nộp trực tuyến")
	v.awaits(submission)
	v.press(submission)
	v.press("Tiếp nhận và cấp mã hồ sơ")
	link := v.eval(`document.querySelector('a[href*="/desk/print/"][href$=docx]').href`)
	var file *docx.File
	for deadline := time.Now().Add(patience); file == nil; <-time.After(100 * time.Millisecond) {
		var err error
		file, err = docx.Open([]byte(v.fetch(link))) // it is a PDF until the original has reached the office
		if err != nil && time.Now().After(deadline) {
			v.t.Fatalf("the clerk's print: %v", err)
		}
	}
	blocks, err := file.Outline()
	noError(v.t, err)
	var printed string
	for _, b := range blocks {
		printed += b.Paragraph.Text + "\n"
	}
	for _, want := range []string{
		"GIẤY ĐỀ NGHỊ", "Nghề nghiệp: Thợ may", "Số fax: ......", "xin được rà soát lại", "Vay vốn <ưu đãi>",
	} {
		if !strings.Contains(printed, want) {
			v.t.Errorf("the clerk's print lacks %q:\n%s", want, printed)
		}
	}
}
