package national

import (
	"bytes"
	"cmp"
	"encoding/xml"
	"io"
	"math"
	"regexp"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
)

// LandTax is one line of the tax office's notice for a dossier, or a payment on such a notice.
type LandTax struct {
	Dossier string `cbor:"1,keyasint,omitzero"` // its code
	Number  string `cbor:"2,keyasint,omitzero"` // of the notice
	TaxCode string `cbor:"3,keyasint,omitzero"`
	Amount  uint64 `cbor:"4,keyasint,omitzero"` // đồng
	// Unstated marks a line of a notice that has no amount.
	Unstated bool           `cbor:"5,keyasint,omitzero"`
	What     string         `cbor:"6,keyasint,omitzero"` // the item of the budget, or the payer's words
	Day      directory.Date `cbor:"7,keyasint,omitzero"` // of a notice; "" if it names none

	// A payment has a time. It is Paid only if the Portal says so.
	At      Time   `cbor:"8,keyasint,omitzero"`
	Paid    bool   `cbor:"9,keyasint,omitzero"`
	Payer   string `cbor:"10,keyasint,omitzero"`
	Voucher string `cbor:"11,keyasint,omitzero"` // its address at the Portal
}

// IsPayment tells a payment from a notice.
func (t LandTax) IsPayment() bool { return t.At != "" }

// MaxTaxes bounds the lines of one push.
const MaxTaxes = 1000

type taxNotices struct {
	File string `json:"FileThongBaoThue"` // XML in base64
}

type taxFile struct {
	Dossiers []struct {
		Code  string `xml:"MA_HSO"`
		Lines []struct {
			TaxCode string `xml:"MA_SO_THUE"`
			Number  string `xml:"SO_QUYET_DINH"`
			Day     string `xml:"NGAY_QUYET_DINH"`
			What    string `xml:"TEN_TIEUMUC"`
			Amount  string `xml:"SO_TIEN"`
		} `xml:"LIST"`
	} `xml:"BODY>ROW_LIST"`
}

func (in taxNotices) push() (p Push, _ error) {
	b, err := decodeFile("FileThongBaoThue", in.File)
	if err != nil {
		return p, err
	}
	var file taxFile
	d := xml.NewDecoder(bytes.NewReader(b))
	// The systems in use read the file as UTF-8, whatever it declares.
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil }
	if d.Decode(&file) != nil {
		return p, BadPush("FileThongBaoThue không phải là tệp XML theo UTF-8")
	}
	for _, row := range file.Dossiers {
		for _, l := range row.Lines {
			t := LandTax{
				Dossier: input.Short(input.Code(row.Code)), Number: input.Short(l.Number), TaxCode: input.Short(l.TaxCode),
				What: input.Short(l.What), Day: dayOf(strings.TrimSpace(l.Day)), Unstated: strings.TrimSpace(l.Amount) == "",
			}
			var ok bool
			if t.Amount, ok = amountOf(l.Amount); !ok && !t.Unstated {
				return p, lacks("SO_TIEN")
			}
			if err := require("MA_HSO", t.Dossier, "SO_QUYET_DINH", t.Number); err != nil {
				return p, err
			}
			p.Taxes = append(p.Taxes, t)
		}
	}
	switch {
	case len(p.Taxes) == 0:
		return p, lacks("BODY/ROW_LIST/LIST")
	case len(p.Taxes) > MaxTaxes:
		return p, BadPush("Tệp có hơn " + strconv.Itoa(MaxTaxes) + " khoản thuế")
	}
	return p, nil
}

// taxPayment leaves out the payer's card and address, which no office needs.
type taxPayment struct {
	Code    string `json:"MaHoSo"`
	TaxCode string `json:"MaSoThue"`
	Payer   string `json:"HoTenNguoiNopTien"`
	Voucher string `json:"UrlFileChungTu"`
	Payment struct {
		Notice string `json:"MaThongBaoThue"`
		At     Time   `json:"ThoiGianThanhToan"`
		Amount string `json:"SoTien"`
		Words  string `json:"NoiDungThanhToan"`
		State  string `json:"TrangThaiThanhToan"`
	} `json:"ThongTinThanhToan"`
}

func (in taxPayment) push() (Push, error) {
	m := in.Payment
	amount, ok := amountOf(m.Amount)
	t := LandTax{
		Dossier: input.Short(input.Code(in.Code)), Number: input.Short(m.Notice), TaxCode: input.Short(in.TaxCode),
		Amount: amount,
		What:   input.Short(m.Words), At: TimeOf(m.At.Millis()), Paid: m.State == "1", Payer: input.Short(in.Payer),
		Voucher: input.Cut(in.Voucher, maxAddress),
	}
	err := require("MaHoSo", t.Dossier, "MaThongBaoThue", t.Number, "ThoiGianThanhToan", string(t.At),
		"TrangThaiThanhToan", m.State)
	if !ok {
		err = cmp.Or(err, lacks("SoTien"))
	}
	return Push{Taxes: []LandTax{t}}, err
}

// programsNumber is how programs write a floating-point number. Three decimals would be a person's thousands.
var programsNumber = regexp.MustCompile(`^\d+(\.\d{1,2}|(\.\d+)?[eE]\+?\d{1,2})$`)

// amountOf reads whole đồng: 1500000, 1500000.00, 1.5E6 or 1.500.000.
func amountOf(text string) (uint64, bool) {
	const most = 1e15
	if text = strings.TrimSpace(text); programsNumber.MatchString(text) {
		f, err := strconv.ParseFloat(text, 64)
		if err != nil || f > most || f != math.Trunc(f) {
			return 0, false
		}
		return uint64(f), true
	}
	n, ok := input.Money(text)
	return n, ok && n <= most
}
