package web

import (
	"testing"

	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/web/present"
	"motcua/node/web/site"
)

func TestAStepElsewhereIsNotInProgressBeforeItIsSent(t *testing.T) {
	ward, land, tax := overview.RefTo("ward"), overview.RefTo("land"), overview.RefTo("tax")
	for _, c := range []struct {
		name              string
		at, asked, holder overview.Ref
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
		v := query.Dossier{Office: ward, Holder: c.holder, Status: c.status,
			History: []overview.Event{{Kind: action.Requested, To: c.asked}}}

		got := present.StepOf(&site.Request{Lang: i18n.EN}, v, overview.Step{Office: c.at, State: overview.StepCurrent})
		if got.Label != c.want {
			t.Errorf("%s: label = %q, want %q", c.name, got.Label, c.want)
		}
	}
}

func TestADossierSentOnPaperIsAtTheOutsideBody(t *testing.T) {
	v := query.Dossier{Status: dossier.StatusWaiting,
		Steps: []overview.Step{{State: overview.StepDone, Body: "Công an"}, {State: overview.StepSent, Body: "Sở Nội vụ"}}}

	if got := present.HolderName(&site.Request{Lang: i18n.VI}, v.Summary(), v.Holder); got != "Sở Nội vụ" {
		t.Errorf("holder = %q, want Sở Nội vụ", got)
	}
}

func TestAnOutsideStepIsOnlyRecordedByTheClerk(t *testing.T) {
	for _, c := range []struct{ body, by, want string }{
		{"", "Lan", "Lan"},
		{"Sở Nội vụ", "Lan", "recorded by Lan"},
		{"Sở Nội vụ", "", ""},
	} {
		step := overview.Step{State: overview.StepDone, Body: c.body, By: c.by}
		if got := present.StepOf(&site.Request{Lang: i18n.EN}, query.Dossier{}, step).By; got != c.want {
			t.Errorf("body %q: by = %q, want %q", c.body, got, c.want)
		}
	}
}
