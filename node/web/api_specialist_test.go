package web

import (
	"cmp"
	"encoding/json"
	"maps"
	"motcua/directory"
	"motcua/node/web/site"
	"net/http"
	"os"
	"strings"
	"testing"
)

func TestAProgramsDraftJoinsTheSigningQueue(t *testing.T) {
	t.Parallel()
	p, _, officer := onlyOffice(t, firstWard)
	program := p.nodes[firstWard].apiClient(t, directory.Specialist)
	at := "/dossiers/" + program.call(t, "/dossiers", `{"procedure": "1.014848", "channel": "in_person",
		"applicant": {"name": "Võ Biển"}}`, http.StatusCreated).ID

	program.call(t, at+"/propose", `{"outcome": "rejected"}`, http.StatusBadRequest)
	program.call(t, at+"/propose", `{"outcome": "approved", "text": "Điều 1. Đồng ý."}`, http.StatusOK)
	officer.get(queuePage).link("/review").sees("Võ Biển", "Điều 1. Đồng ý.")
}

func TestAProgramReadsAndFilesWhatTheCounterHasEntered(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	b.entersAlcohol().receivesChosen()
	code, program := p.nodes[firstWard].roots()[0].Procedure, p.nodes[firstWard].apiClient(t)

	program.call(t, "/procedures/"+code, "", http.StatusOK)
	if got := program.call(t, "/procedures/"+code+"/terms", "", http.StatusOK); got.Limit.Amount != 10 {
		t.Errorf("limit = %v, want the 10 days that were entered", got.Limit)
	}
	program.call(t, "/dossiers", `{"procedure": "`+code+`", "channel": "in_person", "applicant": {"name": "Võ Biển"}}`,
		http.StatusCreated)
}

func TestARegistersEntryThroughTheAPIGivesTheResult(t *testing.T) {
	t.Parallel()
	p, _, _ := onlyOffice(t, firstWard)
	program := p.nodes[firstWard].apiClient(t, directory.Specialist)
	at := "/dossiers/" + program.call(t, "/dossiers", `{"procedure": "1.001193", "channel": "in_person",
		"applicant": {"name": "Võ Biển"}}`, http.StatusCreated).ID

	entry := `{"number": "12", "day": "` + string(p.nodes[firstWard].Today()) + `"}`
	if got := program.call(t, at+"/register", entry, http.StatusOK); got.Phase != "unsigned" {
		t.Errorf("phase = %q, want a result that waits for the pen", got.Phase)
	}
}

func TestAProgramHearsOfAFilingAtTheCentreAndProposesItsMemorandum(t *testing.T) {
	t.Parallel()
	p, applicant, _, director := inboxProvince(t, centreReceives)
	p.addNodes(deciding)
	program := p.nodes[appraising].apiClient(t, directory.Specialist)
	applicant.filesInvestment()
	p.carry()

	announce := p.nodes[appraising].CentreInbox.Module().Jobs()[0].Do
	must(t, announce(t.Context()), announce(t.Context()))
	events := program.call(t, "/events?after=0", "", http.StatusOK).Items
	if len(events) != 1 || events[0].Type != "vn.motcua.dossier.handed_in" {
		t.Fatalf("events = %+v, want one filing", events)
	}
	program.call(t, "/dossiers/"+events[0].ID+"/accept", "{}", http.StatusOK)
	p.carry()

	must(t, announce(t.Context()))
	for _, e := range program.call(t, "/events?after=0", "", http.StatusOK).Items {
		if e.Type != "vn.motcua.dossier.requested" && e.Type != "vn.motcua.dossier.received" {
			t.Errorf("after the acceptance, an event is %s", e.Type)
		}
	}

	part := program.call(t, "/dossiers?list=work", "", http.StatusOK).Items[0].ID
	at := "/dossiers/" + part + "/propose"
	got := program.call(t, at, `{"outcome": "approved"}`, http.StatusBadRequest)
	if !strings.Contains(got.Detail, "/text") {
		t.Errorf("detail = %q, want the member that is missing", got.Detail)
	}
	program.call(t, at, `{"outcome": "approved", "text": "Đủ điều kiện.", "decision_text": "Điều 1."}`, http.StatusOK)
	director.get(queuePage).link("/review").sees("Tờ trình", "Dự thảo")
}

// pagesAlone says of each action of the desk on a dossier which operation does the same, or why none does.
var pagesAlone = map[string]string{
	"dossiers/{chain}/{act}":         "TestEveryActHasAnOperation compares these",
	"dossiers/{chain}/draft":         "/dossiers/{id}/propose",
	"dossiers/{chain}/strike/{scan}": "/dossiers/{id}/strike",
	"by-hand/{chain}/{ref}":          "/dossiers/{id}/signed",
	"return/{chain}/{act}":           "/dossiers/{id}/return",

	"work/{chain}/claim":  "a program has no list of its own",
	"work/{chain}/assign": "who works on a dossier is for its office's staff",
	"work/{chain}/note":   "programs never see internal notes",
	"work/{chain}/urge":   "leaders urge people",

	"dossiers/{chain}/review/tick": "a person reviews a draft",
	"dossiers/{chain}/review/back": "a person reviews a draft",
	"outgoing/issue/{chain}/back":  "the records clerk reviews a signed document",
	"dossiers/{chain}/stands":      "a signatory compares a result with a correction",
	"certify/settle/{chain}":       "staff confirm certifications at the desk",
	"ministries/entered/{chain}":   "an officer confirms what was typed into a ministry's system",

	"returns/{chain}":            "a desk hands paper to a person",
	"return/{chain}/replacement": "a desk hands paper to a person",
	"return/{chain}/came_back":   "a desk hands paper to a person",
}

// The API's own test compares its operations with the table of actions. This one finds the pages beside that table.
func TestEveryPageThatActsOnADossierHasAnOperationOrAReason(t *testing.T) {
	t.Parallel()
	p, _, _ := onlyOffice(t, firstWard)
	var api struct{ Paths map[string]any }
	file, err := os.ReadFile("../../deploy/openapi.json")
	must(t, err, json.Unmarshal(file, &api))

	host, err := site.NewHost(p.nodes[firstWard].Office, site.Node{})
	must(t, err)
	must(t, MountFeatures(host))

	unseen := maps.Clone(pagesAlone)
	for _, route := range host.Routes() {
		page, acts := strings.CutPrefix(route, "POST /desk/")
		if !acts || !strings.Contains(page, "{chain}") {
			continue
		}

		said := cmp.Or(pagesAlone[page], "/"+strings.Replace(page, "{chain}", "{id}", 1))
		if strings.HasPrefix(said, "/") && api.Paths[said] == nil {
			t.Errorf("%s: the API has no %s; add it, or a reason to pagesAlone", page, said)
		}
		delete(unseen, page)
	}
	if len(unseen) > 0 {
		t.Errorf("no page has these addresses: %v", unseen)
	}
}
