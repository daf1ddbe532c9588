package paygate

import (
	"cmp"
	"crypto/subtle"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/node/dossier"
	"motcua/node/mail"
)

// State is how an attempt stands. It is stored, so add only at the end.
type State uint8

const (
	Pending State = iota // the platform does not know the end yet
	Paid
	Failed
)

// Result is what the platform says of an attempt. Only a paid one has more than Reference and State.
type Result struct {
	Reference   string
	State       State
	Transaction string    // MaGiaoDich; it may be ""
	Amount      uint64    // đồng
	At          time.Time // zero if it cannot be read
	Code        string    // of the dossier, if the message names it
}

var amountForm = lazy.Regexp(`^([1-9]\d{0,12})(\.00?)?$`)

func paid(reference string, m message) (Result, error) {
	r := Result{Reference: reference, State: Paid, Transaction: input.Cut(m.text("MaGiaoDich"), 100)}
	if digits := amountForm().FindStringSubmatch(m.text("SoTien")); digits != nil {
		r.Amount, _ = strconv.ParseUint(digits[1], 10, 64)
	}
	if r.Amount == 0 || r.Amount > dossier.MaxMoney || !strings.EqualFold(cmp.Or(m.text("MaTienTe"), "VND"), "VND") {
		return Result{}, fmt.Errorf("%w: it is paid, but SoTien and MaTienTe are no amount in đồng", ErrFormat)
	}
	r.At, _ = time.ParseInLocation(timeForm, m.text("ThoiGianGD"), directory.Zone)
	code, ours := strings.CutPrefix(m.text("ThongTinGiaoDich"), purposeStart)
	if !ours {
		code = cmp.Or(m.text("MaHoSo"), code)
	}
	r.Code = input.Cut(code, 200)
	return r, nil
}

// ErrChecksum is the error of a result that was not made with this partner's code and key.
var ErrChecksum = errors.New("the checksum or the partner code of the result is wrong")

// ReadResult checks and reads a result that was posted to the province. Answer it with [Acknowledge].
func (c *Client) ReadResult(body []byte) (Result, error) {
	m, errBody := parse(body)
	key, errKey := mail.ReadSecret(c.Secret)
	if err := cmp.Or(errBody, errKey); err != nil {
		return Result{}, err
	}
	signed := equal(strings.ToLower(m.text("MaXacThuc")), m.checksum(resultSigned, key))
	if key == "" || !signed || m.text("MaDoiTac") != c.Partner {
		return Result{}, ErrChecksum
	}
	reference := m.text("MaThamChieu")
	switch {
	case reference == "" || len(reference) > 255 || m.text("MaLoi") == "":
		return Result{}, fmt.Errorf("%w: it lacks MaThamChieu or MaLoi", ErrFormat)
	case m.text("MaLoi") != done:
		return Result{Reference: reference, State: Failed}, nil
	}
	return paid(reference, m)
}

func equal(a, b string) bool { return subtle.ConstantTimeCompare([]byte(a), []byte(b)) == 1 }

// Acknowledge returns the JSON value that answers a posted result. Taken says that the result is stored.
func Acknowledge(body []byte, taken bool) any {
	m, _ := parse(body)
	answer := message{"MaLoi": other, "MoTaLoi": "Các lỗi khác"}
	if taken {
		answer = message{"MaLoi": done, "MoTaLoi": "Thành công"}
	}
	for _, name := range []string{"MaDoiTac", "MaThamChieu", "ThoiGianGD", "MaXacThuc"} {
		answer[name] = m.text(name)
	}
	return answer
}
