package doctor

import (
	"motcua/directory/health"
	"motcua/node/server"
)

// recognition tells whether scans are read. An office may do without, so a machine that lacks Tesseract is fine.
func recognition(s *server.ReadingStatus) []Finding {
	if s == nil {
		return nil
	}
	const install = "apt install tesseract-ocr tesseract-ocr-vie"
	missed := Say("%s: scans get no text layer, nothing is proposed from them, and the search does not find their words",
		"bản quét không có lớp chữ, máy không gợi ý và không tìm được theo nội dung của chúng (%s)", s.Problem)
	switch {
	case !s.Installed:
		return []Finding{Found("reading", health.Fine, missed, Say("to have them read: %s", "để máy đọc được: %s", install))}
	case s.Problem != "":
		return []Finding{Found("reading", health.Doubt, missed, verbatim(install))}
	}
	return []Finding{Found("reading", health.Fine,
		Say("Tesseract reads the scans, in Vietnamese", "Tesseract đọc bản quét bằng tiếng Việt"))}
}
