package paymock

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"path"
	"strconv"
	"strings"
	"sync"
	"time"
)

// The paths of the platform. The real ones come with the contract.
const (
	InitPath  = "/platform/init"
	QueryPath = "/platform/query"
	BillPath  = "/platform/bill"
	pagePath  = "/platform/pay/"
)

// Partner is the partner code that the mock takes.
const Partner = "THU-NGHIEM"

// Platform is the national payment platform. Set its fields before the first request.
type Platform struct {
	Secret string
	Now    func() time.Time // nil for the real time
	// Post delivers a result to the province. Nil stands for a province without an open port.
	Post func(result []byte)
	// Bare answers INIT as OpenCPS reads it. Otherwise the answer is JSON text in an envelope, as Thanh Hóa gets it.
	Bare bool

	mu       sync.Mutex
	faults   Faults
	requests int
	attempts map[string]*attempt // by reference
}

// Faults strike every n-th request; 0 is never.
type Faults struct {
	Down   int // status 503, without an effect
	Lost   int // status 504, after the effect
	Error  int // a fault under status 200
	Slow   int // the answer takes 40 seconds
	Busy   int // status 429
	Double bool
}

// BadDay has a little of each fault that a person can wait out. Double posts each result twice.
func BadDay() Faults { return Faults{Down: 7, Lost: 5, Error: 11, Busy: 13, Double: true} }

type attempt struct {
	init               map[string]string
	info               json.RawMessage
	state, transaction string
	paid               int64
	at                 time.Time
}

// SetFaults replaces the faults.
func (p *Platform) SetFaults(f Faults) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.faults = f
}

// Requests counts the messages that have come.
func (p *Platform) Requests() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.requests
}

func (p *Platform) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if strings.HasPrefix(r.URL.Path, pagePath) {
		p.servePage(w, r)
		return
	}
	if r.Method != http.MethodPost || !strings.HasPrefix(r.Header.Get("Content-Type"), "application/json") {
		http.Error(w, "POST JSON", http.StatusUnsupportedMediaType)
		return
	}
	body, _ := io.ReadAll(io.LimitReader(r.Body, 1<<20))
	status, answer, slow := p.answer(r, body)
	if slow {
		select {
		case <-time.After(40 * time.Second):
		case <-r.Context().Done():
		}
	}
	if pdf, ok := answer.([]byte); ok {
		w.Write(pdf)
		return
	}
	writeJSON(w, status, answer)
}

func fault(code, why string) object { return object{"MaLoi": code, "MoTaLoi": why} }

func (p *Platform) answer(r *http.Request, body []byte) (status int, answer any, slow bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.requests++
	f, n := p.faults, p.requests
	switch {
	case strikes(f.Down, n):
		return http.StatusServiceUnavailable, nil, false
	case strikes(f.Busy, n):
		return http.StatusTooManyRequests, nil, false
	case strikes(f.Error, n):
		answer = fault("99", "Các lỗi khác")
	default:
		answer = p.do(r, body)
	}
	if strikes(f.Lost, n) {
		return http.StatusGatewayTimeout, nil, false
	}
	if m, ok := answer.(object); ok && r.URL.Path == InitPath && !p.Bare {
		inner, _ := json.Marshal(m)
		answer = object{"error_code": map[bool]string{true: "0", false: "-1"}[m["MaLoi"] == "00"], "message": string(inner)}
	}
	return http.StatusOK, answer, strikes(f.Slow, n)
}

func (p *Platform) sum(values ...string) string {
	return fmt.Sprintf("%x", sha256.Sum256([]byte(strings.Join(values, "|")+"|"+p.Secret)))
}

func (p *Platform) do(r *http.Request, body []byte) any {
	var raw map[string]json.RawMessage
	json.Unmarshal(body, &raw)
	m := texts(raw)
	kind := map[string]string{InitPath: "INIT", QueryPath: "QUERY", BillPath: "GET_BILL"}[r.URL.Path]
	signed := []string{m["LoaiBanTin"], m["PhienBan"], m["MaDoiTac"], m["MaThamChieu"], m["ThoiGianGD"]}
	if kind == "INIT" {
		signed = append(signed[:4], m["SoTien"], m["LoaiHinhThanhToan"], m["MaKenhThanhToan"], m["MaThietBi"],
			m["NgonNgu"], m["MaTienTe"], m["MaNganHang"], m["ThongTinGiaoDich"], m["ThoiGianGD"], m["Ip"])
	}
	_, errTime := time.Parse("20060102150405", m["ThoiGianGD"])
	a := p.attempts[m["MaThamChieu"]]
	switch {
	case m["LoaiBanTin"] != kind || m["PhienBan"] != "1.0.6" || errTime != nil:
		return fault("90", "Bản tin sai định dạng")
	case m["MaDoiTac"] != Partner || m["MaXacThuc"] != p.sum(signed...):
		return fault("91", "Sai mã xác thực")
	case kind == "INIT" && a != nil:
		return fault("92", "Trùng mã tham chiếu")
	case kind == "INIT":
		return p.begin(r, m, raw["ThongTinBienLai"])
	case a == nil || a.init["ThoiGianGD"] != m["ThoiGianGD"] || kind == "GET_BILL" && a.state != "1":
		return fault("93", "Không tìm thấy giao dịch")
	case kind == "GET_BILL":
		return []byte("%PDF-1.4\n% a mock's receipt, " + a.transaction + "\n%%EOF\n")
	}
	out := p.result(a)
	out["LoaiBanTin"], out["MaLoi"], out["TrangThaiGD"] = "QUERY", "00", cmp.Or(a.state, "3")
	delete(out, "MaXacThuc") // no source checks one here
	return out
}

