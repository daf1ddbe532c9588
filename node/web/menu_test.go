package web

import (
	"slices"
	"strings"
	"testing"

	"motcua/directory"
)

func TestTheListOfPagesFoldsWhatOneDoesNotUse(t *testing.T) {
	t.Parallel()
	const most = 13
	p := newProvince(t)
	for role, want := range map[directory.Role]struct{ open, folded, absent []string }{
		directory.DeskOfficer: {
			[]string{"/mandates", "/team"}, []string{"/messages", "/ministries", "/credits", "/hall"},
			[]string{"/counter", "/cash", "/registers"},
		},
		directory.Signatory: {[]string{"/outages", "/complaints"}, []string{"/signing"}, []string{"/lead", "/team"}},
	} {
		page := railPart.ReplaceAllString(p.only(t, role).get("/vi/desk/menu").body, "")
		open, folded, _ := strings.Cut(page, `<details id="rest">`)
		if n := len(listedPages.FindAllString(open, -1)); n > most {
			t.Errorf("%s: open entries = %d, want at most %d", role, n, most)
		}

		for part, paths := range map[string][]string{open: want.open, folded: want.folded} {
			for _, path := range paths {
				if !strings.Contains(part, `href="/vi/desk`+path+`"`) {
					t.Errorf("%s: %s is not in its part of the list", role, path)
				}
			}
		}
		for _, path := range want.absent {
			if strings.Contains(page, `href="/vi/desk`+path+`"`) {
				t.Errorf("%s: %s is listed, though the sidebar leads to it", role, path)
			}
		}
	}
}

func TestTheSidebarHasAtMostSevenEntries(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("all", commune)
	all := p.nodes[commune].officer(t, "all")
	if rail, _ := all.rail(); len(rail) != 7 {
		t.Errorf("with all roles the sidebar has %q, want seven entries", rail)
	}
	all.get("/vi/desk/menu").link("/desk/team") // it has found no room

	clerk := p.only(t, directory.DeskOfficer)
	want := []string{"/counter", "/certify", "/return", "", "/list?scope=all&view=progress", "/cash", "/settings"}
	if rail, _ := clerk.rail(); !slices.Equal(rail, want) {
		t.Errorf("the clerk's sidebar has %q, want %q", rail, want)
	}
	if _, here := clerk.railed("/cash").sees("Sổ sách và quỹ").link("/desk/registers").rail(); here != "/cash" {
		t.Errorf("at the registers the sidebar marks %q", here)
	}
}

func TestTheWorkListHasAFilterForEachQueueWithWork(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.get(firstPage).omits("Việc của tôi").omits("Chưa ai nhận")

	at := b.takesIn(1, birthAlone)
	b.get(firstPage).sees("Việc cần làm 1", "Việc của tôi: 1", "Chưa ai nhận: 1").omits("Trả kết quả: ")
	b.link("view=unclaimed").sees("Việc của tôi: 1", firstCode).first(`(aria-current="true">Chưa ai nhận)`)
	b.link("/desk/dossiers/").omits("Việc của tôi: 1")
	p.setLine(commune, true)
	p.only(t, directory.DeskOfficer).get(firstPage).omits("Chưa ai nhận:")

	b.decides(at, "1", pdf)
	b.get(firstPage).sees("Trả kết quả: 1").omits("Việc của tôi")
}

func TestTheHallJoinsTheCounterOnceItIsUsed(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	clerk := p.only(t, directory.DeskOfficer)
	if slices.Contains(clerk.get(counterPath).links, "/vi/desk/hall") {
		t.Error("the counter leads to a hall that nobody uses")
	}

	_, err := p.nodes[commune].Lobby.TakeNumber(t.Context(), 0, false, "first")
	must(t, err)
	if _, here := clerk.get(counterPath).link("/desk/hall").rail(); here != "/counter" {
		t.Errorf("in the hall the sidebar marks %q", here)
	}
}

func TestReportsOfferThisMonthAndThisWeek(t *testing.T) {
	t.Parallel()
	head := newProvince(t).only(t, directory.Signatory).get("/vi/desk/lead") // on Wednesday, 25 November
	head.sees("Tháng 11/2026 Quý IV/2026 Năm 2026 Tuần này Kỳ khác Tháng 12/2026 15/11/2026 – 14/12/2026")
	head.link("from=2026-10-15").sees("15/10/2026 – 14/11/2026 (kỳ theo quy định)")
	head.link("lead?from=2026-11-23").sees("23/11/2026 – 29/11/2026").omits("kỳ theo quy định")
}

func TestARowOfTheFirstPageLeadsToItsNextAction(t *testing.T) {
	t.Parallel()
	_, _, b := onlyOffice(t, firstWard)
	at := b.beginsVisit(hoaCard, statusCode).confirms().stores().first(`(/vi/desk/dossiers/\w+)`)
	b.get("/vi/desk").link("/proceed/").isAt(at + "/draft")
}
