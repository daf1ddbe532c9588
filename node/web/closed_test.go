package web

import (
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/web/site"
)

func TestAClosedOfficeSendsPeopleToItsSuccessor(t *testing.T) {
	t.Parallel()
	const closed = "Vĩnh Hòa đã kết thúc hoạt động từ ngày 01/12/2026"
	p := newProvince(t)
	kiosk := acceptedAtCommune(t, p).get("/vi/desk/hall").fill("/kiosk")
	take := kiosk.form("/take")
	p.carry()
	p.Closed = successors{commune: {island}}
	p.later(5 * 24 * time.Hour)
	b := p.nodes[commune].browser(t).get("/vi/").sees("Giờ làm việc") // its last day
	b.get("/vi/procedures/" + funeral).sees("nộp trực tiếp")
	p.later(24 * time.Hour)
	for _, path := range []string{"/", "/search", "/procedures/" + funeral, "/track", "/register", "/reset", "/hall"} {
		words := b.get("/vi"+path).sees(closed, "Trường Sa").text()
		for _, invites := range []string{"Giờ làm việc", "tại cơ quan này", "nộp trực tiếp"} {
			if strings.Contains(words, invites) {
				t.Errorf("%s says %q", path, invites)
			}
		}
	}
	kiosk.send(take, "", nil, "line", "0").sees(closed)
	if h, err := p.nodes[commune].Lobby.Hall(); err != nil || len(h.Queue) > 0 {
		t.Errorf("a number was given: %v %v", h.Queue, err)
	}
	b.get("/vi/sign-in").fill("/sign-in", "login", "hai.nguyen", "password", password)
	if to := b.get("/vi/procedures/" + funeral + "/start").form("/start").values.Get("office"); to != string(island) {
		t.Errorf("a dossier is proposed to go to %q", to)
	}
	elsewhere := p.nodes[district].browser(t).get("/vi/sign-in")
	elsewhere.fill("/sign-in", "login", "hai.nguyen", "password", password)
	elsewhere.get("/vi/dossiers").link("/dossiers/H32").sees(closed, "Trường Sa")
}

// withPortals is the directory with the address of a portal for every node.
type withPortals struct{ pageTables }

func (withPortals) Node(c directory.OfficeCode) (directory.Node, bool) {
	return directory.Node{Office: c, Portal: "https://" + string(c) + ".example/"}, true
}

func TestASuccessorThatHasClosedIsPassedOver(t *testing.T) {
	t.Parallel()
	p := provinceOf(t, allOffices())
	p.Closed = successors{commune: {district}, district: {island}}
	got := site.ClosedOffice(withPortals{p.tables()}, i18n.EN, commune, lastOpen.AddDays(1)).Successors
	if len(got) != 1 || got[0].Portal != "https://H32.22736.example/en/" {
		t.Errorf("people are sent to %+v", got)
	}
}
