package dashboard

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/tour"
	"motcua/directory"
	"motcua/node/base/i18n"
)

func TestOnlyItsOwnHostAndFormsGetThrough(t *testing.T) {
	served := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
	h := guard(map[string]http.Handler{"localhost:8607": served}, "http://localhost:8607")
	for _, c := range []struct {
		method, host, header, value string
		want                        int
	}{
		{"GET", "LocalHost:8607", "Sec-Fetch-Site", "none", http.StatusNoContent},
		{"POST", "localhost:8607", "Sec-Fetch-Site", "same-origin", http.StatusNoContent},
		{"GET", "stranger.example:8607", "Sec-Fetch-Site", "same-origin", http.StatusMisdirectedRequest},
		{"POST", "stranger.example:8607", "Sec-Fetch-Site", "same-origin", http.StatusMisdirectedRequest},
		{"POST", "localhost:8607", "Sec-Fetch-Site", "cross-site", http.StatusForbidden},
		{"POST", "localhost:8607", "Sec-Fetch-Site", "same-site", http.StatusForbidden},
		{"POST", "localhost:8607", "Origin", "http://localhost:3000", http.StatusForbidden},
	} {
		r, w := httptest.NewRequest(c.method, "http://"+c.host+"/vi/switch", nil), httptest.NewRecorder()
		r.Header.Set(c.header, c.value)
		if h.ServeHTTP(w, r); w.Code != c.want {
			t.Errorf("%v: status %d", c, w.Code)
		}
	}
}

func TestWhereTheClockGoes(t *testing.T) {
	now := time.Date(2026, time.December, 31, 18, 30, 0, 0, time.UTC) // it is 2027 in the province
	for _, c := range []struct{ step, day, want string }{
		{"hour", "", "01/01/2027 02:30"},
		{"day", "", "02/01/2027 01:30"},
		{"week", "", "08/01/2027 01:30"},
		{"year", "", "01/01/2028 08:00"},
		{"", "2027-07-01", "01/07/2027 08:00"},
		{"", " 1/7/2027\u00a0", "01/07/2027 08:00"},
		{"", "31/12/2029", "31/12/2029 08:00"},
		{"", "01/01/2030", "refused.far"},
		{"", "31/12/2026", "refused.back"},
		{"", "30/02/2027", "refused.day"},
		{"month", "", "refused.day"},
	} {
		to, err := destination(now, "2026-10-01", c.step, c.day)
		got := i18n.VI.Time(to)
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%v: got %s", c, got)
		}
	}
}

func TestTheLanguageOfABrowser(t *testing.T) {
	for accepted, want := range map[string]i18n.Lang{
		"": i18n.VI, "vi-VN,vi;q=0.9": i18n.VI, "en-US, VI;q=0.5": i18n.VI, "et,en;q=0.8": i18n.EN,
	} {
		if got := preferred(accepted); got != want {
			t.Errorf("%q: got %s", accepted, got)
		}
	}
}

func TestTheNewestLettersComeFirst(t *testing.T) {
	dir := t.TempDir()
	for name, file := range map[string]string{
		"20261216-100000-sms-a.txt":  "To: 84905000001\n\nold\n",
		"20261216-100001-mail-b.txt": "To: a@demo.invalid\nSubject: Hồ sơ\n\nKính gửi\n\nSubject: no header\n",
		"20261216-100002-sms-c.txt":  "To: 84905000123\n\nHo so\n",
		"20261216-100003-sms-d.txt":  "",
	} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(file), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	want := []letter{{"84905000123", "", "Ho so"}, {"a@demo.invalid", "Hồ sơ", "Kính gửi\n\nSubject: no header"}}
	if got, err := lastLetters(dir, 3); err != nil || !slices.Equal(got, want) {
		t.Errorf("got %q, %v", got, err)
	}
}

// troubledPage has a machine in every state.
func troubledPage(t *testing.T, lang i18n.Lang) string {
	t.Helper()
	d := new(Dashboard)
	if err := d.parse(); err != nil {
		t.Fatal(err)
	}
	s := demo.Status{Servers: []demo.ServerStatus{
		{Name: "dir-1"}, {Name: "dir-2", Up: true, Line: true, Leader: "dir-2"}, {Name: "dir-3"},
	}}
	offices := []string{tour.Home, tour.Ward, tour.Island, tour.Centre, tour.Finance, tour.Land, tour.Committee}
	for i, slug := range offices {
		s.Offices = append(s.Offices, demo.OfficeStatus{
			Slug: slug, Portal: "http://" + slug + ".localhost:8610", Up: i != 1, Line: i > 1, Waiting: i % 3 * 6,
		})
	}
	p := page{Lang: lang, Now: time.Date(2026, time.December, 16, 10, 0, 0, 0, directory.Zone), words: d.words}
	p.Offices, p.Servers = machinesOf(s, func(name string) bool { return name != "dir-1" && name != tour.Ward })
	p.Letters = []letter{{"84905000123", "", "<b>SMS</b>"}, {"a@demo.invalid", "Hồ sơ", "Kính gửi"}}
	for _, person := range tour.Cast() {
		p.Cast = append(p.Cast, member{person, "123456"})
	}
	var b strings.Builder
	if err := d.pages.ExecuteTemplate(&b, "page.html", p); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestThePageHasItsWordsAndShowsLettersAsText(t *testing.T) {
	for _, lang := range i18n.Langs() {
		page := troubledPage(t, lang)
		if wrong := regexp.MustCompile(`⟦.*?⟧|%!.*|ZgotmplZ|<b>SMS`).FindAllString(page, -1); wrong != nil {
			t.Errorf("%s: %q", lang, wrong)
		}
		for _, order := range []string{"heal dien-khanh", "start nha-trang", "cut truong-sa", "start dir-1", "stop dir-3"} {
			if !strings.Contains(page, fmt.Sprintf(`value="%s" role="switch"`, order)) {
				t.Errorf("%s: no switch orders %q", lang, order)
			}
		}
	}
}

func TestEveryButtonEntersAsSomebody(t *testing.T) {
	offered := map[string]bool{}
	button := regexp.MustCompile(`name="visit" value="([^"]*)"`)
	for _, m := range button.FindAllStringSubmatch(troubledPage(t, i18n.VI), -1) {
		offered[m[1]] = true
		if _, path, ok := visitNamed(m[1]); !ok || path == "" {
			t.Errorf("the button %s leads nowhere", m[1])
		}
	}
	for name := range visits {
		if !offered[name] {
			t.Errorf("no button has the visit %s", name)
		}
	}
	if p, _, ok := visitNamed(""); ok {
		t.Errorf("no name enters as %s", p.Login)
	}
}
