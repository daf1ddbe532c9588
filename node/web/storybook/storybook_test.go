package storybook_test

import (
	"bytes"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"golang.org/x/net/html"

	"motcua/node/web/site"
	"motcua/node/web/storybook"
	"motcua/node/web/ui"
)

// Making and rendering all samples takes seconds, so the tests share them.
var (
	samples  = sync.OnceValue(storybook.Samples)
	rendered = sync.OnceValues(renderSamples)
)

func renderSamples() (map[string]string, error) {
	out := map[string]string{}
	for _, s := range samples() {
		var b bytes.Buffer
		if err := ui.Templates().Render(&b, s.Frame, s.Page); err != nil {
			return nil, fmt.Errorf("%s: %w", s.Name, err)
		}
		if out[s.Name] != "" {
			return nil, fmt.Errorf("two samples are named %s", s.Name)
		}
		out[s.Name] = b.String()
	}
	return out, nil
}

// render returns the HTML of every sample by name.
func render(t testing.TB) map[string]string {
	t.Helper()
	pages, err := rendered()
	if err != nil {
		t.Fatal(err)
	}
	return maps.Clone(pages)
}

// TestSamplesKeepThePromise checks what the package promises of every page.
func TestSamplesKeepThePromise(t *testing.T) {
	pages, style := render(t), len(site.ZippedBest(css))
	for name, src := range pages {
		for _, fault := range inspect(src) {
			t.Errorf("%s: %s", name, fault)
		}
		if !strings.Contains(src, `<html lang="`+name[:2]+`">`) {
			t.Errorf("%s: wrong lang", name)
		}
		if n := len(site.Zipped([]byte(src))); n > 14<<10 && !strings.Contains(src, ui.CSS(ui.Desk).Path) {
			t.Errorf("%s: %d bytes as it is sent, at most 14 KB on the portal", name, n)
		} else if n += style; n > 50<<10 {
			t.Errorf("%s: %d bytes with the style sheet, at most 50 KB", name, n)
		}
	}
	if len(pages) < 2*40 {
		t.Errorf("only %d samples", len(pages))
	}
}

// TestInspectFindsFaults sees each check of inspect fail once.
func TestInspectFindsFaults(t *testing.T) {
	const head = `<!doctype html><html lang="vi"><head><title>a</title></head><body>`
	for want, body := range map[string]string{
		"closes":           `<h1>a</h1><div></p></div>`,
		"h1":               `<h1>a</h1><h1>b</h1>`,
		"id":               `<h1 id="a">a</h1><p id="a">b</p>`,
		"style":            `<h1 style="color:red">a</h1>`,
		"script":           `<h1>a</h1><script>1</script>`,
		"handler":          `<h1 onclick="x()">a</h1>`,
		"label":            `<h1>a</h1><input name="q" id="q">`,
		"points to no id":  `<h1>a</h1><a href="#nowhere">b</a>`,
		"aria-describedby": `<h1>a</h1><p aria-describedby="nowhere">b</p>`,
		"post without":     `<h1>a</h1><form method="post" action="/x"></form>`,
		"escaped twice":    `<h1>a &amp;amp; b</h1>`,
		"⟦":                `<h1>⟦home.title⟧</h1>`,
		"error title":      `<h1>a</h1><div class="errors"></div>`,
		"unfilled":         `<h1>%!s(MISSING)</h1>`,
	} {
		if got := strings.Join(inspect(head+body+`</body></html>`), "\n"); !strings.Contains(got, want) {
			t.Errorf("%s: found only %q", want, got)
		}
	}
	if got := strings.Join(inspect(head+"<h1>a</h1>"), ""); !strings.Contains(got, "not closed") {
		t.Errorf("not closed: found only %q", got)
	}
}

var handler = regexp.MustCompile(`^on[a-z]+$`)

// inspection is what has been seen of a page while reading it.
type inspection struct {
	faults   []string
	open     []string
	ids      map[string]bool
	labels   map[string]bool
	refs     map[string]string // ids pointed to, and by what
	controls map[string]string // names by id
	h1       int
}

func (in *inspection) fault(format string, a ...any) {
	in.faults = append(in.faults, fmt.Sprintf(format, a...))
}

// inspect returns what is wrong with a page.
func inspect(src string) []string {
	in := &inspection{
		ids: map[string]bool{}, labels: map[string]bool{}, refs: map[string]string{}, controls: map[string]string{},
	}
	z := html.NewTokenizer(strings.NewReader(src))
	for tt := z.Next(); tt != html.ErrorToken; tt = z.Next() {
		tok := z.Token()
		switch tt {
		case html.StartTagToken, html.SelfClosingTagToken:
			in.start(tok, tt == html.SelfClosingTagToken)
		case html.EndTagToken:
			if len(in.open) == 0 || in.open[len(in.open)-1] != tok.Data {
				in.fault("</%s> closes %v", tok.Data, in.open)
				return in.faults
			}
			in.open = in.open[:len(in.open)-1]
		}
	}
	in.end()
	return append(in.faults, inspectText(src)...)
}

