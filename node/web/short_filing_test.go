package web

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/web/pages/portal"
	"motcua/node/web/pages/reuse"
)

const (
	maritalStatusPage = "/vi/procedures/1.004873"
	haiAddress        = "7 Yersin, " + nhaTrang
	nhaTrang          = "Phường Nha Trang, tỉnh Khánh Hòa"
)

// singleMan are the answers about marital status that neither an account nor a guest's details give.
var singleMan = []string{
	"person.born", "1985", "person.ethnicity", "Kinh", "person.nationality", "Việt Nam",
	"status", "never", "purpose", "loan", "a-had_certificate", "no",
}

var namedControl = regexp.MustCompile(`<(?:input|select|textarea)\b[^>]* name="([^"]+)"[^>]*>`)

// asked lists the controls that the page shows.
func (b *browser) asked() (names []string) {
	for _, m := range namedControl.FindAllStringSubmatch(b.body, -1) {
		if !strings.Contains(m[0], `type="hidden"`) {
			names = append(names, m[1])
		}
	}
	return slices.Compact(names)
}

// begins presses the button of the page that begins a draft.
func (b *browser) begins(typed ...string) *browser {
	b.t.Helper()
	return b.fill("/start", append(typed, portal.Begin, "true")...).sees()
}

// walk is the way of an applicant who presses the main button of each page.
type walk struct{ pages, asked []string }

// toTheCheck goes on from the page shown, and types those of some answers that each page asks.
func (w *walk) toTheCheck(b *browser, answers ...string) *browser {
	b.t.Helper()
	for {
		if slices.Contains(w.pages, b.path) {
			b.t.Fatalf("%s comes again: %s", b.path, b.text())
		}
		w.pages = append(w.pages, b.path)
		if strings.HasSuffix(b.path, "/check") {
			return b
		}

		typed := []string{portal.Begin, "true", "continue", "true"}
		for pair := range slices.Chunk(answers, 2) {
			if slices.Contains(b.asked(), pair[0]) {
				typed = append(typed, pair...)
			}
		}
		w.asked = append(w.asked, b.asked()...)
		b.enter(typed...)
	}
}

func (w *walk) neverAsked(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		if slices.Contains(w.asked, name) {
			t.Errorf("%s is asked; all questions: %v", name, w.asked)
		}
	}
}

// The count runs from the page of the procedure to the confirmation.
func TestMaritalStatusTakesFewPages(t *testing.T) {
	t.Parallel()
	p, account, clerk := onlyOffice(t, firstWard)
	n := p.nodes[firstWard]
	account.get("/vi/account/profile").fill("/profile", "address", haiAddress).sees()

	files := func(b *browser, w *walk, limit int) {
		w.toTheCheck(b, singleMan...).sees("7 Yersin", "Bản thân", "Chưa đăng ký kết hôn")
		if got := strings.Count(b.text(), "đúng sự thật"); got != 1 {
			t.Errorf("declarations = %d, want 1", got)
		}
		pages := append(w.pages, b.fill("/submit").sees("Đã nộp hồ sơ").path)
		t.Logf("%d pages: %v", len(pages), pages)
		if len(pages) > limit {
			t.Errorf("pages = %d, want at most %d", len(pages), limit)
		}

		once := []string{"for", "person.born", "person.ethnicity", "person.nationality", "status"}
		if len(w.asked) < len(once) || !slices.Equal(w.asked[:len(once)], once) {
			t.Errorf("asked = %v, want first %v", w.asked, once)
		}
		w.neverAsked(t, "declaration", "a-self")
	}
	files(account.get(maritalStatusPage).link("/start"), &walk{pages: []string{maritalStatusPage}}, 7)

	sent, guest := n.sendsSMS(t), n.browser(t)
	w := &walk{pages: []string{maritalStatusPage, guest.get(maritalStatusPage).link("/start").path}}
	w.pages = append(w.pages, guest.link("/guest").path)
	guest.fill("/guest", "name", "Võ Nam", "identity", "056085000777", "phone", "0905000777", "address", haiAddress)
	w.pages = append(w.pages, guest.sees("0905000777").path)
	files(guest.fill("/guest", "phone_code", regexp.MustCompile(`\d{8}`).FindString((<-sent).Text)), w, 10)

	clerk.get("/vi/desk/list").link("/desk/submissions/").fill("/accept").sees()
	if got := n.answersOf(0); !strings.Contains(got, `"declaration":true`) {
		t.Errorf("answers = %s, want the declaration", got)
	}
}

