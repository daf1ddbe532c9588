//go:build e2e

package api

import (
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/document/docx"
	ot "motcua/node/testkit/officetest"
	"motcua/node/testkit/printtest"
)

func TestAProgramPrintsTheFormFilledAndBlank(t *testing.T) {
	p := ot.NewProvince(t)
	c := p.Citizen("anh")
	at := "/dossiers/" + p.Submit(ot.Commune, c)
	p.Cut[ot.Commune] = true
	g := newProgram(p, ot.Commune)
	code := g.post(at+"/accept", `{}`).is(200).at("code")
	printtest.Says(t, g.get(at+"/print").is(200).Body.Bytes(), code, "Kính gửi: UBND phường Vĩnh Hòa", c.Name)
	procedure := "/procedures/" + g.get(at).at("procedure")
	printtest.Says(t, g.get(procedure+"/print").is(200).Body.Bytes(), "Kính gửi: ....")
	g.get(procedure + "/print?format=docx").is(404)
}

func TestAProgramPrintsTheOriginal(t *testing.T) {
	p := ot.NewProvince(t)
	file := ot.MustOf(docx.Pack(`<document><body><p><r><t>Mẫu của bộ</t></r></p></body></document>`, `<styles/>`))
	own := khanhhoa.Procedures()[0]
	own.Code = "1.999999"
	layout := `{"x-print":{"original":{"file":"` + digest.Of(file).String() + `","ties":[]}},`
	own.Form = []byte(strings.Replace(string(own.Form), "{", layout, 1))
	p.Procedures = append(p.Procedures, own)
	g, at := newProgram(p, ot.Commune), "/procedures/1.999999/print"
	printtest.Says(t, g.get(at).is(200).Body.Bytes(), "chưa nhận được tệp mẫu")
	p.PublishFile(file)
	printtest.Says(t, g.get(at).is(200).Body.Bytes(), "Mẫu của bộ")
	ot.MustOf(docx.Open(g.get(at + "?format=docx").is(200).Body.Bytes()))
}
