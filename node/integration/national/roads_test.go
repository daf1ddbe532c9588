package national_test

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"motcua/directory"
	"motcua/node/integration/national"
	"motcua/node/testkit/mock/nationmock"
)

const secret = "s3cret-of-the-mock"

func fileWith(t *testing.T, text string) string {
	name := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

// served takes the place of the network. A nil handler refuses connections.
type served struct{ http.Handler }

func (s served) RoundTrip(r *http.Request) (*http.Response, error) {
	if s.Handler == nil {
		return nil, syscall.ECONNREFUSED
	}
	w := httptest.NewRecorder()
	s.ServeHTTP(w, r)
	return w.Result(), nil
}

// scripted is a client that gets some answers in turn. It notes what it has sent.
func scripted(s national.Settings, answers ...string) (*national.Client, *[]string) {
	var sent []string
	c := national.NewClient(s)
	c.HTTP.Transport = served{http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b, _ := io.ReadAll(r.Body)
		sent = append(sent, r.Method+" "+r.URL.String()+" "+string(b))
		io.WriteString(w, answers[min(len(sent), len(answers))-1])
	})}
	return c, &sent
}

func has(t *testing.T, got any, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(fmt.Sprint(got), part) {
			t.Errorf("%v\nlacks %s", got, part)
		}
	}
}

func front() national.Settings {
	return national.Settings{URL: "http://127.0.0.1/api", Unit: "H32", Front: national.Front{Steps: "/steps"}}
}

const success = `{"error_code":"0","message":"Đồng bộ thành công"}`

func TestTheAdapterGetsTheMembersThatSystemsInUseSend(t *testing.T) {
	c, sent := scripted(national.Settings{
		URL: "http://127.0.0.1:8080/XrdAdapter/RestService/forward", Secret: fileWith(t, secret), Unit: "H32",
		Provider: "https://api.example.vn", Suffix: ".000.00.00.H32",
	}, `{"error_code":0,"session":"a"}`, success)
	long := strings.Repeat("ế", 5000)
	err := cmp.Or(c.Put(t.Context(), national.Dossier{
		Code: "X-1", Procedure: "1.000001", Summary: long, Papers: []national.Paper{{Name: long, URL: "p"}},
		Fees: []national.Fee{{Name: "Phí", Amount: "1"}}, Results: []national.Result{{Name: long, Code: "KQ.1"}},
	}, false), c.AddSteps(t.Context(), []national.Step{{By: long}}),
		c.PutStatus(t.Context(), national.Status{Code: "Q-1", OwnCode: "X-1", State: national.Done}))
	if err != nil {
		t.Fatal(err)
	}
	cut := func(name string, n int) string { return `"` + name + `":"` + strings.Repeat("ế", n-1) + `…"` }
	has(t, (*sent)[0], "/forward/mapi/login?dstcode=VN%3AGOV%3A000.00.00.G22%3Avpcpdvcprovider"+
		"&providerurl=https%3A%2F%2Fapi.example.vn ")
	has(t, (*sent)[1], `"MaTTHC":"1.000001.000.00.00.H32"`, `"MaDoiTuong":""`, `"DuongDanTaiTepTin":"p"`,
		`"IsDeleted":"False"`, `"MaPhiLePhi":""`, `"HinhThucThu":"1"`, `"LoaiPhiLePhi":""`,
		`"MaGiayToKetQua":"KQ.1","MaThanhPhanHoSo":""`, `"NoiNopHoSo":""`, `"TaiKhoanDuocXacThucVoiVNeID":"0"`,
		`"DuocThanhToanTrucTuyen":"0"`, `"HoSoCoThanhPhanSoHoa":"0"`, `"DSKetNoiCSDL":[]`, `"DinhDanhCHS":[]`,
		cut("TrichYeuHoSo", 1000), cut("TenTepDinhKem", 4000), cut("TenGiayTo", 2000))
	has(t, (*sent)[2], cut("NguoiXuLy", 50))
	has(t, (*sent)[3], `{"data":{`, `"MaHoSo":"Q-1","MaHoSoDonVi":"X-1"`, `"TrangThai":"2"`, `"TaiLieuXuLy":[]`,
		`"service":"DongBoTrangThaiHoSo"`, `"type":"2"`)
}

