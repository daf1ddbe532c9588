package doctor

import (
	"strings"
	"testing"

	"motcua/node/server"
)

func TestWhatIsMissedWithoutTesseractIsSaid(t *testing.T) {
	s := well()
	s.Reading = &server.ReadingStatus{Problem: "Tesseract is not installed"}
	said := recognition(s.Reading)[0]
	explains := strings.Contains(said.Words, "no text layer") && strings.Contains(said.Do, "tesseract-ocr-vie")
	if !explains || Worst(Node(s, now)) != Fine {
		t.Errorf("without Tesseract: %+v", said)
	}
	s.Reading = &server.ReadingStatus{Installed: true, Problem: "Tesseract lacks a language: vie"}
	only(t, "no Vietnamese", Node(s, now), "reading", Doubt)
}