// texts keeps the members that are texts. So a number in the place of a text is missing.
func texts(raw map[string]json.RawMessage) map[string]string {
	out := map[string]string{}
	for name, v := range raw {
		var s string
		json.Unmarshal(v, &s)
		out[name] = s
	}
	return out
}

func (p *Platform) begin(r *http.Request, m map[string]string, rawInfo json.RawMessage) object {
	var info map[string]json.RawMessage
	var lists struct{ PhiLePhi, DSKhoanNop []map[string]string }
	json.Unmarshal(rawInfo, &info)
	json.Unmarshal(rawInfo, &lists)
	for _, name := range strings.Fields(`MaDichVu MaDonVi TenDonVi MaHoSo MaDVC TenDVC MaTTHC TenTTHC TKThuHuong
		MaNHThuHuong TenTKThuHuong NoiDungThanhToan HoTenNguoiNop`) {
		if texts(info)[name] == "" {
			return fault("90", "Thiếu "+name)
		}
	}
	constants := m["LoaiHinhThanhToan"] + m["MaKenhThanhToan"] + m["MaThietBi"] + m["NgonNgu"] + m["MaTienTe"]
	if constants != "PAY11vi-VNVND" || m["MaNganHang"] != "PAYMENT" || m["Ip"] == "" || m["MaThamChieu"] == "" ||
		m["SoTien"] != totalOf(lists.PhiLePhi) || m["SoTien"] != totalOf(lists.DSKhoanNop) || m["SoTien"] == "0" {
		return fault("90", "Bản tin sai định dạng")
	}
	if p.attempts == nil {
		p.attempts = map[string]*attempt{}
	}
	p.attempts[m["MaThamChieu"]] = &attempt{init: m, info: rawInfo}
	scheme := map[bool]string{true: "http://", false: "https://"}[r.TLS == nil && r.URL.Scheme != "https"]
	return object{"MaLoi": "00", "UrlThanhToan": scheme + cmp.Or(r.Host, r.URL.Host) + pagePath + m["MaThamChieu"]}
}

func totalOf(items []map[string]string) string {
	var sum int64
	for _, item := range items {
		n, _ := strconv.ParseInt(item["SoTien"], 10, 64)
		sum += n
	}
	return strconv.FormatInt(sum, 10)
}

// result is what is posted of an attempt. Its amount is a number.
func (p *Platform) result(a *attempt) object {
	code, at := map[bool]string{true: "00", false: "99"}[a.state == "1"], a.at.In(vietnam).Format("20060102150405")
	reference, purpose := a.init["MaThamChieu"], a.init["ThongTinGiaoDich"]
	return object{
		"LoaiBanTin": "PAY", "MaLoi": code, "MaDoiTac": Partner, "MaThamChieu": reference, "SoTien": a.paid,
		"MaTienTe": "VND", "MaGiaoDich": a.transaction, "MaNganHang": "THU", "ThoiGianGD": at, "ThongTinGiaoDich": purpose,
		"MaXacThuc": p.sum("PAY", code, Partner, reference, fmt.Sprint(a.paid), "VND", a.transaction, "THU", at, purpose),
	}
}

// Pay pays on the page with an address, and returns the result as it is posted. Amount 0 pays what was asked, and a
// negative one fails. A page that is paid stays as it is.
func (p *Platform) Pay(address string, amount int64) (result []byte) {
	p.mu.Lock()
	a, post, twice := p.attempts[path.Base(address)], p.Post, p.faults.Double
	if a != nil && a.state != "1" {
		asked, _ := strconv.ParseInt(a.init["SoTien"], 10, 64)
		a.state, a.paid, a.at = "1", cmp.Or(amount, asked), time.Now()
		a.transaction = "GD" + strings.ToUpper(p.sum(a.init["MaThamChieu"])[:12])
		if p.Now != nil {
			a.at = p.Now()
		}
		if amount < 0 {
			a.state, a.paid = "4", asked
		}
	}
	if a != nil {
		result, _ = json.Marshal(p.result(a))
	}
	p.mu.Unlock()
	if post != nil && result != nil {
		if post(result); twice {
			post(result)
		}
	}
	return result
}

// Order returns the ThongTinBienLai with which the page at an address was begun.
func (p *Platform) Order(address string) []byte {
	p.mu.Lock()
	defer p.mu.Unlock()
	if a := p.attempts[path.Base(address)]; a != nil {
		return bytes.Clone(a.info)
	}
	return nil
}
