package web

import (
	"testing"
	"time"

	"motcua/directory"
)

// The commune forwards ten dossiers at once, and one after its due date. The district lets all of them lie.
func TestEachOfficeAnswersForItsOwnPart(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	setDay := func(month time.Month, day int) {
		p.setClock(time.Date(2026, month, day, 9, 0, 0, 0, directory.Zone))
	}
	n := p.nodes[commune]
	hai, xa := n.registered(t, "hai.nguyen"), n.officer(t, "xa")
	forward := func(path string) {
		xa.get(path).link("/step").fill("/step").link("/forward").fill("/forward")
		p.carry()
	}
	accept := func() string { return xa.get("/vi/desk/submissions/" + file(t, hai, "")).fill("/accept").path }
	for range 10 {
		forward(accept())
	}
	last := accept()
	n.browser(t).get("/en/procedures/1.001731").omits("Time taken here")
	setDay(time.December, 14)
	xa = n.officer(t, "xa")
	forward(last)
	setDay(time.December, 15)
	n.browser(t).get("/en/procedures/1.001731").sees("Time taken here Longer than the limit", "of the 11 dossiers")

	ctx, portal := t.Context(), p.nodes[island]
	b := portal.browser(t).get("/en/figures/offices/" + string(district)).sees("No statistics of this month")
	must(t, n.Public.Sign(ctx), p.nodes[district].Public.Sign(ctx), n.Public.Ask(ctx, district))
	p.setLine(district, false)
	must(t, portal.Public.Ask(ctx, commune))
	b.get(b.path).sees("on time (0 of 10)", "Requests open and overdue 10", "Requests open and in time 1")
	b.get("/en/figures/offices/"+string(commune)).sees("0/11 settled or overdue", "other offices or bodies 10")
	b.get("/en/figures").sees("0/11 settled or overdue", "0 of 10", "Procedures that are wholly online today")
	b.get("/en/figures/data.json").sees(`"late_elsewhere":10`, `"requests_overdue":10`)
	b.get("/en/figures/data.csv").sees("codes_brought,late_elsewhere,requests_on_time", ",0,0,0,1,10")
}
