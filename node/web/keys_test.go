package web

import (
	"errors"
	"net/http"
	"regexp"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/store"
)

func TestAKeyIsMadeSeenAndRevokedWithTheLineCut(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("qt", commune)
	a := p.Accounts["qt"]
	a.Grants = []directory.Grant{{Office: commune, Role: directory.Admin}}
	p.putAccount(a)
	n := p.nodes[commune]
	admin, signatory := n.officer(t, "qt"), n.officer(t, "xa")
	p.setLine(commune, false)

	signatory.get("/vi/desk/keys/make").stuck(http.StatusForbidden)
	admin.get("/vi/desk/settings").link("/desk/keys").link("/keys/make").fill("/keys/make", "until", "1/1/2040").
		stuck(http.StatusUnprocessableEntity, "Nhập tên phần mềm", "Nhập mục đích", "hai năm sau", "Chọn một số")
	field := p.Tables().Fields("2026-11-25")[0]
	terms := []string{
		"name", "Sổ <b>", "purpose", "ghi sổ", "until", "1/12/2026", "roles", "desk-specialist", "personal", "name",
		"field-" + field.ID, "true",
	}
	again := *admin
	admin.fill("/keys/make", terms...).sees("Sổ <b>", field.Name.VI, "Chỉ họ tên", "Sắp hết hạn", "Chưa dùng")
	secret := regexp.MustCompile(`motcua_\w{65}`).FindString(admin.text())
	k, err := n.Office.Keys.Check(t.Context(), secret)
	if err != nil || k.Until != "2026-12-01" || len(k.Roles) != 2 || k.Covers("other") {
		t.Fatalf("%+v, %v", k, err)
	}
	shown := again.fill("/keys/make", terms...).text()
	if strings.Contains(shown, secret) || strings.Count(shown, "motcua_") != 1 || strings.Contains(shown, "Chưa dùng") {
		t.Errorf("want one key, used and without its secret:\n%s", shown)
	}

	signatory.get("/vi/desk/settings").link("/desk/keys").link("/mandate").fill("/mandate").
		stuck(http.StatusUnprocessableEntity)
	signatory.fill("/mandate", "decision", "12/QĐ-UBND").sees("12/QĐ-UBND")
	if k, err := n.Office.Keys.Current(k.ID); err != nil || !n.Office.Keys.Decides(k) {
		t.Errorf("no mandate: %+v, %v", k, err)
	}
	hook := store.Webhook{Key: k.ID, URL: "https://program.invalid/a"}
	if err := n.Office.Webhooks.Set(t.Context(), hook, "now"); err != nil {
		t.Fatal(err)
	}
	admin.get("/vi/desk/keys").sees("https://program.invalid")
	admin.get("/vi/desk/keys").link("/end-mandate").fill("/end-mandate").sees("Không ai")
	admin.link("/revoke").fill("/revoke").sees("Đã thu hồi khóa")
	if _, err := n.Office.Keys.Check(t.Context(), secret); !errors.Is(err, apikey.ErrRevoked) {
		t.Errorf("after it was revoked: %v", err)
	}
}
