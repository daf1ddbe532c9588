package paygate

import (
	"bytes"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
)

const (
	version  = "1.0.6"
	timeForm = "20060102150405"
	done     = "00" // MaLoi of success
	other    = "99" // MaLoi of any other fault
)

// The values of each message that its checksum covers, in order.
var (
	initSigned = strings.Fields(`LoaiBanTin PhienBan MaDoiTac MaThamChieu SoTien LoaiHinhThanhToan MaKenhThanhToan
		MaThietBi NgonNgu MaTienTe MaNganHang ThongTinGiaoDich ThoiGianGD Ip`)
	querySigned  = strings.Fields(`LoaiBanTin PhienBan MaDoiTac MaThamChieu ThoiGianGD`)
	resultSigned = strings.Fields(`LoaiBanTin MaLoi MaDoiTac MaThamChieu SoTien MaTienTe MaGiaoDich MaNganHang
		ThoiGianGD ThongTinGiaoDich`)
)

// message is a JSON object.
type message map[string]any

// text returns a member that is a text or a number, as it was written. The case of its name does not count.
func (m message) text(name string) string {
	v, exact := m[name]
	for key, candidate := range m {
		if !exact && strings.EqualFold(key, name) {
			v = candidate
		}
	}
	switch v := v.(type) {
	case string:
		return v
	case json.Number:
		return v.String()
	}
	return ""
}

// checksum is MaXacThuc: the SHA-256 of the values and the key, joined by "|". It is no HMAC.
func (m message) checksum(names []string, key string) string {
	var values []string
	for _, name := range names {
		values = append(values, m.text(name))
	}
	sum := sha256.Sum256([]byte(strings.Join(append(values, key), "|")))
	return hex.EncodeToString(sum[:])
}

// ErrFormat is the error of a message that is not in the platform's format.
var ErrFormat = errors.New("the message is not in the payment platform's format")

func parse(b []byte) (m message, _ error) {
	b = input.Decode(b)
	d := json.NewDecoder(bytes.NewReader(b))
	d.UseNumber()
	if input.CheckJSON(b, 1) != nil || d.Decode(&m) != nil || m == nil {
		return nil, ErrFormat
	}
	return m, nil
}

// Refusal is the platform's no, with its MaLoi or error_code.
type Refusal struct{ Code string }

func (r Refusal) Error() string { return "the payment platform refuses, with the code " + r.Code }

var faultForm = lazy.Regexp(`^-?\w{1,6}$`)

func refusal(code string) error {
	if !faultForm().MatchString(code) {
		return ErrFormat
	}
	return Refusal{code}
}

// parseAnswer returns an answer that says success. It may be bare, or JSON text in the "message" of an envelope.
func parseAnswer(b []byte) (message, error) {
	m, err := parse(b)
	if err != nil {
		return nil, err
	}
	envelope := m.text("error_code")
	if inner, err := parse([]byte(m.text("message"))); err == nil {
		m = inner
	} else if inner, ok := m["message"].(map[string]any); ok {
		m = inner
	}
	switch code := m.text("MaLoi"); {
	case code != "" && code != done:
		return nil, refusal(code)
	case envelope != "" && envelope != "0":
		return nil, refusal(envelope)
	case code == "" && m.text("UrlThanhToan") == "":
		return nil, ErrFormat
	}
	return m, nil
}

func stamp(t time.Time) string { return t.In(directory.Zone).Format(timeForm) }
