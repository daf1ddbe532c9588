//go:build e2e

package web

import (
	"strings"
	"testing"
)

func TestLiaisonPagesOfABirth(t *testing.T) {
	p := newProvince(t)
	b := receivedAt(t, p, commune, "2.000986").sees("Từng kết quả", "Thẻ bảo hiểm y tế")
	at := b.path
	doesWithFile(doesAct(b, "/step"), "/decide", "outcome", "approved").sees("Đã có, có thể nhận ngay")
	doesAct(b, "/return_part", "method", "desk", "reason", "Hẹn nộp sau").sees("Đã trả trước một kết quả")
	doesAct(doesAct(b, "/refer"), at+"/refer").sees("Công an cấp xã", "Bảo hiểm xã hội cơ sở", "Đang chờ trả lời")
	b.lacks("Soạn dự thảo")
	b.get(strings.Replace(at, "/dossiers/", "/sheets/", 1)+"/refer?n=1").printed("Công an cấp xã", "10/12/2026")
	police := b.get(at + "/answer").first(`name="of" value="([^"]+)"`)
	b.attach(b.form("/answer"), "ct08.pdf", pdf, "of", police, "verdict", "2").says("Nhập lý do")
	b.attach(b.form("/answer"), "", nil, "verdict", "1").sees("Đã ghi nhận trả lời", "ct08.pdf")
	doesWithFile(b, "/answer", "verdict", "2", "reason", "Đã có thẻ").sees("Không được cấp", "Đã có thẻ")
	doesAct(b, "/return", "method", "desk", "reason", "Được miễn")
}
