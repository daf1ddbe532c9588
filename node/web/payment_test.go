package web

import (
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/node/document/vietqr"
	"motcua/node/integration/national/bridge"
	"motcua/node/integration/national/paygate"
	"motcua/node/testkit/mock/paymock"
	"motcua/node/testkit/officetest"
)

// joinPlatform connects the district, as the bridge, to a mock of the payment platform.
func (p *province) joinPlatform() *paymock.Platform {
	platform, secret := &paymock.Platform{Secret: "s3cret", Now: p.clock}, filepath.Join(p.t.TempDir(), "secret")
	must(p.t, os.WriteFile(secret, []byte("s3cret"), 0o600))
	s := &p.nodes[district].Checkout
	s.Offices = func() []directory.OfficeCode { return []directory.OfficeCode{commune, district, island} }
	s.Connect(&paygate.Client{Transport: paymock.Direct{Handler: platform},
		InitURL: "http://127.0.0.1" + paymock.InitPath, QueryURL: "http://127.0.0.1" + paymock.QueryPath,
		Partner: paymock.Partner, Secret: secret})
	_, err := s.Announce(p.t.Context())
	must(p.t, err)
	return platform
}

// owingProvince has a dossier at the commune that owes 24,000 đồng, filed at the island's portal.
func owingProvince(t *testing.T) (p *province, desk, citizen *browser) {
	p = newProvince(t)
	p.staff("xa", commune)
	p.Annexes = append(p.Annexes, directory.Annex{Name: bridge.Annex, Body: []byte(`{"bridge": "H32.568"}`)})
	n := p.nodes[commune]
	desk, citizen = n.officer(t, "xa"), p.nodes[island].registered(t, "hai.nguyen")
	admin := withRole(p.Accounts["xa"], directory.Grant{Office: commune, Role: directory.Admin})
	must(t, n.Till.SetIssuerAs(t.Context(), "test", officetest.Issuer(), new(uint32)),
		n.Till.SetFeeAccount(t.Context(), admin, vietqr.Account{Bank: "970436", Number: "0123456789", Holder: "UBND"}))
	alias := fileCopies(t, citizen)
	p.carry()
	desk.get("/vi/desk/submissions/" + alias).fill("/accept").link("/pay")
	p.carry()
	return p, desk, citizen
}

func TestACitizenPaysOnThePlatformFromAnotherOfficesPortal(t *testing.T) {
	t.Parallel()
	p, desk, citizen := owingProvince(t)
	platform := p.joinPlatform()
	platform.SetFaults(paymock.Faults{Error: 1})
	citizen.get("/vi/dossiers").link("/dossiers/H32").link("/pay").sees("24.000").fill("/pay").sees("chưa bị trừ tiền")
	platform.SetFaults(paymock.Faults{})
	address := regexp.MustCompile(`http://[^"]+/platform/pay/\w+`).FindString(citizen.fill("/pay").body)
	result := platform.Pay(address, 0)
	citizen.get("/vi/dossiers/H32.22327-261125-0001/pay").fill("/pay").sees("không cần nộp lại")

	r, err := http.NewRequestWithContext(t.Context(), http.MethodPost,
		p.nodes[district].url+"/payment/dpnhankqthanhtoanhs", strings.NewReader(string(result)))
	must(t, err)
	desk.at(p.nodes[district]).do(r).sees("Thành công")
	p.carry()
	must(t, p.nodes[commune].Credits.Turn(t.Context()))
	citizen.get("/vi/dossiers/H32.22327-261125-0001/pay").sees("26TAA 00000001")
	desk.at(p.nodes[commune]).get("/vi/desk/credits").sees("Nền tảng thanh toán quốc gia", "Đã thu 24.000")
}

func TestAStatementIsPreviewedAndTakenOnce(t *testing.T) {
	t.Parallel()
	p, desk, _ := owingProvince(t)
	const head = "Số tài khoản: 123456789\nNgày giao dịch;Số tham chiếu;Ghi nợ;Ghi có;Nội dung\n"
	const first, second = "25/11/2026;FT1;;20.000;HS223272611250001ZCM\n", "25/11/2026;FT2;;5.000;<b>le phi</b>\n"
	upload := func(file string) *browser {
		desk.get("/vi/desk/credits").link("/statement")
		return desk.attach(desk.form("/statement"), "sao-ke.csv", []byte(file))
	}
	upload("").says("Chọn tệp sao kê")
	upload("%PDF-1.4").says("Không đọc được tệp")
	upload(head+"25/11/2026;FT1;;20,5;x").says("Ô D3", "không phải là số tiền")
	upload(head+first).sees("0123456789", "1 khoản, 20.000", "H32.22327-261125-0001")
	preview := desk.path
	desk.get("/vi/desk/credits").lacks("FT1")
	desk.get(preview).fill(preview).sees("Đã nhận sao kê", "FT1", "Sao kê do")
	desk.get(preview).sees("không có khoản nào mới")

	upload(strings.Replace(head, "123456789", "999999", 1) + second).sees("không phải tài khoản thu phí")
	desk.fill(desk.path).says("đánh dấu ô xác nhận")
	desk.get(preview).sees("Bản xem trước không còn")
	upload(head+first+second).sees("Nhận 1 khoản, 5.000", "Không có mã")
	desk.fill(desk.path)
	must(t, p.nodes[commune].Credits.Turn(t.Context()))
	desk.get("/vi/desk/credits").sees("Đã thu 20.000", "Chưa ghi thu 5.000").filterCounts("/desk/credits", "1")
	if strings.Contains(desk.body, "<b>le phi") {
		t.Error("a payer's text has become markup")
	}
}
