package web

import (
	"testing"

	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/site"
	"motcua/node/internal/ui/present"
	"motcua/node/sheet"
	"motcua/node/text"
	"motcua/node/view"
)

func TestAStepElsewhereIsNotInProgressBeforeItIsSent(t *testing.T) {
	ward, land, tax := sheet.RefTo("ward"), sheet.RefTo("land"), sheet.RefTo("tax")
	for _, c := range []struct {
		name              string
		at, asked, holder sheet.Ref
		status            dossier.Status
		want              string
	}{
		{"own step", ward, land, ward, dossier.StatusProcessing, ""},
		{"not sent", land, tax, ward, dossier.StatusProcessing, "To come"},
		{"waits for an opinion", land, tax, ward, dossier.StatusWaiting, "To come"},
		{"beside a request", land, tax, tax, dossier.StatusProcessing, "To come"},
		{"sent back", land, land, ward, dossier.StatusProcessing, "To come"},
		{"sent", land, land, land, dossier.StatusWaiting, "In progress"},
	} {
		v := view.Dossier{Office: ward, Holder: c.holder, Status: c.status}
		v.History = []sheet.Event{{Kind: act.Requested, To: c.asked}}

		got := present.StepOf(&site.Request{Lang: text.EN}, v, sheet.Step{Office: c.at, State: sheet.StepCurrent})
		if got.Label != c.want {
			t.Errorf("%s: label = %q, want %q", c.name, got.Label, c.want)
		}
	}
}

func TestADossierSentOnPaperIsAtTheOutsideBody(t *testing.T) {
	v := view.Dossier{Status: dossier.StatusWaiting}
	v.Steps = []sheet.Step{{State: sheet.StepDone, Body: "Công an"}, {State: sheet.StepSent, Body: "Sở Nội vụ"}}

	if got := present.HolderName(&site.Request{Lang: text.VI}, v.Summary(), v.Holder); got != "Sở Nội vụ" {
		t.Errorf("holder = %q, want Sở Nội vụ", got)
	}
}

func TestAnOutsideStepIsOnlyRecordedByTheClerk(t *testing.T) {
	for _, c := range []struct{ body, by, want string }{
		{"", "Lan", "Lan"},
		{"Sở Nội vụ", "Lan", "recorded by Lan"},
		{"Sở Nội vụ", "", ""},
	} {
		step := sheet.Step{State: sheet.StepDone, Body: c.body, By: c.by}
		if got := present.StepOf(&site.Request{Lang: text.EN}, view.Dossier{}, step).By; got != c.want {
			t.Errorf("body %q: by = %q, want %q", c.body, got, c.want)
		}
	}
}