var void = map[string]bool{"meta": true, "link": true, "input": true, "br": true, "img": true, "hr": true}

func (in *inspection) start(tok html.Token, closed bool) {
	attr := map[string]string{}
	for _, a := range tok.Attr {
		attr[a.Key] = a.Val
		if a.Key == "style" {
			in.fault("inline style on %s", tok.Data)
		}
		if handler.MatchString(a.Key) {
			in.fault("handler %s on %s", a.Key, tok.Data)
		}
		if a.Key == "aria-describedby" || a.Key == "aria-labelledby" {
			for id := range strings.FieldsSeq(a.Val) {
				in.refs[id] = a.Key
			}
		}
	}
	if id, ok := attr["id"]; ok && (in.ids[id] || id == "") {
		in.fault("id %q is repeated or empty", id)
	}
	in.ids[attr["id"]] = true
	in.element(tok.Data, attr)
	if !closed && !void[tok.Data] {
		in.open = append(in.open, tok.Data)
	}
}

func (in *inspection) element(name string, attr map[string]string) {
	switch name {
	case "h1":
		in.h1++
	case "script":
		if !slices.ContainsFunc(ui.Scripts(), func(s ui.Style) bool { return s.Path == attr["src"] }) {
			in.fault("script element")
		}
	case "style":
		in.fault("style element")
	case "label":
		in.labels[attr["for"]] = true
	case "input", "select", "textarea":
		if attr["type"] != "hidden" && !slices.Contains(in.open, "label") {
			in.controls[attr["id"]] = attr["name"]
		}
	case "a":
		if strings.HasPrefix(attr["href"], "#") {
			in.refs[attr["href"][1:]] = "link"
		}
	}
}

func (in *inspection) end() {
	if len(in.open) > 0 {
		in.fault("not closed: %v", in.open)
	}
	if in.h1 != 1 {
		in.fault("%d h1", in.h1)
	}
	for id, name := range in.controls {
		if id == "" || !in.labels[id] {
			in.fault("control %q has no label", name)
		}
	}
	for id, from := range in.refs {
		if !in.ids[id] {
			in.fault("%s points to no id %q", from, id)
		}
	}
}

var postForm = regexp.MustCompile(`(?s)<form[^>]*method="post"[^>]*>.*?</form>`)

// inspectText checks what needs no tree.
func inspectText(src string) (faults []string) {
	for _, bad := range []string{"⟦", "%!", "&amp;amp;", "ZgotmplZ", "<nil>", "/0001"} {
		if strings.Contains(src, bad) {
			faults = append(faults, map[string]string{"%!": "unfilled message", "&amp;amp;": "escaped twice"}[bad]+" "+bad)
		}
	}
	for _, f := range postForm.FindAllString(src, -1) {
		if !strings.Contains(f, `name="once"`) && !strings.Contains(f, "/sign-out") {
			faults = append(faults, "post without once: "+f)
		}
	}
	wrong := strings.Contains(src, `class="errors"`)
	if wrong != (strings.Contains(src, "<title>Lỗi: ") || strings.Contains(src, "<title>Error: ")) {
		faults = append(faults, "error title and error summary do not go together")
	}
	return faults
}

// css has the rules of both sites.
var css = ui.CSS(ui.Desk).Bytes

// TestStyleIsSmall holds the weight of the style sheet.
// The portal is opened over poor lines, some of which compress nothing. The desk is on the office's network.
func TestStyleIsSmall(t *testing.T) {
	portal := ui.CSS(ui.Portal).Bytes
	if n := len(site.ZippedBest(portal)); n > 10<<10 || len(portal) > 38<<10 {
		t.Errorf("the portal's style sheet is %d bytes, %d gzipped; at most 38 KB and 10 KB", len(portal), n)
	}
	if n := len(site.ZippedBest(css)); n > 22<<10 {
		t.Errorf("the desk's style sheet is %d bytes gzipped, at most 22 KB", n)
	}
}

// TestTypedValuesStayHarmless: what people type comes back as text, never as markup.
func TestTypedValuesStayHarmless(t *testing.T) {
	src := render(t)["vi-search-none"]
	if strings.Contains(src, "xyz <b>&") || !strings.Contains(src, "xyz &lt;b&gt;&amp;") {
		t.Error("a query is not escaped")
	}
}

func TestEveryPageHasASample(t *testing.T) {
	shown := map[string]bool{}
	for _, s := range samples() {
		shown[ui.TemplateOf(s.Page)] = true
	}
	own, _ := filepath.Glob("../ui/*.html")
	ofFeatures, _ := filepath.Glob("../pages/*/*.html")
	if len(own) == 0 || len(ofFeatures) == 0 {
		t.Fatal("the templates are not found")
	}
	for _, f := range append(own, ofFeatures...) {
		if name := filepath.Base(f); name[0] != '_' && !shown[name] {
			t.Errorf("no sample shows %s; add one to the Samples of its feature", f)
		}
	}
}
