package cmd

import (
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"

	"motcua/node/testkit/browser"
)

const pageWithForms = `<form action="/search"><input name="q"></form>
<main><form action="plain">
<input type="hidden" name="id" value="1"><input type="hidden" name="id" value="2">
<input name="off" value="x" disabled><input value="nameless"><input name="typed" value="old">
<input type="checkbox" name="tick" value="a"><input type="checkbox" name="tick" value="b" checked>
<select name="first"><option value="a"><option value="b"></select>
<select name="chosen"><option value="a"><option value="b" selected></select>
<textarea name="note">a&amp;b</textarea><button formmethod="post" name="do" value="save"></button></form>
<form action="/upload" method="post" enctype="multipart/form-data">
<input name="typed"><input type="file" name="scan"><input name="pin" value="1234"></form></main>`

// echoSite redirects to pageWithForms, and answers each of its forms with what was sent.
func echoSite() http.Handler {
	mux := http.NewServeMux()
	mux.Handle("GET /{$}", http.RedirectHandler("/desk/page", http.StatusSeeOther))
	mux.HandleFunc("GET /desk/page", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		io.WriteString(w, pageWithForms)
	})
	mux.HandleFunc("POST /desk/plain", func(w http.ResponseWriter, r *http.Request) {
		r.ParseForm()
		io.WriteString(w, r.PostForm.Encode())
	})
	mux.HandleFunc("POST /upload", func(w http.ResponseWriter, r *http.Request) {
		parts, err := r.MultipartReader()
		if err != nil {
			return
		}
		for part, err := parts.NextPart(); err == nil; part, err = parts.NextPart() {
			content, _ := io.ReadAll(part)
			fmt.Fprintf(w, "%s(%s)=%s;", part.FormName(), part.FileName(), content)
		}
	})
	return mux
}

func TestFormsAreSentAsABrowserSendsThem(t *testing.T) {
	site := httptest.NewServer(echoSite())
	defer site.Close()
	load := func(r *http.Request, err error) *browser.Page {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		page, err := browser.Load(site.Client(), r)
		if err != nil {
			t.Fatal(err)
		}
		return page
	}

	page := load(http.NewRequest(http.MethodGet, site.URL, nil))
	if _, found := page.Root().FindForm("/search"); found {
		t.Error("found a form that does not post")
	}

	scan := browser.File{Control: "scan", Name: "a.pdf", Content: []byte("PDF")}
	for action, want := range map[string]string{
		"plain":  "chosen=b&first=a&id=1&id=2&note=a%26b&tick=b&typed=mine",
		"upload": "typed()=mine;scan(a.pdf)=PDF;pin()=1234;",
	} {
		form, found := page.Main().FindForm(action)
		if !found {
			t.Fatalf("no form for %s", action)
		}

		form.Fill("typed", "mine")
		if got := load(form.Request(t.Context(), page.URL.String(), scan)).Body; got != want {
			t.Errorf("%s sent %q, want %q", action, got, want)
		}
	}
}