func TestAFrontGetsBareArraysAndIsToldExistsUnderAnyCode(t *testing.T) {
	for _, code := range []string{`0`, `"0"`, `3`, `"-3"`, `-1`} {
		c, sent := scripted(front(), `{"error_code":`+code+`,"message":"Mã hồ sơ đã tồn tại"}`, success, `"Thành công"`)
		inserted, err := c.Upsert(t.Context(), national.Dossier{Code: "X-1"})
		if err = cmp.Or(err, c.AddSteps(t.Context(), []national.Step{{Code: "X-1"}})); err != nil || inserted {
			t.Fatalf("under %s: inserted %v, %v", code, inserted, err)
		}
		has(t, (*sent)[0], "POST http://127.0.0.1/api/DongBoHoSoMC?MaDinhDanhDV=H32&isUpdating=False [{")
		has(t, (*sent)[1], "isUpdating=True [{")
		has(t, (*sent)[2], `POST http://127.0.0.1/api/steps [{"MaHoSo":"X-1"`)
		if all := fmt.Sprint(*sent); strings.Contains(all, "session") || strings.Contains(all, "service") {
			t.Errorf("a front got %s", all)
		}
	}
}

func TestTheMessageIsReadUnderCodeZero(t *testing.T) {
	for answer, want := range map[string]string{
		success: "done", `{"error_code":0,"message":"THA` + "\u0300" + `NH CÔNG"}`: "done",
		`{"message":"{\"error_code\":0,\"message\":\"Thành công\"}"}`: "done",
		`{"error_code":0,"message":"Đồng bộ không thành công"}`:       "refused",
		`{"error_code":0,"message":"Mã TTHC không hợp lệ"}`:           "refused",
		`{"error_code":0}`:                                 "refused",
		`{"error_code":-1,"message":"Thành công"}`:         "refused",
		`{"error_code":0,"message":"{\"error_code\":-1}"}`: "refused",
		`<html>Đăng nhập thành công</html>`:                "silent",
	} {
		c, _ := scripted(front(), answer)
		got, err := "done", c.Put(t.Context(), national.Dossier{}, true)
		if national.IsRefusal(err) {
			got = "refused"
		} else if errors.Is(err, national.ErrSilent) {
			got = "silent"
		}
		if got != want {
			t.Errorf("%s is %s: %v", answer, got, err)
		}
	}
	c, sent := scripted(national.Settings{Secret: fileWith(t, secret)}, `{"error_code":0,"session":"a"}`,
		`{"error_code":0,"message":"Session hết hạn"}`, `{"error_code":0,"session":"b"}`, success)
	if err := c.AddSteps(t.Context(), nil); err != nil || len(*sent) != 4 {
		t.Errorf("a session that ends under code 0: %v, %q", err, *sent)
	}
}

func TestSettingsAreChecked(t *testing.T) {
	file := fileWith(t, secret)
	for want, change := range map[string]func(*national.Settings){
		"<nil>":              func(s *national.Settings) { s.URL, s.PlainHTTP = "http://10.1.2.3:8080/Xrd", true },
		"with --plain-http":  func(s *national.Settings) { s.URL = "http://10.1.2.3:8080/Xrd" },
		"no private address": func(s *national.Settings) { s.URL, s.PlainHTTP = "http://192.0.2.1", true },
		"without a password": func(s *national.Settings) { s.URL, s.PlainHTTP = "http://a:b@10.1.2.3", true },
		"no sign-in":         func(s *national.Settings) { s.Front.Steps = "/steps" },
		"--front steps=":     func(s *national.Settings) { s.Secret, s.Front.Insert = "", "/a" },
		"begin with /":       func(s *national.Settings) { s.Secret, s.Front.Steps = "", national.None },
		"16 characters":      func(s *national.Settings) { s.PushSecret = fileWith(t, "short") },
		`not "0.0.0.0/0"`:    func(s *national.Settings) { s.PushFrom = "10.0.0.5, 0.0.0.0/0" },
		"procedure suffix":   func(s *national.Settings) { s.Suffix = "H32" },
	} {
		s := national.Settings{URL: "https://lgsp.example.vn", Secret: file}
		change(&s)
		has(t, s.Validate(), want)
	}
}

