package web

import (
	"net/http"
	"strings"
	"testing"

	"motcua/node/catalogue/formfile"
	"motcua/node/testkit/officetest"
)

func TestAPrescribedFormIsOfferedBesideItsDocument(t *testing.T) {
	t.Parallel()
	const code, document, file = "2.002041", "thong_bao_thay_doi_noi_dung_dang_ky", `{\rtf1 mau}`
	const address, waits = "/en/procedures/" + code + "/files/" + document, "has not reached this office"
	p, hai, clerk := onlyOffice(t, financeOffice, officetest.Attaching(code, document, []byte(file)))
	draft := hai.get("/en/procedures/" + code + "/start").fill("/start").sees().path
	pages := []func() *browser{
		func() *browser { return hai.get("/en/procedures/" + code) },
		func() *browser { return hai.get(draft + "/papers") },
		func() *browser { return clerk.get("/en/desk/counter").enter("identity", haiCard).enter("q", code) },
	}
	for _, open := range pages {
		open().says(waits).omits("Download the form (DOC,")
	}
	hai.get(address)
	if hai.status != http.StatusNotFound || !strings.Contains(hai.body, waits) {
		t.Errorf("status = %d, want 404 with the reason", hai.status)
	}
	must(t, formfile.Of(p.nodes[financeOffice].Store).Put([]byte(file)))
	p.setLine(financeOffice, false)
	for _, open := range pages {
		b := open().says("Download the form (DOC,").omits(waits).link(address)
		if b.body != file {
			t.Errorf("the link leads to %.40q, want the file", b.body)
		}
	}
}
