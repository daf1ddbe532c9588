package paygate

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/node/base/probe"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/testkit/mock/paymock"
)

var (
	begun = time.Date(2026, 11, 25, 8, 4, 5, 0, time.UTC) // 15:04:05 in Viet Nam
	order = Order{
		Code: "H32.22327-261125-0001", Office: "H32.22327", OfficeName: "UBND xã", Procedure: "1.001776",
		ProcedureName: strings.Repeat("ế", 300), Account: vietqr.Account{Bank: "970436", Number: "0123", Holder: "UBND"},
		Items: []dossier.Charge{{Name: "Phí thẩm định", Amount: 20_000}, {Name: "Lệ phí cấp giấy", Amount: 8000}},
		Payer: `Người "nộp" <thử>|`, Identity: "056190000001",
	}
)

func clientOf(t testing.TB, h http.Handler) *Client {
	secret := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(secret, []byte("s3cret\r\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	const at = "http://127.0.0.1"
	return &Client{Transport: paymock.Direct{Handler: h},
		InitURL: at + paymock.InitPath, QueryURL: at + paymock.QueryPath, BillURL: at + paymock.BillPath,
		Partner: paymock.Partner, Secret: secret}
}

func saying(body string) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, body) })
}

func TestTheChecksumIsThatOfSha256sum(t *testing.T) {
	// printf 'QUERY|1.0.6|P|R1|20261125150405|key' | sha256sum
	const want = "7ca79e1e6630fc9a98c2611ec96e73c72f627e88f63fc5fb898e097c533426f9"
	c := Client{Partner: "P"}
	if got := c.header("QUERY", "R1", begun).checksum(querySigned, "key"); got != want {
		t.Error(got)
	}
}

func TestAnAttemptFromInitToItsReceipt(t *testing.T) {
	for _, bare := range []bool{false, true} {
		platform, ctx := &paymock.Platform{Secret: "s3cret", Bare: bare, Now: func() time.Time { return begun }}, t.Context()
		c := clientOf(t, platform)
		c.BankCodes = map[string]string{"970436": "01203001"}
		address, err := c.Init(ctx, "R1", begun, order)
		if err != nil {
			t.Fatal(err)
		}
		var info struct {
			MaNHThuHuong, MaDVC, TenTTHC, HoTenNguoiNop string
			PhiLePhi                                    []struct{ LoaiPhiLePhi, SoTien string }
		}
		json.Unmarshal(platform.Order(address), &info)
		got := fmt.Sprint(info.MaNHThuHuong, info.PhiLePhi, info.MaDVC)
		if got != "01203001[{1 20000} {2 8000}]1.001776.01" ||
			info.HoTenNguoiNop != order.Payer || len([]rune(info.TenTTHC)) != 250 {
			t.Errorf("%+v", info)
		}
		if _, err := c.Init(ctx, "R1", begun, order); err != (Refusal{"92"}) {
			t.Errorf("a reference that was used: %v", err)
		}
		for _, step := range []struct {
			pay  func()
			want State
		}{
			{func() {}, Pending}, {func() { platform.Pay(address, -1) }, Failed},
			{func() { platform.Pay(address, 0) }, Paid},
		} {
			step.pay()
			if r, err := c.Query(ctx, "R1", begun); err != nil || r.State != step.want {
				t.Errorf("%+v, %v; want state %d", r, err, step.want)
			}
		}
		r, err := c.ReadResult(platform.Pay(address, 0))
		if err != nil || r.Amount != 28_000 || r.Code != order.Code || !r.At.Equal(begun) || r.Transaction == "" {
			t.Errorf("%+v, %v", r, err)
		}
		if pdf, err := c.Bill(ctx, "R1", begun); !bytes.Contains(pdf, []byte(r.Transaction)) {
			t.Errorf("%s, %v", pdf, err)
		}
		if _, err := c.Bill(ctx, "R2", begun); err != (Refusal{"93"}) {
			t.Errorf("the receipt of no attempt: %v", err)
		}
	}
}

func TestAResultWithAnyValueChangedIsRefused(t *testing.T) {
	platform := &paymock.Platform{Secret: "s3cret"}
	c := clientOf(t, platform)
	address, _ := c.Init(t.Context(), "R1", begun, order)
	body := platform.Pay(address, 0)
	for _, name := range append([]string{"MaXacThuc"}, resultSigned...) {
		m, _ := parse(body)
		m[name] = m.text(name) + "0"
		changed, _ := json.Marshal(m)
		if _, err := c.ReadResult(changed); err != ErrChecksum {
			t.Errorf("%s: %v", name, err)
		}
	}
	m, _ := parse(body)
	answer := Acknowledge(body, true).(message)
	if answer["MaLoi"] != "00" || answer["MaXacThuc"] != m["MaXacThuc"] || answer["MaThamChieu"] != "R1" {
		t.Errorf("%v", answer)
	}
}

