package formula

import (
	"cmp"
	"time"

	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/letter"
)

// Refusal words the notice that a struck entry is not certified. It follows no prescribed form.
func (s Set) Refusal(e certentry.Entry, notice certentry.Remark, h letter.Head) layout.Sheet {
	form := printtemplate.Form{
		Title: "Thông báo", Subtitle: "Về việc từ chối chứng thực", Head: "office", Number: "{n}",
		Lines: []printtemplate.Line{
			{Label: "Kính gửi", Text: "{names}", Bold: true},
			{Text: "{office} từ chối chứng thực giấy tờ, văn bản sau đây, đã tiếp nhận ngày {day}:"},
			{Label: "Giấy tờ, văn bản", Text: "{paper}"},
			{Label: "Mã hồ sơ", Text: "{code}"},
			{Label: "Lý do", Text: "{why}", Bold: true},
			{Text: "{numbered} đã được gạch bỏ trong sổ."},
		},
		Signs: []printtemplate.Sign{{
			Role: "{signer_title}", Hint: "(Ký, ghi rõ họ tên và đóng dấu)", Name: "{signer}",
		}},
	}
	v := s.valuesOf(e)
	v["names"] = e.Corrected().Names()
	v["why"] = e.Struck.Why
	v["n"] = notice.Text
	v["signer"] = notice.By
	v["signer_title"] = cmp.Or(letterhead.Block(notice.Title), "Người thực hiện chứng thực")
	out := s.fill(form, h, time.UnixMilli(notice.At), v, nil)
	out.At = notice.At / 1000
	return out
}
