//go:build e2e

package web

import (
	"archive/zip"
	"bytes"
	"image"
	"image/color"
	"image/png"
	"io"
	"testing"

	"motcua/node/testkit/mock/trustmock"
	"motcua/node/web/pages/result"
)

func TestABrowserSignsAllWithOnePIN(t *testing.T) {
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 2)
	b.get(paths[0]+"/draft").proposes("", nil, "outcome", "rejected", "reason", "Đã nhận hỗ trợ ở nơi khác")
	b.attach(b.get("/vi"+result.TemplatesPath+"?procedure="+funeral).form("="+funeral), "mau.docx", withEmblem(t))
	k := p.nodes[district].keyboard(t, "huyen").open(paths[1] + "/draft").shot("proposal-draft")
	k.tabTo("number").press("7/QD-UBND").reach("[formaction$=propose]").types("\n").sees("Đã trình ký")
	k.open(paths[1] + "/review").shot("proposal-review")
	k.eval(`(window.emblem = new Image()).src = document.querySelector(".sheets image").href.baseVal`)
	k.await(`emblem.naturalWidth == 2`)
	k.open("/vi" + result.SigningPath).reach("[href$='&all']").types("\n").shot("sign-queue")
	k.tabTo("pin").types(trustmock.PIN + "\n").sees("Đã ký 2 quyết định")
}

// withEmblem is a Word document that begins with a red picture.
func withEmblem(t *testing.T) []byte {
	var red, out bytes.Buffer
	must(t, png.Encode(&red, image.NewPaletted(image.Rect(0, 0, 2, 2), color.Palette{color.NRGBA{R: 220, A: 200}})))
	w := zip.NewWriter(&out)
	for name, content := range map[string]string{
		"_rels/.rels": `<r><Relationship Type="officeDocument" Target="d"/></r>`, "red": red.String(),
		"_rels/d.rels": `<r><Relationship Id="1" Target="red"/></r>`,
		"d": `<document><body><p><r><pict><shape style="width:2cm;height:2cm"><imagedata id="1"/></shape></pict>` +
			`<t>{{số}} {{họ tên}}</t></r></p></body></document>`,
	} {
		part, err := w.Create(name)
		must(t, err)
		_, err = io.WriteString(part, content)
		must(t, err)
	}
	must(t, w.Close())
	return out.Bytes()
}

func TestThePaperMarksWhatWasTypedAndFollowsARefusal(t *testing.T) {
	p, b := wardAlone(t)
	at := b.takesWhole(1, "1.014027")
	b.get(at + "/draft")
	b.attach(b.form("/draft"), "", nil, "field-request", "grant", "field-month", "11/2026")

	// The month also stands in the day of acceptance.
	k := p.nodes[firstWard].keyboard(t, "xa").open(at + "/draft").focus("[name=field-month]")
	k.await(`document.querySelectorAll(".typed.focused").length == 1`)

	k.sees("QUYẾT ĐỊNH").eval(`document.querySelector("label.plain").click()`)
	k.await(`/THÔNG BÁO/.test(document.body.innerText) && !/QUYẾT ĐỊNH/.test(document.body.innerText)`)
}
