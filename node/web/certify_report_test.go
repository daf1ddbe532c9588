package web

import (
	"bytes"
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier/indicator"
)

func TestTheReportOfCertificationLeadsToItsBook(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	b.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "17", "p2-paper", "Hộ chiếu",
		"p2-pages", "1", "p2-copies", "5").enter("copies-last", "7430").enter()
	b.get(certifyPath+"/entries/2026-copies-7432/strike").enter("why", "Sai")
	b.get("/vi/desk/figures").sees("Bản sao (bản): 17", "“Giao dịch” ghi trên giấy từ 15/09/2026 đến 25/11/2026")
	b.link("/report/copies").sees("1 việc, 17 bản", "không tính 1 số gạch bỏ", "7431", "Học bạ").omits("Hộ chiếu")
	b.get(certifyPath+"/report").sees("Kết quả chứng thực", "01/11/2026 – 30/11/2026", "Chưa đối chiếu",
		"Sổ “Bản sao”, “Chữ ký, điểm chỉ”")
	if b.link("xlsx=form"); !strings.HasPrefix(b.body, "PK") {
		t.Errorf("no workbook: %.100q", b.body)
	}

	inFees := bytes.Replace(indicator.BuiltinCertification(), []byte(`"counts": "copies"`), []byte(`"counts": "fees"`), 1)
	p.Annexes = []directory.Annex{{Name: indicator.CertificationAnnex, From: "2026-12-01", Body: inFees}}
	p.later(time.Hour)
	b.get(certifyPath + "/report").sees("68.000")
	b.get(certifyPath + "/report?from=2026-11-01&to=2026-11-30").omits("68.000")

	p.setLine(commune, true)
	p.staff("tam", commune)
	p.limit("tam", "construction")
	tam := p.nodes[commune].officer(t, "tam").get("/vi/desk/figures").omits("Bản sao (bản)")
	for _, path := range []string{"/report", "/report/copies"} {
		if tam.get(certifyPath + path); tam.status != http.StatusForbidden {
			t.Errorf("%s answers %d", path, tam.status)
		}
	}
}
