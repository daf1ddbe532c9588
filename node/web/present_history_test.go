package web

import (
	"testing"

	"motcua/node/act"
	"motcua/node/internal/site"
	"motcua/node/internal/ui/present"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/view"
)

func TestHistoryAcrossOfficesIsInDateOrder(t *testing.T) {
	event := func(place string, minute sheet.Millis, office string, k act.Kind, to string) sheet.Event {
		return sheet.Event{
			Note: place, At: minute * 60_000, Office: sheet.RefTo(office), Kind: k, To: sheet.RefTo(to),
			Child: office != "ward",
		}
	}

	var v view.Dossier
	v.History = []sheet.Event{
		event("1", 100, "ward", act.Consulted, "land"),
		event("6", 400, "land", act.Received, ""),
		event("7", 500, "land", act.Opined, ""),
		event("2", 100, "ward", act.Consulted, "tax"),
		event("3", 98, "tax", act.Received, ""), // its clock is behind
		event("4", 200, "tax", act.Opined, ""),
		event("5", 202, "ward", act.Noted, ""),
		event("8", 498, "ward", act.Noted, ""),   // the land office's clock is ahead
		event("9", 50, "ward", act.StepDone, ""), // its clock was set back
	}

	got := ""
	for _, line := range present.History(&site.Request{Lang: text.EN}, v) {
		got += line.Note
	}
	if got != "123456789" {
		t.Errorf("order = %s, want 123456789", got)
	}
}
