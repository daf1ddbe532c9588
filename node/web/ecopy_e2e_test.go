//go:build e2e

package web

import (
	"strings"
	"testing"

	"motcua/node/document/signedqr"
	"motcua/node/testkit/mock/trustmock"
	"motcua/node/testkit/printtest"
)

func TestTheCodeOfAnElectronicCopyIsCheckedWithoutANetwork(t *testing.T) {
	w := newCopyWard(t)
	w.asks("Thẻ căn cước").enter()
	b := w.scans("Can cuoc").link("/slip")
	printtest.Says(t, []byte(b.body), "mang phiếu này đến Bộ phận Một cửa") // its only address is on loopback
	w.node.Receipts.Portal = "https://xa.example.vn"
	slip := []byte(b.get(b.path).body)
	code, secret := w.codes(125)
	printtest.Save(t, "ecopy-slip", slip)
	printtest.Says(t, slip, code, secret[:4]+"-"+secret[4:8], "/vi/copies")
	w.signsAll(trustmock.PIN).sees()
	signed := []byte(w.node.portalOf(t, "sau").get("/vi/papers").link("/papers/").body)
	printtest.Save(t, "ecopy", signed)
	printtest.Says(t, signed, "Chứng thực bản sao đúng với bản chính", "125 quyển số 01/2026-SCT/BS", "Đinh Quang Vinh")
	picture := printtest.Run(t, signed, "pdftoppm", "-png", "-r", "150", "-f", "2", "-l", "2", "-singlefile", "-")
	checks := func(want signedqr.Verdict) {
		t.Helper()
		keys, errKeys := signedqr.ReadKeys([]byte(w.node.browser(t).get("/vi/verify/keys").body))
		r, err := keys.Examine([]byte(picture))
		if must(t, errKeys, err); r.Verdict != want || !strings.HasPrefix(r.Claim.Number, "125 QUYEN SO 01/2026") {
			t.Errorf("the code is %s, want %s: %+v", r.Verdict, want, r.Claim)
		}
	}
	checks(signedqr.Genuine)
	w.chair.get(w.entry(125)+"/strike").enter("why", "Bản chính bị tẩy xóa").sees()
	checks(signedqr.Recalled)
}
