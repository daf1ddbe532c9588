package web

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/replication"
)

// withRights is a province in which Hải has filed at the island, and the commune has accepted.
func withRights(t *testing.T) (p *province, hai, xa *browser, code string) {
	p = newProvince(t)
	for _, n := range p.nodes {
		connectProofs(&n.Accounts.Servers)
		n.Personal.Offices = func() []replication.Name {
			return []replication.Name{replication.Name(commune), replication.Name(district), replication.Name(island)}
		}
	}
	p.staff("xa", commune)
	hai = p.nodes[island].unchecked(t, "hai")
	alias := file(t, hai, "")
	p.carry()
	code, err := p.nodes[commune].Acts.Accept(t.Context(), p.Accounts["xa"], alias, "a")
	must(t, err)
	p.carry()
	return p, hai, p.nodes[commune].officer(t, "xa"), code
}

// unpacked reads the download that a browser has got, and checks that the links of its index lead somewhere.
func unpacked(t *testing.T, b *browser) (files map[string]string, complete bool) {
	t.Helper()
	z, err := zip.NewReader(strings.NewReader(b.body), int64(len(b.body)))
	if err != nil {
		t.Fatalf("%v: %.300s", err, b.text())
	}
	files = map[string]string{}
	for _, f := range z.File {
		r, err := f.Open()
		must(t, err)
		content, err := io.ReadAll(r)
		must(t, err)
		files[f.Name] = string(content)
	}
	for _, m := range regexp.MustCompile(`href="(#?)([^"]*)"`).FindAllStringSubmatch(files["index.html"], -1) {
		if _, there := files[m[2]]; !there && !strings.Contains(files["index.html"], `id="`+m[2]+`"`) {
			t.Errorf("the index links to %s", m[2])
		}
	}
	var data struct{ Complete bool }
	must(t, json.Unmarshal([]byte(files["data.json"]), &data))
	if dir := os.Getenv("MOTCUA_SHEETS"); dir != "" {
		must(t, os.WriteFile(filepath.Join(dir, t.Name()+".zip"), []byte(b.body), 0o600))
	}
	return files, data.Complete
}

func TestAPersonDownloadsAllTheirData(t *testing.T) {
	t.Parallel()
	p, hai, xa, code := withRights(t)
	n := p.nodes[commune]
	row, err := n.Ledger.RowByCode("test", code, n.Ledger.AnswersFor)
	must(t, err, n.Acts.FinishStep(t.Context(), p.Accounts["xa"], row.Chain, "ghi chú nội bộ", "b"))
	xa.get("/vi/desk/list/xlsx?view=progress")

	hai.get("/vi/account").link("/account/data").sees(code, "3 trên 3 cơ quan", "chưa được xác thực")
	hai.link("about=data").sees("Đề nghị về dữ liệu cá nhân").fill("/complaints/new", "words", "Tên tôi bị ghi sai")
	hai.sees("Đề nghị về dữ liệu cá nhân: Tên tôi bị ghi sai")

	p.setLine(district, false)
	hai.get("/vi/account/data").sees("2 trên 3 cơ quan", "1 cơ quan chưa trả lời")
	if files, complete := unpacked(t, hai.fill("/account/data")); complete ||
		!strings.Contains(files["index.html"], "chưa trả lời") || !strings.Contains(files["data.json"], string(district)) {
		t.Errorf("an office that has not answered is not named: %s", files["data.json"])
	}
	p.setLine(district, true)
	p.later(10 * time.Minute)

	files, complete := unpacked(t, hai.get("/vi/account/data").fill("/account/data"))
	if paper := files["ho-so/001-"+strings.ToLower(strings.ReplaceAll(code, ".", "-"))+"/01-to-khai.pdf"]; !complete ||
		!bytes.Equal([]byte(paper), pdf) {
		t.Errorf("the paper is missing: %s", files["data.json"])
	}
	for _, name := range []string{"index.html", "data.json"} {
		for _, word := range []string{code, "0905123456", "Tên tôi bị ghi sai", "Cán bộ xa", "in một danh sách"} {
			if !strings.Contains(files[name], word) {
				t.Errorf("%s lacks %q", name, word)
			}
		}
		if strings.Contains(files[name], "ghi chú nội bộ") || strings.Contains(files[name], "argon2") {
			t.Errorf("%s has an officer's note, or the verifier", name)
		}
	}
	for range 8 {
		hai.get("/vi/account/data").fill("/account/data")
		p.later(10 * time.Minute)
	}
	if hai.get("/vi/account/data").fill("/account/data"); hai.status != http.StatusTooManyRequests {
		t.Errorf("the eleventh download: %d", hai.status)
	}
}

