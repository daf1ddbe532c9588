package web

import (
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/node/testkit/officetest"
)

func TestACitizenPaysOnceWhileTheOfficeIsOff(t *testing.T) {
	t.Parallel()
	const page = "/vi/dossiers/H32.22327-261125-0001"
	p, desk, citizen := owingProvince(t)
	platform := p.joinPlatform()
	p.Report()
	must(t, p.nodes[commune].Office.Portal.Copies.Update(t.Context()))
	p.Locked(func() { p.Cut[commune] = true })

	citizen = citizen.at(p.nodes[district])
	citizen.get(page).sees("thông tin đến", "phải chờ cơ quan", "0123456789")
	citizen.link("/pay").sees("24.000").fill("/pay")
	platform.Pay(regexp.MustCompile(`http://[^"]+/platform/pay/\w+`).FindString(citizen.body), 0)
	p.later(time.Minute)
	citizen.get(page + "/pay").fill("/pay").sees("không cần nộp lại")
	citizen.get(page).sees("không cần nộp lại").lacks("0123456789")

	p.Locked(func() { p.Cut[commune] = false })
	p.carry()
	must(t, p.nodes[commune].Credits.Turn(t.Context()))
	desk.get("/vi/desk/credits").sees("Đã thu 24.000")
}

func TestAnotherPortalLeadsToTheCentreWhileTheOfficeIsOff(t *testing.T) {
	t.Parallel()
	const page = "/vi/dossiers/H32.22327-261125-0001"
	p, _, citizen := owingProvince(t)
	n := p.nodes[island]
	tables := n.tables(nil)
	tables.Offices = withPortals{p.tables()}
	server := httptest.NewServer(officetest.MustOf(New(n.Office, tables)))
	testenv.Cleanup(t, server.Close)
	citizen.base = server.URL

	for _, off := range []bool{false, true} {
		p.Locked(func() { p.Cut[commune] = off })
		if got := strings.Contains(citizen.get(page).body, "https://H32.568.example"+page); got != off {
			t.Errorf("office off %v: link to the centre %v", off, got)
		}
	}
}
