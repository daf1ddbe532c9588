package web

import (
	"testing"

	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/web/present"
	"motcua/node/web/site"
)

func TestHistoryAcrossOfficesIsInDateOrder(t *testing.T) {
	event := func(place string, minute overview.Millis, office string, k action.Kind, to string) overview.Event {
		return overview.Event{
			Note: place, At: minute * 60_000, Office: overview.RefTo(office), Kind: k, To: overview.RefTo(to),
			Child: office != "ward",
		}
	}

	var v query.Dossier
	v.History = []overview.Event{
		event("1", 100, "ward", action.Consulted, "land"),
		event("6", 400, "land", action.Received, ""),
		event("7", 500, "land", action.Opined, ""),
		event("2", 100, "ward", action.Consulted, "tax"),
		event("3", 98, "tax", action.Received, ""), // its clock is behind
		event("4", 200, "tax", action.Opined, ""),
		event("5", 202, "ward", action.Noted, ""),
		event("8", 498, "ward", action.Noted, ""),   // the land office's clock is ahead
		event("9", 50, "ward", action.StepDone, ""), // its clock was set back
	}

	got := ""
	for _, line := range present.History(&site.Request{Lang: i18n.EN}, v) {
		got += line.Note
	}
	if got != "123456789" {
		t.Errorf("order = %s, want 123456789", got)
	}
}
