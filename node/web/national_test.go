package web

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/directory"
	"motcua/node/document/vietqr"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
	"motcua/node/payment/reconcile"
	"motcua/node/testkit/mock/nationmock"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// joined is the province with the district as its bridge, and an officer signed in at the commune.
type joined struct {
	*province
	nation  *nationmock.Nation
	desk    *browser
	address string // of the mock
}

func joinNation(t *testing.T) joined {
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	p.Annexes = append(p.Annexes, directory.Annex{Name: bridge.Annex, Body: []byte(`{"bridge": "H32.568", "elsewhere":
		[{"procedure": "1.001193", "system": "Hệ thống hộ tịch", "url": "https://hotich.example.vn"}]}`)})
	nation := nationmock.New(nationmock.Config{Secret: "s3cret", Now: p.clock})
	server, secret := httptest.NewServer(nation), filepath.Join(t.TempDir(), "secret")
	testenv.Cleanup(t, server.Close)
	must(t, os.WriteFile(secret, []byte("s3cret"), 0o600))
	j, b := joined{p, nation, p.nodes[commune].officer(t, "xa"), server.URL}, &p.nodes[district].Bridge
	j.desk.get("/en/desk/national").sees("has no connection")
	b.Offices = func() []replication.Name { return []replication.Name{"H32.22327", "H32.568", "H32.22736"} }
	b.Connect(national.NewClient(national.Settings{URL: server.URL, Secret: secret, Unit: "H32", Mailbox: "on"}),
		time.Second)
	p.nodes[commune].Credits.Connect(reconcile.Gateway{URL: server.URL + nationmock.BankPath, Secret: secret})
	j.pass()
	return j
}

func (j joined) pass() {
	for range 5 {
		must(j.t, j.nodes[district].Bridge.Turn(j.t.Context()), j.nodes[commune].Credits.Turn(j.t.Context()))
		j.carry()
	}
}

func TestTheBridgeThroughThePages(t *testing.T) {
	t.Parallel()
	j := joinNation(t)
	xa, leader := j.desk, j.nodes[district].officer(t, "huyen")
	j.nation.SetFaults(nationmock.Renamed)
	code := j.nation.Ministry(string(commune), national.Dossier{Applicant: "Người thường trú", State: national.Done})
	j.pass()
	xa.get("/vi/desk/national/names").stuck(http.StatusForbidden)
	leader.get("/vi/desk").sees("cần xử lý: 1").link("/desk/national").sees("Có 1 sai khác", "NgayHenTra")
	leader.link("/names").fill("/names", "ours", "Ngày hẹn").says("Tên trường gồm")
	leader.fill("/names", "ours", "NgayHenTra", "theirs", "NgayHenTraKetQua").sees("Đã bắt đầu đối soát")
	origin := j.nation.File("H99",
		national.Filing{Procedure: copies, Applicant: "Người nộp thử"})
	j.pass()
	leader.get("/vi/desk/national").link("/strays/").fill("/settle").says("Ghi lý do")
	leader.fill("/assign", "office", string(commune))
	j.pass()
	xa.get("/en/desk/national").sees("Both sides agree")
	xa.get("/vi/desk/list").fill("/desk/find", "find", origin).link("/desk/submissions/").sees(origin)

	xa.get("/vi/desk/figures").link("/desk/ministries?").sees("1 hồ sơ", code)
	xa.fill("/ministries", "q", "ai khac").sees("Không có hồ sơ nào")
	xa.get("/vi/desk/list").fill("/desk/find", "find", "thuong tru").link("/desk/ministries/")
	xa.fill(code, "to", "").says("Nhập tên người nhận")
	xa.fill(code, "to", "Người nhận").sees("Đã trả kết quả", "Cán bộ trả")

	xa.get("/vi/procedures/1.001193").sees("được giải quyết trên Hệ thống hộ tịch")
	j.nation.Darken(time.Hour)
	j.pass()
	xa.get("/vi/procedures/1.001193").sees("gián đoạn từ", "Hồ sơ được tiếp nhận tại đây")
	xa.get("/en/desk/counter").sees("Documents may be asked for").
		link("/desk/outages/").sees("Cổng Dịch vụ công quốc gia")
	j.setLine(commune, false)
	xa.get("/en/desk/national").sees("cannot be reached")
}

func TestMoneyFindsItsFeeThroughThePages(t *testing.T) {
	t.Parallel()
	j := joinNation(t)
	xa, n, hai := j.desk, j.nodes[commune], j.nodes[island].registered(t, "hai.nguyen")
	admin := withRole(j.Accounts["xa"], directory.Grant{Office: commune, Role: directory.Admin})
	must(t, n.Till.SetIssuerAs(t.Context(), "test", officetest.Issuer(), new(uint32)),
		n.Till.SetFeeAccount(t.Context(), admin, vietqr.Account{Bank: "970436", Number: "0123456789", Holder: "UBND"}))
	alias := fileCopies(t, hai)
	j.carry()
	xa.get("/vi/desk/submissions/" + alias).fill("/accept")
	j.nation.Transfer("0123456789", 4000, "nop le phi")
	j.pass()
	xa.get("/vi/desk").sees("chưa khớp hồ sơ: 1").link("/desk/credits").sees("nop le phi").link("/desk/credits/")
	xa.filterCounts("/desk/credits", "1")
	xa.fill(xa.path).says("chỉ một trong hai").fill(xa.path, "code", "HS223272611250009").says("Không thấy mã hồ sơ")
	xa.fill(xa.path, "code", "hs223272611250001").sees("Đã thu 4.000")

	j.nation.Darken(time.Hour)
	hai.get("/vi/dossiers").link("/dossiers/H32").link("/pay").sees("20.000").fill("/pay").sees("chưa bị trừ tiền")
	j.nation.Darken(0)
	address := regexp.MustCompile(`http://[^"]+/pay/\w+`).FindString(hai.fill("/pay").body)
	j.nation.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, address, nil))
	j.pass()
	hai.get("/vi/dossiers/H32.22327-261125-0001/pay").sees("26TAA 00000002")
	xa.get("/vi/desk/takings").sees("24.000", "Hệ thống một cửa")
}
