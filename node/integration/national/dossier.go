package national

import (
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
)

// State is one of the Portal's ten states of a dossier (TrangThaiHoSo).
type State string

// The states.
const (
	Filed      State = "1"
	Accepted   State = "2"
	Refused    State = "3"
	Processing State = "4"
	Supplement State = "5"
	Paying     State = "6"
	Withdrawn  State = "7"
	Stopped    State = "8"
	Done       State = "9"
	Returned   State = "10"
)

// Known tells whether it is one of the ten.
func (s State) Known() bool {
	n, _ := strconv.Atoi(string(s))
	return n >= 1 && n <= 10 && strconv.Itoa(n) == string(s)
}

// Words names a state; one that is not known stands for itself.
func (s State) Words(l i18n.Lang) string {
	if !s.Known() {
		return string(s)
	}
	return l.T("national.state." + string(s))
}

// Ended tells whether nothing is left to do.
func (s State) Ended() bool { return s == Refused || s == Withdrawn || s == Stopped || s == Returned }

// Time is a moment in Vietnam as yyyyMMddHHmmss, "" for none. Times compare as their texts do.
type Time string

const timeLayout = "20060102150405"

// TimeOf writes Unix milliseconds; 0 is no time.
func TimeOf(ms int64) Time {
	if ms == 0 {
		return ""
	}
	return Time(time.UnixMilli(ms).In(directory.Zone).Format(timeLayout))
}

// Millis is the time in Unix milliseconds, 0 for none or a malformed one.
func (t Time) Millis() int64 {
	at, err := time.ParseInLocation(timeLayout, string(t), directory.Zone)
	if err != nil {
		return 0
	}
	return max(at.UnixMilli(), 0)
}

// Dossier is what the nation keeps of a dossier.
type Dossier struct {
	Code      string   `cbor:"1,keyasint,omitzero" json:"MaHoSo"`
	Slip      string   `cbor:"2,keyasint,omitzero" json:"SoBienNhan,omitempty"` // the code that the office gave
	Procedure string   `cbor:"3,keyasint,omitzero" json:"MaTTHC"`
	Title     string   `cbor:"4,keyasint,omitzero" json:"TenTTHC"`
	Field     string   `cbor:"5,keyasint,omitzero" json:"MaLinhVuc"`
	FieldName string   `cbor:"6,keyasint,omitzero" json:"TenLinhVuc"`
	Applicant string   `cbor:"7,keyasint,omitzero" json:"ChuHoSo"`
	Subject   string   `cbor:"8,keyasint,omitzero" json:"LoaiDoiTuong"`         // 1 citizen, 2 enterprise
	Identity  string   `cbor:"9,keyasint,omitzero" json:"MaDoiTuong,omitempty"` // sent: the account's TechID
	Email     string   `cbor:"10,keyasint,omitzero" json:"Email"`
	Phone     string   `cbor:"11,keyasint,omitzero" json:"SoDienThoai"`
	Summary   string   `cbor:"12,keyasint,omitzero" json:"TrichYeuHoSo"`
	Channel   string   `cbor:"13,keyasint,omitzero" json:"KenhThucHien"` // 1 counter, 2 online, 3 post
	Filed     Time     `cbor:"14,keyasint,omitzero" json:"NgayNopHoSo,omitempty"`
	Accepted  Time     `cbor:"15,keyasint,omitzero" json:"NgayTiepNhan"`
	Due       Time     `cbor:"16,keyasint,omitzero" json:"NgayHenTra"`
	Refused   Time     `cbor:"17,keyasint,omitzero" json:"NgayTuChoi,omitempty"`
	Settled   Time     `cbor:"18,keyasint,omitzero" json:"NgayKetThucXuLy,omitempty"`
	Returned  Time     `cbor:"19,keyasint,omitzero" json:"NgayTra,omitempty"`
	State     State    `cbor:"20,keyasint,omitzero" json:"TrangThaiHoSo"`
	Delivery  string   `cbor:"21,keyasint,omitzero" json:"HinhThuc"`  // 0 counter, 1 post
	Office    string   `cbor:"22,keyasint,omitzero" json:"DonViXuLy"` // its name
	Note      string   `cbor:"23,keyasint,omitzero" json:"GhiChu,omitempty"`
	Scanned   string   `cbor:"24,keyasint,omitzero" json:"HoSoCoThanhPhanSoHoa,omitempty"`
	Papers    []Paper  `cbor:"25,keyasint,omitzero" json:"TaiLieuNop,omitempty"`
	Fees      []Fee    `cbor:"26,keyasint,omitzero" json:"DanhSachLePhi,omitempty"`
	Asks      []Ask    `cbor:"27,keyasint,omitzero" json:"DanhSachHoSoBoSung,omitempty"`
	Results   []Result `cbor:"28,keyasint,omitzero" json:"DanhSachGiayToKetQua,omitempty"`

	PaidOnline string   `cbor:"29,keyasint,omitzero" json:"DuocThanhToanTrucTuyen,omitempty"` // 1 on the platform
	Numbers    []Number `cbor:"30,keyasint,omitzero" json:"DinhDanhCHS,omitempty"`

	// The bridge adds these when it sends. Offices of a release would refuse further CBOR keys.
	Place    string `cbor:"-" json:"NoiNopHoSo,omitempty"`                  // 2 for the province's own system
	Verified string `cbor:"-" json:"TaiKhoanDuocXacThucVoiVNeID,omitempty"` // 1 if the account is
}