func TestPlainHTTPReachesAPrivateAddressByItsName(t *testing.T) {
	server := httptest.NewServer(nationmock.New(nationmock.Config{Secret: secret}))
	defer server.Close()
	s := national.Settings{
		URL:    strings.Replace(server.URL, "127.0.0.1", "adapter.localhost", 1) + nationmock.AdapterPath,
		Secret: fileWith(t, secret), Unit: "H32", PlainHTTP: true,
	}
	if err := cmp.Or(s.Validate(), national.NewClient(s).Ping(t.Context())); err != nil || s.HasMailbox() {
		t.Errorf("%v; mailbox %v", err, s.HasMailbox())
	}
}

func TestAFeeHasTheKindThatItsNameSays(t *testing.T) {
	entry := national.Procedure{Ways: []national.Way{{Terms: []national.Term{{Rates: []national.Rate{
		{Amount: "8000.0", Code: "7"},
	}}}}}}
	var got []string
	for _, f := range []national.Fee{
		{Name: "Lệ phí hộ tịch", Amount: "8000"}, {Name: "Phí thẩm định"}, {Name: "Phí, lệ phí"}, {Name: "Phiếu"},
	} {
		f = entry.Coded(f)
		got = append(got, f.Kind+"/"+f.Code)
	}
	has(t, got, "[2/7 1/1 / /]")
}

func TestTheProbe(t *testing.T) {
	mock := func(code string) http.Handler {
		return nationmock.New(nationmock.Config{
			Secret: secret, Fields: []directory.Field{{ID: "a"}},
			Procedures: []directory.Procedure{{Code: code, Name: directory.Text{VI: "Cấp"}, Field: "a"}},
		})
	}
	saying := func(text string) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, text) })
	}
	adapter := national.Settings{
		URL: "http://127.0.0.1" + nationmock.AdapterPath, Secret: fileWith(t, secret), Unit: "H32", Mailbox: "off",
	}
	byFront, wrong, elsewhere := front(), adapter, adapter
	byFront.URL, wrong.Secret, elsewhere.Destination = "http://127.0.0.1"+nationmock.FrontPath, fileWith(t, "old"), "VN:1"
	echo := saying(`{"error_code":-1,"message":"Người nộp thử, ` + secret + `"}`)
	for name, c := range map[string]struct {
		national.Settings
		at             http.Handler
		verdicts, says string
	}{
		"adapter":        {adapter, mock("1.000001"), "agrees agrees agrees agrees untried untried", "1 procedures"},
		"front":          {byFront, mock("1.000001"), "agrees agrees untried untried", "--push-secret"},
		"wrong secret":   {wrong, mock("1.000001"), "differs", "error_code -1"},
		"wrong dstcode":  {elsewhere, mock("1.000001"), "differs", "HTTP status 400"},
		"another format": {adapter, saying(`{"token":"x"}`), "differs", "no JSON with error_code"},
		"an echo":        {byFront, echo, "differs differs untried untried", "it refused"},
		"silent":         {adapter, nil, "silent", "refused"},
		"a suffix": {byFront, mock("1.000001.000.00.00.H32"), "differs agrees untried untried",
			"--procedure-suffix .000.00.00.H32"},
	} {
		client := national.NewClient(c.Settings)
		client.HTTP.Transport = served{c.at}
		found := client.Probe(t.Context())
		var verdicts []string
		for _, f := range found {
			verdicts = append(verdicts, string(f.Verdict))
		}
		all := fmt.Sprint(found)
		if strings.Join(verdicts, " ") != c.verdicts || !strings.Contains(all, c.says) ||
			strings.Contains(all, secret) || strings.Contains(all, "Người") {
			t.Errorf("%s: %s", name, all)
		}
		if n, ok := c.at.(*nationmock.Nation); ok && len(n.Dossiers()) > 0 {
			t.Errorf("%s: the probe has sent a dossier", name)
		}
	}
}