func TestBackLeadsPastASkippedPageWhichStillOpens(t *testing.T) {
	t.Parallel()
	_, b, _ := onlyOffice(t, firstWard)
	first := b.get(maritalStatusPage+"/start").begins().sees("Trang 1/4", "Nguyễn Văn Hải").path
	draft, _, _ := strings.Cut(first, "?")
	kept := *b.last()
	b.enter("requester.residence.commune", nhaTrang).isAt(draft + "/questions/3")
	b.sees("Trang 2/4").link("/questions/1").holds("requester.name", "Nguyễn Văn Hải")

	// The browser's Back shows the page that it has kept, or loads its address again.
	b.send(kept, "", nil, "requester.residence.commune", "Xã Diên Khánh, tỉnh Khánh Hòa").isAt(draft + "/questions/3")
	b.get(first).holds("requester.residence.commune", "Xã Diên Khánh, tỉnh Khánh Hòa")

	b.get(draft+"/questions/2").sees(haiNumber, "Bản thân").link("all=1")
	b.enter("requester.paper.issuer", "Bộ Công an").isAt(draft + "/questions/3")
	b.link("/questions/2").holds("requester.paper.issuer", "Bộ Công an")
}

func TestADocumentIsAskedWhereTheCaseNeedsOne(t *testing.T) {
	t.Parallel()
	_, b, _ := onlyOffice(t, firstWard)
	answers := append(slices.Clone(singleMan), "requester.residence.commune", nhaTrang, "a-had_certificate", "yes")

	var w walk
	w.toTheCheck(b.get(maritalStatusPage+"/start"), answers...).sees("Còn thiếu: Giấy xác nhận")
	b.get(w.pages[len(w.pages)-2]).hasSlot("old_certificate", true).sees("Vẫn gửi kèm bản chụp")
}

func TestTheRelationToAnotherPersonIsAskedOnce(t *testing.T) {
	t.Parallel()
	p, b, _ := onlyOffice(t, firstWard)
	for _, c := range []struct{ procedure, relation, want string }{
		{"1.004873", "parent", "đăng ký Con"},
		{"2.000635", "authorised", "đăng ký Người được ủy quyền"},
		{"1.001193", "child", "khai sinh Mẹ"},
	} {
		b.get("/vi/procedures/"+c.procedure+"/start").begins("for", reuse.ForAnother).enter("for", c.relation)
		b.enter("name", sauName, "identity", sauNumber, "date", "01/11/2026").sees("Trang 1/")

		var w walk
		answers := append(p.sampleOf(c.procedure, ""), "child.name", sauName, "mother.born", "1985",
			"person.residence.commune", nhaTrang)
		w.toTheCheck(b, answers...).sees("Quan hệ với người được " + c.want)
		w.neverAsked(t, "requester.relation", "requester.name", "requester.paper.number", "person.name", "declaration")
	}
}

func TestOnlyAChoiceOfOfficesIsAsked(t *testing.T) {
	t.Parallel()
	const birth = "/vi/life/birth/plan?a-foreign_birth=no&a-extra_copies=yes&a-poor_single=no&a-parents=married"
	for _, offices := range [][]directory.OfficeCode{{firstWard}, {firstWard, "H32.22736"}} {
		p := provinceOf(t, khanhhoa.Offices2025(), offices...)
		p.full.Procedures, p.Annexes = procedures2025(), annexes2025()
		b, want := p.nodes[firstWard].registered(t, "hai"), len(offices) > 1

		if got := slices.Contains(b.get(maritalStatusPage+"/start").sees().asked(), "office"); got != want {
			t.Errorf("%d offices: the office is asked = %t", len(offices), got)
		}
		if got := slices.Contains(b.get(birth).link("/offices").asked(), "2_000986-to-office"); got != want {
			t.Errorf("%d offices: the office of a life event is asked = %t", len(offices), got)
		}
		if slices.Contains(b.enter().sees("Nguyễn Văn Hải").asked(), "requester.name") {
			t.Error("a life event asks the account's name")
		}
		p.nodes[firstWard].browser(t).get(birth).link("/offices").link("/guest")
	}
}

func TestAnUnconfirmedPhoneIsNoSuccess(t *testing.T) {
	t.Parallel()
	n := filingProvince(t).nodes[commune]
	for _, b := range []*browser{n.asGuest(t), n.registered(t, "hai")} {
		if !strings.Contains(b.sees("chưa được xác nhận").body, `class="notice warning"`) {
			t.Errorf("%s has no warning", b.path)
		}
	}
}

func TestTheDeskSeesWhoReadsEnglish(t *testing.T) {
	t.Parallel()
	const sign = "Người nộp đọc tiếng Anh"
	for lang, want := range map[string]bool{"en": true, "vi": false} {
		_, b, clerk := onlyOffice(t, firstWard)
		b.get("/" + lang + "/procedures/1.004873/start")
		new(walk).toTheCheck(b, append(slices.Clone(singleMan), "requester.residence.commune", nhaTrang)...).fill("/submit")

		submission := clerk.get("/vi/desk/list").link("/desk/submissions/").path
		pages := []string{clerk.text(), clerk.get(submission + "/refuse").text()}
		dossier := strings.TrimSuffix(clerk.get(submission).fill("/accept").path, "/charge")
		for i, page := range append(pages, clerk.get(dossier).text()) {
			if got := strings.Contains(page, sign); got != want {
				t.Errorf("filed in %s: page %d has the sign = %t", lang, i, got)
			}
		}
	}
}
