package nationmock

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"motcua/directory/lazy"
)

// AdapterPath is where the adapter is, as provinces have it. It insists on the Portal's dstcode. The same services
// stand at the root without that, for the settings of release 0.2.
const AdapterPath = "/XrdAdapter/RestService/forward"

const (
	portalsName = "VN:GOV:000.00.00.G22:vpcpdvcprovider"
	loginPath   = "/mapi/login"
)

func (n *Nation) mountAdapter() {
	for _, path := range []string{loginPath, "/mapi/g", "/mapi/call"} {
		n.Mount("POST "+path, http.HandlerFunc(n.serveAdapter))
		n.Mount("POST "+AdapterPath+path, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Query().Get("dstcode") != portalsName && r.Header.Get("dstcode") != portalsName {
				http.Error(w, "unknown dstcode", http.StatusBadRequest)
				return
			}
			n.serveAdapter(w, r)
		}))
	}
	n.Mount("GET "+AdapterPath+"/files/{id}", http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if b, ok := n.file(r.URL.Path); ok {
			w.Write(b)
		} else {
			http.NotFound(w, r)
		}
	}))
}

// call is the body of any request to the adapter. The front makes one of each of its requests.
type call struct {
	Username, Password, Session, Service, IsUpdating, Type, Provider string

	Unit      string `json:"madonvi"`
	Code      string `json:"mahoso"`
	Procedure string `json:"maTTHC"`
	Number    string `json:"mstorcmnd"`
	After     int64  `json:"sau,string"`
	Most      int    `json:"soluong,string"`
	File      string `json:"TepDinhKemId"`
	Data      json.RawMessage

	host    string
	byFront bool // which has a session of its own
}

func (c call) writes() bool {
	return strings.HasPrefix(c.Service, "DongBo") || c.Service == "CapNhatTienDoHoSoMC"
}

// lateCall has timed out, and is done all the same.
type lateCall struct {
	call
	at time.Time
}

var errNoDossier = errors.New("hồ sơ không tồn tại")

// existsError is said under the codes 0, 3 and -3.
type existsError struct {
	dossier string
	code    int
}

func (e existsError) Error() string { return "Mã hồ sơ " + e.dossier + " đã tồn tại" }

func (n *Nation) serveAdapter(w http.ResponseWriter, r *http.Request) {
	c := call{host: r.Host}
	if err := json.NewDecoder(r.Body).Decode(&c); err != nil {
		http.Error(w, "malformed JSON", http.StatusBadRequest)
		return
	}
	status, body := n.answerInTime(r, c)
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	w.Write(body)
}

func (n *Nation) answerInTime(r *http.Request, c call) (status int, body []byte) {
	select {
	case <-time.After(n.delay()):
	case <-r.Context().Done():
	}
	return n.answer(r.URL.Path, c)
}

func (n *Nation) delay() time.Duration {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.strikes(Slow, 200) {
		return 3 * time.Second
	}
	if n.strikes(Slow, 1) {
		return time.Duration(n.dice.IntN(100)) * time.Millisecond
	}
	return 0
}

func (n *Nation) answer(path string, c call) (status int, body []byte) {
	n.mu.Lock()
	defer n.mu.Unlock()
	now := n.config.Now()
	for ; len(n.late) > 0 && !n.late[0].at.After(now); n.late = n.late[1:] {
		n.serve(n.late[0].call)
	}
	switch {
	case n.strikes(Lost, 50):
		return http.StatusOK, []byte("<html><body>Hệ thống đang quá tải</body></html>")
	case n.strikes(Busy, 100):
		return http.StatusTooManyRequests, nil
	case strings.HasSuffix(path, loginPath):
		return http.StatusOK, n.signIn(c)
	case !c.byFront && (!n.sessions[c.Session].After(now) || n.strikes(Sessions, 100)):
		delete(n.sessions, c.Session)
		return http.StatusOK, n.encode("", nil, errors.New("session không hợp lệ hoặc đã hết hạn"))
	case c.writes() && n.strikes(Zero, 40):
		return http.StatusOK, []byte(`{"error_code":"0","message":"Đồng bộ không thành công, vui lòng thử lại"}`)
	case c.writes() && n.strikes(Disorder, 30):
		n.late = append(n.late, lateCall{c, now.Add(5 * time.Second)})
		return http.StatusGatewayTimeout, nil
	case c.writes() && n.strikes(Doubled, 20):
		n.serve(c)
	}
	result, err := n.serve(c)
	if n.strikes(Lost, 50) {
		return http.StatusBadGateway, nil
	}
	return http.StatusOK, n.encode("result", result, err)
}

func (n *Nation) signIn(c call) []byte {
	if c.Username == "" || c.Password != n.config.Secret {
		return n.encode("", nil, errors.New("sai tên đăng nhập hoặc mật khẩu"))
	}
	session := rand.Text()
	n.sessions[session] = n.config.Now().Add(30 * time.Minute)
	return n.encode("session", session, nil)
}

var stateAsText = lazy.Regexp(`"TrangThaiHoSo":"([1-9]\d*)"`)

func (n *Nation) encode(name string, v any, no error) []byte {
	out := map[string]any{"error_code": 0, "message": "Thành công", name: v}
	if no != nil {
		out = map[string]any{"error_code": -1, "message": no.Error()}
	}
	if e, ok := errors.AsType[existsError](no); ok {
		out["error_code"] = e.code
	}
	changed := n.strikes(Changed, 1)
	if changed {
		out["error_code"] = fmt.Sprintf("%02d", out["error_code"])
	}
	b, _ := json.Marshal(out) // it holds texts and numbers
	if changed {
		b = stateAsText().ReplaceAll(b, []byte(`"TRANGTHAIHOSO":$1,"NguonDuLieu":{"PhienBan":2}`))
	}
	if n.strikes(Renamed, 1) {
		b = bytes.ReplaceAll(b, []byte(oldName), []byte(newName))
	}
	return b
}

const oldName, newName = `"NgayHenTra":`, `"NgayHenTraKetQua":`

func (n *Nation) serve(c call) (any, error) {
	if c.Unit == "" {
		return nil, errors.New("thiếu trường madonvi")
	}
	switch c.Service {
	case "TraCuuHoSo":
		return n.find(c.Code), nil
	case "DongBoHoSoMC":
		return nil, n.put(c)
	case "CapNhatTienDoHoSoMC":
		return nil, n.addSteps(c)
	case "DongBoTrangThaiHoSo":
		return nil, n.addStatus(c)
	case "TraCuuTechID":
		if c.Provider != "wso2is" || c.Number == "" {
			return nil, errors.New("thiếu trường provider hoặc mstorcmnd")
		}
		return []object{{"TECHNICALID": TechID(c.Number)}}, nil
	case "LayDanhSachTTHC", "LayThuTuc":
		return n.catalogue(c.Procedure), nil
	case "LayBanTin":
		return n.letters(c.After, c.Most), nil
	case "LayTepTin":
		if b, ok := n.data.Files[c.File]; ok {
			return b, nil
		}
		return nil, errors.New("không có tệp này")
	case "KhoiTaoThanhToan":
		return n.checkout(c)
	}
	return nil, errors.New("không có service này")
}
