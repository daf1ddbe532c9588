package web

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/dossier/letter"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
)

const (
	officeDetailsPage = "/vi/desk/office"
	deputysTitle      = "KT. CHỦ TỊCH; PHÓ CHỦ TỊCH"
)

func TestTheOfficesDetailsAreSavedAtOnce(t *testing.T) {
	t.Parallel()
	p := newProvince(t).byDefault()
	p.staff("vinh", commune)
	p.admin("hoa", commune)
	n := p.nodes[commune]
	n.officer(t, "vinh").get(officeDetailsPage).isRefused(http.StatusForbidden)
	b := n.officer(t, "hoa")
	n.enrol(b)

	b.get("/vi/desk/go-live").sees("Chưa có chức vụ của Cán bộ vinh", "Chưa chọn nơi cấp số biên lai")
	b.get(officeDetailsPage).enter("address", "12 Lý Tự Trọng", "phone", "gọi tôi", "title-id-vinh", deputysTitle).
		says("Nhập số điện thoại")
	b.enter("phone", "0258 3850 111", "provider", "typed", "tax_code", "12").
		holds("address", "12 Lý Tự Trọng", "title-id-vinh", deputysTitle, "provider", "typed", "tax_code", "12")
	if title := n.Signing.TitleOf("id-vinh"); title != "" {
		t.Errorf("a refused form has saved the title %q", title)
	}

	b.enter("tax_code", "4200123456").says(waitsForSecond)
	n.officer(t, "vinh").get(confirmationsPage).fill(confirmationsPage)
	b.enter().sees("Đã lưu thông tin cơ quan", "Chưa có chức vụ của Cán bộ hoa").
		omits("chức vụ của Cán bộ vinh").omits("Chưa chọn nơi cấp số")
	b.get("/vi/desk/receipts/setup").holds("address", "12 Lý Tự Trọng", "tax_code", "4200123456")
	n.browser(t).get("/vi/").sees("12 Lý Tự Trọng", "0258 3850 111")

	b.get("/vi/desk/signatures/id-vinh").holds("title", deputysTitle)
	b.attach(*b.last(), "", nil, "title", "CHỦ TỊCH")
	b.get(certifyPath+"/settings/signers/id-vinh").holds("title", "CHỦ TỊCH").enter("title", "Phó Chủ tịch")
	b.get(officeDetailsPage).holds("title-id-vinh", "KT. Chủ tịch; Phó Chủ tịch").
		enter("title-id-vinh", "").says("Nhập chức vụ của Cán bộ vinh")

	// Older data has a title in the settings of certification alone.
	must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error {
		return store.Book[string]("signing/titles").Delete(tx, "id-vinh")
	}))
	b.get(officeDetailsPage).holds("title-id-vinh", "KT. Chủ tịch; Phó Chủ tịch")
}

func TestASignatoryWithoutATitleIsToldAndEntersIt(t *testing.T) {
	t.Parallel()
	const warning = "Chưa có chức vụ của bạn"
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 1)
	b.get(paths[0]+"/draft").proposes("", nil)
	b.get(queuePage).omits(warning) // the signing program has it

	p.nodes[district].Signing.Connect(nil)
	b.get(queuePage).sees(warning)
	if !strings.Contains(b.body, "<button disabled>") {
		t.Error("one can sign without a title")
	}
	b.get(paths[0] + "/review").sees(warning).link("/desk/title").enter().says("Nhập chức vụ của Cán bộ huyen")
	b.enter("title", deputysTitle).isAt(paths[0]+"/review").sees("KT. CHỦ TỊCH", "PHÓ CHỦ TỊCH").omits(warning)
}

// localPortal gives every node an address in the office's own network.
type localPortal struct{}

func (localPortal) Node(c directory.OfficeCode) (directory.Node, bool) {
	return directory.Node{Office: c, Portal: "https://192.168.1.2"}, true
}

func TestAStopNoticeHasOneCommitteeATitleAndNoLocalAddress(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	n.Press.Nodes = localPortal{}
	alias := file(t, n.registered(t, "hai.nguyen"), "")
	b := n.officer(t, "xa")
	b.get("/vi/desk/title").enter("title", deputysTitle)
	at := b.get("/vi/desk/submissions/" + alias).fill("/accept").path
	b.get(at+"/stop").
		fill("/stop", "cause", "1", "standard", "Không còn nhu cầu thực hiện thủ tục.", "requester", "Lê An")

	id, _, _ := strings.Cut(strings.TrimPrefix(at, "/vi/desk/dossiers/"), "?")
	chain := officetest.MustOf(digest.Parse(id))
	s := officetest.MustOf(n.Press.Sheet(t.Context(), p.Accounts["xa"], chain, letter.Which{Kind: letter.Stop}))
	if s.Above != "" {
		t.Errorf("above the Committee stands %q", s.Above)
	}
	if got := s.Signs[0].Role + "\n" + s.Signs[0].Name; got != "KT. CHỦ TỊCH\nPHÓ CHỦ TỊCH\nCán bộ xa" {
		t.Errorf("it is signed by %q", got)
	}
	if strings.Contains(s.Text(), "192.168") {
		t.Errorf("it names a private address: %s", s.Text())
	}
}

func TestADepartmentsLetterStandsUnderItsCommittee(t *testing.T) {
	t.Parallel()
	head := letter.Head{Name: "Sở Nội vụ tỉnh Khánh Hòa", Above: "Ủy ban nhân dân tỉnh Khánh Hòa", Place: "Khánh Hòa"}
	got := printtemplate.Set{}.FillForm(printtemplate.Form{Head: "office"}, head, time.Unix(0, 0), nil, nil)
	if got.Above != head.Above || got.Issuer != "Sở Nội vụ" {
		t.Errorf("letterhead = %q, %q, want the Committee above Sở Nội vụ", got.Above, got.Issuer)
	}
}
