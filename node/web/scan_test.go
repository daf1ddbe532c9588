package web

import (
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"regexp"
	"strings"
	"testing"

	"motcua/node/testkit/scantest"
	"motcua/node/web/pages/scan"
)

// scanning accepts a dossier that was filed online, and opens its page for scans.
func scanningDesk(t *testing.T) (p *province, citizen, desk *browser, at string) {
	p = newProvince(t)
	p.staff("xa", commune)
	citizen, desk = p.nodes[commune].registered(t, "hai.nguyen"), p.nodes[commune].officer(t, "xa")
	desk.get("/vi/desk/submissions/" + file(t, citizen, "")).hasViewer().fill("/accept")
	at = strings.Replace(desk.path, "/vi/", "/en/", 1)
	return p, citizen, desk.get(at).link("/scan").sees("No pages yet", "No scanner is connected"), at
}

// first is what the group of a pattern matches first in the page.
func (b *browser) first(pattern string) string {
	b.t.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(b.body)
	if m == nil {
		b.t.Fatalf("%s (%d) has no %s: %s", b.path, b.status, pattern, b.text())
	}
	return html.UnescapeString(m[1])
}

func (b *browser) hasViewer() *browser {
	b.t.Helper()
	b.first(`<iframe[^>]* src="(/../desk/view/)`)
	if !strings.Contains(b.header.Get("Content-Security-Policy"), "frame-src 'self'") {
		b.t.Errorf("%s may not show its viewer", b.path)
	}
	return b
}

func TestScansAreCheckedSavedAndLookedAt(t *testing.T) {
	t.Parallel()
	p, citizen, desk, at := scanningDesk(t)
	good := scantest.Written("Giay chung tu")
	for words, b := range map[string][]byte{
		"The end of the file is missing": good[:len(good)/2], "HEIC": []byte("\x00\x00\x00\x18ftypheic"),
		"no PDF, JPEG, PNG or TIFF": []byte("<html>"),
	} {
		desk.attach(desk.form("/scan"), "a.jpg", b, "number", "12/TLKT").says("a.jpg: ", words)
	}
	desk.attach(desk.form("/scan"), "a.pdf", scantest.PDF(good, scantest.Written(""), scantest.Typed("Ban dich")))
	desk.sees("3 pages not saved yet", "Page 2: blank", "Page 3: cannot be checked")
	desk.fill("/scan", "do", "save", "paper", "-", "date", "31/02/2020").
		says("Enter the kind of document", "Enter a date")
	desk.fill("/scan", "do", "save", "title", "Trích lục <b>", "date", "04032020", "issuer", "UBND xã").says("Remove it")
	f := desk.fill("/scan", "do", "blanks").sees("2 pages not saved yet").form("/scan")
	for range 2 {
		desk.send(f, "", nil, "do", "save").sees("The document was saved", "2 pages · 12/TLKT · 04/03/2020 · UBND xã")
	}
	for _, page := range []string{"/step", "/ask", ""} {
		desk.get(at + page).hasViewer()
	}
	citizen.get("/en/dossiers").link("/dossiers/H32").sees("Trích lục <b> 12-TLKT.pdf", "Scanned by")
	next := func() *browser { return desk.get(desk.first(`id="next" href="([^"]+)`)) }
	desk.link("/desk/view/").sees("to khai.pdf", "Document 1 of 2")
	picture := next().sees("page 1 of 2", "-SH01", "From a file").first(`<img src="([^"]+)`)
	typed := next().sees("page 2 of 2").first(`<object data="([^"#]+)`)
	for url, kind := range map[string]string{picture: "image/jpeg", typed: "application/pdf"} {
		h := desk.get(url).header
		got := fmt.Sprint(h["Content-Type"], h["Cache-Control"], h["Content-Disposition"])
		if got != "["+kind+"] [no-store] [inline]" {
			t.Errorf("%s comes as %s", kind, got)
		}
		if !strings.Contains(p.nodes[commune].browser(t).get(url).path, "/sign-in") {
			t.Errorf("a stranger gets %s", kind)
		}
	}
	desk.get(at).link("/strike/").fill(desk.path, "reason", "Nhầm người").sees("The scan was struck out", "Nhầm người")
	if desk.get(picture).status != http.StatusNotFound {
		t.Error("a scan that was struck out is still shown")
	}
}

func TestAPhoneSeesNothingOfTheDossier(t *testing.T) {
	t.Parallel()
	p, _, desk, at := scanningDesk(t)
	link := desk.fill("/scan", "do", "phone").sees("on this computer alone").first(`(/en/phone/\w+)`)
	pages, err := p.pagesOf(p.nodes[commune])
	must(t, err)
	door := httptest.NewServer(scan.PhonesOnly(pages))
	defer door.Close()
	phone := &browser{t: t, base: door.URL, client: door.Client()}
	for _, other := range []string{"/en/", "/en/desk/sign-in", at, link + "/../../desk"} {
		if phone.get(other).status != http.StatusNotFound {
			t.Errorf("the phones' port serves %s", other)
		}
	}
	f := phone.get(link).sees("Take page 1").form(link)
	phone.attach(f, "image.jpg", scantest.Written("")).sees("Page 1: blank")
	phone.fill(link, "remove", phone.first(`name="remove" value="([^"]+)`))
	for range 2 {
		phone.attach(f, "image.jpg", scantest.Written("Mat truoc")).sees("1 page sent")
	}
	for _, secret := range []string{"Hải", "H32.22327-", at[len(at)-20:], "<img"} {
		if strings.Contains(phone.body, secret) {
			t.Errorf("the phone is shown %q", secret)
		}
	}
	phone.fill(link, "finish", "true").sees("Finished")
	if phone.attach(f, "late.jpg", scantest.Written("Mat sau")).says("expired").status != http.StatusGone {
		t.Errorf("a closed link answers %d", phone.status)
	}
	desk.fill("/scan", "do", "save").says("tick at least one page", "1 page not saved yet") // unseen pages stay out
	desk.fill("/scan", "do", "save").sees("The document was saved")
}
