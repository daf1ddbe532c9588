package storybook_test

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"motcua/node/web/storybook"
)

func get(t *testing.T, h http.Handler, path string, want int) string {
	t.Helper()
	w := httptest.NewRecorder()
	h.ServeHTTP(w, httptest.NewRequest("GET", path, nil))
	if w.Code != want {
		t.Fatalf("%s: status %d, want %d", path, w.Code, want)
	}
	return w.Body.String()
}

func TestTheIndexLeadsToEverySampleWithItsFiles(t *testing.T) {
	h := storybook.New(samples()).Handler()
	index, static := get(t, h, "/", 200), regexp.MustCompile(`/static/[^"]+`)
	for _, s := range samples() {
		if !strings.Contains(index, `href="/`+s.Name+`"`) {
			t.Errorf("the index lacks %s", s.Name)
		}
		shown := get(t, h, "/"+s.Name, 200)
		if !strings.Contains(shown, `<html lang="`+string(s.Frame.Lang)) {
			t.Errorf("%s is in another language", s.Name)
		}
		for _, file := range static.FindAllString(shown, -1) {
			get(t, h, file, 200)
		}
	}
}

func TestFindingAState(t *testing.T) {
	h := storybook.New(samples()).Handler()
	found := get(t, h, "/?q=Search+NONE", 200)
	if !strings.Contains(found, "/en-search-none") || strings.Contains(found, "kiosk") {
		t.Errorf("found %s", found)
	}
	if get(t, h, "/en/sample/search-none", 200) != get(t, h, "/en-search-none", 200) {
		t.Error("the link to the other language leads elsewhere")
	}
	for _, query := range []string{"/?q=kiosk", "/?state=kios"} {
		if !strings.Contains(get(t, h, query, 200), `<iframe src="/vi-kiosk"`) {
			t.Errorf("%s does not show the first state that it finds", query)
		}
	}
	if !strings.Contains(get(t, h, "/?state=nonesuch", 200), "No page or state") {
		t.Error("an unknown state is not reported")
	}
	get(t, h, "/fr-search-none", 404)
}

func TestASampleStaysInView(t *testing.T) {
	h := storybook.New(samples()).Handler()
	for _, line := range []string{"GET /x", "GET /vi/desk", "POST /vi/sign-in", "POST /vi-numbers"} {
		method, path, _ := strings.Cut(line, " ")
		w, r := httptest.NewRecorder(), httptest.NewRequest(method, path, nil)
		r.Header.Set("Referer", "/vi-numbers")
		if h.ServeHTTP(w, r); w.Code != http.StatusNoContent {
			t.Errorf("%s: status %d, so the browser leaves the sample", line, w.Code)
		}
	}
}