func TestAnOwnerClosesTheAccount(t *testing.T) {
	t.Parallel()
	p, hai, _, code := withRights(t)
	elsewhere := p.nodes[commune].browser(t).get("/vi/account").signInAs("hai")
	hai.get("/vi/account").link("/account/close").sees(code, "bản sao lưu")
	hai.fill("/account/close", "password", "sai").says("Mật khẩu không đúng")
	p.setLine(island, false)
	hai.fill("/account/close", "password", password).says("chưa đóng được")
	p.setLine(island, true)
	p.later(time.Minute)
	hai.fill("/account/close", "password", password).sees("Đã đóng tài khoản")
	hai.in("/vi/account", false)
	elsewhere.in("/vi/account", false)
	p.nodes[island].unchecked(t, "hai").get("/vi/account/data").lacks(code)
}

func TestAPersonsDataSayThatACertificationIsUnsigned(t *testing.T) {
	t.Parallel()
	p, b, _ := withOpenBooks(t)
	n := p.nodes[commune]
	n.Personal.Offices = func() []replication.Name { return []replication.Name{replication.Name(commune)} }
	b.link("/certify/deed").enter(sale...).enter()
	p.setLine(commune, true)

	b.get("/vi/desk/personal").fill("/desk/personal", "identity", haiNumber, "name", "nguyen van hai", "seen", "true")
	b.secondedAt(n).sees(n.roots()[0].Code, "Chờ ký").omits("Đã trả kết quả")
}

func TestADeskServesTheHolderOfACard(t *testing.T) {
	t.Parallel()
	p, hai, _, code := withRights(t)
	p.staff("huyen", district)
	clerk := p.nodes[district].officer(t, "huyen").get("/vi/desk/personal")
	clerk.fill("/desk/personal", "identity", "056 185 000 123", "name", "nguyen van hai").says("Phải xem thẻ")
	clerk.fill("/desk/personal", "seen", "true").lacks(code)
	clerk.secondedAt(p.nodes[district]).sees(code, "Xem danh sách dữ liệu")
	visit := clerk.path
	if files, complete := unpacked(t, clerk.fill(visit)); !complete || len(files) != 3 {
		t.Errorf("%d files: %s", len(files), files["data.json"])
	}
	hai.get("/vi/dossiers/"+code).sees("Cán bộ huyen", "tra dữ liệu cá nhân")

	p.staff("khac", district)
	p.nodes[district].officer(t, "khac").get(visit).lacks(code)

	for range 3 { // the clerk stays signed in
		p.later(10 * time.Minute)
		clerk.get("/vi/desk/personal")
	}
	clerk.get(visit).sees("Lượt tra đã hết").lacks(code)
	clerk.fill("/desk/personal", "identity", "056185000123", "name", "Nguyễn Văn Hải", "seen", "true")
	clerk.secondedAt(p.nodes[district]).link("/close").fill("/close").says("Chỉ đóng khi")
	clerk.fill("/close", "asked", "true")
	hai.in("/vi/account", true)
	clerk.secondedAt(p.nodes[district]).sees("Đã đóng tài khoản", "Không có tài khoản nào", code)
	hai.in("/vi/account", false)
}

func TestAListOnTheScreenIsNoLookButItsPrintIs(t *testing.T) {
	t.Parallel()
	_, hai, xa, code := withRights(t)
	xa.get("/vi/desk/list?view=progress").sees(code)
	hai.get("/vi/dossiers/" + code).lacks("in một danh sách")
	xa.link("print=all").sees(code)
	hai.get("/vi/dossiers/" + code).sees("in một danh sách")
}

func TestADownloadHasTheCertifiedCopies(t *testing.T) {
	t.Parallel()
	w := signedCopy(t)
	far := w.nodes[island]
	far.Personal.Offices = func() []replication.Name { return []replication.Name{replication.Name(commune)} }
	sau := far.portalOf(t, "sau")
	signed := sau.get("/vi/papers").link("/papers/").body
	files, _ := unpacked(t, sau.get("/vi/account/data").sees("Bản sao điện tử được chứng thực").fill("/account/data"))
	for name, content := range files {
		if content == signed && strings.Contains(files["data.json"], name) {
			return
		}
	}
	t.Errorf("the copy is missing: %s", files["data.json"])
}

func TestPersonalDataNumberAnEntryAsItsBookDoes(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "1", "p1-copies", "1").enter().sees("số 01")
	b.asksForData(haiNumber, "Nguyễn Văn Hải").confirmedBy(p.nodes[commune].officer(t, "vinh")).sees("number 01,")
}

func TestTheHeadReadsTheInventoryOfPersonalData(t *testing.T) {
	t.Parallel()
	w := signedCopy(t)
	w.chair.get("/vi/desk/inventory").sees("Sổ chứng thực", "Phải lưu vĩnh viễn", "Khi sáp nhập").omits(sauName)
	w.staff("quay", commune)
	clerk := w.Accounts["quay"]
	clerk.Grants = []directory.Grant{{Office: commune, Role: directory.DeskOfficer}}
	w.putAccount(clerk)
	w.node.officer(t, "quay").get("/vi/desk/inventory").isRefused(http.StatusForbidden)
}
