//go:build e2e

package web

import (
	"encoding/json"
	"maps"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/catalogue/formfile"
	"motcua/node/document/docx"
	"motcua/node/testkit/officetest"
	"motcua/node/web/pages/payment"
)

// marriesOnOriginal gives the form of a marriage a Word file with one blank, which no node has yet.
func (p *province) marriesOnOriginal() (file []byte) {
	file = officetest.MustOf(docx.Pack(`<document><body><p><r><t>Bride: ...</t></r></p></body></document>`, `<styles/>`))
	p.full.Procedures = slices.Clone(p.full.Procedures)
	i := slices.IndexFunc(p.full.Procedures, func(x directory.Procedure) bool { return x.Code == marriageCode })
	var schema map[string]json.RawMessage
	must(p.t, json.Unmarshal(p.full.Procedures[i].Form, &schema))
	schema["x-print"] = []byte(`{"original":{"file":"` + digest.Of(file).String() +
		`","ties":[{"at":["0:7-10"],"id":"wife.name"}]}}`)
	p.full.Procedures[i].Form = officetest.MustOf(json.Marshal(schema))
	return file
}

func (b *browser) gotWordFile(firstLine string) {
	b.t.Helper()
	f, err := docx.Open([]byte(b.body))
	must(b.t, err)
	if got := officetest.MustOf(f.Outline())[0].Paragraph.Text; got != firstLine {
		b.t.Errorf("%s begins with %q, want %q", b.path, got, firstLine)
	}
}

const brideLine = "Bride: Nguyễn Thị Hồng"

func TestPortalAndDeskPrintIntoTheOriginal(t *testing.T) {
	p, n := officialProvince(t)
	hai, page := n.registered(t, "hai.nguyen"), "/vi/procedures/"+marriageCode
	hai.get(page).omits("Tệp Word")
	file := p.marriesOnOriginal()
	hai.get(page).sees("– Tải mẫu tờ khai để in").omits("– Tải mẫu tờ khai để in (PDF)")
	hai.link("format=docx").printed("chưa nhận được tệp mẫu", "TỜ KHAI ĐĂNG KÝ KẾT HÔN")
	must(t, formfile.Of(n.Store).Put(file))
	offers := func(b *browser, page, line string) {
		t.Helper()
		b.get(page).link("/print").printed(line)
		b.get(page).link("format=docx").gotWordFile(line)
	}
	offers(hai, page, "Bride: ...")

	check := strings.TrimSuffix(hai.opensForm(marriageCode).path, "/form") + "/check"
	hai.fill("/form", p.sampleOf(marriageCode, "")...)
	offers(hai, check, brideLine)
	alias := strings.TrimPrefix(hai.get(check).fill("/submit").path, "/vi/submissions/")
	xa := n.officer(t, "xa")
	offers(xa, "/vi/desk/submissions/"+alias, brideLine)
	xa.get("/vi/desk/submissions/" + alias).fill("/accept")
	offers(hai, "/vi/dossiers/"+firstCode, brideLine)
}

func TestTheCounterPrintsIntoTheOriginal(t *testing.T) {
	p, n := officialProvince(t)
	must(t, formfile.Of(n.Store).Put(p.marriesOnOriginal()))
	xa := n.officer(t, "xa").link("/desk/counter").enter("identity", hoaCard)
	xa.enter("phone", "0905123456", "q", marriageCode)
	xa.enter(append(p.sampleOf(marriageCode, payment.FormPrefix), "look", "1")...).sees("Tệp Word")
	tab := func() *browser {
		other := *xa
		other.forms, other.links = slices.Clone(xa.forms), slices.Clone(xa.links)
		return &other
	}
	presses := func(button string) *browser {
		f := *xa.last()
		f.values = maps.Clone(f.values)
		return tab().send(f, "", nil, "print", button)
	}
	presses("blank").printed("Bride: ...")
	presses("filled").printed(brideLine, "Thông tin khai thêm", "Trần Văn Minh")
	presses("docx").gotWordFile(brideLine)
	for i := 0; i < 4 && len(n.roots()) == 0; i++ {
		xa.enter("confirm", "store")
	}
	tab().link("/desk/bundles/").printed(brideLine, firstCode)
	tab().link("format=docx").gotWordFile(brideLine)

	page := xa.link("/desk/dossiers/").path
	xa.link("/rectify").enter("form-wife.name", "Nguyễn Thị Hường", "reason", "Gõ nhầm")
	xa.get(page).link("/desk/print/").printed("Bride: Nguyễn Thị Hường")
}
