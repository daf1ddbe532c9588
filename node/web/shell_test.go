package web

import (
	"encoding/json"
	"html"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode/utf8"

	"motcua/directory"
)

var (
	railPart  = regexp.MustCompile(`(?s)<nav class="rail".*?</nav>`)
	railLinks = regexp.MustCompile(`<li><a href="/vi/desk([^"]*)"( aria-current)?`)
)

// rail returns the addresses in the rail, below /vi/desk, and the one that is marked.
func (b *browser) rail() (all []string, here string) {
	for _, m := range railLinks.FindAllStringSubmatch(railPart.FindString(b.body), -1) {
		at := html.UnescapeString(m[1])
		if all = append(all, at); m[2] != "" {
			here = at
		}
	}
	return all, here
}

var filtersPart = regexp.MustCompile(`(?s)<nav class="chips attention.*?</nav>`)

// filterCounts fails unless the work list has a filter that leads to a page, with a count.
func (b *browser) filterCounts(at, want string) *browser {
	b.t.Helper()
	work := *b
	filters := filtersPart.FindString(work.get(firstPage).body)
	for _, link := range countLinks(b.t, &browser{t: b.t, status: work.status, body: filters}) {
		if link.to == "/vi"+at && strconv.Itoa(link.n) == want {
			return b
		}
	}
	b.t.Errorf("the work list does not count %s at %s: %s", want, at, filters)
	return b
}

// only signs somebody in who has one role in the commune.
func (p *province) only(t *testing.T, role directory.Role) *browser {
	p.staff(string(role), commune)
	a := p.Accounts[string(role)]
	a.Grants = []directory.Grant{{Office: commune, Role: role}}
	p.putAccount(a)
	return p.nodes[commune].officer(t, string(role))
}

func TestTheRailHasTheWorkOfOnesRoles(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	for role, want := range map[directory.Role]struct{ has, lacks []string }{
		directory.DeskOfficer: {[]string{"/counter", "/cash"}, []string{"/lead", "/staff", "/outbox"}},
		directory.Specialist:  {[]string{"/outgoing"}, []string{"/counter", "/cash", "/lead"}},
		directory.Signatory:   {[]string{"/lead", "/team"}, []string{"/counter", "/cash", "/keys"}},
	} {
		b := p.only(t, role)
		rail, _ := b.rail()
		for _, at := range slices.Concat(want.has, want.lacks) {
			if slices.Contains(rail, at) != slices.Contains(want.has, at) {
				t.Errorf("%s: %s in the rail %q", role, at, rail)
			}
		}
		// Whatever the rail and the two lists of pages offer opens, and a page of the rail is marked there.
		for _, list := range []string{"/vi/desk/menu", "/vi/desk/settings"} {
			for _, at := range b.get(list).links {
				below, atDesk := strings.CutPrefix(at, "/vi/desk/")
				if !atDesk {
					continue
				}
				_, here := b.get(at).sees().rail()
				if slices.Contains(rail, "/"+below) && here != "/"+below && b.path == at {
					t.Errorf("%s: at %s the rail marks %q", role, at, here)
				}
			}
		}
	}
}

var (
	listedPages = regexp.MustCompile(`<li><a href="(/vi/desk/[^"]*)"><svg.*?</svg><span><b>([^<]*)</b>`)
	pageHeading = regexp.MustCompile(`<h1[^>]*>([^<:]*)`) // after a colon it says which part is shown
)

func TestAPageHasOneName(t *testing.T) {
	t.Parallel()
	const railLine = 21 // letters that fit beside an icon
	p := newProvince(t)
	for _, role := range []directory.Role{directory.DeskOfficer, directory.Signatory, directory.Admin} {
		b := p.only(t, role)
		for _, list := range []string{"/vi/desk/menu", "/vi/desk/settings"} {
			pages := listedPages.FindAllStringSubmatch(railPart.ReplaceAllString(b.get(list).body, ""), -1)
			if len(pages) == 0 {
				t.Fatalf("%s: no pages in %s", role, list)
			}
			for _, m := range pages {
				at, name := html.UnescapeString(m[1]), m[2]
				if heading := pageHeading.FindStringSubmatch(b.get(at).body); strings.TrimSpace(heading[1]) != name {
					t.Errorf("%s is listed as %q and headed %q", at, name, heading[1])
				}
				if list == "/vi/desk/menu" && utf8.RuneCountInString(name) > railLine {
					t.Errorf("%q is too long for the rail", name)
				}
			}
		}
	}
}

func TestAClerkWhoRecordsAComplaintIsNotItsSender(t *testing.T) {
	t.Parallel()
	b := newProvince(t).only(t, directory.DeskOfficer).get("/vi/desk/complaints/new")
	if strings.Contains(strings.ToLower(b.sees("Ghi nhận phản ánh").text()), "ông/bà") {
		t.Errorf("the form addresses the clerk as the citizen: %s", b.text())
	}
}

func TestStaffChooseTheSizeOfText(t *testing.T) {
	t.Parallel()
	b := newProvince(t).only(t, directory.Specialist).get("/vi/desk/settings")
	for _, c := range [][2]string{{"largest", "largest"}, {`x"><b`, "largest"}, {"usual", "usual"}} {
		if b.fill("/settings", "size", c[0]); !strings.Contains(b.body, ` text-`+c[1]+`">`) {
			t.Errorf("after %q the text is not %s", c[0], c[1])
		}
	}
}

func TestOneBoxFindsByAnything(t *testing.T) {
	t.Parallel()
	_, an, _, _ := threeAccepted(t)
	const code = "H32.22327-261125-0002"
	for _, typed := range []string{
		haiCard, "]Q1" + haiCard, "056 185 000 123", "0905.123.456", "+84 905 123 456", "nguyen van hai", "HẢI\u00a0",
	} {
		an.get("/vi/desk/cash").fill("/find", "find", typed).sees("3 hồ sơ", "Nguyễn Văn Hải")
		if at, _ := url.QueryUnescape(an.path); regexp.MustCompile(`(?i)056185|905123|h[aả]i`).MatchString(at) {
			t.Errorf("the address %s tells who was looked for", at)
		}
	}
	dossier := an.fill("/find", "find", " "+strings.ToLower(code)).sees(code).path
	if !strings.HasPrefix(dossier, "/vi/desk/dossiers/") {
		t.Fatalf("a code leads to %s", dossier)
	}
	an.fill("/find", "find", "056185000123||Nguyễn Văn Hải|").says("quét")
	an.fill("/find", "find", strings.Repeat("a ", 2000)).says("Có nội dung cần sửa")
	an.fill("/find", "find", "<b>Không Ai</b>").sees("0 hồ sơ")
}

func TestTheBoxSuggestsDossiersAndPages(t *testing.T) {
	t.Parallel()
	_, an, _, _ := threeAccepted(t)
	suggested := func(b *browser, typed string) (hits []struct{ About, URL string }) {
		f := b.get("/vi/desk").form("/find")
		f.action += "/suggest"
		must(t, json.Unmarshal([]byte(b.send(f, "", nil, "find", typed).body), &hits))
		return hits
	}
	if hits := suggested(an, "van hai"); len(hits) != 3 || !strings.Contains(hits[0].About, "Nguyễn Văn Hải") {
		t.Errorf("a name suggests %v", hits)
	}
	if hits := suggested(an, "chot qu"); len(hits) != 1 || hits[0].URL != "/vi/desk/cash" {
		t.Errorf("the name of a page suggests %v", hits)
	}
	if hits := suggested(an, "nhan su"); len(hits) != 0 {
		t.Errorf("a page for admins is suggested to an officer: %v", hits)
	}
}
