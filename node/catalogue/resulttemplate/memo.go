package resulttemplate

import "strings"

// The memos have the fields to, laws, question, verdict and attached. The drafting office fills them in.

const memoAbout = "hồ sơ số {code} của {applicant}, tiếp nhận ngày {received} ({procedure})"

// MemorandumXML is the Word template of a memorandum: Decree 30/2020, annex III, form 1.4.
func MemorandumXML() (main, itsStyles string) {
	return Document{Subject: "Về việc giải quyết hồ sơ của {applicant}", Recipients: []string{"Như trên"}, Lines: []Line{
		{Text: "Kính gửi: {to}.", Style: addressee},
		{Text: "{laws}", Style: Italic},
		{Text: "{office} báo cáo kết quả thẩm định " + memoAbout + " như sau:"},
		{Text: "{text}"},
		{Label: "Đề xuất:", Text: "{verdict}."},
		{Text: "{office} kính trình {to} xem xét, quyết định./."},
		{Text: "{attached}", Style: Italic},
	}}.XML()
}

// OpinionXML is that of a written opinion, form 1.5. Such a letter has no title, and its subject follows its number.
func OpinionXML() (main, itsStyles string) {
	main, itsStyles = Document{Recipients: []string{"Như trên"}, Lines: []Line{
		{Text: "Kính gửi: {to}.", Style: addressee},
		{Text: "{to} đề nghị cho ý kiến về " + memoAbout + ", với nội dung: “{question}”."},
		{Text: "{office} có ý kiến như sau:"},
		{Text: "{text}"},
		{Label: "Kết luận:", Text: "{verdict}./."},
		{Text: "{attached}", Style: Italic},
	}}.XML()

	const number, tableEnd = "{{số}}</w:t></w:r></w:p>", "</w:tbl>"
	subject := paragraph(`<w:spacing w:before="120"/><w:jc w:val="center"/>`,
		run(`<w:sz w:val="24"/>`, inWord("V/v tham gia ý kiến về hồ sơ {code}")))
	head, _, _ := strings.Cut(main, tableEnd)
	body := main[strings.Index(main, "<w:p><w:pPr>"+addresseePlace):]
	return strings.Replace(head, number, number+subject, 1) + tableEnd + body, itsStyles
}

// addressee is the style of the line "Kính gửi".
const addressee Style = "addressee"

const addresseePlace = `<w:spacing w:before="240" w:after="120"/><w:jc w:val="center"/>`
