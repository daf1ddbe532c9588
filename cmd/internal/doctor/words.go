package doctor

import (
	"cmp"
	"fmt"
	"strings"

	"motcua/directory"
	"motcua/directory/health"
)

// Say formats a phrase in English and in Vietnamese, as [fmt.Sprintf] does. An argument that is itself a
// [directory.Text] goes into each phrase in that phrase's language.
func Say(en, vi string, args ...any) directory.Text {
	in := func(lang, format string) string {
		own := make([]any, len(args))
		for i, a := range args {
			own[i] = a
			if t, ok := a.(directory.Text); ok {
				own[i] = t.In(lang)
			}
		}
		return fmt.Sprintf(format, own...)
	}
	return directory.Text{EN: in("en", en), VI: in("vi", vi)}
}

// verbatim is what reads the same in both languages: a name, a command, an error as the server reports it.
func verbatim(s string) directory.Text { return directory.Text{EN: s, VI: s} }

// join puts phrases one after the other, with semicolons between them. It leaves out the empty ones.
func join(phrases ...directory.Text) directory.Text {
	var en, vi []string
	for _, p := range phrases {
		if p != (directory.Text{}) {
			en, vi = append(en, p.EN), append(vi, p.VI)
		}
	}
	return directory.Text{EN: strings.Join(en, "; "), VI: strings.Join(vi, "; ")}
}

// Found makes a finding in both languages: what a check has found, and the steps of its remedy. The check's own
// Vietnamese name stands in this file's table.
func Found(check string, g health.Grade, words directory.Text, do ...directory.Text) Finding {
	remedy := join(do...)
	return Finding{Check: check, Grade: g, Words: words.EN, Do: remedy.EN, wordsVI: words.VI, doVI: remedy.VI}
}

// In returns the finding as people read it in a language, "vi" or "en". Programs get it as it is, in English.
func (f Finding) In(lang string) Finding {
	if lang == "vi" {
		f.Check, f.Words, f.Do = cmp.Or(checksVI[f.Check], f.Check), cmp.Or(f.wordsVI, f.Words), cmp.Or(f.doVI, f.Do)
		return f
	}
	f.Check = cmp.Or(checksEN[f.Check], f.Check)
	return f
}

// checksEN are the English names that differ from a check's name in JSON, which scripts match.
var checksEN = map[string]string{
	"backup room":  "backup space",
	"guardian":     "backup target",
	"line":         "connection",
	"parcels":      "transfers",
	"read through": "integrity check",
	"reading":      "text recognition",
}

// checksVI are the Vietnamese names of the checks.
var checksVI = map[string]string{
	"address":       "địa chỉ",
	"backup":        "sao lưu",
	"backup room":   "chỗ sao lưu",
	"calendar":      "lịch làm việc",
	"clock":         "đồng hồ",
	"contact":       "liên hệ",
	"data folder":   "thư mục dữ liệu",
	"disk":          "ổ đĩa",
	"encryption":    "mã hóa ổ đĩa",
	"edition":       "ấn bản",
	"guardian":      "nơi giữ sao lưu",
	"hosts":         "máy chủ dùng chung",
	"requests":      "yêu cầu",
	"https":         "HTTPS",
	"keys":          "khóa",
	"line":          "đường truyền",
	"malware":       "mã độc",
	"notices":       "thông báo",
	"offices":       "các cơ quan",
	"offices' logs": "nhật ký cơ quan",
	"backup files":  "tệp sao lưu",
	"set aside":     "dữ liệu để riêng",
	"old backups":   "bản sao lưu cũ",
	"parcels":       "gói chuyển",
	"program":       "phiên bản",
	"read through":  "rà soát dữ liệu",
	"reading":       "đọc bản quét",
	"receipts":      "biên lai",
	"refused":       "bị từ chối",
	"audit":         "đối chiếu sổ sách",
	"restore drill": "diễn tập khôi phục",
	"running":       "hoạt động",
	"one machine":   "một máy",
	"off-site copy": "bản sao ở nơi khác",
	"alerts":        "thư báo sự cố",
	"recovery kit":  "bộ khôi phục",
	"servers":       "máy chủ",
	"settings":      "thiết lập",
	"signing":       "ký số",
	"standby":       "máy dự phòng",
	"stored data":   "dữ liệu đã lưu",
	"tables":        "bảng dữ liệu",
	"UDP buffers":   "bộ đệm UDP",
	"updates":       "cập nhật",
	"way back":      "quay về bản cũ",
}
