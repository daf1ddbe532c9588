package web

import (
	"testing"
	"time"
)

func TestCashThatWasNotClosedIsNamedAfterLaterDays(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.nodes[commune].makeReceipts()
	for range 2 {
		b := p.nodes[commune].officer(t, "xa").get("/vi/desk/counter/copies")
		b.enter("p1-name", "Lê Hai", "p1-pages", "3", "p1-copies", "2").enter()
		p.later(24 * time.Hour)
	}
	p.nodes[commune].officer(t, "xa").get("/vi/desk/cash").sees("chốt quỹ ngày 25/11/2026", "chốt quỹ ngày 26/11/2026")
}
