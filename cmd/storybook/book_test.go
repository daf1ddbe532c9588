package main

import (
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"motcua/node/page/sample"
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
	h := newBook(sample.All()).routes()
	index, static := get(t, h, "/", 200), regexp.MustCompile(`/static/[^"]+`)
	for _, s := range sample.All() {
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
	h := newBook(sample.All()).routes()
	found := get(t, h, "/?q=Search+NONE", 200)
	if !strings.Contains(found, "/en-search-none") || strings.Contains(found, "kiosk") {
		t.Errorf("found %s", found)
	}
	if get(t, h, "/en/sample/search-none", 200) != get(t, h, "/en-search-none", 200) {
		t.Error("the link to the other language leads elsewhere")
	}
	get(t, h, "/?state=unknown", 404)
	get(t, h, "/fr-search-none", 404)
}