func TestNoOddAnswerCountsAsPaidOrAsAPage(t *testing.T) {
	const paid = `{"MaLoi":"00","TrangThaiGD":1,`
	for _, body := range []string{
		``, `<html>`, `[]`, `null`, `{}`, `{"error_code":"0","message":"ok"}`, `{"MaLoi":"99","TrangThaiGD":"1","SoTien":1}`,
		`{"error_code":-1,"message":"{\"MaLoi\":\"00\",\"TrangThaiGD\":1,\"SoTien\":1}"}`, `{"MaLoi":"00"}`,
		paid + `"SoTien":"8.000"}`, paid + `"SoTien":-1}`, paid + `"SoTien":0}`, paid + `"SoTien":1,"MaTienTe":"USD"}`,
		paid + `"SoTien":1,"MaThamChieu":"R2"}`, `{"MaLoi":"00","UrlThanhToan":"javascript:alert(1)"}`,
	} {
		c := clientOf(t, saying(body))
		r, errQuery := c.Query(t.Context(), "R1", begun)
		address, errInit := c.Init(t.Context(), "R1", begun, order)
		if errQuery == nil || errInit == nil {
			t.Errorf("%s is read as %+v, %q", body, r, address)
		}
	}
	r, err := clientOf(t, saying(`{"maLoi":"00","trangThaiGD":1,"soTien":8000.0}`)).Query(t.Context(), "R1", begun)
	if err != nil || r.Amount != 8000 {
		t.Errorf("%+v, %v", r, err)
	}
}

func TestASlowPlatformIsSilent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		platform := &paymock.Platform{Secret: "s3cret"}
		platform.SetFaults(paymock.Faults{Slow: 1})
		if _, err := clientOf(t, platform).Init(t.Context(), "R1", begun, order); !errors.Is(err, ErrSilent) {
			t.Error(err)
		}
	})
}

func TestTheProbe(t *testing.T) {
	down := &paymock.Platform{}
	down.SetFaults(paymock.Faults{Down: 1})
	for want, h := range map[string]http.Handler{
		"agrees agrees untried":  &paymock.Platform{Secret: "s3cret"},
		"agrees differs untried": &paymock.Platform{Secret: "another"},
		"differs":                saying(`{"MaLoi":"Nguyễn Văn A s3cret"}`),
		"silent":                 down,
	} {
		var verdicts []string
		findings := clientOf(t, h).Probe(t.Context())
		for _, f := range findings {
			if verdicts = append(verdicts, string(f.Verdict)); f.Verdict != probe.Agrees && f.Remedy == "" {
				t.Errorf("no remedy: %+v", f)
			}
		}
		if all := fmt.Sprint(findings); strings.Join(verdicts, " ") != want || strings.Contains(all, "s3cret") {
			t.Errorf("want %s: %s", want, all)
		}
	}
}

func TestSettingsAreChecked(t *testing.T) {
	good := clientOf(t, nil).Settings
	if err := good.Validate(); err != nil {
		t.Fatal(err)
	}
	for want, spoil := range map[string]func(*Settings){
		"address for QUERY": func(s *Settings) { s.QueryURL = "http://pay.example.vn" },
		"is no code":        func(s *Settings) { s.Partner = "A|B" },
		"read secret":       func(s *Settings) { s.Token = s.Secret + "-none" },
		"20 to 200":         func(s *Settings) { s.LookupSecret = s.Secret },
	} {
		s := good
		if spoil(&s); !strings.Contains(fmt.Sprint(s.Validate()), want) {
			t.Errorf("want %q: %v", want, s.Validate())
		}
	}
}

func FuzzMessages(f *testing.F) {
	c := clientOf(f, nil)
	f.Add([]byte(`{"error_code":"0","message":"{\"MaLoi\":\"00\",\"SoTien\":8000,\"MaHoSo\":\"x\"}"}`))
	f.Fuzz(func(t *testing.T, b []byte) {
		if _, err := c.ReadResult(b); err == nil {
			t.Error("taken without the key")
		}
		if m, err := parseAnswer(b); err == nil {
			if r, err := paid("R", m); err == nil && (r.Amount == 0 || r.Amount > dossier.MaxMoney) {
				t.Errorf("%+v", r)
			}
		}
		Acknowledge(b, false)
	})
}
