package doctor

import "motcua/node/server"

// recognition tells whether scans are read. An office may do without, so a machine that lacks Tesseract is fine.
func recognition(s *server.ReadingStatus) []Finding {
	const missed = ": scans get no text layer, nothing is proposed from them, and the search does not find their words"
	const install = "apt install tesseract-ocr tesseract-ocr-vie"
	switch {
	case s == nil:
		return nil
	case !s.Installed:
		return []Finding{{"reading", Fine, s.Problem + missed, "to have them read: " + install}}
	case s.Problem != "":
		return []Finding{{"reading", Doubt, s.Problem + missed, install}}
	}
	return []Finding{{Check: "reading", Grade: Fine, Words: "Tesseract reads the scans, in Vietnamese"}}
}
