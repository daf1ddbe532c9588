package main

import (
	"strings"
	"testing"

	"motcua/cmd/internal/doctor"
	"motcua/directory/health"
	"motcua/node/server"
)

func TestWhatIsMissedWithoutTesseractIsSaid(t *testing.T) {
	s := healthyNode()
	s.Reading = &server.ReadingStatus{Problem: "Tesseract is not installed"}
	said := findingOf(t, "reading", doctor.Node(s, checkedAt))
	explains := strings.Contains(said.Words, "no text layer") && strings.Contains(said.Do, "tesseract-ocr-vie")
	if !explains || doctor.Worst(doctor.Node(s, checkedAt)) != health.Fine {
		t.Errorf("without Tesseract: %+v", said)
	}
	s.Reading = &server.ReadingStatus{Installed: true, Problem: "Tesseract lacks a language: vie"}
	findsOnly(t, "no Vietnamese", doctor.Node(s, checkedAt), "reading", health.Doubt)
}
