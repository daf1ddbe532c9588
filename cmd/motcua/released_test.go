//go:build e2e

package main

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"motcua/cmd/internal/demo"
	"motcua/crypto/testenv"
	"motcua/replication/testrun"
)

// TestTheReleasedProvinceOpens starts the province of release 0.1, finishes a dossier whose parcel waits in it,
// and starts it once more from what the migrations have left.
func TestTheReleasedProvinceOpens(t *testing.T) {
	accounts, err := os.ReadFile(testenv.Released("f54de65-accounts.txt"))
	noError(t, err)
	if !portsFree(demo.DefaultPort, 23) {
		t.Fatal("the released province needs the demo's usual ports: stop the demo that runs on this machine")
	}
	b, dir := newBrowser(t), shortTemp(t)
	testenv.Unpack(t, "f54de65-demo.tar.zst", dir)
	j := &journey{t: t, pdf: writePDF(t)}
	start := func() {
		j.demo, err = demo.Start(t.Context(), demo.Options{Dir: dir + "/data", Exe: testrun.Motcua(t)})
		noError(t, err)
		t.Cleanup(j.demo.Close)
	}
	signIn := func(office, path, login string) *browser {
		p := b.person()
		p.open(j.url(office, path))
		p.fill("Tên đăng nhập", login)
		p.fill("Mật khẩu", string(regexp.MustCompile(`(?m)^` + login + ` +(\S+)`).FindSubmatch(accounts)[1]))
		p.press("Đăng nhập")
		return p
	}
	const waiting = "H32.22693-261219-0004"
	start()
	j.citizen = signIn(third, "/vi/sign-in", "congdan")
	j.seesReleased()
	j.desk, j.upper = signIn(commune, "/vi/desk", "mc.dien-an"), signIn(district, "/vi/desk", "cv.dien-khanh")
	j.again(j.upper, j.url(district, "/vi/desk"), waiting)
	j.upper.press(waiting)
	j.approve(waiting)
	j.handOver(waiting)
	j.counterKnows("H32.22693-261219-0001", signIn(commune, "/vi/desk", "cv.dien-an"),
		signIn(district, "/vi/desk", "mc.dien-khanh"), district)

	j.demo.Close()
	start()
	j.seesReleased()
	j.again(j.citizen, j.url(third, "/vi/dossiers/"+waiting), "Đã trả kết quả")
}

// seesReleased asserts the state of each dossier, and that the result of one is what its evidence says.
func (j *journey) seesReleased() {
	b := j.citizen
	for code, state := range map[string]string{
		"H32.22693-261219-0001": "Đã tiếp nhận",
		"H32.22693-261219-0003": "huyện Diên Khánh",
		"H32.22693-261219-0005": "Đã tiếp nhận",
		"H32.22693-261219-0006": "15/01/2027",
		"H32.22672-261219-0001": "huyện Diên Khánh",
		"EAV9-4KP6-ZCX6":        "từ chối",
	} {
		j.again(b, j.url(third, "/vi/dossiers/"+code), state)
	}
	j.again(b, j.url(third, "/vi/dossiers/H32.22693-261219-0002"), "Kết quả giải quyết")
	dir := j.t.TempDir()
	noError(j.t,
		os.WriteFile(dir+"/evidence", []byte(b.download("Tải bằng chứng", "Bằng chứng của hồ sơ")), 0o600),
		os.WriteFile(dir+"/result", []byte(b.download(".pdf", "Kết quả giải quyết")), 0o600))
	exit, out, errs := typed(j.t, "verify", dir+"/evidence", dir+"/result")
	if exit == 1 || !strings.Contains(out, "đúng là kết quả của hồ sơ") {
		j.t.Errorf("verify: exit %d\n%s%s", exit, out, errs)
	}
}
