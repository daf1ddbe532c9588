//go:build e2e

package web

import "testing"

// A scanner types the card and its Enter by itself, so that counts as one key.
func TestAKnownPersonWithOnePaperTakesFewKeys(t *testing.T) {
	p, _ := certifying(t)
	p.opensBooks()
	k := p.nodes[commune].keyboard(t, "lan").open(certifyPath).shot("certify-empty")
	k.asks(haiCard + "\n").types("3\t2\t1\nHọc bạ\t12\t2\n9\t\t1\tC\n").shot("certify-typed")
	k.types("\n").sees("Bản sao: số 01, 02", "Chữ ký, điểm chỉ: số 01").shot("certify-done")
	k.asks(haiCard + "\n")
	k.strokes = 1
	k.types("1\t2\t3\n").sees("Cán bộ vinh", "12.000").types("\n").sees("Bản sao: số 03")
	k.eval(`document.addEventListener("click", (e) => (window.opened = e.target.href) && e.preventDefault())`)
	k.press("\n").await(`window.opened?.includes("/certify/print?dossier=")`)
	if t.Logf("%d keys", k.strokes); k.strokes > 15 {
		t.Errorf("a known person with one paper takes %d keys", k.strokes)
	}
	for range 2 {
		k.open(certifyPath + "/deed").tabTo("paper").press("Hợp đồng chuyển nhượng quyền sử dụng đất\t2\t4\t3\t")
		k.asks(haiCard + "\n").asks(baCard + "\n").types("CS 123456\n").shot("certify-deed")
		if k.eval(`Boolean(document.querySelector("[name=warned]"))`) == "true" {
			k.types(" \n")
		}
		k.types("\n").sees("Giao dịch: số 0")
	}
	k.open(certifyPath + "/books").shot("certify-book").open(certifyPath +
		"/entries/2026-transactions-2").shot("certify-entry")
	p.nodes[commune].keyboard(t, "vinh").open(certifyPath + "/pile").sees("Xác nhận 4 văn bản").shot("certify-pile")
}
