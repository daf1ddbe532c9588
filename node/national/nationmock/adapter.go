package nationmock

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/node/national"
)

// call is the body of any request to the adapter.
type call struct {
	Username, Password, Session, Service, IsUpdating string
	Unit                                             string `json:"madonvi"`
	Code                                             string `json:"mahoso"`
	Procedure                                        string `json:"maTTHC"`
	After                                            int64  `json:"sau,string"`
	Most                                             int    `json:"soluong,string"`
	File                                             string `json:"TepDinhKemId"`
	Data                                             json.RawMessage

	host string
}

func (c call) writes() bool { return c.Service == "DongBoHoSoMC" || c.Service == "CapNhatTienDoHoSoMC" }

// lateCall has timed out, and is done all the same.
type lateCall struct {
	call
	at time.Time
}

var errNoDossier = errors.New("hồ sơ không tồn tại")

func (n *Nation) serveAdapter(w http.ResponseWriter, r *http.Request) {
	c := call{host: r.Host}
	if err := json.NewDecoder(r.Body).Decode(&c); err != nil {
		http.Error(w, "malformed JSON", http.StatusBadRequest)
		return
	}
	select {
	case <-time.After(n.delay()):
	case <-r.Context().Done():
	}
	status, body := n.answer(r.URL.Path, c)
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	w.Write(body)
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
	case path == national.AuthPath:
		return http.StatusOK, n.signIn(c)
	case !n.sessions[c.Session].After(now) || n.strikes(Sessions, 100):
		delete(n.sessions, c.Session)
		return http.StatusOK, n.encode("", nil, errors.New("session không hợp lệ hoặc đã hết hạn"))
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

var stateAsText = regexp.MustCompile(`"TrangThaiHoSo":"([1-9]\d*)"`)

func (n *Nation) encode(name string, v any, no error) []byte {
	out := map[string]any{"error_code": 0, "message": "Thành công", name: v}
	if no != nil {
		out = map[string]any{"error_code": -1, "message": no.Error()}
	}
	changed := n.strikes(Changed, 1)
	if changed {
		out["error_code"] = fmt.Sprintf("%02d", out["error_code"])
	}
	b, _ := json.Marshal(out) // it holds texts and numbers
	if changed {
		b = stateAsText.ReplaceAll(b, []byte(`"TRANGTHAIHOSO":$1,"NguonDuLieu":{"PhienBan":2}`))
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

func (n *Nation) find(code string) []any {
	switch h := n.data.Dossiers[code]; {
	case h == nil || n.strikes(Exists, 30):
		return []any{}
	case n.strikes(Brief, 1):
		return []any{map[string]any{"MaHoSo": code, "TrangThaiHoSo": h.State}}
	default:
		return []any{h}
	}
}

func (n *Nation) put(c call) error {
	if n.strikes(Renamed, 1) {
		if !bytes.Contains(c.Data, []byte(newName)) {
			return errors.New("thiếu trường NgayHenTraKetQua")
		}
		c.Data = bytes.ReplaceAll(c.Data, []byte(newName), []byte(oldName))
	}
	var all []national.Dossier
	if err := json.Unmarshal(c.Data, &all); err != nil {
		return err
	}
	for _, d := range all {
		switch exists := n.data.Dossiers[d.Code] != nil; {
		case lacking(d) != "":
			return errors.New("thiếu trường " + lacking(d))
		case exists && c.IsUpdating != "True":
			return fmt.Errorf("mã hồ sơ %s đã tồn tại", d.Code)
		case !exists && c.IsUpdating == "True":
			return errNoDossier
		}
		n.hold(d)
	}
	return nil
}

func (n *Nation) hold(d national.Dossier) {
	if n.data.Dossiers[d.Code] == nil {
		n.data.Dossiers[d.Code] = &national.Held{Steps: []national.Step{}}
	}
	n.data.Dossiers[d.Code].Dossier = d
}

// lacking names a required field that a dossier does not have.
func lacking(d national.Dossier) string {
	required := []string{"MaHoSo", d.Code, "TrangThaiHoSo", string(d.State), "DonViXuLy", d.Office}
	if d.Accepted != "" || d.State == national.Accepted || d.State == national.Processing {
		required = append(required, "MaTTHC", d.Procedure, "TenTTHC", d.Title, "MaLinhVuc", d.Field,
			"TenLinhVuc", d.FieldName, "LoaiDoiTuong", d.Subject, "TrichYeuHoSo", d.Summary, "HinhThuc", d.Delivery,
			"NgayTiepNhan", string(d.Accepted), "NgayHenTra", string(d.Due))
	}
	if i := slices.Index(required, ""); i > 0 {
		return required[i-1]
	}
	return ""
}

func (n *Nation) addSteps(c call) error {
	var steps []national.Step
	if err := json.Unmarshal(c.Data, &steps); err != nil || len(steps) > national.MaxSteps {
		return errors.New("data phải có tối đa 10 tiến độ")
	}
	for _, s := range steps {
		h := n.data.Dossiers[s.Code]
		if h == nil {
			return errNoDossier
		}
		if s.By == "" || s.What == "" || s.At.Millis() == 0 || !s.State.Known() {
			return errors.New("tiến độ thiếu trường bắt buộc")
		}
		h.Steps, h.State = append(h.Steps, s), s.State
	}
	return nil
}

// catalogue is the whole entry of one procedure, or the list of all for "".
func (n *Nation) catalogue(code string) []national.Procedure {
	out := []national.Procedure{}
	for _, p := range n.config.Procedures {
		switch code {
		case "":
			out = append(out, national.Procedure{Code: p.Code, Name: p.Name.VI})
		case p.Code:
			out = append(out, n.entryOf(p))
		}
	}
	return out
}

func (n *Nation) entryOf(p directory.Procedure) national.Procedure {
	term := national.Term{Amount: strconv.Itoa(int(p.Limit.Amount)), Unit: catalogue.UnitWords(p.Limit.Unit)}
	for _, f := range p.Fees {
		term.Rates = append(term.Rates, national.Rate{Amount: strconv.FormatUint(f.Amount, 10), Note: f.Name.VI})
	}
	e := national.Procedure{
		Code: p.Code, Name: p.Name.VI, Conditions: p.Conditions.VI, Results: []national.Outcome{{Name: p.Result.VI}},
		Ways: []national.Way{{Channel: "1", Terms: []national.Term{term}}},
	}
	if i := slices.IndexFunc(n.config.Fields, func(f directory.Field) bool { return f.ID == p.Field }); i >= 0 {
		e.Fields = []national.Field{{Code: fmt.Sprintf("G00-LV%02d", i+1), Name: n.config.Fields[i].Name.VI}}
	}
	return e
}
