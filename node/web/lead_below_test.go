package web

import (
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/casework/counter"
	"motcua/node/dossier"
	"motcua/node/oversight/statistics/below"
	"motcua/node/oversight/statistics/goals"
)

func TestALeaderSumsTheOfficesBelow(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("huyen", district)
	p.staff("xa", commune)
	who := dossier.Applicant{Name: "Trần Thị Sáu", Identity: "056150000123"}
	visit := counter.Visit{Procedure: "1.001193", Applicant: who}
	s, err := p.nodes[commune].Reception.Receive(t.Context(), p.Accounts["xa"], visit, "")
	must(t, err)
	p.later(7 * 24 * time.Hour)

	const sum = "Open, past the first due date 1"
	head := p.nodes[district].officer(t, "huyen").get("/en/desk/lead").sees(sum).omits("No answer")
	head.link("/lead/below?cell=overdue").sees(s.Code).omits(who.Name).link("/raised/urge").sees(s.Code)
	head.get("/en/desk/figures/offices").link("/lead/below?cell=received").sees(s.Code)
	head.get("/en/desk/lead/below?cell=none").stuck(404)

	// Nobody looks upwards.
	p.nodes[commune].officer(t, "xa").get("/en/desk/lead/below?cell=open&office=" + string(district)).stuck(404)
	q := below.Question{From: "2026-11-01", To: "2026-12-31"}
	asker := below.Service{Env: p.nodes[commune].Env, Asker: &p.nodes[commune].Asker}
	if asker.Ask(t.Context(), []directory.OfficeCode{district}, q)[0].Fresh {
		t.Error("the district answers a commune")
	}

	p.setLine(commune, false)
	head.get("/en/desk/lead").sees(sum, "No answer", "(as of ")
}

func TestTheProvinceSetsItsOwnGoals(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.Annexes = append(p.Annexes, directory.Annex{Name: goals.Annex, From: "2026-12-01", Body: []byte(`{"online": 45}`)})

	head := p.nodes[commune].officer(t, "xa")
	head.get("/en/desk/lead?to=2026-11-30").sees("Wholly online – the goal is 30", "the goal is 80")
	head.get("/en/desk/lead").sees("Wholly online – the goal is 45").omits("the goal is 80")
	head.get("/en/figures").sees("30 % less time", "100 % of interlinked work electronic", "over 80 % satisfied")
}
