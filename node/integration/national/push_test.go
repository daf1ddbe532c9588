package national

import (
	"encoding/base64"
	"errors"
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func noticeOf(xml string) string {
	return `{"service":"NhanThongBaoThueDat","isUpdating":"False","data":{"FileThongBaoThue":"` +
		base64.StdEncoding.EncodeToString([]byte(xml)) + `"}}`
}

const (
	taxXML = "\ufeff" + `<?xml version="1.0" encoding="UTF-8"?><DATA><HEADER/><BODY><ROW_LIST>
		<MA_HSO> h32.1-261125-0001 </MA_HSO><LIST><MA_SO_THUE>8000000001</MA_SO_THUE><SO_QUYET_DINH>TB01</SO_QUYET_DINH>
		<NGAY_QUYET_DINH>02-12-2026</NGAY_QUYET_DINH><TEN_TIEUMUC>Trước bạ</TEN_TIEUMUC><SO_TIEN>1500000.00</SO_TIEN></LIST>
		<LIST><SO_QUYET_DINH>TB02</SO_QUYET_DINH></LIST></ROW_LIST></BODY></DATA>`
	paymentJSON = `{"service":"NhanChungTuThueDat","isUpdating":false,"data":{"MaHoSo":"H32.1-261125-0001",
		"HoTenNguoiNopTien":"Người nộp thử","SoCMTNguoiNopTien":"056190000001","ThongTinThanhToan":{"MaThongBaoThue":"TB01",
		"ThoiGianThanhToan":"20261203090000","SoTien":1.5E7,"TrangThaiThanhToan":1}}}`
	promotionJSON = `{"MaHoSo":"G02-1","MaTTHC":"2.000033","MaSoThue":4200000000,"TenThuongNhan":"Doanh nghiệp thử",
		"ThoiGianKhuyenMaiTu":"20261201000000","ThoiGianKhuyenMaiDen":"31/12/2026","DiaChiDoanhNghiep":null,
		"TenTepDonDangKy":"a.pdf","TepDonDangKy":"JVBE\r\nRg==","TaiLieuNop":[{"TenTepDinhKem":"b.pdf","Base64":"JVBERg"}]}`
)

func TestPushesAreReadAsSystemsInUseReadThem(t *testing.T) {
	for _, c := range [][3]string{
		{PushTaxNotice, noticeOf(taxXML), "{H32.1-261125-0001 TB01 8000000001 1500000 false Trước bạ 2026-12-02"},
		{PushTaxNotice, noticeOf(taxXML), "TB02  0 true"},
		{PushDossier, paymentJSON, "TB01  15000000 false   20261203090000 true Người nộp thử }"},
		{PushDossier, strings.Replace(paymentJSON, `ThanhToan":1`, `ThanhToan":2`, 1), "20261203090000 false"},
		{PushPromotion, promotionJSON, "ends:2026-12-31 starts:2026-12-01 trader:Doanh nghiệp thử"},
		{PushPromotion, promotionJSON, "map[1:[37 80 68 70] main:[37 80 68 70]]"},

		{PushDossier, strings.Replace(paymentJSON, "1.5E7", "10.5", 1), "sai trường SoTien"},
		{PushDossier, strings.Replace(paymentJSON, "1.5E7", "1500000.000", 1), "sai trường SoTien"},
		{PushDossier, strings.Replace(paymentJSON, "1.5E7", "-1", 1), "sai trường SoTien"},
		{PushDossier, strings.Replace(paymentJSON, "20261203", "20261303", 1), "sai trường ThoiGianThanhToan"},
		{PushDossier, `{"data":{"MaHoSo":"G02-1"}}`, "sai trường MaHoSoQG"},
		{PushDossier, `[]`, "không phải là một đối tượng JSON"},
		{PushTaxNotice, paymentJSON, "sai trường service"},
		{PushTaxNotice, noticeOf("<DATA>"), "không phải là tệp XML"},
		{PushTaxNotice, noticeOf("<DATA/>"), "ROW_LIST"},
		{PushTaxNotice, noticeOf(`<!DOCTYPE a [<!ENTITY b "c">]><DATA>&b;</DATA>`), "không phải là tệp XML"},
		{PushPromotion, strings.Replace(promotionJSON, "JVBERg", "!", 1), "sai trường TaiLieuNop.Base64"},
		{PushPromotion, strings.Replace(promotionJSON, "4200000000", `" "`, 1), "sai trường MaSoThue"},
	} {
		p, err := parsePush(nil, c[0], []byte(c[1]))
		got := fmt.Sprint(p)
		if err != nil {
			got = err.Error()
		}
		if !strings.Contains(got, c[2]) {
			t.Errorf("%s\nlacks %s", got, c[2])
		}
	}
}

func TestOnlyThePushesThatTheSettingsAdmitAreRead(t *testing.T) {
	const key = "0123456789abcdef"
	file := filepath.Join(t.TempDir(), "key")
	if err := os.WriteFile(file, []byte(key+"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	keyed, both := Settings{PushSecret: file}, Settings{PushSecret: file, PushFrom: "10.0.0.0/24"}
	for name, c := range map[string]struct {
		Settings
		query, body, from, forwarded string
		admitted                     bool
	}{
		"no setting":              {from: "127.0.0.1"},
		"no key":                  {Settings: keyed},
		"a wrong key":             {Settings: keyed, query: key[1:], body: key + "0"},
		"the key in the query":    {Settings: keyed, query: key, admitted: true},
		"the key in the body":     {Settings: keyed, body: key, admitted: true},
		"the address":             {Settings: Settings{PushFrom: "10.0.0.5"}, from: "10.0.0.5", admitted: true},
		"a claimed address":       {Settings: Settings{PushFrom: "10.0.0.5"}, from: "10.0.0.6", forwarded: "10.0.0.5"},
		"through a local proxy":   {Settings: Settings{PushFrom: "127.0.0.1"}, from: "127.0.0.1", forwarded: "192.0.2.1"},
		"key and address":         {Settings: both, query: key, from: "10.0.0.9", admitted: true},
		"the key from elsewhere":  {Settings: both, query: key, from: "10.0.1.9"},
		"the address with no key": {Settings: both, from: "10.0.0.9"},
	} {
		r := httptest.NewRequest("POST", "/national/"+PushDossier+"?SecurityKey="+c.query,
			strings.NewReader(`{"SecurityKey":"`+c.body+`",`+paymentJSON[1:]))
		r.RemoteAddr = c.from + ":1234"
		r.Header.Set("X-Forwarded-For", c.forwarded)
		if _, err := NewClient(c.Settings).ReadPush(r); (err == nil) != c.admitted || err != nil && err != ErrStranger {
			t.Errorf("%s: %v", name, err)
		}
	}
	r := httptest.NewRequest("POST", "/national/"+PushDossier, strings.NewReader(strings.Repeat(" ", 4<<20+1)))
	if _, err := NewClient(keyed).ReadPush(r); fmt.Sprint(err) != "Bản tin lớn hơn 4 MB" {
		t.Errorf("a large push of an unknown sender: %v", err)
	}
}

func FuzzAPushIsReadOrRefusedWithAReason(f *testing.F) {
	for _, seed := range []string{taxXML, paymentJSON, promotionJSON} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, c := range [][2]string{{PushPromotion, text}, {PushDossier, text}, {PushTaxNotice, noticeOf(text)}} {
			p, err := parsePush(nil, c[0], []byte(c[1]))
			if _, said := errors.AsType[BadPush](err); err != nil && !said || err == nil && p.Code == "" && p.Taxes == nil {
				t.Errorf("%s: %+v, %v", c[0], p, err)
			}
		}
	})
}
