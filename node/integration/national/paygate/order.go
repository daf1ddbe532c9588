package paygate

import (
	"cmp"
	"strconv"
	"strings"

	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
)

// Order is what a dossier owes, by whom and to whom. It holds personal data, and travels between offices.
type Order struct {
	Code          string           `cbor:"1,keyasint"` // of the dossier, as the nation knows it
	Office        string           `cbor:"2,keyasint"`
	OfficeName    string           `cbor:"3,keyasint"`
	Procedure     string           `cbor:"4,keyasint"`
	ProcedureName string           `cbor:"5,keyasint"`
	Account       vietqr.Account   `cbor:"6,keyasint"`
	Items         []dossier.Charge `cbor:"7,keyasint"` // what is left of each fee
	Payer         string           `cbor:"8,keyasint"`
	Identity      string           `cbor:"9,keyasint"`
	Address       string           `cbor:"10,keyasint"`
}

// Amount is the sum of the items, in đồng.
func (o Order) Amount() uint64 { return dossier.Bill{Items: o.Items}.Total() }

// purposeStart comes before the dossier's code in ThongTinGiaoDich, which a result repeats under its checksum.
const purposeStart = "THANH TOAN HO SO "

// maxName is the length of a procedure's name that Thanh Hóa's system stays within, in characters.
const maxName = 250

// emptyMembers of ThongTinBienLai are for fines, or are optional.
const emptyMembers = `MaLoaiHinhThuPhat TenLoaiHinhThuPhat MaCoQuanQD TenCoQuanQD KhoBac NgayQD SoQD ThoiGianViPham
	DiaDiemViPham TenNguoiViPham TaiKhoanThuNSNN HuyenNguoiNop TinhNguoiNop`

// receiptInfo is ThongTinBienLai.
func (s Settings) receiptInfo(o Order) message {
	service, name := o.Procedure+cmp.Or(s.ServiceSuffix, DefaultSuffix), input.Cut(o.ProcedureName, maxName)
	var fees, parts []message
	for _, item := range o.Items {
		title, amount := input.Cut(item.Name, maxName), strconv.FormatUint(item.Amount, 10)
		fees = append(fees,
			message{"LoaiPhiLePhi": feeKind(title), "MaPhiLePhi": service, "TenPhiLePhi": title, "SoTien": amount})
		parts = append(parts, message{"NoiDung": title, "SoTien": amount})
	}
	m := message{
		"MaDichVu": "2", "MaDonVi": o.Office, "TenDonVi": o.OfficeName, "MaHoSo": o.Code,
		"MaDVC": service, "TenDVC": name, "MaTTHC": o.Procedure, "TenTTHC": name,
		"TKThuHuong": o.Account.Number, "TenTKThuHuong": o.Account.Holder,
		"MaNHThuHuong": cmp.Or(s.BankCodes[o.Office], s.BankCodes[o.Account.Bank], o.Account.Bank),
		"PhiLePhi":     fees, "DSKhoanNop": parts, "NoiDungThanhToan": purposeStart + o.Code,
		"HoTenNguoiNop": o.Payer, "SoCMNDNguoiNop": o.Identity, "DiaChiNguoiNop": o.Address,
	}
	for member := range strings.FieldsSeq(emptyMembers) {
		m[member] = ""
	}
	return m
}

// feeKind is 2 for a lệ phí, and 1 for a phí. The catalogue tells them apart only by their names.
func feeKind(name string) string {
	if strings.Contains(" "+normalize.Fold(name)+" ", " le phi ") {
		return "2"
	}
	return "1"
}