// Number identifies the applicant.
type Number struct {
	Kind  string `cbor:"1,keyasint,omitzero" json:"LoaiDinhDanh"` // 1 for twelve digits, 2 for nine
	Value string `cbor:"2,keyasint,omitzero" json:"SoDinhDanh"`
}

// Paper names a file of the applicant.
type Paper struct {
	ID          string `cbor:"1,keyasint,omitzero" json:"TepDinhKemId"`
	Name        string `cbor:"2,keyasint,omitzero" json:"TenTepDinhKem"`
	Requirement string `cbor:"3,keyasint,omitzero" json:"MaThanhPhanHoSo"`
	Scanned     string `cbor:"4,keyasint,omitzero" json:"DuocSoHoa,omitempty"`
	Reused      string `cbor:"5,keyasint,omitzero" json:"DuocTaiSuDung,omitempty"`
	URL         string `cbor:"6,keyasint,omitzero" json:"DuongDanTaiTepTin,omitempty"` // where it is fetched
}

// Fee is a charge, in đồng.
type Fee struct {
	Name   string `cbor:"1,keyasint,omitzero" json:"TenPhiLePhi"`
	Amount string `cbor:"2,keyasint,omitzero" json:"Gia"`
	Code   string `cbor:"-" json:"MaPhiLePhi"`
	Kind   string `cbor:"-" json:"LoaiPhiLePhi"` // 1 phí, 2 lệ phí
}

// Ask is a request for a supplement, with the due dates before and after it.
type Ask struct {
	ID        string `cbor:"1,keyasint,omitzero" json:"HoSoBoSungId"`
	By        string `cbor:"2,keyasint,omitzero" json:"NguoiYeuCauBoSung"`
	What      string `cbor:"3,keyasint,omitzero" json:"NoiDungBoSung"`
	At        Time   `cbor:"4,keyasint,omitzero" json:"NgayBoSung"`
	Answered  Time   `cbor:"5,keyasint,omitzero" json:"NgayTiepNhanBoSung,omitempty"`
	DueBefore Time   `cbor:"6,keyasint,omitzero" json:"NgayHenTraTruoc,omitempty"`
	DueAfter  Time   `cbor:"7,keyasint,omitzero" json:"NgayHenTraMoi,omitempty"`
}

// Result is a result that holds, and where the nation fetches it.
type Result struct {
	ID   string `cbor:"1,keyasint,omitzero" json:"GiayToId"`
	Name string `cbor:"2,keyasint,omitzero" json:"TenGiayTo"`
	URL  string `cbor:"3,keyasint,omitzero" json:"DuongDanTepTinKetQua"`
	Code string `cbor:"-" json:"MaGiayToKetQua"` // in the national list; "" where it is not known
}

// Step is a line of a dossier's progress. It also sets the dossier's state.
type Step struct {
	Code  string `cbor:"1,keyasint,omitzero" json:"MaHoSo"`
	By    string `cbor:"2,keyasint,omitzero" json:"NguoiXuLy"`
	At    Time   `cbor:"3,keyasint,omitzero" json:"ThoiDiemXuLy"`
	What  string `cbor:"4,keyasint,omitzero" json:"NoiDungXuLy"`
	State State  `cbor:"5,keyasint,omitzero" json:"TrangThai"`
}

// MaxSteps is how many steps one call takes.
const MaxSteps = 10

// Held is a dossier as the nation shows it. Steps is nil where the answer does not list them.
type Held struct {
	Dossier
	Steps []Step `json:"TienDo"`
}
