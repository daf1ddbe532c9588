//go:build e2e

package main

import (
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"motcua/cmd/internal/adminsocket"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/node/account/entrypoint"
	"motcua/node/base/i18n"
)

// TestTheWaysInInABrowser shows what only a browser can: that its rules on cookies, redirects and keys let people
// pass.
func TestTheWaysInInABrowser(t *testing.T) {
	b, dir := newBrowser(t), shortTemp(t)
	j := &journey{t: t, demo: startProvince(t, dir)}
	door := strings.Replace(j.demo.Address, "127.0.0.1", "localhost", 1) // a host with cookies of its own
	tool, err := adminsocket.NewClient(filepath.Join(dir, "dir-1"))
	noError(t, err)
	noError(t, tool.Post(t.Context(), "/publish", server.Publication{
		Annexes: []directory.Annex{{Name: entrypoint.Annex, Body: []byte(`{"address": "` + door + `"}`)}},
	}, nil))
	j.awaitSharedSessions(tool)

	byPasskey(j, b.person())
	intoATool(j, b.person(), b.person())
	byTheNationAndTheDoor(j, b.person(), door)
}

// awaitSharedSessions waits until every office knows the door.
func (j *journey) awaitSharedSessions(tool *adminsocket.Client) {
	ctx := j.t.Context()
	eventually(j.t, func() error {
		var status server.Status
		if err := tool.Get(ctx, "/status", &status); err != nil {
			return err
		}
		if status.Pending {
			return errors.New("the edition is not final")
		}

		for _, o := range j.demo.Status(ctx).Offices {
			if o.Edition < status.Edition {
				return fmt.Errorf("%s has edition %d, want %d", o.Slug, o.Edition, status.Edition)
			}
		}
		return nil
	})
}

func byPasskey(j *journey, b *browser) {
	b.open(j.local("/vi/account"))
	b.fill("số điện thoại", "0905 000 123")
	b.fill("Mật khẩu", j.password("congdan"))
	b.press("Đăng nhập")
	b.SetScripts(true)
	b.PlugInKey(true)
	b.press("Thêm khóa truy cập")
	b.press("Thêm khóa truy cập")
	b.sees("Đã thêm khóa truy cập")
	b.signOut()
	b.open(strings.Replace(j.demo.Plan.Offices[1].Portal(), "127.0.0.1", "localhost", 1) + "/vi/account")
	b.press("Đăng nhập bằng khóa truy cập")
	b.sees("056190000123")
	b.open(j.local("/vi/account"))
	b.open(b.eval(`document.querySelector('a[href*="/passkeys/"]').href`))
	b.press("Gỡ khóa truy cập")
	b.signOut()
	b.open(j.local("/vi/account"))
	b.press("Đăng nhập bằng khóa truy cập")
	b.sees("không mở được tài khoản nào")
}

func intoATool(j *journey, b, head *browser) {
	tool := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		fmt.Fprintf(w, `<html><p>has a code: %t`, r.URL.Query().Has("code"))
	}))
	defer tool.Close()
	b.open(j.url(commune, "/vi/desk/tools"))
	b.press("Đăng nhập bằng VNeID")
	b.press("quantri.dien-an")
	b.fill("Tên phần mềm", "Văn bản")
	b.fill("Địa chỉ quay lại", tool.URL)
	b.press("Thêm phần mềm")
	j.confirmsAs(head, "cv.dien-an")
	b.press("Thêm phần mềm")
	id := regexp.MustCompile(`client_id\s+(\w+)`).FindStringSubmatch(b.text())[1]
	b.signOut()
	b.open(j.url(commune, "/oidc/authorize?response_type=code&scope=openid&client_id="+id+"&redirect_uri="+tool.URL))
	b.fill("Tên đăng nhập", "mc.dien-an")
	b.fill("Mật khẩu", j.password("mc.dien-an"))
	b.press("Đăng nhập")
	b.sees("has a code: true")
}

func byTheNationAndTheDoor(j *journey, b *browser, door string) {
	b.open(door + "/vi/account")
	b.press("Đăng nhập bằng VNeID")
	b.press("congdan")
	b.fill("Mật khẩu", j.password("congdan"))
	b.press("Đăng nhập")
	b.sees("Đã xác thực bằng VNeID")
	b.DeleteCookie(j.url(commune, "/"), "motcua-citizen") // that of all offices, not that of the door
	j.order("stop", "trung-tam")
	b.open(door + "/vi/")
	b.sees("Trần Thị Bích Ngọc", "Tư pháp")
	b.signOut()
	b.open(j.url(commune, "/vi/account"))
	b.sees("Quên mật khẩu")
}

// confirmsAs has an officer of the commune confirm what a colleague has asked for.
func (j *journey) confirmsAs(b *browser, login string) {
	b.open(j.url(commune, "/vi/desk/confirmations"))
	b.fill("Tên đăng nhập", login)
	b.fill("Mật khẩu", j.password(login))
	b.press("Đăng nhập")
	b.press(i18n.VI.T("behalf.confirm"))
}
