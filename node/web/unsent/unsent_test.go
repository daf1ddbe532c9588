package unsent

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/url"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
)

var noon = time.Date(2026, 11, 25, 12, 0, 0, 0, time.UTC)

func TestAStampNamesItsOwner(t *testing.T) {
	s := Stamps{[]byte("secret")}
	page := s.Stamp([]byte(`name="once" value="`+strings.Repeat("a", tokenLen)+`"`), s.Owner("hai"))
	token := strings.Split(string(page), `"`)[3]
	if o, ok := s.OwnerOf(token); !ok || o != s.Owner("hai") || o == s.Owner("lan") {
		t.Errorf("%s is of %q", token, o)
	}
	if again := s.Stamp(page, s.Owner("lan")); string(again) != string(page) {
		t.Errorf("stamped twice: %s", again)
	}
	swapped := strings.Replace(token, string(s.Owner("hai")), string(s.Owner("lan")), 1)
	for _, bad := range []string{"", token[:tokenLen], "b" + token[1:], token + "0", swapped} {
		if _, ok := s.OwnerOf(bad); ok {
			t.Errorf("%q has an owner", bad)
		}
	}
}

func TestFill(t *testing.T) {
	values := url.Values{"a": {`<"x">`}, "pick": {"2"}, "once": {"old"}}
	const text, form = `&lt;&#34;x&#34;&gt;`, `<form method="post" action="/x?y">`
	for _, c := range [][2]string{
		{`<input name="a" value="was">`, `<input name="a" value="` + text + `">`},
		{`<textarea name="a">was</textarea>`, `<textarea name="a">` + text + `</textarea>`},
		{`<input type="radio" name="pick" value="2">`, `<input type="radio" name="pick" value="2" checked="">`},
		{`<input type="checkbox" name="b" value="true" checked>`, `<input type="checkbox" name="b" value="true">`},
		{`<select name="pick"><option selected><option value="2">`,
			`<select name="pick"><option><option value="2" selected="">`},
		{`<input type="hidden" name="once" value="new">`, `<input type="hidden" name="once" value="old">`},
		{`<input type="file" name="file">`, `<input type="file" name="file">KEPT`},
		{`<input type="password" name="a">`, `<input type="password" name="a">`},
		{`<details><input name="a"></details>`, `<details open=""><input name="a" value="` + text + `"></details>`},
		{`<details><input name="pick" value="2"></details>`, `<details><input name="pick" value="2"></details>`},
		{`<input type="hidden" name="a">`, `<input type="hidden" name="a">`},
	} {
		other := `</form></details><details><form method="post" action="/z">` + c[0]
		got, found := Fill([]byte("<details>"+form+c[0]+other), "/x", values, map[string]string{"file": "KEPT"})
		if want := `<details open="">` + form + c[1] + other; !found || string(got) != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
	}
	if _, found := Fill([]byte(form), "/z", values, nil); found {
		t.Error("a form is found that is not there")
	}
}

// FuzzFill: whatever was typed stays text.
func FuzzFill(f *testing.F) {
	const page = `<form method="post" action="/x"><input name="a" value=""><textarea name="a"></textarea></form>`
	f.Add(`"></textarea><script>`)
	f.Fuzz(func(t *testing.T, typed string) {
		got, _ := Fill([]byte(page), "/x", url.Values{"a": {typed}}, nil)
		for _, mark := range []string{"<", ">", `"`} {
			if strings.Count(string(got), mark) != strings.Count(page, mark) {
				t.Fatalf("%s", got)
			}
		}
	})
}

func TestFormsAreBounded(t *testing.T) {
	var s Forms
	shown := func(o Owner, page string, after time.Duration) bool {
		_, ok := s.Show(o, page, noon.Add(after))
		return ok
	}
	for i := range ownerForms + 1 {
		s.Keep("hai", Form{Page: fmt.Sprint(i)}, noon)
	}
	if shown("hai", "0", 0) || shown("lan", "1", 0) || shown("hai", "1", formLife) {
		t.Error("a form is shown that has given way, is another's, or is too old")
	}
	if !shown("hai", "1", 0) || !shown("hai", "1", shownLife-1) || shown("hai", "1", shownLife) {
		t.Error("a form that was seen does not stay for just a while")
	}
	large := Form{Values: url.Values{"a": {strings.Repeat("x", allText/2)}}}
	if !s.Keep("a", large, noon) || s.Keep("b", large, noon) || !shown("hai", "2", 0) {
		t.Error("large forms pass the bound, or push others out")
	}
	if !s.Keep("b", large, noon.Add(formLife)) {
		t.Error("old forms take room")
	}
}

// sink is a disk that keeps nothing, and a file without end.
type sink struct{ Blobs }

func (sink) Read(p []byte) (int, error) { return len(p), nil }

func (sink) Put(_ context.Context, r io.Reader, _ int64) (dossier.Attachment, error) {
	_, err := io.Copy(io.Discard, r)
	return dossier.Attachment{Blob: digest.Digest{1}}, err
}

func TestFilesAreBounded(t *testing.T) {
	s := Files{Blobs: sink{}}
	for i, c := range []struct {
		owner Owner
		after time.Duration
		err   error
	}{
		{"a", 0, nil}, {"a", 0, errNoRoom}, {"b", 0, nil}, {"c", 0, nil}, {"d", 0, nil}, {"e", 0, errNoRoom},
		{"e", fileLife, nil},
	} {
		_, err := s.Put(t.Context(), c.owner, "a.pdf", io.LimitReader(sink{}, ownerBytes-fileCost), noon.Add(c.after))
		if !errors.Is(err, c.err) {
			t.Errorf("file %d: %v, want %v", i, err, c.err)
		}
	}
	if _, _, err := s.Open(t.Context(), "a", digest.Digest{1}, noon.Add(fileLife)); !errors.Is(err, ErrGone) {
		t.Errorf("another's file: %v", err)
	}
}
